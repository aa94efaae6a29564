# Tests each pull request and each push to main. A release runs this first.
name: Test

on:
  pull_request:
  push:
    branches: [main]
  workflow_call:

permissions:
  contents: read

concurrency:
  group: test-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  linux:
    name: Linux with live labs, Node.js ${{ matrix.node }}
    strategy:
      fail-fast: false
      matrix:
        node: [20, 24]
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: ${{ matrix.node }}
          cache: npm
      - run: npm ci --ignore-scripts
      - run: sudo apt-get update && sudo apt-get install --yes debian-archive-keyring
      # As root, set-up installs the programs that the tests lack. Ubuntu packages Chromium only as a snap, so they use the runner's Chrome.
      - run: sudo env "PATH=$PATH" CI=true RINGPROOF_SKIP_NOTHING=true RINGPROOF_CHROMIUM=/usr/bin/google-chrome npm test
      - run: sudo env "PATH=$PATH" CI=true RINGPROOF_SKIP_NOTHING=true RINGPROOF_CHROMIUM=/usr/bin/google-chrome npm test -- --only slow

  portable:
    name: Simulator on ${{ matrix.os }}, Node.js ${{ matrix.node }}
    strategy:
      fail-fast: false
      matrix:
        os: [windows-2025, macos-26]
        node: [20, 24]
    runs-on: ${{ matrix.os }}
    # In PowerShell, npm 10 loses the `--` before a script's arguments (npm/cli 7375).
    defaults:
      run:
        shell: bash
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: ${{ matrix.node }}
          cache: npm
      # This installs the packages and compiles, as it does for a user.
      - run: npm start -- topology/gallery/three-mini-pcs.yaml --engine simulator --no-install
      - run: npm run build:site
      - run: npx ava --config test/ava/portable.config.js
