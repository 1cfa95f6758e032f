//! What must hold for every decoded object, whether it was a stored value or a manifest.

use apimachinery::codec::{cbor, proto};
use apimachinery::json::Json;
use apimachinery::yaml;
use inspect::object_json;
use protocol::query::Value;

/// Checks that every byte range is within its layer and refers to a field.
pub fn assert_ranges(value: &Value) {
    for layer in &value.layers {
        let marks = layer.marks.iter().map(|mark| (mark.start, mark.end));
        for (start, end) in marks.chain(layer.parts.iter().map(|part| (part.start, part.end))) {
            assert!(
                start <= end && end <= layer.total,
                "{start}..{end} of {} in {}",
                layer.total,
                layer.name
            );
        }
        assert!(layer.marks.iter().all(|mark| (mark.field as usize) < value.fields.len()));
        assert!(layer.outline.is_sorted_by_key(|node| node.range.start));
    }
}

/// Checks that a plaintext value, if it can be decoded, is read back from each encoding.
pub fn assert_round_trips(plain: &[u8]) {
    let decoded = proto::decode(plain);
    assert_eq!(proto::check(plain).is_ok(), decoded.is_ok(), "the fast check agrees with the decoder");
    if let Ok((gvk, object)) = decoded {
        let encoded = proto::encode(&gvk, &object);
        let (gvk, object) = proto::decode(&encoded).expect("an encoded object can be decoded");
        assert_eq!(proto::encode(&gvk, &object), encoded);
    }
    if let Ok(Some(object @ Json::Obj(_))) = object_json(plain) {
        assert_eq!(cbor::decode(&cbor::encode(&object)).as_ref(), Ok(&object));
        let text = object.to_text();
        assert!(Json::parse(text.as_bytes()).is_ok_and(|read| is_equivalent(&read, &object)), "{text}");
        assert_yaml_round_trip(&object);
    }
}

/// Checks that a value is read back from its YAML.
pub fn assert_yaml_round_trip(value: &Json) {
    let text = yaml::from_json(value);
    match yaml::to_json(text.as_bytes()) {
        Ok(read) => assert!(is_equivalent(value, &read), "{value:?} is read back as {read:?}"),
        // JSON and CBOR may be nested one level deeper.
        Err(error) => assert!(error.message.contains("nested deeper"), "{error}:\n{text}"),
    }
}

/// Compares values as their text allows, in which a whole float looks like an integer.
fn is_equivalent(a: &Json, b: &Json) -> bool {
    match (a, b) {
        (Json::Int(int), Json::Float(float)) | (Json::Float(float), Json::Int(int)) => *int as f64 == *float,
        (Json::Arr(a), Json::Arr(b)) => {
            a.len() == b.len() && a.iter().zip(b).all(|(a, b)| is_equivalent(a, b))
        }
        (Json::Obj(a), Json::Obj(b)) => {
            a.keys().eq(b.keys()) && a.values().zip(b.values()).all(|(a, b)| is_equivalent(a, b))
        }
        _ => a == b,
    }
}
