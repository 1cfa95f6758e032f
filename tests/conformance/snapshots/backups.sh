#!/bin/bash
# Checks what etcdscope does with backups against upstream's programs. It takes about three minutes for each cluster.
#
#     backups.sh [shop|workloads|addons]…    by default, all three
#     RECORD=DIR backups.sh shop             also writes monday.db.gz, tuesday.db.gz and what upstream says about them
#
# Each cluster gets encryption, a custom resource and the namespace shop. `workloads` and `addons` fill that with
# manifests from the Kubernetes module. The script then takes a snapshot, and checks that
#   1. `serve --snapshot` returns every object as upstream does on the same file,
#   2. `inspect --check-values` counts as etcdctl does, and
#   3. after the namespace has been deleted, one command brings its export back, and the controllers leave it alone.
set -euo pipefail
cd "$(dirname "$0")/.."

key() { echo "{name: $1, secret: $(printf '%-32s' "marker-of-$1" | base64)}"; }

# Restarts the API server with these keys.
encrypt() {
  local keys old manifest=/etc/kubernetes/manifests/kube-apiserver.yaml
  keys=$(for name; do key "$name"; done | paste -sd,) old=$(pidof kube-apiserver)
  cat >encryption.yaml <<END
apiVersion: apiserver.config.k8s.io/v1
kind: EncryptionConfiguration
resources:
- resources: [secrets]
  providers:
  - aescbc: {keys: [$keys]}
  - identity: {}
END
  # Only a change of the manifest restarts it.
  cp encryption.yaml $#-keys.yaml
  sed -i -e '/--encryption-provider-config/d' -e "/- kube-apiserver$/a\    - --encryption-provider-config=$PWD/$#-keys.yaml" $manifest
  while [ "$(pidof kube-apiserver)" = "$old" ]; do sleep 1; done
  until kubectl get --raw /readyz >/dev/null 2>&1; do sleep 1; done
}

# Defines widgets, with this storage version.
widgets() {
  local version versions=
  for version in v1beta1 v1; do
    versions+="{name: $version, served: true, storage: $([ $version = "$1" ] && echo true || echo false),
      schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}},"
  done
  echo "apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: widgets.example.com}
spec: {group: example.com, scope: Namespaced, names: {plural: widgets, kind: Widget}, versions: [$versions]}" |
    kubectl apply -f -
  sleep 3
}

fill() {
  local tests=$work/testing-manifests addons=$work/addons file
  encrypt key1
  widgets v1beta1
  kubectl create namespace keep
  kubectl create configmap app -n keep --from-literal=mode=fast
  for name in db api old; do kubectl create secret generic $name -n keep --from-literal=password=$name-1; done
  echo '{"apiVersion": "example.com/v1", "kind": "Widget", "metadata": {"name": "old"}}' | kubectl create -n keep -f -
  kubectl create namespace shop
  until kubectl patch serviceaccount default -n shop -p '{"imagePullSecrets": [{"name": "registry"}]}'; do sleep 1; done
  kubectl apply -f "$work/shop.yaml"
  widgets v1
  echo '{"apiVersion": "example.com/v1", "kind": "Widget", "metadata": {"name": "new"}}' | kubectl create -n keep -f -
  kubectl get widget blue -n shop -o json | jq '{apiVersion: "v1", kind: "Secret", stringData: {password: "generated"},
    metadata: {name: "blue", ownerReferences: [{apiVersion, kind, name: "blue", uid: .metadata.uid, controller: true}]}}' |
    kubectl create -n shop -f -
  case $1 in
  workloads) set -- "$tests"/guestbook/{*-deployment.yaml.in,*-service.yaml,legacy/*} "$tests"/statefulset/*/*.yaml \
    "$tests"/kubectl/{busybox-cronjob,pause-pod}.yaml.in ;;
  addons) set -- "$addons"/volumesnapshots/*/*.yaml "$addons"/{calico-policy-controller,dns-horizontal-autoscaler}/*.yaml \
    "$addons"/{kube-network-policies,ip-masq-agent,metrics-server}/*.yaml "$tests"/storage-csi/hostpath/hostpath/*.yaml ;;
  *) set -- ;;
  esac
  # Some are templates that need more than this, and are skipped.
  for file; do
    sed -E 's/\{\{[^}]*\}\}/busybox/g; s/namespace: (kube-system|default)/namespace: shop/; /priorityClassName/d' "$file" |
      kubectl apply -n shop -f - || true
  done
  sleep 20
}

# Prints every object of every resource that can be listed, one on each line. The arguments are kubectl's.
dump() {
  local resources
  resources=$(kubectl "$@" api-resources --verbs=list -o name 2>/dev/null | grep -v componentstatuses | paste -sd,) || true
  kubectl "$@" get "$resources" -A -o json --show-managed-fields 2>>dump.log | jq -cS '.items[]' | sort
}

same_objects_as_upstream() {
  local flags pids startup='"kind":"(Lease|Endpoints|EndpointSlice)".*"name":"(apiserver-[a-z0-9]*|kubernetes)"'
  etcdutl snapshot restore monday.db --data-dir restored 2>/dev/null
  etcd --data-dir restored --listen-peer-urls http://127.0.0.1:42380 --listen-client-urls http://127.0.0.1:42379 \
    --advertise-client-urls http://127.0.0.1:42379 2>etcd.log &
  pids=$!
  flags=$(sed -n 's/^    - \(--[^ ]*\).*/\1/p' /etc/kubernetes/manifests/kube-apiserver.yaml | sed 's/:2379/:42379/; s/=6443/=6444/')
  kube-apiserver $flags 2>apiserver.log &
  pids+=" $!"
  until kubectl -s https://127.0.0.1:6444 get --raw /readyz >/dev/null 2>&1; do sleep 1; done
  sleep 3
  dump -s https://127.0.0.1:6444 >upstream.jsonl
  kubectl -s https://127.0.0.1:6444 get -n shop all,secrets,widgets -o yaml >shop.yaml
  "$ETCDSCOPE" serve --dir served --snapshot monday.db --encryption-config encryption.yaml >served.json &
  pids+=" $!"
  until [ -s served.json ]; do sleep 1; done
  dump --kubeconfig served/kubeconfig >ours.jsonl
  kubectl --kubeconfig served/kubeconfig get -n shop all,secrets,widgets -o yaml | diff shop.yaml - || failed=1
  kill -9 $pids
  wait $pids 2>/dev/null || true
  diff <(grep -Ev "$startup" upstream.jsonl | jq .) <(grep -Ev "$startup" ours.jsonl | jq .) -U8 || failed=1
  echo "1. compared $(wc -l <ours.jsonl) objects with upstream's $(wc -l <upstream.jsonl)"
}

# Prints the numbers of values by encryption key and by version, from etcdctl's copy of the live keys.
counts() {
  etcdctl get /registry/ --prefix --rev "$1" -w json | jq -S '[.kvs[] | map_values(if type == "string" then @base64d else . end)
    | select(.key | test("^/registry/(masterleases|peerserverleases|ranges)/") | not)] | {
    keys: map(.value | capture("^(?<prefix>k8s:enc:aescbc:v1:key.:)").prefix) | group_by(.) | map({(.[0]): length}) | add,
    widgets: map(select(.key | startswith("/registry/example.com/")) | .value | fromjson | .apiVersion | ltrimstr("example.com/"))
      | group_by(.) | map({(.[0]): length}) | add,
    objects: length}'
}

same_counts_as_etcdctl() {
  counts "$("$ETCDSCOPE" inspect "$1.db" --format json | jq .revision)" >"$1.json"
  { "$ETCDSCOPE" inspect "$1.db" --check-values --encryption-config encryption.yaml --format json || true; } | jq -S '{
    keys: .encryption | map(select(.prefix != "" and .current > 0) | {(.prefix): .current}) | add,
    widgets: .versions[] | select(.resource == "widgets.example.com") | .counts,
    objects: [.versions[] | .counts[], .unknown] | add}' | diff "$1.json" - || failed=1
  echo "2. counted $(jq -c . "$1.json")"
}

# Changes the rest of the cluster, and takes the second snapshot.
next_day() {
  kubectl patch configmap app -n keep -p '{"data": {"mode": "slow"}}'
  kubectl create configmap added -n keep
  encrypt key2 key1
  kubectl get secret db -n keep -o json | kubectl replace -f -
  kubectl patch secret api -n keep -p '{"stringData": {"password": "api-2"}}'
  etcdctl get /registry/secrets/keep/old --print-value-only | head -c 100 | etcdctl put /registry/secrets/keep/old
  etcdctl snapshot save tuesday.db
}

restores() {
  local exported='del(.apiVersion, .status, (.metadata | .uid, .resourceVersion, .generation, .creationTimestamp, .managedFields))'
  "$ETCDSCOPE" inspect monday.db --namespace shop --export shop --encryption-config encryption.yaml | tee report
  eval "$(grep -m1 '^    kubectl' report)" >/dev/null || failed=1
  kubectl get -f shop -o json | jq '.items[].metadata.uid' >uids
  sleep 60
  kubectl get -f shop -o json >after.json
  jq '.items[].metadata.uid' after.json | diff uids - || failed=1
  # Each object is compared with the one in the snapshot, without the fields that its file says were removed.
  local index=0 file removed
  for file in shop/*; do
    removed=$(sed -n '1s/# etcdscope removed //p' "$file" | sed 's/, /, ./g; s/^/./')
    local clean="del($removed) | $exported | .metadata |= with_entries(select(.value != {}))"
    jq -S ".items[$((index++))]" after.json >object.json
    diff <(jq -S --slurpfile o object.json 'select([.kind, .metadata.namespace, .metadata.name] ==
      ($o[0] | [.kind, .metadata.namespace, .metadata.name]))' upstream.jsonl | jq -S "$clean") \
      <(jq -S "$clean" object.json) || { echo "in $file" && failed=1; }
  done
  # Upstream also accepts every cluster-scoped object.
  "$ETCDSCOPE" inspect monday.db --export all --encryption-config encryption.yaml >/dev/null
  kubectl apply --server-side --force-conflicts --dry-run=server $(grep -L '^  namespace:' all/* | sed 's/^/-f /') >/dev/null || failed=1
  echo "3. restored $index objects; $(kubectl get pods -n shop --no-headers | wc -l) Pods exist"
}

check() {
  set -euo pipefail
  failed=0
  exec 3>&2
  trap 'tail fill.log >&3' EXIT
  fill "$1" >fill.log 2>&1
  trap - EXIT
  etcdctl snapshot save monday.db >/dev/null 2>&1
  # An aggregated API that is down keeps namespaces from being deleted.
  kubectl delete apiservice v1beta1.metrics.k8s.io --ignore-not-found >/dev/null
  same_counts_as_etcdctl monday
  same_objects_as_upstream
  kubectl delete namespace shop >/dev/null
  if [ -n "${RECORD-}" ]; then
    next_day >/dev/null 2>&1
    same_counts_as_etcdctl tuesday
    for day in monday tuesday; do gzip -9n <$day.db >"$RECORD/$day.db.gz" && cp $day.json "$RECORD"; done
    cp encryption.yaml "$RECORD/two-keys.yaml" && cp shop.yaml "$RECORD/monday-shop.yaml"
    etcdctl del /registry/secrets/keep/old >/dev/null
    encrypt key2 key1 key0
  fi
  restores
  return $failed
}

# A cluster has a home directory and a /tmp of its own.
work=$(mktemp -d -p /var/tmp)
trap 'chmod -R u+w "$work"; rm -r "$work"' EXIT
module=$(cd kube && go list -m -f '{{.Dir}}' k8s.io/kubernetes)
cp -r snapshots/shop.yaml "$module/test/e2e/testing-manifests" "$module/cluster/addons" "$work"
[ -n "${ETCDSCOPE-}" ] || (cd ../.. && cargo build --release -p etcdscope-cli)
cp "${ETCDSCOPE:-../../target/release/etcdscope}" "$work/etcdscope"
[ $# -gt 0 ] || set -- shop workloads addons
status=0
for cluster; do
  echo "== $cluster"
  go run ./cmd/playground -nodes 1 -controllers \
    -c "work=$work ETCDSCOPE=$work/etcdscope RECORD='${RECORD-}'; $(declare -f); check $cluster" || status=1
done
exit $status
