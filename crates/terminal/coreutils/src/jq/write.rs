//! JSON as `jq` prints it: indentation, sorted keys, numbers in C's shortest form, only what must be escaped.

use super::value::Val;
use std::fmt::Write as _;

pub(super) struct Style {
    /// One level of indentation; empty: all on one line.
    pub(super) indent: String,
    pub(super) sort: bool,
    pub(super) ascii: bool,
}

impl Style {
    pub(super) fn compact() -> Style {
        Style { indent: String::new(), sort: false, ascii: false }
    }

    pub(super) fn text(&self, v: &Val) -> String {
        let mut out = String::new();
        self.value(v, 0, &mut out);
        out
    }

    fn line(&self, level: usize, out: &mut String) {
        if !self.indent.is_empty() {
            out.push('\n');
            (0..level).for_each(|_| out.push_str(&self.indent));
        }
    }

    fn value(&self, v: &Val, level: usize, out: &mut String) {
        match v {
            Val::Null => out.push_str("null"),
            Val::Bool(b) => out.push_str(if *b { "true" } else { "false" }),
            Val::Int(i) => out.push_str(&i.to_string()),
            Val::Float(f) => out.push_str(&number(*f)),
            Val::Str(s) => self.string(s, out),
            Val::Arr(a) if a.is_empty() => out.push_str("[]"),
            Val::Obj(o) if o.is_empty() => out.push_str("{}"),
            // Computed values can exceed the parser's depth limit.
            Val::Arr(_) | Val::Obj(_) if level > 1000 => out.push_str("\"<skipped: too deep>\""),
            Val::Arr(a) => {
                out.push('[');
                for (i, v) in a.iter().enumerate() {
                    if i > 0 {
                        out.push(',');
                    }
                    self.line(level + 1, out);
                    self.value(v, level + 1, out);
                }
                self.line(level, out);
                out.push(']');
            }
            Val::Obj(o) => {
                let mut entries: Vec<_> = o.iter().collect();
                if self.sort {
                    entries.sort_by(|a, b| a.0.cmp(b.0));
                }
                out.push('{');
                for (i, (k, v)) in entries.into_iter().enumerate() {
                    if i > 0 {
                        out.push(',');
                    }
                    self.line(level + 1, out);
                    self.string(k, out);
                    out.push_str(if self.indent.is_empty() { ":" } else { ": " });
                    self.value(v, level + 1, out);
                }
                self.line(level, out);
                out.push('}');
            }
        }
    }

    fn string(&self, s: &str, out: &mut String) {
        out.push('"');
        for c in s.chars() {
            match c {
                '"' => out.push_str("\\\""),
                '\\' => out.push_str("\\\\"),
                '\n' => out.push_str("\\n"),
                '\t' => out.push_str("\\t"),
                '\r' => out.push_str("\\r"),
                '\u{8}' => out.push_str("\\b"),
                '\u{c}' => out.push_str("\\f"),
                c if c < ' ' || c == '\u{7f}' => {
                    let _ = write!(out, "\\u{:04x}", u32::from(c)); // a String takes everything
                }
                c if self.ascii && !c.is_ascii() => {
                    for unit in c.encode_utf16(&mut [0; 2]) {
                        let _ = write!(out, "\\u{unit:04x}"); // as above
                    }
                }
                c => out.push(c),
            }
        }
        out.push('"');
    }
}

/// A number in jq's form: `1e+20`, `3e-05`, `0.1`.
fn number(f: f64) -> String {
    if f.is_nan() {
        return "null".to_owned();
    }
    let f = f.clamp(f64::MIN, f64::MAX);
    let e = format!("{f:e}");
    let (mantissa, exp) = e.split_once('e').unwrap_or((&e, "0"));
    let exp: i32 = exp.parse().unwrap_or(0);
    let (sign, mantissa) = mantissa.strip_prefix('-').map_or(("", mantissa), |m| ("-", m));
    let digits: String = mantissa.chars().filter(char::is_ascii_digit).collect();
    let (point, len) = (exp + 1, digits.len() as i32);
    if point <= -4 || point > len + 15 {
        let fraction = if digits.len() > 1 { format!(".{}", &digits[1..]) } else { String::new() };
        let (s, exp) = if exp < 0 { ('-', -exp) } else { ('+', exp) };
        return format!("{sign}{}{fraction}e{s}{exp:02}", &digits[..1]);
    }
    if point <= 0 {
        return format!("{sign}0.{}{digits}", "0".repeat(point.unsigned_abs() as usize));
    }
    if point >= len {
        return format!("{sign}{digits}{}", "0".repeat((point - len) as usize));
    }
    let (whole, fraction) = digits.split_at(point as usize);
    format!("{sign}{whole}.{fraction}")
}
