#!/bin/bash
# Records a database file of upstream etcd as DIR/NAME.db.gz, and what etcd reports about it as DIR/NAME.json.
#
#     record.sh kubernetes DIR [KEYS]    a cluster with KEYS live keys, 400 by default
#     record.sh salvage DIR              a cluster whose free pages still have objects that were deleted and compacted
#     record.sh etcd-3.5 DIR PROGRAM     that etcd program alone, with 10,000 keys; likewise any other version
set -euo pipefail
name=$1 out=$(realpath "$2")
cd "$(dirname "$0")/.."

# Copies the database with the given command, then compacts and defragments the original.
describe() {
  field() { etcdctl endpoint status -w fields | sed -n "s/^\"$1\" : //p"; }
  count() { etcdctl get --prefix "$1" --count-only -w fields | sed -n 's/^"Count" : //p'; }
  sleep 1
  "$@" >/dev/null 2>&1
  local revision keys size
  revision=$(field Revision) keys=$(count "") size=$(field DBSize)
  printf '{"revision": %s, "keys": %s, "configmaps": %s, "size": %s, "sizeInUse": %s, ' \
    "$revision" "$keys" "$(count /registry/configmaps/)" "$size" "$(field DBSizeInUse)"
  etcdctl compaction --physical "$revision" >/dev/null
  etcdctl defrag >/dev/null 2>&1
  printf '"sizeAfterCompactionAndDefragmentation": %s}\n' "$(field DBSize)"
}

kubernetes() {
  set -euo pipefail
  kubectl create namespace shop
  kubectl create secret generic plain -n shop --from-literal=password=first
  kubectl create secret generic rewritten -n shop --from-literal=password=second
  kubectl create deployment web -n shop --image=nginx:1.27
  kubectl create configmap big -n shop --from-literal="data=$(seq 2000)"
  for i in $(seq 30); do kubectl label configmap big -n shop "n=$i" --overwrite; done
  kubectl create configmap deleted -n shop --from-literal=a=b
  kubectl delete configmap deleted -n shop
  cat >encryption.yaml <<EOF
apiVersion: apiserver.config.k8s.io/v1
kind: EncryptionConfiguration
resources:
- resources: [secrets]
  providers:
  - aesgcm: {keys: [{name: key1, secret: $(printf 0123456789abcdef0123456789abcdef | base64)}]}
  - identity: {}
EOF
  sed -i '/- kube-apiserver$/a\    - --encryption-provider-config='"$PWD/encryption.yaml" /etc/kubernetes/manifests/kube-apiserver.yaml
  sleep 5
  until kubectl get --raw /readyz; do sleep 1; done
  kubectl create secret generic encrypted -n shop --from-literal=password=third
  kubectl label secret rewritten -n shop encrypted=true
  kubectl get -n shop deployment/web -o yaml --show-managed-fields >deployment.yaml
  kubectl get -n shop secret/encrypted -o yaml --show-managed-fields >secret.yaml
  present=$(etcdctl get --prefix "" --keys-only | grep -c .)
  for i in $(seq $(($1 - present - 1))); do
    printf -- '---\n{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "c%d"}, "data": {"n": "%d"}}\n' "$i" "$i"
  done | kubectl create -f -
  printf 'k8s\0\n\x09\n\x02v1\x12\x03Pod\x12\x7f' | etcdctl put /registry/pods/shop/damaged
  # Stop the API server's own writes.
  kill -STOP "$(pidof kube-apiserver)"
  describe etcdctl snapshot save db >facts.json
}

# Gives the namespace shop values of several pages, and deletions before and after a compaction.
salvage() {
  set -euo pipefail
  configmap() { kubectl create configmap "$1" -n shop --from-literal="data=$(seq "$2")"; }
  kubectl create namespace shop
  for i in $(seq 12); do configmap "compacted-$i" 400; done
  configmap large 4000
  for i in $(seq 8); do configmap "kept-$i" $((i * 150)); done
  configmap deleted 700
  configmap changed 900
  kubectl delete configmap -n shop $(seq -f compacted-%g 12)
  etcdctl compaction --physical "$(etcdctl endpoint status -w fields | sed -n 's/^"Revision" : //p')"
  kubectl delete configmap deleted -n shop
  kubectl label configmap changed -n shop version=2
  kill -STOP "$(pidof kube-apiserver)"
  describe etcdctl snapshot save db >facts.json
}

# Runs one transaction for every hundred lines of input.
transactions() { split -l 100 --filter='(echo; cat; echo; echo) | etcdctl txn >/dev/null'; }

work=$(mktemp -d)
trap 'rm -r "$work"' EXIT
if [ "$name" = kubernetes ]; then
  go run ./cmd/playground -c "$(declare -f describe kubernetes); kubernetes ${3:-400} >/dev/null; tar c db facts.json *.yaml" | tar x -C "$work"
  cp "$work"/*.yaml "$out"
  go run snapshots/zip.go <"$work/db" >"$out/$name.db.zip"
elif [ "$name" = salvage ]; then
  go run ./cmd/playground -c "$(declare -f describe salvage); salvage >/dev/null; tar c db facts.json" | tar x -C "$work"
else
  export PATH=${ORACLE_CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/etcdscope/oracle}/bin:$PATH ETCDCTL_ENDPOINTS=127.0.0.1:42379
  "$3" --data-dir "$work/data" --listen-peer-urls http://127.0.0.1:42380 \
    --listen-client-urls http://127.0.0.1:42379 --advertise-client-urls http://127.0.0.1:42379 2>"$work/log" &
  trap 'kill %1; wait; rm -r "$work"' EXIT
  until etcdctl endpoint health >/dev/null 2>&1; do sleep 1; done
  seq -f 'put /app/%05g first' 10100 | transactions
  seq -f 'put /app/%05g second' 300 | transactions
  etcdctl compaction --physical 104 >/dev/null
  seq -f 'del /app/%05g' 10001 10100 | transactions
  # A member's own file has no SHA-256, and is longer than the database in it.
  copy=(etcdctl snapshot save)
  [ "$name" = etcd-3.4 ] && copy=(cp "$work/data/member/snap/db")
  describe "${copy[@]}" "$work/db" >"$work/facts.json"
fi
gzip -9n <"$work/db" >"$out/$name.db.gz"
[ "$name" = salvage ] || cp "$work/facts.json" "$out/$name.json"
