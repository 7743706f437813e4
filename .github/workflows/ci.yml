name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: '17 3 * * *'
  workflow_dispatch:
  workflow_call:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  verify:
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    container:
      # .ci/run installs Debian 12's packages as root. The image has gcc, make, curl and git.
      image: python:3.15-bookworm
      # --init reaps the nodes that the tests kill. The other options allow the mounts of the full-disk test and the image's test,
      # which also inspects another user's processes.
      options: --init --cap-add SYS_ADMIN --cap-add SYS_PTRACE --security-opt apparmor=unconfined
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
          # The upgrade tests build past releases from the history.
          fetch-depth: 0
      # The workspace belongs to the runner's user, not to the container's.
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: '25'
      - uses: actions/setup-node@v5
        with:
          node-version: '26'
      - uses: actions/setup-go@v6
        with:
          go-version: '1.27'
          cache-dependency-path: testnet/src/main/*/go.sum
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - uses: actions/cache@v4
        with:
          # Java takes the home folder from /etc/passwd, not from the HOME that the runner sets.
          path: /root/.m2/repository
          key: maven-${{ hashFiles('**/pom.xml') }}
          restore-keys: maven-
      - uses: actions/cache@v4
        with:
          path: ~/.cache/mallard
          # A push builds only the newest release, and an entry is never updated. So each kind of run has its own.
          key: builds-${{ github.event_name }}-${{ hashFiles('.mvn/build-release.sh', 'testnet/src/test/**/ReleasedProgram.java', 'contracts-abi/compiled.json.br') }}
          restore-keys: builds-
      - run: .ci/run ${{ (github.event_name == 'schedule' || github.event_name == 'workflow_dispatch' || github.ref_type == 'tag') && '--all' || '' }}
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: test-reports
          path: |
            target/*.log
            */target/surefire-reports
            */target/failsafe-reports
            */*/target/surefire-reports
            */clients/*/target/surefire-reports
          retention-days: 14

  symbolic:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch' || github.ref_type == 'tag'
    runs-on: ubuntu-24.04
    timeout-minutes: 40
    container:
      image: python:3.15-bookworm
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: '26'
      - run: .ci/symbolic
      - run: .ci/symbolic --mutants
      - run: .ci/route-mutants
