//! Every sentence of the page, in the reader's language, from static/locales.
//!
//! `{name}` is replaced by a value; `{n|key|keys}` chooses by whether the value `n` is "1". Texts that the upstream
//! programs print never come through here: they are shown as they are.

pub mod answer;
pub mod changes;
pub mod explain;
pub mod lesson;
pub mod outcome;
pub mod sizing;

use std::sync::LazyLock;

mod tables {
    include!(concat!(env!("OUT_DIR"), "/words.rs"));
}

static TABLES: LazyLock<[Vec<&str>; 4]> =
    LazyLock::new(|| [tables::KEYS, tables::EN, tables::KO, tables::JA].map(|all| all.split('\t').collect()));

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
    /// The text of a key, if there is one.
    pub fn get(self, key: &str) -> Option<&'static str> {
        let [keys, en, ko, ja] = &*TABLES;
        let table = match self.0 {
            Lang::En => en,
            Lang::Ko => ko,
            Lang::Ja => ja,
        };
        keys.binary_search(&key).ok().map(|at| table[at])
    }

    /// The text of a key without variables. A key that is missing shows itself (`cargo xtask tidy` finds such keys).
    pub fn s(self, key: &'static str) -> &'static str {
        self.get(key).unwrap_or(key)
    }

    /// The text of a key with its variables filled in.
    pub fn f(self, key: &str, args: &[(&str, String)]) -> String {
        match self.get(key) {
            Some(text) => fill(text, args),
            None => key.to_string(),
        }
    }

    /// Like [`T::f`], for values of any printable type.
    pub fn say(self, key: &str, args: &[(&str, &dyn ToString)]) -> String {
        self.f(key, &args.iter().map(|(name, value)| (*name, value.to_string())).collect::<Vec<_>>())
    }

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
            more => self.say("list.more", &[("names", &first), ("n", &num(more as u64))]),
        }
    }
}

fn fill(text: &str, args: &[(&str, String)]) -> String {
    let mut out = String::with_capacity(text.len() + 16);
    let mut rest = text;
    while let Some(open) = rest.find('{') {
        let Some(close) = rest[open..].find('}').map(|i| i + open) else { break };
        out.push_str(&rest[..open]);
        let inner = &rest[open + 1..close];
        let mut parts = inner.split('|');
        let name = parts.next().unwrap_or("");
        let value = args.iter().find(|(n, _)| *n == name).map(|(_, v)| v.as_str());
        match (value, parts.next(), parts.next()) {
            // A variable without a value stays visible, so that tests find it.
            (None, ..) => out.push_str(&rest[open..=close]),
            (Some(value), Some(one), Some(many)) => out.push_str(if value == "1" { one } else { many }),
            (Some(value), ..) => out.push_str(value),
        }
        rest = &rest[close + 1..];
    }
    out.push_str(rest);
    out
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

/// Formats a number of bytes exactly as etcdctl does (`humanize.Bytes`): `512 B`, `1.4 MB`, `45 MB`, `2.1 GB`.
///
/// Every rounded size in the page and in lessons comes from here, so it matches the terminal beside it.
/// Only the space differs: it is a no-break space.
pub fn size(bytes: u64) -> String {
    const UNITS: [&str; 7] = ["B", "kB", "MB", "GB", "TB", "PB", "EB"];
    let exponent = bytes.max(1).ilog(1000);
    let value = (bytes as f64 / 1000u64.pow(exponent) as f64 * 10.0 + 0.5).floor() / 10.0;
    let decimals = usize::from(exponent > 0 && value < 10.0);
    format!("{value:.decimals$}\u{a0}{}", UNITS[exponent as usize])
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn variables_and_plurals() {
        let args = |n: &str| vec![("n", n.to_string())];
        assert_eq!(fill("{n} {n|key|keys}", &args("1")), "1 key");
        assert_eq!(fill("{n} {n|key|keys}", &args("1,773")), "1,773 keys");
        assert_eq!(fill("{n} of {all}", &args("1")), "1 of {all}");
        assert_eq!(fill("no end {n", &args("1")), "no end {n");
    }

    #[test]
    fn sizes_and_percentages() {
        let sizes = [0, 999, 9_216, 9_960, 1_413_120, 45_150_000, 2_147_483_648]
            .map(|n| size(n).replace('\u{a0}', " "));
        assert_eq!(sizes, ["0 B", "999 B", "9.2 kB", "10 kB", "1.4 MB", "45 MB", "2.1 GB"]);
        assert_eq!([percent(876_544, 1_413_120), percent(1_413_120, 1 << 31)], ["62", "0.07"]);
    }

    #[test]
    fn texts_have_only_the_units_of_size() {
        let [keys, texts @ ..] = &*TABLES;
        let has_other_unit = |text: &str| ["KB", "KiB", "MiB", "GiB"].iter().any(|unit| text.contains(unit));
        for texts in texts {
            let found: Vec<_> = keys
                .iter()
                .zip(texts)
                .filter(|(_, text)| has_other_unit(text))
                .map(|(key, _)| *key)
                .collect();
            // This field takes the value of `--quota-mib`, and shows it as a size too.
            assert_eq!(found, ["sizing.parameter.quota-mib"]);
        }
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
}
