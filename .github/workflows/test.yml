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
      - uses: dtolnay/rust-toolchain@1.100.1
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
      image: rust:1.100-bookworm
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
          go-version: "1.27"
          cache: false
      - uses: actions/setup-node@v5
        with:
          node-version: 26
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - uses: actions/setup-python@v6
        with:
          python-version-file: .python-version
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
          apt-get install -y --no-install-recommends maven
          # Debian's Maven is too old, and only fetches the current one.
          mvn -q -B dependency:copy -Dartifact=org.apache.maven:apache-maven:3.10.3:tar.gz:bin -DoutputDirectory=/tmp
          tar -xzf /tmp/apache-maven-3.10.3-bin.tar.gz -C /opt
          ln -s /opt/apache-maven-3.10.3/bin/mvn /usr/local/bin/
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
