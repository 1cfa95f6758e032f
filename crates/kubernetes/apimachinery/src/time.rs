//! API timestamps: RFC 3339 with seconds (`Time`) or microseconds (`MicroTime`). Parse errors match Go's.

use gocompat::time::quote;
pub use gocompat::time::{civil, from_civil};

/// A UTC timestamp with nanosecond precision.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct Time {
    /// Seconds since the Unix epoch.
    pub secs: i64,
    /// Nanoseconds of the second: below 1,000,000,000.
    pub nanos: u32,
}

const RFC3339: &str = "2006-01-02T15:04:05Z07:00";
const RFC3339_MICRO: &str = "2006-01-02T15:04:05.000000Z07:00";

impl Time {
    /// Go's zero time: 0001-01-01T00:00:00Z.
    pub const ZERO: Time = Time { secs: -62_135_596_800, nanos: 0 };

    /// Creates a time from Unix nanoseconds.
    pub fn from_unix_nanos(n: i64) -> Time {
        Time { secs: n.div_euclid(1_000_000_000), nanos: n.rem_euclid(1_000_000_000) as u32 }
    }
    /// Creates a time from Unix seconds.
    pub fn from_unix(secs: i64) -> Time {
        Time { secs, nanos: 0 }
    }
    /// Returns Unix nanoseconds, saturating outside the years 1678 to 2262.
    pub fn unix_nanos(&self) -> i64 {
        self.secs.saturating_mul(1_000_000_000).saturating_add(i64::from(self.nanos))
    }
    /// Returns whether it is Go's zero time, which JSON shows as `null`.
    pub fn is_zero(&self) -> bool {
        *self == Time::ZERO
    }
    /// Parses RFC 3339, truncating to seconds. The error is upstream's message text.
    pub fn parse(s: &str) -> Result<Time, String> {
        parse(s, false).map(|t| Time { nanos: 0, ..t })
    }
    /// Parses RFC 3339 with exactly six decimals. The error is upstream's message text.
    pub fn parse_micro(s: &str) -> Result<Time, String> {
        parse(s, true).map(|t| Time { nanos: t.nanos / 1000 * 1000, ..t })
    }
    /// Formats as `2026-01-02T03:04:05Z`.
    pub fn to_rfc3339(&self) -> String {
        let (y, mo, d, h, mi, s) = civil(self.secs);
        format!("{y:04}-{mo:02}-{d:02}T{h:02}:{mi:02}:{s:02}Z")
    }
    /// Formats as `2026-01-02T03:04:05.678901Z`.
    pub fn to_rfc3339_micro(&self) -> String {
        let (y, mo, d, h, mi, s) = civil(self.secs);
        format!("{y:04}-{mo:02}-{d:02}T{h:02}:{mi:02}:{s:02}.{:06}Z", self.nanos / 1000)
    }
}

fn days_in(m: u32, y: i64) -> u32 {
    match m {
        2 if (y % 4 == 0 && y % 100 != 0) || y % 400 == 0 => 29,
        2 => 28,
        4 | 6 | 9 | 11 => 30,
        _ => 31,
    }
}

struct Parser<'a> {
    layout: &'static str,
    whole: &'a str,
    v: &'a str,
}

impl<'a> Parser<'a> {
    fn cannot(&self, hold: &str, elem: &str) -> String {
        format!(
            "parsing time {} as {}: cannot parse {} as {}",
            quote(self.whole),
            quote(self.layout),
            quote(hold),
            quote(elem)
        )
    }
    fn message(&self, m: &str) -> String {
        format!("parsing time {}{m}", quote(self.whole))
    }
    fn range(&self, what: &str) -> String {
        self.message(&format!(": {what} out of range"))
    }
    fn skip(&mut self, prefix: &'static str) -> Result<(), String> {
        match self.v.strip_prefix(prefix) {
            Some(r) => {
                self.v = r;
                Ok(())
            }
            None => Err(self.cannot(self.v, prefix)),
        }
    }
    fn digit(&self, i: usize) -> bool {
        self.v.as_bytes().get(i).is_some_and(u8::is_ascii_digit)
    }
    /// One or two digits (`fixed`: exactly two).
    fn num(&mut self, elem: &'static str, fixed: bool) -> Result<u32, String> {
        let n = match (self.digit(0), self.digit(1)) {
            (true, true) => 2,
            (true, false) if !fixed => 1,
            _ => return Err(self.cannot(self.v, elem)),
        };
        let r = self.v[..n].parse().unwrap_or(0);
        self.v = &self.v[n..];
        Ok(r)
    }
}

fn parse(s: &str, micro: bool) -> Result<Time, String> {
    let mut p = Parser { layout: if micro { RFC3339_MICRO } else { RFC3339 }, whole: s, v: s };
    if p.v.len() < 4 || !p.digit(0) || !p.v.as_bytes()[..4].iter().all(u8::is_ascii_digit) {
        return Err(p.cannot(p.v, "2006"));
    }
    let y: i64 = p.v[..4].parse().unwrap_or(0);
    p.v = &p.v[4..];
    p.skip("-")?;
    let m = p.num("01", true)?;
    if m == 0 || m > 12 {
        return Err(p.range("month"));
    }
    p.skip("-")?;
    let d = p.num("02", true)?;
    p.skip("T")?;
    let h = p.num("15", false)?;
    if h > 23 {
        return Err(p.range("hour"));
    }
    p.skip(":")?;
    let mi = p.num("04", true)?;
    if mi > 59 {
        return Err(p.range("minute"));
    }
    p.skip(":")?;
    let sec = p.num("05", true)?;
    if sec > 59 {
        return Err(p.range("second"));
    }
    let mut nanos = 0u32;
    if micro {
        let b = p.v.as_bytes();
        if b.len() < 7 || !matches!(b[0], b'.' | b',') || !b[1..7].iter().all(u8::is_ascii_digit) {
            return Err(p.cannot(p.v, ".000000"));
        }
        nanos = p.v[1..7].parse::<u32>().unwrap_or(0) * 1000;
        p.v = &p.v[7..];
    } else if matches!(p.v.as_bytes().first(), Some(b'.' | b',')) && p.digit(1) {
        let mut n = 1;
        let mut unit = 100_000_000;
        while p.digit(n) {
            nanos += u32::from(p.v.as_bytes()[n] - b'0') * unit;
            unit /= 10;
            n += 1;
        }
        p.v = &p.v[n..];
    }
    let mut offset = 0i64;
    if let Some(r) = p.v.strip_prefix('Z') {
        p.v = r;
    } else {
        let b = p.v.as_bytes();
        let ok = b.len() >= 6
            && matches!(b[0], b'+' | b'-')
            && b[3] == b':'
            && [b[1], b[2], b[4], b[5]].iter().all(u8::is_ascii_digit);
        if !ok {
            return Err(p.cannot(p.v, "Z07:00"));
        }
        let hr = i64::from((b[1] - b'0') * 10 + b[2] - b'0');
        let mm = i64::from((b[4] - b'0') * 10 + b[5] - b'0');
        if hr > 24 {
            return Err(p.range("time zone offset hour"));
        }
        if mm > 60 {
            return Err(p.range("time zone offset minute"));
        }
        offset = (hr * 60 + mm) * 60 * if b[0] == b'-' { -1 } else { 1 };
        p.v = &p.v[6..];
    }
    if !p.v.is_empty() {
        return Err(p.message(&format!(": extra text: {}", quote(p.v))));
    }
    if d < 1 || d > days_in(m, y) {
        return Err(p.range("day"));
    }
    Ok(Time { secs: from_civil(y, m, d, h, mi, sec) - offset, nanos })
}
