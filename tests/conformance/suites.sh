#!/usr/bin/env bash
# Runs other projects' test suites against etcdscope, from the Go module cache, and writes the verdicts to
# tests/golden/suites. Fails if a case differs. Arguments: porcupine, raft (default: both). $PROFILE names a Cargo profile.
set -euo pipefail
cd "$(dirname "$0")"
tmp=$(mktemp -d)
trap 'rm -rf "$tmp"' EXIT
status=0

# Downloads module $2 at the version that $1/go.mod pins, and sets $module and $dir.
download() {
  go -C "$1" mod download "$2"
  module=$(go -C "$1" list -m "$2")
  dir=$(go -C "$1" list -m -f '{{.Dir}}' "$2")
}

# Runs suite $1 on the files in $2. The other arguments select the Rust test that writes the verdicts.
run() {
  local verdicts=../golden/suites/$1.tsv
  SUITE_DIR=$2 SUITE_VERDICTS=$tmp/$1 cargo test --quiet --profile "${PROFILE:-test}" "${@:3}" -- --ignored
  [ -s "$tmp/$1" ] || { echo "$1: no case ran" >&2; exit 1; }
  { echo "# $module"; cat "$tmp/$1"; } > "$verdicts"
  echo "$module"
  cut -f2 "$tmp/$1" | sort | uniq -c
  if grep $'\tdiffers\t' "$verdicts"; then status=1; fi
}

porcupine() {
  download . github.com/anishathalye/porcupine
  # Porcupine's tests state a verdict for each history, and running them shows that its checker returns it.
  go test -run '^TestEtcdJepsen' github.com/anishathalye/porcupine
  awk -F '[(), ]+' '$1 == "\tcheckJepsen" {
    printf "etcd_%03d.log\t%s\n", $3, $4 == "true" ? "linearizable" : "not linearizable"
  }' "$dir/porcupine_test.go" > "$tmp/expected"
  # Every history that is not empty must have a verdict.
  diff <(cut -f1 "$tmp/expected") <(find "$dir/test_data/jepsen" -type f -size +0 -printf '%f\n' | sort)
  SUITE_EXPECTED=$tmp/expected run porcupine "$dir/test_data/jepsen" -p etcdscope-checker --test all matches_porcupine
}

raft() {
  download etcd go.etcd.io/raft/v3
  run raft "$dir/testdata" -p etcdscope-raft --test transcripts matches_upstream_testdata
}

[ $# -gt 0 ] || set -- porcupine raft
for suite; do
  case $suite in
    porcupine | raft) "$suite" ;;
    *) echo "unknown suite: $suite (porcupine, raft)" >&2; exit 2 ;;
  esac
done
exit $status
