//! Formats an etcd key for display.

/// The most bytes of a key that are shown. A key can have a megabyte, which can take a browser minutes to draw.
const MAX_SHOWN: usize = 4096;

/// Whether a character has no width, or changes the direction of the text.
fn is_invisible(c: char) -> bool {
    matches!(c, '\u{ad}' | '\u{61c}' | '\u{feff}')
        || matches!(c, '\u{200b}'..='\u{200f}' | '\u{2028}'..='\u{202e}' | '\u{2060}'..='\u{206f}')
}

/// Formats an etcd key, escaping invalid bytes and control or invisible characters. A very long one is cut off.
pub fn key_text(key: &[u8]) -> String {
    let mut out = String::new();
    for chunk in key[..key.len().min(MAX_SHOWN)].utf8_chunks() {
        for c in chunk.valid().chars() {
            if c.is_control() || is_invisible(c) {
                out.extend(c.escape_default());
            } else {
                out.push(c);
            }
        }
        for byte in chunk.invalid() {
            out.push_str(&format!("\\x{byte:02x}"));
        }
    }
    out.extend((key.len() > MAX_SHOWN).then_some('…'));
    out
}

#[cfg(test)]
mod tests {
    #[test]
    fn keys_are_printable() {
        assert_eq!(super::key_text(b"/registry/pods/a"), "/registry/pods/a");
        assert_eq!(super::key_text(&[b'a', 0, 0xff]), "a\\u{0}\\xff");
        assert_eq!(super::key_text("a\u{202e}gnp.exe".as_bytes()), "a\\u{202e}gnp.exe");
        assert_eq!(super::key_text(&[b'a'; 5000]), "a".repeat(4096) + "…");
    }
}
