name: CI

on:
  push: { branches: [main] }
  pull_request:

permissions: { contents: read }

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  quick:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-24.04]
        node: [20, 22, 24, 26]
        include:
          - { os: windows-2025, node: 22 }
          - { os: macos-15, node: 22 }
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with: { node-version: "${{ matrix.node }}", package-manager-cache: false }
      - run: npm test
      - if: runner.os == 'Linux'
        run: npx vitest run --config test/vitest.config.ts test/operations/packages.release.test.ts redis-guide
