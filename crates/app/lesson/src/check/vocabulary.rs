//! Checks that the tour and the essential lessons use no term of the glossary before they have introduced it.
//!
//! A step introduces a term by marking it, as in `*revision*`. That step and all later ones, in this lesson and the
//! following ones, may then use it. Only English prose is checked: code is what a program prints, and Korean and
//! Japanese have no boundaries between a term and the words that contain it.

use crate::format::diagnostics::{Diagnostics, Rules};
use crate::format::{Lesson, StepSpec};
use crate::goal::expression::Text;
use apimachinery::json::Json;
use protocol::lesson::Inline;
use protocol::teach::Problem;

const GLOSSARY: &str = include_str!("../../../../../static/glossary/en.json");

/// The terms that someone who uses kubectl knows, or that are also everyday words.
const KNOWN: [&str; 12] = [
    "cluster",
    "field",
    "kubectl apply",
    "manifest",
    "message",
    "object",
    "range",
    "request",
    "resource",
    "term",
    "value",
    "watch",
];

/// Returns a problem for each term that a lesson uses too early. `earlier` has the files before it, in the order of
/// the course. Only the essential ones among them count, and a lesson that is not essential has no such problems.
pub fn check(text: &str, earlier: &[String]) -> Vec<Problem> {
    let parse = |text: &str| Lesson::parse(text).ok().filter(|lesson| lesson.is_essential);
    let Some(lesson) = parse(text) else { return Vec::new() };
    let glossary = apimachinery::yaml::to_json(GLOSSARY.as_bytes()).expect("the glossary is JSON");
    let Json::Arr(entries) = &glossary else { unreachable!("the glossary is a list") };
    let mut unknown: Vec<String> =
        entries.iter().filter_map(|entry| entry.get("term")?.as_str()).map(words).collect();
    unknown.retain(|term| !KNOWN.iter().any(|known| words(known) == *term));

    let problems = Diagnostics::new(text, Rules::Strict);
    let before: Vec<Lesson> = earlier.iter().filter_map(|text| parse(text)).collect();
    for (_, texts) in before.iter().flat_map(parts) {
        introduce(&texts, &mut unknown);
    }
    for (path, texts) in parts(&lesson) {
        introduce(&texts, &mut unknown);
        let prose = runs(&texts).into_iter().filter_map(|run| match run {
            Inline::Text(text) => Some(words(&text)),
            _ => None,
        });
        let prose: Vec<String> = prose.collect();
        for term in unknown.iter().filter(|term| prose.iter().any(|text| text.contains(*term))) {
            problems
                .report(&path, format!("uses \"{}\" before a step introduces it as a *term*", term.trim()));
        }
    }
    problems.into_list()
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

fn runs(texts: &[&Text]) -> Vec<Inline> {
    texts.iter().flat_map(|text| text.languages.en.line(&|_| String::new())).collect()
}

/// Removes the terms that these texts mark from `unknown`.
fn introduce(texts: &[&Text], unknown: &mut Vec<String>) {
    for run in runs(texts) {
        if let Inline::Term(marked) = run {
            unknown.retain(|term| *term != words(&marked));
        }
    }
}

/// Returns the words of a text in lower case and without a final s, with a space before and after each.
fn words(text: &str) -> String {
    let all = text.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty());
    all.fold(" ".to_owned(), |out, word| out + word.to_lowercase().trim_end_matches('s') + " ")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn lesson(steps: &[&str]) -> String {
        let steps: String = steps.iter().map(|text| format!("- text: '{text}'\n")).collect();
        format!("format: 1\nid: a\ntitle: A\nessential: true\nsteps:\n{steps}")
    }

    fn problems(steps: &[&str], earlier: &[String]) -> Vec<String> {
        check(&lesson(steps), earlier).iter().map(|p| format!("{}: {}", p.path, p.message)).collect()
    }

    #[test]
    fn a_term_may_be_used_from_the_step_that_marks_it() {
        let steps = ["Count the Revisions.", "A *revision* numbers a write.", "Find the revision."];
        assert_eq!(
            problems(&steps, &[]),
            [r#"steps[0]: uses "revision" before a step introduces it as a *term*"#]
        );
    }

    #[test]
    fn an_earlier_lesson_introduces_a_term_only_if_it_is_essential() {
        let earlier = lesson(&["Each has a *watch cache*."]);
        assert!(problems(&["The watch cache is behind."], std::slice::from_ref(&earlier)).is_empty());
        assert_eq!(problems(&["The watch cache is behind."], &[earlier.replace("true", "false")]).len(), 1);
    }

    #[test]
    fn code_and_parts_of_words_are_not_terms() {
        assert!(problems(&["Remember the keyboard, and `quorum`."], &[]).is_empty());
    }
}
