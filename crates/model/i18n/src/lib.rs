//! Every sentence of the page, in the reader's language, from static/locales.
//!
//! Each key is a constant in [`msg`]. [`T::s`] returns its text, and [`say!`] fills in its variables:
//!
//! ```
//! use i18n::{Lang, T, msg, say};
//!
//! assert_eq!(T(Lang::Ko).s(msg::LANGUAGE), "언어");
//! assert_eq!(say!(T(Lang::En), msg::ROTATE_REMOVE_BREAKS, n = 1), "1 value would become unreadable.");
//! ```
//!
//! In a text, `{name}` is replaced by a value, and `{n|key|keys}` chooses by whether the value `n` is "1". Texts that
//! the upstream programs print never come through here: they are shown as they are.

pub mod availability;
pub mod backup;
pub mod breakpoints;
pub mod cache;
pub mod call;
pub mod changes;
pub mod cluster_events;
pub mod command;
pub mod conclusion;
pub mod explain;
pub mod faults;
pub mod headline;
mod key;
pub mod lesson;
pub mod merge;
mod message;
pub mod metrics;
pub mod outcome;
pub mod outline;
pub mod raft;
pub mod raft_messages;
pub mod raft_write;
pub mod read;
pub mod sizing;
pub mod terms;
pub mod versions;

pub use key::key_text;
pub use message::{Argument, Msg, Variable, Variables, msg, variables, vars};
pub use protocol::format_size as size;

/// A language of the page; the three are equals.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Lang {
    #[default]
    En,
    Ko,
    Ja,
}

impl Lang {
    pub const ALL: [Lang; 3] = [Lang::En, Lang::Ko, Lang::Ja];

    /// The BCP 47 tag.
    pub fn tag(self) -> &'static str {
        match self {
            Lang::En => "en",
            Lang::Ko => "ko",
            Lang::Ja => "ja",
        }
    }

    /// Its own name for itself.
    pub fn own_name(self) -> &'static str {
        match self {
            Lang::En => "English",
            Lang::Ko => "한국어",
            Lang::Ja => "日本語",
        }
    }

    /// The language of a tag such as `ja-JP`.
    pub fn from_tag(tag: &str) -> Option<Lang> {
        let main = tag.split('-').next().unwrap_or("");
        Lang::ALL.into_iter().find(|lang| lang.tag() == main)
    }
}

/// The texts of one language.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct T(pub Lang);

impl T {
    /// Joins sentences, leaving out empty ones. Japanese has no space between them.
    pub fn join(self, sentences: &[&str]) -> String {
        let sentences: Vec<_> = sentences.iter().copied().filter(|sentence| !sentence.is_empty()).collect();
        sentences.join(if self.0 == Lang::Ja { "" } else { " " })
    }

    /// Lists the first few names, and counts the rest.
    pub fn list(self, names: &[impl AsRef<str>]) -> String {
        const SHOWN: usize = 3;
        let first: Vec<_> = names.iter().take(SHOWN).map(AsRef::as_ref).collect();
        let first = first.join(if self.0 == Lang::Ja { "、" } else { ", " });
        match names.len().saturating_sub(SHOWN) {
            0 => first,
            more => say!(self, msg::LIST_MORE, names = first, n = num(more as u64)),
        }
    }
}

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
