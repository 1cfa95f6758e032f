//! `comm`, `join`, `column`, `fold`, `expand`, `shuf`: text in columns.

use super::opts::{Opt, OptError, opts};
use super::{command, open};
use crate::{Cmd, Commands, Exit, Ran};

pub(super) fn register(c: &mut Commands) {
    c.insert("comm", command!(comm));
    c.insert("join", command!(join));
    c.insert("column", command!(column));
    c.insert("fold", command!(fold));
    c.insert("expand", command!(expand));
    c.insert("shuf", command!(shuf));
}

/// The lines of a file; `None` if it cannot be read, which was said.
async fn lines_of(cmd: &Cmd, file: &str) -> Result<Option<Vec<Vec<u8>>>, Exit> {
    match open(cmd, file) {
        Ok(input) => {
            let all = input.read_all().await;
            Ok(Some(
                all.split_inclusive(|b| *b == b'\n')
                    .map(|l| l.strip_suffix(b"\n").unwrap_or(l).to_vec())
                    .collect(),
            ))
        }
        Err(e) => {
            cmd.err(format!("{}: {file}: {e}\n", cmd.name)).await?;
            Ok(None)
        }
    }
}

/// The lines of all operands.
async fn all_lines(cmd: &Cmd, files: &[String]) -> Result<(Vec<Vec<u8>>, i32), Exit> {
    let mut out = Vec::new();
    let mut status = 0;
    for f in files {
        match lines_of(cmd, f).await? {
            Some(l) => out.extend(l),
            None => status = 1,
        }
    }
    Ok((out, status))
}

async fn two(cmd: &Cmd, operands: &[String]) -> Result<Option<(String, String)>, Exit> {
    let text = match operands {
        [a, b] => return Ok(Some((a.clone(), b.clone()))),
        [] => "missing operand".to_owned(),
        [one] => format!("missing operand after ‘{one}’"),
        [_, _, extra, ..] => format!("extra operand ‘{extra}’"),
    };
    OptError(text).tell(cmd, 1).await?;
    Ok(None)
}

async fn comm(cmd: Cmd) -> Ran {
    let o = opts!(
        cmd,
        &[
            Opt::flag('1', ""),
            Opt::flag('2', ""),
            Opt::flag('3', ""),
            Opt::value('\0', "output-delimiter"),
            Opt::flag('\0', "total"),
            Opt::flag('\0', "nocheck-order"),
            Opt::flag('\0', "check-order"),
        ],
        1
    );
    let Some((a, b)) = two(&cmd, &o.operands).await? else { return Ok(1) };
    let (Some(a), Some(b)) = (lines_of(&cmd, &a).await?, lines_of(&cmd, &b).await?) else { return Ok(1) };
    let sep = o.long("output-delimiter").unwrap_or("\t").to_owned();
    let (mut i, mut j) = (0, 0);
    let mut counts = [0u64; 3];
    let mut out = Vec::new();
    while i < a.len() || j < b.len() {
        let (column, line) = match (a.get(i), b.get(j)) {
            (Some(x), Some(y)) if x == y => {
                i += 1;
                j += 1;
                (2, x)
            }
            (Some(x), y) if y.is_none_or(|y| x < y) => {
                i += 1;
                (0, x)
            }
            (_, Some(y)) => {
                j += 1;
                (1, y)
            }
            _ => break,
        };
        counts[column] += 1;
        if o.has(['1', '2', '3'][column]) {
            continue;
        }
        let before = ['1', '2'].iter().take(column).filter(|c| !o.has(**c)).count();
        (0..before).for_each(|_| out.extend_from_slice(sep.as_bytes()));
        out.extend_from_slice(line);
        out.push(b'\n');
    }
    if o.has_long("total") {
        out.extend(format!("{}{sep}{}{sep}{}{sep}total\n", counts[0], counts[1], counts[2]).into_bytes());
    }
    cmd.out(out).await?;
    for (n, f) in [(1, &a), (2, &b)] {
        if !o.has_long("nocheck-order") && f.windows(2).any(|w| w[0] > w[1]) {
            cmd.err(format!("comm: file {n} is not in sorted order\ncomm: input is not in sorted order\n"))
                .await?;
            return Ok(1);
        }
    }
    Ok(0)
}

async fn join(cmd: Cmd) -> Ran {
    let o = opts!(
        cmd,
        &[
            Opt::value('1', ""),
            Opt::value('2', ""),
            Opt::value('j', ""),
            Opt::value('t', ""),
            Opt::value('a', ""),
            Opt::value('v', ""),
            Opt::value('e', ""),
            Opt::value('o', ""),
            Opt::flag('i', "ignore-case"),
        ],
        1
    );
    let Some((a, b)) = two(&cmd, &o.operands).await? else { return Ok(1) };
    let (Some(a), Some(b)) = (lines_of(&cmd, &a).await?, lines_of(&cmd, &b).await?) else { return Ok(1) };
    let sep = o.get('t').and_then(|t| t.bytes().next());
    let split = |l: &[u8]| -> Vec<Vec<u8>> {
        match sep {
            Some(c) => l.split(|b| *b == c).map(<[u8]>::to_vec).collect(),
            None => {
                l.split(|b| matches!(b, b' ' | b'\t')).filter(|f| !f.is_empty()).map(<[u8]>::to_vec).collect()
            }
        }
    };
    let field = |c: char| o.get(c).or(o.get('j')).and_then(|n| n.parse::<usize>().ok()).unwrap_or(1).max(1);
    let (fa, fb) = (field('1'), field('2'));
    let rows = |lines: &[Vec<u8>], f: usize| -> Vec<(Vec<u8>, Vec<Vec<u8>>)> {
        lines
            .iter()
            .map(|l| {
                let parts = split(l);
                let mut key = parts.get(f - 1).cloned().unwrap_or_default();
                if o.has('i') {
                    key.make_ascii_lowercase();
                }
                (key, parts)
            })
            .collect()
    };
    let (ra, rb) = (rows(&a, fa), rows(&b, fb));
    let glue = [sep.unwrap_or(b' ')];
    let empty = o.get('e').unwrap_or("").as_bytes().to_vec();
    let format = o.get('o').map(|f| f.split([',', ' ']).map(str::to_owned).collect::<Vec<_>>());
    let show = |x: Option<&Vec<Vec<u8>>>, y: Option<&Vec<Vec<u8>>>| -> Vec<u8> {
        let key =
            x.and_then(|x| x.get(fa - 1)).or(y.and_then(|y| y.get(fb - 1))).cloned().unwrap_or_default();
        let mut out: Vec<Vec<u8>> = Vec::new();
        match &format {
            Some(f) => {
                for item in f {
                    let part = match item.split_once('.') {
                        None => Some(&key),
                        Some((file, n)) => {
                            let n: usize = n.parse().unwrap_or(1);
                            (if file == "1" { x } else { y }).and_then(|r| r.get(n.max(1) - 1))
                        }
                    };
                    out.push(part.filter(|p| !p.is_empty()).cloned().unwrap_or_else(|| empty.clone()));
                }
            }
            None => {
                out.push(key);
                let rest = |r: Option<&Vec<Vec<u8>>>, f: usize| -> Vec<Vec<u8>> {
                    r.into_iter()
                        .flatten()
                        .enumerate()
                        .filter(|(i, _)| i + 1 != f)
                        .map(|p| p.1.clone())
                        .collect()
                };
                out.extend(rest(x, fa));
                out.extend(rest(y, fb));
            }
        }
        let mut line = out.join(&glue[..]);
        line.push(b'\n');
        line
    };
    let wants = |c: char, n: &str| o.given.iter().any(|g| g.0 == c && g.2 == n);
    let paired = !o.has('v');
    let mut out = Vec::new();
    let (mut i, mut j) = (0, 0);
    while i < ra.len() || j < rb.len() {
        match (ra.get(i), rb.get(j)) {
            (Some(x), Some(y)) if x.0 == y.0 => {
                let (ie, je) = (
                    (i..ra.len()).find(|n| ra[*n].0 != x.0).unwrap_or(ra.len()),
                    (j..rb.len()).find(|n| rb[*n].0 != x.0).unwrap_or(rb.len()),
                );
                if paired {
                    for p in &ra[i..ie] {
                        for q in &rb[j..je] {
                            out.extend(show(Some(&p.1), Some(&q.1)));
                        }
                    }
                }
                (i, j) = (ie, je);
            }
            (Some(x), y) if y.is_none_or(|y| x.0 < y.0) => {
                if wants('a', "1") || wants('v', "1") {
                    out.extend(show(Some(&x.1), None));
                }
                i += 1;
            }
            (_, Some(y)) => {
                if wants('a', "2") || wants('v', "2") {
                    out.extend(show(None, Some(&y.1)));
                }
                j += 1;
            }
            _ => break,
        }
    }
    cmd.out(out).await?;
    Ok(0)
}

async fn column(cmd: Cmd) -> Ran {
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
            // Cells that are missing leave no blanks behind.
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

async fn fold(cmd: Cmd) -> Ran {
    let o = opts!(cmd, &[Opt::value('w', "width"), Opt::flag('s', "spaces"), Opt::flag('b', "bytes")], 1);
    let width = match o.get('w').unwrap_or("80").parse::<usize>() {
        Ok(w) if w > 0 => w,
        _ => return cmd.fail(1, &format!("invalid number of columns: ‘{}’", o.get('w').unwrap_or(""))).await,
    };
    let (lines, status) = all_lines(&cmd, &o.files()).await?;
    let mut out = Vec::new();
    for l in lines {
        let mut rest = l.as_slice();
        while rest.len() > width {
            let at = if o.has('s') {
                rest[..width].iter().rposition(|b| *b == b' ').map_or(width, |p| p + 1)
            } else {
                width
            };
            out.extend_from_slice(&rest[..at]);
            out.push(b'\n');
            rest = &rest[at..];
        }
        out.extend_from_slice(rest);
        out.push(b'\n');
    }
    cmd.out(out).await?;
    Ok(status)
}

async fn expand(cmd: Cmd) -> Ran {
    let o = opts!(cmd, &[Opt::value('t', "tabs"), Opt::flag('i', "initial")], 1);
    let stop = o.get('t').and_then(|t| t.parse::<usize>().ok()).unwrap_or(8).max(1);
    let (lines, status) = all_lines(&cmd, &o.files()).await?;
    let mut out = Vec::new();
    for l in lines {
        let mut column = 0;
        for b in l {
            if b == b'\t' {
                let n = stop - column % stop;
                out.extend(std::iter::repeat_n(b' ', n));
                column += n;
            } else {
                out.push(b);
                column += 1;
            }
        }
        out.push(b'\n');
    }
    cmd.out(out).await?;
    Ok(status)
}

async fn shuf(cmd: Cmd) -> Ran {
    let o = opts!(
        cmd,
        &[Opt::value('n', "head-count"), Opt::value('i', "input-range"), Opt::flag('e', "echo")],
        1
    );
    let mut lines: Vec<Vec<u8>> = if let Some(r) = o.get('i') {
        let ends =
            r.split_once('-').and_then(|(a, b)| Some((a.parse::<u64>().ok()?, b.parse::<u64>().ok()?)));
        match ends {
            Some((a, b)) if a <= b && b - a < 1_000_000 => {
                (a..=b).map(|n| n.to_string().into_bytes()).collect()
            }
            _ => return cmd.fail(1, &format!("invalid input range: ‘{r}’")).await,
        }
    } else if o.has('e') {
        o.operands.iter().map(|s| s.clone().into_bytes()).collect()
    } else {
        all_lines(&cmd, &o.files()).await?.0
    };
    let rng = cmd.sim().rng("shuf");
    for i in (1..lines.len()).rev() {
        lines.swap(i, rng.below(i as u64 + 1) as usize);
    }
    let n = o.get('n').and_then(|n| n.parse().ok()).unwrap_or(usize::MAX);
    let mut out = Vec::new();
    for l in lines.into_iter().take(n) {
        out.extend(l);
        out.push(b'\n');
    }
    cmd.out(out).await?;
    Ok(0)
}
