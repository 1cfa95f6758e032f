//! Parses the free-form dates of `date -d`.

use super::timezone::Zone;
use gocompat::time::{civil, days_from_civil};

const MONTHS: &str = "January February March April May June July August September October November December";
const NANOS: i64 = 1_000_000_000;
const DAY: i64 = 86_400;
const WEEKDAYS: [&str; 7] = ["sunday", "monday", "tuesday", "wednesday", "thursday", "friday", "saturday"];

/// The date components parsed so far.
#[derive(Default)]
struct DateParts {
    /// Days since 1970.
    date: Option<i64>,
    /// Seconds since midnight, and nanoseconds.
    time: Option<(i64, i64)>,
    /// UTC offset in seconds.
    zone: Option<i64>,
    /// The weekday and its ordinal relative to now.
    weekday: Option<(i64, i64)>,
    months: i64,
    seconds: i64,
}

/// Reads `@N`, dates, times, zones, weekdays and relative offsets (`+2 days`, `1 hour ago`, `next week`), in any order.
pub(crate) fn parse(text: &str, now: i64, local: &Zone) -> Option<i64> {
    let text = text.trim().replace("+ ", "+").replace("- ", "-").replace(',', " ").to_lowercase();
    if let Some(seconds) = text.strip_prefix('@') {
        let (whole, fraction) = seconds.split_once('.').unwrap_or((seconds, ""));
        return whole.parse::<i64>().ok()?.checked_mul(NANOS)?.checked_add(nanos(fraction)?);
    }
    let words: Vec<&str> = text.split_whitespace().collect();
    let mut parsed = DateParts::default();
    if words.is_empty() {
        parsed.time = Some((0, 0));
    }
    let mut rest = words.as_slice();
    while !rest.is_empty() {
        rest = &rest[parsed.take(rest)?..];
    }
    parsed.moment(now, local)
}

impl DateParts {
    /// Parses one date item and returns the number of words consumed.
    fn take(&mut self, words: &[&str]) -> Option<usize> {
        let word = words[0];
        let next = words.get(1).copied().unwrap_or_default();
        if let Some(days) = days(word) {
            self.date = Some(days);
            return Some(1);
        }
        if let Some((date, time)) = word.split_once('t')
            && let Some(days) = days(date)
        {
            self.date = Some(days);
            return self.clock(time, next);
        }
        if word.contains(':') || word.ends_with("am") || word.ends_with("pm") {
            return self.clock(word, next);
        }
        let day = |w: &str| w.parse::<u32>().ok().filter(|d| (1..=31).contains(d));
        let named = match (month(word), month(next)) {
            (Some(m), _) => day(next).map(|d| (m, d)),
            (None, Some(m)) => day(word).map(|d| (m, d)),
            _ => None,
        };
        if let Some((month, day)) = named {
            let year = words.get(2).filter(|y| y.len() == 4).and_then(|y| y.parse().ok());
            self.date = Some(valid(year?, month, day)?);
            return Some(3);
        }
        match word {
            "now" | "today" => {}
            "tomorrow" => self.seconds += DAY,
            "yesterday" => self.seconds -= DAY,
            "utc" | "gmt" | "z" => self.zone = Some(0),
            _ => return self.between(words),
        }
        Some(1)
    }

    /// `HH:MM[:SS[.frac]]` or `3pm`, with a zone attached or in the next word.
    fn clock(&mut self, word: &str, next: &str) -> Option<usize> {
        let at = word.find(['+', '-', 'z', 'u', 'g']).unwrap_or(word.len());
        let (clock, attached) = word.split_at(at);
        let half = clock.strip_suffix("pm").map(|c| (c, 12)).or(clock.strip_suffix("am").map(|c| (c, 0)));
        let (clock, later) = half.map_or((clock, None), |(c, later)| (c, Some(later)));
        let mut parts = clock.split(':');
        let hour: i64 = parts.next()?.parse().ok()?;
        let minute: i64 = parts.next().unwrap_or("0").parse().ok()?;
        let seconds = parts.next().unwrap_or("0");
        let (second, fraction) = seconds.split_once('.').unwrap_or((seconds, ""));
        let second: i64 = second.parse().ok()?;
        let hour = match later {
            Some(later) if (1..=12).contains(&hour) => hour % 12 + later,
            Some(_) => return None,
            None => hour,
        };
        if self.time.is_some() || hour > 23 || minute > 59 || second > 60 {
            return None;
        }
        self.time = Some((hour * 3600 + minute * 60 + second, nanos(fraction)?));
        if !attached.is_empty() {
            self.zone = Some(offset(attached)?);
        } else if next.starts_with(['+', '-']) {
            self.zone = Some(offset(next)?); // also in `10:00 +1 day`
            return Some(2);
        }
        Some(1)
    }

    /// `[+-]N unit [ago]`, `N` attached or missing, `next` or `last`; and weekdays.
    fn between(&mut self, words: &[&str]) -> Option<usize> {
        let split = words[0].find(|c: char| c.is_ascii_alphabetic()).unwrap_or(words[0].len());
        let (number, attached) = words[0].split_at(split);
        let (mut n, unit, mut used) = match (number, attached) {
            ("", "next") => (1, *words.get(1)?, 2),
            ("", "last") => (-1, *words.get(1)?, 2),
            ("", "this") => (0, *words.get(1)?, 2),
            ("", unit) => (1, unit, 1),
            (n, "") => (n.parse().ok()?, *words.get(1)?, 2),
            (n, unit) => (n.parse::<i64>().ok()?, unit, 1),
        };
        let day = WEEKDAYS.iter().position(|d| *d == unit || unit.len() == 3 && d.starts_with(unit));
        if let Some(day) = day {
            self.weekday = Some((day as i64, if words[0] == unit { 0 } else { n }));
            return Some(used);
        }
        if words.get(used) == Some(&"ago") {
            (n, used) = (-n, used + 1);
        }
        let size = match unit.trim_end_matches('s') {
            "sec" | "second" => 1,
            "min" | "minute" => 60,
            "hour" => 3600,
            "day" => DAY,
            "week" => 7 * DAY,
            "fortnight" => 14 * DAY,
            "month" => {
                self.months = self.months.checked_add(n)?;
                return Some(used);
            }
            "year" => {
                self.months = self.months.checked_add(n.checked_mul(12)?)?;
                return Some(used);
            }
            _ => return None,
        };
        self.seconds = self.seconds.checked_add(n.checked_mul(size)?)?;
        Some(used)
    }

    fn moment(self, now: i64, local: &Zone) -> Option<i64> {
        let here = now.checked_add(local.at(now).0 * NANOS)?;
        let fresh = self.date.is_some() || self.weekday.is_some();
        let (second, nanos) = match self.time {
            Some(time) => time,
            None if fresh => (0, 0),
            None => (here.div_euclid(NANOS).rem_euclid(DAY), here.rem_euclid(NANOS)),
        };
        let mut days = self.date.unwrap_or(here.div_euclid(DAY * NANOS));
        if let Some((weekday, n)) = self.weekday {
            let ahead = (weekday - (days + 4)).rem_euclid(7);
            days += ahead + 7 * (n - i64::from(n > 0 && ahead > 0));
        }
        if self.months != 0 {
            let (year, month, day, ..) = civil(days.checked_mul(DAY * NANOS)? / NANOS);
            let months = year.checked_mul(12)?.checked_add(i64::from(month - 1))?.checked_add(self.months)?;
            let first = days_from_civil(months.div_euclid(12), months.rem_euclid(12) as u32 + 1, 1);
            days = first + i64::from(day) - 1;
        }
        let seconds = days.checked_mul(DAY)?.checked_add(second)?.checked_add(self.seconds)?;
        let moment = seconds.checked_mul(NANOS)?.checked_add(nanos)?;
        moment.checked_sub(self.zone.unwrap_or_else(|| local.here(moment)) * NANOS)
    }
}

fn nanos(fraction: &str) -> Option<i64> {
    format!("{fraction:0<9}").get(..9)?.parse().ok()
}

fn month(word: &str) -> Option<u32> {
    let is = |m: &str| m.eq_ignore_ascii_case(word) || word.len() == 3 && m[..3].eq_ignore_ascii_case(word);
    MONTHS.split(' ').position(is).map(|m| m as u32 + 1)
}

/// `YYYY-MM-DD`, `YYYY/MM/DD`, `MM/DD/YYYY`, `YYYYMMDD`.
fn days(date: &str) -> Option<i64> {
    let all = |s: &str| !s.is_empty() && s.len() < 6 && s.bytes().all(|b| b.is_ascii_digit());
    if date.len() == 8 && date.bytes().all(|b| b.is_ascii_digit()) {
        return valid(date[..4].parse().ok()?, date[4..6].parse().ok()?, date[6..].parse().ok()?);
    }
    let slashes = date.contains('/');
    let parts: Vec<&str> = date.split(if slashes { '/' } else { '-' }).collect();
    let [a, b, c] = parts.as_slice() else { return None };
    if !(all(a) && all(b) && all(c)) {
        return None;
    }
    let (y, m, d) = if slashes && a.len() < 3 { (c, a, b) } else { (a, b, c) };
    valid(y.parse().ok()?, m.parse().ok()?, d.parse().ok()?)
}

fn valid(year: i64, month: u32, day: u32) -> Option<i64> {
    if !(1..=12).contains(&month) {
        return None;
    }
    let days = days_from_civil(year, month, day);
    let (_, actual_month, actual_day, ..) = civil(days.checked_mul(DAY * NANOS)? / NANOS);
    ((actual_month, actual_day) == (month, day)).then_some(days)
}

/// Parses `Z`, `UTC`, `+09:00`, `-0330` or `+1` into a UTC offset in seconds.
fn offset(zone: &str) -> Option<i64> {
    let Some(digits) = zone.strip_prefix(['+', '-']) else {
        return matches!(zone, "z" | "utc" | "gmt").then_some(0);
    };
    let (hours, minutes) = match digits.split_once(':') {
        Some((h, m)) => (h.parse::<i64>().ok()?, m.parse::<i64>().ok()?),
        None if digits.len() > 4 => return None,
        None => {
            digits.parse::<i64>().map(|n| if digits.len() < 3 { (n, 0) } else { (n / 100, n % 100) }).ok()?
        }
    };
    let seconds = hours * 3600 + minutes * 60;
    (hours <= 24 && minutes < 60).then_some(if zone.starts_with('-') { -seconds } else { seconds })
}
