//! Manifests: YAML as kubectl and the editor read it, and its conversion to a built-in kind.

use crate::invariants::{assert_ranges, assert_round_trips, assert_yaml_round_trip};
use apimachinery::catalog::Gvk;
use apimachinery::codec::json::{self, FieldValidation};
use apimachinery::codec::proto;
use apimachinery::yaml;

const MANIFESTS: &str = include_str!("../../../../tests/golden/manifests/inputs.yaml");
const SYNTAX: &str = r#"%TAG !e! tag:yaml.org,2002:
---
base: &base {a: 1, ? b : [0x1F, 0o7, -1_000, .5e3, ~, yes, 2001-01-01T00:00:00Z]}
merged: {<<: [*base, {c: !e!str 3}], d: !!binary aGk=, e: !<local> x}
quoted: ["\x41\u00e9\n", 'it''s']
literal: |+2
   kept # text

folded: >- # comment
  two
  lines
...
"#;

pub fn run(data: &[u8]) {
    yaml::decode_stream(&yaml::transcoded(data));
    if let Ok(text) = str::from_utf8(data) {
        assert_ranges(&inspect::decode::decode_manifest(text, None));
        for position in yaml::positions(data).unwrap_or_default() {
            assert!(text.get(position.key).and(text.get(position.value)).is_some(), "{}", position.path);
        }
    }
    let Ok(document) = yaml::to_json(data) else { return };
    if let Ok(strict) = yaml::to_json_strict(data) {
        assert_eq!(strict, document);
    }
    assert_yaml_round_trip(&document);
    let gvk = Gvk::from_api_version(document.str_at("apiVersion"), document.str_at("kind"));
    if let Ok((object, _)) = json::decode(&gvk, &document, FieldValidation::Ignore) {
        assert_round_trips(&proto::encode(&gvk, &object));
    }
}

pub fn seeds() -> Vec<Vec<u8>> {
    let manifests =
        MANIFESTS.split("---\n").map(|document| &document[document.find("apiVersion").unwrap_or(0)..]);
    let utf16 = "\u{feff}a: b\n".encode_utf16().flat_map(u16::to_le_bytes).collect();
    manifests.chain([SYNTAX, r#"{"a": [1.5, null]} {"b": {}}"#]).map(Vec::from).chain([utf16]).collect()
}
