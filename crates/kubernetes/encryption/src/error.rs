//! Decryption errors.

use apimachinery::errors::aggregate;

/// A failure to decrypt a stored value. `Display` matches upstream.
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
    /// Several providers or keys matched, and all of them failed.
    #[error("{}", aggregate(.0.iter().map(ToString::to_string)))]
    Aggregate(Vec<TransformError>),
}
