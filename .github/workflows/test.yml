name: Test

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  fast:
    name: make test
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
      - uses: dtolnay/rust-toolchain@1.95.0
        with:
          components: clippy, rustfmt
      - uses: Swatinem/rust-cache@v2
      - uses: mamba-org/setup-micromamba@v2
      - run: make test

  # The local node is made of Debian's packages and needs root, hence the privileged container.
  node:
    name: ${{ matrix.command }}
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    container:
      image: rust:1.95-bookworm
      options: --privileged --init --cgroupns=host --volume /lib/modules:/lib/modules:ro
    strategy:
      fail-fast: false
      matrix:
        # Every change gets .ci/run. Everything runs at night, or on request.
        command: ${{ fromJSON(contains(fromJSON('["push", "pull_request"]'), github.event_name) && '[".ci/run"]' || '["make test-all"]') }}
    env:
      DOWNLOAD: "yes"
    steps:
      - uses: actions/checkout@v5
        with:
          # One part builds the released commit.
          fetch-depth: 0
      - uses: actions/setup-go@v6
        with:
          go-version: "1.26"
          cache: false
      - uses: actions/setup-node@v5
        with:
          node-version: 20
      - uses: mamba-org/setup-micromamba@v2
      - uses: actions/cache@v4
        with:
          path: ~/.cache/menagerie
          key: node-${{ hashFiles('Cargo.lock', 'end2end/local/versions.env') }}
          restore-keys: node-
      - name: Install the toolchains
        run: |
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
          rustup component add clippy rustfmt
          apt-get update
          apt-get install -y --no-install-recommends openjdk-17-jdk-headless maven
      - name: Run the tests
        env:
          COMMAND: ${{ matrix.command }}
        run: bash -c "$COMMAND"
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: logs
          include-hidden-files: true
          path: |
            .local/log
            end2end/test-results
