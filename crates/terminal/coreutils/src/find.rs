//! `find`.

use crate::report_error;
use shell::pattern::{self, Char};
use shell::{Cmd, CommandResult, Exit, Io};

/// One test or action of `find`.
enum Test {
    Name(Vec<Char>, bool),
    Path(Vec<Char>),
    Type(char),
    MaxDepth,
    Size(i64, char, u64),
    Empty,
    Newer(i64),
    Mtime(i64, char, i64),
    Print(char),
    Delete,
    Exec(Vec<String>, bool),
    Quit,
    Not,
    Or,
}

fn glob(text: &str) -> Vec<Char> {
    text.chars().map(|c| (c, false)).collect()
}

pub(crate) async fn find(cmd: Cmd) -> CommandResult {
    let at =
        cmd.args.iter().position(|a| a.starts_with('-') || a == "!" || a == "(").unwrap_or(cmd.args.len());
    let mut roots = cmd.args[..at].to_vec();
    if roots.is_empty() {
        roots.push(".".to_owned());
    }
    let (mut max, mut min) = (usize::MAX, 0);
    let mut tests: Vec<Test> = Vec::new();
    let mut it = cmd.args[at..].iter();
    while let Some(a) = it.next() {
        let needs = matches!(
            a.as_str(),
            "-name"
                | "-iname"
                | "-path"
                | "-wholename"
                | "-type"
                | "-maxdepth"
                | "-mindepth"
                | "-size"
                | "-newer"
                | "-mtime"
                | "-mmin"
        );
        let value = if needs {
            match it.next() {
                Some(v) => v.clone(),
                None => return cmd.fail(1, &format!("missing argument to `{a}'")).await,
            }
        } else {
            String::new()
        };
        let signed = |v: &str| {
            let sign = v.chars().next().filter(|c| "+-".contains(*c)).unwrap_or('=');
            (sign, v.trim_start_matches(['+', '-']).to_owned())
        };
        tests.push(match a.as_str() {
            "-name" => Test::Name(glob(&value), false),
            "-iname" => Test::Name(glob(&value.to_lowercase()), true),
            "-path" | "-wholename" => Test::Path(glob(&value)),
            "-type" => match value.as_str() {
                "f" | "d" | "l" => Test::Type(value.chars().next().unwrap_or('f')),
                v => return cmd.fail(1, &format!("Unknown argument to -type: {v}")).await,
            },
            "-maxdepth" | "-mindepth" => match value.parse::<usize>() {
                Ok(n) => {
                    if a == "-maxdepth" {
                        max = n
                    } else {
                        min = n
                    }
                    Test::MaxDepth
                }
                Err(_) => {
                    let text =
                        format!("Expected a positive decimal integer argument to {a}, but got ‘{value}’");
                    return cmd.fail(1, &text).await;
                }
            },
            "-size" => {
                let (sign, v) = signed(&value);
                let unit = v.chars().last().filter(char::is_ascii_alphabetic);
                let scale = match unit {
                    Some('c') => 1,
                    Some('w') => 2,
                    Some('k') => 1024,
                    Some('M') => 1 << 20,
                    Some('G') => 1 << 30,
                    _ => 512,
                };
                match v.trim_end_matches(|c: char| c.is_ascii_alphabetic()).parse() {
                    Ok(n) => Test::Size(n, sign, scale),
                    Err(_) => return cmd.fail(1, &format!("invalid argument `{value}' to `-size'")).await,
                }
            }
            "-newer" => match cmd.fs().stat(&cmd.path(&value)) {
                Ok(s) => Test::Newer(s.mtime),
                Err(e) => return cmd.fail(1, &format!("‘{value}’: {e}")).await,
            },
            "-mtime" | "-mmin" => {
                let (sign, v) = signed(&value);
                let unit = if a == "-mtime" { 86_400 } else { 60 };
                match v.parse::<i64>() {
                    Ok(n) => Test::Mtime(n, sign, unit),
                    Err(_) => return cmd.fail(1, &format!("invalid argument `{value}' to `{a}'")).await,
                }
            }
            "-empty" => Test::Empty,
            "-print" => Test::Print('\n'),
            "-print0" => Test::Print('\0'),
            "-delete" => Test::Delete,
            "-quit" => Test::Quit,
            "!" | "-not" => Test::Not,
            "-o" | "-or" => Test::Or,
            "-a" | "-and" | "-depth" => continue,
            "-exec" => {
                let mut words = Vec::new();
                let plus = loop {
                    match it.next().map(String::as_str) {
                        Some(";") => break false,
                        Some("+") if words.last().is_some_and(|w| w == "{}") => break true,
                        Some(w) => words.push(w.to_owned()),
                        None => return cmd.fail(1, "missing argument to `-exec'").await,
                    }
                };
                Test::Exec(words, plus)
            }
            "(" | ")" => return cmd.fail(1, "not modelled here: find with parentheses").await,
            other => return cmd.fail(1, &format!("unknown predicate `{other}'")).await,
        });
    }
    let acts = tests.iter().any(|t| matches!(t, Test::Print(_) | Test::Delete | Test::Exec(..)));
    let deletes = tests.iter().any(|t| matches!(t, Test::Delete));
    let mut status = 0;
    let mut together: Vec<Vec<String>> = tests.iter().map(|_| Vec::new()).collect();
    let now = cmd.sim().unix_nanos();
    for root in &roots {
        if let Err(e) = cmd.fs().stat(&cmd.path(root)) {
            report_error(&cmd, &format!("‘{root}’: {e}")).await?;
            status = 1;
            continue;
        }
        // Pre-order traversal, or post-order with -delete.
        let mut found: Vec<(String, usize)> = Vec::new();
        let mut work = vec![(root.clone(), 0usize)];
        while let Some((path, depth)) = work.pop() {
            if depth < max && cmd.fs().is_dir(&cmd.path(&path)) {
                let names = cmd.fs().list(&cmd.path(&path)).unwrap_or_default();
                let join = |n: &String| format!("{}/{n}", path.trim_end_matches('/'));
                work.extend(names.iter().rev().map(|n| (join(n), depth + 1)));
            }
            found.push((path, depth));
        }
        if deletes {
            found.reverse();
        }
        'paths: for (path, depth) in found {
            if depth < min {
                continue;
            }
            let full = cmd.path(&path);
            let Ok(s) = cmd.fs().lstat(&full) else { continue };
            let (mut yes, mut negate) = (true, false);
            for (i, t) in tests.iter().enumerate() {
                if matches!(t, Test::Or) {
                    if yes {
                        break;
                    }
                    yes = true;
                    continue;
                }
                if !yes {
                    continue;
                }
                if matches!(t, Test::Not) {
                    negate = !negate;
                    continue;
                }
                let age = |unit: i64| (now - s.mtime) / 1_000_000_000 / unit;
                let by = |sign: char, a: i64, b: i64| match sign {
                    '+' => a > b,
                    '-' => a < b,
                    _ => a == b,
                };
                let hit = match t {
                    Test::Name(p, lower) => {
                        let name = path.trim_end_matches('/').rsplit('/').next().unwrap_or(&path);
                        let name = if *lower { name.to_lowercase() } else { name.to_owned() };
                        pattern::matches(p, &name.chars().collect::<Vec<_>>())
                    }
                    Test::Path(p) => pattern::matches(p, &path.chars().collect::<Vec<_>>()),
                    Test::Type('l') => s.link,
                    Test::Type(c) => (*c == 'd') == s.dir && !s.link,
                    Test::MaxDepth | Test::Not | Test::Or => true,
                    Test::Size(n, sign, scale) => by(*sign, s.size.div_ceil(*scale) as i64, *n),
                    Test::Empty if s.dir => cmd.fs().list(&full).is_ok_and(|l| l.is_empty()),
                    Test::Empty => s.size == 0,
                    Test::Newer(than) => s.mtime > *than,
                    Test::Mtime(n, sign, unit) => by(*sign, age(*unit), *n),
                    Test::Print(end) => {
                        cmd.out(format!("{path}{end}")).await?;
                        true
                    }
                    Test::Delete => match cmd.fs().remove(&full) {
                        Ok(()) => true,
                        Err(e) => {
                            report_error(&cmd, &format!("cannot delete ‘{path}’: {e}")).await?;
                            status = 1;
                            false
                        }
                    },
                    Test::Exec(_, true) => {
                        together[i].push(path.clone());
                        true
                    }
                    Test::Exec(words, false) => {
                        let words: Vec<String> = words.iter().map(|w| w.replace("{}", &path)).collect();
                        exec(&cmd, &words).await? == 0
                    }
                    Test::Quit => break 'paths,
                };
                yes = hit != negate;
                negate = false;
            }
            if yes && !acts {
                cmd.out(format!("{path}\n")).await?;
            }
        }
    }
    for (t, paths) in tests.iter().zip(together) {
        if let Test::Exec(words, true) = t
            && !paths.is_empty()
        {
            let mut all = words[..words.len().saturating_sub(1)].to_vec();
            all.extend(paths);
            if exec(&cmd, &all).await? != 0 {
                status = 1;
            }
        }
    }
    Ok(status)
}

async fn exec(cmd: &Cmd, words: &[String]) -> Result<i32, Exit> {
    let Some((name, args)) = words.split_first() else { return Ok(1) };
    let io: Io = cmd.io.clone();
    Ok(cmd.run(name, args.to_vec(), &io).await)
}
