//! Schema-driven JSON and protobuf codecs, the CBOR codec, and the mapping from encoded bytes to fields.

pub mod budget;
pub mod cbor;
pub mod json;
pub(crate) mod json_encode;
pub mod proto;
mod proto_check;
mod proto_encode;
pub mod spans;
pub mod truncated;
pub mod unstructured;

/// Decodes like Go's `base64.StdEncoding`, skipping line breaks. The error is upstream's message text.
pub fn base64_decode(s: &[u8]) -> Result<Vec<u8>, String> {
    let corrupt = |i: usize| Err(format!("illegal base64 data at input byte {i}"));
    let mut out = Vec::with_capacity(s.len() / 4 * 3);
    let mut quad = [0u8; 4];
    let mut n = 0;
    let mut i = 0;
    while i < s.len() {
        let c = s[i];
        i += 1;
        let v = match c {
            b'A'..=b'Z' => c - b'A',
            b'a'..=b'z' => c - b'a' + 26,
            b'0'..=b'9' => c - b'0' + 52,
            b'+' => 62,
            b'/' => 63,
            b'\r' | b'\n' => continue,
            b'=' => {
                if n < 2 {
                    return corrupt(i - 1);
                }
                let skip = |mut i: usize| {
                    while i < s.len() && matches!(s[i], b'\r' | b'\n') {
                        i += 1;
                    }
                    i
                };
                if n == 2 {
                    i = skip(i);
                    if i == s.len() {
                        return corrupt(s.len());
                    }
                    if s[i] != b'=' {
                        return corrupt(i - 1);
                    }
                    i += 1;
                }
                i = skip(i);
                if i < s.len() {
                    return corrupt(i);
                }
                out.push(quad[0] << 2 | quad[1] >> 4);
                if n == 3 {
                    out.push(quad[1] << 4 | quad[2] >> 2);
                }
                return Ok(out);
            }
            _ => return corrupt(i - 1),
        };
        quad[n] = v;
        n += 1;
        if n == 4 {
            out.extend_from_slice(&[
                quad[0] << 2 | quad[1] >> 4,
                quad[1] << 4 | quad[2] >> 2,
                quad[2] << 6 | quad[3],
            ]);
            n = 0;
        }
    }
    if n > 0 {
        // Go reports the start of the incomplete quantum.
        return corrupt(s.len() - n);
    }
    Ok(out)
}

/// Encodes as standard base64 with padding.
pub fn base64_encode(b: &[u8]) -> String {
    base64::Engine::encode(&base64::engine::general_purpose::STANDARD, b)
}
