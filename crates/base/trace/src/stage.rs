//! The stages of a request.

use serde::{Deserialize, Deserializer, Serialize, Serializer, de::Error};

macro_rules! stages {
    ($($(#[$meta:meta])* $stage:ident = $id:literal;)*) => {
        /// A step of the request pipeline at which a request can be stepped, held or stopped by a breakpoint.
        #[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
        pub enum Stage {
            $($(#[$meta])* $stage,)*
        }

        impl Stage {
            /// All stages: the request, the read, the write, the response, then the watch event.
            pub const ALL: &[Stage] = &[$(Stage::$stage),*];

            /// Returns the stable identifier used in lessons, saved files and URLs.
            pub fn id(self) -> &'static str {
                match self {
                    $(Stage::$stage => $id,)*
                }
            }
        }
    };
}

stages! {
    /// kubectl builds the request.
    #[default]
    Kubectl = "kubectl";
    /// etcdctl builds the gRPC request.
    Etcdctl = "etcdctl";
    /// The API server parses the method and URL.
    Http = "http";
    /// Authenticates the request; a failure returns 401.
    Authn = "authn";
    /// Authorizes the request; a denial returns 403.
    Authz = "authz";
    /// Builds the key or range of a read, and chooses between the watch cache and etcd.
    Route = "route";
    /// Waits until the watch cache has reached the required revision.
    CacheWait = "cache-wait";
    /// Reads decoded objects from the watch cache.
    CacheRead = "cache-read";
    /// The leader confirms its commit index with a heartbeat quorum, and the member waits until it has applied it.
    ReadIndex = "read-index";
    /// The MVCC store finds each key's revision in the key index and reads its row from the backend.
    Range = "range";
    /// Decrypts stored values with the provider that matches their prefix.
    Decrypt = "decrypt";
    /// Decodes stored values and sets each object's resourceVersion from its mod_revision.
    Deserialize = "deserialize";
    /// Decodes the body, or applies the patch, to produce an object of the requested version.
    Decode = "decode";
    /// Sets omitted fields to their defaults.
    Default = "default";
    /// Runs the mutating admission plugins.
    Mutate = "mutate";
    /// Sets the server-owned fields: uid, generation, status.
    Strategy = "strategy";
    /// Validates the object; a failure returns 422.
    Validate = "validate";
    /// Runs the validating admission plugins.
    Admit = "admit";
    /// Starts a write to the object's key.
    Storage = "storage";
    /// Converts the object to its storage version.
    Convert = "convert";
    /// Serializes the object.
    Codec = "codec";
    /// Encrypts the bytes, if encryption is configured for the resource.
    Transformer = "transformer";
    /// The API server sends a transaction to etcd.
    ClientTxn = "client-txn";
    /// The member proposes the request as a Raft entry.
    Propose = "propose";
    /// A member appends the entry to its WAL.
    Append = "append";
    /// The leader waits until a quorum has appended the entry.
    Quorum = "quorum";
    /// The member's commit index reaches the entry.
    Commit = "commit";
    /// A member applies the entry.
    Apply = "apply";
    /// The MVCC store executes the request.
    Mvcc = "mvcc";
    /// A backend commit writes the revision to the database file.
    DbPage = "db-page";
    /// etcd responds to its client.
    TxnResponse = "txn-response";
    /// The API server responds to its client, or etcdctl receives its response.
    Response = "response";
    /// etcd creates a watcher or sends it an event, or the API server receives the event.
    EtcdWatch = "etcd-watch";
    /// The reflector receives the decoded event.
    Reflector = "reflector";
    /// The watch cache adds the event to its ring buffer and its store.
    WatchCache = "watch-cache";
    /// The API server sends the event to a watching client.
    Watcher = "watcher";
}

impl Stage {
    /// Looks a stage up by its identifier.
    pub fn from_id(id: &str) -> Option<Stage> {
        Stage::ALL.iter().copied().find(|stage| stage.id() == id)
    }
}

/// Serializes the identifier, so that adding a stage does not invalidate saved inputs.
impl Serialize for Stage {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(self.id())
    }
}

impl<'de> Deserialize<'de> for Stage {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Stage, D::Error> {
        let id = String::deserialize(deserializer)?;
        Stage::from_id(&id).ok_or_else(|| D::Error::custom(format_args!("unknown stage {id:?}")))
    }
}
