//! Formats the ages of objects and events.

use apimachinery::duration::human;
use apimachinery::json::Json;
use apimachinery::time::Time;

/// Formats the age of the timestamp at `path`. `now` is in Unix nanoseconds.
pub(crate) fn since(now: i64, o: &Json, path: &str) -> String {
    match time(o, path) {
        Some(t) => human((now - t) / 1_000_000_000),
        None => "<unknown>".into(),
    }
}

/// Parses the timestamp at `path` to Unix nanoseconds.
pub(crate) fn time(o: &Json, path: &str) -> Option<i64> {
    let text = o.str_at(path);
    Time::parse_micro(text).or_else(|_| Time::parse(text)).ok().map(|t| t.unix_nanos())
}

/// Formats an event's age, with its count and time span if it repeated.
pub(crate) fn seen(now: i64, e: &Json) -> String {
    let new = !e.str_at("eventTime").is_empty();
    let first = since(now, e, if new { "eventTime" } else { "firstTimestamp" });
    let count = e.int_at("count").unwrap_or(0);
    match e.get("series").filter(|s| !s.is_null()) {
        Some(s) => {
            let count = s.int_at("count").unwrap_or(0);
            format!("{} (x{count} over {first})", since(now, s, "lastObservedTime"))
        }
        None if count > 1 => format!("{} (x{count} over {first})", since(now, e, "lastTimestamp")),
        None => first,
    }
}
