//! `join`.

use crate::getopt::{Opt, opts};
use crate::lines::{lines_of, two};
use shell::{Cmd, CommandResult};

pub(crate) async fn join(cmd: Cmd) -> CommandResult {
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
