//! A text of a script, in one language or in several.

use crate::markup::{Expression, Markup};
use crate::value::Shorthand;
use protocol::lesson::{Lang, Translated};
use serde::de::Error;
use serde::{Deserialize, Deserializer, Serialize, Serializer};

/// [`Markup`], written as one string or as `{en: …, ko: …, ja: …}`. A missing language takes the first that is given.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Text<E = String> {
    /// The markup in each language.
    pub languages: Translated<Markup<E>>,
    /// Whether every language was given.
    pub is_translated: bool,
}

impl<E> Text<E> {
    /// Returns the markup in a language.
    pub fn get(&self, lang: Lang) -> &Markup<E> {
        self.languages.get(lang)
    }

    /// Returns the placeholder expressions of all languages.
    pub fn placeholders(&self) -> impl Iterator<Item = &E> {
        Lang::ALL.into_iter().flat_map(|lang| self.get(lang).placeholders())
    }
}

impl Text {
    /// Returns a sentence that has no markup.
    pub fn plain(sentence: &str) -> Text {
        Markup::parse(sentence).unwrap_or_default().into()
    }
}

impl<E: Clone> From<Markup<E>> for Text<E> {
    fn from(en: Markup<E>) -> Text<E> {
        Text { languages: Translated { ko: en.clone(), ja: en.clone(), en }, is_translated: false }
    }
}

impl<E> Serialize for Text<E> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match self.is_translated {
            true => self.languages.serialize(serializer),
            false => self.languages.en.serialize(serializer),
        }
    }
}

impl<'de, E: Expression> Deserialize<'de> for Text<E> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let Translated { en, ko, ja } = match Shorthand::<Translated<Option<_>>>::deserialize(deserializer)? {
            Shorthand::Short(text) if text.is_empty() => return Err(Error::missing_field("")),
            Shorthand::Short(text) | Shorthand::Unquoted(text) => {
                return Markup::parse(&text).map(Text::from).map_err(Error::custom);
            }
            Shorthand::Long(given) => given,
        };
        let given: [Option<Markup<E>>; 3] = [en, ko, ja];
        let is_translated = given.iter().all(Option::is_some);
        let first = given.iter().flatten().next().cloned().ok_or_else(|| Error::missing_field(""))?;
        let [en, ko, ja] = given.map(|markup| markup.unwrap_or_else(|| first.clone()));
        Ok(Text { languages: Translated { en, ko, ja }, is_translated })
    }
}
