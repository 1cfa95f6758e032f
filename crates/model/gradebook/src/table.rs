//! The table of grades, with one row per result and one column per goal and question. Names and reasons come from
//! untrusted files.

use crate::graded::Graded;
use protocol::teach::{Grade, name_key};
use protocol::text::printable;

/// A file's name, and the grade of a result in it.
pub type Row = (String, Grade);

/// The columns that the page also has are named as it names them in English.
const HEADER: [&str; 11] = [
    "File",
    "Learner",
    "Exercise",
    "Version",
    "Status",
    "Reason",
    "Goals met",
    "Goals",
    "Correct answers",
    "Questions",
    "Hints",
];

/// Returns a row for each result, compared with the others of its exercise.
///
/// Of several under one name, only the best counts. The others keep their rows, because two learners can have the same
/// name. Equal inputs are noted on both sides, unless they are under the same name.
pub fn mark_duplicates(results: &[Graded]) -> Vec<Row> {
    let names: Vec<String> = results.iter().map(|result| name_key(&result.grade.learner)).collect();
    let row = |(at, Graded { file, grade, .. }): (usize, &Graded)| {
        let is_comparable = |other: &Grade| {
            grade.refused.is_none() && other.refused.is_none() && other.lesson == grade.lesson
        };
        let class = || (0..results.len()).filter(|i| is_comparable(results[*i].grade));
        let is_own = |i: usize| i == at || !names[at].is_empty() && names[i] == names[at];
        let own = class().filter(|i| is_own(*i) && results[*i].grade.version == grade.version);
        let best = own.rev().max_by_key(|i| results[*i].rank()).filter(|best| *best != at);
        let twin = class().find(|i| !is_own(*i) && results[*i].grade.fingerprint == grade.fingerprint);
        let [same_name, same_inputs] = [best, twin.filter(|_| !grade.fingerprint.is_empty())]
            .map(|other| other.map(|i| results[i].file.to_owned()));
        (file.to_string(), Grade { same_name, same_inputs, ..Grade::clone(grade) })
    };
    results.iter().enumerate().map(row).collect()
}

/// Returns the letter of an option that is counted from 1.
pub fn letter(option: u16) -> char {
    ('A'..='Z').nth(usize::from(option).wrapping_sub(1)).unwrap_or('?')
}

/// Returns the cells under `HEADER`.
fn summary((file, g): &Row) -> [String; 11] {
    let (met, goals) = g.goals();
    let right = g.steps.iter().zip(&g.right).filter(|(s, r)| r.is_some() && s.choice == **r).count();
    let number = |n: usize| if g.refused.is_some() { String::new() } else { n.to_string() };
    let verdict = match (&g.refused, &g.unverified) {
        (Some(_), _) => "not graded",
        (_, Some(_)) => "unverified",
        _ if g.same_name.is_some() => "not counted",
        _ if g.done() => "done",
        _ => "not done",
    };
    let copy = g.same_inputs.as_ref().map(|file| format!("same inputs as {file}"));
    let other = g.same_name.as_ref().map(|file| format!("same name as {file}, which counts instead"));
    let reasons: Vec<&str> =
        [&g.refused, &g.unverified, &copy, &other].into_iter().flatten().map(String::as_str).collect();
    [
        file.clone(),
        g.learner.clone(),
        g.lesson.clone(),
        // Without a prefix, a spreadsheet reads a digest such as 12e345 as a number.
        if g.version.is_empty() { String::new() } else { format!("#{}", g.version) },
        verdict.to_owned(),
        reasons.join("; "),
        number(met),
        number(goals),
        number(right),
        number(g.right.iter().flatten().count()),
        number(g.hints() as usize),
    ]
}

fn goal_cells(grade: &Grade) -> Vec<String> {
    let cell = |step, met: &bool| match (met, grade.reached(step)) {
        (true, _) => "met",
        (false, true) => "not met",
        (false, false) => "not reached",
    };
    let steps = grade.steps.iter().enumerate();
    steps.flat_map(|(i, step)| step.goals.iter().map(move |met| cell(i, met).to_owned())).collect()
}

fn choice_cells(grade: &Grade) -> Vec<String> {
    let questions = grade.steps.iter().zip(&grade.right).filter(|(_, right)| right.is_some());
    questions.map(|(step, _)| step.choice.map(letter).into_iter().collect()).collect()
}

/// Returns the header and the rows. Goals and questions are numbered through each exercise, as in the page.
pub fn cells(rows: &[Row]) -> Vec<Vec<String>> {
    let most =
        |cells: fn(&Grade) -> Vec<String>| rows.iter().map(|row| cells(&row.1).len()).max().unwrap_or(0);
    let (goals, questions) = (most(goal_cells), most(choice_cells));
    let mut header: Vec<String> = HEADER.map(str::to_owned).into();
    header.extend((1..=goals).map(|n| format!("Goal {n}")));
    header.extend((1..=questions).map(|n| format!("Question {n}")));
    header.push("Solutions shown".to_owned());
    let line = |row: &Row| {
        let mut line = Vec::from(summary(row));
        for (mut cells, columns) in [(goal_cells(&row.1), goals), (choice_cells(&row.1), questions)] {
            cells.resize(columns, String::new());
            line.append(&mut cells);
        }
        let solutions = row.1.steps.iter().filter(|s| s.solution).count();
        line.push(if row.1.refused.is_some() { String::new() } else { solutions.to_string() });
        line
    };
    [header].into_iter().chain(rows.iter().map(line)).collect()
}

/// Reports whether a spreadsheet could run the text. It may drop spaces and invisible characters first, so everything
/// before the first letter, digit or ASCII symbol is ignored.
fn is_formula(text: &str) -> bool {
    const SIGNS: [char; 8] = ['=', '+', '-', '@', '＝', '＋', '－', '＠'];
    let is_ignored = |c: char| !c.is_alphanumeric() && !c.is_ascii_graphic() && !SIGNS.contains(&c);
    text.trim_start_matches(is_ignored).starts_with(SIGNS)
}

/// Quotes a cell according to RFC 4180, without control characters. A leading apostrophe disables a formula.
fn escape(cell: &str) -> String {
    // Where the separator of lists is a semicolon, a spreadsheet splits a cell there despite the quotes.
    let guard = |part: &str| if is_formula(part) { format!("'{part}") } else { part.to_owned() };
    let cell = printable(&cell.split(';').map(guard).collect::<Vec<_>>().join(";"));
    if cell.contains(['"', ',', ';']) { format!("\"{}\"", cell.replace('"', "\"\"")) } else { cell }
}

/// Formats one line of a CSV file.
pub(super) fn csv_line(cells: Vec<String>) -> String {
    cells.iter().map(|cell| escape(cell)).collect::<Vec<_>>().join(",") + "\r\n"
}

/// Formats the table as CSV.
pub fn csv(rows: &[Row]) -> String {
    cells(rows).into_iter().map(csv_line).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use protocol::teach::{Claim, Marks};

    fn row(file: &str, learner: &str) -> Row {
        let steps = vec![
            Claim { choice: Some(2), hints: 1, solution: true, goals: vec![true, false], done: false },
            Claim { goals: vec![false], ..Claim::default() },
        ];
        let (learner, lesson, fingerprint) = (learner.into(), "revisions".into(), "ab".into());
        (
            file.into(),
            Grade { learner, lesson, steps, right: vec![Some(2), None], fingerprint, ..Grade::default() },
        )
    }

    fn marked(rows: &[Row], is_accepted: bool) -> Vec<Row> {
        let marks = &Marks::default();
        let graded = rows.iter().map(|(file, grade)| Graded { file, grade, marks, is_accepted });
        mark_duplicates(&graded.collect::<Vec<_>>())
    }

    #[test]
    fn csv_is_quoted_and_formula_safe() {
        let rows = [row("a.json", "=1+1, \"a\"<b>"), ("b;=1".into(), Grade::refused("edited".into()))];
        let expected = "File,Learner,Exercise,Version,Status,Reason,Goals met,Goals,Correct answers,Questions,Hints,\
            Goal 1,Goal 2,Goal 3,Question 1,Solutions shown\r\n\
            a.json,\"'=1+1, \"\"a\"\"<b>\",revisions,,not done,,1,3,1,1,1,met,not met,not reached,B,1\r\n\
            \"b;'=1\",,,,not graded,edited,,,,,,,,,,\r\n";
        assert_eq!(csv(&rows), expected);
    }

    #[test]
    fn nothing_before_a_formula_hides_it() {
        for (cell, expected) in [
            (" =1", "' =1"),
            ("\0=1", r"'\u{0}=1"),
            ("\t\u{85}+1", r"'\t\u{85}+1"),
            ("\u{feff}\u{200b}\u{3000}＠a", "'\u{feff}\u{200b}\u{3000}＠a"),
            ("\u{202e}-1", r"'\u{202e}-1"),
            ("a\r\n=1", r"a\r\n=1"),
            ("김-민수", "김-민수"),
        ] {
            assert_eq!(escape(cell), expected);
        }
    }

    #[test]
    fn the_best_result_under_a_name_counts_and_a_forged_one_does_not_displace_it() {
        let mut rows = [row("early", "Ann"), row("forged", "ann"), row("late", "Ann")];
        rows[0].1.steps[0].goals[0] = false;
        rows[1].1.unverified = Some("edited".into());
        rows[1].1.steps[0].goals[1] = true;
        let [before, after] = [false, true].map(|is_accepted| marked(&rows, is_accepted));
        let marks = [0, 1, 2].map(|i| (before[i].1.goals().0, before[i].1.same_name.as_deref()));
        assert_eq!(marks, [(0, Some("late")), (2, Some("late")), (1, None)]);
        assert_eq!(
            [0, 1, 2].map(|i| summary(&before[i])[4].clone()),
            ["not counted", "unverified", "not done"]
        );
        assert_eq!(after[2].1.same_name.as_deref(), Some("forged"));
    }

    #[test]
    fn a_repeated_result_counts_once_and_a_copied_one_is_noted() {
        let rows = marked(&[row("a", "Ann"), row("a (1)", "Ann"), row("b", "Bob")], false);
        let verdicts: Vec<_> = cells(&rows)[1..].iter().map(|cells| cells[4..6].join(": ")).collect();
        assert_eq!(
            verdicts,
            [
                "not done: same inputs as b",
                "not counted: same inputs as b; same name as a, which counts instead",
                "not done: same inputs as a"
            ]
        );
    }
}
