//! `cat`, `head`, `tail`, `wc`, `tee`, `tac`, `nl`, `rev`, `paste`.

use super::opts::{Opt, opts};
use super::{command, complain, open, open_or_complain};
use crate::{Cmd, Commands, Input, Output, Ran};
use std::collections::VecDeque;

pub(super) fn register(c: &mut Commands) {
    c.insert("cat", command!(cat));
    c.insert("head", command!(head));
    c.insert("tail", command!(tail));
    c.insert("wc", command!(wc));
    c.insert("tee", command!(tee));
    c.insert("tac", command!(tac));
    c.insert("nl", command!(nl));
    c.insert("rev", command!(rev));
    c.insert("paste", command!(paste));
}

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

async fn cat(cmd: Cmd) -> Ran {
    let o = opts!(cmd, CAT, 1);
    let all = o.has('A');
    let ends = all || o.has('E') || o.has('e');
    let tabs = all || o.has('T') || o.has('t');
    let marks = all || o.has('v') || o.has('e') || o.has('t');
    let (number, nonblank, squeeze) = (o.has('n') && !o.has('b'), o.has('b'), o.has('s'));
    let mut status = 0;
    let (mut count, mut blanks) = (0u64, 0u32);
    for file in o.files() {
        let Some(input) = open_or_complain(&cmd, &file, "").await? else {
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

/// `10`, `5k`, `2M`: a count as `head`, `tail` and `split` read it.
pub(super) fn count(text: &str) -> Option<u64> {
    let digits = text.trim_end_matches(|c: char| c.is_ascii_alphabetic());
    let n: u64 = if digits.is_empty() { return None } else { digits.parse().ok()? };
    n.checked_mul(match &text[digits.len()..] {
        "" => 1,
        "b" => 512,
        "k" | "K" | "KiB" => 1024,
        "kB" | "KB" => 1000,
        "m" | "M" | "MiB" => 1 << 20,
        "MB" => 1_000_000,
        "G" | "GiB" => 1 << 30,
        _ => return None,
    })
}

/// `-5` as `-n 5`, `-c5` left alone.
fn old_counts(args: &[String], plus: bool) -> Vec<String> {
    let mut out = Vec::new();
    for (i, a) in args.iter().enumerate() {
        let digits = a.strip_prefix('-').or_else(|| a.strip_prefix('+').filter(|_| plus && i == 0));
        match digits.filter(|d| d.starts_with(|c: char| c.is_ascii_digit())) {
            Some(d) if a.starts_with('-') => {
                let end = d.find(|c: char| !c.is_ascii_digit()).unwrap_or(d.len());
                let valued = i > 0 && matches!(args[i - 1].as_str(), "-n" | "-c" | "--lines" | "--bytes");
                if valued {
                    out.push(a.clone());
                    continue;
                }
                out.push(format!("-n{}", &d[..end]));
                if end < d.len() {
                    out.push(format!("-{}", &d[end..]));
                }
            }
            Some(d) => out.push(format!("-n+{d}")),
            None => out.push(a.clone()),
        }
    }
    out
}

const HEAD: &[Opt] = &[
    Opt::value('n', "lines"),
    Opt::value('c', "bytes"),
    Opt::flag('q', "quiet"),
    Opt::flag('v', "verbose"),
    Opt::flag('f', "follow"),
    Opt::value('s', "sleep-interval"),
    Opt::flag('F', ""),
    Opt::flag('z', "zero-terminated"),
];

async fn head(mut cmd: Cmd) -> Ran {
    cmd.args = old_counts(&cmd.args, false);
    let o = opts!(cmd, HEAD, 1);
    let bytes = o.given.iter().rev().find(|g| g.0 == 'n' || g.0 == 'c').is_some_and(|g| g.0 == 'c');
    let text = o.given.iter().rev().find(|g| g.0 == 'n' || g.0 == 'c').map_or("10", |g| g.2.as_str());
    let (all_but, digits) = text.strip_prefix('-').map_or((false, text), |d| (true, d));
    let Some(n) = count(digits) else {
        let what = if bytes { "bytes" } else { "lines" };
        return cmd.fail(1, &format!("invalid number of {what}: ‘{text}’")).await;
    };
    let end = if o.has('z') { 0 } else { b'\n' };
    let files = o.files();
    let titles = o.has('v') || (files.len() > 1 && !o.has('q'));
    let mut status = 0;
    let mut first = true;
    for file in &files {
        let Some(input) = open_or_complain(&cmd, file, "cannot open '{}' for reading: ").await? else {
            status = 1;
            continue;
        };
        if titles {
            title(&cmd, file, &mut first).await?;
        }
        let limit = if bytes { 1 } else { usize::MAX };
        if all_but && bytes {
            let all = input.read_all().await;
            let keep = all.len().saturating_sub(usize::try_from(n).unwrap_or(usize::MAX));
            cmd.out(all[..keep].to_vec()).await?;
        } else if all_but {
            let mut held = VecDeque::new();
            while let Some(line) = input.record(end).await {
                held.push_back(line);
                if held.len() as u64 > n
                    && let Some(line) = held.pop_front()
                {
                    cmd.out(line).await?;
                }
            }
        } else if limit == 1 {
            let mut left = n;
            while left > 0
                && let Some(chunk) = input.read().await
            {
                let take = chunk.len().min(usize::try_from(left).unwrap_or(usize::MAX));
                left -= take as u64;
                if take < chunk.len() {
                    input.unread(chunk.slice(take..));
                }
                cmd.out(chunk.slice(..take)).await?;
            }
        } else {
            let mut left = n;
            while left > 0
                && let Some(line) = input.record(end).await
            {
                cmd.out(line).await?;
                left -= 1;
            }
        }
    }
    Ok(status)
}

async fn title(cmd: &Cmd, file: &str, first: &mut bool) -> Result<(), crate::Exit> {
    let name = if file == "-" { "standard input" } else { file };
    let gap = if *first { "" } else { "\n" };
    *first = false;
    cmd.out(format!("{gap}==> {name} <==\n")).await
}

/// Whether there is none of the files.
fn none_exists(cmd: &Cmd, files: &[String]) -> bool {
    files.iter().all(|f| f != "-" && cmd.fs().stat(&cmd.path(f)).is_err())
}

async fn tail(mut cmd: Cmd) -> Ran {
    cmd.args = old_counts(&cmd.args, true);
    let o = opts!(cmd, HEAD, 1);
    let given = o.given.iter().rev().find(|g| g.0 == 'n' || g.0 == 'c');
    let bytes = given.is_some_and(|g| g.0 == 'c');
    let text = given.map_or("10", |g| g.2.as_str());
    let from_start = text.starts_with('+');
    let Some(n) = count(text.trim_start_matches(['+', '-'])) else {
        let what = if bytes { "bytes" } else { "lines" };
        return cmd.fail(1, &format!("invalid number of {what}: ‘{text}’")).await;
    };
    let files = o.files();
    let titles = o.has('v') || (files.len() > 1 && !o.has('q'));
    let follow = o.has('f') || o.has('F');
    let mut status = 0;
    let mut first = true;
    for file in &files {
        let Some(input) = open_or_complain(&cmd, file, "cannot open '{}' for reading: ").await? else {
            status = 1;
            continue;
        };
        if titles {
            title(&cmd, file, &mut first).await?;
        }
        let n = usize::try_from(n).unwrap_or(usize::MAX);
        if bytes {
            let all = input.read_all().await;
            let from =
                if from_start { n.saturating_sub(1).min(all.len()) } else { all.len().saturating_sub(n) };
            cmd.out(all[from..].to_vec()).await?;
        } else if from_start {
            let mut skip = n.saturating_sub(1);
            while let Some(line) = input.record(b'\n').await {
                if skip > 0 {
                    skip -= 1;
                } else {
                    cmd.out(line).await?;
                }
            }
        } else {
            let mut held = VecDeque::new();
            while let Some(line) = input.record(b'\n').await {
                held.push_back(line);
                if held.len() > n {
                    held.pop_front();
                }
            }
            for line in held {
                cmd.out(line).await?;
            }
        }
    }
    if follow && !o.has('F') && none_exists(&cmd, &files) {
        return cmd.fail(1, "no files remaining").await;
    }
    if follow && let Some(file) = files.last().filter(|f| *f != "-") {
        let path = cmd.path(file);
        let mut seen = cmd.fs().read(&path).map_or(0, |d| d.len());
        loop {
            let changes = cmd.fs().changes();
            let data = cmd.fs().read(&path).unwrap_or_default();
            if data.len() < seen {
                complain(&cmd, &format!("{file}: file truncated")).await?;
                seen = 0;
            }
            if data.len() > seen {
                cmd.out(data.slice(seen..)).await?;
                seen = data.len();
            }
            cmd.fs().changed(changes).await;
        }
    }
    Ok(status)
}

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

async fn wc(cmd: Cmd) -> Ran {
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
        let Some(input) = open_or_complain(&cmd, file, "").await? else {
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

const TEE: &[Opt] = &[Opt::flag('a', "append"), Opt::flag('i', "ignore-interrupts"), Opt::flag('p', "")];

async fn tee(cmd: Cmd) -> Ran {
    let o = opts!(cmd, TEE, 1);
    let mut status = 0;
    let mut outputs = Vec::new();
    for file in &o.operands {
        let path = cmd.path(file);
        let opened = if o.has('a') && cmd.fs().stat(&path).is_ok() && !cmd.fs().is_dir(&path) {
            Ok(())
        } else {
            cmd.fs().write(&path, b"")
        };
        match opened {
            Ok(()) if path == "/dev/null" => {}
            Ok(()) => outputs.push(Output::file(cmd.fs(), &path)),
            Err(error) => {
                complain(&cmd, &format!("{file}: {error}")).await?;
                status = 1;
            }
        }
    }
    while let Some(chunk) = cmd.io.stdin.read().await {
        for output in &outputs {
            output.write(chunk.clone()).await?;
        }
        cmd.out(chunk).await?;
    }
    Ok(status)
}

async fn tac(cmd: Cmd) -> Ran {
    let o = opts!(cmd, &[], 1);
    let mut status = 0;
    for file in o.files() {
        let Some(input) = open_or_complain(&cmd, &file, "failed to open '{}' for reading: ").await? else {
            status = 1;
            continue;
        };
        let all = input.read_all().await;
        let mut out = Vec::with_capacity(all.len());
        for line in all.split_inclusive(|b| *b == b'\n').rev() {
            out.extend_from_slice(line);
        }
        cmd.out(out).await?;
    }
    Ok(status)
}

const NL: &[Opt] = &[
    Opt::value('b', "body-numbering"),
    Opt::value('w', "number-width"),
    Opt::value('s', "number-separator"),
    Opt::value('v', "starting-line-number"),
    Opt::value('i', "line-increment"),
    Opt::value('n', "number-format"),
];

async fn nl(cmd: Cmd) -> Ran {
    let o = opts!(cmd, NL, 1);
    let width: usize = o.get('w').and_then(|w| w.parse().ok()).unwrap_or(6).min(1000);
    let separator = o.get('s').unwrap_or("\t");
    let mut number: i64 = o.get('v').and_then(|v| v.parse().ok()).unwrap_or(1);
    let step: i64 = o.get('i').and_then(|v| v.parse().ok()).unwrap_or(1);
    let style = o.get('b').unwrap_or("t");
    let mut status = 0;
    for file in o.files() {
        let Some(input) = open_or_complain(&cmd, &file, "").await? else {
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

async fn rev(cmd: Cmd) -> Ran {
    let o = opts!(cmd, &[], 1);
    for file in o.files() {
        let Some(input) = open_or_complain(&cmd, &file, "cannot open ").await? else { return Ok(1) };
        while let Some(mut line) = input.record(b'\n').await {
            let ended = line.last() == Some(&b'\n');
            if ended {
                line.pop();
            }
            let mut out: Vec<u8> = match core::str::from_utf8(&line) {
                Ok(text) => text.chars().rev().collect::<String>().into_bytes(),
                Err(_) => line.iter().rev().copied().collect(),
            };
            if ended {
                out.push(b'\n');
            }
            cmd.out(out).await?;
        }
    }
    Ok(0)
}

const PASTE: &[Opt] = &[Opt::value('d', "delimiters"), Opt::flag('s', "serial")];

async fn paste(cmd: Cmd) -> Ran {
    let o = opts!(cmd, PASTE, 1);
    let delimiters: Vec<String> = {
        let text = o.get('d').unwrap_or("\t").replace("\\n", "\n").replace("\\t", "\t").replace("\\0", "\0");
        text.chars().map(|c| if c == '\0' { String::new() } else { c.to_string() }).collect()
    };
    let delimiter = |i: usize| delimiters.get(i % delimiters.len().max(1)).cloned().unwrap_or_default();
    let mut inputs = Vec::new();
    for file in o.files() {
        match open(&cmd, &file) {
            Ok(input) => inputs.push(input),
            Err(error) => return cmd.fail(1, &format!("{file}: {error}")).await,
        }
    }
    if o.has('s') {
        for input in &inputs {
            let mut out = Vec::new();
            let mut i = 0;
            while let Some(line) = input.line().await {
                if i > 0 {
                    out.extend_from_slice(delimiter(i - 1).as_bytes());
                }
                out.extend_from_slice(&line);
                i += 1;
            }
            out.push(b'\n');
            cmd.out(out).await?;
        }
        return Ok(0);
    }
    loop {
        let mut out = Vec::new();
        let mut any = false;
        for (i, input) in inputs.iter().enumerate() {
            if i > 0 {
                out.extend_from_slice(delimiter(i - 1).as_bytes());
            }
            if let Some(line) = input.line().await {
                any = true;
                out.extend_from_slice(&line);
            }
        }
        if !any {
            return Ok(0);
        }
        out.push(b'\n');
        cmd.out(out).await?;
    }
}
