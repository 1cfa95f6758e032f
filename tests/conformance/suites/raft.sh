# etcd-io/raft's interaction transcripts, on our Raft.

main() {
  download etcd go.etcd.io/raft/v3
  run_rust_test raft "$dir/testdata" -p etcdscope-raft --test transcripts matches_upstream_testdata
}
