//! Conversions between strings and basic types, as in Go's `strconv`.

use core::fmt::{Display, LowerExp};
use core::num::{IntErrorKind, ParseIntError};

/// Characters with a one-letter escape, and that letter.
const ESCAPES: [(char, char); 8] = [
    ('\x07', 'a'),
    ('\x08', 'b'),
    ('\x0c', 'f'),
    ('\n', 'n'),
    ('\r', 'r'),
    ('\t', 't'),
    ('\x0b', 'v'),
    ('\\', '\\'),
];

/// Returns `text` as a Go string literal, as `%q` prints it.
pub fn quote(text: &str) -> String {
    quote_bytes(text.as_bytes())
}

/// Quotes arbitrary bytes. Invalid UTF-8 becomes `\x` escapes.
pub fn quote_bytes(bytes: &[u8]) -> String {
    let mut out = String::from('"');
    for chunk in bytes.utf8_chunks() {
        for c in chunk.valid().chars() {
            match (ESCAPES.iter().find(|escape| escape.0 == c), u32::from(c)) {
                (Some(&(_, letter)), _) => out.extend(['\\', letter]),
                _ if c == '"' => out += "\\\"",
                _ if is_print(c) => out.push(c),
                (_, code @ ..0x80) => out += &format!("\\x{code:02x}"),
                (_, code @ 0x80..0x10000) => out += &format!("\\u{code:04x}"),
                (_, code) => out += &format!("\\U{code:08x}"),
            }
        }
        out.extend(chunk.invalid().iter().map(|byte| format!("\\x{byte:02x}")));
    }
    out + "\""
}

/// Approximates `strconv.IsPrint` without Unicode tables: unassigned code points count as printable.
pub fn is_print(c: char) -> bool {
    let u = c as u32;
    if u < 0x7f {
        return u >= 0x20;
    }
    !(c.is_control()
        || c.is_whitespace()
        || u == 0xad
        || (0x200b..=0x200f).contains(&u)
        || (0x202a..=0x202e).contains(&u)
        || (0x2060..=0x206f).contains(&u)
        || (0xe000..=0xf8ff).contains(&u)
        || u == 0xfeff
        || (0xfff0..=0xfffb).contains(&u)
        || (u & 0xfffe) == 0xfffe
        || u >= 0xe0000)
}

/// Returns the value of a quoted Go literal, or `None` on invalid syntax. Single quotes may enclose several
/// characters, as in JSONPath.
pub fn unquote(literal: &str) -> Option<String> {
    let delimiter = literal.chars().next().filter(|c| matches!(c, '"' | '\'' | '`'))?;
    let body = literal[1..].strip_suffix(delimiter)?;
    if delimiter == '`' {
        return Some(body.replace('\r', ""));
    }
    let (mut out, mut chars) = (Vec::new(), body.chars());
    while let Some(mut c) = chars.next() {
        if c == delimiter {
            return None;
        }
        if c == '\\' {
            let letter = chars.next()?;
            let mut digits = |first: u32, count: usize, radix: u32| {
                (0..count).try_fold(first, |code, _| Some(code * radix + chars.next()?.to_digit(radix)?))
            };
            c = match letter {
                'x' | '0'..='7' => {
                    let (first, radix) = letter.to_digit(8).map_or((0, 16), |first| (first, 8));
                    out.push(u8::try_from(digits(first, 2, radix)?).ok()?);
                    continue;
                }
                'u' => char::from_u32(digits(0, 4, 16)?)?,
                'U' => char::from_u32(digits(0, 8, 16)?)?,
                _ if letter == delimiter => letter,
                _ => ESCAPES.iter().find(|escape| escape.1 == letter)?.0,
            };
        }
        out.extend(c.encode_utf8(&mut [0; 4]).bytes());
    }
    Some(String::from_utf8_lossy(&out).into_owned())
}

/// Parses a boolean like `strconv.ParseBool`.
pub fn parse_bool(text: &str) -> Result<bool, String> {
    match text {
        "1" | "t" | "T" | "true" | "TRUE" | "True" => Ok(true),
        "0" | "f" | "F" | "false" | "FALSE" | "False" => Ok(false),
        _ => Err(format!("strconv.ParseBool: parsing {}: invalid syntax", quote(text))),
    }
}

/// Parses a signed 64-bit integer, with the errors of `strconv.ParseInt`.
pub fn parse_int(text: &str, radix: u32) -> Result<i64, String> {
    i64::from_str_radix(text, radix).map_err(|e| num_error("ParseInt", text, &e))
}

/// Parses an unsigned 64-bit integer, with the errors of `strconv.ParseUint`.
pub fn parse_uint(text: &str, radix: u32) -> Result<u64, String> {
    u64::from_str_radix(text, radix).map_err(|e| num_error("ParseUint", text, &e))
}

/// Parses a decimal integer, with the errors of `strconv.Atoi`.
pub fn atoi(text: &str) -> Result<i64, String> {
    text.parse().map_err(|e| num_error("Atoi", text, &e))
}

fn num_error(function: &str, text: &str, error: &ParseIntError) -> String {
    let reason = match error.kind() {
        IntErrorKind::PosOverflow | IntErrorKind::NegOverflow => "value out of range",
        _ => "invalid syntax",
    };
    format!("strconv.{function}: parsing {}: {reason}", quote(text))
}

/// Formats a finite `f32` or `f64` like `FormatFloat(value, 'g', -1, _)`: the shortest digits that round-trip,
/// with an exponent below 1e-4 and from 1e6.
pub fn format_float(value: impl Display + LowerExp) -> String {
    match format!("{value:e}").split_once('e').map(|(digits, exponent)| (digits, exponent.parse::<i32>())) {
        Some((digits, Ok(exponent @ (..-4 | 6..)))) => format!("{digits}e{exponent:+03}"),
        _ => value.to_string(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn quotes_and_unquotes() {
        let (text, literal) = ("é\"\\\n\x01\u{ad}\u{e0001}", r#""é\"\\\n\x01\u00ad\U000e0001""#);
        assert_eq!((quote(text), unquote(literal)), (literal.into(), Some(text.into())));
        assert_eq!(quote_bytes(b"k8s\0\xe2\x82"), r#""k8s\x00\xe2\x82""#);
        assert_eq!(unquote(r"'\101\''").unwrap(), "A'");
        for invalid in ["", "'", "éé", r"'\q'", r"'\x4'", r"'\777'", r"'\Uffffffff'", "'a'b'"] {
            assert_eq!(unquote(invalid), None, "{invalid}");
        }
    }

    #[test]
    fn converts_numbers() {
        assert_eq!((parse_int("-ff", 16), parse_bool("T")), (Ok(-255), Ok(true)));
        assert_eq!(parse_uint("-1", 10).unwrap_err(), r#"strconv.ParseUint: parsing "-1": invalid syntax"#);
        assert!(atoi("9223372036854775808").unwrap_err().ends_with("value out of range"));
        let floats = [0.0, 5e-6, 0.00016, 999_999.0, 16_777_216.0].map(format_float);
        assert_eq!(floats, ["0", "5e-06", "0.00016", "999999", "1.6777216e+07"]);
    }
}
