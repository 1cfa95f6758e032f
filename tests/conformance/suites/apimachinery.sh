# Kubernetes' sig-api-machinery conformance tests, on our API server and controllers.

# One test waits until a continue token has been compacted.
apiserver_flags=--etcd-compaction-interval=1m

# Prints the names of the selected tests. The others run a webhook or an API server in a container.
list_tests() {
  e2e.test --kubeconfig /dev/null --provider skeleton --ginkgo.dry-run --ginkgo.json-report "$tmp/list.json" \
    --ginkgo.focus '\[sig-api-machinery\].*\[Conformance\]' \
    --ginkgo.skip 'AdmissionWebhook|CustomResourceConversionWebhook|CustomResourceFieldSelectors|Aggregator Should' \
    > /dev/null
  jq -r '.[].SpecReports[] | select(.LeafNodeType == "It" and .State == "passed")
    | .ContainerHierarchyTexts + [.LeafNodeText] | join(" ")
    | ltrimstr("[sig-api-machinery] ") | sub(" \\[Conformance\\]"; "")' "$tmp/list.json" | LC_ALL=C sort
}

# One test waits for the quota controller's resync, which takes up to five minutes.
run_test() {
  local text=${1%% \[S[el]*} # The labels [Serial] and [Slow] follow [Conformance].
  e2e.test --kubeconfig "${KUBECONFIG:-$HOME/.kube/config}" --provider skeleton --ginkgo.v --ginkgo.no-color \
    --ginkgo.timeout 7m --ginkgo.focus "\\Q[sig-api-machinery] $text [Conformance]\\E"
  grep -q '^SUCCESS! -- 1 Passed' log # A skipped test also exits with 0.
}

run_on_shared_cluster() {
  grep -vF '[Serial]' "$tmp/tests" | check_each 6 run_test
  grep -F '[Serial]' "$tmp/tests" | check_each 1 run_test
}

# A cluster for each test gives each failure a recording of its own, and lets serial tests run in parallel.
run_on_own_cluster() {
  serve "$PWD/cluster" --members 1 --apiserver-flags "$apiserver_flags"
  run_test "$1"
  stop_serving
}

upstream() { in_playground run_on_shared_cluster -nodes 1 -controllers -apiserver-flags "$apiserver_flags"; }

simulated() { check_each "${JOBS:-8}" run_on_own_cluster < "$tmp/tests"; }

main() {
  use_upstream_programs
  if outdated e2e.test kube/go.mod kube/e2e; then
    go -C kube test -c -vet=off -trimpath -ldflags '-s -w' -o "$oracle/bin/e2e.test" ./e2e
  fi
  list_tests > "$tmp/tests"
  compare "$(go -C kube list -m k8s.io/kubernetes)"
}
