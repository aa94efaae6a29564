# Publishes the packages and the site for a tag such as v1.2.3, after all test suites. CONTRIBUTING.md has the steps and the settings.
name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

concurrency: release

jobs:
  version:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - run: node scripts/release/notes.mjs "$GITHUB_REF_NAME"

  test:
    needs: version
    uses: ./.github/workflows/test.yml

  # The rest of `npm run test:all`, set up as the Linux job of test.yml is.
  long:
    needs: version
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: 24
          package-manager-cache: false
      - run: npm ci --ignore-scripts
      - run: sudo apt-get update && sudo apt-get install --yes debian-archive-keyring
      - run: sudo env "PATH=$PATH" CI=true RINGPROOF_SKIP_NOTHING=true RINGPROOF_CHROMIUM=/usr/bin/google-chrome npm test -- --only long

  # The build runs third-party code, so it has no right to publish.
  build:
    needs: [test, long]
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      # The Debian package and the executable contain this Node.js.
      - uses: actions/setup-node@v5
        with:
          node-version: 24
          package-manager-cache: false
      - run: npm ci --ignore-scripts
      # npm's trusted publishing compares this field with the repository.
      - run: npm pkg set "repository=github:$GITHUB_REPOSITORY"
      - run: npm run release
      - run: node scripts/release/notes.mjs "$GITHUB_REF_NAME" > notes.md
      - run: bash scripts/release/try-packages.sh dist
      - uses: actions/upload-artifact@v7
        with:
          name: packages
          path: |
            dist
            notes.md
      - uses: actions/upload-pages-artifact@v5
        with:
          path: build/site

  packages:
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: packages
      - run: gh release create "$GITHUB_REF_NAME" dist/* --verify-tag --notes-file notes.md
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}

  # npm's trusted publishing needs no stored token.
  npm:
    needs: packages
    if: vars.PUBLISH_TO_NPM == 'true'
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      id-token: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: packages
      - uses: actions/setup-node@v5
        with:
          node-version: 24
      - run: npm publish ./dist/ringproof-*.tgz --ignore-scripts

  site:
    needs: packages
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.pages.outputs.page_url }}
    steps:
      - id: pages
        uses: actions/deploy-pages@v5
