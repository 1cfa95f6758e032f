//! The table of grades, with one row per result and one column per goal and question. Names and reasons come from
//! untrusted files.

use super::Grade;
use std::collections::BTreeSet;

/// A file's name, and the grade of a result in it.
pub type Row = (String, Grade);

const HEADER: [&str; 10] = [
    "file",
    "learner",
    "lesson",
    "verdict",
    "reason",
    "goals met",
    "goals",
    "right answers",
    "questions",
    "hints",
];

/// Rejects each result that repeats an earlier one of the same learner, and notes those that have the same inputs as
/// another learner's. Nothing tells which of them is the copy.
pub fn mark_duplicates(rows: &mut [Row]) {
    let same = |a: &Grade, b: &Grade| {
        a.refused.is_none()
            && b.refused.is_none()
            && (&a.lesson, &a.fingerprint) == (&b.lesson, &b.fingerprint)
    };
    for i in 0..rows.len() {
        let grade = &rows[i].1;
        if let Some((file, _)) =
            rows[..i].iter().find(|(_, other)| same(grade, other) && other.learner == grade.learner)
        {
            let (learner, lesson) = (grade.learner.clone(), grade.lesson.clone());
            rows[i].1 = Grade { learner, lesson, ..Grade::refused(format!("duplicate of {file}")) };
        } else if !grade.fingerprint.is_empty() {
            let twin = rows.iter().find(|(_, other)| same(grade, other) && other.learner != grade.learner);
            rows[i].1.same_inputs = twin.map(|(file, _)| file.clone());
        }
    }
}

/// Returns the letter of an option that is counted from 1.
pub fn letter(option: u16) -> char {
    ('A'..='Z').nth(usize::from(option).wrapping_sub(1)).unwrap_or('?')
}

/// Returns the cells under `HEADER`.
fn summary((file, g): &Row) -> [String; 10] {
    let (met, goals) = g.goals();
    let right = g.steps.iter().zip(&g.right).filter(|(s, r)| r.is_some() && s.answer == **r).count();
    let number = |n: usize| if g.refused.is_some() { String::new() } else { n.to_string() };
    let verdict = match (&g.refused, &g.unverified) {
        (Some(_), _) => "refused",
        (_, Some(_)) => "unverified",
        _ if g.done() => "done",
        _ => "not done",
    };
    let copy = g.same_inputs.as_ref().map(|file| format!("same inputs as {file}"));
    let reasons: Vec<&str> =
        [&g.refused, &g.unverified, &copy].into_iter().flatten().map(String::as_str).collect();
    [
        file.clone(),
        g.learner.clone(),
        g.lesson.clone(),
        verdict.to_owned(),
        reasons.join("; "),
        number(met),
        number(goals),
        number(right),
        number(g.right.iter().flatten().count()),
        number(g.hints() as usize),
    ]
}

/// Returns the header and the rows. Goal 2 of step 1 is in column `1.2`, and the step's first answer in `answer 1`.
pub fn cells(rows: &[Row]) -> Vec<Vec<String>> {
    let (mut goals, mut questions) = (BTreeSet::new(), BTreeSet::new());
    for (_, grade) in rows {
        for (step, claim) in grade.steps.iter().enumerate() {
            goals.extend((0..claim.goals.len()).map(|goal| (step, goal)));
            questions.extend(grade.right.get(step).copied().flatten().map(|_| step));
        }
    }
    let mut header: Vec<String> = HEADER.map(str::to_owned).into();
    header.extend(goals.iter().map(|(step, goal)| format!("{}.{}", step + 1, goal + 1)));
    header.extend(questions.iter().map(|step| format!("answer {}", step + 1)));
    header.push("solutions shown".to_owned());
    let line = |row: &Row| {
        let steps = &row.1.steps;
        let goal = |&(step, goal): &(usize, usize)| match steps.get(step).and_then(|s| s.goals.get(goal)) {
            Some(true) => "met",
            Some(false) => "not met",
            None => "",
        };
        let answer = |step: &usize| steps.get(*step).and_then(|s| s.answer).map(letter).into_iter().collect();
        let mut line = Vec::from(summary(row));
        line.extend(goals.iter().map(goal).map(str::to_owned));
        line.extend(questions.iter().map(answer));
        let solutions = steps.iter().filter(|s| s.solution).count();
        line.push(if row.1.refused.is_some() { String::new() } else { solutions.to_string() });
        line
    };
    [header].into_iter().chain(rows.iter().map(line)).collect()
}

/// Quotes a cell according to RFC 4180. A leading apostrophe prevents formula injection in spreadsheets.
fn escape(cell: &str) -> String {
    let formula = cell.starts_with(['\t', '\r'])
        || cell.trim_start().starts_with(['=', '+', '-', '@', '＝', '＋', '－', '＠']);
    let cell = if formula { format!("'{cell}") } else { cell.to_owned() };
    // Some spreadsheets also split at a semicolon or a tab.
    if cell.contains(['"', ',', ';', '\t', '\n', '\r']) {
        format!("\"{}\"", cell.replace('"', "\"\""))
    } else {
        cell
    }
}

/// Formats the table as CSV.
pub fn csv(rows: &[Row]) -> String {
    let line =
        |cells: Vec<String>| cells.iter().map(|cell| escape(cell)).collect::<Vec<_>>().join(",") + "\r\n";
    cells(rows).into_iter().map(line).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::teach::Claim;

    fn row(file: &str, learner: &str) -> Row {
        let steps = vec![
            Claim { answer: Some(2), hints: 1, solution: true, goals: vec![true, false], done: false },
            Claim { goals: vec![false], ..Claim::default() },
        ];
        let (learner, lesson, fingerprint) = (learner.into(), "revisions".into(), "ab".into());
        (
            file.into(),
            Grade { learner, lesson, steps, right: vec![Some(2), None], fingerprint, ..Grade::default() },
        )
    }

    #[test]
    fn csv_is_quoted_and_formula_safe() {
        let rows = [row("a.json", "=1+1, \"a\"<b>"), ("b;=1".into(), Grade::refused("edited".into()))];
        let expected = "file,learner,lesson,verdict,reason,goals met,goals,right answers,questions,hints,1.1,1.2,2.1,answer 1,solutions shown\r\n\
            a.json,\"'=1+1, \"\"a\"\"<b>\",revisions,not done,,1,3,1,1,1,met,not met,not met,B,1\r\n\
            \"b;=1\",,,refused,edited,,,,,,,,,,\r\n";
        assert_eq!(csv(&rows), expected);
    }

    #[test]
    fn a_repeated_result_counts_once_and_a_copied_one_is_noted() {
        let mut rows = [row("a", "Ann"), row("a (1)", "Ann"), row("b", "Bob")];
        mark_duplicates(&mut rows);
        let verdicts: Vec<_> = cells(&rows)[1..].iter().map(|cells| cells[3..5].join(": ")).collect();
        assert_eq!(
            verdicts,
            ["not done: same inputs as b", "refused: duplicate of a", "not done: same inputs as a"]
        );
    }
}
