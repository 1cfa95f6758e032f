//! Shows text that comes from someone else's file, without letting it control what shows it.

/// Reports whether a character starts or ends a bidirectional embedding, override or isolate, which reorders the text
/// that follows it (Unicode Standard Annex 9, section 2).
pub fn is_directional(c: char) -> bool {
    matches!(c, '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}')
}

/// Returns the text as one line, with escapes such as `\n` and `\u{1b}` for control and directional characters.
pub fn printable(text: &str) -> String {
    let mut line = String::with_capacity(text.len());
    for c in text.chars() {
        if c.is_control() || is_directional(c) {
            line.extend(c.escape_default());
        } else {
            line.push(c);
        }
    }
    line
}
