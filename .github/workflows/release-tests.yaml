# Runs the continuous parts, and the gate's parts as an early warning. Its results block nothing:
# a release needs those of the machine that tags it (CONTRIBUTING.md).
name: Nightly tests

on:
  schedule: [{ cron: "17 2 * * *" }]
  workflow_dispatch:

permissions: { contents: read }

jobs:
  parts:
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    outputs: { names: "${{ steps.list.outputs.names }}" }
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with: { node-version: 26, package-manager-cache: false }
      - run: node scripts/build/install.mjs
      - id: list
        run: echo "names=$(npm run --silent test:release -- --list)" >>"$GITHUB_OUTPUT"

  part:
    needs: parts
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON(needs.parts.outputs.names) }}
        # scripts/test/with-kubernetes.sh needs cgroup v1, which these machines lack.
        exclude: [{ part: chart }, { part: chart-changes }, { part: chart-faults }]
    runs-on: ubuntu-24.04
    # The tests need root, namespaces and Debian's packages. Podman cannot store images on an overlay.
    container:
      # Only Debian 13 has a Wine that runs Node.js 26.
      image: ${{ matrix.part == 'platforms' && 'node:26-trixie' || 'node:26-bookworm' }}
      options: --privileged --init --cgroupns=host
      volumes: [/tmp]
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
        # The upgrade tests build earlier releases from the history.
        with: { fetch-depth: 0 }
      - run: git config --global --add safe.directory "$PWD"
      - uses: actions/setup-go@v6
        with: { go-version-file: test/etcd/module/go.mod, cache: false }
      - uses: mamba-org/setup-micromamba@v2
        with: { init-shell: none }
      - if: startsWith(matrix.part, 'client')
        uses: dtolnay/rust-toolchain@stable
      - if: startsWith(matrix.part, 'client')
        uses: actions/setup-java@v5
        with: { distribution: temurin, java-version: 25 }
      - if: startsWith(matrix.part, 'client')
        run: apt-get update -qq && apt-get install -y -qq maven python3-pip
      - run: node scripts/build/install.mjs
      - run: npm run test:release -- ${{ matrix.part }}
