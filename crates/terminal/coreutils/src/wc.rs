//! `wc`.

use crate::getopt::{Opt, opts};
use crate::open_or_report;
use shell::{Cmd, CommandResult, Input};

const WC: &[Opt] = &[
    Opt::flag('l', "lines"),
    Opt::flag('w', "words"),
    Opt::flag('c', "bytes"),
    Opt::flag('m', "chars"),
    Opt::flag('L', "max-line-length"),
];

/// Lines, words, characters, bytes, longest line.
type Counts = [u64; 5];

async fn count_input(input: &Input) -> Counts {
    let mut c = Counts::default();
    let (mut in_word, mut width) = (false, 0);
    while let Some(chunk) = input.read().await {
        c[3] += chunk.len() as u64;
        for &b in chunk.iter() {
            if b == b'\n' {
                c[0] += 1;
                c[4] = c[4].max(width);
                width = 0;
            } else if b == b'\t' {
                width = (width / 8 + 1) * 8;
            } else if b & 0xc0 != 0x80 && b >= 32 {
                width += 1;
            }
            c[2] += u64::from(b & 0xc0 != 0x80);
            let space = matches!(b, b' ' | 9..=13);
            if space {
                in_word = false;
            } else if !in_word && (b > 32 && b != 127) {
                in_word = true;
                c[1] += 1;
            }
        }
    }
    c[4] = c[4].max(width);
    c
}

pub(crate) async fn wc(cmd: Cmd) -> CommandResult {
    let o = opts!(cmd, WC, 1);
    let wanted: Vec<usize> = {
        let letters = ['l', 'w', 'm', 'c', 'L'];
        let some: Vec<usize> = (0..5).filter(|i| o.has(letters[*i])).collect();
        if some.is_empty() { vec![0, 1, 3] } else { some }
    };
    let mut rows: Vec<(Counts, String)> = Vec::new();
    let mut status = 0;
    let mut total = Counts::default();
    let files = o.files();
    let mut size = 0u64;
    let redirected = cmd.io.stdin.is_file();
    let mut regular = !o.operands.is_empty() || redirected;
    for file in &files {
        let Some(input) = open_or_report(&cmd, file, "").await? else {
            status = 1;
            if cmd.fs().is_dir(&cmd.path(file)) {
                rows.push((Counts::default(), file.clone()));
                regular = false;
            }
            continue;
        };
        regular &= file != "-" || redirected;
        let c = count_input(&input).await;
        size += c[3];
        for i in 0..4 {
            total[i] += c[i];
        }
        total[4] = total[4].max(c[4]);
        rows.push((c, if o.operands.is_empty() { String::new() } else { file.clone() }));
    }
    if files.len() > 1 {
        rows.push((total, "total".into()));
    }
    let width = if files.len() == 1 && wanted.len() == 1 {
        1
    } else if regular {
        size.to_string().len()
    } else {
        7
    };
    for (c, name) in rows {
        let numbers: Vec<String> = wanted.iter().map(|i| format!("{:>width$}", c[*i])).collect();
        let gap = if name.is_empty() { "" } else { " " };
        cmd.out(format!("{}{gap}{name}\n", numbers.join(" "))).await?;
    }
    Ok(status)
}
