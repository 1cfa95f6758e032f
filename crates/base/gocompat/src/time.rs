//! Durations and dates as in Go's `time` package, where a duration is a signed 64-bit count of nanoseconds.

use core::time::Duration;

const SECOND: u64 = 1_000_000_000;

/// Parses a duration such as `1h30m` or `-1.5s` into nanoseconds, like `time.ParseDuration`.
pub fn parse_duration(text: &str) -> Result<i64, String> {
    let invalid = || format!("time: invalid duration {}", quote(text));
    let mut rest = text.strip_prefix(['-', '+']).unwrap_or(text);
    match rest {
        "0" => return Ok(0),
        "" => return Err(invalid()),
        _ => {}
    }
    let sign = if text.starts_with('-') { -1 } else { 1 };
    let mut total: i64 = 0;
    while !rest.is_empty() {
        let (whole, tail) = split_digits(rest);
        let (fraction, tail) = tail.strip_prefix('.').map_or(("", tail), split_digits);
        let whole = match whole {
            "" if !fraction.is_empty() => 0,
            _ => whole.parse::<u64>().ok().filter(|n| *n <= 1 << 63).ok_or_else(invalid)?,
        };
        let unit_len = tail.find(|c: char| c == '.' || c.is_ascii_digit()).unwrap_or(tail.len());
        let unit = match &tail[..unit_len] {
            "ns" => 1,
            "us" | "µs" | "μs" => 1_000,
            "ms" => 1_000_000,
            "s" => SECOND,
            "m" => 60 * SECOND,
            "h" => 3600 * SECOND,
            "" => return Err(format!("time: missing unit in duration {}", quote(text))),
            unit => return Err(format!("time: unknown unit {} in duration {}", quote(unit), quote(text))),
        };
        let nanos = i128::from(whole) * i128::from(unit) + i128::from(fraction_nanos(fraction, unit));
        total = i64::try_from(i128::from(total) + sign * nanos).map_err(|_| invalid())?;
        rest = &tail[unit_len..];
    }
    Ok(total)
}

fn split_digits(text: &str) -> (&str, &str) {
    text.split_at(text.bytes().take_while(u8::is_ascii_digit).count())
}

/// Multiplies `unit` by `0.digits` in floating point, so that it rounds as Go does.
fn fraction_nanos(digits: &str, unit: u64) -> u64 {
    let (mut value, mut scale) = (0u64, 1f64);
    for digit in digits.bytes() {
        if value <= i64::MAX as u64 / 10 {
            (value, scale) = (value * 10 + u64::from(digit - b'0'), scale * 10.0);
        }
    }
    (value as f64 * (unit as f64 / scale)) as u64
}

/// Parses a timeout or an interval. A negative duration becomes zero.
pub fn parse_std_duration(text: &str) -> Result<Duration, String> {
    parse_duration(text).map(|nanos| Duration::from_nanos(nanos.try_into().unwrap_or(0)))
}

/// Formats nanoseconds like `Duration.String`: `1h0m0s`, `1.5ms`, `0s`.
pub fn format_duration(nanos: i64) -> String {
    let decimal = |value: u64, unit: u64| {
        let text = format!("{}.{:02$}", value / unit, value % unit, unit.ilog10() as usize);
        text.trim_end_matches('0').trim_end_matches('.').to_owned()
    };
    let sign = if nanos < 0 { "-" } else { "" };
    match nanos.unsigned_abs() {
        n @ 1..1_000 => format!("{sign}{n}ns"),
        n @ 1_000..1_000_000 => format!("{sign}{}µs", decimal(n, 1_000)),
        n @ 1_000_000..SECOND => format!("{sign}{}ms", decimal(n, 1_000_000)),
        n => match (n / SECOND / 3600, n / SECOND / 60 % 60, decimal(n % (60 * SECOND), SECOND)) {
            (0, 0, s) => format!("{sign}{s}s"),
            (0, m, s) => format!("{sign}{m}m{s}s"),
            (h, m, s) => format!("{sign}{h}h{m}m{s}s"),
        },
    }
}

/// Formats a [`Duration`], saturating at Go's maximum.
pub fn format_std_duration(duration: Duration) -> String {
    format_duration(duration.as_nanos().try_into().unwrap_or(i64::MAX))
}

/// Quotes a string for an error of the `time` package, which escapes control and non-ASCII bytes as `\x`.
pub fn quote(s: &str) -> String {
    let mut out = String::from("\"");
    for b in s.bytes() {
        match b {
            b'"' | b'\\' => out.extend(['\\', char::from(b)]),
            b' '..=0x7f => out.push(char::from(b)),
            b => out.push_str(&format!("\\x{b:02x}")),
        }
    }
    out.push('"');
    out
}

/// Returns the year, month, day, hour, minute and second of a Unix time in UTC (proleptic Gregorian).
///
/// A protobuf timestamp can be any `int64`, and `jiff` ends at the year 9999.
pub fn civil(secs: i64) -> (i64, u32, u32, u32, u32, u32) {
    let days = secs.div_euclid(86_400);
    let rem = secs.rem_euclid(86_400) as u32;
    let z = days + 719_468;
    let era = z.div_euclid(146_097);
    let doe = z.rem_euclid(146_097);
    let yoe = (doe - doe / 1460 + doe / 36_524 - doe / 146_096) / 365;
    let doy = doe - (365 * yoe + yoe / 4 - yoe / 100);
    let mp = (5 * doy + 2) / 153;
    let d = (doy - (153 * mp + 2) / 5 + 1) as u32;
    let m = if mp < 10 { mp + 3 } else { mp - 9 } as u32;
    let y = yoe + era * 400 + i64::from(m <= 2);
    (y, m, d, rem / 3600, rem / 60 % 60, rem % 60)
}

/// Returns the Unix time of a date and time in UTC.
pub fn from_civil(y: i64, m: u32, d: u32, h: u32, mi: u32, s: u32) -> i64 {
    days_from_civil(y, m, d) * 86_400 + i64::from(h) * 3600 + i64::from(mi) * 60 + i64::from(s)
}

/// Returns the days from 1970-01-01 to a date.
pub fn days_from_civil(y: i64, m: u32, d: u32) -> i64 {
    let y = y - i64::from(m <= 2);
    let era = y.div_euclid(400);
    let yoe = y.rem_euclid(400);
    let mp = i64::from((m + 9) % 12);
    let doy = (153 * mp + 2) / 5 + i64::from(d) - 1;
    let doe = yoe * 365 + yoe / 4 - yoe / 100 + doy;
    era * 146_097 + doe - 719_468
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn durations() {
        for (n, s) in [
            (0, "0s"),
            (1, "1ns"),
            (1_500, "1.5µs"),
            (2_000_000, "2ms"),
            (1_500_000_000, "1.5s"),
            (60_000_000_000, "1m0s"),
            (3_661_000_000_000, "1h1m1s"),
            (-90_000_000_000, "-1m30s"),
        ] {
            assert_eq!(format_duration(n), s);
            assert_eq!(parse_duration(s), Ok(n));
        }
        assert_eq!(parse_duration(""), Err("time: invalid duration \"\"".into()));
        assert_eq!(parse_duration("1"), Err("time: missing unit in duration \"1\"".into()));
        assert_eq!(parse_duration("1x"), Err("time: unknown unit \"x\" in duration \"1x\"".into()));
        for limit in [i64::MIN, i64::MAX] {
            assert_eq!(parse_duration(&format_duration(limit)), Ok(limit));
        }
        assert!(["2562048h", ".s", "-", "s"].iter().all(|text| parse_duration(text).is_err()));
        assert_eq!(parse_std_duration("+.5m"), Ok(Duration::from_secs(30)));
        assert_eq!(parse_std_duration("-1s"), Ok(Duration::ZERO));
    }
}
