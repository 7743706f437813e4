openapi: 3.1.0
info:
  title: Mallard bridge node
  version: "1"
  summary: The read-only REST API of one validator's bridge node.
  license:
    name: Apache-2.0
    identifier: Apache-2.0
  description: |
    The API is read-only. Every response is this node's own view: another node of the same chain may be slightly ahead or
    behind.

    * Most times are given twice: `…At` in ISO 8601 UTC and `…Millis` in milliseconds since 1970. Both use this node's clock,
      unless the field's description names a chain's clock.
    * Stakes and other numbers that may exceed 2^53 are decimal strings.
    * Addresses and transaction ids are in hex on every chain. Where a chain has another notation, a `display` object beside
      them gives it. On a bridge with Algorand, the parameters `tx`, `sender`, `account` and `recipient` accept, besides the hex
      form that their schemas describe, base32 transaction ids, Algorand addresses and decimal application ids.
    * A field that has no value is absent, never null.
    * Errors are problem details (RFC 9457), and each has a `remedy`.
    * A node on a loopback address serves only requests whose Host is a loopback name. On any other address, and whenever a
      token is configured, every path except those below `/health` requires `Authorization: Bearer TOKEN`. With
      `api.public`, the operations tagged `messages` or `bridge`, `/openapi.yaml` and the web UI at `/` require no token.
      A node without a token serves only those, and `/health`, to a request that has passed through a proxy.
    * Cross-origin requests are refused (`403`) unless `api.allowed-origins` lists their origin.
    * A client's address is taken from `X-Forwarded-For` only if `api.trusted-proxies` lists the proxy (default: loopback).
    * Limits: no request bodies; 2048 bytes for the request line and 8192 for the headers; 200 requests per second per
      client address (`429` with `Retry-After` above that). Each connection serves one request, with timeouts of 30 seconds
      for sending the request and 30 for reading the response. When there are too many connections, the oldest connection of
      a client that has many is closed. Event streams end after 5 minutes; browsers reconnect automatically. `/v1/quote`
      allows 5 requests per second per address, and 50 in total.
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
      summary: The node's identity, chain, streams and health.
      description: Returns a human-readable table if the Accept header is text/plain.
      responses:
        "200":
          description: The node's current status.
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
      summary: All streams of this node.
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
      summary: The state and lifecycle of one message.
      parameters:
        - name: id
          in: path
          required: true
          description: SOURCE-DESTINATION-INDEX, for example `31337-31338-7`.
          schema: { $ref: "#/components/schemas/MessageId" }
        - name: while
          in: query
          description: |
            Long poll: responds as soon as the message is final or leaves the given state, or after 25 seconds. With
            `unknown`, it waits for a message that the node does not know yet.
          schema: { type: string, pattern: "^[a-z]{1,20}$", examples: [sent] }
      responses:
        "200":
          description: The message as this node sees it.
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
        Read from the receipts of the message's transactions, through the RPC endpoints in `api.chain-files`, which the node
        trusts. Shares the rate limit of `/v1/quote`. A destination node responds with 404 until the source's nodes have
        reported the source transaction. An algod finds a transaction only for 1,000 rounds.
      parameters:
        - name: id
          in: path
          required: true
          description: SOURCE-DESTINATION-INDEX, for example `31337-31338-7`.
          schema: { $ref: "#/components/schemas/MessageId" }
      responses:
        "200":
          description: The details that the chains currently report.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/MessageDetails" }
        default: { $ref: "#/components/responses/Problem" }
  /v1/messages/{id}/events:
    get:
      operationId: messageEvents
      tags: [messages]
      summary: An event stream of one message's changes.
      description: |
        Server-sent events. A `message` event carries the Message as JSON, immediately and after each change; the stream
        ends after an event with `isFinal`. An `unknown` event means that the node does not know the message yet; the stream
        stays open. Its data is `{"unknown": Unknown}` if the message exists or may exist, and otherwise `{}`.
        Comment lines are keep-alives.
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
          description: The Last-Event-ID header shows that the client has already received the final event.
        default: { $ref: "#/components/responses/Problem" }
  /v1/events:
    get:
      operationId: events
      tags: [messages]
      summary: An event stream of all message changes from now on.
      description: |
        Server-sent events, as for one message. A message must match all given parameters. If too many messages change at
        once, a `skipped` event reports the number of omitted changes in `messages`; query `/v1/messages` to catch up.
        An `incomplete` event with `{"unknown": Unknown}` means that the index has gaps, so changes may be missing or late.
        One with `{}` follows when they are filled. With the reason `remote`, this node does not serve the given stream.
      parameters:
        - name: account
          in: query
          description: The sender of the message, or the sender, recipient or refund account of its token transfer.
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
      summary: The addresses and ABIs of the bridge's contracts, and its tokens.
      description: Read from `api.chain-files`; names are read from the chains. While a chain is unreachable, tokens may be missing.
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
      summary: Each chain's escrow, compared with the slashable stake that secures it.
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
        Covers the local chain and each remote chain whose RPC endpoint the node knows; chains without contracts are absent.
        The node polls once a minute, or every 10 s while a proposal can be executed, and trusts the endpoint.
        A `replacement` notice warns token holders to exit. So does a
        `price_range` notice, which is shown for 30 days after a change of the range of message prices. A `message_gas`
        notice means that the configured message gas is more than twice, or less than half, what the validator sets need,
        or is too low for the chain's cost of storage.
        An `expiry` notice concerns either the remote chain's validator set, or this chain's last set that the remote chain
        has confirmed; the expiry of that set closes deposits.
      responses:
        "200":
          description: The result of the last poll.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Governance" }
        default: { $ref: "#/components/responses/Problem" }
  /v1/quote:
    get:
      operationId: quote
      tags: [bridge]
      summary: The current cost of a transfer or a message, and the check that must pass before it is sent.
      description: |
        For a transfer of a native token, an ERC-20 token or an asset, pass `token` and `amount`. Add `account` and `recipient` if
        they are known, and `callGas` with `data` or `dataBytes` if the recipient is to be called. For a message from your own
        contract, pass `gas` and `payloadBytes`. For a transfer over a token route, add `route`; it cannot call its recipient.

        On Algorand, `token` may be an asset's decimal id, or 0 for ALGO. A transfer's accounts there must be given as Algorand
        addresses, and it cannot call its recipient. Send the response's `amount`, which may be rounded down.

        Send nothing while a warning has `isFatal`, unless it also has `isAcceptable` and your user has accepted its `code`. If the
        destination cannot be read, a transfer's quote has the warning `destination-unchecked`, and only what the source shows.
      parameters:
        - { name: from, in: query, required: true, description: The id of the source chain., schema: { type: integer, minimum: 1 } }
        - { name: to, in: query, required: true, description: The id of the destination chain., schema: { type: integer, minimum: 1 } }
        - name: token
          in: query
          description: The token's address on the source chain; the zero address for the native token.
          schema: { $ref: "#/components/schemas/Address" }
        - name: amount
          in: query
          description: In the token's smallest unit.
          schema: { $ref: "#/components/schemas/Amount" }
        - name: account
          in: query
          description: The sending account. Without it, the quote omits the sender's balance.
          schema: { $ref: "#/components/schemas/Address" }
        - name: recipient
          in: query
          description: The recipient; between chains of one family, it defaults to the sending account. A message's recipient is the contract that it calls.
          schema: { $ref: "#/components/schemas/Address" }
        - name: callGas
          in: query
          description: The gas limit for the call to a transfer's recipient; 0 for no call.
          schema: { type: integer, minimum: 0, maximum: 1850000, default: 0 }
        - name: dataBytes
          in: query
          description: The length of the data that is passed to a transfer's recipient, in place of `data`. Unless it is 0, the quote simulates the payout without the call.
          schema: { type: integer, minimum: 0, maximum: 8192, default: 0 }
        - name: gas
          in: query
          description: The gas limit for the call to a message's recipient.
          schema: { type: integer, minimum: 10000, maximum: 2000000 }
        - name: flags
          in: query
          description: The message's flags, as for `Outbox.send`. Requesting a response raises the fee.
          schema: { type: integer, minimum: 0, maximum: 16, default: 0 }
        - name: payloadBytes
          in: query
          description: Length of a message's payload.
          schema: { type: integer, minimum: 0, maximum: 8192, default: 0 }
        - name: route
          in: query
          description: A token route's address on the source chain, from `/v1/deployment`. `token` must be its token there. Without it, the TokenBridge is quoted.
          schema: { $ref: "#/components/schemas/Address" }
        - name: data
          in: query
          description: The data that is passed to a transfer's recipient. With it and `account`, the quote simulates the call. The request line may have 2,048 bytes.
          schema: { type: string, pattern: "^0x([0-9a-fA-F]{2})*$" }
      responses:
        "200":
          description: The price, and warnings.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Quote" }
        default: { $ref: "#/components/responses/Problem" }
  /v1/gas:
    get:
      operationId: quoteGas
      tags: [bridge]
      summary: The cheapest offer of the listed gas pools for an amount of the destination's native token.
      description: Shares the rate limit of `/v1/quote`.
      parameters:
        - { name: from, in: query, required: true, description: The id of the chain on which the buyer pays., schema: { type: integer, minimum: 1 } }
        - { name: to, in: query, required: true, description: The id of the chain on which the gas arrives., schema: { type: integer, minimum: 1 } }
        - name: amount
          in: query
          required: true
          description: In the destination's wei.
          schema: { $ref: "#/components/schemas/Amount" }
        - name: recipient
          in: query
          description: The account that gets the gas. Without it, the payout is simulated for a new account, which needs the most gas.
          schema: { $ref: "#/components/schemas/Address" }
      responses:
        "200":
          description: The offer in `gas`, or the warning `no-gas-offer`.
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
        A message must match all given parameters. A search scans a bounded number of messages, so a page may have fewer
        rows than `limit`, or none, and still have a `next` cursor. Only the newest messages are kept.
      parameters:
        - name: tx
          in: query
          description: The hash of a transaction that sent a message, delivered it, or delivered its receipt.
          schema: { type: string, pattern: "^0x[0-9a-fA-F]{64}$" }
        - name: sender
          in: query
          description: The sending account on the source chain.
          schema: { type: string, pattern: "^0x([0-9a-fA-F]{2}){1,32}$" }
        - name: state
          in: query
          description: "`failed` and `expired` also match messages with that outcome whose state is already `receipt`."
          schema: { $ref: "#/components/schemas/MessageState" }
        - name: stream
          in: query
          schema: { $ref: "#/components/schemas/StreamId" }
        - name: limit
          in: query
          schema: { type: integer, minimum: 1, maximum: 200, default: 50 }
        - name: before
          in: query
          description: The `next` cursor of the previous page. The other parameters must be unchanged.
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
        Matches `sender` and `recipient` of a message, and of its `transfer`. A page may be short or empty and still have a
        `next` cursor: each request reads at most 1000 messages, and skips those that do not name the account.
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
          description: The `next` cursor of the previous page. The other parameters must be unchanged.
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
      summary: An account's sent and received token transfers, newest first, a page at a time.
      description: |
        Requires `chain.bridge` and `remote.bridge` in the node's configuration, which `mallard init` writes; without them,
        the node cannot recognize transfers. A page may be short and still have a `next` cursor.
      parameters:
        - name: account
          in: query
          required: true
          description: The sender, recipient or refund account of the transfers.
          schema: { type: string, pattern: "^0x[0-9a-fA-F]{40}$" }
        - name: limit
          in: query
          schema: { type: integer, minimum: 1, maximum: 200, default: 50 }
        - name: before
          in: query
          description: The `next` cursor of the previous page. The account must be unchanged.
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
        Nodes of both chains serve bundles from their stores; `mallard deliver` is the client. A page ends after 64 bundles,
        or with the bundle that brings its entries and signatures to 64 KiB. A node of an etcd cluster responds with 403.
      parameters:
        - name: stream
          in: query
          required: true
          schema: { $ref: "#/components/schemas/StreamId" }
        - name: from
          in: query
          required: true
          description: The first bundle's sequence number. For a delivery, use the sequence number from `Inbox.stream` plus one.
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
      summary: The other bridge nodes of both chains, and the connected stake.
      responses:
        "200":
          description: The peers of both chains.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Peers" }
        default: { $ref: "#/components/responses/Problem" }
  /health/live:
    get:
      operationId: live
      tags: [operations]
      security: [{}]
      summary: Liveness probe. Requires no token.
      responses:
        "200":
          description: The process is running.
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
      summary: Readiness probe. The status code requires no token; the reasons do.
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
          description: The OpenAPI document.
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
        An invalid request, or one that cannot be served now: 400 invalid parameter, 401 missing or wrong token, 403 origin
        not allowed or private payloads, 404 not found, 405 method other than GET or HEAD, 406 unsupported Accept header,
        413 request body, 414 URI too long, 431 headers too long, 421 Host not allowed, 429 rate limited, 500 internal
        error, 503 busy or chain unreachable.
      content:
        application/problem+json:
          schema: { $ref: "#/components/schemas/Problem" }
  schemas:
    Problem:
      type: object
      required: [type, title, status, detail, remedy]
      properties:
        type: { type: string, description: "The kind of problem, as a stable URN." }
        title: { type: string }
        status: { type: integer }
        detail: { type: string }
        remedy: { type: string, description: How to fix the problem. }
        unknown:
          $ref: "#/components/schemas/Unknown"
          description: For status 404, present if the message exists or may exist. With the type `no-such-stream`, this node does not serve its stream.
        errors:
          type: array
          description: For status 400, all invalid parameters.
          items:
            title: WrongParameter
            type: object
            required: [parameter, remedy]
            properties:
              parameter: { type: string }
              remedy: { type: string }
        reasons:
          type: array
          description: For a node that is not ready, all failed health checks.
          items: { $ref: "#/components/schemas/Health" }
    Address:
      type: string
      pattern: "^0x[0-9a-fA-F]{40}$"
    Amount:
      type: string
      pattern: "^[0-9]{1,78}$"
      description: A non-negative decimal integer that may exceed 2^53.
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
        routes:
          type: array
          description: The token routes that the node's chain files list. Their tokens are not in `tokens`, unless the TokenBridge carries them too.
          items: { $ref: "#/components/schemas/TokenRoute" }
        gasPools:
          type: array
          description: The gas pools that the node's chain files list.
          items: { $ref: "#/components/schemas/GasPool" }
        abi:
          type: object
          description: The contracts' ABIs, as the Solidity compiler emits them. `bridge` is the TokenBridge. `route` and `gasPool` are present if `routes` and `gasPools` have an entry.
          required: [outbox, inbox, bridge]
          properties:
            outbox: { type: array, items: { type: object } }
            inbox: { type: array, items: { type: object } }
            bridge: { type: array, items: { type: object } }
            route: { type: array, items: { type: object } }
            gasPool: { type: array, items: { type: object } }
        nodeChain: { type: integer, description: "The node's own chain. It tracks only messages from and to that chain." }
        isComplete: { type: boolean, description: "False if tokens may be missing, for example while a chain is unreachable or its logs are still being read. A node finds at most 256 tokens per chain in the logs, and that limit does not make it false." }
    Escrow:
      type: object
      required: [connections, isComplete]
      properties:
        connections:
          type: array
          items: { $ref: "#/components/schemas/EscrowCover" }
        isComplete: { type: boolean, description: "False if connections or tokens may be missing, for example while a chain is unreachable." }
    EscrowCover:
      type: object
      required: [chain, remote, escrow, basis]
      properties:
        chain: { type: integer, description: The chain that holds the escrow. }
        remote: { type: integer, description: "The connected chain. A quorum of its validators could steal the escrow with a forged message." }
        escrow:
          type: array
          items:
            type: object
            required: [address, symbol, decimals, amount]
            properties:
              asset: { type: string, pattern: "^[0-9]{1,20}$", description: "On Algorand, the asset id; 0 for ALGO." }
              address: { $ref: "#/components/schemas/Address" }
              symbol: { type: string, description: Chosen by the token's issuer and untrusted. Display it as plain text. }
              decimals: { type: integer }
              amount: { $ref: "#/components/schemas/Amount" }
        basis:
          type: string
          enum: [bonds, staking_module, ledger, not_reportable, foreign_set, no_trusted_set, unknown]
          description: |
            The basis of `slashableStake`, which can be above zero only with `bonds`. That field is absent with
            `no_trusted_set`, where no quorum exists, and with `unknown`, where the node lacks the remote chain's chain
            file, or Algorand no longer stores the trusted set.
        slashableStake:
          type: string
          pattern: "^[0-9]{1,78}$"
          description: The minimum stake that a quorum of the trusted validator set would lose to slashing, in wei of the remote chain. For Algorand a wei is 10^-18 ALGO.
        comparison:
          type: object
          description: Compares only the native token's escrow with the slashable stake. Absent unless the basis is `bonds` and an exchange rate is known.
          required: [rate, rateSource, escrowValue, isCovered]
          properties:
            rate: { type: number, description: "The value of one native token of this chain, in native tokens of the remote chain." }
            rateSource:
              type: string
              enum: [message_prices]
              description: The ratio of the midpoints of the two Outboxes' message price ranges. Administrators set those ranges, so this is not a market rate.
            escrowValue: { type: string, pattern: "^[0-9]+$", description: The escrow's value in wei of the remote chain. }
            isCovered: { type: boolean, description: Whether `escrowValue` is at most the slashable stake. }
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
              isCurrent: { type: boolean, description: "Whether the last poll succeeded. If not, the notices date from `readAt`." }
              contractsVersion: { type: string, examples: ["2.0", algorand] }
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
          description: "`remote_replacement`: the other chain has reported its announcement of a validator set replacement. `lapsed`: an announcement was not used in time, and any account may withdraw it. Both block deposits."
          enum: [replacement, remote_replacement, lapsed, rewind, expiry, price_range, message_gas, pause, proposal, weakness]
        remote: { type: integer, description: "The other chain, if the notice concerns one connection." }
        dueAt:
          type: string
          description: When a replacement or an approved proposal becomes executable, a validator set expires, a pause ends, or an announcement lapsed, by the chain's clock.
        dueMillis: { type: integer }
        text: { type: string, description: May contain untrusted text from a proposer. Display it as plain text. }
    DeployedChain:
      type: object
      description: "`bridge` is the zero address on a chain without an EVM TokenBridge. Algorand's is `display.bridge`."
      required: [id, name, rpc, outbox, inbox, registry, bridge]
      properties:
        id: { type: integer }
        name: { type: string }
        rpc: { type: string, description: An RPC endpoint of the chain that wallets may use. It never includes an API token of algod. }
        outbox: { $ref: "#/components/schemas/Address" }
        inbox: { $ref: "#/components/schemas/Address" }
        registry: { $ref: "#/components/schemas/Address" }
        bridge: { $ref: "#/components/schemas/Address" }
        gateway: { type: string, pattern: "^0x[0-9a-fA-F]{40}$", description: "The ERC-7786 gateway, if there is one." }
        nativeToken: { $ref: "#/components/schemas/NativeToken" }
        explorer: { type: string, description: "Base URL of a block explorer, which serves `/tx/…` and `/address/…` (EIP-3091)." }
        family: { type: string, examples: [evm, algorand] }
        genesisHash: { type: string, description: "An Algorand network's genesis hash, in base64." }
        genesisId: { type: string, examples: [mainnet-v1.0], description: An Algorand network's genesis id. Absent until its algod has answered. }
        display:
          title: ContractsDisplay
          type: object
          description: The contracts in the chain's own notation, such as application ids. Absent for EVM chains.
          required: [outbox, inbox, registry]
          properties:
            outbox: { type: string }
            inbox: { type: string }
            registry: { type: string }
            bridge: { type: string, description: The TokenBridge. Absent until the chain has answered. }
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
      description: A token or a chain's native token, with its address on each chain.
      required: [symbol, name, decimals, home, at]
      properties:
        symbol: { type: string }
        name: { type: string }
        decimals: { type: integer }
        home: { $ref: "#/components/schemas/TokenPlace" }
        at:
          type: array
          description: The token's address on every EVM chain where it exists, an EVM origin first.
          items: { $ref: "#/components/schemas/TokenPlace" }
        assets:
          type: array
          description: The token's asset on every Algorand network where it exists. Absent if there is none.
          items: { $ref: "#/components/schemas/TokenAsset" }
    TokenAsset:
      type: object
      required: [chain, id, decimals]
      properties:
        chain: { type: integer }
        id: { type: string, pattern: "^[0-9]{1,20}$", description: The asset id; 0 for ALGO. }
        decimals: { type: integer, description: A wrapped asset may have fewer decimals than its token. }
    TokenPlace:
      type: object
      required: [chain, address]
      properties:
        chain: { type: integer }
        address: { type: string, pattern: "^0x[0-9a-fA-F]{40}$", description: The zero address for a native token on its origin chain. An asset's id is padded with zeros. }
    TokenRoute:
      type: object
      description: An issuer's token with its `TokenRoute` contracts. The issuer chooses the symbol and the name, so show them as plain text.
      required: [symbol, name, at]
      properties:
        symbol: { type: string, description: Empty if the token reports none. }
        name: { type: string }
        at:
          type: array
          description: The listed contracts that are linked with each other, beginning with the one that locks the token.
          items: { $ref: "#/components/schemas/RouteEnd" }
    RouteEnd:
      type: object
      description: A token route's contract on one chain.
      required: [chain, address, token, decimals, mode, needsApproval, issuer, destinations]
      properties:
        chain: { type: integer }
        address: { $ref: "#/components/schemas/Address" }
        token: { type: string, pattern: "^0x[0-9a-fA-F]{40}$", description: The token on this chain; the zero address for the native token. }
        decimals: { type: integer, description: The token's decimals on this chain. }
        mode: { type: string, examples: [lock, erc7802, xerc20, fiat-token, reserve], description: How the contract takes and pays the token. }
        needsApproval: { type: boolean, description: Whether a sender must give `address` an ERC-20 allowance. }
        issuer: { $ref: "#/components/schemas/Address" }
        guardian: { $ref: "#/components/schemas/Address" }
        verifier: { $ref: "#/components/schemas/Address" }
        destinations:
          type: array
          description: The chains of `at` with which this contract is linked in both directions.
          items: { type: integer }
        closed:
          type: array
          description: The chains of `destinations` to which this contract takes no new transfer. Absent if there are none.
          items: { type: integer }
    GasPool:
      type: object
      description: A `GasPool` contract, which sells other chains' native tokens. A quote's `gas` has its current offer.
      required: [chain, address, sponsor, destinations]
      properties:
        chain: { type: integer }
        address: { $ref: "#/components/schemas/Address" }
        sponsor: { $ref: "#/components/schemas/Address" }
        destinations:
          type: array
          description: The chains with a listed pool that is linked with this one in both directions.
          items: { type: integer }
    Quote:
      type: object
      required: [warnings]
      properties:
        fee: { type: string, description: The fee in wei or microALGO of the source chain. Absent if the transaction would be refused; see `warnings`. }
        value:
          type: string
          description: The value to send with the transaction, in the same unit. It covers any native tokens transferred, the fee, and a margin for a rising price; the excess is refunded.
        storageDeposit: { type: string, description: The part of `fee` that pays for the permanent record of a transfer from Algorand. }
        amount: { type: string, description: "The amount to send: the requested amount without `dust`. Absent for a message." }
        dust: { type: string, description: "The part of the requested amount that the destination cannot represent. A transfer that includes it is refunded. Absent if it is zero." }
        call:
          type: object
          description: The arguments of `TokenBridge.send` that name an Algorand recipient on an EVM chain. The fee includes them.
          required: [recipient, callGas, data]
          properties:
            recipient: { $ref: "#/components/schemas/Address" }
            callGas: { type: integer }
            data: { type: string, description: The account's 32 bytes in hex. }
        seconds: { type: integer, description: "The median latency of recent messages from sending to execution. Absent if there were none, if this direction is halted or has an overdue message, or if the node reaches too few validators of either chain." }
        limitSeconds:
          type: integer
          description: How long the destination's rate limit would delay the payout, in addition to `seconds`. It accounts for the delayed payouts that this one would wait behind, but not for transfers in flight. Absent if there is no delay.
        arrives:
          type: object
          description: The token that the recipient receives.
          required: [chain, token]
          properties:
            chain: { type: integer }
            token: { $ref: "#/components/schemas/Address" }
            tokenText: { type: string, description: "On Algorand, the asset's decimal id; 0 for ALGO." }
            amount: { type: string, description: "The amount that arrives, in this token's smallest unit." }
        balance: { type: string, description: The token balance of `account` on the source chain. For ALGO it excludes the minimum balance. }
        allowance:
          type: string
          description: The ERC-20 allowance of the TokenBridge, or of the route. Absent if no approval is needed, as for the native token and tokens returning to their origin chain.
        balanceThere: { type: string, description: The recipient's token balance on the destination chain. Absent if it has not opted in. }
        route: { $ref: "#/components/schemas/RouteTerms" }
        gas: { $ref: "#/components/schemas/GasOffer" }
        warnings:
          type: array
          items: { $ref: "#/components/schemas/Warning" }
    RouteTerms:
      type: object
      description: Present if the request names a `route` that can carry the token. Call its `send(to, recipient, amount, deadline, refundTo)` with `value`.
      required: [address, awaitsVerifier, trust, refund]
      properties:
        address: { $ref: "#/components/schemas/Address" }
        awaitsVerifier: { type: boolean, description: "Whether the payout would wait for the route's verifier. That wait has no known length, and is not in `limitSeconds`." }
        trust: { type: string, description: A sentence that says whom the token's holders trust. }
        refund: { type: string, description: A sentence that says how a failed transfer is refunded. }
    GasOffer:
      type: object
      description: |
        Present with the warning `recipient-without-gas`, and in `/v1/gas`, if a listed gas pool can sell. The purchase is a transaction of its own on the
        source chain: call the pool's `buy(to, recipient, amount, price)` with `value`. Except for `amount`, all amounts are in the source's wei.
      required: [pool, amount, price, fee, value, total]
      properties:
        pool: { $ref: "#/components/schemas/Address" }
        amount: { type: string, description: "The destination's native tokens, in wei: the requested amount, or enough to send the tokens back at current prices, with a margin." }
        price: { type: string, description: The sponsor's price. It is refunded if the purchase fails. }
        fee: { type: string, description: The fee of the purchase's message. }
        value: { type: string, description: "The value to send: the price, the fee, and a margin for a rising fee; the excess is refunded." }
        total: { type: string, description: "The full cost: the price, the fee, and an estimate of the transaction's gas." }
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
            - no-quorum
            - node-unwell
            - unknown-token
            - old-contracts
            - set-expired
            - set-replacement
            - overdue
            - stream-halted
            - not-connected
            - payload-too-long
            - unsupported-flag
            - call-unsupported
            - amount-rounded
            - amount-too-small
            - amount-too-large
            - limit-full
            - escrow-frozen
            - escrow-short
            - sender-incomplete
            - sender-frozen
            - recipient-incomplete
            - recipient-not-opted-in
            - recipient-frozen
            - recipient-below-minimum
            - route-untracked
            - route-closed
            - recipient-without-gas
            - awaits-verifier
            - limit-exceeded
            - refund-limit
            - token-limit
            - token-refuses
            - no-gas-offer
            - arrival-gas
            - call-gas
            - call-fails
            - recipient-only-on-source
            - stream-diverged
            - stream-unchecked
            - escrow-unchecked
            - destination-unchecked
            - destination-stalled
        text: { type: string, description: A human-readable sentence. }
        remedy: { type: string, description: How to fix the problem. }
        isFatal: { type: boolean, description: "Whether the check refuses the transaction: it would fail, could lose the tokens, or is a deposit that cannot be verified." }
        isAcceptable: { type: boolean, description: "Whether a client may send despite `isFatal`, once its user has accepted this `code`. Absent before 0.6.0, which means false." }
    StreamId:
      type: string
      pattern: "^[1-9][0-9]{0,18}-[1-9][0-9]{0,18}$"
    MessageId:
      type: string
      pattern: "^[1-9][0-9]{0,18}-[1-9][0-9]{0,18}-[1-9][0-9]{0,18}$"
    MessageState:
      type: string
      description: |
        The latest state that this node knows of. A stored message is not necessarily executed [G-7]: only `executed`,
        `delayed`, `failed`, `expired` and `receipt` imply that the Inbox has processed the message.

        * `sent`: the message is in a block of the source chain, which a reorg may still remove.
        * `finalized`: that block is final on the source chain.
        * `certified`: its bundle has a certificate from the source's validators, which any party can verify.
        * `crossed`: its bundle was sent to the destination's nodes, or received from the source's. Storage is not guaranteed yet.
        * `held`: this destination node has its bundle on disk. **Not executed.**
        * `quacked` (acknowledged by a quorum): at least one correct destination node has its bundle on disk. **Not executed.**
        * `executed`: the destination chain's Inbox accepted it and its recipient ran and returned.
        * `delayed`: like `executed`, but the payout of its tokens is delayed by a rate limit or a pause (`transfer.waits`).
          Once the delay ends, any account can release the tokens. The state then becomes `executed`, or `receipt` if the
          receipt has arrived.
        * `failed`: the Inbox accepted it and its recipient reverted, ran out of gas or has no code. Or its delayed payout
          was cancelled; `error.name` is then `Cancelled`.
        * `expired`: the Inbox accepted it after its deadline; the recipient was not called.
        * `receipt`: the outcome is also known on the source chain; see `outcome`. The tokens of a failed transfer have been
          refunded, unless `transfer.waits` reports a delay, or there is an `untakenAnswer` or `isReportedByClaim`.

        Only destination nodes see `held`, and only source nodes see `finalized`, `certified` and `quacked`. When a client
        reads a message by its id, the node requests the missing facts from the other chain's nodes, and a later read shows
        them. A fact is accepted once the nodes that report it hold enough stake to include an honest node.
      enum: [sent, finalized, certified, crossed, held, quacked, executed, delayed, failed, expired, receipt]
    MessageStatus:
      type: string
      description: |
        What to tell a user about a message.

        * `pending`: in flight, without an outcome.
        * `delivered`: its recipient ran and returned, and any tokens were paid out.
        * `payout-delayed`: executed, but a rate limit, a pause or a route's verifier holds the tokens (`transfer.waits`).
        * `failed`, `expired`: it has that outcome, and no automatic refund follows: it has no tokens, `isReportedByClaim`, or
          `transfer.route`. A message that the ERC-7786 gateway stores is `failed` too, with the Inbox's outcome `executed`.
          A failed message with `isRetryable` can still become `delivered`. A route's transfer becomes `refund-delayed` or
          `refunded` only after `mallard claim` has rejected it on its destination.
        * `refund-pending`: the transfer failed or expired, and the source chain has not reported its refund.
        * `refund-needs-retry`: the source's TokenBridge could not process the refund (`untakenAnswer`).
        * `refund-delayed`: the source's TokenBridge or route holds the refund (`transfer.waits`).
        * `refunded`: the refund was paid.
        * `cancelled`: the delayed payout or refund was cancelled. `mallard claim` refunds it. The status then stays,
          and `transfer.claim` shows the refund; only a cancelled refund can instead become `refund-delayed` or `refunded`.
        * `unknown`: this node lacks a fact that decides the status; see `unknown`. It is never final.
      enum: [pending, delivered, payout-delayed, failed, expired, refund-pending, refund-needs-retry, refund-delayed, refunded, cancelled, unknown]
    Unknown:
      type: object
      description: Why this node cannot give a complete answer.
      required: [reason, detail]
      properties:
        reason:
          type: string
          description: |
            Wait on `not-read`. On any other reason, ask another node, or the chains with `mallard message`.

            * `not-read`: the node is still reading it, from its chain or from other nodes.
            * `pruned`: neither the node's RPC endpoints nor its peers have it.
            * `not-kept`: it is older than the history that this node keeps.
            * `remote`: the other chain's nodes do not report it, this node does not serve the stream or list the token route,
              or its RPC has not shown the gateway's result for a minute.
            * `diverged`: the stream's two ends disagree, as after a forgery. Prefer this to any other node's response.
          enum: [not-read, pruned, not-kept, remote, diverged]
        detail: { type: string, description: The explanation for a user. }
    Wait:
      type: object
      description: What a message is waiting for. `waitsOn` is the same as a sentence.
      required: [kind]
      properties:
        kind:
          type: string
          description: |
            `bundle` is an announced bundle's arrival, `release` the release of delayed tokens, `remote-status` the response of
            the other chain's nodes to a status request, `node` this node's start or its connection to the other chain, and
            `claim` the request for the refund of a route's transfer, which no node makes.
          enum: [finality, attestations, acks, bundle, submission, execution, receipt, release, remote-status, node, claim]
        bundle: { type: integer, description: "The bundle at which the stream waits, which may precede the message's own." }
        replicas: { type: string, description: "The replicas that must act, for display. A public API omits their network addresses." }
        error: { type: string, description: This node's last error. A public API omits it. }
    Outcome:
      type: string
      enum: [executed, failed, expired]
    Stage:
      type: object
      description: A stage that the message has reached. Here `executed` means that the Inbox accepted it, whatever the outcome.
      required: [stage, at, millis]
      properties:
        stage:
          type: string
          enum: [sent, finalized, certified, crossed, held, quacked, executed, receipt]
        at:
          type: string
          description: |
            ISO 8601 UTC, by the clock that `clock` names.
        millis: { type: integer }
        clock:
          type: string
          description: |
            `block` is a block's timestamp, on which all nodes agree. `node` is the time at which this node observed the stage.
            `sent` has a block time, as do `executed` and `receipt` once finalized.
          enum: [block, node]
        observedMillis: { type: integer, description: "Beside a block time, when this node observed the stage on its own chain, if it did." }
    Message:
      type: object
      required: [id, stream, index, state, isFinal, stages, bundle, epoch, sender, recipient, wantsReceipt, isSystem, payloadBytes]
      properties:
        id: { $ref: "#/components/schemas/MessageId" }
        stream: { $ref: "#/components/schemas/StreamId" }
        index: { type: integer, minimum: 1, description: The message's position in the stream. }
        state: { $ref: "#/components/schemas/MessageState" }
        status: { $ref: "#/components/schemas/MessageStatus" }
        unknown:
          $ref: "#/components/schemas/Unknown"
          description: |
            Present if `status` is `unknown`, or if the status is known but the node cannot tell whether the receipt has arrived.
            `isFinal` is then false, and the other fields show the last facts that the node has.
        isFinal:
          type: boolean
          description: |
            Whether this node expects no further updates. It stays false while there is an `unknown`,
            for a failed retryable message, for delayed tokens, and while there is an `untakenAnswer`. A claim can still change a final transfer of the TokenBridge.
            A token route's transfer is final only once it is paid or refunded.
            It also stays false until the deciding delivery, receipt, release, cancellation or retry is in a finalized block,
            and until the node has compared the stream's two ends, or has failed to for a minute.
            `state` and `status` show that result earlier, and change back if a reorg removes it.
        outcome: { $ref: "#/components/schemas/Outcome" }
        reason: { type: string, description: "Why the message failed, as a sentence." }
        error:
          type: object
          description: Why the message failed.
          required: [name, text]
          properties:
            name:
              type: string
              description: |
                The name of the Solidity error, such as `CallNotTaken`. It is `Error` for a revert string, the selector
                (`0x` and eight hex digits) for an error that neither Mallard's contracts nor common tokens define, and
                `NoReasonGiven` for empty revert data.
            text: { type: string, description: "A sentence, the same as `reason`." }
            data:
              type: string
              pattern: "^0x([0-9a-f]{2})*$"
              description: The first 256 bytes of the recipient's revert data, from which you can decode your own errors.
        transfer: { $ref: "#/components/schemas/Transfer" }
        waitsOn: { type: string, description: "For a pending message, a sentence that states what it is waiting for and why." }
        wait: { $ref: "#/components/schemas/Wait" }
        stages:
          type: array
          description: The stages that the message has reached, in order.
          items: { $ref: "#/components/schemas/Stage" }
        bundle: { type: integer, description: The sequence number of the message's bundle; 0 until it is in a bundle. }
        epoch: { type: integer, description: The source chain's epoch whose validators certify the message; 0 until it is in a bundle. }
        sender: { type: string }
        recipient: { type: string }
        wantsReceipt: { type: boolean }
        isSystem: { type: boolean, description: Whether the bridge contracts themselves created the message. }
        deadlineAt: { type: string, description: "The execution deadline, by the destination chain's clock. Absent if there is none." }
        isRetryable:
          type: boolean
          description: Present if the message failed and was sent as retryable (flag 16) or through the ERC-7786 gateway. Its details include the retry deadline. Algorand keeps no failed message.
        awaitsOnlyReceipt:
          type: boolean
          description: Present and true while a transfer's payout is finalized, and only its receipt keeps it from being final. Since 0.5.0.
        isReportedByClaim:
          type: boolean
          description: |
            Present if the sender asked for the outcome of a payload that is too long for Algorand to return. The message fails,
            and the sender's callback runs only after `mallard claim ID`. The field stays afterwards; see `transfer.claim`.
        payloadBytes: { type: integer }
        sourceTransaction: { type: string }
        deliveryTransaction: { type: string }
        receiptTransaction: { type: string }
        untakenAnswer:
          allOf: [{ $ref: "#/components/schemas/MessageId" }]
          description: |
            Present if the sending contract failed to handle the response: the id of the message that carried the response.
            Any account can retry that message with the Inbox's `retry`. The field stays until the retry is finalized.
            Destination nodes report it only for a failed or expired message, in place of the `receipt` stage.
        sourceFamily: { type: string, examples: [algorand], description: Absent for EVM chains and ledgers. }
        destinationFamily: { type: string, examples: [algorand], description: Absent for EVM chains and ledgers. }
        display:
          title: MessageDisplay
          type: object
          description: |
            The fields of the same names in their chain's own notation, where that is not hex. A message holds only the hash of
            an Algorand account: the details give the sender's address.
          properties:
            sender: { type: string }
            recipient: { type: string }
            sourceTransaction: { type: string }
            deliveryTransaction: { type: string }
            receiptTransaction: { type: string }
    MessageDetails:
      type: object
      description: With a Message's `index`, `sender` and `recipient`, the first five fields are the entry that `Inbox.retry` takes.
      required: [gasLimit, flags, deadline, fee, payload, source]
      properties:
        gasLimit: { type: integer, description: The gas limit for the call to the recipient. }
        flags: { type: integer }
        deadline: { type: integer, description: Seconds since 1970; 0 for none. }
        fee:
          $ref: "#/components/schemas/Amount"
          description: The fee without the congestion surcharge, which the sender may also have paid and which no event records.
        payload: { type: string, pattern: "^0x([0-9a-f]{2})*$" }
        transferSender:
          type: string
          pattern: "^0x[0-9a-fA-F]{40}$"
          description: The account that sent a token transfer. Unlike `transfer.sender`, a third party cannot choose it.
        display:
          title: DetailsDisplay
          type: object
          description: Present if an Algorand account sent the message or its tokens.
          required: [sender]
          properties:
            sender: { type: string, description: The account's address. }
        source: { $ref: "#/components/schemas/TransactionCost" }
        delivery: { $ref: "#/components/schemas/TransactionCost" }
        result:
          type: string
          pattern: "^0x([0-9a-f]{2})*$"
          description: The recipient's return data, if the message was executed and requested a response (flag 4 or 8). Revert data is in `error`.
        retry:
          title: Retry
          type: object
          description: Present while the Inbox keeps the message for `retry`. A response whose callback reverted has no deadline.
          properties:
            untilAt: { type: string, description: "The last moment for a retry, by the destination's clock. It may have passed." }
            untilMillis: { type: integer }
        held:
          title: HeldTokens
          type: object
          description: |
            Present while a listed token route holds the transfer's payout or refund. Unlike `transfer.waits`, it is read from the route.
            Offer a release only if neither flag is true and `untilMillis` has passed.
          required: [isPaused, awaitsVerifier]
          properties:
            isPaused: { type: boolean, description: Whether the route's link with the other chain is paused. }
            awaitsVerifier: { type: boolean }
            untilMillis: { type: integer, description: When the rate limit's delay ends. It may have passed. }
        hasHoldEnded:
          type: boolean
          description: |
            Present if the Message still reports a route's waiting payout or refund, but the route has recorded the transfer as paid, refunded
            or rejected. Without this field and `held`, the route's state is unknown, as when the node does not list that contract or its RPC lags.
        gatewayFailure:
          title: GatewayFailure
          type: object
          description: |
            Present while the destination's ERC-7786 gateway stores the message, because its application reverted.
            The gateway's `retry` has no deadline. `name`, `text` and `data` are as in a Message's `error`.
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
        gasUsed: { type: integer, description: "0 on Algorand, which has no gas and pools a group's fees." }
        gasFee: { type: string, description: "Gas used times the effective gas price, in wei of that chain." }
        messages: { type: integer, description: The number of messages that the transaction sent or delivered. }
    Transfer:
      type: object
      description: The token transfer in a message of the TokenBridge, or of a token route that this node lists.
      required: [token, amount, sender, recipient, refundTo, hasCall]
      properties:
        token:
          type: object
          required: [homeChain, homeToken]
          properties:
            homeChain: { type: integer, description: "The token's origin chain; for a route, the source chain." }
            homeToken: { type: string, description: The token's address on its origin chain; the zero address for the native token. }
            asset: { type: string, pattern: "^[0-9]{1,20}$", description: "If its origin is Algorand, the asset id; 0 for ALGO." }
        amount: { type: string, description: In the token's smallest unit on its origin chain. }
        sender:
          type: string
          description: |
            The sender of the tokens. A transfer without a call encodes only the refund account, so this field is then that
            account, which is the sender's unless the sender specified another.
        recipient: { type: string }
        refundTo: { type: string, description: The account that is refunded if the transfer fails. }
        hasCall: { type: boolean, description: Whether the recipient contract is called when the tokens arrive. }
        route:
          type: string
          pattern: "^0x[0-9a-fA-F]{40}$"
          description: The address, on the source chain, of the token route that sent the transfer. Absent for the TokenBridge. Since 0.5.0.
        ticket:
          type: string
          pattern: "^0x[0-9a-fA-F]{40}$"
          description: The name of the record of a transfer from Algorand. It stands in for `sender` and `refundTo` while they are unknown.
        display:
          title: TransferDisplay
          type: object
          description: The addresses of the transfer's Algorand accounts, where the node knows them. The fields of the same names hold their hashes.
          properties:
            sender: { type: string }
            recipient: { type: string }
            refundTo: { type: string }
        waits:
          type: object
          description: |
            Present while the payout or refund is delayed by a rate limit, a pause or a route's verifier.
          required: [chain, why, id]
          properties:
            chain: { type: integer, description: "The chain on which the tokens are delayed: the destination, or the source for a refund." }
            why: { type: string, enum: [limit, pause, verifier] }
            isConfirmed: { type: boolean, description: "Present if `why` is `verifier`, and the verifier has confirmed the payout, so that it can be released." }
            route:
              type: string
              pattern: "^0x[0-9a-fA-F]{40}$"
              description: The token route on `chain` that holds the tokens. Absent for the TokenBridge.
            routePayout: { type: string, description: The decimal number to pass to `release` of `route`. Absent for the TokenBridge. }
            until: { type: string, description: "ISO 8601 UTC, by the chain's clock. Absent if no time is set." }
            untilMillis: { type: integer }
            id: { type: string, description: "The decimal number to pass to an EVM TokenBridge's `release`. With `route` it is 0, which names no payout." }
            payout: { type: string, pattern: "^0x[0-9a-fA-F]{40}$", description: "On Algorand, the name to pass to `release`." }
            isUnpayable:
              type: boolean
              description: Present if Algorand could not pay a refund, as when its owner has opted out of the asset. `why` is then `pause`.
        wasDelayed:
          type: boolean
          description: |
            Present once a delayed payout or refund has been released. The stages do not show when: `executed` and `receipt`
            keep the times at which the delay began.
        claim:
          type: string
          enum: [delayed, refunded]
          description: |
            The finalized result of `mallard claim`, if `status` is `cancelled`, `failed` or `expired`. With `delayed`, the source's
            TokenBridge holds the refund until `mallard release ID`. Absent if the node knows of no claim, or if the claim's refund
            was cancelled too. For the TokenBridge it changes after `isFinal`, when event streams have ended, so read the message again.
            A route's transfer also has it with the status `refund-delayed` or `refunded`.
    TransferPage:
      type: object
      required: [transfers]
      properties:
        unknown:
          $ref: "#/components/schemas/Unknown"
          description: Present if messages may be missing from the results.
        transfers:
          type: array
          items: { $ref: "#/components/schemas/Message" }
        next: { type: string, description: The cursor to pass as `before` for the next page; absent on the last page. }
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
            Why the page ends. `more`: the page is full. `uncertified`: this node has no certificate for the next bundle
            yet. `pruned`: the stream has moved past the next bundle, and this node no longer stores it.
    Bundle:
      type: object
      required: [sequence, epoch, blockNumber, blockHash, firstIndex, lastIndex, accBefore, accAfter, entries, certificate]
      properties:
        sequence: { type: integer, format: int64 }
        epoch: { type: integer, format: int64, description: The epoch in which the source sent the bundle. }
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
        epoch: { type: integer, format: int64, description: The epoch of the validator set that signed. }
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
        unknown:
          $ref: "#/components/schemas/Unknown"
          description: Present if messages may be missing from the results.
        messages:
          type: array
          items: { $ref: "#/components/schemas/Message" }
        next: { type: string, description: The cursor to pass as `before` for the next page; absent on the last page. }
    Status:
      type: object
      required: [node, version, startedAt, startedMillis, uptimeSeconds, ready, chain, streams, health]
      properties:
        node: { $ref: "#/components/schemas/Node" }
        version: { type: string }
        startedAt: { type: string }
        startedMillis: { type: integer }
        uptimeSeconds: { type: integer }
        ready: { type: boolean, description: Whether every check in `health` is ok. }
        chain: { $ref: "#/components/schemas/Chain" }
        coverage: { $ref: "#/components/schemas/Coverage" }
        index:
          type: array
          description: The gaps of the message index, for each stream. They do not affect `ready`.
          items: { $ref: "#/components/schemas/StreamIndex" }
        streams:
          type: array
          items: { $ref: "#/components/schemas/Stream" }
        overdue:
          type: array
          description: The streams in which a message is overdue. They do not affect `ready`.
          items: { $ref: "#/components/schemas/Overdue" }
        health:
          type: array
          items: { $ref: "#/components/schemas/Health" }
    StreamIndex:
      type: object
      required: [stream, filling, indexed, entryGaps, blockGaps]
      properties:
        stream: { type: string }
        filling: { type: boolean, description: Whether the node still has history to read. }
        count: { type: integer, description: The finalized entries of the local Outbox or Inbox. Absent until the node has read its chain. }
        indexed: { type: integer, description: How many of them are in no gap. }
        entryGaps:
          type: array
          description: The newest 100 ranges of missing entries, in ascending order.
          items: { $ref: "#/components/schemas/IndexGap" }
        blockGaps:
          type: array
          description: The same for finalized local blocks whose events are missing.
          items: { $ref: "#/components/schemas/IndexGap" }
    IndexGap:
      type: object
      required: [first, last, reason]
      properties:
        first: { type: integer }
        last: { type: integer, description: Inclusive. }
        reason:
          type: string
          description: The node is still reading the range, no source has it, or it is beyond the history setting.
          enum: [not-read, pruned, not-kept]
    Coverage:
      type: object
      description: The share of the local chain's stake that runs a bridge node. It does not affect `ready`.
      required: [state, isBelowTwoThirds, summary]
      properties:
        state:
          type: string
          description: "`independent` means that the validators post bonds, so the set is independent of the chain's consensus."
          enum: [known, unknown, independent]
        source:
          type: string
          description: The source of the validators' weights. Absent before the first read, and on a chain without a stake registry. Later versions may add sources.
          enum: [bonds, cosmos_staking, sonic_sfc, qbft_contract, qbft_headers, custom]
        share: { type: number, description: "From 0 to 1, rounded down to four decimals. Present only if `state` is `known`." }
        isBelowTwoThirds: { type: boolean, description: Whether the share is known to be less than two thirds. }
        summary: { type: string, description: "The coverage in words, or why it is unknown, without URLs or quoted errors." }
        readAt: { type: string, description: When the last successful read began. }
        failure: { type: string, description: "Present if the last read failed; may quote RPC URLs and errors." }
    Overdue:
      type: object
      description: A stream whose oldest message has waited at least a minute longer than its messages usually do.
      required: [stream, waitedSeconds, cause, chain, summary, detail, remedy]
      properties:
        stream: { $ref: "#/components/schemas/StreamId" }
        waitedSeconds: { type: integer, description: "A lower bound on how long that message has waited." }
        cause:
          type: string
          description: The cause, as far as this node can observe it. Later versions may add causes.
          enum: [halted, rpc, no_blocks, finality, clock, transactions, validators, remote_chain]
        chain: { type: integer, description: The chain that the message waits for. }
        summary: { type: string, description: "The cause in words, without URLs or quoted errors." }
        detail: { type: string, description: "What this node observes; may quote RPC URLs and errors." }
        remedy: { type: string, description: What an operator can do. }
    Node:
      type: object
      required: [id, rsm, index, key, stake, totalStake, epoch]
      properties:
        id: { type: string, description: "The node's chain id and its index in the validator set, such as `31337/2`." }
        rsm: { type: integer, description: "The chain's id." }
        index: { type: integer }
        key: { type: string, description: The address of the node's bridge key. }
        stake: { type: string }
        totalStake: { type: string, description: The total stake of the local chain's validators. }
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
            account: { type: string, description: The bridge key. Send funds to `display.account` instead if that is present. }
            balanceWei: { type: string, description: "In 10^-18 of the native token, also on Algorand." }
            deliveryWei: { type: string, description: The cost of the largest delivery at the current gas price. }
            display:
              title: SubmitterDisplay
              type: object
              description: The account and its rounded spendable balance in the chain's own notation. Absent for EVM chains.
              required: [account, balance]
              properties:
                account: { type: string }
                balance: { type: string, examples: [12.5 ALGO] }
        suspectReads: { type: integer, description: The number of chain reads that were inconsistent and were repeated. }
        endpoints:
          type: array
          items:
            title: Endpoint
            type: object
            required: [url, active, failures, lastError]
            properties:
              url: { type: string, description: The URL without credentials. }
              active: { type: boolean, description: Whether reads go to this endpoint first. }
              failures: { type: integer }
              lastError: { type: string }
              state:
                type: string
                description: Every state except `unchecked` and `healthy` is a fault. Absent if the chain's connector does not track states. Later versions may add states.
                enum: [unchecked, healthy, refusing, behind, failing, inconsistent, forked, wrong_chain]
              detail: { type: string, description: Details of the endpoint's fault. }
    Head:
      type: object
      required: [number, hash, at, ageSeconds]
      properties:
        number: { type: integer }
        hash: { type: string }
        at: { type: string, description: The block's timestamp. }
        ageSeconds: { type: integer, description: "This node's current time minus the block's timestamp, at least 0." }
    Stream:
      type: object
      description: Has `sourceSide` on nodes of the source chain, and `destinationSide` on nodes of the destination chain.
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
          description: "Source side: bundles built and not quacked. Destination side: bundles announced or held, and not executed."
        inFlight:
          type: integer
          description: "Source side: bundles certified and not quacked. Destination side: bundles held and not executed."
        waitsOn: { type: string, description: What the next bundle is waiting for; empty if it is not waiting. }
        oldestSeconds: { type: integer, description: "How long the stream's oldest pending message has waited for its next stage, or in all if it predates the node's start; 0 if none is pending." }
        quietSeconds:
          type: integer
          description: "Destination side: the seconds since the Inbox last accepted a message, if this node knows."
        halted: { type: string, description: Why the stream is halted; empty while it runs. A source's halt after a suspected reorg can end without a restart. }
        haltCode: { type: string, description: "Present while the stream is halted: `reorg` or `error`. More codes may be added." }
        sourceSide:
          type: object
          required: [readBlock, entries, built, certified, quacked, intakeOpen, crossings, resends]
          properties:
            readBlock: { type: integer, description: The finalized block up to which the Outbox was read. }
            entries: { type: integer, description: The number of messages read from the Outbox. }
            built: { type: integer, description: The number of bundles built. }
            certified: { type: integer }
            quacked: { type: integer, description: "The last bundle quacked without a gap. It is stored by the destination, which does not imply execution [G-7]." }
            intakeOpen: { type: boolean, description: False while the window is full and Outbox reads are paused. }
            crossings: { type: integer, description: Bundles that this node sent as scheduled. }
            resends: { type: integer, description: Bundles that this node resent after a loss. }
        destinationSide:
          type: object
          required: [announced, held, executed, executedFinal, executedEntries, crossed, submitted, submittedFailed]
          properties:
            announced: { type: integer, description: The highest bundle that source nodes have announced. }
            held: { type: integer, description: "The last bundle on this node's disk without a gap, which does not imply execution [G-7]." }
            executed: { type: integer, description: "The number of bundles that the Inbox has accepted, as of the newest block." }
            executedFinal: { type: integer, description: "The number of bundles that the Inbox has accepted, as of the finalized block." }
            executedEntries: { type: integer, description: "The number of messages that the Inbox has accepted, as of the newest block." }
            crossed: { type: integer, description: Bundles that this node received directly from source nodes. }
            submitted: { type: integer, description: Delivery transactions that this node submitted. }
            submittedFailed: { type: integer, description: Delivery transactions of this node that were mined and reverted. }
    Health:
      type: object
      required: [component, ok, detail, remedy]
      properties:
        code: { type: string, description: "The check's stable code, such as `stream-halted`; docs/reference/CODES.md lists them. More codes may be added." }
        chain: { type: integer, description: "The chain that the check concerns, if it is one of several." }
        stream: { type: string, description: "The stream that the check concerns, such as `1-2`." }
        component: { type: string }
        ok: { type: boolean }
        detail: { type: string }
        remedy: { type: string, description: What an operator can do; empty when ok and not a notice. }
        isNotice: { type: boolean, description: "Present if the check is ok but worth reading, such as pending governance or an overdue message." }
    Peers:
      type: object
      required: [sides, peers]
      properties:
        version: { type: string, description: This node's software version. }
        sides:
          type: array
          description: One entry for each chain. The local chain's entry counts this node's stake as connected.
          items:
            title: Side
            type: object
            required: [rsm, isLocal, peers, connected, stake, connectedStake, connectedShare, isEnough]
            properties:
              rsm: { type: integer, description: "The chain's id." }
              isLocal: { type: boolean }
              peers: { type: integer, description: "The number of that chain's nodes, excluding this node." }
              connected: { type: integer }
              stake: { type: string }
              connectedStake: { type: string }
              connectedShare: { type: number, description: "0 to 1, for display: thresholds use exact stake." }
              isEnough: { type: boolean, description: Whether the connected stake suffices to certify that chain's outgoing bundles. Otherwise messages wait. }
        peers:
          type: array
          items: { $ref: "#/components/schemas/Peer" }
    Peer:
      type: object
      required: [id, rsm, index, endpoint, connected, stake, share, queuedBytes, dropped, faults, faultsTotal, lastError]
      properties:
        id: { type: string }
        rsm: { type: integer, description: "The chain's id." }
        index: { type: integer }
        endpoint: { type: string }
        connected: { type: boolean }
        version: { type: string, description: The software version that the peer reports; absent until the peer connects. }
        wireVersion: { type: integer, description: The highest wire version that both nodes support; absent while disconnected. }
        lastSeenAt: { type: string, description: When the peer's last frame arrived; absent if there was none. }
        lastSeenMillis: { type: integer }
        stake: { type: string }
        share: { type: number }
        queuedBytes: { type: integer }
        dropped: { type: integer, description: Messages that were dropped because the peer was unreachable or its queue full. A bundle that is retried counts each time. }
        faults:
          type: object
          description: The number of the peer's messages that were rejected, by kind of fault.
          additionalProperties: { type: integer }
        faultsTotal: { type: integer }
        lastError: { type: string, description: Why the last connection failed or closed; empty while the peer is connected. }
