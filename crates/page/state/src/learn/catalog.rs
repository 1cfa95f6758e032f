//! The answers and lessons of one language, as the build writes them (`web/js/learn/catalog.ts`). Texts are plain.

use std::collections::BTreeMap;

use serde::Deserialize;

/// The ID of the article "One write, illustrated", which is among the answers but in no track.
pub const ILLUSTRATED: &str = "one-write";

/// Everything that Learn lists. It needs no engine.
#[derive(Debug, Deserialize)]
pub struct Catalog {
    /// In the order of the index.
    pub answers: Vec<Answer>,
    /// In the order of their files, from the tour.
    pub lessons: Vec<Lesson>,
}

impl Catalog {
    /// Returns the answer with this ID, or the one that has the part `ID.NAME`.
    pub fn answer(&self, id: &str) -> Option<&Answer> {
        let id = id.split_once('.').map_or(id, |(id, _)| id);
        self.answers.iter().find(|answer| answer.id == id)
    }

    /// Returns the [`Answer::scenario`] of an ID, or for `ID.NAME` one of the [`Answer::parts`].
    pub fn scenario(&self, id: &str) -> Option<&String> {
        let answer = self.answer(id)?;
        id.split_once('.').map_or(answer.scenario.as_ref(), |(_, name)| answer.parts.get(name))
    }
}

/// The answer to a question.
#[derive(Debug, Deserialize)]
pub struct Answer {
    /// Its name in URLs.
    pub id: String,
    /// The ID of its [`protocol::lesson::Track`].
    pub track: String,
    /// The question.
    pub title: String,
    /// Its verdict and the reason, in a sentence or two.
    pub summary: String,
    /// The IDs of the lessons whose recaps link to it.
    pub lessons: Vec<String>,
    /// The article.
    pub html: String,
    /// The text for [`protocol::worker::Request::StartScenario`], if the simulation can show it.
    pub scenario: Option<String>,
    /// If that ends at a failure, the text of the whole scenario, which goes on to repair it.
    pub repair: Option<String>,
    /// The texts of further scenarios, by their names.
    #[serde(default)]
    pub parts: BTreeMap<String, String>,
}

/// A built-in lesson or incident.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Lesson {
    /// The `id` in its file.
    pub id: String,
    /// The ID of its [`protocol::lesson::Track`].
    pub track: String,
    /// The question that it answers.
    pub title: String,
    /// Its short title.
    pub summary: String,
    /// Whether it is the tour or an essential lesson.
    pub is_essential: bool,
    /// The IDs of the lessons to take before it.
    pub builds_on: Vec<String>,
    /// Its duration, including the challenge.
    pub minutes: u16,
    /// The challenge that ends it.
    pub challenge: Option<Challenge>,
}

/// The challenge of a [`Lesson`].
#[derive(Debug, Deserialize)]
pub struct Challenge {
    /// The `id` in its file.
    pub id: String,
    /// Its title.
    pub title: String,
    /// Its part of the lesson's duration.
    pub minutes: u16,
}

/// A result of the search.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
pub struct Hit {
    /// What was found.
    pub kind: HitKind,
    /// Its ID among those of its kind.
    pub id: String,
    /// A question or a term.
    pub title: String,
    /// The short answer, the lesson's title or the definition.
    pub summary: String,
    /// Whether even the best result matches only a small part of the query.
    #[serde(default, rename = "isWeak")]
    pub is_weak: bool,
}

/// What a [`Hit`] refers to.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum HitKind {
    /// An [`Answer`].
    Answer,
    /// A [`Lesson`].
    Lesson,
    /// A term of the glossary.
    Term,
}
