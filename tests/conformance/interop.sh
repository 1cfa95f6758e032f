#!/usr/bin/env bash
# Gives the database files that etcdscope writes to upstream's programs: bbolt checks those of 100 seeded sequences, and
# etcd restores and serves a snapshot. Needs `build.sh etcd` and 3 GB of temporary space. $ETCDSCOPE names a built etcdscope.
set -euo pipefail
cd "$(dirname "$0")/../.."
PATH=${ORACLE_CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/etcdscope/oracle}/bin:$PATH
etcdscope=${ETCDSCOPE:-cargo run --quiet -p etcdscope-cli --}
client=http://127.0.0.1:${PORT:-23790}
peer=http://127.0.0.1:$((${PORT:-23790} + 1))
dir=$(mktemp -d)
trap 'kill $(jobs -p) 2>/dev/null || true; wait; rm -rf "$dir"' EXIT

# Prints HashKV with the revision and the compaction revision.
hash_kv='etcdctl endpoint hashkv -w fields | grep -E "^\"(Hash|HashRevision|Revision)\"" | head -3 | xargs'

# Values from a few bytes to several pages, a lease, tombstones, and free pages left by a compaction.
cat > "$dir/script" <<EOF
lease=\$(etcdctl lease grant 3600 | cut -d' ' -f2)
for i in \$(seq 600); do head -c \$((i * i % 9000 + 1)) /dev/zero | tr '\0' v | etcdctl put key\$((i % 150)) > /dev/null; done
etcdctl compaction 400 --physical > /dev/null
etcdctl put leased value --lease \$lease > /dev/null
etcdctl del key1 --prefix > /dev/null
$hash_kv
etcdctl snapshot save snapshot.db > /dev/null 2>&1
base64 snapshot.db
EOF
$etcdscope run --world etcd --members 1 "$dir/script" > "$dir/output"
tail -n +2 "$dir/output" | base64 -d > "$dir/snapshot.db"
etcdutl snapshot status "$dir/snapshot.db"
identity=(--data-dir "$dir/data" --initial-cluster "default=$peer" --initial-advertise-peer-urls "$peer")
etcdutl snapshot restore "$dir/snapshot.db" "${identity[@]}" 2> "$dir/log"
etcd "${identity[@]}" --listen-peer-urls "$peer" --listen-client-urls "$client" --advertise-client-urls "$client" 2> "$dir/log" &
export ETCDCTL_ENDPOINTS=$client
etcdctl --command-timeout 30s get leased > /dev/null 2>&1
simulated=$(head -1 "$dir/output")
real=$(eval "$hash_kv")
printf 'etcdscope: %s\netcd:      %s\n' "$simulated" "$real"
[ "$simulated" = "$real" ]
etcdctl put new value && etcdctl defrag

ETCDSCOPE_PAGES=$dir cargo test --quiet --profile dev -p etcdscope-bolt --test recorded -- --ignored
cd tests/conformance/mvcc && go run ./pages -check "$dir"
