//! Formatting for `echo`, `printf` and backslash escapes.

use crate::cformat::Spec;

/// Backslash escapes as `echo -e`, `printf` and `$'…'` read them, and whether `\c` ended the output.
///
/// `printf`'s own format takes up to three octal digits with the first; elsewhere a 0 comes before them (`zero`).
fn unescape(s: &str, zero: bool) -> (Vec<u8>, bool) {
    let mut out: Vec<u8> = Vec::new();
    let c = s.as_bytes();
    let mut i = 0;
    while i < c.len() {
        if c[i] != b'\\' || i + 1 == c.len() {
            out.push(c[i]);
            i += 1;
            continue;
        }
        let e = c[i + 1];
        i += 2;
        let digits = |from: usize, max: usize, radix: u32| {
            let n = c[from..].iter().take(max).take_while(|b| char::from(**b).is_digit(radix)).count();
            (n, u32::from_str_radix(&s[from..from + n], radix).unwrap_or(0))
        };
        match e {
            b'n' => out.push(b'\n'),
            b't' => out.push(b'\t'),
            b'r' => out.push(b'\r'),
            b'a' => out.push(7),
            b'b' => out.push(8),
            b'e' | b'E' => out.push(27),
            b'f' => out.push(12),
            b'v' => out.push(11),
            b'\\' => out.push(b'\\'),
            b'\'' | b'"' if !zero => out.push(e),
            b'c' if zero => return (out, true),
            b'x' => {
                let (n, v) = digits(i, 2, 16);
                if n == 0 {
                    out.extend_from_slice(b"\\x");
                } else {
                    out.push(v as u8);
                }
                i += n;
            }
            b'u' | b'U' => {
                let (n, v) = digits(i, if e == b'u' { 4 } else { 8 }, 16);
                if n == 0 {
                    out.extend_from_slice(&[b'\\', e]);
                } else {
                    let ch = char::from_u32(v).unwrap_or('\u{fffd}');
                    out.extend_from_slice(ch.encode_utf8(&mut [0; 4]).as_bytes());
                }
                i += n;
            }
            b'0' if zero => {
                let (n, v) = digits(i, 3, 8);
                out.push(v as u8);
                i += n;
            }
            b'0'..=b'7' if !zero => {
                let (n, v) = digits(i - 1, 3, 8);
                out.push(v as u8);
                i += n - 1;
            }
            _ => {
                out.push(b'\\');
                i -= 1;
                // The whole character that follows.
                let len = s[i..].chars().next().map_or(1, char::len_utf8);
                out.extend_from_slice(&c[i..i + len]);
                i += len;
            }
        }
    }
    (out, false)
}

/// Expands the escapes of `$'…'`. A result that is not UTF-8 is read as Latin-1.
pub fn escapes(s: &str) -> String {
    let (out, _) = unescape(s, false);
    String::from_utf8(out).unwrap_or_else(|e| e.into_bytes().iter().map(|b| char::from(*b)).collect())
}

pub(crate) fn echo(args: &[String]) -> Vec<u8> {
    let (mut newline, mut escaped) = (true, false);
    let mut from = 0;
    for a in args {
        if a.len() < 2 || !a.starts_with('-') || !a[1..].chars().all(|c| "neE".contains(c)) {
            break;
        }
        for c in a[1..].chars() {
            match c {
                'n' => newline = false,
                c => escaped = c == 'e',
            }
        }
        from += 1;
    }
    let text = args[from..].join(" ");
    let (mut out, cut) = if escaped { unescape(&text, true) } else { (text.into_bytes(), false) };
    if newline && !cut {
        out.push(b'\n');
    }
    out
}

/// Parses an integer (`0x…`, `0…`, `'c`) and reports whether the whole argument was valid.
fn integer(a: &str) -> (i128, bool) {
    let t = a.trim_start();
    if let Some(c) = t.strip_prefix(['\'', '"']) {
        return (c.chars().next().map_or(0, |c| c as i128), true);
    }
    let (negative, t) = match t.strip_prefix('-') {
        Some(t) => (true, t),
        None => (false, t.strip_prefix('+').unwrap_or(t)),
    };
    let (digits, radix) = match t.strip_prefix("0x").or(t.strip_prefix("0X")) {
        Some(h) => (h, 16),
        None if t.len() > 1 && t.starts_with('0') => (&t[1..], 8),
        None => (t, 10),
    };
    let n = digits.chars().take_while(|c| c.is_digit(radix)).count();
    let v = i128::from_str_radix(&digits[..n], radix).unwrap_or(0);
    (if negative { -v } else { v }, a.is_empty() || (n == digits.len() && n > 0))
}

/// Rewrites `%(FORMAT)T` to `%s` with a formatted time. A missing argument or -1 means now.
pub(crate) fn timed(args: &[String], now: i64) -> Vec<String> {
    let Some(format) = args.first().filter(|f| f.contains("%(")) else { return args.to_vec() };
    let mut out = args.to_vec();
    let (mut text, mut rest, mut at) = (String::new(), format.as_str(), 1);
    while let Some(i) = rest.find('%') {
        text.push_str(&rest[..i]);
        rest = &rest[i + 1..];
        if let Some(end) = rest.strip_prefix('(').and_then(|r| r.find(")T")) {
            let seconds = args.get(at).and_then(|a| a.parse::<i64>().ok()).filter(|s| *s >= 0);
            let shown = crate::strftime::format(
                &rest[1..=end],
                seconds.map_or(now, |s| s.saturating_mul(1_000_000_000)),
            );
            if at < out.len() {
                out[at] = shown
            } else {
                out.push(shown)
            }
            text.push_str("%s");
            rest = &rest[end + 3..];
        } else {
            text.push('%');
            if let Some(after) = rest.strip_prefix('%') {
                text.push('%');
                rest = after;
                continue;
            }
        }
        at += 1;
    }
    out[0] = text + rest;
    out
}

/// Returns the output and diagnostics of `printf`, or its usage message as the error.
pub fn printf(args: &[String]) -> Result<(Vec<u8>, Vec<String>), String> {
    let args = if args.first().is_some_and(|a| a == "--") { &args[1..] } else { args };
    let (format, mut rest) = args.split_first().ok_or("printf: usage: printf [-v var] format [arguments]")?;
    let f = format.as_bytes();
    let mut out = Vec::new();
    let mut errors = Vec::new();
    loop {
        let before = rest.len();
        let mut i = 0;
        while i < f.len() {
            if f[i] != b'%' {
                let end = format[i..].find('%').map_or(f.len(), |n| i + n);
                let (text, _) = unescape(&format[i..end], false);
                out.extend(text);
                i = end;
                continue;
            }
            if f.get(i + 1) == Some(&b'%') {
                out.push(b'%');
                i += 2;
                continue;
            }
            let mut next = || {
                let (first, tail) = rest.split_first()?;
                rest = tail;
                Some(first.clone())
            };
            let (spec, n) = Spec::read(&f[i + 1..], || next().map_or(0, |a| integer(&a).0 as i64));
            let start = i;
            i += 1 + n;
            // C length modifiers are ignored.
            while f.get(i).is_some_and(|c| b"lhjzt".contains(c)) {
                i += 1;
            }
            let Some(&kind) = f.get(i) else {
                errors.push(format!("`{}': missing format character", &format[start + 1..]));
                return Ok((out, errors));
            };
            i += 1;
            let a = match kind {
                b's' | b'b' | b'c' | b'q' | b'd' | b'i' | b'u' | b'o' | b'x' | b'X' | b'f' | b'F' | b'e'
                | b'E' | b'g' | b'G' => next().unwrap_or_default(),
                _ => {
                    let c = format[i - 1..].chars().next().unwrap_or(' ');
                    errors.push(format!("`{c}': invalid format character"));
                    return Ok((out, errors));
                }
            };
            match kind {
                b's' => out.extend(spec.bytes(a.as_bytes())),
                b'b' => {
                    let (text, cut) = unescape(&a, true);
                    out.extend(spec.bytes(&text));
                    if cut {
                        return Ok((out, errors));
                    }
                }
                b'c' => out.extend(
                    spec.bytes(a.get(..a.chars().next().map_or(0, char::len_utf8)).unwrap_or("").as_bytes()),
                ),
                b'q' => out.extend(spec.bytes(quoted(&a).as_bytes())),
                b'd' | b'i' | b'u' | b'o' | b'x' | b'X' => {
                    let (v, whole) = integer(&a);
                    if !whole {
                        errors.push(format!("{a}: invalid number"));
                    }
                    let text = match kind {
                        b'd' | b'i' => spec.signed(v.clamp(i128::from(i64::MIN), i128::from(i64::MAX))),
                        kind => spec.unsigned(kind, v as u64),
                    };
                    out.extend(text.into_bytes());
                }
                kind => {
                    let t = a.trim();
                    let v = t
                        .parse::<f64>()
                        .ok()
                        .or(t.starts_with(['\'', '"', '0']).then(|| integer(t).0 as f64));
                    if v.is_none() && !t.is_empty() {
                        errors.push(format!("{a}: invalid number"));
                    }
                    out.extend(spec.float(kind, v.unwrap_or(0.0)).into_bytes());
                }
            }
        }
        if rest.is_empty() || rest.len() == before {
            return Ok((out, errors));
        }
    }
}

/// Quotes a word for reuse as shell input (`%q`).
fn quoted(a: &str) -> String {
    if a.is_empty() {
        return "''".to_owned();
    }
    if a.chars().any(|c| c.is_control()) {
        let body: String = a
            .chars()
            .map(|c| match c {
                '\n' => "\\n".to_owned(),
                '\t' => "\\t".to_owned(),
                '\'' => "\\'".to_owned(),
                '\\' => "\\\\".to_owned(),
                c if c.is_control() => format!("\\{:03o}", u32::from(c)),
                c => c.to_string(),
            })
            .collect();
        return format!("$'{body}'");
    }
    let plain = |c: char| c.is_alphanumeric() || "_-+=:./@%".contains(c);
    a.chars().flat_map(|c| (!plain(c)).then_some('\\').into_iter().chain([c])).collect()
}
