#!/bin/bash
# Prints tests/golden/etcdctl-flags.tsv: every flag of upstream's etcdctl, with its command and default value.
set -euo pipefail
etcdctl=${ORACLE_CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/etcdscope/oracle}/bin/etcdctl

# flags COMMAND: the flags that the command itself defines. The global flags have an empty command.
flags() {
    # shellcheck disable=SC2086
    "$etcdctl" $1 --help | sed -n '/^OPTIONS:/,/^$/p' |
        sed -nE "s/^ +(-., )?(--[a-z-]+)\[?=[[\"]?([^]\"\t]*).*/$1\t\2\t\3/p" | { grep -vP '\t--help\t' || true; }
}

printf 'command\tflag\tdefault\n'
flags ''
"$etcdctl" --help | sed -n '/^COMMANDS:/,/^$/p' | sed -nE 's/^ +([a-z-]+)( [a-z-]+)?\t.*/\1\n\1\2/p' | LC_ALL=C sort -u |
    while read -r command; do flags "$command"; done
