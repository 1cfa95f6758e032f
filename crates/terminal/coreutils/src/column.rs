//! `column`.

use crate::getopt::{Opt, opts};
use crate::lines::all_lines;
use shell::{Cmd, CommandResult};

pub(crate) async fn column(cmd: Cmd) -> CommandResult {
    let o = opts!(
        cmd,
        &[
            Opt::flag('t', "table"),
            Opt::value('s', "separator"),
            Opt::value('o', "output-separator"),
            Opt::value('N', "table-columns"),
            Opt::value('c', "output-width"),
            Opt::value('R', "table-right"),
            Opt::flag('x', "fillrows"),
            Opt::flag('n', ""),
            Opt::flag('e', ""),
        ],
        1
    );
    let (lines, status) = all_lines(&cmd, &o.files()).await?;
    let lines: Vec<String> = lines
        .into_iter()
        .map(|l| String::from_utf8_lossy(&l).into_owned())
        .filter(|l| !l.trim().is_empty())
        .collect();
    if lines.is_empty() {
        return Ok(status);
    }
    let mut out = String::new();
    if o.has('t') {
        let separators = o.get('s');
        let mut rows: Vec<Vec<String>> = lines
            .iter()
            .map(|l| match separators {
                Some(s) => l.split(|c| s.contains(c)).map(str::to_owned).collect(),
                None => l.split_whitespace().map(str::to_owned).collect(),
            })
            .collect();
        if let Some(names) = o.get('N') {
            rows.insert(0, names.split(',').map(str::to_owned).collect());
        }
        let columns = rows.iter().map(Vec::len).max().unwrap_or(0);
        let width = |s: &str| s.chars().count();
        let widths: Vec<usize> = (0..columns)
            .map(|c| rows.iter().filter_map(|r| r.get(c)).map(|s| width(s)).max().unwrap_or(0))
            .collect();
        let right: Vec<usize> =
            o.get('R').map(|r| r.split(',').filter_map(|n| n.parse().ok()).collect()).unwrap_or_default();
        let glue = o.get('o').unwrap_or("  ");
        for r in &rows {
            let mut line = String::new();
            for (c, most) in widths.iter().enumerate() {
                let cell = r.get(c).map_or("", String::as_str);
                let fill = " ".repeat(most - width(cell));
                let last = c + 1 == columns;
                if right.contains(&(c + 1)) {
                    line += &fill;
                    line += cell;
                } else {
                    line += cell;
                    if !last {
                        line += &fill;
                    }
                }
                if !last {
                    line += glue;
                }
            }
            // Missing cells produce no trailing blanks.
            if r.len() < columns && o.get('o').is_none() {
                line.truncate(line.trim_end().len());
            }
            out += &line;
            out.push('\n');
        }
    } else {
        let total: usize = o.get('c').and_then(|c| c.parse().ok()).unwrap_or(80);
        let longest = lines.iter().map(|l| l.chars().count()).max().unwrap_or(0);
        let width = (longest / 8 + 1) * 8;
        let columns = (total / width).max(1);
        let rows = lines.len().div_ceil(columns);
        for r in 0..rows {
            let at = |c: usize| if o.has('x') { r * columns + c } else { c * rows + r };
            for c in 0..columns {
                let Some(l) = lines.get(at(c)) else { break };
                out += l;
                if c + 1 < columns && lines.get(at(c + 1)).is_some() {
                    let missing = width - l.chars().count();
                    (0..missing.div_ceil(8)).for_each(|_| out.push('\t'));
                }
            }
            out.push('\n');
        }
    }
    cmd.out(out).await?;
    Ok(status)
}
