use super::*;
use crate::decode::add_layers;
use crate::layers::ValueBytes;
use apimachinery::catalog::Gvk;
use apimachinery::codec::{cbor, json, proto};
use apimachinery::json::Json;

const SECRET: &[u8] =
    br#"{"apiVersion":"v1","kind":"Secret","metadata":{"name":"db","finalizers":["a,\"","b"]},
    "data":{"password":"aHVudGVyMg=="},"immutable":true}"#;

fn protobuf() -> Vec<u8> {
    let gvk = Gvk::from_api_version("v1", "Secret");
    proto::encode(
        &gvk,
        &json::decode(&gvk, &Json::parse(SECRET).unwrap(), json::FieldValidation::Strict).unwrap().0,
    )
}

fn outline(data: &[u8]) -> Vec<Node> {
    let mut value = Value::default();
    add_layers(
        &mut value,
        &ValueBytes { plain: Some(data.to_vec().into()), stored: None },
        None,
        None,
        (0, u32::MAX),
    );
    add(&mut value);
    value.layers.pop().unwrap().outline
}

fn password(data: &[u8]) -> Node {
    outline(data).into_iter().find(|node| node.path == "data.password").unwrap()
}

#[test]
fn a_secret_is_base64_in_json_but_not_in_protobuf() {
    let node = password(&protobuf());
    assert_eq!((&node.kind, &*node.text), (&NodeKind::Bytes { base64: "aHVudGVyMg==".into() }, "hunter2"));
    let tag = SegmentKind::Tag { number: 2, wire: 2 };
    assert_eq!(
        node.segments.into_iter().map(|segment| (segment.kind, segment.head)).collect::<Vec<_>>(),
        [
            (tag.clone(), vec![0x12]),
            (SegmentKind::Length(19), vec![19]),
            (SegmentKind::Key("password".into()), b"\x0a\x08password".into()),
            (tag, vec![0x12]),
            (SegmentKind::Length(7), vec![7]),
            (SegmentKind::Value, b"hunter2".into()),
        ]
    );
    assert_eq!(password(SECRET).kind, NodeKind::Base64 { decoded: "hunter2".into() });
}

#[test]
fn fields_are_explained_up_to_the_damage() {
    for mut data in [protobuf(), SECRET.to_vec(), cbor::encode(&Json::parse(SECRET).unwrap())] {
        let start = outline(&data).iter().find(|node| node.path == "immutable").unwrap().range.start;
        data[start as usize] = 0x1f;
        let last = outline(&data).pop().unwrap();
        assert_eq!((last.kind, last.range), (NodeKind::Damaged, start..data.len() as u32));
        assert!(password(&data).range.end <= start);
    }
    // The envelope's last four bytes are not announced by any length.
    let data = protobuf();
    assert_eq!(outline(&data[..data.len() - 14]).pop().unwrap().kind, NodeKind::Truncated { missing: 10 });
}

#[test]
fn every_byte_is_covered_once_after_any_flip_or_cut() {
    let encrypted = [&b"k8s:enc:aesgcm:v1:key1:"[..], &[7; 40]].concat();
    for data in [protobuf(), SECRET.to_vec(), cbor::encode(&Json::parse(SECRET).unwrap()), encrypted] {
        let flipped = (0..data.len() * 8).map(|bit| {
            let mut data = data.clone();
            data[bit / 8] ^= 1 << (bit % 8);
            data
        });
        for data in flipped.chain((0..=data.len()).map(|end| data[..end].to_vec())) {
            let nodes = outline(&data);
            let roots = nodes.iter().filter(|node| node.depth == 0);
            assert!(roots.flat_map(|node| node.range.clone()).eq(0..data.len() as u32), "{data:02x?}");
            assert!(nodes.is_sorted_by_key(|node| node.range.start), "{data:02x?}");
            for node in &nodes {
                assert!(
                    node.segments.iter().flat_map(|s| s.range.clone()).eq(node.range.clone()),
                    "{data:02x?}"
                );
            }
        }
    }
}

#[test]
fn a_long_list_is_folded_and_cut() {
    let nodes = outline(format!(r#"{{"data":[{}0]}}"#, "0,".repeat(9999)).as_bytes());
    assert_eq!(nodes.iter().filter(|node| node.depth == 2 && node.open == Some(false)).count(), 40);
    assert_eq!(nodes.last().unwrap().kind, NodeKind::Omitted);
}

#[test]
fn a_text_that_starts_with_a_brace_is_not_damaged_json() {
    assert_eq!(outline(b"{hello}")[0].text, "{hello}");
}

#[test]
fn a_message_keeps_its_length_when_its_content_is_cut() {
    let (whole, length) = (protobuf(), |data: &[u8]| {
        outline(data).iter().find(|node| node.kind == NodeKind::Object).unwrap().declared_length().unwrap()
    });
    assert_eq!(length(&whole[..whole.len() - 9]), length(&whole));
}

#[test]
fn the_length_before_a_kms_ciphertext_belongs_to_encrypted_data() {
    let data = [&b"k8s:enc:kms:v2:p:\x0a\x40"[..], &[7; 64], b"\x12\x01k\x1a\x01d\x28\x01"].concat();
    let rows: Vec<_> = outline(&data)[1..7].iter().map(|node| (node.depth, node.range.len())).collect();
    assert_eq!(rows, [(0, 66), (1, 32), (1, 12), (1, 4), (1, 16), (0, 3)]);
}

#[test]
fn a_cut_key_or_value_is_not_shown_as_complete() {
    let data = protobuf();
    let value = password(&data).value().unwrap().range.start as usize;
    assert_eq!([0, 4].map(|kept| password(&data[..value + kept]).text), ["…", "hunt…"]);
    assert!(outline(&data[..value - 6]).iter().any(|node| node.name == "data.pass…"));
}

#[test]
fn an_encrypted_value_is_explained_up_to_the_cut() {
    let damage =
        |parts: &[&[u8]]| outline(&parts.concat()).pop().filter(Node::is_damage).unwrap().range.len();
    assert_eq!(damage(&[b"k8s:enc:kms:v2:p:\x0a\x40", &[7; 64], b"\x12\x01k\x1a\x09d"]), 3);
    assert_eq!([5, 21, 37].map(|n| damage(&[b"k8s:enc:aescbc:v1:k:", &vec![7; n]])), [5; 3]);
}

#[test]
fn a_tag_that_overflows_gets_no_formula() {
    let data = [&protobuf()[..], b"\xb8\xf0\xdd\xa9\xb9\xce\xb2\x2d\x01"].concat();
    assert_eq!(outline(&data).pop().unwrap().segments[0].kind, SegmentKind::Header);
}

#[test]
fn a_map_entry_with_another_wire_type_is_damage() {
    // The ConfigMap's `data` is field 2. Its tag here has wire type 1, for eight bytes.
    let data = b"k8s\0\n\x0f\n\x02v1\x12\x09ConfigMap\x12\x09\x11\n\x01k\x12\x03abc";
    let last = outline(data).pop().unwrap();
    assert_eq!((last.kind, last.range), (NodeKind::Damaged, 23..32));
}
