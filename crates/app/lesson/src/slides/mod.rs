//! Plays a script once, and divides it into slides; see [`protocol::slides`].
//!
//! Each press does one thing: it continues with a text, asks, runs a command or a control, or reveals. A press that
//! does not work gets a [`protocol::slides::Failure`], and the rest is played all the same.

mod exercise;
mod figure;
mod scenarios;
mod snippet;
mod writer;

use protocol::lesson::Lang;
use protocol::slides::{Deck, Refusal, Script};

/// Returns the slides of a script, with its texts in a language.
///
/// # Errors
/// Fails if the script is invalid, if its cluster does not start, or if it hides its solutions.
pub fn deck(script: &Script, lang: Lang) -> Result<Deck, Refusal> {
    match script {
        Script::Exercise(text) => exercise::deck(text, None, lang),
        Script::Lesson { text, challenge } => exercise::deck(text, Some(challenge), lang),
        Script::Answer { question, summary, scenario } => {
            scenarios::of_answer(question, summary, scenario, lang).map_err(Refusal::Invalid)
        }
        Script::Scenario { id, title, text } => {
            scenarios::of_live(*id, title, text, lang).map_err(Refusal::Invalid)
        }
    }
}
