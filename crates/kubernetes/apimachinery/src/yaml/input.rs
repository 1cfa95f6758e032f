//! Prepares text for libyaml-safer, which misreads UTF-16 and panics on some input.

use super::YamlError;
use super::stream::transcoded;
use std::borrow::Cow;

/// The line break that ends an unterminated last line. Unlike a newline, it can be recognized in a scalar's value.
pub(super) const ADDED_BREAK: char = '\u{2028}';
const BREAKS: [char; 5] = ['\n', '\r', '\u{85}', '\u{2028}', '\u{2029}'];

/// Converts the input to UTF-8 without a byte order mark.
pub(super) fn decoded(data: &[u8]) -> Result<Cow<'_, str>, YamlError> {
    if data.starts_with(b"\xff\xfe") || data.starts_with(b"\xfe\xff") {
        return Ok(String::from_utf8_lossy(&transcoded(data)).into_owned().into());
    }
    let text = str::from_utf8(data).map_err(|e| YamlError::new(invalid_utf8(data, e.valid_up_to())))?;
    Ok(text.strip_prefix('\u{feff}').unwrap_or(text).into())
}

/// Returns go-yaml's error for text that is not valid UTF-8 from the offset `bad`.
fn invalid_utf8(text: &[u8], bad: usize) -> &'static str {
    let control = |b: &u8| matches!(b, 0..=8 | 11 | 12 | 14..=31 | 127);
    if text[..bad].iter().any(control) {
        return "control characters are not allowed";
    }
    let width = match text[bad] {
        0xc0..=0xdf => 2,
        0xe0..=0xef => 3,
        0xf0..=0xf7 => 4,
        _ => return "invalid leading UTF-8 octet",
    };
    match text.get(bad..bad + width) {
        None => "incomplete UTF-8 octet sequence",
        Some(c) if c[1..].iter().any(|b| b & 0xc0 != 0x80) => "invalid trailing UTF-8 octet",
        Some(_) if width == 3 => "invalid Unicode character",
        Some(_) => "invalid length of a UTF-8 sequence",
    }
}

/// Returns whether the text may end within an escape or within a line of a block scalar. The scanner panics there.
pub(super) fn needs_final_break(text: &str) -> bool {
    let ends_header = |rest: &str| {
        let rest = rest.trim_start_matches(|c| matches!(c, '+' | '-' | '0'..='9'));
        let rest = rest.trim_start_matches([' ', '\t']);
        rest.starts_with('#') || rest.starts_with(BREAKS)
    };
    text.ends_with('\\') || !text.ends_with(BREAKS) && text.split(['|', '>']).skip(1).any(ends_header)
}

/// Replaces each `!` that may start a tag directly before a comma, on which the scanner panics, with `@`. That is
/// an error where a token starts and ordinary text elsewhere, so if the result parses, the text has no such tag.
///
/// Returns `None` if there is nothing to replace.
pub(super) fn without_tags_before_commas(text: &str) -> Option<Vec<u8>> {
    if !text.contains('!') {
        return None;
    }
    let mut out = text.as_bytes().to_vec();
    // Whether the following bytes are the rest of `!name,` and of `!<name>,`.
    let (mut short, mut verbatim) = (false, false);
    for (at, byte) in text.bytes().enumerate().rev() {
        let in_uri = byte.is_ascii_alphanumeric() || b"_-;/?:@&=+$.%!~*'()".contains(&byte);
        if short && byte == b'!' {
            out[at] = b'@';
        } else if verbatim && byte == b'<' && text[..at].ends_with('!') {
            out[at - 1] = b'@';
        }
        short = byte == b',' || short && in_uri;
        verbatim = text.as_bytes()[at..].starts_with(b">,") || verbatim && (in_uri || b",[]".contains(&byte));
    }
    (out != text.as_bytes()).then_some(out)
}
