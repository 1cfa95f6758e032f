#!/usr/bin/env bash
# Builds the upstream programs from their released modules into a cache outside the tree. Takes 20 minutes on two
# cores when cold; existing binaries are skipped. `build.sh etcd` builds only the etcd part.
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
bin=${ORACLE_CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/etcdscope/oracle}/bin
mkdir -p "$bin"
export GOTOOLCHAIN=local GOFLAGS=-mod=mod

# Without -trimpath stack traces, which scripts record, would name the machine that built them.
build() { # directory, program, package, linker flags
  [ -x "$bin/$2" ] && return
  echo "building $2" >&2
  (cd "$here/$1" && nice -n 10 go build -trimpath -ldflags "-s -w ${4-}" -o "$bin/.$2" "$3" && mv "$bin/.$2" "$bin/$2")
}

build etcd etcd go.etcd.io/etcd/server/v3
build etcd etcdctl go.etcd.io/etcd/etcdctl/v3
build etcd etcdutl go.etcd.io/etcd/etcdutl/v3
[ "${1-}" = etcd ] && exit
version=
for kv in gitVersion=v1.37.3 gitMajor=1 gitMinor=37 gitTreeState=clean; do
  version="$version -X k8s.io/component-base/version.$kv -X k8s.io/client-go/pkg/version.$kv"
done
for program in kube-apiserver kube-controller-manager kube-scheduler kubectl kubemark; do
  build kube "$program" "k8s.io/kubernetes/cmd/$program" "$version"
done
build kube kms-plugin ./kmsplugin
if [ -d "$here/kube/inproc" ]; then
  (cd "$here/kube" && nice -n 10 go build -trimpath -o "$bin/inproc" ./inproc)
fi
