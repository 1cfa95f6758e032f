# A real kube-apiserver on our three members. The cases run in order, and build on each other.

configmaps=/api/v1/namespaces/default/configmaps
key=/registry/configmaps/default/a

start_apiserver() {
  local port=$((20000 + RANDOM % 2000)) token
  while (: < "/dev/tcp/127.0.0.1/$port") 2> /dev/null; do ((++port)); done
  token=$(openssl rand -hex 16)
  (umask 077; echo "$token,admin,admin,system:masters" > tokens.csv)
  openssl genrsa -out sa.key 2048
  kube-apiserver --etcd-servers "$ETCDCTL_ENDPOINTS" --etcd-compaction-interval 10s "$@" \
    --bind-address 127.0.0.1 --secure-port "$port" --advertise-address 192.168.0.10 --cert-dir certs \
    --token-auth-file tokens.csv --authorization-mode RBAC --service-cluster-ip-range 10.96.0.0/12 \
    --service-account-issuer https://kubernetes.default.svc --service-account-key-file sa.key \
    --service-account-signing-key-file sa.key &> kube-apiserver.log &
  apiserver=$!
  export KUBECONFIG=$PWD/kubeconfig KUBECACHEDIR=$PWD/cache
  kubectl config set-cluster real --server "https://127.0.0.1:$port" --insecure-skip-tls-verify
  kubectl config set-credentials admin --token "$token"
  kubectl config set-context real --cluster real --user admin
  kubectl config use-context real
}

# Applies ConfigMap a with the value $1, and prints its resourceVersion.
apply() {
  printf '{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"a"},"data":{"v":"%s"}}' "$1" |
    kubectl apply -f - -o 'jsonpath={.metadata.resourceVersion}'
}

watch_from() { kubectl get --raw "$configmaps?watch=true&resourceVersion=$1" > events & }

events() { jq -rs 'map(.type + " " + .object.data.v) | join(", ")' events; }

term() { etcdctl endpoint status -w json | jq 'map(.Status.raftTerm) | max'; }

distinct_hashes() { etcdctl endpoint hashkv -w json | jq -c 'map(.HashKV.hash) | [length, (unique | length)]'; }

test_start() {
  eventually prints ok kubectl get --raw /readyz
  eventually prints /registry/namespaces/default etcdctl get /registry/namespaces/default --keys-only
}

test_apply() {
  created=$(apply 1)
  modified=$(apply 2)
  etcdctl get "$key" -w json |
    prints "[$created,$modified,2]" jq -c '.kvs[0] | [.create_revision, .mod_revision, .version]'
}

test_watch() {
  watch_from "$(apply 3)"
  apply 4
  kubectl delete configmap a
  apply 5
  eventually prints 'MODIFIED 4, DELETED 4, ADDED 5' events
}

test_compaction() {
  old=$(apply 6)
  apply 7
  eventually fails_with 'required revision has been compacted' etcdctl get "$key" --rev "$old"
  eventually fails_with '(Expired)' kubectl get --raw "$configmaps?resourceVersion=$old&resourceVersionMatch=Exact"
  prints 7 kubectl get configmap a -o 'jsonpath={.data.v}'
}

# A watch that is open during the crash must receive every write once.
test_leader_crash() {
  watch_from "$(apply 8)"
  apply 9
  eventually prints 'MODIFIED 9' events
  before=$(term)
  leader=$(etcdctl endpoint status -w json | jq 'map(.Status | .leader == .header.member_id) | index(true) + 1')
  "$crash" "$leader"
  eventually eval '(($(term) > before))'
  eventually apply 10
  eventually prints 'MODIFIED 9, MODIFIED 10' events
  eventually prints '[3,1]' distinct_hashes
}

# Runs the cases. The arguments are further flags for kube-apiserver.
run_cases() {
  cd "$logs"
  start_apiserver "$@" > /dev/null
  for name in start apply watch compaction 'leader crash'; do check "$name" "test_${name// /_}"; done
  kill "$apiserver"
  wait "$apiserver"
}

# Kills member number $1, and starts it again. The sandbox has its own process IDs.
crash_upstream() {
  pid=$(pgrep -f "etcd --name m$1")
  mapfile -d '' command < "/proc/$pid/cmdline"
  kill -9 "$pid"
  sleep 3
  setsid -f "${command[@]}" &> restarted.log
}

# The same in the simulated shell, where only the static Pods of the kubeadm profile can be killed.
crash_simulated() { echo "kill -9 \$(pgrep -f name=m$1)" >&"$terminal"; }

upstream() { in_playground 'crash=crash_upstream run_cases' -world etcd -members 3; }

simulated() {
  serve "$logs/cluster" --world etcd --members 3 --profile kubeadm
  ETCDCTL_ENDPOINTS=$(head -1 "$served/output" | jq -r '.members | join(",")')
  crash=crash_simulated run_cases \
    --etcd-cafile "$ETCDCTL_CACERT" --etcd-certfile "$ETCDCTL_CERT" --etcd-keyfile "$ETCDCTL_KEY"
  stop_serving
  "$ETCDSCOPE" replay "$served/recording" >&2
}

main() {
  use_upstream_programs
  compare "kube-apiserver $(go -C kube list -m -f '{{.Version}}' k8s.io/kubernetes)"
}
