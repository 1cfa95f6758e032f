//! Formats grades as JSON and HTML. Names and reasons come from untrusted files, so every cell is escaped.

use gradebook::table::{Row, cells};
use protocol::teach::Grade;
use protocol::text::printable;
use serde::Serialize;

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
    for c in printable(text).chars() {
        match c {
            '&' => out.push_str("&amp;"),
            '<' => out.push_str("&lt;"),
            '>' => out.push_str("&gt;"),
            '"' => out.push_str("&quot;"),
            c => out.push(c),
        }
    }
    out
}

const STYLE: &str = "body{font:14px system-ui,sans-serif;margin:2rem;color-scheme:light dark}table{border-collapse:collapse}\
th,td{border:1px solid color-mix(in srgb,currentColor 25%,transparent);padding:.3rem .6rem;text-align:left;vertical-align:top}\
thead th{position:sticky;top:0;background:Canvas}td:nth-child(6){max-width:32rem;overflow-wrap:anywhere}";

pub fn html(rows: &[Row]) -> String {
    let table = cells(rows);
    let line = |tag: &str, cells: &[String]| {
        let cells: String = cells.iter().map(|cell| format!("<{tag}>{}", escape_html(cell))).collect();
        format!("<tr>{cells}\n")
    };
    format!(
        "<!doctype html>\n<html lang=\"en\"><meta charset=\"utf-8\"><title>Results</title><style>{STYLE}</style>\n\
         <table>\n<caption>Results: {}, done: {}</caption>\n<thead>{}</thead>\n<tbody>\n{}</tbody></table></html>\n",
        rows.len(),
        rows.iter().filter(|(_, g)| g.done() && g.same_name.is_none()).count(),
        line("th scope=\"col\"", &table[0]),
        table[1..].iter().map(|cells| line("td", cells)).collect::<String>(),
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn html_is_escaped() {
        let rows =
            [("a.json".to_owned(), Grade { learner: "\"a\"<b>".into(), ..Grade::refused("edited".into()) })];
        let text = html(&rows);
        assert!(text.contains("<td>&quot;a&quot;&lt;b&gt;<td><td><td>not graded"), "{text}");
        assert!(json(&rows).contains("\"refused\": \"edited\""));
    }
}
