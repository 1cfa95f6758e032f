//! `cat`.

use crate::getopt::{Opt, opts};
use crate::open_or_report;
use shell::{Cmd, CommandResult};

const CAT: &[Opt] = &[
    Opt::flag('n', "number"),
    Opt::flag('b', "number-nonblank"),
    Opt::flag('A', "show-all"),
    Opt::flag('E', "show-ends"),
    Opt::flag('T', "show-tabs"),
    Opt::flag('v', "show-nonprinting"),
    Opt::flag('s', "squeeze-blank"),
    Opt::flag('e', ""),
    Opt::flag('t', ""),
    Opt::flag('u', ""),
];

/// A byte as `cat -v` shows it.
fn visible(b: u8, tabs: bool, out: &mut Vec<u8>) {
    let (b, meta) = if b >= 128 { (b - 128, true) } else { (b, false) };
    if meta {
        out.extend_from_slice(b"M-");
    }
    match b {
        b'\n' if !meta => out.push(b),
        b'\t' if !meta && !tabs => out.push(b),
        0..=31 => out.extend_from_slice(&[b'^', b + 64]),
        127 => out.extend_from_slice(b"^?"),
        b => out.push(b),
    }
}

pub(crate) async fn cat(cmd: Cmd) -> CommandResult {
    let o = opts!(cmd, CAT, 1);
    let all = o.has('A');
    let ends = all || o.has('E') || o.has('e');
    let tabs = all || o.has('T') || o.has('t');
    let marks = all || o.has('v') || o.has('e') || o.has('t');
    let (number, nonblank, squeeze) = (o.has('n') && !o.has('b'), o.has('b'), o.has('s'));
    let mut status = 0;
    let (mut count, mut blanks) = (0u64, 0u32);
    for file in o.files() {
        let Some(input) = open_or_report(&cmd, &file, "").await? else {
            status = 1;
            continue;
        };
        if !(ends || tabs || marks || number || nonblank || squeeze) {
            while let Some(chunk) = input.read().await {
                cmd.out(chunk).await?;
            }
            continue;
        }
        while let Some(line) = input.record(b'\n').await {
            let blank = line == b"\n";
            blanks = if blank { blanks + 1 } else { 0 };
            if squeeze && blanks > 1 {
                continue;
            }
            let mut out = Vec::new();
            if number || (nonblank && !blank) {
                count += 1;
                out.extend_from_slice(format!("{count:>6}\t").as_bytes());
            }
            for &b in &line {
                match b {
                    b'\n' if ends => out.extend_from_slice(b"$\n"),
                    b'\t' if tabs => out.extend_from_slice(b"^I"),
                    b if marks => visible(b, tabs, &mut out),
                    b => out.push(b),
                }
            }
            cmd.out(out).await?;
        }
    }
    Ok(status)
}
