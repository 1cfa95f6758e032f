//! The stations of the one path, in order.

use core::fmt;

/// A station: one module of the path that a request passes. The first 22 lead down to the disk, the others back up.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, serde::Serialize, serde::Deserialize)]
pub enum Station {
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

impl Station {
    /// Every station in the order of the path.
    pub const ALL: [Station; 28] = [
        Station::Kubectl,
        Station::Http,
        Station::Authn,
        Station::Authz,
        Station::Decode,
        Station::Default,
        Station::Mutate,
        Station::Strategy,
        Station::Validate,
        Station::Admit,
        Station::Storage,
        Station::Convert,
        Station::Codec,
        Station::Transformer,
        Station::ClientTxn,
        Station::Propose,
        Station::Append,
        Station::Quorum,
        Station::Commit,
        Station::Apply,
        Station::Mvcc,
        Station::DbPage,
        Station::TxnResponse,
        Station::Answer,
        Station::EtcdWatch,
        Station::Reflector,
        Station::WatchCache,
        Station::Watcher,
    ];

    /// The station's name as the page and the trace print it. It is never translated.
    pub fn name(self) -> &'static str {
        match self {
            Station::Kubectl => "kubectl",
            Station::Http => "HTTP",
            Station::Authn => "authn",
            Station::Authz => "authz",
            Station::Decode => "decode",
            Station::Default => "default",
            Station::Mutate => "mutate",
            Station::Strategy => "strategy",
            Station::Validate => "validate",
            Station::Admit => "admit",
            Station::Storage => "storage",
            Station::Convert => "convert",
            Station::Codec => "codec",
            Station::Transformer => "transformer",
            Station::ClientTxn => "client txn",
            Station::Propose => "propose",
            Station::Append => "append",
            Station::Quorum => "quorum",
            Station::Commit => "commit",
            Station::Apply => "apply",
            Station::Mvcc => "mvcc",
            Station::DbPage => "db page",
            Station::TxnResponse => "txn response",
            Station::Answer => "answer",
            Station::EtcdWatch => "etcd watch",
            Station::Reflector => "reflector",
            Station::WatchCache => "watch cache",
            Station::Watcher => "client watcher",
        }
    }
}

impl fmt::Display for Station {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}
