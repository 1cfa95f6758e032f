//! `uniq`.

use crate::getopt::{Opt, opts};
use crate::open_or_report;
use crate::sort::trim;
use shell::{Cmd, CommandResult, Output};

const UNIQ: &[Opt] = &[
    Opt::flag('c', "count"),
    Opt::flag('d', "repeated"),
    Opt::flag('D', "all-repeated"),
    Opt::flag('u', "unique"),
    Opt::flag('i', "ignore-case"),
    Opt::value('f', "skip-fields"),
    Opt::value('s', "skip-chars"),
    Opt::value('w', "check-chars"),
    Opt::flag('z', "zero-terminated"),
];

pub(crate) async fn uniq(cmd: Cmd) -> CommandResult {
    let o = opts!(cmd, UNIQ, 1);
    let value = |letter: char| o.get(letter).map(|t| t.parse::<usize>());
    for (letter, what) in [('f', "fields to skip"), ('s', "bytes to skip"), ('w', "bytes to compare")] {
        if let Some(Err(_)) = value(letter) {
            let text = o.get(letter).unwrap_or_default();
            return cmd.fail(1, &format!("{text}: invalid number of {what}")).await;
        }
    }
    let number = |letter: char, or: usize| value(letter).and_then(Result::ok).unwrap_or(or);
    let (skip_fields, skip_chars, check) = (number('f', 0), number('s', 0), number('w', usize::MAX));
    let key = |line: &[u8]| -> Vec<u8> {
        let mut rest = line;
        for _ in 0..skip_fields {
            rest = trim(rest);
            let end = rest.iter().position(|c| matches!(c, b' ' | b'\t')).unwrap_or(rest.len());
            rest = &rest[end..];
        }
        let rest = &rest[skip_chars.min(rest.len())..];
        let rest = &rest[..check.min(rest.len())];
        if o.has('i') { rest.to_ascii_lowercase() } else { rest.to_vec() }
    };
    let file = o.operands.first().map_or("-", String::as_str);
    let Some(input) = open_or_report(&cmd, file, "").await? else { return Ok(1) };
    let output = match o.operands.get(1).filter(|f| *f != "-") {
        None => cmd.io.stdout.clone(),
        Some(file) => {
            let path = cmd.path(file);
            if let Err(error) = cmd.fs().write(&path, b"") {
                return cmd.fail(1, &format!("{file}: {error}")).await;
            }
            Output::file(cmd.fs(), &path)
        }
    };
    let end = if o.has('z') { 0 } else { b'\n' };
    let mut group: Vec<Vec<u8>> = Vec::new();
    let mut count = 0u64;
    loop {
        let mut line = input.record(end).await;
        if let Some(line) = &mut line
            && line.last() == Some(&end)
        {
            line.pop();
        }
        if let (Some(line), Some(first)) = (&line, group.first())
            && key(line) == key(first)
        {
            count += 1;
            if o.has('D') {
                group.push(line.clone());
            }
            continue;
        }
        let wanted = match (o.has('d') || o.has('D'), o.has('u')) {
            (true, true) => false,
            (true, false) => count > 1,
            (false, true) => count == 1,
            (false, false) => count > 0,
        };
        if wanted {
            for text in &group {
                let mut out = if o.has('c') { format!("{count:>7} ").into_bytes() } else { Vec::new() };
                out.extend_from_slice(text);
                out.push(end);
                output.write(out).await?;
            }
        }
        match line {
            Some(line) => {
                group = vec![line];
                count = 1;
            }
            None => return Ok(0),
        }
    }
}
