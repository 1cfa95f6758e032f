//! C's `printf` conversions for numbers and strings, as `printf`, `awk` and `seq` share them.

/// One conversion: flags, width and precision, without its letter.
#[derive(Clone, Debug, Default)]
pub struct Spec {
    /// The `-` flag.
    pub left: bool,
    /// The `+` flag.
    pub plus: bool,
    /// The space flag.
    pub space: bool,
    /// The `0` flag.
    pub zero: bool,
    /// The `#` flag.
    pub alternate: bool,
    /// Minimum field width.
    pub width: usize,
    /// The number after the dot.
    pub precision: Option<usize>,
}

/// Maximum width and precision.
pub const LIMIT: usize = 100_000;

impl Spec {
    /// Parses flags, width and precision, and returns the number of bytes consumed. `star` supplies the value
    /// of `*`.
    pub fn read(text: &[u8], mut star: impl FnMut() -> i64) -> (Spec, usize) {
        let mut s = Spec::default();
        let mut i = 0;
        while let Some(c) = text.get(i) {
            match c {
                b'-' => s.left = true,
                b'+' => s.plus = true,
                b' ' => s.space = true,
                b'0' => s.zero = true,
                b'#' => s.alternate = true,
                _ => break,
            }
            i += 1;
        }
        let mut number = |i: &mut usize| -> Option<i64> {
            if text.get(*i) == Some(&b'*') {
                *i += 1;
                return Some(star());
            }
            let start = *i;
            while text.get(*i).is_some_and(u8::is_ascii_digit) {
                *i += 1;
            }
            std::str::from_utf8(&text[start..*i]).ok()?.parse().ok()
        };
        if let Some(w) = number(&mut i) {
            s.left |= w < 0;
            s.width = (w.unsigned_abs() as usize).min(LIMIT);
        }
        if text.get(i) == Some(&b'.') {
            i += 1;
            let p = number(&mut i).unwrap_or(0);
            s.precision = usize::try_from(p).ok().map(|p| p.min(LIMIT));
        }
        (s, i)
    }

    /// Pads to the field width; zeros follow the sign.
    fn pad(&self, sign: &str, body: &str, zeros: bool) -> String {
        let len = sign.len() + body.chars().count();
        let fill = self.width.saturating_sub(len);
        if self.left {
            format!("{sign}{body}{}", " ".repeat(fill))
        } else if zeros && self.zero {
            format!("{sign}{}{body}", "0".repeat(fill))
        } else {
            format!("{}{sign}{body}", " ".repeat(fill))
        }
    }

    fn sign(&self, negative: bool) -> &'static str {
        match (negative, self.plus, self.space) {
            (true, _, _) => "-",
            (_, true, _) => "+",
            (_, _, true) => " ",
            _ => "",
        }
    }

    /// `%d`
    pub fn signed(&self, v: i128) -> String {
        let mut body = v.unsigned_abs().to_string();
        if let Some(p) = self.precision {
            body = format!("{}{body}", "0".repeat(p.saturating_sub(body.len())));
        }
        self.pad(self.sign(v < 0), &body, self.precision.is_none())
    }

    /// `%u`, `%o`, `%x`, `%X`
    pub fn unsigned(&self, letter: u8, v: u64) -> String {
        let mut body = match letter {
            b'o' => format!("{v:o}"),
            b'x' => format!("{v:x}"),
            b'X' => format!("{v:X}"),
            _ => v.to_string(),
        };
        if let Some(p) = self.precision {
            body = format!("{}{body}", "0".repeat(p.saturating_sub(body.len())));
        }
        let prefix = match letter {
            b'x' if self.alternate && v != 0 => "0x",
            b'X' if self.alternate && v != 0 => "0X",
            b'o' if self.alternate && !body.starts_with('0') => "0",
            _ => "",
        };
        self.pad(prefix, &body, self.precision.is_none())
    }

    /// Formats `%f`, `%e`, `%g` and their upper-case forms.
    pub fn float(&self, letter: u8, v: f64) -> String {
        let sign = self.sign(v.is_sign_negative() && !v.is_nan() || v.is_nan() && v.is_sign_negative());
        if !v.is_finite() {
            let word = if v.is_nan() { "nan" } else { "inf" };
            let word = if letter.is_ascii_uppercase() { word.to_uppercase() } else { word.to_owned() };
            return self.pad(sign, &word, false);
        }
        let v = v.abs();
        let precision = self.precision.unwrap_or(6).min(400);
        let mut body = match letter.to_ascii_lowercase() {
            b'f' => format!("{v:.precision$}"),
            b'e' => exponent(&format!("{v:.precision$e}")),
            _ => general(v, precision.max(1), self.alternate),
        };
        if self.alternate && precision == 0 && letter.eq_ignore_ascii_case(&b'f') {
            body.push('.');
        }
        if letter.is_ascii_uppercase() {
            body.make_ascii_uppercase();
        }
        self.pad(sign, &body, true)
    }

    /// Formats `%s` and `%c`.
    pub fn bytes(&self, s: &[u8]) -> Vec<u8> {
        let s = &s[..self.precision.unwrap_or(s.len()).min(s.len())];
        let fill = vec![b' '; self.width.saturating_sub(s.len())];
        if self.left { [s, &fill].concat() } else { [&fill, s].concat() }
    }
}

/// Converts Rust's `1.5e-7` to C's and Go's `1.5e-07`.
pub fn exponent(text: &str) -> String {
    let (m, e) = text.split_once('e').unwrap_or((text, "0"));
    let (sign, digits) = e.strip_prefix('-').map_or(('+', e), |d| ('-', d));
    format!("{m}e{sign}{digits:0>2}")
}

/// Formats `%g` with `digits` significant digits.
fn general(v: f64, digits: usize, keep: bool) -> String {
    let e = format!("{v:.*e}", digits - 1);
    let exp: i32 = e.split_once('e').and_then(|p| p.1.parse().ok()).unwrap_or(0);
    let strip = |s: &str| -> String {
        if keep || !s.contains('.') {
            s.to_owned()
        } else {
            s.trim_end_matches('0').trim_end_matches('.').to_owned()
        }
    };
    if exp < -4 || exp >= digits as i32 {
        let (m, _) = e.split_once('e').unwrap_or((&e, ""));
        exponent(&format!("{}e{exp}", strip(m)))
    } else {
        let after = (digits as i32 - 1 - exp).max(0) as usize;
        strip(&format!("{v:.after$}"))
    }
}

#[cfg(test)]
mod tests {
    use super::Spec;

    fn f(format: &str, v: f64) -> String {
        let body = format.as_bytes();
        let (s, at) = Spec::read(&body[1..], || 0);
        match body[1 + at] {
            b'd' => s.signed(v as i128),
            c @ (b'x' | b'X' | b'o' | b'u') => s.unsigned(c, v as u64),
            c => s.float(c, v),
        }
    }

    #[test]
    fn as_c_prints_them() {
        let cases = [
            ("%5d", 42.0, "   42"),
            ("%-5d|", 42.0, "42   "),
            ("%05d", -42.0, "-0042"),
            ("%+d", 5.0, "+5"),
            ("%.3d", 5.0, "005"),
            ("%x", 255.0, "ff"),
            ("%#X", 255.0, "0XFF"),
            ("%.2f", 2.71, "2.71"),
            ("%e", 12345.678, "1.234568e+04"),
            ("%g", 0.0001, "0.0001"),
            ("%g", 0.00001, "1e-05"),
            ("%g", 1e6, "1e+06"),
            ("%g", 123456.0, "123456"),
            ("%.10g", 0.1, "0.1"),
            ("%08.3f", 2.5006, "0002.501"),
            ("%.0f", 2.5, "2"),
        ];
        for (format, v, expected) in cases {
            assert_eq!(f(format, v), expected, "{format}");
        }
    }
}
