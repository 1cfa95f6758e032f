//! `xargs`.

use crate::getopt::{Opt, OptError, Opts};
use crate::{open, report_error};
use shell::{Cmd, CommandResult, Input, Io};

const XARGS: &[Opt] = &[
    Opt::value('n', "max-args"),
    Opt::value('L', "max-lines"),
    Opt::value('I', ""),
    Opt::optional('i', "replace"),
    Opt::flag('r', "no-run-if-empty"),
    Opt::flag('0', "null"),
    Opt::value('d', "delimiter"),
    Opt::flag('t', "verbose"),
    Opt::value('P', "max-procs"),
    Opt::value('a', "arg-file"),
    Opt::flag('x', "exit"),
    Opt::value('s', "max-chars"),
    Opt::value('E', ""),
];

/// Words of `xargs`' input: quotes and backslashes protect blanks.
fn words(text: &str) -> Result<Vec<(String, bool)>, String> {
    let mut out = Vec::new();
    let mut word: Option<String> = None;
    let mut chars = text.chars();
    while let Some(c) = chars.next() {
        match c {
            ' ' | '\t' | '\n' => {
                if let Some(w) = word.take() {
                    out.push((w, c == '\n'));
                } else if c == '\n'
                    && let Some(last) = out.last_mut()
                {
                    last.1 = true;
                }
            }
            '\'' | '"' => {
                let w = word.get_or_insert_default();
                loop {
                    match chars.next() {
                        Some(q) if q == c => break,
                        Some('\n') | None => {
                            let kind = if c == '"' { "double" } else { "single" };
                            return Err(format!(
                                "unmatched {kind} quote; by default quotes are special to xargs unless you use the -0 option"
                            ));
                        }
                        Some(x) => w.push(x),
                    }
                }
            }
            '\\' => {
                let next = chars.next();
                word.get_or_insert_default().extend(next);
            }
            c => word.get_or_insert_default().push(c),
        }
    }
    out.extend(word.map(|w| (w, true)));
    Ok(out)
}

pub(crate) async fn xargs(cmd: Cmd) -> CommandResult {
    let o = match Opts::parse_first(&cmd.args, XARGS) {
        Ok(o) => o,
        Err(error) => return error.report(&cmd, 1).await,
    };
    let number = |letter: char| o.get(letter).map(|t| (t, t.parse::<usize>()));
    for letter in ['n', 'L', 'P'] {
        if let Some((text, Err(_))) = number(letter) {
            return OptError(format!("invalid number \"{text}\" for -{letter} option")).report(&cmd, 1).await;
        }
    }
    let most = number('n').and_then(|n| n.1.ok()).unwrap_or(usize::MAX);
    if most == 0 {
        report_error(&cmd, "value 0 for -n option should be >= 1").await?;
        return Ok(1);
    }
    let lines = number('L').and_then(|n| n.1.ok());
    let mut replace =
        o.get('I').or_else(|| o.get('i').map(|t| if t.is_empty() { "{}" } else { t })).map(str::to_owned);
    // The last of -I and -n wins, except that -n 1 is compatible with -I.
    if replace.is_some() && most != usize::MAX {
        let last = o.given.iter().map(|g| g.0).rfind(|l| "nIi".contains(*l));
        let (a, b, ignored) = match last {
            Some('n') if most == 1 => ("", "", ""),
            Some('n') => ("--replace", "--max-args/-n", "--replace"),
            _ => ("--max-args", "--replace/-I/-i", "--max-args"),
        };
        if ignored == "--replace" {
            replace = None;
        }
        if !ignored.is_empty() {
            let text =
                format!("options {a} and {b} are mutually exclusive, ignoring previous {ignored} value");
            report_error(&cmd, &format!("warning: {text}")).await?;
        }
    }
    let (input, stdin) = match o.get('a') {
        None => (cmd.io.stdin.clone(), Input::empty()),
        Some(file) => match open(&cmd, file) {
            Ok(input) => (input, cmd.io.stdin.clone()),
            Err(error) => return cmd.fail(1, &format!("Cannot open input file '{file}': {error}")).await,
        },
    };
    let data = String::from_utf8_lossy(&input.read_all().await).into_owned();
    let delimiter = match (o.has('0'), o.get('d')) {
        (true, _) => Some('\0'),
        (_, Some("\\n")) => Some('\n'),
        (_, Some("\\t")) => Some('\t'),
        (_, Some("\\0")) => Some('\0'),
        (_, Some(d)) => d.chars().next(),
        _ => None,
    };
    let items: Vec<(String, bool)> = match (delimiter, &replace) {
        (Some(d), _) => {
            let text = data.strip_suffix(d).unwrap_or(&data);
            if text.is_empty() && data.is_empty() {
                Vec::new()
            } else {
                text.split(d).map(|t| (t.to_owned(), true)).collect()
            }
        }
        (None, Some(_)) => {
            data.lines().map(|l| (l.trim_start().to_owned(), true)).filter(|l| !l.0.is_empty()).collect()
        }
        (None, None) => match words(&data) {
            Ok(words) => words,
            Err(message) => {
                report_error(&cmd, &message).await?;
                return Ok(1);
            }
        },
    };
    let base = if o.operands.is_empty() { vec!["echo".to_owned()] } else { o.operands.clone() };
    let mut calls: Vec<Vec<String>> = Vec::new();
    if let Some(mark) = &replace {
        for (item, _) in &items {
            calls.push(base.iter().map(|a| a.replace(mark.as_str(), item)).collect());
        }
    } else if let Some(lines) = lines {
        let (mut call, mut seen) = (base.clone(), 0);
        for (item, ends) in items {
            call.push(item);
            seen += usize::from(ends);
            if seen == lines {
                calls.push(core::mem::replace(&mut call, base.clone()));
                seen = 0;
            }
        }
        if call.len() > base.len() {
            calls.push(call);
        }
    } else {
        let all: Vec<String> = items.into_iter().map(|i| i.0).collect();
        // Linux takes about 128 KiB of arguments from xargs
        let mut call = base.clone();
        let mut size = 0;
        for item in all {
            if call.len() - base.len() >= most || size + item.len() > 131_000 {
                calls.push(core::mem::replace(&mut call, base.clone()));
                size = 0;
            }
            size += item.len() + 1;
            call.push(item);
        }
        if call.len() > base.len() || (calls.is_empty() && !o.has('r')) {
            calls.push(call);
        }
    }
    let io = Io { stdin, stdout: cmd.io.stdout.clone(), stderr: cmd.io.stderr.clone() };
    let mut status = 0;
    for call in calls {
        let Some((name, args)) = call.split_first() else { continue };
        if o.has('t') {
            cmd.err(call.join(" ") + "\n").await?;
        }
        if !cmd.exists(name) {
            report_error(&cmd, &format!("{name}: No such file or directory")).await?;
            return Ok(127);
        }
        match cmd.run(name, args.to_vec(), &io).await {
            0 => {}
            255 => {
                report_error(&cmd, &format!("{name}: exited with status 255; aborting")).await?;
                return Ok(124);
            }
            _ => status = 123,
        }
    }
    Ok(status)
}
