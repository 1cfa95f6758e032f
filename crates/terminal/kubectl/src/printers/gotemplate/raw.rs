//! Bytes inside a text that are no text: a template's strings may hold any, as what `base64decode` makes of a Helm release.
//! Each stands as a character of the last private plane until the text is printed.

const FIRST: u32 = 0x10_ff00;

/// Bytes as a text that remembers them.
pub(super) fn text(bytes: &[u8]) -> String {
    let mut out = String::new();
    for chunk in bytes.utf8_chunks() {
        out += chunk.valid();
        out.extend(chunk.invalid().iter().filter_map(|b| char::from_u32(FIRST + u32::from(*b))));
    }
    out
}

/// The bytes of such a text.
pub(crate) fn bytes(text: &str) -> Vec<u8> {
    let mut out = Vec::with_capacity(text.len());
    for c in text.chars() {
        match u8::try_from(u32::from(c).wrapping_sub(FIRST)) {
            Ok(b) if b >= 0x80 => out.push(b),
            _ => out.extend(c.encode_utf8(&mut [0; 4]).bytes()),
        }
    }
    out
}
