//! Strings and numbers as Go writes them. Upstream: `strconv.Unquote` and `text/template/parse`.

use super::parse::NodeKind;
use apimachinery::json::go_quote;

/// The number of an escape: `first` and so many more digits.
fn code(chars: &mut core::str::Chars, first: &str, digits: usize, radix: u32) -> Option<u32> {
    let text: String = first.chars().chain(chars.by_ref().take(digits)).collect();
    (text.len() == digits + first.len()).then(|| u32::from_str_radix(&text, radix).ok()).flatten()
}

/// Go's `strconv.Unquote`; `None`: invalid syntax.
pub(super) fn unquote(text: &str) -> Option<String> {
    let inner = text.get(1..text.len().checked_sub(1)?)?;
    if text.starts_with('`') {
        return Some(inner.replace('\r', ""));
    }
    let (mut out, mut chars) = (Vec::new(), inner.chars());
    while let Some(c) = chars.next() {
        if c != '\\' {
            out.extend(c.encode_utf8(&mut [0; 4]).bytes());
            continue;
        }
        let code = match chars.next()? {
            'x' => Err(u8::try_from(code(&mut chars, "", 2, 16)?).ok()?),
            'u' => Ok(char::from_u32(code(&mut chars, "", 4, 16)?)?),
            'U' => Ok(char::from_u32(code(&mut chars, "", 8, 16)?)?),
            d @ '0'..='7' => Err(u8::try_from(code(&mut chars, &d.to_string(), 2, 8)?).ok()?),
            c => Ok(match c {
                'a' => '\x07',
                'b' => '\x08',
                'f' => '\x0c',
                'n' => '\n',
                'r' => '\r',
                't' => '\t',
                'v' => '\x0b',
                '\\' => '\\',
                q if text.starts_with(q) => q,
                _ => return None,
            }),
        };
        match code {
            Ok(c) => out.extend(c.encode_utf8(&mut [0; 4]).bytes()),
            Err(b) => out.push(b),
        }
    }
    Some(String::from_utf8_lossy(&out).into_owned())
}

/// A number's value: whole, or with a fraction or an exponent.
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
        Ok(_) => Err(format!("integer overflow: {}", go_quote(text))),
        Err(_) => Err(format!("bad number syntax: {}", go_quote(text))),
    }
}
