//! The languages of the page.

use serde::{Deserialize, Serialize};

/// A language of the page and of lessons; the three are equals.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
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

/// A text in each language.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Translated<T = String> {
    pub en: T,
    pub ko: T,
    pub ja: T,
}

impl<T> Translated<T> {
    /// Returns the text in a language.
    pub fn get(&self, lang: Lang) -> &T {
        [&self.en, &self.ko, &self.ja][lang as usize]
    }

    /// Converts the text of each language.
    pub fn map<U>(&self, convert: impl Fn(&T) -> U) -> Translated<U> {
        Translated { en: convert(&self.en), ko: convert(&self.ko), ja: convert(&self.ja) }
    }
}
