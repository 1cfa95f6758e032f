//! A value taken apart: its forms from YAML down to the bytes on disk, and which of them belong to which field.

use serde::{Deserialize, Serialize};

/// Who put a field there.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Origin {
    /// The person who wrote the manifest.
    You,
    /// Default values of the version.
    Defaults,
    /// kubectl's last-applied-configuration.
    Annotation,
    /// `metadata.managedFields`: who owns which field, kept by the API server.
    ManagedFields,
    /// An admission plugin.
    Admission,
    /// uid, creationTimestamp, generation, resourceVersion: the strategy.
    System,
    /// `status`: what controllers and kubelets report.
    Status,
    /// apiVersion and kind, and whatever holds the fields together: braces, the `k8s\0` wrapper.
    Envelope,
    /// Not tracked.
    #[default]
    Unknown,
}

/// A field of an object, in the order of its bytes (or of its text).
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Field {
    /// `spec.containers[0].image`.
    pub path: String,
    /// Last word of the path; of a part of the envelope, which has no path, what it is: `contentType`.
    pub name: String,
    /// How many fields it lies in.
    pub depth: u16,
    /// Whether it has a value of its own instead of fields.
    pub leaf: bool,
    /// Protobuf field number; 0 when it has no bytes of its own.
    pub number: u32,
    /// Protobuf wire type: 0 varint, 1 eight bytes, 2 length and bytes, 5 four bytes.
    pub wire: u8,
    /// `string`, `int32`, `Container`, …
    pub kind: String,
    /// A leaf's value, shortened to 200 characters.
    pub value: String,
    /// Who put it there, as far as the trace or the object tells.
    pub origin: Origin,
}

/// What the bytes of a layer are.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Form {
    /// The text a person reads and writes.
    #[default]
    Yaml,
    /// Compact JSON, as Go's encoder writes it.
    Json,
    /// An HTTP message.
    Http,
    /// The `k8s\0` envelope and the object in it.
    Protobuf,
    /// What a transformer wrote.
    Stored,
    /// `etcdserverpb.TxnRequest`, `raftpb.Message`, `raftpb.Entry`, `mvccpb.KeyValue`, …: named by [`Layer::name`].
    Message,
    /// A script.
    Text,
}

/// One form of a value: its bytes, and which of them belong to which field.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Layer {
    /// How the page draws the bytes.
    pub form: Form,
    /// `v1.Pod`, `etcdserverpb.TxnRequest`, `k8s:enc:aescbc:v1:key1:` …
    pub name: String,
    /// Length of the whole, bytes.
    pub total: u32,
    /// Offset of the first byte of `data`.
    pub at: u32,
    /// At most as many as the window asked for.
    pub data: Vec<u8>,
    /// Ranges in the whole, sorted by start; paths index [`super::StageDetail::fields`] or [`Value::fields`].
    pub marks: Vec<Mark>,
    /// Named stretches: `prefix`, `iv`, `nonce`, `ciphertext`, `tag`, `padding`, `key`, `value`, …
    pub parts: Vec<Part>,
    /// Size of a cipher block, bytes; 0 unless the bytes are ciphertext of blocks.
    pub block: u8,
    /// Where block 0 begins in the whole.
    pub block_start: u32,
    /// What a message says, as field and value; a transaction in the words of `etcdctl txn`.
    pub rows: Vec<(String, String)>,
}

/// A stretch of a layer that belongs to a field.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Mark {
    /// Index into the window's fields.
    pub field: u32,
    /// First byte, counted from the layer's beginning.
    pub start: u32,
    /// One after the last byte.
    pub end: u32,
    /// How the bytes depend on the field.
    pub role: Role,
}

/// How the bytes of a [`Mark`] belong to its field.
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
    /// The same text found again: not the field.
    Copy,
}

/// A named stretch of a layer; see [`Layer::parts`].
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Part {
    /// In the words of the format that wrote it.
    pub name: String,
    /// First byte, counted from the layer's beginning.
    pub start: u32,
    /// One after the last byte.
    pub end: u32,
}

/// What a stage did to one field.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Change {
    /// As [`Field::path`]; empty: the value as a whole.
    pub path: String,
    /// `None`: the field was added. At most 200 characters, as `after`.
    pub before: Option<String>,
    /// `None`: the field was removed.
    pub after: Option<String>,
    /// Who decided on the field.
    pub origin: Origin,
}

/// A value through its forms, from what a person reads down to what lies on disk.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Value {
    /// `/registry/pods/default/dnsutils`, or the manifest's name.
    pub title: String,
    /// The store's revision that wrote it, where that is known.
    pub revision: Option<i64>,
    /// Of all layers; marks index into them.
    pub fields: Vec<Field>,
    /// In the order Yaml, Protobuf (or Json), Stored, Message (the Raft entry), as far as they are there.
    pub layers: Vec<Layer>,
    /// Why there is no further layer, in the original's words: what a transformer or decoder refused.
    pub error: Option<String>,
    /// For a stored value: the stages that decode it, up to the one that failed.
    pub steps: Vec<Step>,
    /// What is different from the key's revision before. A value without fields is one change with an empty path.
    pub changes: Vec<Change>,
    /// For a request that was carried out: the key it wrote and the revision at which another one has written it since.
    pub newer: Option<(Vec<u8>, i64)>,
}

/// What one stage of decoding found.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Step {
    /// `input`, `row`, `transformer`, `codec`, `decode`
    pub stage: String,
    /// `hexdump -C`, `k8s:enc:aescbc:v1:key1:`, `v1 Pod`, …
    pub found: String,
    /// Length of what it gave, bytes.
    pub after: u32,
    /// How many bytes the object goes on for after the end of what is there.
    pub missing: u32,
    /// Why it failed, in the original's words.
    pub error: Option<String>,
}
