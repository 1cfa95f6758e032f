# Helpers for the suites that run the same cases against upstream's servers and against `etcdscope serve`.

oracle=${ORACLE_CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/etcdscope/oracle}

# Fails unless build.sh has run, and puts its programs on the path.
use_upstream_programs() {
  [ -x "$oracle/bin/kubectl" ] || { echo "$suite: run tests/conformance/build.sh first" >&2; return 1; }
  PATH=$tmp/bin:$oracle/bin:$PATH
}

# Builds the program to test, unless $ETCDSCOPE names one.
use_etcdscope() {
  if [ -z "${ETCDSCOPE-}" ]; then
    ETCDSCOPE=$(cargo build --release -p etcdscope-cli --message-format json-render-diagnostics |
      jq -r 'select(.target.name == "etcdscope") | .executable // empty')
  fi
}

# Succeeds if program $1 in the oracle cache is missing, or older than a file in the other arguments.
outdated() {
  [ ! -x "$oracle/bin/$1" ] || [ -n "$(find "${@:2}" -type f -newer "$oracle/bin/$1")" ]
}

# Runs command $1 in a sandbox with upstream's servers. The other arguments are flags of cmd/playground.
in_playground() {
  declare -p tmp logs | cat - suites/lib/cases.sh "suites/$suite.sh" > "$tmp/sandbox.sh"
  go run ./cmd/playground "${@:2}" -c "set -euo pipefail; PATH=$tmp/bin:\$PATH; source $tmp/sandbox.sh; $1"
}

# Starts `etcdscope serve` in directory $1 with the other arguments, and points the clients at it. Lines written to
# the descriptor $terminal run in the simulated shell.
serve() {
  served=$1
  mkdir -p "$served"
  mkfifo "$served/input"
  exec {terminal}<> "$served/input"
  rm "$served/input"
  "$ETCDSCOPE" serve --dir "$served" --record "$served/recording" --terminal "${@:2}" \
    <&"$terminal" > "$served/output" 2> "$served/errors" &
  server=$!
  until [ -s "$served/output" ]; do
    kill -0 "$server" 2> /dev/null || { cat "$served/errors" >&2; return 1; }
    sleep 0.2
  done
  export KUBECONFIG=$served/kubeconfig KUBECACHEDIR=$served/cache
  unset "${!ETCDCTL_@}"
  source "$served/etcd.env"
}

# Stops the served cluster. Fails if it has crashed.
stop_serving() {
  kill "$server" && wait "$server" || { cat "$served/errors" >&2; return 1; }
}

# Runs the suite's functions `upstream` (unless its results are cached) and `simulated`, and writes the verdicts under
# the heading $1.
compare() {
  local kept=${SUITE_LOGS:-$oracle/logs}/$suite verdicts=../golden/suites/$suite.tsv baseline
  baseline=$oracle/baselines/$suite-$(cat - "suites/$suite.sh" {etcd,kube}/go.mod <<< "$1" | sha256sum | cut -c-12).tsv
  mkdir -p "$kept" "$oracle/baselines"
  echo "$suite: $1; logs in $kept"
  if [ ! -s "$baseline" ]; then
    logs=$tmp/upstream
    mkdir "$logs"
    ONLY='' attempt upstream > "$logs/results"
    rm -rf "$kept/upstream"
    mv "$logs" "$kept"
    [ "$outcome" = passed ] && grep -q $'\tpassed' "$kept/upstream/results" ||
      { echo "$suite: the run against upstream failed" >&2; return 1; }
    LC_ALL=C sort "$kept/upstream/results" > "$baseline"
  fi

  use_etcdscope
  logs=$kept/simulated
  rm -rf "$logs"
  mkdir "$logs"
  attempt simulated > "$logs/results"
  [ "$outcome" = passed ] && [ -s "$logs/results" ] || { echo "$suite: the run did not finish" >&2; return 1; }
  if [ -n "${ONLY-}" ]; then
    cat "$logs/results"
    ! grep -q $'\tfailed' "$logs/results"
    return
  fi
  echo "# $1" > "$verdicts"
  awk -v suite="$suite" -f suites/lib/verdicts.awk suites/known-failures.tsv "$logs/results" "$baseline" >> "$verdicts"
}
