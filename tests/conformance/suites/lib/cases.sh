# Helpers for running cases. Each case has a directory below $logs, and prints one line: its name, a tab, and `passed`
# or `failed`, optionally followed by a tab and a detail.

# Runs a command in a subshell up to its first error, and sets $outcome. Bash would ignore errors in a condition.
attempt() {
  set +e
  (set -e; trap stop_jobs EXIT; "$@")
  if [ $? = 0 ]; then outcome=passed; else outcome=failed; fi
  set -e
}

# Terminates the background jobs of this shell.
stop_jobs() {
  local job
  for job in $(jobs -p); do kill "$job" 2> /dev/null || true; done
  wait
}

# Runs the case named $1, whose command is the other arguments. The command may write a detail to the file `detail`.
check() {
  local directory=$logs/${1//[^A-Za-z0-9]/_}
  mkdir -p "$directory"
  pushd "$directory" > /dev/null
  attempt "${@:2}" &> log < /dev/null
  printf '%s\t%s\t%s\n' "$1" "$outcome" "$(cat detail 2> /dev/null)"
  popd > /dev/null
}

# Runs a case for each name on standard input, $1 at a time. Function $2 receives the name.
check_each() (
  running=0
  while read -r name; do
    [[ $name =~ ${ONLY:-.} ]] || continue
    if ((++running > $1)); then wait -n || true; fi
    check "$name" "$2" "$name" &
  done
  wait
)

# Fails unless the command in the other arguments succeeds and prints $1.
prints() {
  local actual
  actual=$("${@:2}") || return
  [ "$actual" = "$1" ] || { printf '%s\nexpected: %s\nactual: %s\n' "${*:2}" "$1" "$actual" >&2; return 1; }
}

# Fails unless the command in the other arguments fails with output that contains $1.
fails_with() {
  local actual
  if ! actual=$("${@:2}" 2>&1) && [[ $actual = *"$1"* ]]; then return; fi
  printf '%s\nexpected a failure with: %s\nactual: %s\n' "${*:2}" "$1" "$actual" >&2
  return 1
}

# Repeats a command until it succeeds, for up to two minutes.
eventually() {
  local deadline=$((SECONDS + 120))
  until "$@"; do
    ((SECONDS < deadline)) || { echo "timed out: $*" >&2; return 1; }
    sleep 1
  done
}
