//! Checks a protobuf value against the schema without building the object, which is several times faster than
//! decoding it.

use super::proto::{self, FIXED64, LEN, MAX_DEPTH, ProtoError, Reader, VARINT};
use crate::schema::{Kind, ProtoStep, TypeId, schema};

/// Returns the error that [`proto::decode`] would.
pub fn check(data: &[u8]) -> Result<(), ProtoError> {
    let envelope = proto::envelope(data)?;
    let ty = schema().kind(&envelope.gvk.group, &envelope.gvk.version, &envelope.gvk.kind);
    match ty.and_then(|ty| message(ty.id, &schema().ty(ty.id).steps, envelope.raw, 0)) {
        Some(()) => Ok(()),
        // The decoder has the last word, and upstream's message.
        None => proto::decode(data).map(drop),
    }
}

/// Returns `None` if the message is malformed or unusual.
fn message(ty: TypeId, steps: &[ProtoStep], bytes: &[u8], depth: u32) -> Option<()> {
    if depth > MAX_DEPTH {
        return None;
    }
    let fields = schema().ty(ty);
    let number = |i: usize| match &steps[i] {
        ProtoStep::Field { id, .. } => fields.field_by_id(*id).number,
        ProtoStep::Wrapper { number, .. } => *number,
    };
    let (mut reader, mut at) = (Reader { b: bytes, at: 0 }, 0);
    while let Some((n, wire)) = reader.tag("").ok()? {
        let Some(found) = (at..steps.len()).chain(0..at).find(|i| number(*i) == n) else {
            reader.skip(wire).ok()?;
            continue;
        };
        at = found;
        match &steps[found] {
            ProtoStep::Wrapper { steps, .. } if wire == LEN => {
                message(ty, steps, reader.bytes().ok()?, depth + 1)?
            }
            ProtoStep::Wrapper { .. } => return None,
            ProtoStep::Field { id, .. } => value(&fields.field_by_id(*id).kind, wire, &mut reader, depth)?,
        }
    }
    Some(())
}

fn value(kind: &Kind, wire: u64, reader: &mut Reader, depth: u32) -> Option<()> {
    match kind {
        Kind::List(element) => value(element, wire, reader, depth),
        Kind::Bool | Kind::Int32 | Kind::Int64 | Kind::UInt32 | Kind::UInt64 => {
            (wire == VARINT).then(|| reader.skip(wire).ok())?
        }
        Kind::Float64 => (wire == FIXED64).then(|| reader.skip(wire).ok())?,
        _ if wire != LEN => None,
        Kind::Str | Kind::Bytes => reader.skip(wire).ok(),
        Kind::Struct(ty) => message(*ty, &schema().ty(*ty).steps, reader.bytes().ok()?, depth + 1),
        Kind::Map(element) => each_field(reader.bytes().ok()?, |n, wire, entry| match n {
            2 => value(element, wire, entry, depth),
            _ => entry.skip(wire).ok(),
        }),
        Kind::Time | Kind::MicroTime | Kind::IntOrString | Kind::RawExtension | Kind::FieldsV1 => {
            each_field(reader.bytes().ok()?, |_, wire, inner| inner.skip(wire).ok())
        }
        custom => proto::read_custom(custom, reader.bytes().ok()?, depth).map(drop).ok(),
    }
}

fn each_field(bytes: &[u8], mut visit: impl FnMut(u32, u64, &mut Reader) -> Option<()>) -> Option<()> {
    let mut reader = Reader { b: bytes, at: 0 };
    while let Some((n, wire)) = reader.tag("").ok()? {
        visit(n, wire, &mut reader)?;
    }
    Some(())
}
