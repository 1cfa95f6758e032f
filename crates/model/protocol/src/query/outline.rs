//! A layer's bytes as a tree of named ranges, for Bytes' *Explained* tab.
//!
//! ```text
//! 0   Prefix       6b 38 73 00
//! 4   Type         0a 0c           a branch: open, it keeps only its tag and length
//! 6     apiVersion 0a 02 76 31     a leaf, with the segments Tag, Length and Value
//! 10    kind       12 06 53 …
//! ```
//!
//! Each node ends where the next that is not inside it starts. So whichever branches are open, each byte is in exactly
//! one row.

use std::ops::Range;

use serde::{Deserialize, Serialize};

use super::{Form, Origin};

/// A field or another range of a layer. An outline lists them in byte order, each branch before its children.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Node {
    /// Unique in its outline, and equal for the same field in another revision.
    pub id: String,
    /// The number of branches around it.
    pub depth: u16,
    /// Its bytes in the layer, including those of its children.
    pub range: Range<u32>,
    pub kind: NodeKind,
    /// The field's name within its branch; empty if the kind names it.
    pub name: String,
    /// As [`super::Field::path`]; empty if it is not a field of the object.
    pub path: String,
    /// Its value as printable text, shortened. A branch has the names of its children, and damage has the error.
    pub text: String,
    pub origin: Origin,
    /// For a branch, whether it is open at first; `None` for a leaf.
    pub open: Option<bool>,
    /// All of its bytes, in order.
    pub segments: Vec<Segment>,
}

/// What a [`Node`] holds.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum NodeKind {
    /// The bytes that announce this format.
    Prefix(Form),
    /// The envelope's apiVersion and kind.
    Type,
    /// The whole object.
    Object,
    /// A nested message, map or list.
    Nested,
    /// Adjacent fields that are folded together.
    Group { fields: u32, empty: u32 },
    /// A string, or a JSON value.
    Text,
    /// A protobuf varint.
    Varint,
    /// A value with an encoding of its own, such as a time or a CBOR number.
    Encoded,
    /// A protobuf field of length 0.
    Empty,
    /// Raw bytes, with the start of the base64 that kubectl prints for them.
    Bytes { base64: String },
    /// A Secret's value in JSON, with the start of what it decodes to.
    Base64 { decoded: String },
    /// kubectl's last-applied annotation.
    LastApplied,
    /// An entry of `metadata.managedFields`.
    ManagedFields,
    /// The initialization vector of AES-CBC.
    Iv,
    /// The nonce of an authenticated cipher.
    Nonce,
    /// The encrypted object. `padding` is known if it uses a block cipher and has been decrypted.
    Ciphertext { padding: Option<u32> },
    /// The authentication tag.
    AuthTag,
    /// The random input from which KMS v2 derives the value's key.
    KdfInfo,
    /// The ID of the KMS key.
    KeyId,
    /// The seed or data encryption key, encrypted by the KMS plugin.
    EncryptedDek,
    /// The bytes from where parsing fails. There can be none.
    Damaged,
    /// The end of a value whose lengths announce this many more bytes.
    Truncated { missing: u32 },
    /// The fields after the first few thousand.
    Omitted,
    /// Bytes that have no structure in this layer.
    #[default]
    Opaque,
}

/// Consecutive bytes of a [`Node`] with one purpose.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Segment {
    pub kind: SegmentKind,
    /// Its bytes in the layer.
    pub range: Range<u32>,
    /// The first [`HEAD_BYTES`] of them.
    pub head: Vec<u8>,
}

/// The number of bytes that are shown of a segment.
pub const HEAD_BYTES: usize = 12;

/// The purpose of a [`Segment`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum SegmentKind {
    /// A protobuf tag: a varint of `number` × 8 + `wire`.
    Tag { number: u32, wire: u8 },
    /// A varint with the number of bytes that follow.
    Length(u64),
    /// The type and length of a CBOR item, or the framing of a KMS envelope's part.
    Header,
    /// The key of a map entry or the name of a member.
    Key(String),
    /// The content.
    Value,
    /// JSON's colons, commas and brackets.
    Punctuation,
}

impl Node {
    /// Returns the length that protobuf gives its content. The node is shorter if that is damaged.
    pub fn declared_length(&self) -> Option<u64> {
        self.segments.iter().rev().find_map(|segment| match segment.kind {
            SegmentKind::Length(n) => Some(n),
            _ => None,
        })
    }

    /// Returns its content, unless that is empty.
    pub fn value(&self) -> Option<&Segment> {
        self.segments.iter().find(|segment| segment.kind == SegmentKind::Value)
    }

    /// Returns the bytes of the tag and length that it starts with.
    pub fn header(&self) -> Vec<u8> {
        let is_header = |s: &&Segment| {
            matches!(s.kind, SegmentKind::Tag { .. } | SegmentKind::Length(_) | SegmentKind::Header)
        };
        self.segments.iter().take_while(is_header).flat_map(|segment| segment.head.clone()).collect()
    }

    /// Reports whether it marks where a value stops being readable.
    pub fn is_damage(&self) -> bool {
        matches!(self.kind, NodeKind::Damaged | NodeKind::Truncated { .. })
    }

    /// Reports whether it is an entry of a ConfigMap or a Secret.
    pub fn is_data(&self) -> bool {
        ["data.", "data[", "binaryData.", "binaryData["].iter().any(|start| self.path.starts_with(start))
    }
}
