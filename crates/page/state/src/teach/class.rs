//! The results of one exercise, and the figures about them.

use protocol::lesson::Line;
use protocol::teach::{Outline, StepOutline};

use super::results::Entry;

/// The graded results of one version of an exercise.
pub struct Class<'a> {
    /// Its goals and questions.
    pub outline: &'a Outline,
    /// Sorted by name.
    pub entries: Vec<&'a Entry>,
}

/// Groups the graded results by version of their exercise, in order of first appearance.
pub fn classes(entries: &[Entry]) -> Vec<Class<'_>> {
    let mut all: Vec<Class> = Vec::new();
    for entry in entries {
        let Some(outline) = entry.replay.as_ref().map(|(replay, _)| &replay.outline) else { continue };
        match all.iter_mut().find(|class| class.is(&outline.about.id, &outline.digest)) {
            Some(class) => {
                // The learner who got furthest has the most placeholders filled.
                if class.entries.iter().all(|other| other.grade.goals() < entry.grade.goals()) {
                    class.outline = outline;
                }
                class.entries.push(entry);
            }
            None => all.push(Class { outline, entries: vec![entry] }),
        }
    }
    all.iter_mut().for_each(|class| class.entries.sort_by_key(|entry| entry.name().to_lowercase()));
    all
}

impl<'a> Class<'a> {
    /// Reports whether these are the results of this version of an exercise.
    pub fn is(&self, id: &str, digest: &str) -> bool {
        self.outline.about.id == id && self.outline.digest == digest
    }

    /// Lists the goals in order, each with the index of its step and its index in that step.
    pub fn goals(&self) -> Vec<(usize, usize, &'a Line)> {
        let of = |(step, outline): (usize, &'a StepOutline)| {
            outline.goals.iter().enumerate().map(move |(goal, text)| (step, goal, text))
        };
        self.outline.steps.iter().enumerate().flat_map(of).collect()
    }

    /// Lists the indexes of the steps that have a question.
    pub fn questions(&self) -> Vec<usize> {
        (0..self.outline.steps.len()).filter(|step| !self.outline.steps[*step].options.is_empty()).collect()
    }

    /// Returns the correct option of a step's question, counted from 1.
    pub fn right(&self, step: usize) -> Option<u16> {
        self.entries.first()?.grade.right[step]
    }

    /// Lists the results that count in the totals: one for each name.
    pub fn counted(&self) -> impl Iterator<Item = &'a Entry> {
        self.entries.iter().copied().filter(|entry| entry.grade.same_name.is_none())
    }

    /// Counts the learners whose first answer to a step's question matches.
    pub fn count(&self, step: usize, matches: impl Fn(u16) -> bool) -> usize {
        self.counted()
            .filter_map(|entry| entry.grade.steps[step].choice)
            .filter(|choice| matches(*choice))
            .count()
    }

    /// Returns the step whose question had the most wrong first answers, and their number, if any had one.
    pub fn most_missed(&self) -> Option<(usize, usize)> {
        let missed = |step| (step, self.count(step, |choice| Some(choice) != self.right(step)));
        self.questions().into_iter().map(missed).rev().max_by_key(|(_, n)| *n).filter(|(_, n)| *n > 0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use protocol::teach::{Claim, Grade, Replay};
    use std::rc::Rc;

    fn entry(digest: &str, choices: [Option<u16>; 2]) -> Entry {
        let step = StepOutline { options: vec![Vec::new(); 3], ..StepOutline::default() };
        let outline = Outline { digest: digest.into(), steps: vec![step; 2], ..Outline::default() };
        let steps = choices.map(|choice| Claim { choice, ..Claim::default() }).to_vec();
        let grade = Grade { steps, right: vec![Some(1), Some(2)], ..Grade::default() };
        let replay = Some((Rc::new(Replay { outline, ..Replay::default() }), "".into()));
        let (file, marks) = Default::default();
        Entry {
            id: (0, 0),
            file,
            grade,
            marks,
            copying: None,
            replay,
            needs_exercise: false,
            is_accepted: false,
        }
    }

    #[test]
    fn a_second_result_under_a_name_is_not_in_the_totals() {
        let mut entries = [entry("a", [Some(3), None]), entry("a", [Some(3), None])];
        entries[1].grade.same_name = Some(String::new());
        assert_eq!(classes(&entries)[0].most_missed(), Some((0, 1)));
    }

    #[test]
    fn an_unanswered_question_is_not_missed() {
        let entries =
            [entry("a", [Some(3), None]), entry("a", [Some(1), None]), entry("b", [Some(1), Some(2)])];
        assert_eq!(
            classes(&entries).iter().map(Class::most_missed).collect::<Vec<_>>(),
            [Some((0, 1)), None]
        );
    }
}
