//! awk's values: numbers, strings, and strings from the input that look like numbers.

use shell::cformat::Spec;
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;

pub(super) type Bytes = Rc<Vec<u8>>;

/// An associative array, iterated in key order.
pub(super) type Array = Rc<RefCell<BTreeMap<Vec<u8>, Value>>>;

#[derive(Clone, Debug, Default)]
pub(super) enum Value {
    #[default]
    Unset,
    Number(f64),
    Text(Bytes),
    /// Input text; compares as a number if it looks like one.
    Input(Bytes),
}

/// Length of the number at the start of `s`, without leading blanks.
pub(super) fn number_length(s: &[u8]) -> usize {
    let digits = |mut i: usize| {
        while s.get(i).is_some_and(u8::is_ascii_digit) {
            i += 1;
        }
        i
    };
    let start = usize::from(matches!(s.first(), Some(b'+' | b'-')));
    let mut end = digits(start);
    let mut count = end - start;
    if s.get(end) == Some(&b'.') {
        let after = digits(end + 1);
        count += after - end - 1;
        if count > 0 {
            end = after;
        }
    }
    if count == 0 {
        return 0;
    }
    if matches!(s.get(end), Some(b'e' | b'E')) {
        let from = end + 1 + usize::from(matches!(s.get(end + 1), Some(b'+' | b'-')));
        let to = digits(from);
        if to > from {
            end = to;
        }
    }
    end
}

/// Parses the numeric prefix of `s`.
pub(super) fn to_number(s: &[u8]) -> f64 {
    let s = s.trim_ascii_start();
    let n = number_length(s);
    std::str::from_utf8(&s[..n])
        .ok()
        .and_then(|t| t.strip_prefix('+').unwrap_or(t).parse().ok())
        .unwrap_or(0.0)
}

fn looks_numeric(s: &[u8]) -> bool {
    let s = s.trim_ascii();
    !s.is_empty() && number_length(s) == s.len()
}

/// The largest integer in mawk.
const MAX_INT: f64 = i32::MAX as f64;

/// Formats integers exactly and other numbers with `format`.
pub(super) fn number_text(n: f64, format: &[u8]) -> Vec<u8> {
    if n == n.trunc() && n.abs() <= MAX_INT {
        return (n as i64).to_string().into_bytes();
    }
    if !n.is_finite() {
        let sign = if n.is_sign_negative() { "-" } else { "" };
        return format!("{sign}{}", if n.is_nan() { "nan" } else { "inf" }).into_bytes();
    }
    sprintf(format, &[Value::Number(n)], b"%.6g")
}

impl Value {
    pub(super) fn text(s: impl Into<Vec<u8>>) -> Value {
        Value::Text(Rc::new(s.into()))
    }

    pub(super) fn input(s: impl Into<Vec<u8>>) -> Value {
        Value::Input(Rc::new(s.into()))
    }

    pub(super) fn number(&self) -> f64 {
        match self {
            Value::Unset => 0.0,
            Value::Number(n) => *n,
            Value::Text(s) | Value::Input(s) => to_number(s),
        }
    }

    pub(super) fn bytes(&self, format: &[u8]) -> Bytes {
        match self {
            Value::Unset => Bytes::default(),
            Value::Number(n) => Rc::new(number_text(*n, format)),
            Value::Text(s) | Value::Input(s) => s.clone(),
        }
    }

    pub(super) fn truth(&self) -> bool {
        match self {
            Value::Unset => false,
            Value::Number(n) => *n != 0.0,
            Value::Text(s) => !s.is_empty(),
            Value::Input(s) if looks_numeric(s) => to_number(s) != 0.0,
            Value::Input(s) => !s.is_empty(),
        }
    }

    fn numeric(&self) -> bool {
        match self {
            Value::Unset | Value::Number(_) => true,
            Value::Text(_) => false,
            Value::Input(s) => looks_numeric(s),
        }
    }

    /// Numbers compare as numbers, everything else as text.
    pub(super) fn compare(&self, other: &Value, format: &[u8]) -> Option<core::cmp::Ordering> {
        if self.numeric() && other.numeric() {
            return self.number().partial_cmp(&other.number());
        }
        Some(self.bytes(format).cmp(&other.bytes(format)))
    }
}

/// `sprintf`; arguments that are missing are empty.
pub(super) fn sprintf(format: &[u8], args: &[Value], convfmt: &[u8]) -> Vec<u8> {
    let mut out = Vec::new();
    let mut args = args.iter();
    let mut i = 0;
    while i < format.len() {
        if format[i] != b'%' {
            out.push(format[i]);
            i += 1;
            continue;
        }
        let (spec, n) = Spec::read(&format[i + 1..], || args.next().map_or(0.0, Value::number) as i64);
        let Some(&letter) = format.get(i + 1 + n) else {
            out.extend_from_slice(&format[i..]);
            break;
        };
        let whole = &format[i..i + 2 + n];
        i += 2 + n;
        if letter == b'%' {
            out.push(b'%');
            continue;
        }
        if !b"diouxXcsfFeEgG".contains(&letter) {
            out.extend_from_slice(whole);
            continue;
        }
        let v = args.next().cloned().unwrap_or_default();
        match letter {
            b'd' | b'i' => {
                let f = v.number();
                if f.is_finite() {
                    out.extend_from_slice(spec.signed(f.clamp(-MAX_INT, MAX_INT).trunc() as i128).as_bytes());
                } else {
                    out.extend_from_slice(spec.float(b'f', f).as_bytes());
                }
            }
            b'o' | b'x' | b'X' | b'u' => {
                let f = v.number();
                let n = if f < 0.0 { f as i64 as u64 } else { f as u64 };
                out.extend_from_slice(spec.unsigned(letter, n).as_bytes());
            }
            b'c' => match &v {
                Value::Number(n) => out.extend(spec.bytes(&[*n as i64 as u8])),
                v => {
                    let s = v.bytes(convfmt);
                    out.extend(spec.bytes(s.get(..1).unwrap_or_default()));
                }
            },
            b's' => out.extend(spec.bytes(&v.bytes(convfmt))),
            letter => out.extend_from_slice(spec.float(letter, v.number()).as_bytes()),
        }
    }
    out
}
