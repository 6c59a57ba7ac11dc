name: CI

on:
  push: { branches: [main] }
  pull_request:

permissions: { contents: read }

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  lint:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with: { node-version: 26, package-manager-cache: false }
      # The lint reads the generated sources.
      - run: node scripts/build/install.mjs && npm run build
      - run: npm run lint

  quick:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-24.04, windows-2025, macos-15]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with: { node-version: 26, package-manager-cache: false }
      - run: npm test
      - if: runner.os == 'Linux'
        run: npx vitest run --config test/vitest.config.ts test/operations/packages.release.test.ts redis-guide
