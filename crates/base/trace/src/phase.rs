//! The phases of a request.

use serde::{Deserialize, Serialize};

/// A run of consecutive stages with one purpose. A stage's phase depends on its request: decrypting a watch event is
/// part of [`Phase::Notify`], not of [`Phase::Decrypt`].
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Phase {
    /// The client sends the request, and the API server authenticates, authorizes and decodes it.
    #[default]
    Request,
    /// The API server chooses where to read from.
    Route,
    /// The watch cache serves the read.
    Cache,
    /// etcd makes the read linearizable.
    ReadIndex,
    /// etcd reads the keys.
    Range,
    /// The API server decrypts the values that it read.
    Decrypt,
    /// The API server decodes the values that it read.
    Decode,
    /// The API server patches, mutates and validates the object.
    Admission,
    /// The API server builds the key of a new object.
    Key,
    /// The API server converts and serializes the object.
    Encode,
    /// The API server encrypts the bytes.
    Encrypt,
    /// Raft replicates the request to a quorum.
    Replicate,
    /// etcd applies the request and, later, commits it to the database file.
    Store,
    /// The client gets the response.
    Respond,
    /// The watchers learn of the write.
    Notify,
    // Links and saved inputs have the position of a variant, so new ones go here.
    /// The API server reads the stored object that an update, a patch or a deletion starts from.
    Read,
    /// The client decides which requests to send. It has no stages, and is in no pipeline.
    Client,
}

impl Phase {
    /// Returns the stable identifier used in lessons and in the page's markup.
    pub fn id(self) -> &'static str {
        match self {
            Phase::Request => "request",
            Phase::Route => "route",
            Phase::Cache => "cache",
            Phase::ReadIndex => "read-index",
            Phase::Range => "range",
            Phase::Decrypt => "decrypt",
            Phase::Decode => "decode",
            Phase::Admission => "admission",
            Phase::Key => "key",
            Phase::Encode => "encode",
            Phase::Encrypt => "encrypt",
            Phase::Replicate => "replicate",
            Phase::Store => "store",
            Phase::Respond => "respond",
            Phase::Notify => "notify",
            Phase::Read => "read",
            Phase::Client => "client",
        }
    }
}
