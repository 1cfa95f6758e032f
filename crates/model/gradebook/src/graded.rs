//! One graded result, and how it compares with others.

use protocol::teach::{Grade, Marks};

/// A result. Those of a [`Gradebook`](crate::Gradebook) have been through [`crate::table::mark_duplicates`].
#[derive(Clone, Copy)]
pub struct Graded<'a> {
    pub file: &'a str,
    pub grade: &'a Grade,
    pub marks: &'a Marks,
    /// Whether the teacher lets it count even if it is unverified.
    pub is_accepted: bool,
}

impl<'a> Graded<'a> {
    /// Returns the learner's name, or else the file's.
    pub fn name(self) -> &'a str {
        match &*self.grade.learner {
            "" => self.file,
            name => self.marks.spelling.as_deref().unwrap_or(name),
        }
    }

    /// Returns the number of goals that were met without their solution.
    pub fn score(self) -> usize {
        self.grade.goals().0 - self.marks.shown
    }

    /// Orders the results under one name. The greatest counts.
    pub(crate) fn rank(self) -> impl Ord {
        let (verification, is_started) = (self.verification(), self.marks.is_started);
        (is_started, verification != Verification::Unverified, self.score(), verification, self.grade.done())
    }

    pub(crate) fn verification(self) -> Verification {
        match self.grade.unverified {
            None => Verification::Verified,
            Some(_) if self.is_accepted => Verification::Accepted,
            Some(_) => Verification::Unverified,
        }
    }
}

/// Whether a score can be in a total. Of equal scores, the one with the greatest value counts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Verification {
    /// It cannot; see [`Grade::unverified`].
    Unverified,
    /// It is unverified, and the teacher has accepted it.
    Accepted,
    Verified,
}

/// Returns each pair of a renamed copy and a result under the name that it was made for, as indexes into `results`.
/// Only an exercise with variables reveals which of the two is the copy.
pub fn renamed_copies(results: &[Graded]) -> Vec<(usize, usize)> {
    let pair = |(copy, Graded { marks, .. }): (usize, &Graded)| {
        let seed =
            Some(&marks.claimed_variant).filter(|seed| !seed.is_empty() && **seed != marks.own_variant)?;
        Some((copy, results.iter().position(|other| other.marks.own_variant == *seed)?))
    };
    results.iter().enumerate().filter_map(pair).collect()
}
