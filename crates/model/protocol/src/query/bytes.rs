//! The representations of a value, from YAML to stored bytes, with the byte ranges of each field.

use crate::form::{Form, Origin};
use serde::{Deserialize, Serialize};

/// A field of an object, in the order of its bytes (or of its text).
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Field {
    /// `spec.containers[0].image`.
    pub path: String,
    /// The last segment of the path, or the name of an envelope field such as `contentType`.
    pub name: String,
    /// Nesting depth.
    pub depth: u16,
    /// Whether the field has no children.
    pub leaf: bool,
    /// Protobuf field number; 0 when it has no bytes of its own.
    pub number: u32,
    /// `string`, `int32`, `Container`, …
    pub kind: String,
    /// A leaf's value, shortened to 200 characters.
    pub value: String,
    pub origin: Origin,
}

/// One object in one of the formats that Kubernetes uses for storage.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Encoding {
    /// Protobuf, JSON or CBOR.
    pub form: Form,
    /// The size in bytes; `None` for the protobuf of a custom resource, which has no such schema.
    pub size: Option<u32>,
    /// The first bytes.
    pub head: Vec<u8>,
    /// Whether kube-apiserver can store the object's resource in this format.
    pub support: StorageSupport,
    /// Whether this is the format that the request used.
    pub used: bool,
}

/// When kube-apiserver stores a resource in a format.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum StorageSupport {
    /// Unless it is configured otherwise.
    ByDefault,
    /// If `--storage-media-type` names the format.
    WithFlag,
    /// If the feature gate `CBORServingAndStorage` is enabled.
    WithFeatureGate,
    /// In no configuration.
    Never,
}

/// One representation of a value. Offsets are relative to the whole layer, not to `data`.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Layer {
    pub form: Form,
    /// `v1.Pod`, `etcdserverpb.TxnRequest`, `k8s:enc:aescbc:v1:key1:` …
    pub name: String,
    /// Length of the layer in bytes.
    pub total: u32,
    /// Offset of the first byte of `data`.
    pub at: u32,
    /// The requested range of bytes.
    pub data: Vec<u8>,
    /// The ranges of the fields, sorted by start.
    pub marks: Vec<FieldRange>,
    /// Named ranges: `prefix`, `iv`, `nonce`, `ciphertext`, `tag`, `key`, `value`, …
    pub parts: Vec<Part>,
    /// Cipher block size in bytes, or 0 if no block cipher mode is used.
    pub block: u8,
    /// Offset of the first cipher block.
    pub block_start: u32,
    /// The fields and values of an etcd message. A transaction uses `etcdctl txn` syntax.
    pub rows: Vec<(String, String)>,
    /// What each byte is for, if the query asks for that. YAML has none.
    pub outline: Vec<super::outline::Node>,
}

/// The byte range `start..end` of a field in a layer.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct FieldRange {
    /// Index into [`Value::fields`] or [`super::StageDetail::fields`].
    pub field: u32,
    pub start: u32,
    pub end: u32,
    pub role: Role,
}

/// How the bytes of a [`FieldRange`] belong to its field.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Role {
    /// The value's own bytes.
    #[default]
    Value,
    /// Tag and length bytes, or the field's name in a text.
    Tag,
    /// Whole cipher blocks that hold the bytes.
    Covers,
    /// Blocks (or an authentication tag) that change because of the bytes.
    Chain,
}

/// The named byte range `start..end` of a layer.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Part {
    pub name: String,
    pub start: u32,
    pub end: u32,
}

/// A change to one field.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Change {
    /// As [`Field::path`]; empty: the value as a whole.
    pub path: String,
    /// `None`: the field was added. At most 200 characters, as `after`.
    pub before: Option<String>,
    /// `None`: the field was removed.
    pub after: Option<String>,
    pub origin: Origin,
}

/// A decoded value.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Value {
    /// `/registry/pods/default/dnsutils`, or the manifest's name.
    pub title: String,
    /// The store's revision that wrote it, where that is known.
    pub revision: Option<i64>,
    /// The request that stored it, while its trace is kept.
    pub trace: Option<crate::TraceId>,
    /// The fields of all layers.
    pub fields: Vec<Field>,
    /// The path of the field that says most about the object.
    pub followed: Option<String>,
    /// For a value that the user has stored: the field followed through that request, while its trace is kept.
    pub written: Option<String>,
    /// Those that exist of: YAML, protobuf or JSON, ciphertext, enclosing message.
    pub layers: Vec<Layer>,
    /// For a manifest with several documents: the kind and the name of each.
    pub objects: Vec<(String, String)>,
    /// The decryption or decoding error.
    pub error: Option<String>,
    /// The first protobuf fields that the schema lacks, as in `spec #99`. The YAML does not have them.
    pub unknown_fields: Vec<String>,
    /// Likewise, those that upstream has removed and that are not empty, as in `spec.topologyKeys`.
    pub removed_fields: Vec<String>,
    /// For a stored value: the stages that decode it, up to the one that failed.
    pub steps: Vec<DecodeStep>,
    /// For a completed write that has since been overwritten: the key and the newer revision.
    pub newer: Option<(Vec<u8>, i64)>,
    /// For a stored object: the kubectl command that reads it from etcd.
    pub read_command: Option<String>,
    /// For a stored value: some other keys that differ from its own only after the last slash.
    pub siblings: Vec<Vec<u8>>,
    /// For a stored value that is the result of a [`crate::Tamper`]: how a read reacts.
    pub tampered: Option<TamperEffect>,
    /// If the tampering flipped a bit: the offset of its byte in the stored value.
    pub flipped: Option<u32>,
    /// Set if these bytes are a row of the [`super::DataSource`] or the opened file now. Only then are they stored.
    pub row: Option<StoredRow>,
    /// Where that row is in the database file now, once a backend commit has written it.
    pub placement: Option<Placement>,
}

/// A row of a store.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum StoredRow {
    /// A put of `size` bytes. If they are encrypted, `prefix` names the provider and key.
    Value { size: u32, prefix: Option<String> },
    /// A delete. `previous` is the revision of the deleted value, unless that has been compacted.
    Tombstone { previous: Option<i64> },
}

/// The position of a value in a database file.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Placement {
    /// The name of the member that owns the file; `None` for a snapshot file.
    pub member: Option<String>,
    pub row: trace::RowLocation,
    /// The row's key in the file: the main revision, `_`, the sub-revision, and `t` for a tombstone.
    pub row_key: Vec<u8>,
}

/// The consequence of tampering, which depends on the provider and on the part of the value.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum TamperEffect {
    /// The value is not encrypted, so only the decoder can notice.
    Plaintext,
    /// The value no longer names its provider and key.
    Prefix,
    /// AES-CBC: the same bit of the first block is inverted.
    CbcIv,
    /// AES-CBC: the block is garbled, and the same bit of the next block is inverted.
    CbcBlock,
    /// AES-CBC: the block with the padding is garbled.
    CbcLastBlock,
    /// The authentication tag no longer matches.
    Authenticated,
    /// The part of a KMS envelope that leads to the data encryption key is damaged.
    Envelope,
    /// The value is not bound to its etcd key, and is read under another.
    SwapUnbound,
    /// The value is authenticated together with its etcd key.
    SwapBound,
}

/// The result of one decoding stage.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct DecodeStep {
    /// The stage of the decoder.
    pub stage: DecodeStage,
    /// `hexdump -C`, `k8s:enc:aescbc:v1:key1:`, `v1 Pod`, …
    pub found: String,
    /// Output length in bytes.
    pub after: u32,
    /// Bytes missing from a truncated object.
    pub missing: u32,
    /// Whether it failed because the value has the compression frame of a later Kubernetes.
    pub is_compressed: bool,
    /// What to check if decryption failed.
    pub hint: DecryptHint,
    /// Upstream's error message, if the stage failed.
    pub error: Option<String>,
}

/// What the form of an encrypted value says about a failure to decrypt it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum DecryptHint {
    /// It needs the key that encrypted it.
    #[default]
    EncryptionKey,
    /// It also needs its etcd key, which is the authenticated data.
    BothKeys,
    /// It is truncated or damaged, so no key helps.
    Malformed,
}

/// A stage of the value decoder.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum DecodeStage {
    /// Extracts the bytes from hex, base64 or a command's output.
    #[default]
    Input,
    /// Decrypts the value.
    Transformer,
    /// Detects the encoding.
    Codec,
    /// Decodes the object.
    Decode,
}
