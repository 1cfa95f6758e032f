# The tests of k8s.io/apiserver/pkg/storage/etcd3, on our etcd. Each has its own process, so a timeout fails only one.

run_test() {
  ETCDSCOPE=$program RECORDINGS=$PWD storage.test -test.v -test.timeout 10m -test.run "^$1\$"
  grep -q "^--- PASS: $1 " log # A skipped test also exits with 0.
  [ -e recording-1 ] || echo "starts no etcd" > detail
}

run_tests() { storage.test -test.list '^Test' | check_each "${JOBS:-3}" run_test; }

upstream() { program='' run_tests; }

simulated() { program=$ETCDSCOPE run_tests; }

main() {
  use_upstream_programs
  if outdated storage.test kube/go.mod kube/storage; then kube/storage/build.sh "$oracle"; fi
  compare "$(go -C kube list -m -f '{{.Path}} {{.Version}}' k8s.io/apiserver)"
}
