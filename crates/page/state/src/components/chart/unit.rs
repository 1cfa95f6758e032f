//! Formats the values and times of a chart.

use i18n::{T, msg, num, say, size};

/// The unit of a chart's y axis.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[allow(missing_docs, reason = "the variants name the units")]
pub enum Unit {
    #[default]
    Count,
    Bytes,
    Seconds,
    PerSecond,
    BytesPerSecond,
}

impl Unit {
    /// Formats a size as everywhere in the page, and another value with three significant digits or all digits of a
    /// whole number. NaN is a dash.
    pub fn format(self, t: T, value: f64) -> String {
        match self {
            _ if !value.is_finite() => "–".to_owned(),
            _ if value == 0.0 => "0".to_owned(),
            Unit::Count => rounded(value),
            Unit::Bytes => size(value.round() as u64),
            Unit::Seconds => scaled(value, &[(1.0, "s"), (1e-3, "ms"), (1e-6, "µs")]),
            Unit::PerSecond => say!(t, msg::CHART_RATE, n = rounded(value)),
            Unit::BytesPerSecond => say!(t, msg::CHART_RATE, n = size(value.round() as u64)),
        }
    }
}

fn rounded(value: f64) -> String {
    let size = value.abs();
    if size >= 99.95 {
        return format!("{}{}", if value < 0.0 { "-" } else { "" }, num(size.round() as u64));
    }
    let decimals = 1 + [10.0, 1.0, 0.1, 0.01, 0.001].iter().filter(|limit| size < **limit).count();
    format!("{value:.decimals$}").trim_end_matches('0').trim_end_matches('.').to_owned()
}

/// Formats a value in the largest of `units` that it reaches when rounded, or else in the last.
fn scaled(value: f64, units: &[(f64, &str)]) -> String {
    let (size, name) =
        units.iter().find(|(size, _)| value >= size * 0.9995).unwrap_or(&units[units.len() - 1]);
    format!("{}\u{a0}{name}", rounded(value / size))
}

/// Formats virtual seconds in their two largest units: `2.5 s`, `1 min 30 s`, `2 h`, `3 d 4 h`.
pub fn format_time(seconds: f64) -> String {
    const UNITS: [(u64, &str); 4] = [(86_400, "d"), (3_600, "h"), (60, "min"), (1, "s")];
    let whole = seconds.round() as u64;
    let Some(&[(large, first), (small, second)]) = UNITS.windows(2).find(|pair| whole >= pair[0].0) else {
        return format!("{}\u{a0}s", rounded((seconds * 10.0).round() / 10.0));
    };
    match (num(whole / large), whole % large / small) {
        (count, 0) => format!("{count}\u{a0}{first}"),
        (count, rest) => format!("{count}\u{a0}{first}\u{a0}{rest}\u{a0}{second}"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn values_are_rounded_and_have_a_unit() {
        for (unit, value, text) in [
            (Unit::Bytes, 1_413_120.0, "1.4 MB"),
            (Unit::Bytes, 2_147_483_648.0, "2.1 GB"),
            (Unit::Seconds, 0.00099, "990 µs"),
            (Unit::Seconds, 0.25472, "255 ms"),
            (Unit::PerSecond, 0.0333, "0.0333/s"),
            (Unit::BytesPerSecond, 20_000.0, "20 kB/s"),
            (Unit::Count, 150_000.0, "150,000"),
            (Unit::Count, 10.0, "10"),
            (Unit::Count, f64::NAN, "–"),
        ] {
            assert_eq!(unit.format(T::default(), value).replace('\u{a0}', " "), text);
        }
    }

    #[test]
    fn times_have_two_units() {
        let texts = [0.0, 2.54, 59.7, 90.0, 7200.0, 273_600.0].map(|s| format_time(s).replace('\u{a0}', " "));
        assert_eq!(texts, ["0 s", "2.5 s", "1 min", "1 min 30 s", "2 h", "3 d 4 h"]);
    }
}
