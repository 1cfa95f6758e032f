# Real kubectl, etcdctl and Helm on a served cluster. The cases run in order, and build on each other.

configmap() { printf '{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"%s"},"data":{"v":"%s"}}\n' "$@"; }

values() { kubectl get configmap "$@" -o 'jsonpath={..data.v}'; }

kubectl_apply() {
  configmap a 1 | prints 'configmap/a created' kubectl apply -f -
  configmap a 2 | prints 'configmap/a configured' kubectl apply -f -
  configmap a 2 | prints 'configmap/a unchanged' kubectl apply -f -
  configmap a 3 | jq '.typo = 1' | fails_with 'unknown field "typo"' kubectl apply -f -
  prints 2 values a
}

kubectl_server_side() {
  configmap b 1 | prints 'configmap/b serverside-applied' kubectl apply --server-side -f -
  kubectl patch configmap b -p '{"data":{"v":"2"}}'
  configmap b 3 | fails_with 'conflict with "kubectl-patch"' kubectl apply --server-side -f -
  prints 2 values b
}

kubectl_diff() {
  configmap a 2 | prints '' kubectl diff -f -
  configmap a 3 | fails_with $'-  v: "2"\n+  v: "3"' kubectl diff -f -
  prints 2 values a
}

kubectl_watch() {
  kubectl create configmap w
  kubectl get configmap w -w > rows &
  eventually grep -q '^w ' rows
  kubectl patch configmap w -p '{"data":{"v":"1"}}'
  eventually prints $'NAME DATA\nw 0\nw 1' awk '{ print $1, $2 }' rows
}

kubectl_explain() { kubectl explain deployment.spec.replicas | prints 'FIELD: replicas <integer>' grep ^FIELD; }

kubectl_list() {
  configmap c 1 d 2 | jq -s '{apiVersion: "v1", kind: "List", items: .}' > list.json
  prints $'configmap/c created\nconfigmap/d created' kubectl apply -f list.json
  prints '1 2' values c d
}

etcdctl_put() { prints OK etcdctl put /k 1; }

etcdctl_get() {
  prints $'/k\n1' etcdctl get /k
  prints /registry/namespaces/default etcdctl get /registry/namespaces/d --prefix --keys-only
}

etcdctl_txn() {
  printf 'value("/k") = "1"\n\nput /k 2\n\nget /k\n\n' > txn
  prints $'SUCCESS\n\nOK' etcdctl txn < txn
  prints $'FAILURE\n\n/k\n2' etcdctl txn < txn
}

etcdctl_watch() {
  revision=$(etcdctl put /w 1 -w json | jq .header.revision)
  etcdctl watch /w --rev "$revision" > events &
  eventually prints $'PUT\n/w\n1' cat events
  etcdctl del /w
  eventually prints $'PUT\n/w\n1\nDELETE\n/w' cat events
}

etcdctl_keep_alive() {
  lease=$(etcdctl lease grant 6 | cut -d' ' -f2)
  etcdctl lease keep-alive "$lease" > renewals &
  etcdctl put /leased 1 --lease "$lease"
  sleep 10
  prints $'/leased\n1' etcdctl get /leased
  prints "lease $lease keepalived with TTL(6)" uniq renewals
  stop_jobs
  eventually prints '' etcdctl get /leased
}

etcdctl_snapshot() {
  before=$(etcdctl put /s 1 -w json | jq .header.revision)
  etcdctl snapshot save snapshot.db
  after=$(etcdctl put /s 2 -w json | jq .header.revision)
  etcdutl snapshot status snapshot.db -w json | prints true jq "$before <= .revision and .revision < $after"
  etcdutl snapshot restore snapshot.db --data-dir restored # Verifies the checksum.
  rm -r restored
}

# Fails unless the release's revisions have the statuses $1 and $2 of its Pods become ready.
release_is() {
  helm history web -o json | prints "$1" jq -r 'map(.status) | join(" ")'
  eventually prints "$2" kubectl get deployment web -o 'jsonpath={.status.readyReplicas}'
}

helm_install() {
  helm create "$logs/web"
  # Upstream's hollow kubelet runs probes, but no containers that could respond to them.
  printf 'livenessProbe: null\nreadinessProbe: null\n' >> "$logs/web/values.yaml"
  helm install web "$logs/web"
  release_is deployed 1
}

helm_upgrade() {
  helm upgrade web "$logs/web" --set replicaCount=2
  release_is 'superseded deployed' 2
}

helm_rollback() {
  helm rollback web 1
  release_is 'superseded superseded deployed' 1
}

helm_uninstall() {
  prints 'release "web" uninstalled' helm uninstall web
  eventually prints service/kubernetes kubectl get deployments,replicasets,pods,secrets,services -o name
}

run_cases() {
  check 'kubectl apply' kubectl_apply
  check 'kubectl apply --server-side' kubectl_server_side
  check 'kubectl diff' kubectl_diff
  check 'kubectl get -w' kubectl_watch
  check 'kubectl explain' kubectl_explain
  check 'kubectl apply of a List' kubectl_list
  check 'etcdctl put' etcdctl_put
  check 'etcdctl get' etcdctl_get
  check 'etcdctl txn' etcdctl_txn
  check 'etcdctl watch' etcdctl_watch
  check 'etcdctl lease keep-alive' etcdctl_keep_alive
  check 'etcdctl snapshot save' etcdctl_snapshot
  for command in install upgrade rollback uninstall; do check "helm $command" "helm_$command"; done
}

upstream() { in_playground run_cases -nodes 1 -controllers; }

simulated() {
  serve "$logs/cluster"
  run_cases
  stop_serving
  "$ETCDSCOPE" replay "$served/recording" >&2
}

main() {
  use_upstream_programs
  PATH+=:$oracle/helm/bin
  if ! command -v helm > /dev/null; then
    command -v micromamba > /dev/null || { echo "clients: install helm or micromamba" >&2; return 1; }
    micromamba create --quiet --yes --prefix "$oracle/helm" --channel conda-forge kubernetes-helm=4.2.0
  fi
  install -D "$(command -v helm)" "$tmp/bin/helm" # The sandbox hides the home directory.
  unset "${!HELM_@}" KUBECTL_EXTERNAL_DIFF # HELM_KUBEAPISERVER would select another cluster.
  kubectl=$(go -C kube list -m -f '{{.Version}}' k8s.io/kubernetes)
  etcdctl=$(go -C etcd list -m -f '{{.Version}}' go.etcd.io/etcd/etcdctl/v3)
  compare "kubectl $kubectl, etcdctl $etcdctl, Helm $(helm version --template '{{.Version}}')"
}
