# Each ecosystem gets one pull request a month for its minor and patch updates, because a CI run takes about an hour.
version: 2
updates:
  - package-ecosystem: maven
    directories:
      - / # with all its modules
      - /bridge-node/picsou/examples/ratis-kv
      - /chain-connectors/examples/jdbc-ledger
      - /.ci/config/fuzz
      - /testnet/src/main/kafka
    schedule:
      interval: monthly
    groups:
      maven:
        update-types: [minor, patch]

  - package-ecosystem: npm
    directories:
      - /.ci/config
      - /bridge-node
      - /bridge-node/clients/typescript
      - /contracts-abi
      - /contracts-abi/src/main/npm
      - /testnet/src/main/lodestar
    schedule:
      interval: monthly
    groups:
      npm:
        update-types: [minor, patch]
        # These change the contracts' bytecode, so each needs its own review and a new compiled.json.br.
        exclude-patterns: [solc, '@openzeppelin/contracts']

  - package-ecosystem: gomod
    directories:
      - /testnet/src/main/abci
      - /testnet/src/main/avalanche
      - /testnet/src/main/chain
      - /testnet/src/main/etcd
      - /testnet/src/main/geth
    schedule:
      interval: monthly
    groups:
      go:
        update-types: [minor, patch]

  - package-ecosystem: pip
    directory: /.ci/config/slither
    schedule:
      interval: monthly
    groups:
      slither:
        update-types: [minor, patch]

  - package-ecosystem: pip
    directory: /.ci/config/symbolic
    schedule:
      interval: monthly
    groups:
      halmos:
        update-types: [minor, patch]

  - package-ecosystem: pip
    directory: /contracts-abi
    schedule:
      interval: monthly
    ignore:
      # These have no wheel for Python 3.15, and do not build from source.
      - dependency-name: coincurve
        versions: ['20.0.0', '21.0.0']
    groups:
      algorand:
        update-types: [minor, patch]
        # These can change the applications' bytecode, so each needs its own review and `.ci/algorand --save`.
        exclude-patterns: [puyapy, algorand-python]

  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
    groups:
      actions:
        patterns: ['*']
