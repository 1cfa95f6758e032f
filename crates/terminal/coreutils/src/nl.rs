//! `nl`.

use crate::getopt::{Opt, opts};
use crate::open_or_report;
use shell::{Cmd, CommandResult};

const NL: &[Opt] = &[
    Opt::value('b', "body-numbering"),
    Opt::value('w', "number-width"),
    Opt::value('s', "number-separator"),
    Opt::value('v', "starting-line-number"),
    Opt::value('i', "line-increment"),
    Opt::value('n', "number-format"),
];

pub(crate) async fn nl(cmd: Cmd) -> CommandResult {
    let o = opts!(cmd, NL, 1);
    let width: usize = o.get('w').and_then(|w| w.parse().ok()).unwrap_or(6).min(1000);
    let separator = o.get('s').unwrap_or("\t");
    let mut number: i64 = o.get('v').and_then(|v| v.parse().ok()).unwrap_or(1);
    let step: i64 = o.get('i').and_then(|v| v.parse().ok()).unwrap_or(1);
    let style = o.get('b').unwrap_or("t");
    let mut status = 0;
    for file in o.files() {
        let Some(input) = open_or_report(&cmd, &file, "").await? else {
            status = 1;
            continue;
        };
        while let Some(line) = input.record(b'\n').await {
            let numbered = style == "a" || (style == "t" && line != b"\n");
            let mut out = if numbered {
                let text = match o.get('n').unwrap_or("rn") {
                    "ln" => format!("{number:<width$}"),
                    "rz" => format!("{number:0width$}"),
                    _ => format!("{number:>width$}"),
                };
                number = number.saturating_add(step);
                (text + separator).into_bytes()
            } else {
                vec![b' '; width + separator.len()]
            };
            out.extend_from_slice(&line);
            if out.last() != Some(&b'\n') {
                out.push(b'\n');
            }
            cmd.out(out).await?;
        }
    }
    Ok(status)
}
