#!/bin/bash
# Regenerates the certificates and keys in this directory with OpenSSL 3. They are test data, not secrets.
# The CAs' private keys are discarded, so every run replaces all files.
set -euo pipefail
out=$(cd "$(dirname "$0")" && pwd)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"

# The simulation starts on 2026-01-01.
start=20250101000000Z
end=21250101000000Z

cat >ca.cnf <<END
[ca]
default_ca = default
[default]
database = index.txt
new_certs_dir = .
rand_serial = yes
unique_subject = no
default_md = sha256
policy = policy
[policy]
organizationName = optional
commonName = optional
END
touch index.txt

# sign NAME SUBJECT EXTENSIONS OPTION...: creates NAME.crt, and NAME.key unless it exists.
sign() {
    local name=$1 subject=$2 extensions=$3
    shift 3
    [ -e "$name.key" ] || openssl genrsa -traditional -out "$name.key" 2048
    openssl req -new -key "$name.key" -subj "$subject" -out "$name.csr"
    openssl ca -batch -notext -config ca.cnf -extfile <(printf '%b\n' "$extensions") -startdate $start -enddate $end \
        -in "$name.csr" -out "$name.crt" "$@" 2>log || { cat log >&2; exit 1; }
}

# authority NAME COMMON_NAME
authority() {
    local extensions='keyUsage=critical,digitalSignature,keyEncipherment,keyCertSign\nbasicConstraints=critical,CA:TRUE'
    sign "$1" "/CN=$2" "$extensions\nsubjectAltName=DNS:$2" -selfsign -keyfile "$1.key"
}

# issue CA NAME SUBJECT USAGES [SUBJECT_ALT_NAMES]
issue() {
    local extensions="keyUsage=critical,digitalSignature,keyEncipherment\nextendedKeyUsage=$4\nbasicConstraints=critical,CA:FALSE"
    sign "$2" "$3" "$extensions${5:+\nsubjectAltName=$5}" -cert "$1.crt" -keyfile "$1.key"
}

# Subjects and usages are those of kubeadm.
authority ca etcd-ca
# The members share a file system, so one pair of certificates names all five and a replacement.
names=DNS:localhost,IP:::1
for n in 1 2 3 4 5 6; do
    names+=",DNS:m$n,DNS:etcd$n,IP:127.0.0.$n,IP:192.168.0.$((9 + n)),IP:192.168.0.$((19 + n))"
done
issue ca server /CN=etcd-server serverAuth,clientAuth "$names"
issue ca peer /CN=etcd-peer serverAuth,clientAuth "$names"
issue ca healthcheck-client /CN=kube-etcd-healthcheck-client clientAuth
issue ca apiserver-etcd-client /CN=kube-apiserver-etcd-client clientAuth

authority front-proxy-ca front-proxy-ca
issue front-proxy-ca front-proxy-client /CN=front-proxy-client clientAuth

# Two faulty variants of server.crt, with the same key.
cp server.key server-only.key
issue ca server-only /CN=etcd-server serverAuth "$names"
cp server.key expired.key
start=20240101000000Z end=20250101000000Z issue ca expired /CN=etcd-server serverAuth,clientAuth "$names"

rm ca.key front-proxy-ca.key server-only.key expired.key
install -m 644 ./*.crt ./*.key "$out"
