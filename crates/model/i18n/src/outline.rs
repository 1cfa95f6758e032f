//! Words the rows of Bytes' *Explained* tab, and the panel for the selected one.

use protocol::query::Form;
use protocol::query::outline::{Node, NodeKind, Segment, SegmentKind};

use crate::conclusion::format_name;
use crate::{T, msg, num, say};

/// Names a row.
pub fn name(t: T, node: &Node) -> String {
    t.s(match node.kind {
        NodeKind::Group { fields, empty } => {
            return say!(
                t,
                if fields == empty { msg::NODE_GROUP_EMPTY } else { msg::NODE_GROUP },
                n = fields
            );
        }
        NodeKind::Prefix(_) => msg::NODE_PREFIX,
        NodeKind::Type => msg::NODE_TYPE,
        NodeKind::Object => msg::STEP_DECODE,
        NodeKind::LastApplied => msg::ORIGIN_ANNOTATION,
        NodeKind::Iv => return "IV".into(),
        NodeKind::Nonce => return "Nonce".into(),
        NodeKind::KdfInfo => return "info".into(),
        NodeKind::KeyId => return "keyID".into(),
        NodeKind::EncryptedDek => return "encryptedDEKSource".into(),
        NodeKind::Ciphertext { .. } => msg::NODE_CIPHERTEXT,
        NodeKind::AuthTag => msg::NODE_AUTH_TAG,
        NodeKind::Damaged => msg::NODE_DAMAGED,
        NodeKind::Truncated { .. } => msg::NODE_TRUNCATED,
        NodeKind::Omitted => msg::NODE_OMITTED,
        _ if node.name.is_empty() => msg::INSPECTOR_VALUE,
        _ => return node.name.clone(),
    })
    .into()
}

/// Returns the text that a row's bytes stand for: a value, or the names of a branch's fields.
pub fn literal(node: &Node) -> &str {
    match node.kind {
        NodeKind::LastApplied => "",
        NodeKind::Type | NodeKind::Object | NodeKind::Nested | NodeKind::Group { .. } => &node.text,
        _ if node.open.is_none() => &node.text,
        _ => "",
    }
}

/// Says what a closed row holds, besides its [`literal`].
pub fn meaning(t: T, node: &Node) -> String {
    t.s(match node.kind {
        NodeKind::Prefix(Form::Stored) | NodeKind::Type => return String::new(),
        NodeKind::Prefix(form) => return say!(t, msg::NODE_PREFIX_MEANING, format = format_name(form)),
        NodeKind::Ciphertext { padding: Some(padding) } => {
            return say!(t, msg::NODE_CIPHERTEXT_PADDED, n = num(node.range.len() as u32 - padding), padding);
        }
        NodeKind::Truncated { missing } => return say!(t, msg::NODE_TRUNCATED_MEANING, n = num(missing)),
        NodeKind::Ciphertext { padding: None } => msg::NODE_CIPHERTEXT_MEANING,
        NodeKind::LastApplied => msg::NODE_LAST_APPLIED,
        NodeKind::ManagedFields => msg::NODE_MANAGED,
        NodeKind::Iv | NodeKind::Nonce | NodeKind::KdfInfo => msg::NODE_RANDOM,
        NodeKind::AuthTag => msg::NODE_AUTH_TAG_MEANING,
        NodeKind::EncryptedDek => msg::NODE_DEK,
        NodeKind::Omitted => msg::NODE_OMITTED_MEANING,
        NodeKind::Empty => msg::NODE_EMPTY,
        NodeKind::Opaque | NodeKind::Bytes { .. } if node.text.is_empty() => msg::NODE_BINARY,
        _ => return String::new(),
    })
    .into()
}

/// Says in a few words how the selected row is encoded.
pub fn headline(t: T, node: &Node) -> String {
    t.s(match node.kind {
        NodeKind::Prefix(Form::Stored) => msg::NODE_PREFIX_ENCRYPTED,
        NodeKind::Type => msg::NODE_TYPE_HEADLINE,
        NodeKind::Object | NodeKind::Nested | NodeKind::Group { .. } => {
            return say!(t, msg::BYTES, n = num(node.range.len() as u32));
        }
        NodeKind::Text => msg::NODE_TEXT,
        NodeKind::Varint => msg::NODE_VARINT,
        NodeKind::Encoded => msg::NODE_ENCODED,
        NodeKind::Bytes { .. } => msg::NODE_BYTES,
        NodeKind::Base64 { .. } => msg::NODE_BASE64,
        NodeKind::KeyId => msg::NODE_KEY_ID,
        NodeKind::Damaged => return say!(t, msg::NODE_DAMAGED_HEADLINE, offset = node.range.start),
        _ => return meaning(t, node),
    })
    .into()
}

/// Adds the one thing to know about the selected row, if there is one.
pub fn note(t: T, node: &Node) -> Option<String> {
    let is_long_varint =
        |s: &Segment| matches!(s.kind, SegmentKind::Length(_) | SegmentKind::Tag { .. }) && s.range.len() > 1;
    let key = match (&node.kind, node.segments.first().map(|segment| &segment.kind)) {
        (NodeKind::Bytes { base64 }, _) => return Some(say!(t, msg::NODE_BYTES_NOTE, text = base64)),
        (NodeKind::Base64 { decoded }, _) => return Some(say!(t, msg::NODE_BASE64_NOTE, text = decoded)),
        (NodeKind::Ciphertext { .. }, _) => msg::NODE_CIPHERTEXT_NOTE,
        (NodeKind::Iv | NodeKind::Nonce, _) => msg::NODE_RANDOM_NOTE,
        (NodeKind::Varint, _) => msg::NODE_VARINT_NOTE,
        _ if node.segments.iter().any(is_long_varint) => msg::NODE_VARINT_NOTE,
        (_, Some(SegmentKind::Tag { number, wire: 2 })) => {
            return Some(say!(t, msg::NODE_TAG_NOTE, n = number));
        }
        _ => return None,
    };
    Some(t.s(key).into())
}

/// Names a segment, and says how its bytes are computed or what they stand for.
pub fn segment(t: T, node: &Node, segment: &Segment) -> (&'static str, String) {
    let size = |n: u64| say!(t, msg::BYTES, n = num(n));
    let (name, detail) = match &segment.kind {
        SegmentKind::Tag { number, wire } => {
            let sum = u64::from(*number) * 8 + u64::from(*wire);
            (
                msg::SEGMENT_TAG,
                say!(t, msg::SEGMENT_TAG_SUM, n = number, wire, sum, hex = format!("0x{sum:02x}")),
            )
        }
        SegmentKind::Length(n) if let [low, high] = segment.head[..] => {
            (msg::TREE_LENGTH, format!("{} + {high} × 128 = {}", low & 0x7f, size(*n)))
        }
        SegmentKind::Length(n @ 10..128) => (msg::TREE_LENGTH, format!("0x{n:02x} = {}", size(*n))),
        SegmentKind::Length(n) => (msg::TREE_LENGTH, size(*n)),
        SegmentKind::Header => (msg::SEGMENT_HEADER, String::new()),
        SegmentKind::Key(key) => (msg::SEGMENT_KEY, key.clone()),
        SegmentKind::Punctuation => (msg::SEGMENT_PUNCTUATION, String::from_utf8_lossy(&segment.head).into()),
        SegmentKind::Value if node.text.is_empty() => {
            (msg::INSPECTOR_VALUE, size(segment.range.len() as u64))
        }
        SegmentKind::Value => (msg::INSPECTOR_VALUE, node.text.clone()),
    };
    (t.s(name), detail)
}
