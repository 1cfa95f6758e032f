//! The gradebook: a row for each learner, a column for each exercise, and a total.
//!
//! ```text
//!   Learner,Immutable settings (5),Leader failure (6),Total (11),Solutions shown,Look at,Answers,Tries
//!   Ann,5,6,11,0,,4,19
//!   Bo,2,,,0,a result is unverified (made under another name),1,1
//!   Cy,4,5,9,1,saw a solution,4,4
//! ```
//!
//! A score is the number of goals that were met without their solution having been shown. A learner with an unverified
//! score has no total until the teacher accepts it, and until then it does not displace a verified one. Names come from
//! untrusted files. Two that differ only in case or spaces keep a row each: only the teacher knows who they are.

mod graded;
pub mod table;

pub use graded::{Graded, Verification, renamed_copies};

use protocol::teach::name_key;
use std::fmt;

/// The results of a class in all exercises.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Gradebook {
    /// In order of first appearance, which for an assignment is its own order.
    pub exercises: Vec<Exercise>,
    /// Sorted by name, without regard to case and spaces.
    pub learners: Vec<Learner>,
}

/// A column.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Exercise {
    pub id: String,
    pub title: String,
    /// The number of its goals; of several versions, the highest.
    pub goals: usize,
    /// Whether the results are for more than one version of it.
    has_versions: bool,
}

/// A row.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Learner {
    /// The name in the results, or the file's if they have none.
    pub name: String,
    /// One for each of [`Gradebook::exercises`].
    pub cells: Vec<Cell>,
    /// What needs the teacher's attention, each once.
    pub notes: Vec<Note>,
    /// The indexes of the learner's results among those that the gradebook was made from.
    pub results: Vec<usize>,
}

/// What a learner has reached in an exercise.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Cell {
    /// No file has a result for it.
    Missing,
    /// It was never opened, or nothing was done in it.
    NotStarted,
    /// Its result was rejected.
    NotGraded,
    Scored(Score),
}

/// The best of a learner's results in an exercise.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Score {
    /// The goals that were met without their solution.
    pub met: usize,
    /// Those that were met with it.
    pub shown: usize,
    pub verification: Verification,
    /// The number of questions and values that were answered, correctly or not.
    pub answers: usize,
    /// The sum of their [tries](protocol::teach::Marks::tries).
    pub tries: usize,
    /// The index of the first goal that is not met.
    pub stopped_at: Option<usize>,
    /// The index of the result among those that the gradebook was made from.
    pub result: usize,
    /// The index of the unverified result that counts once it is accepted: this one, or a better one.
    pub pending: Option<usize>,
}

/// Something about a learner's results that the teacher should look at.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Note {
    SawSolution,
    /// A result does not agree with its replay, for this reason.
    Unverified(String),
    /// It does not, and the teacher has accepted it.
    Accepted,
    /// A result is a renamed copy of this learner's.
    MadeUnder(String),
    /// A result has the commands and the timing of this learner's, and nothing shows which is the copy.
    SameInputs(String),
    /// This other row's name differs only in case or spaces.
    SimilarName(String),
    /// An exercise has several results under this name. The best one counts.
    SeveralResults,
    /// The results have no name, so the row has that of their file.
    NoName,
    /// A result was rejected.
    NotGraded,
    /// A result is for this one of several versions of its exercise, given as its title and
    /// [version](protocol::teach::Grade::version).
    Version(String, String),
}

impl fmt::Display for Note {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        match self {
            Note::SawSolution => f.write_str("saw a solution"),
            Note::Unverified(reason) => write!(f, "a result is unverified ({reason})"),
            Note::Accepted => f.write_str("an unverified result was accepted"),
            Note::MadeUnder(name) => write!(f, "made under the name {name}"),
            Note::SameInputs(name) => write!(f, "same inputs as {name}"),
            Note::SimilarName(name) => write!(f, "the name resembles {name}"),
            Note::SeveralResults => f.write_str("the best of several results counts"),
            Note::NoName => f.write_str("no name was entered"),
            Note::NotGraded => f.write_str("a result was not graded"),
            Note::Version(title, version) => write!(f, "version #{version} of {title}"),
        }
    }
}

impl Learner {
    /// Lists the cells that have a score.
    pub fn scores(&self) -> impl Iterator<Item = &Score> {
        self.cells.iter().filter_map(|cell| if let Cell::Scored(score) = cell { Some(score) } else { None })
    }

    /// Returns the number of goals that were met without their solution, unless a score awaits acceptance.
    pub fn total(&self) -> Option<usize> {
        self.scores().map(|score| (score.verification != Verification::Unverified).then_some(score.met)).sum()
    }

    /// Returns whether the unverified results are accepted, or `None` if that makes no difference.
    pub fn acceptance(&self) -> Option<bool> {
        if self.scores().any(|score| score.pending.is_some()) {
            return Some(false);
        }
        self.scores().any(|score| score.verification == Verification::Accepted).then_some(true)
    }

    fn note(&mut self, note: Note) {
        if !self.notes.contains(&note) {
            self.notes.push(note);
        }
    }
}

impl Gradebook {
    /// Arranges the results. A rejected one without a name has no row.
    pub fn new(results: &[Graded]) -> Gradebook {
        let (exercises, copies) = (exercises(results), renamed_copies(results));
        // Each name, after its key, with the indexes of its results.
        let mut rows: Vec<((String, &str), Vec<usize>)> = Vec::new();
        for (index, result) in results.iter().enumerate() {
            if result.grade.refused.is_some() && result.grade.learner.is_empty() {
                continue;
            }
            let name = (name_key(result.name()), result.name());
            match rows.binary_search_by(|(other, _)| other.cmp(&name)) {
                Ok(at) => rows[at].1.push(index),
                Err(at) => rows.insert(at, (name, vec![index])),
            }
        }
        let row = |((key, name), own): &((String, &str), Vec<usize>)| {
            let mut learner = learner(name, own, results, &exercises, &copies);
            for ((_, other), _) in rows.iter().filter(|((like, other), _)| like == key && other != name) {
                learner.note(Note::SimilarName(other.to_string()));
            }
            learner
        };
        Gradebook { learners: rows.iter().map(row).collect(), exercises }
    }

    /// Returns the number of goals in all exercises.
    pub fn goals(&self) -> usize {
        self.exercises.iter().map(|exercise| exercise.goals).sum()
    }

    /// Returns the number of learners who have a total, and their share of all goals in percent, rounded down.
    /// Returns `None` without such a learner, or without goals.
    pub fn average(&self) -> Option<(usize, usize)> {
        let totals: Vec<usize> = self.learners.iter().filter_map(Learner::total).collect();
        Some((totals.len(), (100 * totals.iter().sum::<usize>()).checked_div(self.goals() * totals.len())?))
    }

    /// Returns the number of learners who have no total yet, and so are in no figure about the class.
    pub fn left_out(&self) -> usize {
        self.learners.iter().filter(|learner| learner.total().is_none()).count()
    }

    /// Returns the goal at which the most learners with a total stopped, as its exercise and its index there,
    /// with their number.
    pub fn most_stopped_at(&self) -> Option<(&Exercise, usize, usize)> {
        let mut most: Option<(&Exercise, usize, usize)> = None;
        for (column, exercise) in self.exercises.iter().enumerate() {
            let mut counts = vec![0; exercise.goals];
            for learner in self.learners.iter().filter(|learner| learner.total().is_some()) {
                if let Cell::Scored(Score { stopped_at: Some(goal), .. }) = learner.cells[column] {
                    counts[goal] += 1;
                }
            }
            for (goal, count) in counts.into_iter().enumerate() {
                if count > most.map_or(0, |(.., most)| most) {
                    most = Some((exercise, goal, count));
                }
            }
        }
        most
    }

    /// Formats it as CSV. An exercise's cell and the total are numbers, or are empty if there is none.
    pub fn csv(&self) -> String {
        let mut header = vec!["Learner".to_owned()];
        header
            .extend(self.exercises.iter().map(|Exercise { title, goals, .. }| format!("{title} ({goals})")));
        header.push(format!("Total ({})", self.goals()));
        header.extend(["Solutions shown", "Look at", "Answers", "Tries"].map(String::from));
        let row = |learner: &Learner| {
            let score =
                |cell: &Cell| if let Cell::Scored(s) = cell { s.met.to_string() } else { String::new() };
            let sum = |field: fn(&Score) -> usize| learner.scores().map(field).sum::<usize>().to_string();
            let notes: Vec<String> = learner.notes.iter().map(Note::to_string).collect();
            let mut cells = vec![learner.name.clone()];
            cells.extend(learner.cells.iter().map(score));
            cells.push(learner.total().map(|total| total.to_string()).unwrap_or_default());
            cells.extend([sum(|s| s.shown), notes.join("; "), sum(|s| s.answers), sum(|s| s.tries)]);
            cells
        };
        [header].into_iter().chain(self.learners.iter().map(row)).map(table::csv_line).collect()
    }
}

fn exercises(results: &[Graded]) -> Vec<Exercise> {
    let mut all: Vec<(Exercise, &str)> = Vec::new();
    for Graded { grade, marks, .. } in results.iter().filter(|result| result.grade.refused.is_none()) {
        let goals = grade.goals().1;
        match all.iter_mut().find(|(exercise, _)| exercise.id == grade.lesson) {
            Some((exercise, version)) => {
                exercise.goals = exercise.goals.max(goals);
                exercise.has_versions |= *version != grade.version;
            }
            None => {
                let (id, title) = (grade.lesson.clone(), marks.title.clone());
                all.push((Exercise { id, title, goals, has_versions: false }, &grade.version));
            }
        }
    }
    all.into_iter().map(|(exercise, _)| exercise).collect()
}

/// Returns the row of the learner whose results have the indexes `own`.
fn learner(
    name: &str,
    own: &[usize],
    results: &[Graded],
    exercises: &[Exercise],
    copies: &[(usize, usize)],
) -> Learner {
    let mut learner =
        Learner { name: name.to_owned(), cells: Vec::new(), notes: Vec::new(), results: own.to_vec() };
    let is_graded = |index: &usize| results[*index].grade.refused.is_none();
    let of = |id| own.iter().copied().filter(move |index| results[*index].grade.lesson == id);
    for exercise in exercises {
        let started = || of(&*exercise.id).filter(is_graded).filter(|index| results[*index].marks.is_started);
        let Some(index) = started().rev().max_by_key(|index| results[*index].rank()) else {
            learner.cells.push(match of(&exercise.id).map(|index| is_graded(&index)).max() {
                Some(true) => Cell::NotStarted,
                Some(false) => Cell::NotGraded,
                None => Cell::Missing,
            });
            continue;
        };
        let best @ Graded { grade, marks, .. } = results[index];
        let pending = started()
            .rev()
            .max_by_key(|other| (Graded { is_accepted: true, ..results[*other] }.rank(), *other == index))
            .filter(|other| results[*other].verification() == Verification::Unverified);
        let is_best_of_several = pending.is_none_or(|other| other == index)
            && started().any(|other| results[other].grade.steps != grade.steps);
        learner.cells.push(Cell::Scored(Score {
            met: best.score(),
            shown: marks.shown,
            verification: best.verification(),
            answers: marks.tries.len(),
            tries: marks.tries.iter().map(|tries| tries.count).sum(),
            stopped_at: grade.steps.iter().flat_map(|step| &step.goals).position(|met| !met),
            result: index,
            pending,
        }));
        let notes = [
            grade.steps.iter().any(|step| step.solution).then_some(Note::SawSolution),
            copying(index, results, copies),
            pending.and_then(|other| results[other].grade.unverified.clone()).map(Note::Unverified),
            (best.verification() == Verification::Accepted).then_some(Note::Accepted),
            is_best_of_several.then_some(Note::SeveralResults),
            exercise.has_versions.then(|| Note::Version(exercise.title.clone(), grade.version.clone())),
        ];
        notes.into_iter().flatten().for_each(|note| learner.note(note));
    }
    if !own.iter().all(is_graded) {
        learner.note(Note::NotGraded);
    }
    if own.iter().any(|index| results[*index].grade.learner.is_empty()) {
        learner.note(Note::NoName);
    }
    learner
}

/// Returns the most specific sign that the result with this index is a copy.
fn copying(index: usize, results: &[Graded], copies: &[(usize, usize)]) -> Option<Note> {
    let grade = results[index].grade;
    if let Some((_, original)) = copies.iter().find(|(copy, _)| *copy == index) {
        return Some(Note::MadeUnder(results[*original].name().to_owned()));
    }
    let twin = grade.same_inputs.as_ref().filter(|_| copies.iter().all(|(_, original)| *original != index));
    let twin = twin.and_then(|file| results.iter().find(|other| other.file == file));
    twin.map(|twin| Note::SameInputs(twin.name().to_owned()))
}

#[cfg(test)]
mod tests {
    use super::*;
    use protocol::teach::{Claim, TryCount};
    use protocol::teach::{Grade, Marks};

    /// Returns a result in which the first `met` of three goals are met.
    fn result(learner: &str, lesson: &str, met: usize) -> (table::Row, Marks) {
        let steps = vec![Claim { goals: (0..3).map(|goal| goal < met).collect(), ..Claim::default() }];
        let grade = Grade { learner: learner.into(), lesson: lesson.into(), steps, ..Grade::default() };
        let marks = Marks { title: lesson.to_uppercase(), is_started: true, ..Marks::default() };
        ((format!("{learner}.json"), grade), marks)
    }

    fn book<const N: usize>(results: [(table::Row, Marks); N]) -> Gradebook {
        accepting(false, results)
    }

    fn accepting<const N: usize>(is_accepted: bool, results: [(table::Row, Marks); N]) -> Gradebook {
        let given =
            results.each_ref().map(|((file, grade), marks)| Graded { file, grade, marks, is_accepted });
        let rows = table::mark_duplicates(&given);
        let marked = given.iter().zip(&rows).map(|(result, (_, grade))| Graded { grade, ..*result });
        Gradebook::new(&marked.collect::<Vec<_>>())
    }

    fn lines(book: &Gradebook) -> Vec<String> {
        book.csv().lines().map(String::from).collect()
    }

    #[test]
    fn a_shown_solution_is_counted_separately_and_an_unopened_exercise_has_no_score() {
        let mut results = [
            result("Cy", "a", 3),
            result("Cy", "b", 1),
            result("Bo", "a", 0),
            result("Bo", "b", 0),
            result("Di", "b", 1),
        ];
        (results[0].1.shown, results[0].0.1.steps[0].solution) = (1, true);
        results[3].1.is_started = false;
        let book = book(results);
        assert_eq!(
            lines(&book),
            [
                "Learner,A (3),B (3),Total (6),Solutions shown,Look at,Answers,Tries",
                "Bo,0,,0,0,,0,0",
                "Cy,2,1,3,1,saw a solution,0,0",
                "Di,,1,1,0,,0,0"
            ]
        );
        assert_eq!([book.learners[0].cells[1], book.learners[2].cells[0]], [Cell::NotStarted, Cell::Missing]);
        assert_eq!(book.average(), Some((3, 22)));
        assert_eq!(book.most_stopped_at(), Some((&book.exercises[1], 1, 2)));
    }

    #[test]
    fn an_unverified_score_is_in_no_total_until_it_is_accepted() {
        let mut results = [result("Ann", "a", 3), result("Bo", "a", 2), result("Bo", "b", 3)];
        results[1].0.1.unverified = Some("edited".into());
        let [before, after] = [false, true].map(|is_accepted| accepting(is_accepted, results.clone()));
        assert_eq!(lines(&before)[1..], ["Ann,3,,3,0,,0,0", "Bo,2,3,,0,a result is unverified (edited),0,0"]);
        assert_eq!(
            lines(&after)[1..],
            ["Ann,3,,3,0,,0,0", "Bo,2,3,5,0,an unverified result was accepted,0,0"]
        );
        assert_eq!([before.average(), after.average()], [Some((1, 50)), Some((2, 66))]);
        let figures = [before, after].map(|book| (book.left_out(), book.most_stopped_at().map(|(.., n)| n)));
        assert_eq!(figures, [(1, None), (0, Some(1))]);
    }

    #[test]
    fn a_verified_result_counts_until_a_better_unverified_one_is_accepted() {
        let mut results = [result("Ann", "a", 2), result("Ann", "a", 3)];
        results[1].0.1.unverified = Some("edited".into());
        let outcomes = [false, true].map(|is_accepted| {
            let ann = accepting(is_accepted, results.clone()).learners.remove(0);
            (ann.total(), ann.scores().find_map(|score| score.pending), ann.acceptance())
        });
        assert_eq!(outcomes, [(Some(2), Some(1), Some(false)), (Some(3), None, Some(true))]);
    }

    #[test]
    fn tries_do_not_affect_the_score() {
        let mut results = [result("Ann", "a", 3), result("Bo", "a", 3)];
        for ((_, marks), count) in results.iter_mut().zip([1, 16]) {
            marks.tries = vec![TryCount { step: 0, goal: Some(1), count }];
        }
        assert_eq!(lines(&book(results))[1..], ["Ann,3,3,0,,1,1", "Bo,3,3,0,,1,16"]);
    }

    #[test]
    fn similar_names_keep_their_rows_and_are_pointed_out() {
        let book = book([
            result("ann lee", "a", 1),
            result("Bo", "a", 1),
            result("AnnLee", "a", 2),
            result("Bo", "a", 2),
        ]);
        assert_eq!(
            lines(&book)[1..],
            [
                "AnnLee,2,2,0,the name resembles ann lee,0,0",
                "ann lee,1,1,0,the name resembles AnnLee,0,0",
                "Bo,2,2,0,the best of several results counts,0,0"
            ]
        );
    }

    #[test]
    fn only_the_renamed_copy_is_flagged() {
        let mut results = [result("Ann", "a", 3), result("Dee", "a", 0)];
        for (((_, grade), marks), own) in results.iter_mut().zip(["01", "02"]) {
            (grade.fingerprint, marks.claimed_variant, marks.own_variant) =
                ("f".into(), "01".into(), own.into());
        }
        assert_eq!(lines(&book(results))[1..], ["Ann,3,3,0,,0,0", "Dee,0,0,0,made under the name Ann,0,0"]);
    }

    #[test]
    fn a_rejected_result_is_noted_and_a_repeated_one_is_not() {
        let grade = Grade { learner: "Bo".into(), lesson: "a".into(), ..Grade::refused("damaged".into()) };
        let nameless = (("x.json".into(), Grade::refused("damaged".into())), Marks::default());
        let book = book([
            result("Ann", "a", 1),
            result("Ann", "a", 1),
            ((String::new(), grade), Marks::default()),
            nameless,
        ]);
        assert_eq!(lines(&book)[1..], ["Ann,1,1,0,,0,0", "Bo,,0,0,a result was not graded,0,0"]);
    }

    #[test]
    fn no_name_or_title_becomes_a_formula() {
        let book = book([result("=1+1", "@a", 1)]);
        assert_eq!(
            lines(&book),
            ["Learner,'@A (3),Total (3),Solutions shown,Look at,Answers,Tries", "'=1+1,1,1,0,,0,0"]
        );
    }
}
