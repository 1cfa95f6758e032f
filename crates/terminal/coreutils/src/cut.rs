//! `cut`.

use crate::getopt::{Opt, OptError, opts};
use crate::open_or_report;
use shell::{Cmd, CommandResult};

const CUT: &[Opt] = &[
    Opt::value('d', "delimiter"),
    Opt::value('f', "fields"),
    Opt::value('c', "characters"),
    Opt::value('b', "bytes"),
    Opt::flag('s', "only-delimited"),
    Opt::flag('n', ""),
    Opt::flag('z', "zero-terminated"),
    Opt::flag('\0', "complement"),
    Opt::value('\0', "output-delimiter"),
];

/// `1,3-5,7-`: inclusive ranges from 1.
fn ranges(text: &str, fields: bool) -> Result<Vec<(usize, usize)>, String> {
    let mut out = Vec::new();
    for part in text.split([',', ' ']) {
        let number = |s: &str| match s.parse::<usize>() {
            Ok(0) if fields => Err("fields are numbered from 1".to_owned()),
            Ok(0) => Err("byte/character positions are numbered from 1".to_owned()),
            Ok(n) => Ok(n),
            Err(_) if fields => Err(format!("invalid field value ‘{s}’")),
            Err(_) => Err(format!("invalid byte/character position ‘{s}’")),
        };
        let range = match part.split_once('-') {
            None if part.is_empty() => {
                return Err(if fields {
                    "fields are numbered from 1".into()
                } else {
                    "byte/character positions are numbered from 1".into()
                });
            }
            None => (number(part)?, number(part)?),
            Some(("", "")) => return Err("invalid range with no endpoint: -".into()),
            Some((from, "")) => (number(from)?, usize::MAX),
            Some(("", to)) => (1, number(to)?),
            Some((from, to)) => (number(from)?, number(to)?),
        };
        if range.0 > range.1 {
            return Err("invalid decreasing range".into());
        }
        out.push(range);
    }
    Ok(out)
}

pub(crate) async fn cut(cmd: Cmd) -> CommandResult {
    let o = opts!(cmd, CUT, 1);
    let kinds: Vec<&(char, &str, String)> = o.given.iter().filter(|g| "fcb".contains(g.0)).collect();
    let (kind, list) = match kinds.as_slice() {
        [] => {
            return OptError("you must specify a list of bytes, characters, or fields".into())
                .report(&cmd, 1)
                .await;
        }
        [one] => (one.0, one.2.as_str()),
        _ => return OptError("only one list may be specified".into()).report(&cmd, 1).await,
    };
    if kind != 'f' && o.has('d') {
        return OptError("an input delimiter may be specified only when operating on fields".into())
            .report(&cmd, 1)
            .await;
    }
    let ranges = match ranges(list, kind == 'f') {
        Ok(ranges) => ranges,
        Err(message) => return OptError(message).report(&cmd, 1).await,
    };
    let delimiter = match o.get('d').map(str::as_bytes) {
        None => b'\t',
        Some([one]) => *one,
        Some([]) => 0,
        Some(_) => return OptError("the delimiter must be a single character".into()).report(&cmd, 1).await,
    };
    let complement = o.has_long("complement");
    let keep = |n: usize| ranges.iter().any(|(a, b)| (*a..=*b).contains(&n)) != complement;
    let joiner: Vec<u8> = match o.long("output-delimiter") {
        Some(text) => text.as_bytes().to_vec(),
        None if kind == 'f' => vec![delimiter],
        None => Vec::new(),
    };
    let end = if o.has('z') { 0 } else { b'\n' };
    let mut status = 0;
    for file in o.files() {
        let Some(input) = open_or_report(&cmd, &file, "").await? else {
            status = 1;
            continue;
        };
        while let Some(mut line) = input.record(end).await {
            if line.last() == Some(&end) {
                line.pop();
            }
            let mut out = Vec::new();
            if kind == 'f' {
                if !line.contains(&delimiter) {
                    if o.has('s') {
                        continue;
                    }
                    out = line;
                } else {
                    let kept: Vec<&[u8]> = line
                        .split(|b| *b == delimiter)
                        .enumerate()
                        .filter(|(i, _)| keep(i + 1))
                        .map(|(_, f)| f)
                        .collect();
                    out = kept.join(&joiner[..]);
                }
            } else {
                let mut last = 0;
                for (i, b) in line.iter().enumerate() {
                    if keep(i + 1) {
                        if !joiner.is_empty() && last > 0 && last < i {
                            out.extend_from_slice(&joiner);
                        }
                        out.push(*b);
                        last = i + 1;
                    }
                }
            }
            out.push(end);
            cmd.out(out).await?;
        }
    }
    Ok(status)
}
