//! Formats grades as a table with one row per result and one column per goal. Names and reasons come from
//! untrusted files, so every cell is escaped.

use lesson::grade::Grade;
use serde::Serialize;
use std::fmt::Write;

type Row = (String, Grade);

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

/// Returns the cells under `HEADER`.
fn cells((file, g): &Row) -> [String; 10] {
    let goals = || g.steps.iter().flat_map(|s| &s.goals);
    let met = goals().filter(|m| **m).count();
    let right = g.steps.iter().zip(&g.right).filter(|(s, r)| r.is_some() && s.answer == **r).count();
    let hints: u32 = g.steps.iter().map(|s| u32::from(s.hints)).sum();
    let number = |n: usize| if g.refused.is_some() { String::new() } else { n.to_string() };
    let verdict = match (&g.refused, g.done()) {
        (Some(_), _) => "refused",
        (None, true) => "done",
        (None, false) => "not done",
    };
    [
        file.clone(),
        g.learner.clone(),
        g.lesson.clone(),
        verdict.to_owned(),
        g.refused.clone().unwrap_or_default(),
        number(met),
        number(goals().count()),
        number(right),
        number(g.right.iter().flatten().count()),
        number(hints as usize),
    ]
}

/// Returns the 1-based (step, goal) pairs that occur in any row.
fn columns(rows: &[Row]) -> Vec<(usize, usize)> {
    let of = |g: &Grade| {
        let goals = |(i, s): (usize, &lesson::result::Claim)| {
            (1..=s.goals.len()).map(move |g| (i + 1, g)).collect::<Vec<_>>()
        };
        g.steps.iter().enumerate().flat_map(goals).collect::<Vec<_>>()
    };
    let mut all: Vec<(usize, usize)> = rows.iter().flat_map(|(_, g)| of(g)).collect();
    all.sort_unstable();
    all.dedup();
    all
}

fn goal(g: &Grade, (step, goal): (usize, usize)) -> &'static str {
    match g.steps.get(step - 1).and_then(|s| s.goals.get(goal - 1)) {
        Some(true) => "met",
        Some(false) => "not met",
        None => "",
    }
}

/// Quotes a cell according to RFC 4180. A leading apostrophe prevents formula injection in spreadsheets.
fn escape_csv(cell: &str) -> String {
    let formula = cell.starts_with(['=', '+', '-', '@', '\t', '\r']);
    let cell = if formula { format!("'{cell}") } else { cell.to_owned() };
    if cell.contains(['"', ',', '\n', '\r']) { format!("\"{}\"", cell.replace('"', "\"\"")) } else { cell }
}

pub fn csv(rows: &[Row]) -> String {
    let columns = columns(rows);
    let titles = columns.iter().map(|(s, g)| format!("{s}.{g}"));
    let mut lines = vec![HEADER.iter().map(|t| (*t).to_owned()).chain(titles).collect::<Vec<_>>().join(",")];
    for row in rows {
        let goals = columns.iter().map(|c| goal(&row.1, *c).to_owned());
        lines.push(cells(row).iter().map(|c| escape_csv(c)).chain(goals).collect::<Vec<_>>().join(","));
    }
    lines.join("\r\n") + "\r\n"
}

pub fn json(rows: &[Row]) -> String {
    #[derive(Serialize)]
    struct Line<'a> {
        file: &'a str,
        done: bool,
        #[serde(flatten)]
        grade: &'a Grade,
    }
    let lines: Vec<Line> =
        rows.iter().map(|(file, grade)| Line { file, done: grade.done(), grade }).collect();
    serde_json::to_string_pretty(&lines).expect("grades are serializable") + "\n"
}

fn escape_html(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    for c in text.chars() {
        match c {
            '&' => out.push_str("&amp;"),
            '<' => out.push_str("&lt;"),
            '>' => out.push_str("&gt;"),
            '"' => out.push_str("&quot;"),
            // Directional marks would let one cell rearrange its neighbours.
            '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}' => out.push('\u{fffd}'),
            c => out.push(c),
        }
    }
    out
}

const STYLE: &str = "body{font:14px system-ui,sans-serif;margin:2rem;color-scheme:light dark}table{border-collapse:collapse}\
th,td{border:1px solid color-mix(in srgb,currentColor 25%,transparent);padding:.3rem .6rem;text-align:left;vertical-align:top}\
thead th{position:sticky;top:0;background:Canvas}td:nth-child(5){max-width:32rem;overflow-wrap:anywhere}";

pub fn html(rows: &[Row]) -> String {
    let columns = columns(rows);
    let mut out = format!(
        "<!doctype html>\n<html lang=\"en\"><meta charset=\"utf-8\"><title>Results</title><style>{STYLE}</style>\n\
         <table>\n<caption>Results: {}, done: {}</caption>\n<thead><tr>",
        rows.len(),
        rows.iter().filter(|(_, g)| g.done()).count()
    );
    let titles = columns.iter().map(|(s, g)| format!("{s}.{g}"));
    for title in HEADER.iter().map(|t| (*t).to_owned()).chain(titles) {
        let _ = write!(out, "<th scope=\"col\">{title}"); // writing to a String cannot fail
    }
    out.push_str("</thead>\n<tbody>\n");
    for row in rows {
        out.push_str("<tr>");
        let goals = columns.iter().map(|c| goal(&row.1, *c).to_owned());
        for cell in cells(row).into_iter().chain(goals) {
            let _ = write!(out, "<td>{}", escape_html(&cell));
        }
        out.push('\n');
    }
    out.push_str("</tbody></table></html>\n");
    out
}

#[cfg(test)]
mod tests {
    use super::*;
    use lesson::result::Claim;

    fn rows() -> Vec<Row> {
        let steps = vec![
            Claim { answer: Some(2), hints: 1, goals: vec![true, false], done: false },
            Claim { goals: vec![false], ..Claim::default() },
        ];
        let one = Grade {
            learner: "=1+1, \"a\"<b>".into(),
            lesson: "revisions".into(),
            steps,
            right: vec![Some(2), None],
            refused: None,
        };
        let other = Grade { refused: Some("edited".into()), ..Grade::default() };
        vec![("a.json".into(), one), ("b.json".into(), other)]
    }

    #[test]
    fn csv_is_quoted_and_formula_safe() {
        let expected = "file,learner,lesson,verdict,reason,goals met,goals,right answers,questions,hints,1.1,1.2,2.1\r\n\
            a.json,\"'=1+1, \"\"a\"\"<b>\",revisions,not done,,1,3,1,1,1,met,not met,not met\r\n\
            b.json,,,refused,edited,,,,,,,,\r\n";
        assert_eq!(csv(&rows()), expected);
    }

    #[test]
    fn html_is_escaped() {
        let text = html(&rows());
        assert!(text.contains("<td>=1+1, &quot;a&quot;&lt;b&gt;<td>revisions<td>not done"), "{text}");
        assert!(json(&rows()).contains("\"refused\": \"edited\""));
    }
}
