//! A stored value whose end is missing, such as the first lines of a dump.

use super::proto::{LEN, MAGIC, Reader, envelope, put_varint};
use crate::schema::{Kind, ProtoStep, TypeId, schema};

/// What the bytes behind a length are.
#[derive(Clone, Copy)]
enum Inside {
    Envelope,
    TypeMeta,
    Message(TypeId, &'static [ProtoStep]),
    Entry(&'static Kind),
    Plain,
}

impl Inside {
    fn of(kind: &'static Kind) -> Inside {
        match kind {
            Kind::Struct(ty) => Inside::Message(*ty, &schema().ty(*ty).steps),
            Kind::List(element) => Inside::of(element),
            Kind::Map(value) => Inside::Entry(value),
            _ => Inside::Plain,
        }
    }

    /// What field `n` holds; `object` is the type that the envelope names.
    fn field(self, n: u32, object: Option<TypeId>) -> Inside {
        match (self, n) {
            (Inside::Envelope, 1) => Inside::TypeMeta,
            (Inside::Envelope, 2) => {
                object.map_or(Inside::Plain, |ty| Inside::Message(ty, &schema().ty(ty).steps))
            }
            (Inside::Entry(value), 2) => Inside::of(value),
            (Inside::Message(ty, steps), _) => {
                let t = schema().ty(ty);
                let found = steps.iter().find_map(|s| match s {
                    ProtoStep::Field(id) if t.field_by_id(*id).number == n => {
                        Some(Inside::of(&t.field_by_id(*id).kind))
                    }
                    ProtoStep::Wrapper { number, steps, .. } if *number == n => {
                        Some(Inside::Message(ty, steps))
                    }
                    _ => None,
                });
                found.unwrap_or(Inside::Plain)
            }
            _ => Inside::Plain,
        }
    }
}

/// The value as far as it goes, as a whole one: every length that reaches beyond the end says as much as there is, in as many bytes as
/// before, so that each byte keeps its place. With it, how many bytes the whole one had. `None` if nothing is missing, or not so.
pub fn shortened(data: &[u8]) -> Option<(Vec<u8>, usize)> {
    data.strip_prefix(&MAGIC)?;
    let mut r = Reader { b: data, at: MAGIC.len() };
    let (mut inside, mut object, mut whole) = (Inside::Envelope, None, 0);
    // Where each length that is too long begins and ends.
    let mut lengths = Vec::new();
    let end = loop {
        let start = r.at;
        let Ok(Some((n, wire))) = r.tag("Message") else { break start };
        let length = r.at;
        if r.skip(wire).is_ok() {
            if matches!((inside, n), (Inside::Envelope, 1)) {
                let gvk = envelope(&data[..r.at]).ok()?.gvk;
                object = schema().kind(&gvk.group, &gvk.version, &gvk.kind).map(|t| t.id);
            }
            continue;
        }
        r.at = length;
        let Ok(wanted) = r.varint() else { break start };
        if wire != LEN {
            break start;
        }
        whole = whole.max(r.at.saturating_add(usize::try_from(wanted).ok()?));
        lengths.push(length..r.at);
        inside = inside.field(n, object);
        if matches!(inside, Inside::Plain) {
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
    (!lengths.is_empty()).then_some((out, whole))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::codec::{json, proto};

    #[test]
    fn every_beginning_of_a_value_is_read_as_far_as_it_goes() {
        let text = r#"{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"color","labels":{"app":"web"}},"data":{"color":"teal"}}"#;
        let json = crate::json::Json::parse(text.as_bytes()).expect("JSON");
        let gvk = crate::catalog::Gvk::from_api_version("v1", "ConfigMap");
        let (object, _) = json::decode(&gvk, &json, json::FieldValidation::Strict).expect("a ConfigMap");
        let whole = proto::encode(&gvk, &object);
        assert_eq!(shortened(&whole), None);
        // From the first byte of the object on.
        let first = whole.windows(5).position(|w| w == b"color").expect("its name");
        for end in first..whole.len() {
            let Some((value, all)) = shortened(&whole[..end]) else { continue };
            let (_, object) = proto::decode(&value).unwrap_or_else(|e| panic!("{end}: {e}"));
            assert!(value.len() <= end && all <= whole.len() && object.name().len() <= 5, "{end}");
        }
        let (value, all) = shortened(&whole[..first + 3]).expect("its end is missing");
        let (_, object) = proto::decode(&value).expect("as far as it goes");
        assert_eq!((object.name(), all), ("col", whole.len() - 4));
    }
}
