#!/usr/bin/env bash
# Builds the tests of k8s.io/apiserver/pkg/storage/etcd3, with our RunEtcd, as bin/storage.test in the oracle cache $1.
# The module is copied because Go's -overlay cannot replace files in the module cache.
set -euo pipefail
cd "$(dirname "$0")/.."
copy=$1/storage
rm -rf "$copy"
mkdir "$copy"
go mod download k8s.io/apiserver
cp -r --no-preserve=mode "$(go list -m -f '{{.Dir}}' k8s.io/apiserver)" "$copy/apiserver"
testserver=$copy/apiserver/pkg/storage/etcd3/testserver
sed -i 's/^func RunEtcd(/func runEmbeddedEtcd(/' "$testserver/test_server.go"
grep -v "^//go:build" storage/run_etcd.go > "$testserver/run_etcd.go"
cp go.mod go.sum "$copy"
go mod edit -replace "k8s.io/apiserver=$copy/apiserver" "$copy/go.mod"
go test -c -mod=mod -modfile "$copy/go.mod" -vet=off -trimpath -ldflags '-s -w' \
  -o "$1/bin/storage.test" k8s.io/apiserver/pkg/storage/etcd3
