//! Summaries of the phases that turn an object into stored bytes, and back.

use serde::{Deserialize, Serialize};
use trace::{EnvelopeKeys, ProviderAttempt};

use crate::form::{Form, Origin};

/// An encoded object. Of several, it is the first that etcd's last response has.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct CodecSummary {
    /// Protobuf, JSON or CBOR.
    pub form: Form,
    /// The encoded size; `None` if the payload has been evicted.
    pub bytes: Option<usize>,
    /// The size of the same object as JSON, if that is another format.
    pub json_bytes: Option<usize>,
    /// The stored version and kind, such as `v1 Pod`.
    pub type_name: String,
    /// The encoded bytes by what they hold, without empty shares. Empty for a very large object.
    pub shares: Vec<(Share, usize)>,
    /// The leaf fields outside `managedFields`, limited in number. The one to show by default is first.
    pub fields: Vec<EncodedField>,
    /// Encode: the bytes equal the stored ones, so nothing is sent to etcd.
    pub unchanged: bool,
    /// Decode: the key of the value that is described.
    pub key: String,
    /// Decode: the key's mod_revision, which becomes the resourceVersion.
    pub mod_revision: Option<i64>,
    /// The number of objects.
    pub values: usize,
}

/// What a share of an encoded object holds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Share {
    /// The fields that the client sent.
    Yours,
    /// kubectl's last-applied annotation.
    Annotation,
    /// `metadata.managedFields`.
    ManagedFields,
    /// Defaults, admission, server fields and status.
    Added,
    /// The magic number, the type, the tags and lengths of nested messages, and fields of unknown origin.
    Other,
}

impl Share {
    /// Adds up sizes in bytes by share, in the order of the shares and without empty ones.
    pub fn totals(sizes: &[(Origin, u32)]) -> Vec<(Share, usize)> {
        let share = |origin| match origin {
            Origin::User => Share::Yours,
            Origin::Annotation => Share::Annotation,
            Origin::ManagedFields => Share::ManagedFields,
            Origin::Defaults | Origin::Admission | Origin::System | Origin::Status => Share::Added,
            Origin::Envelope | Origin::Unknown => Share::Other,
        };
        let total = |of| {
            (of, sizes.iter().filter(|(origin, _)| share(*origin) == of).map(|(_, n)| *n as usize).sum())
        };
        let all = [Share::Yours, Share::Annotation, Share::ManagedFields, Share::Added, Share::Other];
        all.into_iter().map(total).filter(|(_, bytes)| *bytes > 0).collect()
    }
}

/// Returns the name of a field: the last part of its path, or its key in a map.
pub fn field_name(path: &str) -> &str {
    match path.strip_suffix("\"]").and_then(|path| path.rsplit_once("[\"")) {
        Some((_, key)) => key,
        None => path.rsplit('.').next().unwrap_or(path),
    }
}

/// The bytes of one leaf field.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct EncodedField {
    /// As in [`crate::query::Field::path`].
    pub path: String,
    /// The value as text, shortened if it is long.
    pub text: String,
    /// The offset of the tag in the encoded object.
    pub offset: usize,
    /// The protobuf field number; 0 in other formats.
    pub number: u32,
    /// The protobuf tag, or the encoded name.
    pub tag: Vec<u8>,
    /// The length prefix, if there is one.
    pub length: Vec<u8>,
    /// The first bytes of the value.
    pub value: Vec<u8>,
    /// The length of the whole value.
    pub value_bytes: usize,
}

/// A stored value, and the provider that wrote or read it. Of several, it is the one that failed, or else the first.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct CipherSummary {
    /// The provider's type and its key's or plugin's name; `None` for plaintext.
    pub provider: Option<(String, String)>,
    /// The encoded object's size, if it is known.
    pub plain_bytes: Option<usize>,
    /// The stored value's size; `None` if encryption failed or the payload has been evicted.
    pub stored_bytes: Option<usize>,
    /// The parts of an encrypted value, in order.
    pub parts: Vec<CipherPart>,
    /// Some fields before and after encryption. The one to show by default is first.
    pub fields: Vec<CipherField>,
    /// Decrypt: the configured providers in order.
    pub attempts: Vec<ProviderAttempt>,
    /// The keys of a KMS provider.
    pub keys: Option<EnvelopeKeys>,
    /// The resource as an EncryptionConfiguration names it, such as `secrets` or `deployments.apps`.
    pub resource: String,
}

/// A range of an encrypted value.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CipherPart {
    /// What it holds.
    pub kind: PartKind,
    /// Its length.
    pub bytes: usize,
    /// Its first bytes; all of a prefix.
    pub head: Vec<u8>,
}

/// What a [`CipherPart`] holds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum PartKind {
    /// The provider and key, as text.
    Prefix,
    /// AES-CBC's initialization vector.
    Iv,
    /// The nonce of an authenticated cipher.
    Nonce,
    /// The encrypted object.
    Ciphertext,
    /// The authentication tag.
    Tag,
    /// A KMS provider's key material and framing.
    Envelope,
}

/// One field in the encoded object and in the stored value.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct CipherField {
    /// As in [`crate::query::Field::path`].
    pub path: String,
    /// The length of its encoded value.
    pub bytes: usize,
    /// The first bytes of that value.
    pub plain: Vec<u8>,
    /// The stored bytes at the corresponding position.
    pub stored: Vec<u8>,
}

/// One field of an object on its way, for the token in Overview.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Sample {
    /// As in [`crate::query::Field::path`].
    pub path: String,
    /// The start of its value.
    pub value: SampleValue,
}

/// The form that a field has at one point.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum SampleValue {
    /// Text, as it is written in JSON or held in memory.
    Text(String),
    /// Bytes as JSON writes them.
    Base64(String),
    /// Protobuf, CBOR, or binary data in memory.
    Encoded(Vec<u8>),
    /// The ciphertext at its position.
    Encrypted(Vec<u8>),
}
