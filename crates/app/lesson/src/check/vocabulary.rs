//! Checks that a lesson uses no term of the glossary before the learner has met it.
//!
//! A lesson lists the terms that it `teaches`, and introduces each in a step by marking it, as in `*revision*`. It may
//! use those from that step on, and from its start the glossary's `everyday` terms and those of its prerequisites.
//! Only English prose is checked: code is what a program prints, and Korean and Japanese have no boundaries between a
//! term and the words that contain it.

use crate::format::diagnostics::{Diagnostics, Rules};
use crate::format::{Lesson, StepSpec};
use crate::goal::expression::Text;
use protocol::lesson::Inline;
use protocol::teach::{Problem, exercise_id, is_essential, prerequisites};
use serde::Deserialize;

const GLOSSARY: &str = include_str!("../../../../../static/glossary/en.json");

#[derive(Deserialize)]
struct Term {
    id: String,
    term: String,
    /// Whether someone who uses kubectl knows it, or it means what the everyday word does.
    #[serde(default)]
    everyday: bool,
}

/// Returns a problem for each term that a lesson uses too early, or teaches without introducing it. `course` has the
/// files of the built-in lessons, in order.
///
/// Only a focused lesson is checked, and a challenge or an incident that builds only on such lessons.
pub fn check(text: &str, course: &[String]) -> Vec<Problem> {
    let Ok(lesson) = Lesson::parse(text) else { return Vec::new() };
    // An essential lesson builds on those before it, and any other on all of them.
    let is_before = |other: &&String| !lesson.is_essential || exercise_id(other) != Some(&lesson.id);
    let essentials = course.iter().take_while(is_before).filter(|other| is_essential(other));
    let earlier = essentials.chain(prerequisites(text, course).into_iter().map(|index| &course[index]));
    let earlier: Vec<Lesson> = earlier.filter_map(|other| Lesson::parse(other).ok()).collect();
    if !(lesson.is_focused || lesson.is_challenge && earlier.iter().all(|other| other.is_focused)) {
        return Vec::new();
    }

    let problems = Diagnostics::new(text, Rules::Strict);
    let mut unknown: Vec<Term> = serde_json::from_str(GLOSSARY).expect("the glossary is a list of terms");
    learn(&mut unknown, |term| term.everyday || earlier.iter().any(|other| other.teaches.contains(&term.id)));
    for id in lesson.teaches.iter().filter(|id| !unknown.iter().any(|term| term.id == **id)) {
        problems.report("teaches", format!("{id:?} is not in the glossary, or is known already"));
    }
    for (path, texts) in parts(&lesson) {
        let runs: Vec<Inline> =
            texts.iter().flat_map(|text| text.languages.en.line(&|_| String::new())).collect();
        let marks = |term: &Term| {
            runs.iter().any(|run| matches!(run, Inline::Term(marked) if words(marked) == words(&term.term)))
        };
        learn(&mut unknown, |term| lesson.teaches.contains(&term.id) && marks(term));
        let prose = runs.iter().filter_map(|run| match run {
            Inline::Text(text) | Inline::Term(text) => Some(words(text)),
            _ => None,
        });
        let prose: Vec<String> = prose.collect();
        for term in unknown.iter().filter(|term| prose.iter().any(|text| text.contains(&words(&term.term)))) {
            let message =
                format!("uses {:?} before a lesson `teaches` it and marks it as a *term*", term.term);
            problems.report(&path, message);
        }
    }
    for term in unknown.iter().filter(|term| lesson.teaches.contains(&term.id)) {
        problems.report("teaches", format!("no step marks *{}*", term.term));
    }
    problems.into_list()
}

/// Removes some terms, and with them those that are spelled alike, as `lease` and `Lease` are.
fn learn(unknown: &mut Vec<Term>, is_learned: impl Fn(&Term) -> bool) {
    let learned: Vec<String> =
        unknown.iter().filter(|term| is_learned(term)).map(|term| words(&term.term)).collect();
    unknown.retain(|term| !learned.contains(&words(&term.term)));
}

/// Returns the path and the texts of each step, and of the recap.
fn parts(lesson: &Lesson) -> Vec<(String, Vec<&Text>)> {
    let step = |(index, step)| (format!("steps[{index}]"), StepSpec::texts(step).collect());
    let recap = lesson.recap.iter().map(|recap| {
        let review = recap.review.iter().flat_map(|review| review.texts());
        ("recap".to_owned(), recap.points.iter().chain(review).collect())
    });
    lesson.steps.iter().enumerate().map(step).chain(recap).collect()
}

/// Returns the stems of a text's words, with a space before and after each.
fn words(text: &str) -> String {
    let all = text.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty());
    all.fold(" ".to_owned(), |out, word| out + &stem(&word.to_lowercase()) + " ")
}

/// Returns what the plural and the past tense of a word have in common with it.
fn stem(word: &str) -> String {
    let without = |ending| word.strip_suffix(ending).filter(|rest| rest.len() >= 3);
    let mut letters: Vec<char> =
        ["ies", "ed", "es", "s", "e", "y"].into_iter().find_map(without).unwrap_or(word).chars().collect();
    letters.dedup();
    letters.into_iter().collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn lesson(id: &str, header: &str, steps: &[&str]) -> String {
        let steps: String = steps.iter().map(|text| format!("- text: '{text}'\n")).collect();
        format!("format: 1\nid: {id}\ntitle: A\n{header}\nsteps:\n{steps}")
    }

    fn problems(header: &str, steps: &[&str], course: &[String]) -> Vec<String> {
        let text = lesson("a", &format!("focused: true\n{header}"), steps);
        check(&text, course).iter().map(|p| format!("{}: {}", p.path, p.message)).collect()
    }

    #[test]
    fn a_term_may_be_used_from_the_step_that_marks_it() {
        let steps = ["It is Committed.", "A write is *committed* at last.", "Find the commits."];
        assert_eq!(
            problems("teaches: [commit]", &steps, &[]),
            [r#"steps[0]: uses "commit" before a lesson `teaches` it and marks it as a *term*"#]
        );
    }

    #[test]
    fn a_term_must_be_both_declared_and_marked() {
        assert_eq!(problems("", &["A *quorum* is a majority."], &[]).len(), 1);
        assert_eq!(problems("teaches: [quorum]", &["Count."], &[]), ["teaches: no step marks *quorum*"]);
        assert_eq!(problems("teaches: [qorum]", &["Count."], &[]).len(), 1);
    }

    #[test]
    fn the_essentials_and_the_prerequisites_introduce_terms() {
        let course = [
            lesson("first", "essential: true\nteaches: [quorum]", &["B"]),
            lesson("second", "teaches: [watch-cache]", &["B"]),
            lesson("third", "builds_on: [second]", &["B"]),
        ];
        let steps = ["The watch cache has no quorum."];
        assert_eq!(problems("builds_on: [third]", &steps, &course), [""; 0]);
        assert_eq!(problems("", &steps, &course).len(), 1);
    }

    #[test]
    fn code_and_parts_of_words_are_not_terms() {
        assert_eq!(problems("", &["Remember the keyboard, and `quorum`."], &[]), [""; 0]);
    }
}
