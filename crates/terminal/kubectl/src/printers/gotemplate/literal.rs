//! Number literals in Go templates (`text/template/parse`).

use super::parse::NodeKind;
use gocompat::strconv::quote;

/// Parses an integer or floating-point literal.
pub(super) fn number(text: &str) -> Result<NodeKind, String> {
    let plain = text.replace('_', "").to_lowercase();
    let (sign, digits) = match plain.strip_prefix('-') {
        Some(d) => (-1, d),
        None => (1, plain.strip_prefix('+').unwrap_or(&plain)),
    };
    let radix = match digits.get(..2) {
        Some("0x") => Some((16, &digits[2..])),
        Some("0o") => Some((8, &digits[2..])),
        Some("0b") => Some((2, &digits[2..])),
        _ if digits.len() > 1 && digits.starts_with('0') && digits.bytes().all(|b| b.is_ascii_digit()) => {
            Some((8, &digits[1..]))
        }
        _ => None,
    };
    if plain.ends_with('i') && radix.is_none_or(|r| r.0 != 16) {
        return Err(format!("not modelled here: complex numbers in templates: {text}"));
    }
    let whole = match radix {
        Some((r, d)) => i64::from_str_radix(d, r).ok(),
        None => digits.parse::<i64>().ok(),
    };
    if let Some(n) = whole {
        return Ok(NodeKind::Int(sign * n, text.to_owned()));
    }
    match digits.parse::<f64>() {
        Ok(f) if digits.contains(['.', 'e']) => Ok(NodeKind::Float(f * sign as f64, text.to_owned())),
        Ok(_) => Err(format!("integer overflow: {}", quote(text))),
        Err(_) => Err(format!("bad number syntax: {}", quote(text))),
    }
}
