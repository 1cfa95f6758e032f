//! Where a learner can read the code of each stage.

use sim::SpanRecord;
use trace::{Attribute, Attributes, PatchType, Stage, StorageOp, StrategyStep, find};

/// Returns the file that ran a stage with these attributes, from the root of the repository. `spans` are those of the
/// whole request.
pub fn source_file(spans: &[SpanRecord], stage: Stage, attributes: &Attributes) -> String {
    let grpc = spans.iter().find_map(|span| span.stage) == Some(Stage::Etcdctl);
    let info = || spans.iter().find_map(|span| find!(span.attributes, Attribute::Http(info) => info));
    let verb = || info().map(|info| info.verb.as_str());
    let is_stream = || info().is_some_and(|info| ["log", "exec"].contains(&info.subresource.as_str()));
    let succeeded = find!(attributes, Attribute::Response { code: ..300, .. } => ()).is_some();
    let module = match stage {
        Stage::Kubectl => "terminal/kubectl/src/http",
        Stage::Etcdctl => "etcd/client/src/traced_call",
        Stage::Http => "kubernetes/apiserver/src/server/handler_chain",
        Stage::Authn => "kubernetes/apiserver/src/authentication/mod",
        Stage::Authz => "kubernetes/apiserver/src/authorization/mod",
        Stage::Route => "kubernetes/storage/src/delegator",
        Stage::CacheWait => "kubernetes/storage/src/cacher/mod",
        Stage::CacheRead => match verb() {
            Some("list" | "deletecollection") => "kubernetes/storage/src/cacher/list",
            Some("watch") => "kubernetes/storage/src/cacher/watcher",
            _ => "kubernetes/storage/src/cacher/mod",
        },
        Stage::ReadIndex => "etcd/raft/src/raft/read_index",
        Stage::Range => "etcd/mvcc/src/store",
        Stage::Decrypt => "kubernetes/encryption/src/decrypt",
        Stage::Deserialize => "kubernetes/storage/src/etcd3/decode",
        Stage::Decode => match find!(attributes, Attribute::Patch(patch) => patch) {
            Some(PatchType::Apply) => "kubernetes/apiserver/src/endpoints/handlers/apply",
            Some(_) => "kubernetes/apiserver/src/endpoints/handlers/patch",
            None => "kubernetes/apiserver/src/endpoints/handlers/decode",
        },
        Stage::Default => "kubernetes/api/src/defaults/mod",
        Stage::Mutate | Stage::Admit => "kubernetes/apiserver/src/admission/chain",
        Stage::Strategy => match find!(attributes, Attribute::Strategy(step) => step) {
            Some(StrategyStep::Delete { .. }) => "kubernetes/apiserver/src/registry/delete",
            // Only a write to an existing object has attempts.
            _ if find!(attributes, Attribute::Attempt(_) => ()).is_some() => {
                "kubernetes/apiserver/src/registry/update"
            }
            _ => "kubernetes/apiserver/src/registry/create",
        },
        Stage::Validate => "kubernetes/apiserver/src/registry/strategy",
        Stage::Storage => match find!(attributes, Attribute::Storage(operation) => operation) {
            Some(StorageOp::Create { .. }) => "kubernetes/storage/src/etcd3/create",
            Some(StorageOp::GuaranteedUpdate { .. }) => "kubernetes/storage/src/etcd3/guaranteed_update",
            Some(StorageOp::Delete { .. }) => "kubernetes/storage/src/etcd3/delete",
            _ => "kubernetes/storage/src/etcd3/mod",
        },
        Stage::Convert | Stage::Codec => "kubernetes/storage/src/etcd3/encode",
        Stage::Transformer => "kubernetes/encryption/src/transformer",
        Stage::ClientTxn => "kubernetes/storage/src/etcd3/txn",
        Stage::Propose => "etcd/server/src/member/propose",
        Stage::Append => "etcd/server/src/member/raft_loop",
        Stage::Quorum => "etcd/raft/src/raft/leader",
        Stage::Commit => "etcd/raft/src/log",
        Stage::Apply => "etcd/server/src/member/apply",
        Stage::Mvcc => "etcd/mvcc/src/txn",
        Stage::DbPage => "etcd/bolt/src/transaction",
        Stage::TxnResponse => "etcd/server/src/api/mod",
        Stage::Response if grpc => "etcd/client/src/traced_call",
        Stage::Response if succeeded && verb() == Some("watch") => {
            "kubernetes/apiserver/src/endpoints/handlers/watch"
        }
        Stage::Response if succeeded && is_stream() => {
            "kubernetes/apiserver/src/endpoints/handlers/pod_streams"
        }
        Stage::Response => "kubernetes/apiserver/src/endpoints/response",
        Stage::EtcdWatch => "etcd/mvcc/src/watch/mod",
        Stage::Reflector => "kubernetes/storage/src/cacher/reflector",
        Stage::WatchCache => "kubernetes/storage/src/cacher/ring_buffer",
        Stage::Watcher => "kubernetes/apiserver/src/endpoints/handlers/watch",
    };
    format!("crates/{module}.rs")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn file(stage: Stage, attributes: &[Attribute]) -> String {
        source_file(&[], stage, &Attributes(attributes.to_vec()))
    }

    #[test]
    fn every_file_exists() {
        let crates = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
        let literals =
            include_str!("stage_source.rs").split('"').filter(|text| text.contains(concat!("/", "src/")));
        let missing: Vec<_> =
            literals.clone().filter(|module| !crates.join(format!("{module}.rs")).is_file()).collect();
        assert_eq!(missing, [""; 0]);
        assert!(literals.count() >= Stage::ALL.len());
    }

    #[test]
    fn the_operation_selects_the_file() {
        let delete = Attribute::Strategy(StrategyStep::Delete { finalizers: vec![], grace_seconds: None });
        assert!(file(Stage::Strategy, &[]).ends_with("registry/create.rs"));
        assert!(file(Stage::Strategy, &[Attribute::Attempt(1)]).ends_with("registry/update.rs"));
        assert!(file(Stage::Strategy, &[Attribute::Attempt(1), delete]).ends_with("registry/delete.rs"));
        assert!(file(Stage::Decode, &[Attribute::Patch(PatchType::Apply)]).ends_with("handlers/apply.rs"));
    }
}
