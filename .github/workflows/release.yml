# On a version tag, publishes the single file, the site and the command-line programs, with their checksums.
# A manual run builds and checks the same files without publishing them.
name: Release

on:
  push:
    tags: ["v[0-9]+.[0-9]+.[0-9]+*"]
  workflow_dispatch:

permissions:
  contents: read

defaults:
  run:
    shell: bash

jobs:
  site:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    env:
      CHROMIUM: /usr/bin/google-chrome
      CARGO_INCREMENTAL: 0
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - name: Install the toolchain of rust-toolchain.toml
        run: rustup toolchain install --profile minimal
      - name: Compare the tag with Cargo.toml
        if: github.event_name == 'push'
        run: |
          package=$(cargo pkgid -p etcdscope-cli)
          if [ "$GITHUB_REF_NAME" != "v${package##*@}" ]; then
            echo "::error::The tag is $GITHUB_REF_NAME, but Cargo.toml has version ${package##*@}"
            exit 1
          fi
      - name: Install Korean and Japanese fonts for the browser tests
        run: sudo apt-get update -qq && sudo apt-get install -y -qq --no-install-recommends fonts-noto-cjk
      - run: cargo xtask lint
      - name: Build dist/ with the single file, and run every test
        run: cargo xtask test --full
      - name: Install WebKitGTK; the runner has Firefox and geckodriver
        run: sudo apt-get install -y -qq --no-install-recommends webkit2gtk-driver xvfb
      - name: Run the journey in WebKitGTK and Firefox, on the same build
        run: cargo xtask test browsers --full
        env:
          # Ubuntu 24.04 restricts the user namespaces that WebKit's sandbox needs. It opens only our own page.
          WEBKIT_DISABLE_SANDBOX_THIS_IS_DANGEROUS: 1
      - uses: actions/upload-artifact@v6
        with:
          name: etcdscope-site
          path: dist
          if-no-files-found: error

  program:
    strategy:
      matrix:
        include:
          - { os: ubuntu-24.04, target: x86_64-unknown-linux-musl }
          - { os: macos-15, target: aarch64-apple-darwin }
          - { os: macos-15-intel, target: x86_64-apple-darwin }
          - { os: windows-2025, target: x86_64-pc-windows-msvc, suffix: .exe }
    runs-on: ${{ matrix.os }}
    timeout-minutes: 120
    env:
      TARGET: ${{ matrix.target }}
      PROGRAM: target/${{ matrix.target }}/release/etcdscope${{ matrix.suffix }}
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - name: Install the toolchain of rust-toolchain.toml
        run: rustup toolchain install --profile minimal && rustup target add "$TARGET"
      - name: Install a C compiler for ring and mimalloc
        if: runner.os == 'Linux'
        run: sudo apt-get update && sudo apt-get install --yes musl-tools
      - run: cargo build --release --locked -p etcdscope-cli --target "$TARGET"
      - name: Solve and grade every lesson, and dump a store
        run: |
          mkdir -p out/runs/results
          cp "$PROGRAM" out/
          for lesson in static/lessons/*.yaml; do
            "$PROGRAM" lesson solve "$lesson" > "out/runs/results/$(basename "$lesson" .yaml).json"
          done
          "$PROGRAM" grade out/runs/results > out/runs/grades.csv
          echo 'kubectl create deployment web --image=nginx && sleep 10 && etcdctl get / --prefix -w json' > dump.sh
          "$PROGRAM" run dump.sh > out/runs/store.txt
      - uses: actions/upload-artifact@v6
        with:
          name: program-${{ matrix.target }}
          path: out

  release:
    needs: [site, program]
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v7
      - name: Check that every platform produced the same bytes
        run: diff --recursive --brief --from-file=program-x86_64-unknown-linux-musl/runs program-*/runs
      - name: Create the archives and checksums
        run: |
          mkdir release
          cp etcdscope-site/etcdscope.html release/
          zip -qr release/etcdscope-site.zip etcdscope-site
          for program in program-*; do
            name=etcdscope-${program#program-}
            # Artifacts do not keep file modes.
            install -D -m 755 -t "$name" "$program"/etcdscope*
            cp etcdscope-site/licenses.txt "$name"
            case $name in
              *-windows-*) zip -qr "release/$name.zip" "$name" ;;
              *) tar -czf "release/$name.tar.gz" "$name" ;;
            esac
          done
          cd release
          sha256sum etcdscope* > SHA256SUMS
      - name: Publish
        if: github.event_name == 'push'
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
          PRERELEASE: ${{ contains(github.ref_name, '-') }}
          NOTES: >-
            Download etcdscope.html and open it in a browser. It needs no installation or network.
            See the [changelog](${{ github.server_url }}/${{ github.repository }}/blob/${{ github.ref_name }}/CHANGELOG.md).
        run: gh release create "$GITHUB_REF_NAME" release/* --verify-tag --prerelease="$PRERELEASE" --notes "$NOTES"
