//! Recovers the readable part of a truncated protobuf value, such as the first lines of a hex dump.

use super::proto::{LEN, MAGIC, Reader, envelope, put_varint};
use crate::schema::{Kind, ProtoStep, TypeId, schema};

/// The content of a length-delimited field.
#[derive(Clone, Copy)]
enum Content {
    Envelope,
    TypeMeta,
    Message(TypeId, &'static [ProtoStep]),
    Entry(&'static Kind),
    Scalar,
}

impl Content {
    fn of(kind: &'static Kind) -> Content {
        match kind {
            Kind::Struct(ty) => Content::Message(*ty, &schema().ty(*ty).steps),
            Kind::List(element) => Content::of(element),
            Kind::Map(value) => Content::Entry(value),
            _ => Content::Scalar,
        }
    }

    /// Returns the content of field `n`. `object` is the type named by the envelope.
    fn field(self, n: u32, object: Option<TypeId>) -> Content {
        match (self, n) {
            (Content::Envelope, 1) => Content::TypeMeta,
            (Content::Envelope, 2) => {
                object.map_or(Content::Scalar, |ty| Content::Message(ty, &schema().ty(ty).steps))
            }
            (Content::Entry(value), 2) => Content::of(value),
            (Content::Message(ty, steps), _) => {
                let t = schema().ty(ty);
                let found = steps.iter().find_map(|s| match s {
                    ProtoStep::Field { id, .. } if t.field_by_id(*id).number == n => {
                        Some(Content::of(&t.field_by_id(*id).kind))
                    }
                    ProtoStep::Wrapper { number, steps, .. } if *number == n => {
                        Some(Content::Message(ty, steps))
                    }
                    _ => None,
                });
                found.unwrap_or(Content::Scalar)
            }
            _ => Content::Scalar,
        }
    }
}

/// Makes a truncated value decodable by clamping every length that overruns the input.
///
/// Clamped varints keep their width, so all offsets are preserved. Returns the repaired bytes and the size
/// that the lengths declared, or `None` if `data` is not a truncated protobuf value.
pub fn repair(data: &[u8]) -> Option<(Vec<u8>, usize)> {
    data.strip_prefix(&MAGIC)?;
    let mut r = Reader { b: data, at: MAGIC.len() };
    let (mut content, mut object, mut full) = (Content::Envelope, None, 0);
    // Byte ranges of the length varints that overrun the input.
    let mut lengths = Vec::new();
    let end = loop {
        let start = r.at;
        let Ok(Some((n, wire))) = r.tag("Message") else { break start };
        let length = r.at;
        if r.skip(wire).is_ok() {
            if matches!((content, n), (Content::Envelope, 1)) {
                let gvk = envelope(&data[..r.at]).ok()?.gvk;
                object = schema().kind(&gvk.group, &gvk.version, &gvk.kind).map(|t| t.id);
            }
            continue;
        }
        r.at = length;
        let Ok(declared) = r.varint() else { break start };
        if wire != LEN {
            break start;
        }
        full = full.max(r.at.saturating_add(usize::try_from(declared).ok()?));
        lengths.push(length..r.at);
        content = content.field(n, object);
        if matches!(content, Content::Scalar) {
            break data.len();
        }
    };
    let mut out = data[..end].to_vec();
    for at in &lengths {
        let mut length = Vec::new();
        put_varint(&mut length, (end - at.end) as u64);
        for (i, byte) in out[at.clone()].iter_mut().enumerate() {
            let more = if i + 1 < at.len() { 0x80 } else { 0 };
            *byte = length.get(i).map_or(0, |b| b & 0x7f) | more;
        }
    }
    (!lengths.is_empty()).then_some((out, full))
}
