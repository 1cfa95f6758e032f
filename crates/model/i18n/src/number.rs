//! Formats numbers and times, which are the same in every language.

/// A number with commas between thousands.
pub fn num(n: impl Into<u64>) -> String {
    let digits = n.into().to_string();
    let mut out = String::new();
    for (i, c) in digits.chars().enumerate() {
        if i > 0 && (digits.len() - i).is_multiple_of(3) {
            out.push(',');
        }
        out.push(c);
    }
    out
}

/// Formats a ratio as a percentage without the sign. Below 1 it has two decimals.
pub fn percent(part: u64, whole: u64) -> String {
    let percent = 100.0 * part as f64 / whole.max(1) as f64;
    format!("{percent:.*}", if percent < 1.0 { 2 } else { 0 })
}

/// A stretch of virtual time with its unit: `66 µs`, `1.2 ms`, `3.5 s`.
pub fn duration(ns: u64) -> String {
    match ns {
        0..1_000 => format!("{ns}\u{a0}ns"),
        1_000..1_000_000 => format!("{}\u{a0}µs", ns / 1_000),
        1_000_000..1_000_000_000 => format!("{}.{}\u{a0}ms", ns / 1_000_000, ns % 1_000_000 / 100_000),
        _ => format!("{}.{}\u{a0}s", ns / 1_000_000_000, ns % 1_000_000_000 / 100_000_000),
    }
}

/// Formats virtual nanoseconds as `00:13`, with hours if there are any, and returns the fraction separately.
pub fn clock(ns: u64) -> (String, String) {
    let s = ns / 1_000_000_000;
    let hours = if s >= 3600 { format!("{}:", s / 3600) } else { String::new() };
    (format!("{hours}{:02}:{:02}", s / 60 % 60, s % 60), format!(".{:06}", ns / 1_000 % 1_000_000))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::size;

    #[test]
    fn sizes_and_percentages() {
        let sizes = [0, 999, 9_216, 9_960, 1_413_120, 45_150_000, 2_147_483_648]
            .map(|n| size(n).replace('\u{a0}', " "));
        assert_eq!(sizes, ["0 B", "999 B", "9.2 kB", "10 kB", "1.4 MB", "45 MB", "2.1 GB"]);
        assert_eq!([percent(876_544, 1_413_120), percent(1_413_120, 1 << 31)], ["62", "0.07"]);
    }

    #[test]
    fn numbers_and_durations() {
        assert_eq!(num(0u64), "0");
        assert_eq!(num(1773u64), "1,773");
        assert_eq!(num(1234567u64), "1,234,567");
        assert_eq!(duration(66_000), "66\u{a0}µs");
        assert_eq!(duration(1_214_000), "1.2\u{a0}ms");
        assert_eq!(duration(3_500_000_000), "3.5\u{a0}s");
    }

    #[test]
    fn the_clock_has_microseconds_and_optional_hours() {
        assert_eq!(clock(13_080_414_000), ("00:13".into(), ".080414".into()));
        assert_eq!(clock(3_661_000_000_000).0, "1:01:01");
    }
}
