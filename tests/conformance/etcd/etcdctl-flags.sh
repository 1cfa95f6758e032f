#!/bin/bash
# Prints tests/golden/etcdctl-flags.tsv: every flag of upstream's etcdctl, with its command and default value.
set -euo pipefail
etcdctl=${ORACLE_CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/etcdscope/oracle}/bin/etcdctl

# rows COMMAND: converts pflag's usage lines, which leave out a default that is the zero of its type.
rows() {
    sed -nE 's/^ +(-., )?(--[a-z-]+)( [a-z0-9]+)?  +(.*)/\2\t\3\t\4/p' | awk -F'\t' -v command="$1" '$1 != "--help" {
        value = $2 == "" ? "false" : $2 ~ /int/ ? "0" : $2 ~ /duration/ ? "0s" : ""
        if (match($3, /\(default [^ ]*\)$/)) value = substr($3, RSTART + 9, RLENGTH - 10)
        gsub(/[]["]/, "", value)
        print command "\t" $1 "\t" value
    }'
}

# walk COMMAND: the flags that a command itself defines, and then those of its subcommands.
walk() {
    local help name
    # shellcheck disable=SC2086
    help=$("$etcdctl" $1 --help)
    sed -n '/^Flags:/,/^$/p' <<<"$help" | rows "$1"
    for name in $(sed -n '/[Cc]ommands:\?$/,/^$/p' <<<"$help" | sed -nE 's/^  ([a-z-]+) .*/\1/p' | LC_ALL=C sort); do
        walk "${1:+$1 }$name"
    done
}

printf 'command\tflag\tdefault\n'
# The global flags have an empty command.
"$etcdctl" options | rows ''
walk ''
