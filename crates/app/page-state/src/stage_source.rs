//! Where a learner can read the code of each stage.

use trace::Stage;

/// Returns the file that implements a stage, from the root of the repository. Several files are written as in a
/// shell: `{create,update}.rs`. `grpc` says that the client called etcd directly.
pub fn source_file(stage: Stage, grpc: bool) -> String {
    let module = match stage {
        Stage::Kubectl => "terminal/kubectl/src/http",
        Stage::Etcdctl => "etcd/client/src/traced_call",
        Stage::Http => "kubernetes/apiserver/src/server/handler_chain",
        Stage::Authn => "kubernetes/apiserver/src/authentication/mod",
        Stage::Authz => "kubernetes/apiserver/src/authorization/mod",
        Stage::Route => "kubernetes/storage/src/delegator",
        Stage::CacheWait => "kubernetes/storage/src/cacher/mod",
        Stage::CacheRead => "kubernetes/storage/src/cacher/{mod,list,watcher}",
        Stage::ReadIndex => "etcd/raft/src/raft/read_index",
        Stage::Range => "etcd/mvcc/src/store",
        Stage::Decrypt => "kubernetes/encryption/src/decrypt",
        Stage::Deserialize => "kubernetes/storage/src/etcd3/decode",
        Stage::Decode => "kubernetes/apiserver/src/endpoints/handlers/{decode,patch,apply}",
        Stage::Default => "kubernetes/api/src/defaults/mod",
        Stage::Mutate | Stage::Admit => "kubernetes/apiserver/src/admission/chain",
        Stage::Strategy => "kubernetes/apiserver/src/registry/{create,update,delete}",
        Stage::Validate => "kubernetes/apiserver/src/registry/strategy",
        Stage::Storage => "kubernetes/storage/src/etcd3/{create,guaranteed_update,delete}",
        Stage::Convert | Stage::Codec => "kubernetes/storage/src/etcd3/encode",
        Stage::Transformer => "kubernetes/encryption/src/transformer",
        Stage::ClientTxn => "kubernetes/storage/src/etcd3/txn",
        Stage::Propose => "etcd/server/src/member/propose",
        Stage::Append => "etcd/server/src/member/raft_loop",
        Stage::Quorum => "etcd/raft/src/raft/leader",
        Stage::Commit => "etcd/raft/src/log",
        Stage::Apply => "etcd/server/src/member/apply",
        Stage::Mvcc => "etcd/mvcc/src/{txn,write_txn}",
        Stage::DbPage => "etcd/bolt/src/transaction",
        Stage::TxnResponse => "etcd/server/src/api/mod",
        Stage::Response if grpc => "etcd/client/src/traced_call",
        Stage::Response => "kubernetes/apiserver/src/endpoints/response",
        Stage::EtcdWatch => "etcd/mvcc/src/watch/mod",
        Stage::Reflector => "kubernetes/storage/src/cacher/reflector",
        Stage::WatchCache => "kubernetes/storage/src/cacher/ring_buffer",
        Stage::Watcher => "kubernetes/apiserver/src/endpoints/handlers/watch",
    };
    format!("crates/{module}.rs")
}

#[test]
fn every_file_exists() {
    let root = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("../../..");
    for source in Stage::ALL.iter().flat_map(|stage| [false, true].map(|grpc| source_file(*stage, grpc))) {
        let (directory, names) = source.trim_end_matches(".rs").rsplit_once('/').unwrap();
        for name in names.trim_matches(['{', '}']).split(',') {
            assert!(root.join(format!("{directory}/{name}.rs")).is_file(), "{source}");
        }
    }
}
