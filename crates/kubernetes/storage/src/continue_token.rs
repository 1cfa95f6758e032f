//! Continue tokens, which hold the start key and the revision of a list's next page (`storage/continue.go`).
//!
//! A token is the unpadded base64url encoding of `{"v":"meta.k8s.io/v1","rv":42,"start":"name\u0000"}`.
//! `start` is the last returned key, relative to the list's prefix, followed by a zero byte. The watch cache
//! writes it with a leading slash; both forms are accepted.

use apimachinery::json::{Json, append_string};
use base64::Engine;

/// A decoded continue token.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ContinueToken {
    /// The first key of the page, including the list's prefix.
    pub from_key: String,
    /// The revision to read at; negative for the latest.
    pub revision: i64,
}

/// A malformed token, with upstream's description of the problem.
#[derive(Debug, PartialEq, Eq, thiserror::Error)]
#[error("continue key is not valid: {0}")]
pub struct InvalidToken(String);

const VERSION: &str = "meta.k8s.io/v1";

/// Decodes a token for a list under `prefix`.
pub fn decode(token: &str, prefix: &str) -> Result<ContinueToken, InvalidToken> {
    let not_valid = |reason: &str| InvalidToken(reason.to_owned());
    // Go's decoder ignores trailing bits.
    let lenient = base64::engine::GeneralPurposeConfig::new()
        .with_decode_allow_trailing_bits(true)
        .with_decode_padding_mode(base64::engine::DecodePaddingMode::RequireNone);
    let engine = base64::engine::GeneralPurpose::new(&base64::alphabet::URL_SAFE, lenient);
    let text = engine.decode(token).map_err(|_| {
        let at = token
            .bytes()
            .position(|b| !(b.is_ascii_alphanumeric() || b == b'-' || b == b'_'))
            .unwrap_or(token.len().saturating_sub(1));
        not_valid(&format!("illegal base64 data at input byte {at}"))
    })?;
    let json = Json::parse(&text).map_err(|e| not_valid(&e.to_string()))?;
    if !matches!(json, Json::Obj(_) | Json::Null) {
        let kind = json.kind_name();
        return Err(not_valid(&format!(
            "json: cannot unmarshal {kind} into Go value of type storage.continueToken"
        )));
    }
    for (field, go_type) in [("v", "string"), ("rv", "int64"), ("start", "string")] {
        let found = match (json.get(field), go_type) {
            (None | Some(Json::Null), _) | (Some(Json::Str(_)), "string") | (Some(Json::Int(_)), "int64") => {
                continue;
            }
            (Some(number @ Json::Float(_)), "int64") => format!("number {}", number.to_text()),
            (Some(other), _) => other.kind_name().to_owned(),
        };
        return Err(not_valid(&format!(
            "json: cannot unmarshal {found} into Go struct field continueToken.{field} of type {go_type}"
        )));
    }
    let version = json.str_at("v");
    if version != VERSION {
        return Err(not_valid(&format!("server does not recognize this encoded version {version}")));
    }
    let revision = json.int_at("rv").unwrap_or(0);
    if revision == 0 {
        return Err(not_valid(&format!("incorrect encoded start resourceVersion (version {VERSION})")));
    }
    let start = json.str_at("start");
    if start.is_empty() {
        return Err(not_valid(&format!("encoded start key empty (version {VERSION})")));
    }
    let key = if start.starts_with('/') { start.to_owned() } else { format!("/{start}") };
    if clean(&key) != key {
        return Err(not_valid(start));
    }
    let from_key = format!("{prefix}{}", key.trim_start_matches('/'));
    Ok(ContinueToken { from_key, revision })
}

/// Encodes a token for the page that starts at `start_key`. Returns `None` unless the key is under `prefix`.
pub fn encode(start_key: &str, prefix: &str, revision: i64) -> Option<String> {
    let suffix = start_key.strip_prefix(prefix)?;
    if suffix.is_empty() {
        return None;
    }
    let mut text = format!("{{\"v\":\"{VERSION}\",\"rv\":{revision},\"start\":").into_bytes();
    append_string(suffix, &mut text);
    text.push(b'}');
    Some(base64::engine::general_purpose::URL_SAFE_NO_PAD.encode(text))
}

/// Normalizes an absolute path like Go's `path.Clean`.
fn clean(path: &str) -> String {
    let mut out: Vec<&str> = Vec::new();
    for part in path.split('/') {
        match part {
            "" | "." => {}
            ".." => {
                out.pop();
            }
            p => out.push(p),
        }
    }
    format!("/{}", out.join("/"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn round_trip_and_both_forms() {
        let prefix = "/registry/configmaps/demo/";
        let token = encode("/registry/configmaps/demo/e2\0", prefix, 42).unwrap();
        assert_eq!(
            base64::engine::general_purpose::URL_SAFE_NO_PAD.decode(&token).unwrap(),
            br#"{"v":"meta.k8s.io/v1","rv":42,"start":"e2\u0000"}"#
        );
        let expected = ContinueToken { from_key: "/registry/configmaps/demo/e2\0".into(), revision: 42 };
        assert_eq!(decode(&token, prefix), Ok(expected.clone()));
        let slashed = encode("/registry/configmaps/demo/e2\0", "/registry/configmaps/demo", 42).unwrap();
        assert_eq!(decode(&slashed, prefix), Ok(expected));
    }

    #[test]
    fn errors() {
        let token = |t: &str| base64::engine::general_purpose::URL_SAFE_NO_PAD.encode(t);
        for (t, text) in [
            (
                token(r#"{"v":"meta.k8s.io/v1","rv":0,"start":"a"}"#),
                "incorrect encoded start resourceVersion (version meta.k8s.io/v1)",
            ),
            (token(r#"{"v":"meta.k8s.io/v1","rv":1}"#), "encoded start key empty (version meta.k8s.io/v1)"),
            (token(r#"{"v":"meta.k8s.io/v1","rv":1,"start":"../a"}"#), "../a"),
            (token(r#"{"v":"x","rv":1,"start":"a"}"#), "server does not recognize this encoded version x"),
        ] {
            assert_eq!(
                decode(&t, "/p/").unwrap_err().to_string(),
                format!("continue key is not valid: {text}")
            );
        }
        assert_eq!(
            decode("*", "/p/").unwrap_err().to_string(),
            "continue key is not valid: illegal base64 data at input byte 0"
        );
    }
}
