# Checks the crates and the npm packages for advisories, and the crates' licences and sources.
# An advisory can appear without any change here, so this also runs weekly, and publishing does not wait for it.
name: Dependencies

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "23 4 * * 1"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  deny:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    env:
      TOOL: cargo-deny@0.19.0
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - name: Install the toolchain of rust-toolchain.toml
        run: rustup toolchain install --profile minimal
      - id: tool
        uses: actions/cache@v5
        with:
          path: ~/.cargo/bin/cargo-deny
          key: ${{ env.TOOL }}
      - if: steps.tool.outputs.cache-hit != 'true'
        run: cargo install --locked "$TOOL"
      - run: cargo deny --locked check

  # Includes the development packages, because they build what is published.
  audit:
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - run: npm audit --package-lock-only
