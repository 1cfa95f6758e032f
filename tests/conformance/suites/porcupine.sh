# Porcupine's Jepsen histories of etcd, on our linearizability checker.

main() {
  download . github.com/anishathalye/porcupine
  # Porcupine's tests state a verdict for each history, and running them shows that its checker returns it.
  go test -run '^TestEtcdJepsen' github.com/anishathalye/porcupine
  awk -F '[(), ]+' '$1 == "\tcheckJepsen" {
    printf "etcd_%03d.log\t%s\n", $3, $4 == "true" ? "linearizable" : "not linearizable"
  }' "$dir/porcupine_test.go" > "$tmp/expected"
  # Every history that is not empty must have a verdict.
  diff <(cut -f1 "$tmp/expected") <(find "$dir/test_data/jepsen" -type f -size +0 -printf '%f\n' | sort)
  SUITE_EXPECTED=$tmp/expected \
    run_rust_test porcupine "$dir/test_data/jepsen" -p etcdscope-checker --test all matches_porcupine
}
