# Generated requests, sent to upstream's servers and to `etcdscope serve`. kube/differential/README.md has the details.

main() {
  use_upstream_programs
  go -C kube build -trimpath -ldflags '-s -w' -o "$oracle/bin/stubs" ./stubs
  go -C kube test -c -vet=off -trimpath -ldflags '-s -w' -o "$oracle/bin/differential.test" ./differential
  use_etcdscope
  if [ -n "${DIFFERENTIAL-}" ]; then
    local flags
    read -ra flags <<< "$DIFFERENTIAL"
    differential.test -etcdscope "$ETCDSCOPE" "${flags[@]}"
    return
  fi
  echo "$suite: upstream against itself"
  differential.test -requests 6000
  echo "$suite: upstream against etcdscope"
  differential.test -etcdscope "$ETCDSCOPE" -requests 50000 -counts ../golden/suites/differential.tsv
}
