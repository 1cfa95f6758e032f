# Runs the lints and tests, and publishes the site to GitHub Pages when the default branch passes its tests.
name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

# A new push supersedes a pull request's run. Runs on main finish, so that a deployment is never interrupted.
concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    env:
      # The runner is not root, so xtask cannot install Chromium. The image includes Google Chrome.
      CHROMIUM: /usr/bin/google-chrome
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version: 26
          cache: npm
      - name: Install the toolchain of rust-toolchain.toml
        run: rustup toolchain install --profile minimal
      - name: Install Korean and Japanese fonts for the browser tests
        run: sudo apt-get update -qq && sudo apt-get install -y -qq --no-install-recommends fonts-noto-cjk
      - uses: actions/cache@v5
        with:
          path: |
            ~/.cargo/registry
            target
          key: cargo-${{ hashFiles('rust-toolchain.toml', 'Cargo.lock') }}
      - run: CARGO_INCREMENTAL=0 cargo xtask lint
      - name: Build dist/ for publishing, with the single file, and run the full tier, which includes the default one
        run: CARGO_INCREMENTAL=0 cargo xtask test --full
      - name: Add the sitemap and link previews
        if: vars.BASE_URL != ''
        env:
          BASE_URL: ${{ vars.BASE_URL }}
        run: CARGO_INCREMENTAL=0 cargo xtask build --single-file --base-url "$BASE_URL"
      - if: github.ref == 'refs/heads/main'
        uses: actions/upload-pages-artifact@v5
        with:
          path: dist

  # Keeps the optional build with Trunk working. Its output is not published.
  trunk:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    env:
      TOOL: trunk@0.21.14
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version: 26
          cache: npm
      - name: Install the toolchain of rust-toolchain.toml
        run: rustup toolchain install --profile minimal
      - id: tool
        uses: actions/cache@v5
        with:
          path: ~/.cargo/bin/trunk
          key: ${{ env.TOOL }}
      - if: steps.tool.outputs.cache-hit != 'true'
        run: cargo install --locked "$TOOL"
      - run: trunk build --locked

  publish:
    if: github.ref == 'refs/heads/main'
    needs: test
    runs-on: ubuntu-24.04
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v5
