//! Stored values, as the decoder reads them. The mode selects a provider that first encrypts the input, or none.

use crate::encryption_config::{self, CONFIG, KEY};
use crate::framing;
use crate::invariants::{assert_ranges, assert_round_trips};
use apimachinery::codec::{base64_decode, base64_encode, cbor};
use apimachinery::json::Json;
use encryption::TransformerMap;
use inspect::decode::{decode_input, load_transformers};

const STORED: &str = include_str!("../../../../tests/golden/manifests/stored.jsonl");
/// The resource whose first provider each mode uses: identity, aescbc, aesgcm and secretbox.
const RESOURCES: [&str; 4] = ["nodes", "secrets", "configmaps", "pods"];

thread_local! {
    static TRANSFORMERS: TransformerMap = load_transformers(CONFIG, &TransformerMap::none()).expect("it is valid");
}

pub fn run(data: &[u8]) {
    let Some((mode, plain)) = data.split_first() else { return };
    let transformers = TRANSFORMERS.with(Clone::clone);
    let pasted = encrypt(&transformers, usize::from(*mode) % RESOURCES.len(), plain);
    let key = if *mode < 128 { KEY } else { "" };
    if let Some(mut value) = decode_input(&pasted, key, "", Some(transformers), (0, u32::MAX)) {
        inspect::outline::add(&mut value);
        assert_ranges(&value);
    }
    assert_round_trips(plain);
}

fn encrypt(transformers: &TransformerMap, mode: usize, plain: &[u8]) -> Vec<u8> {
    encryption_config::encrypt(&transformers.lookup("", RESOURCES[mode]), plain)
}

/// Returns values that a real API server stored, the shortest first.
pub fn recorded() -> Vec<Vec<u8>> {
    let value =
        |line: &str| base64_decode(Json::parse(line.as_bytes()).ok()?.str_at("value_b64").as_bytes()).ok();
    let mut values: Vec<Vec<u8>> =
        STORED.lines().filter_map(value).filter(|value| !value.is_empty()).collect();
    values.sort_by_key(Vec::len);
    values
}

pub fn seeds() -> Vec<Vec<u8>> {
    let mut values = recorded();
    let (first, base64) = (values[0].clone(), base64_encode(&values[0]));
    let custom =
        br#"{"apiVersion":"a.b/v1","kind":"Jar","metadata":{"name":"\u00e9"},"spec":[1,-2.5e3,true,null]}"#;
    let kms_v2 = [
        &b"k8s:enc:kms:v2:vault:\x0a\x40"[..],
        &[7; 64],
        b"\x12\x01k\x1a\x02ab\x22\x08\x0a\x03a.b\x12\x01c\x28\x01",
    ];
    values.extend([
        custom.to_vec(),
        cbor::encode(&Json::parse(custom).expect("it is valid")),
        kms_v2.concat(),
        [&b"k8s:enc:kms:v1:vault:\x00\x02ab"[..], &[7; 48]].concat(),
        [KEY.as_bytes(), b"\n", &first, b"\n"].concat(),
        format!(r#"{{"kvs":[{{"key":"L2E=","mod_revision":7,"value":"{base64}"}}]}}"#).into(),
        base64.into(),
        "00000000  6b 38 73 00 0a 0b 0a 02  76 31 12 05 45 76 65 6e  |k8s.....v1..Even|\n*\n00000020  74  |t|\n".into(),
        "00000000: 6b38 7300 0a0b 0a02 7631 1205 4576 656e  k8s.....v1..Even\n00000010: 74  t\n".into(),
    ]);
    values.extend((1..RESOURCES.len()).map(|mode| TRANSFORMERS.with(|all| encrypt(all, mode, &first))));
    let encrypted = (1..RESOURCES.len()).map(|mode| framing::join(mode as u8, [first.clone()]));
    values.into_iter().map(|value| framing::join(0, [value])).chain(encrypted).collect()
}
