#!/bin/bash
# Records snapshots of earlier Kubernetes releases, and what the modelled release serves from them.
#
#     releases.sh [-o DIR] [STEP] [VERSION]…
#
# By default it runs every step for the releases in tests/golden/snapshots/releases, in about a minute for each:
#   save     fills a cluster of that release with releases.yaml, and writes 1.NN.db.gz;
#   record   starts the modelled release on it, and writes its kubectl's commands and output to 1.NN.txt.gz;
#   restore  checks that the export of $ETCDSCOPE applies to a new cluster of the modelled release.
set -euo pipefail
here=$(realpath "$(dirname "$0")")
out=$here/../../golden/snapshots/releases steps="save record restore"
if [ "${1-}" = -o ]; then out=$(realpath "$2") && shift 2; fi
case ${1-} in save | record | restore) steps=$1 && shift ;; esac
[ $# -gt 0 ] || set -- 1.20.3 1.24.3 1.29.4 1.30.3 1.33.4
cache=${ORACLE_CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/etcdscope/oracle}
etcdscope=$(realpath -m "${ETCDSCOPE:-$here/../../../target/release/etcdscope}")
work=$(mktemp -d)
export PATH=$cache/bin:$PATH ETCDCTL_ENDPOINTS=127.0.0.1:43379 KUBECONFIG=$work/kubeconfig
cd "$work"

stop() {
  local pids
  pids=$(jobs -p)
  [ -z "$pids" ] || { kill -9 $pids; wait $pids; } 2>/dev/null || true
  rm -rf data .kube
}
trap 'status=$?; stop; [ $status = 0 ] && rm -r "$work" || echo "the logs are in $work" >&2' EXIT

kubectl() { command kubectl --cache-dir "$work/.kube" "$@"; }

# Runs a command until it succeeds, for about a minute.
retry() {
  for _ in $(seq 60); do "$@" >retry.log 2>&1 && return || sleep 1; done
  cat retry.log >&2
  return 1
}

# Prints the directory with the programs of a conda-forge package, which is installed if necessary.
programs() {
  local prefix=$cache/${1%-server}-$2
  [ -d "$prefix/bin" ] || micromamba create -q -y -p "$prefix" -c conda-forge "$1=$2" >&2
  echo "$prefix/bin"
}

# Starts the programs $1 (etcd) and $2 (kube-apiserver, with the other arguments).
start() {
  env -u ETCDCTL_ENDPOINTS "$1" --data-dir data --listen-peer-urls http://127.0.0.1:43380 \
    --listen-client-urls http://127.0.0.1:43379 --advertise-client-urls http://127.0.0.1:43379 2>etcd.log &
  retry etcdctl endpoint health
  "${@:2}" --etcd-servers http://127.0.0.1:43379 --bind-address 127.0.0.1 --advertise-address 192.0.2.10 --secure-port 43443 \
    --cert-dir certs --token-auth-file tokens --authorization-mode Node,RBAC --service-cluster-ip-range 10.96.0.0/12 \
    --service-account-key-file key --service-account-signing-key-file key --service-account-issuer https://kubernetes \
    2>apiserver.log &
  retry kubectl get --raw /readyz
}

# Fails unless there is an object of each resource whose storageVersionHash is that of a beta version.
require_every_beta_kind() {
  local path
  for path in $(kubectl api-versions | grep /); do kubectl get --raw "/apis/$path" | jq -c .; done | python3 -c '
import base64, hashlib, json, sys
for api in map(json.loads, sys.stdin):
  group = api["groupVersion"].split("/")[0]
  for resource in api["resources"]:
    for version in "v1beta1", "v1beta2", "v1beta3":
      digest = hashlib.sha256("/".join([group, version, resource["kind"]]).encode()).digest()
      if base64.b64encode(digest[:8]).decode() == resource.get("storageVersionHash"):
        print(resource["name"] + "." + group, version)' | sort -u | while read -r resource stored; do
    echo "  stores $resource as $stored"
    [ -n "$(kubectl get "$resource" -A -o name 2>/dev/null)" ] || { echo "releases.yaml has none" >&2 && exit 1; }
  done
}

save() {
  local bin gates= minor=${series#1.}
  bin=$(programs kubernetes-server "$version")
  # Since 1.24, new beta APIs are off by default.
  case $minor in
  29) gates=ValidatingAdmissionPolicy=true ;;
  31) gates=VolumeAttributesClass=true,MultiCIDRServiceAllocator=true ;;
  32) gates=VolumeAttributesClass=true,MultiCIDRServiceAllocator=true,DynamicResourceAllocation=true ;;
  33) gates=VolumeAttributesClass=true,DynamicResourceAllocation=true,ClusterTrustBundle=true,CoordinatedLeaderElection=true ;;
  esac
  start "$(programs etcd 3.4)/etcd" "$bin/kube-apiserver" ${gates:+--runtime-config api/beta=true --feature-gates $gates}
  "$bin/kube-controller-manager" --kubeconfig kubeconfig --leader-elect=false --secure-port 0 \
    --service-account-private-key-file key 2>controllers.log &
  awk -v minor="$minor" '/^---/ {wanted = $3 <= minor && minor <= $4} wanted' "$here/releases.yaml" |
    sed "s|CERTIFICATE|$(awk '{printf "%s\\\\n", $0}' ca.crt)|; s|REQUEST|$(base64 -w0 request)|" >objects.yaml
  # The custom resource is accepted once its definition is established.
  retry kubectl apply --validate=false -f objects.yaml
  retry kubectl wait -n shop --for=jsonpath={.status.replicas}=1 deployment/web
  retry kubectl wait -n shop --for=create configmap/kube-root-ca.crt
  require_every_beta_kind
  etcdctl snapshot save db >/dev/null 2>&1
  gzip -9n <db >"$out/$series.db.gz"
}

# An object that the server has rewritten or created has a later resourceVersion than the snapshot's revision.
record() {
  local revision resource namespace names
  gunzip <"$out/$series.db.gz" >db
  revision=$(etcdutl snapshot status db -w json 2>/dev/null | jq .revision)
  etcdutl snapshot restore db --data-dir data >/dev/null 2>&1
  start etcd kube-apiserver
  for resource in $(kubectl api-resources --verbs=list -o name | grep -v componentstatuses); do
    kubectl get "$resource" -A -o json 2>/dev/null | jq -r --argjson revision "$revision" '
      [.items[].metadata | select(.resourceVersion | tonumber <= $revision)] | group_by(.namespace)[] |
      "\(.[0].namespace // "default") \(map(.name) | join(" "))"' | while read -r namespace names; do
      echo "\$ kubectl get -o yaml --show-managed-fields -n $namespace $resource $names"
      kubectl get -o yaml --show-managed-fields -n "$namespace" "$resource" $names 2>/dev/null
    done
  done >recording
  gzip -9n <recording >"$out/$series.txt.gz"
  echo "  recorded $(awk '/^\$ kubectl/ {n += NF - 9} END {print n}' recording) objects"
  # The cluster has now been upgraded, and has objects of both releases.
  if [ "$series" = 1.20 ]; then etcdctl snapshot save db >/dev/null 2>&1 && gzip -9n <db >"$out/upgraded.db.gz"; fi
}

restore() {
  rm -rf exported
  "$etcdscope" snapshot export "$out/$series.db.gz" --dir exported >report
  start etcd kube-apiserver
  # A custom resource is accepted once its definition is established.
  kubectl apply --server-side --field-manager=restore -f exported/*-customresourcedefinitions_* >/dev/null
  kubectl wait --for=condition=Established crd --all >/dev/null
  kubectl apply --server-side --field-manager=restore -f exported >applied
  echo "  applied $(wc -l <applied) of $(ls exported | wc -l) exported objects"
}

openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=shop -keyout key -out ca.crt 2>/dev/null
openssl req -new -key key -subj /CN=clerk -out request
echo token,admin,admin,system:masters >tokens
cat >kubeconfig <<END
---
{apiVersion: v1, kind: Config, current-context: a, contexts: [{name: a, context: {cluster: a, user: a}}],
  clusters: [{name: a, cluster: {server: "https://127.0.0.1:43443", insecure-skip-tls-verify: true}}],
  users: [{name: a, user: {token: token}}]}
END
for version; do
  series=${version%.*}
  for step in $steps; do
    echo "$version: $step"
    $step
    stop
  done
done
