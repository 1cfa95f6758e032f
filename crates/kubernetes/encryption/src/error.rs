//! Transformation errors.

use apimachinery::errors::aggregate;
use wire::rpc::Status;

/// A failure to encrypt or decrypt a value. `Display` matches upstream.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum TransformError {
    /// No configured provider matches the prefix of the value.
    #[error("no matching prefix found")]
    NoMatchingPrefix,
    /// The provider has no key of the stored name. Holds the cipher family.
    #[error("no matching key was found for the provided {0} transformer")]
    NoMatchingKey(&'static str),
    /// The value is encrypted, but its resource has no encryption configuration.
    #[error("identity transformer tried to read encrypted data")]
    UnexpectedCiphertext,
    /// The value is too short for its IV, nonce or tag.
    #[error("the stored data was shorter than the required size")]
    TooShort,
    /// AES-CBC ciphertext ends in a partial block.
    #[error("the stored data is not a multiple of the block size")]
    InvalidBlockSize,
    /// The AES-CBC padding length is out of range, usually because the key is wrong.
    #[error("invalid PKCS7 data (empty or not padded)")]
    InvalidPaddingLength,
    /// The AES-CBC padding bytes differ, usually because the key is wrong.
    #[error("invalid padding on input")]
    InvalidPadding,
    /// AES-GCM authentication failed: wrong key, wrong etcd key or corrupt data.
    #[error("cipher: message authentication failed")]
    GcmAuthentication,
    /// Secretbox authentication failed. The misleading message is upstream's.
    #[error("output array was not large enough for encryption")]
    SecretboxAuthentication,
    /// The KMS v2 envelope is not a protobuf message.
    #[error("proto: cannot parse invalid wire-format data")]
    MalformedEnvelope,
    /// A field of the envelope, or a key from the plugin, is invalid.
    #[error("{0}")]
    InvalidEnvelope(String),
    /// The KMS v2 provider has no seed, because its plugin has not responded since the API server started.
    #[error("got unexpected nil transformer")]
    NoSeed,
    /// The KMS v2 plugin has not confirmed its key ID for three minutes. Times are in RFC 3339 format.
    #[error(
        "encryptedDEKSource with keyID hash {key_id_hash:?} expired at {expired} (current time is {now})"
    )]
    SeedExpired {
        /// `sha256:` and the hash of the key ID.
        key_id_hash: String,
        /// The end of the seed's validity.
        expired: String,
        /// The time of the write.
        now: String,
    },
    /// A call to the KMS plugin failed.
    #[error("{context}{status}")]
    Plugin {
        /// What upstream prints before the status.
        context: &'static str,
        /// The gRPC status.
        status: Status,
    },
    /// The first call to a KMS v1 plugin failed.
    #[error("failed get version from remote KMS provider: {0}")]
    PluginVersion(Status),
    /// The cluster that has the KMS plugin is not running.
    #[error("the value can only be decrypted by the KMS plugin at {0}")]
    NoPlugin(String),
    /// Several providers or keys matched, and all of them failed.
    #[error("{}", aggregate(.0.iter().map(ToString::to_string)))]
    Aggregate(Vec<TransformError>),
}

impl TransformError {
    /// Returns the `status` label of the transformation metrics.
    pub fn status_label(&self) -> &'static str {
        match self {
            TransformError::Plugin { status, .. } => status.code.name(),
            _ => "unknown-non-grpc",
        }
    }
}
