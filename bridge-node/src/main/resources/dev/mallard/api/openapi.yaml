openapi: 3.1.0
info:
  title: Mallard bridge node
  version: "1"
  summary: What one validator's bridge node knows and does.
  license:
    name: Apache-2.0
    identifier: Apache-2.0
  description: |
    Read-only. Every answer is this node's own view: another node of the same chain may be a moment ahead or behind.

    * Times are given twice: `…At` in ISO 8601 UTC and `…Millis` in milliseconds since 1970, both by this node's clock,
      except where a sentence says that a chain's clock is meant.
    * Stakes and other numbers that may exceed 2^53 are decimal strings.
    * A field that has no value is absent, never null.
    * Errors are problem details (RFC 9457). Every one carries a `remedy`.
    * A node on a loopback address answers only requests whose Host is a loopback name. On any other address, and
      wherever a token is configured, every path but those below `/health` needs `Authorization: Bearer TOKEN`. With `api.public`
      what has the tags `messages` and `bridge` needs none, nor do `/openapi.yaml` and the web page at `/`.
    * Web pages of other origins are refused (`403`) unless `api.allowed-origins` names them.
    * Limits: no request bodies; request line 2048 bytes, headers 8192 bytes; 200 requests a second for each client address
      (`429` with `Retry-After` beyond). A connection answers one request and ends; it may take 30 seconds to ask and 30 to
      take the answer. When there are too many connections, the oldest of those who have many is closed. Event streams end
      after 5 minutes; browsers come back by themselves. `/v1/quote` takes 5 requests a second from an address, 50 in all.
security:
  - {}
  - token: []
tags:
  - name: messages
  - name: bridge
  - name: node
  - name: operations
paths:
  /v1/status:
    get:
      operationId: status
      tags: [node]
      summary: Who this node is, its chain, its streams and its health.
      description: With an Accept header of text/plain a table that a person reads at a glance.
      responses:
        "200":
          description: The node at this moment.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Status" }
            text/plain:
              schema: { type: string }
        default: { $ref: "#/components/responses/Problem" }
  /v1/streams:
    get:
      operationId: streams
      tags: [node]
      summary: Every stream of this node.
      responses:
        "200":
          description: All streams.
          content:
            application/json:
              schema:
                title: Streams
                type: object
                required: [streams]
                properties:
                  streams:
                    type: array
                    items: { $ref: "#/components/schemas/Stream" }
        default: { $ref: "#/components/responses/Problem" }
  /v1/streams/{id}:
    get:
      operationId: stream
      tags: [node]
      summary: One stream.
      parameters:
        - name: id
          in: path
          required: true
          description: SOURCE-DESTINATION, for example `31337-31338`.
          schema: { $ref: "#/components/schemas/StreamId" }
      responses:
        "200":
          description: The stream as this node sees it.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Stream" }
        default: { $ref: "#/components/responses/Problem" }
  /v1/messages/{id}:
    get:
      operationId: message
      tags: [messages]
      summary: The life of one message.
      parameters:
        - name: id
          in: path
          required: true
          description: SOURCE-DESTINATION-INDEX, for example `31337-31338-7`.
          schema: { $ref: "#/components/schemas/MessageId" }
        - name: while
          in: query
          description: |
            Answers as soon as the message is final or in another state than this one, at the latest after 25 seconds. With `unknown`
            it waits for a message that the node doesn't know yet.
          schema: { type: string, pattern: "^[a-z]{1,20}$", examples: [sent] }
      responses:
        "200":
          description: What this node knows of the message.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Message" }
        default: { $ref: "#/components/responses/Problem" }
  /v1/messages/{id}/details:
    get:
      operationId: details
      tags: [messages]
      summary: A message's payload, result, gas, fee and retry deadline.
      description: |
        Read from the receipts of its transactions, through the RPCs of `api.chain-files`; the node trusts them. Shares the rate
        limit of `/v1/quote`. A node of the destination responds with 404 until the source's nodes have named the transaction.
      parameters:
        - name: id
          in: path
          required: true
          description: SOURCE-DESTINATION-INDEX, for example `31337-31338-7`.
          schema: { $ref: "#/components/schemas/MessageId" }
      responses:
        "200":
          description: What the chains say now.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/MessageDetails" }
        default: { $ref: "#/components/responses/Problem" }
  /v1/messages/{id}/events:
    get:
      operationId: messageEvents
      tags: [messages]
      summary: The life of one message as it happens.
      description: |
        Server-sent events. `message` carries the Message as JSON, at once and at each change; after one with `isFinal` the
        stream ends. `unknown` means that the node doesn't know the message yet: the stream goes on. Comments show that it is
        alive.
      parameters:
        - name: id
          in: path
          required: true
          description: SOURCE-DESTINATION-INDEX, for example `31337-31338-7`.
          schema: { $ref: "#/components/schemas/MessageId" }
      responses:
        "200":
          description: Events until the message is final, or for 5 minutes.
          content:
            text/event-stream:
              schema: { type: string }
        "204":
          description: The header Last-Event-ID says that all was told already.
        default: { $ref: "#/components/responses/Problem" }
  /v1/events:
    get:
      operationId: events
      tags: [messages]
      summary: Every change of messages from now on.
      description: |
        Server-sent events as for one message. Parameters restrict together. `skipped` says in `messages` how many changed
        messages were left out because too many changed at once: read the listing then.
      parameters:
        - name: account
          in: query
          description: Sends the message, or sends or gets the tokens in it.
          schema: { type: string, pattern: "^0x[0-9a-fA-F]{40}$" }
        - name: stream
          in: query
          schema: { $ref: "#/components/schemas/StreamId" }
      responses:
        "200":
          description: Events for 5 minutes.
          content:
            text/event-stream:
              schema: { type: string }
        default: { $ref: "#/components/responses/Problem" }
  /v1/deployment:
    get:
      operationId: deployment
      tags: [bridge]
      summary: Where the bridge's contracts and tokens are, and how they are called.
      description: From `api.chain-files`, and names from the chains. While a chain is unreachable, tokens may be missing.
      responses:
        "200":
          description: Chains, tokens and contracts.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Deployment" }
        default: { $ref: "#/components/responses/Problem" }
  /v1/escrow:
    get:
      operationId: escrow
      tags: [bridge]
      summary: Each chain's escrow, beside the stake that can be slashed for it.
      description: For each chain of `api.chain-files` and each chain that it is connected to. Cached for 15 s; the node trusts the RPCs.
      responses:
        "200":
          description: One entry for each direction of a connection.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Escrow" }
        default: { $ref: "#/components/responses/Problem" }
  /v1/governance:
    get:
      operationId: governance
      tags: [bridge]
      summary: Announced replacements of validator sets, council proposals, pauses, and weaknesses of the contracts.
      description: |
        Of the node's own chain, and of each remote chain whose RPC it knows; chains without contracts are absent. The node polls
        once a minute and trusts the RPC. A `replacement` is the holders' warning to leave, and so is a `price_range`, which reports
        a move of the price range for 30 days. A `message_gas` is over twice, or under half, of what the validator sets need.
      responses:
        "200":
          description: What the last poll found.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Governance" }
        default: { $ref: "#/components/responses/Problem" }
  /v1/quote:
    get:
      operationId: quote
      tags: [bridge]
      summary: What a transfer or a message would cost now, and what it would meet.
      description: |
        For coins and tokens give `token` and `amount`; `account` and `recipient` too if they are known, and `callGas` with
        `dataBytes` if the recipient is to be called. For a message of your own contract give `gas` and `payloadBytes`.
      parameters:
        - { name: from, in: query, required: true, description: The chain that it leaves., schema: { type: integer, minimum: 1 } }
        - { name: to, in: query, required: true, description: The chain that it goes to., schema: { type: integer, minimum: 1 } }
        - name: token
          in: query
          description: The token's address on the chain that it leaves; zero for the coin.
          schema: { $ref: "#/components/schemas/Address" }
        - name: amount
          in: query
          description: In the token's smallest unit.
          schema: { $ref: "#/components/schemas/Amount" }
        - name: account
          in: query
          description: Who sends. Without it nothing is said of balances.
          schema: { $ref: "#/components/schemas/Address" }
        - name: recipient
          in: query
          description: Who gets it. The sending account if left out; a message's recipient is the contract that it calls.
          schema: { $ref: "#/components/schemas/Address" }
        - name: callGas
          in: query
          description: Gas for the recipient's code; 0 for no call.
          schema: { type: integer, minimum: 0, maximum: 1850000, default: 0 }
        - name: dataBytes
          in: query
          description: Length of the data that the recipient is called with.
          schema: { type: integer, minimum: 0, maximum: 8192, default: 0 }
        - name: gas
          in: query
          description: Gas that a message's recipient gets.
          schema: { type: integer, minimum: 10000, maximum: 2000000 }
        - name: flags
          in: query
          description: Those that a message is sent with. An answer costs something.
          schema: { type: integer, minimum: 0, maximum: 16, default: 0 }
        - name: payloadBytes
          in: query
          description: Length of a message's payload.
          schema: { type: integer, minimum: 0, maximum: 8192, default: 0 }
      responses:
        "200":
          description: The price, and warnings.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Quote" }
        default: { $ref: "#/components/responses/Problem" }
  /v1/messages:
    get:
      operationId: messages
      tags: [messages]
      summary: Messages, newest first, a page at a time.
      description: |
        Parameters restrict together. A page may hold fewer rows than `limit`, even none, and still name a next one: a search
        looks at a bounded number of messages. Only the newest messages are kept.
      parameters:
        - name: tx
          in: query
          description: Hash of a transaction on either chain that sent, delivered or returned the receipt of a message.
          schema: { type: string, pattern: "^0x[0-9a-fA-F]{64}$" }
        - name: sender
          in: query
          description: The sending account on the source chain.
          schema: { type: string, pattern: "^0x([0-9a-fA-F]{2}){1,32}$" }
        - name: state
          in: query
          description: "`failed` and `expired` also find what has come back: its state is `receipt`."
          schema: { $ref: "#/components/schemas/MessageState" }
        - name: stream
          in: query
          schema: { $ref: "#/components/schemas/StreamId" }
        - name: limit
          in: query
          schema: { type: integer, minimum: 1, maximum: 200, default: 50 }
        - name: before
          in: query
          description: "`next` of the page before, with the same other parameters."
          schema: { type: string, pattern: "^[A-Za-z0-9._~-]{1,100}$" }
      responses:
        "200":
          description: A page.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/MessagePage" }
        default: { $ref: "#/components/responses/Problem" }
  /v1/messages/search:
    get:
      operationId: search
      tags: [messages]
      summary: An account's messages and token transfers by its role, newest first, a page at a time.
      description: |
        Matches `sender` and `recipient` of a message, and of the `transfer` in it. A page may be short or empty and still name a
        next one: it reads at most 1000 messages, and skips those that earlier searches have ruled out.
      parameters:
        - name: account
          in: query
          required: true
          schema: { $ref: "#/components/schemas/Address" }
        - name: role
          in: query
          schema: { type: string, enum: [sender, recipient, any], default: any }
        - name: limit
          in: query
          schema: { type: integer, minimum: 1, maximum: 200, default: 50 }
        - name: before
          in: query
          description: "`next` of the page before, with the same other parameters."
          schema: { type: string, pattern: "^[A-Za-z0-9._~-]{1,100}$" }
      responses:
        "200":
          description: A page.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/MessagePage" }
        default: { $ref: "#/components/responses/Problem" }
  /v1/transfers:
    get:
      operationId: transfers
      tags: [messages]
      summary: An account's transfers of tokens, sent and received, newest first, a page at a time.
      description: |
        Needs `chain.bridge` and `remote.bridge` in the node's configuration, which `mallard init` writes: without them no
        message is known to be a transfer. A page may be short, and still name a next one.
      parameters:
        - name: account
          in: query
          required: true
          description: Who sends, receives, or would get a refund.
          schema: { type: string, pattern: "^0x[0-9a-fA-F]{40}$" }
        - name: limit
          in: query
          schema: { type: integer, minimum: 1, maximum: 200, default: 50 }
        - name: before
          in: query
          description: "`next` of the page before, with the same account."
          schema: { type: string, pattern: "^[A-Za-z0-9._~-]{1,100}$" }
      responses:
        "200":
          description: A page.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/TransferPage" }
        default: { $ref: "#/components/responses/Problem" }
  /v1/bundles:
    get:
      operationId: bundles
      tags: [messages]
      summary: Consecutive certified bundles of a stream, with which any account can call `Inbox.deliver`.
      description: |
        Nodes of both chains serve them from their stores; `mallard deliver` is the client. A page ends at 64 bundles, or with
        the bundle that takes its entries and signatures to 64 KiB. A node beside etcd responds with 403.
      parameters:
        - name: stream
          in: query
          required: true
          schema: { $ref: "#/components/schemas/StreamId" }
        - name: from
          in: query
          required: true
          description: The first bundle's sequence number; for a delivery, that of `Inbox.stream` plus one.
          schema: { type: integer, format: int64, minimum: 1 }
      responses:
        "200":
          description: A page, which may be empty.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/BundlePage" }
        default: { $ref: "#/components/responses/Problem" }
  /v1/peers:
    get:
      operationId: peers
      tags: [node]
      summary: The other bridge nodes of both chains, with the stake that is connected.
      responses:
        "200":
          description: Both sides.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Peers" }
        default: { $ref: "#/components/responses/Problem" }
  /health/live:
    get:
      operationId: live
      tags: [operations]
      security: [{}]
      summary: Whether the process answers at all. Needs no token.
      responses:
        "200":
          description: It answers.
          content:
            application/json:
              schema:
                title: Live
                type: object
                required: [live]
                properties:
                  live: { type: boolean, description: Always true. }
        default: { $ref: "#/components/responses/Problem" }
  /health/ready:
    get:
      operationId: ready
      tags: [operations]
      security: [{}, { token: [] }]
      summary: Whether the node does its work. The status code needs no token; the reasons do.
      responses:
        "200":
          description: Ready.
          content:
            application/json:
              schema:
                title: Ready
                type: object
                required: [ready]
                properties:
                  ready: { type: boolean, description: Always true. }
        "503":
          description: Not ready; `reasons` says why, unless a token is configured and the request has none.
          content:
            application/problem+json:
              schema: { $ref: "#/components/schemas/Problem" }
        default: { $ref: "#/components/responses/Problem" }
  /metrics:
    get:
      operationId: metrics
      tags: [operations]
      summary: Counters and gauges in Prometheus' text format.
      responses:
        "200":
          description: One scrape.
          content:
            text/plain:
              schema: { type: string }
        default: { $ref: "#/components/responses/Problem" }
  /openapi.yaml:
    get:
      operationId: openapi
      tags: [operations]
      summary: This document.
      responses:
        "200":
          description: OpenAPI.
          content:
            application/yaml:
              schema: { type: string }
        default: { $ref: "#/components/responses/Problem" }
components:
  securitySchemes:
    token:
      type: http
      scheme: bearer
  responses:
    Problem:
      description: |
        What was wrong with the request, or why it cannot be answered now: 400 a parameter, 401 the token, 403 a foreign web
        page, 404 no such thing,
        405 only GET and HEAD, 406 no such media type, 413 a body, 414 or 431 too long, 421 a foreign Host, 429 too fast,
        500 a fault of the node, 503 too busy.
      content:
        application/problem+json:
          schema: { $ref: "#/components/schemas/Problem" }
  schemas:
    Problem:
      type: object
      required: [type, title, status, detail, remedy]
      properties:
        type: { type: string, description: "Which kind, as a URN that never changes." }
        title: { type: string }
        status: { type: integer }
        detail: { type: string }
        remedy: { type: string, description: What to do about it. }
        errors:
          type: array
          description: For 400, every parameter that is wrong.
          items:
            title: WrongParameter
            type: object
            required: [parameter, remedy]
            properties:
              parameter: { type: string }
              remedy: { type: string }
        reasons:
          type: array
          description: For a node that is not ready, everything that stands in the way.
          items: { $ref: "#/components/schemas/Health" }
    Address:
      type: string
      pattern: "^0x[0-9a-fA-F]{40}$"
    Amount:
      type: string
      pattern: "^[0-9]{1,78}$"
      description: A whole number that may exceed 2^53.
    Deployment:
      type: object
      required: [chains, tokens, abi]
      properties:
        chains:
          type: array
          items: { $ref: "#/components/schemas/DeployedChain" }
        tokens:
          type: array
          items: { $ref: "#/components/schemas/Token" }
        abi:
          type: object
          description: How the contracts are called, as the Solidity compiler says it. `bridge` is the TokenBridge.
          required: [outbox, inbox, bridge]
          properties:
            outbox: { type: array, items: { type: object } }
            inbox: { type: array, items: { type: object } }
            bridge: { type: array, items: { type: object } }
        isComplete: { type: boolean, description: "False if tokens may be missing, as while a chain is unreachable or its logs are still being read. Nodes before 0.3.0 omit it." }
    Escrow:
      type: object
      required: [connections, isComplete]
      properties:
        connections:
          type: array
          items: { $ref: "#/components/schemas/EscrowCover" }
        isComplete: { type: boolean, description: "False if connections or tokens may be missing, as while a chain is unreachable." }
    EscrowCover:
      type: object
      required: [chain, remote, escrow, basis]
      properties:
        chain: { type: integer, description: Holds the escrow. }
        remote: { type: integer, description: A quorum of this chain's validators could take it with a forgery. }
        escrow:
          type: array
          items:
            type: object
            required: [address, symbol, decimals, amount]
            properties:
              address: { $ref: "#/components/schemas/Address" }
              symbol: { type: string, description: The token's issuer chose it. Show it as text. }
              decimals: { type: integer }
              amount: { $ref: "#/components/schemas/Amount" }
        basis:
          type: string
          enum: [bonds, staking_module, ledger, not_reportable, foreign_set, no_trusted_set, unknown]
          description: |
            Why the slashable stake is what it is. Only with `bonds` can it be above zero. It is absent with `no_trusted_set`,
            where no quorum exists, and with `unknown`, where the node lacks the remote chain's file.
        slashableStake:
          type: string
          pattern: "^[0-9]{1,78}$"
          description: The least that a quorum of the trusted validator set would lose, in wei of the remote chain.
        comparison:
          type: object
          description: Of the native token's escrow alone. Absent unless the basis is `bonds` and a rate is known.
          required: [rate, rateSource, escrowValue, isCovered]
          properties:
            rate: { type: number, description: Native tokens of the remote chain that one of this chain is worth. }
            rateSource:
              type: string
              enum: [message_prices]
              description: The ratio of the centres of both Outboxes' price ranges. Administrators set them; this is no market rate.
            escrowValue: { type: string, pattern: "^[0-9]+$", description: In wei of the remote chain. }
            isCovered: { type: boolean, description: Whether that is at most the slashable stake. }
    Governance:
      type: object
      required: [chains]
      properties:
        chains:
          type: array
          items:
            type: object
            required: [chain, isCurrent, notices]
            properties:
              chain: { type: integer }
              isCurrent: { type: boolean, description: "Whether the last poll succeeded. If not, the notices are those of `readAt`." }
              contractsVersion: { type: string, examples: ["2.0"] }
              readAt: { type: string }
              readMillis: { type: integer }
              notices:
                type: array
                description: The most urgent first. Only a council's 32 newest proposals are read.
                items: { $ref: "#/components/schemas/Notice" }
    Notice:
      type: object
      required: [kind, text]
      properties:
        kind:
          type: string
          description: "`remote_replacement`: the other chain has reported its announcement. `lapsed`: an announcement was not used in time, and any account may withdraw it. Both close deposits."
          enum: [replacement, remote_replacement, lapsed, rewind, expiry, price_range, message_gas, pause, proposal, weakness]
        remote: { type: integer, description: "The other chain, if the notice concerns one connection." }
        dueAt:
          type: string
          description: By the chain's clock, when a replacement or an approved proposal becomes possible, a set expires, a pause ends, or an announcement lapsed.
        dueMillis: { type: integer }
        text: { type: string, description: A proposer may have chosen a part of it. Show it as text. }
    DeployedChain:
      type: object
      required: [id, name, rpc, outbox, inbox, registry, bridge]
      properties:
        id: { type: integer }
        name: { type: string }
        rpc: { type: string, description: A node of the chain that wallets may use. }
        outbox: { $ref: "#/components/schemas/Address" }
        inbox: { $ref: "#/components/schemas/Address" }
        registry: { $ref: "#/components/schemas/Address" }
        bridge: { $ref: "#/components/schemas/Address" }
        gateway: { type: string, pattern: "^0x[0-9a-fA-F]{40}$", description: "The ERC-7786 gateway, if there is one." }
        nativeToken: { $ref: "#/components/schemas/NativeToken" }
        explorer: { type: string, description: "Base URL of a block explorer, which serves `/tx/…` and `/address/…` (EIP-3091)." }
    NativeToken:
      type: object
      description: The token that pays for a chain's gas.
      required: [symbol, name, decimals]
      properties:
        symbol: { type: string }
        name: { type: string }
        decimals: { type: integer }
    Token:
      type: object
      description: A token, or a chain's coin, wherever it is.
      required: [symbol, name, decimals, home, at]
      properties:
        symbol: { type: string }
        name: { type: string }
        decimals: { type: integer }
        home: { $ref: "#/components/schemas/TokenPlace" }
        at:
          type: array
          description: On every chain where it is, home first.
          items: { $ref: "#/components/schemas/TokenPlace" }
    TokenPlace:
      type: object
      required: [chain, address]
      properties:
        chain: { type: integer }
        address: { type: string, pattern: "^0x[0-9a-fA-F]{40}$", description: Zero for a coin at home. }
    Quote:
      type: object
      required: [warnings]
      properties:
        fee: { type: string, description: "Wei of the chain that it leaves; absent if it would be refused, see `warnings`." }
        value:
          type: string
          description: Wei to send with the transaction. The fee with a reserve, because the price may rise and what is over comes back; and the coins that are carried.
        seconds: { type: integer, description: How long messages took lately until they were executed; absent if none crossed or this direction is halted or has an overdue message. }
        limitSeconds:
          type: integer
          description: How long the destination's rate limit would delay the payout, in addition to `seconds`. It includes the payouts that already wait, but no transfers in flight. Absent if there is no delay.
        arrives:
          type: object
          description: What the recipient gets.
          required: [chain, token]
          properties:
            chain: { type: integer }
            token: { $ref: "#/components/schemas/Address" }
        balance: { type: string, description: What `account` has of the token. }
        allowance:
          type: string
          description: The bridge's ERC-20 allowance. Absent if no approval is needed, as for the native token and tokens returning to their origin chain.
        balanceThere: { type: string, description: What the recipient has of it on the other chain. }
        warnings:
          type: array
          items: { $ref: "#/components/schemas/Warning" }
    Warning:
      type: object
      required: [code, text, remedy, isFatal]
      properties:
        code:
          type: string
          enum:
            - paused
            - limit
            - recipient-has-no-receiver
            - recipient-is-a-contract
            - recipient-not-allowed
            - balance
            - backlog
            - node-unwell
            - unknown-token
            - old-contracts
            - set-expired
            - set-replacement
            - overdue
            - stream-halted
        text: { type: string, description: A sentence for people. }
        remedy: { type: string, description: What to do about it. }
        isFatal: { type: boolean, description: "Whether it must not be sent: it would fail, or with `stream-halted` may never arrive." }
    StreamId:
      type: string
      pattern: "^[1-9][0-9]{0,18}-[1-9][0-9]{0,18}$"
    MessageId:
      type: string
      pattern: "^[1-9][0-9]{0,18}-[1-9][0-9]{0,18}-[1-9][0-9]{0,18}$"
    MessageState:
      type: string
      description: |
        The furthest that this node knows a message to be. Being held, being quacked and being executed are different
        things [G-7]: only the last four before `receipt` say anything of execution.

        * `sent`: it stands in a block of the source chain, which may still be reorganised away.
        * `finalized`: that block is final on the source chain.
        * `certified`: enough stake of the source signed its bundle; anyone can verify it.
        * `crossed`: its bundle left for the other chain's nodes, or arrived from there. Nobody has promised to keep it.
        * `held`: this destination node has its bundle on disk. **Not executed.**
        * `quacked`: at least one correct destination node has its bundle on disk. **Not executed.**
        * `executed`: the destination chain's Inbox accepted it and its recipient ran and returned.
        * `delayed`: the same, but the tokens that it brought wait there for a rate limit or the end of a pause
          (`transfer.waits`). Anybody can release them then, and it is `executed`, or `receipt` if that has come meanwhile.
        * `failed`: the Inbox accepted it and its recipient reverted, ran out of gas or has no code.
        * `expired`: the Inbox accepted it after its deadline; the recipient was not called.
        * `receipt`: the outcome is known on the source chain too; `outcome` says which of the three it is. Of a transfer that
          failed, the tokens have come back, but for those that `transfer.waits` speaks of.

        `held` is seen by the destination's nodes only, `finalized`, `certified` and `quacked` by the source's. What only the
        other chain knows, a node asks its nodes for when somebody reads the message by its id: the next reading shows it. It is
        accepted once the nodes that agree hold enough stake to include an honest one.
      enum: [sent, finalized, certified, crossed, held, quacked, executed, delayed, failed, expired, receipt]
    Outcome:
      type: string
      enum: [executed, failed, expired]
    Stage:
      type: object
      description: A stage reached. `executed` here is the Inbox's acceptance, whatever the outcome.
      required: [stage, at, millis]
      properties:
        stage:
          type: string
          enum: [sent, finalized, certified, crossed, held, quacked, executed, receipt]
        at:
          type: string
          description: |
            ISO 8601 UTC, by this node's clock. `sent`, and what the other chain's nodes have told, are times of blocks:
            `executed` at nodes of the source, `receipt` at those of the destination.
        millis: { type: integer }
    Message:
      type: object
      required: [id, stream, index, state, isFinal, stages, bundle, epoch, sender, recipient, wantsReceipt, isSystem, payloadBytes]
      properties:
        id: { $ref: "#/components/schemas/MessageId" }
        stream: { $ref: "#/components/schemas/StreamId" }
        index: { type: integer, minimum: 1, description: Its number in the stream. }
        state: { $ref: "#/components/schemas/MessageState" }
        isFinal:
          type: boolean
          description: |
            Whether this node expects to learn nothing more of it. What it must hear from the other chain's nodes, it asks for when
            somebody reads the message by its id; in lists others may be false for ever.
        outcome: { $ref: "#/components/schemas/Outcome" }
        reason: { type: string, description: Why it failed. A sentence. }
        error:
          type: object
          description: Why it failed.
          required: [name, text]
          properties:
            name:
              type: string
              description: |
                The contract's error, as in `CallNotTaken`; `Error` for one that is only a text, `0x` and eight digits for one that
                Mallard's contracts don't have, `NoReasonGiven` without any.
            text: { type: string, description: "A sentence, the same as `reason`." }
            data:
              type: string
              pattern: "^0x([0-9a-f]{2})*$"
              description: What the recipient reverted with, the first 256 bytes. Decode errors of your own with it.
        transfer: { $ref: "#/components/schemas/Transfer" }
        waitsOn: { type: string, description: "For one that is not finished: on whom it waits, and why. A sentence." }
        stages:
          type: array
          description: In order.
          items: { $ref: "#/components/schemas/Stage" }
        bundle: { type: integer, description: Number of the bundle that carries it; 0 while it is in none. }
        epoch: { type: integer, description: Epoch of the source chain whose validators certify it; 0 likewise. }
        sender: { type: string }
        recipient: { type: string }
        wantsReceipt: { type: boolean }
        isSystem: { type: boolean, description: Written by the bridge contracts themselves. }
        deadlineAt: { type: string, description: By the destination chain's clock. Absent for none. }
        isRetryable:
          type: boolean
          description: Present if it failed and was sent as retryable (flag 16). Its details name the deadline.
        payloadBytes: { type: integer }
        sourceTransaction: { type: string }
        deliveryTransaction: { type: string }
        receiptTransaction: { type: string }
        untakenAnswer:
          allOf: [{ $ref: "#/components/schemas/MessageId" }]
          description: |
            There if the contract that sent it did not take its answer: the message that brought the answer. Anybody may bring it
            again with the Inbox's `retry`. Nodes of the source know it.
    MessageDetails:
      type: object
      description: With a Message's `index`, `sender` and `recipient`, the first five fields are the entry that `Inbox.retry` takes.
      required: [gasLimit, flags, deadline, fee, payload, source]
      properties:
        gasLimit: { type: integer, description: The gas that its recipient gets. }
        flags: { type: integer }
        deadline: { type: integer, description: Seconds since 1970; 0 for none. }
        fee:
          $ref: "#/components/schemas/Amount"
          description: Without the congestion surcharge, which the sender may also have paid and no event records.
        payload: { type: string, pattern: "^0x([0-9a-f]{2})*$" }
        transferSender:
          type: string
          pattern: "^0x[0-9a-fA-F]{40}$"
          description: The account that sent a token transfer. Unlike `transfer.sender`, a third party cannot choose it.
        source: { $ref: "#/components/schemas/TransactionCost" }
        delivery: { $ref: "#/components/schemas/TransactionCost" }
        result:
          type: string
          pattern: "^0x([0-9a-f]{2})*$"
          description: The recipient's return data, if it was executed and asked for a response (flag 4 or 8). Revert data is in `error`.
        retry:
          title: Retry
          type: object
          description: Present while the Inbox keeps it for `retry`. A response whose callback reverted has no deadline.
          properties:
            untilAt: { type: string, description: "The last moment for a retry, by the destination's clock. It may have passed." }
            untilMillis: { type: integer }
        gatewayFailure:
          title: GatewayFailure
          type: object
          description: |
            Present while the destination's ERC-7786 gateway stores the message, because its application reverted. The Message is
            `executed` all the same. The gateway's `retry` has no deadline. `name`, `text` and `data` are as in a Message's `error`.
          required: [entryHash, name, text, data]
          properties:
            entryHash: { type: string, pattern: "^0x[0-9a-f]{64}$" }
            name: { type: string }
            text: { type: string }
            data: { type: string, pattern: "^0x([0-9a-f]{2})*$" }
    TransactionCost:
      type: object
      description: The gas of a whole transaction, which may carry several messages.
      required: [gasUsed, messages]
      properties:
        gasUsed: { type: integer }
        gasFee: { type: string, description: "Gas used times the effective gas price, in wei of that chain." }
        messages: { type: integer, description: How many messages it sent or delivered. }
    Transfer:
      type: object
      description: The tokens that a message of a TokenBridge brings.
      required: [token, amount, sender, recipient, refundTo, hasCall]
      properties:
        token:
          type: object
          required: [homeChain, homeToken]
          properties:
            homeChain: { type: integer, description: The chain that the token comes from. }
            homeToken: { type: string, description: Its address there; zero for the chain's coin. }
        amount: { type: string, description: In the token's smallest unit. }
        sender:
          type: string
          description: |
            Who sends them. Without a call the message only names who would get a refund: then it is that account, which is the
            sender's unless he has named another.
        recipient: { type: string }
        refundTo: { type: string, description: Who gets them back if the transfer fails. }
        hasCall: { type: boolean, description: Whether the recipient's code is called with them. }
        waits:
          type: object
          description: |
            There while the tokens wait for a rate limit or the end of a pause.
          required: [chain, why, id]
          properties:
            chain: { type: integer, description: "The chain on which they wait: the destination, or the source for a refund." }
            why: { type: string, enum: [limit, pause] }
            until: { type: string, description: "ISO 8601 UTC, by the chain's clock. Absent if no time is set." }
            untilMillis: { type: integer }
            id: { type: string, description: "A number: what the TokenBridge's `release` takes." }
    TransferPage:
      type: object
      required: [transfers]
      properties:
        transfers:
          type: array
          items: { $ref: "#/components/schemas/Message" }
        next: { type: string, description: "Pass it as `before` for the next page; absent on the last." }
    BundlePage:
      type: object
      required: [bundles, next]
      properties:
        bundles:
          type: array
          items: { $ref: "#/components/schemas/Bundle" }
        next:
          type: string
          enum: [more, uncertified, pruned]
          description: |
            Why the page ends. `more`: it is full. `uncertified`: this node has no certificate of the next bundle yet. `pruned`:
            the stream is past that bundle, and this node does not keep it.
    Bundle:
      type: object
      required: [sequence, epoch, blockNumber, blockHash, firstIndex, lastIndex, accBefore, accAfter, entries, certificate]
      properties:
        sequence: { type: integer, format: int64 }
        epoch: { type: integer, format: int64, description: In which the source sent it. }
        blockNumber: { type: integer, format: int64, description: The source block that holds the entries. }
        blockHash: { type: string }
        firstIndex: { type: integer, format: int64 }
        lastIndex: { type: integer, format: int64 }
        accBefore: { type: string, description: The accumulator before its first entry. }
        accAfter: { type: string, description: The accumulator after its last entry. }
        entries:
          type: string
          description: "Hex of an RLP list of [index, sender, recipient, gasLimit, flags, deadline, fee, payload]."
        certificate: { $ref: "#/components/schemas/Certificate" }
    Certificate:
      type: object
      required: [epoch, header, signers, signatures]
      properties:
        epoch: { type: integer, format: int64, description: Of the validator set that signed. }
        header: { type: string, description: The hash of the bundle's header. }
        signers:
          type: array
          description: Indices in that validator set, ascending.
          items: { type: integer }
        signatures:
          type: array
          description: One for each signer; 64 bytes (EIP-2098) in hex.
          items: { type: string }
    MessagePage:
      type: object
      required: [messages]
      properties:
        messages:
          type: array
          items: { $ref: "#/components/schemas/Message" }
        next: { type: string, description: "Pass it as `before` for the next page; absent on the last." }
    Status:
      type: object
      required: [node, version, startedAt, startedMillis, uptimeSeconds, ready, chain, streams, health]
      properties:
        node: { $ref: "#/components/schemas/Node" }
        version: { type: string }
        startedAt: { type: string }
        startedMillis: { type: integer }
        uptimeSeconds: { type: integer }
        ready: { type: boolean, description: Whether every row of `health` is ok. }
        chain: { $ref: "#/components/schemas/Chain" }
        streams:
          type: array
          items: { $ref: "#/components/schemas/Stream" }
        overdue:
          type: array
          description: The streams in which a message is overdue. They do not affect `ready`. Absent on nodes up to version 0.2.0.
          items: { $ref: "#/components/schemas/Overdue" }
        health:
          type: array
          items: { $ref: "#/components/schemas/Health" }
    Overdue:
      type: object
      description: A stream whose oldest message has waited at least a minute longer than its messages usually do.
      required: [stream, waitedSeconds, cause, chain, summary, detail, remedy]
      properties:
        stream: { $ref: "#/components/schemas/StreamId" }
        waitedSeconds: { type: integer, description: "How long that message has waited, at least." }
        cause:
          type: string
          description: What this node can observe. Later versions may add causes.
          enum: [halted, rpc, no_blocks, finality, clock, transactions, validators, remote_chain]
        chain: { type: integer, description: The chain that the message waits for. }
        summary: { type: string, description: "The cause in words, without URLs or quoted errors." }
        detail: { type: string, description: "What this node observes; may quote RPC URLs and errors." }
        remedy: { type: string, description: What an operator can do. }
    Node:
      type: object
      required: [id, rsm, index, key, stake, totalStake, epoch]
      properties:
        id: { type: string, description: "RSM/INDEX." }
        rsm: { type: integer }
        index: { type: integer }
        key: { type: string, description: Address of its bridge key. }
        stake: { type: string }
        totalStake: { type: string, description: Of its chain's validators. }
        epoch: { type: integer }
    Chain:
      type: object
      required: [id, suspectReads, endpoints]
      properties:
        id: { type: integer }
        latest: { $ref: "#/components/schemas/Head" }
        finalized: { $ref: "#/components/schemas/Head" }
        seenAt: { type: string, description: When the newest block was first seen. }
        seenMillis: { type: integer }
        seenSecondsAgo: { type: integer }
        submitter:
          type: object
          description: The account that pays for deliveries.
          required: [account, balanceWei, deliveryWei]
          properties:
            account: { type: string }
            balanceWei: { type: string }
            deliveryWei: { type: string, description: What the largest delivery may cost at the present price. }
        suspectReads: { type: integer, description: Readings that did not fit together and were read again. }
        endpoints:
          type: array
          items:
            title: Endpoint
            type: object
            required: [url, active, failures, lastError]
            properties:
              url: { type: string, description: Without credentials. }
              active: { type: boolean, description: Whether reads go to this endpoint first. }
              failures: { type: integer }
              lastError: { type: string }
              state:
                type: string
                description: Every state but `unchecked` and `healthy` is a fault. Absent if the chain's connector keeps none. Later versions may add states.
                enum: [unchecked, healthy, refusing, behind, failing, inconsistent, forked, wrong_chain]
              detail: { type: string, description: What the node observed of a faulty endpoint. }
    Head:
      type: object
      required: [number, hash, at, ageSeconds]
      properties:
        number: { type: integer }
        hash: { type: string }
        at: { type: string, description: By the chain's clock. }
        ageSeconds: { type: integer, description: "This node's clock less the chain's, at least 0." }
    Stream:
      type: object
      description: Carries `sourceSide` at nodes of the source chain and `destinationSide` at those of the destination.
      required: [id, source, destination, side, frontier, lagBundles, inFlight, waitsOn, halted]
      properties:
        id: { $ref: "#/components/schemas/StreamId" }
        source: { type: integer }
        destination: { type: integer }
        side: { type: string, enum: [source, destination] }
        frontier:
          type: integer
          description: "Source side: the last bundle quacked without a gap. Destination side: the last bundle executed in the newest block."
        lagBundles:
          type: integer
          description: "Source side: bundles built and not quacked. Destination side: bundles known of and not executed."
        inFlight:
          type: integer
          description: "Source side: bundles certified and not quacked. Destination side: bundles held and not executed."
        waitsOn: { type: string, description: On what the next bundle waits; empty for nothing. }
        oldestSeconds: { type: integer, description: How long its oldest message has waited for its next stage; 0 if none waits. }
        quietSeconds:
          type: integer
          description: "Destination side: since the Inbox last accepted a message, as far as this node has seen."
        halted: { type: string, description: Why the stream halted permanently; empty while it runs. }
        sourceSide:
          type: object
          required: [readBlock, entries, built, certified, quacked, intakeOpen, crossings, resends]
          properties:
            readBlock: { type: integer, description: The finalized block up to which the Outbox was read. }
            entries: { type: integer, description: Messages read. }
            built: { type: integer, description: Bundles. }
            certified: { type: integer }
            quacked: { type: integer, description: "Held by the destination; says nothing of execution [G-7]." }
            intakeOpen: { type: boolean, description: False while the window is full and reading pauses. }
            crossings: { type: integer, description: Bundles that this node sent as scheduled. }
            resends: { type: integer, description: Bundles that it sent again after a loss. }
        destinationSide:
          type: object
          required: [announced, held, executed, executedFinal, executedEntries, crossed, submitted, submittedFailed]
          properties:
            announced: { type: integer, description: Highest bundle that source nodes told of. }
            held: { type: integer, description: "On this node's disk without a gap; says nothing of execution [G-7]." }
            executed: { type: integer, description: Bundles that the Inbox accepted in the newest block. }
            executedFinal: { type: integer, description: The same at the finalized block. }
            executedEntries: { type: integer, description: Messages accepted in the newest block. }
            crossed: { type: integer, description: Bundles that arrived here from the source's nodes. }
            submitted: { type: integer, description: Delivery transactions of this node. }
            submittedFailed: { type: integer, description: Those that were mined and reverted. }
    Health:
      type: object
      required: [component, ok, detail, remedy]
      properties:
        component: { type: string }
        ok: { type: boolean }
        detail: { type: string }
        remedy: { type: string, description: What an operator can do; empty when ok and not a notice. }
        isNotice: { type: boolean, description: "Present if the check is ok but worth reading, such as pending governance or an overdue message." }
    Peers:
      type: object
      required: [sides, peers]
      properties:
        version: { type: string, description: The version of this node's program. }
        sides:
          type: array
          description: Both chains. The own chain counts this node as connected.
          items:
            title: Side
            type: object
            required: [rsm, isLocal, peers, connected, stake, connectedStake, connectedShare, isEnough]
            properties:
              rsm: { type: integer }
              isLocal: { type: boolean }
              peers: { type: integer, description: Other nodes of that chain. }
              connected: { type: integer }
              stake: { type: string }
              connectedStake: { type: string }
              connectedShare: { type: number, description: "0 to 1, for display: thresholds use exact stake." }
              isEnough: { type: boolean, description: Whether they can certify what leaves their chain. Messages wait otherwise. }
        peers:
          type: array
          items: { $ref: "#/components/schemas/Peer" }
    Peer:
      type: object
      required: [id, rsm, index, endpoint, connected, stake, share, queuedBytes, dropped, faults, faultsTotal, lastError]
      properties:
        id: { type: string }
        rsm: { type: integer }
        index: { type: integer }
        endpoint: { type: string }
        connected: { type: boolean }
        version: { type: string, description: "The version of its program, as it claims; absent for 0.1.0 and until it connects." }
        wireVersion: { type: integer, description: The highest wire version that both nodes speak; absent without a connection. }
        lastSeenAt: { type: string, description: When its last frame came; absent for never. }
        lastSeenMillis: { type: integer }
        stake: { type: string }
        share: { type: number }
        queuedBytes: { type: integer }
        dropped: { type: integer, description: Messages that were dropped because the peer was unreachable or its queue full. }
        faults:
          type: object
          description: What it sent that was turned down, counted by kind.
          additionalProperties: { type: integer }
        faultsTotal: { type: integer }
        lastError: { type: string, description: Why the last attempt to connect failed; empty if it did not. }
