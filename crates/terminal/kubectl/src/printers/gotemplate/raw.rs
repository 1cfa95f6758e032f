//! Non-UTF-8 bytes in template strings, such as the result of `base64decode`. They are held as private-use
//! characters until printed.

const FIRST: u32 = 0x10_ff00;

/// Encodes arbitrary bytes as a string, mapping invalid UTF-8 to reserved characters.
pub(super) fn text(bytes: &[u8]) -> String {
    let mut out = String::new();
    for chunk in bytes.utf8_chunks() {
        out += chunk.valid();
        out.extend(chunk.invalid().iter().filter_map(|b| char::from_u32(FIRST + u32::from(*b))));
    }
    out
}

/// Reverses `text`.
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
