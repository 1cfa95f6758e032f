# Helpers for the suites whose data a Rust test reads.

# Downloads module $2 at the version that $1/go.mod pins, and sets $module and $dir.
download() {
  go -C "$1" mod download "$2"
  module=$(go -C "$1" list -m "$2")
  dir=$(go -C "$1" list -m -f '{{.Dir}}' "$2")
}

# Runs suite $1 on the files in $2. The other arguments select the Rust test that writes the verdicts.
run_rust_test() {
  local verdicts=../golden/suites/$1.tsv
  SUITE_DIR=$2 SUITE_VERDICTS=$tmp/$1 cargo test --quiet --profile "${PROFILE:-test}" "${@:3}" -- --ignored
  [ -s "$tmp/$1" ] || { echo "$1: no case ran" >&2; exit 1; }
  { echo "# $module"; cat "$tmp/$1"; } > "$verdicts"
  echo "$module"
  cut -f2 "$tmp/$1" | sort | uniq -c
  if grep $'\tdiffers\t' "$verdicts"; then return 1; fi
}
