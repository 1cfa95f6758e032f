use apimachinery::codec::cbor::{CborError, MAGIC, decode, diagnostic, encode, spans};
use apimachinery::json;
use apimachinery::json::Json;

fn sample() -> Json {
    json!({"kind": "Jar", "spec": {"n": (i64::MIN), "list": ["x", 500, null]}})
}

#[test]
fn spans_cover_keys_headers_and_content() {
    let data = encode(&sample());
    let spans = spans(&data).unwrap();
    let parts = |path: &str| {
        let span = spans.iter().find(|span| span.path == path).unwrap();
        [&span.tag, &span.len, &span.value].map(|range| &data[range.clone()])
    };
    assert_eq!(parts(""), [&b""[..], b"", &MAGIC]);
    assert_eq!(parts("kind"), [&b"\x44kind"[..], b"\x43", b"Jar"]);
    assert_eq!(parts("spec.list"), [&b"\x44list"[..], b"\x83", b"\x41x\x19\x01\xf4\xf6"]);
    assert_eq!(parts("spec.list[1]"), [&b""[..], b"", b"\x19\x01\xf4"]);
}

#[test]
fn damaged_values_never_panic() {
    let data = encode(&sample());
    assert_eq!(decode(&data), Ok(sample()));
    for at in 0..data.len() {
        assert_eq!(decode(&data[..at]), Err(CborError::Malformed("unexpected EOF".into())), "{at}");
        for byte in 0..=u8::MAX {
            let mut damaged = data.clone();
            damaged[at] = byte;
            assert_eq!(spans(&damaged).is_ok(), decode(&damaged).is_ok());
            diagnostic(&damaged);
        }
    }
}

#[test]
fn nesting_is_limited() {
    for level in [&b"\x81"[..], b"\xa1\x41a"] {
        let too_deep = CborError::NotModelled("CBOR nested deeper than 1000 levels");
        assert_eq!(decode(&level.repeat(5000)), Err(too_deep));
    }
}
