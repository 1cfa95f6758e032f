//! Cron schedules in the syntax of `github.com/robfig/cron`: five fields, or a descriptor such as `@hourly`.

use apimachinery::time::civil;
use gocompat::time::parse_duration;

/// Minimum, maximum and value names for minute, hour, day, month and weekday.
const FIELDS: [(u64, u64, &str); 5] = [
    (0, 59, ""),
    (0, 23, ""),
    (1, 31, ""),
    (1, 12, "jan feb mar apr may jun jul aug sep oct nov dec"),
    (0, 6, "sun mon tue wed thu fri sat"),
];
const DESCRIPTORS: [(&str, &str); 7] = [
    ("@yearly", "0 0 1 1 *"),
    ("@annually", "0 0 1 1 *"),
    ("@monthly", "0 0 1 * *"),
    ("@weekly", "0 0 * * 0"),
    ("@daily", "0 0 * * *"),
    ("@midnight", "0 0 * * *"),
    ("@hourly", "0 * * * *"),
];
/// Marks a `*` field. If day or weekday has it, both must match.
const STAR: u64 = 1 << 63;
const DAY: i64 = 86_400;
/// How far ahead to search for the next activation.
const HORIZON: i64 = 5 * 366;

/// A cron expression or a fixed interval.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Schedule {
    /// Bit sets of the matching minutes, hours, days, months and weekdays.
    Fields([u64; 5]),
    /// An interval in seconds.
    Every(i64),
}

impl Schedule {
    /// Parses a schedule, ignoring a time zone prefix. The error is upstream's message text.
    pub fn parse(spec: &str) -> Result<Schedule, String> {
        let mut spec = spec;
        if spec.starts_with("TZ=") || spec.starts_with("CRON_TZ=") {
            spec = spec.split_once(' ').map_or("", |s| s.1.trim());
        }
        if let Some(d) = spec.strip_prefix("@every ") {
            let d = parse_duration(d).map_err(|e| format!("failed to parse duration {spec}: {e}"))?;
            return Ok(Schedule::Every((d / 1_000_000_000).max(1)));
        }
        if spec.starts_with('@') {
            let known = DESCRIPTORS.iter().find(|(name, _)| *name == spec);
            spec = known.ok_or_else(|| format!("unrecognized descriptor: {spec}"))?.1;
        }
        let fields: Vec<&str> = spec.split_whitespace().collect();
        if fields.len() != FIELDS.len() {
            return Err(format!("expected exactly 5 fields, found {}: [{}]", fields.len(), fields.join(" ")));
        }
        let mut bits = [0; 5];
        for ((field, bounds), bits) in fields.iter().zip(FIELDS).zip(&mut bits) {
            for expr in field.split(',').filter(|r| !r.is_empty()) {
                *bits |= range(expr, bounds)?;
            }
        }
        Ok(Schedule::Fields(bits))
    }

    /// Returns the next activation in local-time seconds, or `None` if there is none within five years.
    pub fn next(&self, after: i64) -> Option<i64> {
        let fields = match self {
            Schedule::Every(seconds) => return Some(after + seconds),
            Schedule::Fields(fields) => fields,
        };
        let has = |field: usize, value: i64| fields[field] >> value & 1 == 1;
        let first = after.div_euclid(60) * 60 + 60;
        for day in first.div_euclid(DAY)..first.div_euclid(DAY) + HORIZON {
            let (_, month, date, ..) = civil(day * DAY);
            let (on_date, on_weekday) = (has(2, i64::from(date)), has(4, (day + 4).rem_euclid(7)));
            let matches = match (fields[2] | fields[4]) & STAR {
                0 => on_date || on_weekday,
                _ => on_date && on_weekday,
            };
            if !has(3, i64::from(month)) || !matches {
                continue;
            }
            let from = (first - day * DAY).max(0) / 60;
            if let Some(m) = (from..24 * 60).find(|m| has(1, m / 60) && has(0, m % 60)) {
                return Some(day * DAY + m * 60);
            }
        }
        None
    }
}

fn number(text: &str) -> Result<u64, String> {
    let n = gocompat::strconv::atoi(text).map_err(|e| format!("failed to parse int from {text}: {e}"))?;
    u64::try_from(n).map_err(|_| format!("negative number ({n}) not allowed: {text}"))
}

fn range(expr: &str, (min, max, names): (u64, u64, &str)) -> Result<u64, String> {
    let value =
        |text: &str| match names.split(' ').position(|n| !n.is_empty() && n.eq_ignore_ascii_case(text)) {
            Some(i) => Ok(min + i as u64),
            None => number(text),
        };
    let parts: Vec<&str> = expr.split('/').collect();
    let ends: Vec<&str> = parts[0].split('-').collect();
    let (start, mut end, mut star) = match ends.as_slice() {
        ["*" | "?", ..] => (min, max, STAR),
        [one] => (value(one)?, value(one)?, 0),
        [a, b] => (value(a)?, value(b)?, 0),
        _ => return Err(format!("too many hyphens: {expr}")),
    };
    let step = match parts.as_slice() {
        [_] => 1,
        [_, step] => {
            if ends.len() == 1 {
                end = max;
            }
            let step = number(step)?;
            if step > 1 {
                star = 0;
            }
            step
        }
        _ => return Err(format!("too many slashes: {expr}")),
    };
    if start < min {
        return Err(format!("beginning of range ({start}) below minimum ({min}): {expr}"));
    }
    if end > max {
        return Err(format!("end of range ({end}) above maximum ({max}): {expr}"));
    }
    if start > end {
        return Err(format!("beginning of range ({start}) beyond end of range ({end}): {expr}"));
    }
    if step == 0 {
        return Err(format!("step of range should be a positive number: {expr}"));
    }
    Ok((start..=end).filter(|v| (v - start) % step == 0).fold(star, |bits, v| bits | 1 << v))
}

#[cfg(test)]
mod tests {
    use super::Schedule;
    use apimachinery::time::{Time, from_civil};

    fn error(spec: &str) -> Option<String> {
        Schedule::parse(spec).err()
    }

    #[test]
    fn schedules() {
        for good in [
            "*/5 * * * *",
            "0 0 1 jan ?",
            "0 9-17/2 * * MON-FRI",
            "@hourly",
            "@every 1h30m",
            "CRON_TZ=UTC 0 0 * * *",
        ] {
            assert_eq!(error(good), None, "{good}");
        }
        assert_eq!(error("* * *").as_deref(), Some("expected exactly 5 fields, found 3: [* * *]"));
        assert_eq!(error("60 * * * *").as_deref(), Some("end of range (60) above maximum (59): 60"));
        assert_eq!(
            error("a * * * *").as_deref(),
            Some("failed to parse int from a: strconv.Atoi: parsing \"a\": invalid syntax")
        );
    }

    #[test]
    fn next_times() {
        let start = from_civil(2026, 1, 1, 0, 0, 30); // a Thursday
        let next = |spec: &str| {
            let t = Schedule::parse(spec).ok().and_then(|s| s.next(start));
            t.map_or("never".to_owned(), |t| Time::from_unix(t).to_rfc3339())
        };
        assert_eq!(next("* * * * *"), "2026-01-01T00:01:00Z");
        assert_eq!(next("*/20 5 * * *"), "2026-01-01T05:00:00Z");
        assert_eq!(next("0 0 * * *"), "2026-01-02T00:00:00Z");
        assert_eq!(next("30 9 * * mon"), "2026-01-05T09:30:00Z");
        // Either day or weekday may match when both are given.
        assert_eq!(next("0 0 13 * fri"), "2026-01-02T00:00:00Z");
        assert_eq!(next("0 0 29 2 *"), "2028-02-29T00:00:00Z");
        assert_eq!(next("0 0 31 2 *"), "never");
        assert_eq!(next("@every 90s"), "2026-01-01T00:02:00Z");
    }
}
