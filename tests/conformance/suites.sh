#!/usr/bin/env bash
# Runs other projects' tests and programs against etcdscope, and writes the verdicts to tests/golden/suites.
# The arguments name files in suites/ (default: all), each of which defines `main`. README.md lists the variables.
set -euo pipefail
[ -z "${ETCDSCOPE-}" ] || ETCDSCOPE=$(realpath -e "$(command -v "$ETCDSCOPE" || echo "$ETCDSCOPE")")
[ -z "${SUITE_LOGS-}" ] || SUITE_LOGS=$(realpath -m "$SUITE_LOGS")
cd "$(dirname "$0")"
for library in suites/lib/*.sh; do source "$library"; done

mapfile -t all < <(basename -s .sh suites/*.sh)
[ $# -gt 0 ] || set -- "${all[@]}"
for suite; do
  [ -f "suites/$suite.sh" ] || { echo "unknown suite: $suite (${all[*]})" >&2; exit 2; }
done

run_suite() {
  tmp=$(mktemp -d -p /var/tmp) # The sandbox of upstream's servers shares this directory.
  trap 'stop_jobs; rm -rf "$tmp"' EXIT
  source "suites/$suite.sh"
  main
}

status=0
for suite; do
  attempt run_suite
  [ "$outcome" = passed ] || status=1
done
exit $status
