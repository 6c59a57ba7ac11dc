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
      matrix: { node: [20, 22, 24, 26] }
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with: { node-version: "${{ matrix.node }}", package-manager-cache: false }
      - run: npm test
      - run: npm run test:slow -- test/operations/packages.release.test.ts
