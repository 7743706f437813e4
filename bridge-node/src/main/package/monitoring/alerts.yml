# Alerts for Prometheus: name this file under rule_files. Each says what to do; docs/operate/MONITORING.md explains the set-up.
groups:
  - name: mallard
    rules:
      - alert: MallardAway
        expr: up{job="mallard"} == 0
        for: 3m
        labels: { severity: page }
        annotations:
          summary: "The bridge node at {{ $labels.instance }} does not answer."
          remedy: "Start it. If it ends again at once, its last log line says why."

      - alert: MallardNotReady
        expr: mallard_ready == 0
        for: 5m
        labels: { severity: page }
        annotations:
          summary: "The bridge node at {{ $labels.instance }} is unhealthy."
          remedy: "`mallard doctor` says what is wrong, and what to do."

      - alert: MallardStreamHalted
        expr: mallard_source_halted == 1 or mallard_destination_halted == 1
        labels: { severity: page }
        annotations:
          summary: "Stream {{ $labels.stream }} has halted at {{ $labels.instance }}."
          remedy: "Read the log for the cause, fix it, and restart. Keep the data folder."

      - alert: MallardMessageWaits
        expr: mallard_oldest_message_seconds > 1200
        for: 5m
        labels: { severity: page }
        annotations:
          summary: "A message in stream {{ $labels.stream }} has waited for {{ $value | humanizeDuration }}."
          remedy: "`mallard doctor` says on whom it waits. Set the limit above what both chains take to finalize."

      - alert: MallardMessageOverdue
        expr: mallard_stream_overdue == 1
        for: 2m
        labels: { severity: ticket }
        annotations:
          summary: "{{ $labels.instance }} reports an overdue message in stream {{ $labels.stream }}."
          remedy: "`mallard doctor` names the cause, or the chain that the message waits for."

      - alert: MallardEndpointFaulty
        expr: sum without (state) (mallard_chain_endpoint_state{state!~"healthy|unchecked"}) > 0
        for: 10m
        labels: { severity: ticket }
        annotations:
          summary: "RPC {{ $labels.url }} of {{ $labels.instance }} is faulty."
          remedy: "`mallard doctor` shows its state. Repair the endpoint, or replace it in chain.rpc-urls."

      - alert: MallardChainOld
        expr: mallard_chain_head_age_seconds > 60 unless mallard_chain_empty_blocks == 0
        for: 3m
        labels: { severity: page }
        annotations:
          summary: "The newest block that {{ $labels.instance }} knows is {{ $value | humanizeDuration }} old."
          remedy: "Look at your chain node, or name a second one in chain.rpc-urls."

      - alert: MallardPeersAway
        expr: mallard_peers_connected_stake_ratio < 0.7
        for: 10m
        labels: { severity: ticket }
        annotations:
          summary: "Only {{ $value | humanizePercentage }} of the stake of chain {{ $labels.rsm }} is connected."
          remedy: "Below two thirds of your own chain, or one third of another, messages stall. /v1/peers lists the unreachable peers."

      # The ratio is rounded down to four decimals, so exactly two thirds is 0.6666.
      - alert: MallardCoverageLow
        expr: mallard_stake_coverage_ratio < 0.6666
        for: 30m
        labels: { severity: ticket }
        annotations:
          summary: "{{ $labels.instance }} reports that only {{ $value | humanizePercentage }} of its chain's stake runs a bridge node."
          remedy: "Below two thirds, the bridge is weaker than its chain. Ask more of the chain's validators to join, or to restart their nodes."

      - alert: MallardCoinsLow
        expr: mallard_submitter_balance_coins < 20 * mallard_submitter_delivery_coins
        for: 10m
        labels: { severity: ticket }
        annotations:
          summary: "The account of {{ $labels.instance }} soon can't pay for deliveries."
          remedy: "Fund it: `mallard validator join --fund`."

      - alert: MallardDeliveriesFail
        expr: increase(mallard_destination_deliveries_failed_total[1h]) > 10
        labels: { severity: ticket }
        annotations:
          summary: "{{ $value | humanize }} deliveries of {{ $labels.instance }} have failed within an hour."
          remedy: "Single ones happen when two nodes submit at once. If they go on, the log says why."

      - alert: MallardPartRebuilt
        expr: increase(mallard_watchdog_rebuilds_total[1h]) > 0
        labels: { severity: ticket }
        annotations:
          summary: "{{ $labels.instance }} has rebuilt its stalled {{ $labels.component }}."
          remedy: "Run `mallard doctor`. If no fault of the chain or the signer explains the stall, report it with the log."

      - alert: MallardPayoutsUnpaid
        expr: mallard_payouts_due_seconds > 3600
        for: 10m
        labels: { severity: ticket }
        annotations:
          summary: "A payout of stream {{ $labels.stream }} has been due for {{ $value | humanizeDuration }}."
          remedy: "`mallard doctor` says why. Unless `mallard audit` finds a forgery, run `mallard release` with any funded key, and set or raise routine.release-budget."

      - alert: MallardPayoutsUnconfirmed
        expr: mallard_payouts_unconfirmed_seconds > 3600
        for: 10m
        labels: { severity: ticket }
        annotations:
          summary: "A payout of stream {{ $labels.stream }} has awaited a token route's verifier for {{ $value | humanizeDuration }}."
          remedy: "Run `mallard release --list` and `mallard audit`, and tell the route's issuer: its verifier is offline, or finds a forgery."

      - alert: MallardPayoutsAbandoned
        expr: delta(mallard_payouts_abandoned[1d]) > 0
        labels: { severity: ticket }
        annotations:
          summary: "{{ $labels.instance }} has abandoned a payout of stream {{ $labels.stream }} that kept failing."
          remedy: "`mallard release --list` says why it fails. Its owner can name another account."

      - alert: MallardPayoutsUnread
        expr: mallard_payouts_current == 0
        for: 1h
        labels: { severity: ticket }
        annotations:
          summary: "{{ $labels.instance }} cannot poll the delayed payouts, and releases none."
          remedy: "Run `mallard doctor`, and check the data folder's disk. The log gives the cause at level DEBUG."

      - alert: MallardKeyRunningOut
        expr: mallard_submitter_time_left_seconds < 14 * 86400
        for: 1h
        labels: { severity: ticket }
        annotations:
          summary: "The account of {{ $labels.instance }} will be empty in {{ $value | humanizeDuration }}."
          remedy: "Send native tokens to the bridge key's account, from any account."

      # It needs remote.coin-value or remote.price-feed for each chain that pays fees.
      - alert: MallardSpendingExceedsEarnings
        expr: >
          sum by (instance) (mallard_fees_week_earned_coins * mallard_remote_coin_value)
          < sum by (instance) (mallard_submitter_week_spent_coins)
          and count by (instance) (mallard_fees_week_earned_coins * mallard_remote_coin_value)
          == count by (instance) (mallard_fees_week_earned_coins)
        for: 1d
        labels: { severity: ticket }
        annotations:
          summary: "{{ $labels.instance }} has spent more than it earned in the last week."
          remedy: "Check the prices with `mallard price --coin-value N`, which needs no key. With little traffic, heartbeats alone can cause this."

      - alert: MallardDeliveriesAtALoss
        expr: mallard_fees_loss == 1
        for: 1d
        labels: { severity: ticket }
        annotations:
          summary: "The deliveries of stream {{ $labels.stream }} cost more than they earn."
          remedy: "Check the price with `mallard price --coin-value N`, and tell the source chain's administrator."

      - alert: MallardArrivalGasLow
        expr: mallard_arrival_gas < mallard_arrival_gas_needed
        for: 10m
        labels: { severity: ticket }
        annotations:
          summary: "Payouts of {{ $labels.contract }} on stream {{ $labels.stream }} can run out of gas, now or after a scheduled fork."
          remedy: "`mallard doctor` names the command that raises the arrival gas, and who must run it. For the TokenBridge it is `mallard token arrival-gas`."

      - alert: MallardFeesUnclaimed
        expr: mallard_fees_unclaimed_coins > 100 * mallard_fees_claim_cost_coins
        for: 1d
        labels: { severity: ticket }
        annotations:
          summary: "Chain {{ $labels.rsm }} holds {{ $value | humanize }} native tokens of fees for {{ $labels.instance }}."
          remedy: "Run `mallard validator fees --claim` with any funded key of that chain."

      - alert: MallardPriceNotFollowing
        expr: mallard_price_following_blocked == 1
        for: 6h
        labels: { severity: ticket }
        annotations:
          summary: "{{ $labels.instance }} cannot move the price of stream {{ $labels.stream }} towards the gas prices."
          remedy: "`mallard doctor` says why."

      - alert: MallardResends
        expr: increase(mallard_source_resends_total[1h]) > 100 and on (instance) min by (instance) (mallard_peer_connected) == 1
        labels: { severity: ticket }
        annotations:
          summary: "{{ $labels.instance }} sends much again, though all its peers are connected."
          remedy: "Look at the network between the two chains' validators."

      - alert: MallardEquivocation
        expr: mallard_peer_faults_total{fault="EQUIVOCATION"} > 0
        labels: { severity: ticket }
        annotations:
          summary: "Validator {{ $labels.peer }} has signed two different statements."
          remedy: "Nothing is lost. If its operator is honest, two nodes run with one key: tell them."

      - alert: MallardSuspectReads
        expr: increase(mallard_chain_suspect_reads_total[1h]) > 10
        labels: { severity: ticket }
        annotations:
          summary: "An RPC of {{ $labels.instance }} leaves out logs, or is behind."
          remedy: "Name a better one in chain.rpc-urls."

      - alert: MallardReplacementAnnounced
        expr: mallard_governance_replacement_time_seconds > 0
        labels: { severity: page }
        annotations:
          summary: "The administrator of chain {{ $labels.rsm }} can replace the validator set of chain {{ $labels.remote }} from {{ $value | humanizeTimestamp }}."
          remedy: "Find out why, and tell the holders: those who do not trust the administrator must leave before then."

      - alert: MallardRemoteReplacementAnnounced
        expr: mallard_governance_notices{kind="remote_replacement"} > 0
        labels: { severity: page }
        annotations:
          summary: "Another chain has announced that it will replace the validator set of chain {{ $labels.rsm }}."
          remedy: "Read the date with `mallard audit`, and tell the holders: those who do not trust that administrator must leave."

      - alert: MallardGovernancePending
        expr: mallard_governance_notices{kind=~"lapsed|rewind|expiry|price_range|message_gas|pause|proposal"} > 0
        for: 3m
        labels: { severity: ticket }
        annotations:
          summary: "Chain {{ $labels.rsm }} has a governance notice: {{ $labels.kind }}."
          remedy: "Read it at /v1/governance, or with `mallard audit`."

      - alert: MallardConfigurationOutdated
        expr: mallard_configuration_outdated > 0
        for: 10m
        labels: { severity: ticket }
        annotations:
          summary: "The configuration of {{ $labels.instance }} differs from its contracts."
          remedy: "Run `mallard doctor`. A connected chain that is missing needs `mallard remote add`."

      - alert: MallardGovernanceUnread
        expr: mallard_governance_current == 0
        for: 30m
        labels: { severity: ticket }
        annotations:
          summary: "{{ $labels.instance }} cannot read the governance of chain {{ $labels.rsm }}."
          remedy: "`mallard status` says why. Until it is fixed, this node misses new announcements."

      - alert: MallardDisk
        expr: mallard_store_failures_total > 0 or mallard_store_contradictions_total > 0
        labels: { severity: page }
        annotations:
          summary: "The store of {{ $labels.instance }} has refused a write."
          remedy: "Repair the disk or free space, then restart. Nothing was acknowledged that is not on it."

      - alert: MallardMemory
        expr: mallard_process_resident_memory_bytes > 512 * 1024 * 1024
        for: 30m
        labels: { severity: ticket }
        annotations:
          summary: "{{ $labels.instance }} takes {{ $value | humanize1024 }}B of memory."
          remedy: "It should stay below 512 MiB: please report it, with the log."
