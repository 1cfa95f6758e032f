//! The assignments that a learner has opened, the one used last first.

use protocol::host::Boot;
use protocol::lesson::Variant;
use serde::{Deserialize, Serialize};

/// The most bytes of exercises that are stored. Browsers allow about 5 MB of local storage, and a link from anyone can
/// add an assignment, so the rest is reserved for the user's own drafts.
const BUDGET: usize = 1_000_000;

/// An exercise of an assignment.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Exercise {
    /// The ID in its text.
    pub id: String,
    /// Its YAML.
    pub text: String,
    /// Whether it needs the learner's name before it starts.
    pub has_variables: bool,
}

/// The exercises of one link or file.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Assignment {
    /// In the teacher's order.
    pub exercises: Vec<Exercise>,
    /// The name that variables are drawn from; empty until it has been asked for.
    pub learner: String,
}

/// Returns the boot message of a lesson outside an assignment.
pub fn built_in(text: &str) -> Boot {
    Boot { lesson: Some(text.to_owned()), ..Boot::default() }
}

impl Assignment {
    /// Reports whether any exercise has variables. The name is then part of the work, and not only of the result.
    pub fn has_variables(&self) -> bool {
        self.exercises.iter().any(|exercise| exercise.has_variables)
    }

    /// Reports whether the learner has to enter a name before starting.
    pub fn needs_name(&self) -> bool {
        self.has_variables() && self.learner.is_empty()
    }

    /// Returns the boot message of each exercise.
    pub fn boots(&self) -> impl Iterator<Item = Boot> {
        self.exercises.iter().map(|exercise| Boot {
            variant: if exercise.has_variables {
                Variant::Learner(self.learner.clone())
            } else {
                Variant::Default
            },
            ..built_in(&exercise.text)
        })
    }
}

/// A change to the stored assignments.
#[derive(Debug, PartialEq)]
pub enum AssignmentChange {
    /// Moves or adds one to the start.
    PutFirst(Assignment),
    /// Removes the one with these exercises.
    Remove(Vec<Exercise>),
    /// Clears the learner's name in all.
    ForgetLearner,
}

impl AssignmentChange {
    /// Applies it.
    pub fn apply(self, all: &mut Vec<Assignment>) {
        match self {
            AssignmentChange::PutFirst(assignment) => {
                all.retain(|other| other.exercises != assignment.exercises);
                all.insert(0, assignment);
            }
            AssignmentChange::Remove(exercises) => all.retain(|other| other.exercises != exercises),
            AssignmentChange::ForgetLearner => all.iter_mut().for_each(|each| each.learner.clear()),
        }
    }
}

/// Removes the assignments that are not `stored` yet, if the list exceeds its budget. If the first is one of them, it
/// is in use, and is returned.
pub fn keep_within_budget(all: &mut Vec<Assignment>, stored: &[Assignment]) -> Option<Assignment> {
    // They are stored as JSON, which escapes these characters.
    let stored_size =
        |Exercise { text, .. }: &Exercise| text.len() + text.matches(['"', '\\', '\n', '\r', '\t']).count();
    let size: usize = all.iter().flat_map(|a| &a.exercises).map(stored_size).sum();
    let is_kept = |a: &Assignment| size <= BUDGET || stored.iter().any(|old| old.exercises == a.exercises);
    let in_use = all.first().filter(|first| !is_kept(first)).cloned();
    all.retain(is_kept);
    in_use
}

/// Returns the assignment and the index of the exercise with this ID, by preference the `last` one started.
pub fn find<'a>(all: &'a [Assignment], id: &str, last: Option<usize>) -> Option<(&'a Assignment, usize)> {
    let every = all.iter().flat_map(|a| (0..a.exercises.len()).map(move |index| (a, index)));
    let mut candidates = all.first().zip(last).into_iter().chain(every);
    candidates.find(|(a, index)| a.exercises.get(*index).is_some_and(|exercise| exercise.id == id))
}

#[cfg(test)]
pub(crate) mod tests {
    use super::*;

    /// Returns an assignment with an exercise for each letter. Those in upper case have variables.
    pub fn of(ids: &str) -> Assignment {
        let exercise =
            |id: char| Exercise { id: id.into(), text: id.into(), has_variables: id.is_uppercase() };
        Assignment { exercises: ids.chars().map(exercise).collect(), learner: String::new() }
    }

    #[test]
    fn opening_an_assignment_keeps_the_others() {
        let mut all = Vec::new();
        ["aa", "bc", "aa"].into_iter().for_each(|ids| AssignmentChange::PutFirst(of(ids)).apply(&mut all));
        assert_eq!(all, [of("aa"), of("bc")]);
        assert_eq!(
            ["a", "b", "d"].map(|id| find(&all, id, Some(1))),
            [Some((&all[0], 1)), Some((&all[1], 0)), None]
        );
    }

    #[test]
    fn a_new_assignment_is_not_stored_beyond_the_budget_and_displaces_none() {
        let mut large = of("b");
        large.exercises[0].text = "b".repeat(BUDGET);
        let mut all = vec![large.clone()];
        assert_eq!((keep_within_budget(&mut all, &[]), all.len()), (None, 1));
        all.insert(0, of("a"));
        assert_eq!(keep_within_budget(&mut all, std::slice::from_ref(&large)), Some(of("a")));
        assert_eq!(all, [large]);
    }

    #[test]
    fn only_an_exercise_with_variables_depends_on_the_name() {
        let named = Assignment { learner: "Ann".into(), ..of("aB") };
        assert_eq!([&of("ab"), &of("aB"), &named].map(Assignment::needs_name), [false, true, false]);
        assert_eq!(
            named.boots().map(|boot| boot.variant).collect::<Vec<_>>(),
            [Variant::Default, Variant::Learner("Ann".into())]
        );
    }
}
