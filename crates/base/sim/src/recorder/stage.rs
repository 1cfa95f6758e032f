//! The stages of the one path, in order.

use core::fmt;

/// A stage: one module of the path that a request passes. The first 22 lead down to the disk, the others back up.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, serde::Serialize, serde::Deserialize)]
pub enum Stage {
    /// A client makes the request.
    Kubectl,
    /// The API server reads it off the connection.
    Http,
    /// Who asks?
    Authn,
    /// Is he allowed to?
    Authz,
    /// The body becomes an object of the request's version.
    Decode,
    /// What was left out gets the version's default.
    Default,
    /// Admission plugins change the object.
    Mutate,
    /// The resource sets what is the server's: uid, generation, status.
    Strategy,
    /// Is every field as it has to be?
    Validate,
    /// Admission plugins accept or refuse the object.
    Admit,
    /// The object gets its key, and an update its precondition.
    Storage,
    /// The object takes the version in which it is stored.
    Convert,
    /// The object becomes bytes.
    Codec,
    /// The bytes are encrypted, if their resource is.
    Transformer,
    /// The API server sends etcd a transaction.
    ClientTxn,
    /// The member makes a Raft entry of it and gives it to the leader.
    Propose,
    /// A member writes the entry to its log.
    Append,
    /// A majority has written it.
    Quorum,
    /// A member knows that.
    Commit,
    /// A member runs the transaction.
    Apply,
    /// The store gets a new revision.
    Mvcc,
    /// The revision's rows reach the backend's file.
    DbPage,
    /// etcd answers the API server.
    TxnResponse,
    /// The API server answers the client.
    Answer,
    /// etcd tells the API server's watch of the change.
    EtcdWatch,
    /// The API server decodes the event.
    Reflector,
    /// The event enters the ring and the store of the cache.
    WatchCache,
    /// A client that watches is sent the event.
    Watcher,
}

impl Stage {
    /// Every stage in the order of the path.
    pub const ALL: [Stage; 28] = [
        Stage::Kubectl,
        Stage::Http,
        Stage::Authn,
        Stage::Authz,
        Stage::Decode,
        Stage::Default,
        Stage::Mutate,
        Stage::Strategy,
        Stage::Validate,
        Stage::Admit,
        Stage::Storage,
        Stage::Convert,
        Stage::Codec,
        Stage::Transformer,
        Stage::ClientTxn,
        Stage::Propose,
        Stage::Append,
        Stage::Quorum,
        Stage::Commit,
        Stage::Apply,
        Stage::Mvcc,
        Stage::DbPage,
        Stage::TxnResponse,
        Stage::Answer,
        Stage::EtcdWatch,
        Stage::Reflector,
        Stage::WatchCache,
        Stage::Watcher,
    ];

    /// The stage's name as the page and the trace print it. It is never translated.
    pub fn name(self) -> &'static str {
        match self {
            Stage::Kubectl => "kubectl",
            Stage::Http => "HTTP",
            Stage::Authn => "authn",
            Stage::Authz => "authz",
            Stage::Decode => "decode",
            Stage::Default => "default",
            Stage::Mutate => "mutate",
            Stage::Strategy => "strategy",
            Stage::Validate => "validate",
            Stage::Admit => "admit",
            Stage::Storage => "storage",
            Stage::Convert => "convert",
            Stage::Codec => "codec",
            Stage::Transformer => "transformer",
            Stage::ClientTxn => "client txn",
            Stage::Propose => "propose",
            Stage::Append => "append",
            Stage::Quorum => "quorum",
            Stage::Commit => "commit",
            Stage::Apply => "apply",
            Stage::Mvcc => "mvcc",
            Stage::DbPage => "db page",
            Stage::TxnResponse => "txn response",
            Stage::Answer => "answer",
            Stage::EtcdWatch => "etcd watch",
            Stage::Reflector => "reflector",
            Stage::WatchCache => "watch cache",
            Stage::Watcher => "client watcher",
        }
    }
}

impl fmt::Display for Stage {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}
