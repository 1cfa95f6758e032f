//! `basename`, `dirname`, `env`, `envsubst`, `yes`, `uname`, `which`: words in, words out.

use super::command;
use crate::{Cmd, Commands, Ran};

pub(super) fn register(c: &mut Commands) {
    c.insert("basename", command!(basename));
    c.insert("dirname", command!(dirname));
    c.insert("env", command!(env));
    c.insert("printenv", command!(env));
    c.insert("yes", command!(yes));
    c.insert("hostname", command!(hostname));
    c.insert("whoami", command!(whoami));
    c.insert("uname", command!(uname));
    c.insert("envsubst", command!(envsubst));
    c.insert("which", command!(which));
}

async fn basename(cmd: Cmd) -> Ran {
    let Some(path) = cmd.args.first() else {
        return cmd.fail(1, "missing operand\nTry 'basename --help' for more information.").await;
    };
    let trimmed = path.trim_end_matches('/');
    let mut name = trimmed.rsplit('/').next().unwrap_or_default();
    if let Some(suffix) = cmd.args.get(1)
        && name != suffix
    {
        name = name.strip_suffix(suffix.as_str()).unwrap_or(name);
    }
    cmd.io.stdout.line(if trimmed.is_empty() && !path.is_empty() { "/" } else { name }).await?;
    Ok(0)
}

async fn dirname(cmd: Cmd) -> Ran {
    let Some(path) = cmd.args.first() else {
        return cmd.fail(1, "missing operand\nTry 'dirname --help' for more information.").await;
    };
    let t = path.trim_end_matches('/');
    let dir = match t.rfind('/') {
        Some(0) => "/",
        Some(i) => &t[..i],
        None => ".",
    };
    cmd.io.stdout.line(dir).await?;
    Ok(0)
}

async fn env(cmd: Cmd) -> Ran {
    if cmd.name == "printenv"
        && let Some(n) = cmd.args.first()
    {
        return match cmd.env.get(n) {
            Some(v) => {
                cmd.io.stdout.line(v).await?;
                Ok(0)
            }
            None => Ok(1),
        };
    }
    let mut at = 0;
    while let Some(a) = cmd.args.get(at) {
        match a.as_str() {
            "-i" | "-" | "--ignore-environment" => {
                cmd.shell.state().vars.retain(|_, v| !v.exported);
            }
            "-u" => {
                at += 1;
                let name = cmd.args.get(at).cloned().unwrap_or_default();
                cmd.shell.state().vars.remove(&name);
            }
            a if a.starts_with('-') => return cmd.fail(125, &format!("not modelled here: env {a}")).await,
            a => match a.split_once('=') {
                Some((k, v)) => cmd.shell.export(k, v),
                None => break,
            },
        }
        at += 1;
    }
    if let Some((name, rest)) = cmd.args[at.min(cmd.args.len())..].split_first() {
        if !cmd.exists(name) {
            return cmd.fail(127, &format!("‘{name}’: No such file or directory")).await;
        }
        return Ok(cmd.run(name, rest.to_vec(), &cmd.io.clone()).await);
    }
    let all: String = cmd.shell.state().environment().iter().map(|(k, v)| format!("{k}={v}\n")).collect();
    cmd.out(all).await?;
    Ok(0)
}

async fn yes(cmd: Cmd) -> Ran {
    let word = if cmd.args.is_empty() { "y".to_owned() } else { cmd.args.join(" ") };
    let chunk = bytes::Bytes::from(format!("{word}\n").repeat(512));
    loop {
        cmd.out(chunk.clone()).await?;
        cmd.sim().sleep(crate::TURN).await;
    }
}

async fn hostname(cmd: Cmd) -> Ran {
    cmd.io.stdout.line("etcdscope").await?;
    Ok(0)
}

async fn whoami(cmd: Cmd) -> Ran {
    cmd.io.stdout.line("root").await?;
    Ok(0)
}

/// Letters of `uname` with what they print, in the order in which it prints them.
const SYSTEM: [(char, &str, &str); 8] = [
    ('s', "kernel-name", "Linux"),
    ('n', "nodename", "etcdscope"),
    ('r', "kernel-release", "6.1.0"),
    ('v', "kernel-version", "#1 SMP"),
    ('m', "machine", "x86_64"),
    ('p', "processor", "unknown"),
    ('i', "hardware-platform", "unknown"),
    ('o', "operating-system", "GNU/Linux"),
];

async fn uname(cmd: Cmd) -> Ran {
    let all = |a: &String| a == "--all" || (!a.starts_with("--") && a.contains('a'));
    let asked = |(letter, long, text): &(char, &str, &str)| {
        let named = |a: &String| match a.strip_prefix("--") {
            Some(name) => name == *long,
            None => a.contains(*letter),
        };
        let known = *text != "unknown";
        cmd.args.iter().any(named)
            || (known && cmd.args.iter().any(all))
            || (cmd.args.is_empty() && *letter == 's')
    };
    let words: Vec<&str> = SYSTEM.iter().filter(|s| asked(s)).map(|s| s.2).collect();
    cmd.io.stdout.line(&words.join(" ")).await?;
    Ok(0)
}

/// `envsubst [FORMAT]`: `$NAME` and `${NAME}` of standard input by their values; with a format, only those it names.
async fn envsubst(cmd: Cmd) -> Ran {
    let input = cmd.io.stdin.read_all().await;
    let text = String::from_utf8_lossy(&input).into_owned();
    let mut only = Vec::new();
    if let Some(format) = cmd.args.first() {
        variables(format, |name| {
            only.push(name.to_owned());
            None
        });
    }
    let out = variables(&text, |name| {
        let wanted = cmd.args.is_empty() || only.iter().any(|n| n == name);
        wanted.then(|| cmd.env.get(name).cloned().unwrap_or_default())
    });
    cmd.out(out).await?;
    Ok(0)
}

/// Puts what `value` gives in the place of each variable; `None` leaves it as it was written.
fn variables(text: &str, mut value: impl FnMut(&str) -> Option<String>) -> String {
    let mut out = String::new();
    let mut rest = text;
    while let Some(at) = rest.find('$') {
        out.push_str(&rest[..at]);
        rest = &rest[at..];
        let braced = rest.starts_with("${");
        let from = if braced { 2 } else { 1 };
        let word = |c: char| c.is_ascii_alphanumeric() || c == '_';
        let length = rest[from..].find(|c| !word(c)).unwrap_or(rest.len() - from);
        let name = &rest[from..from + length];
        let closed = !braced || rest[from + length..].starts_with('}');
        if name.is_empty() || name.starts_with(|c: char| c.is_ascii_digit()) || !closed {
            out.push('$');
            rest = &rest[1..];
            continue;
        }
        let end = from + length + usize::from(braced);
        match value(name) {
            Some(v) => out.push_str(&v),
            None => out.push_str(&rest[..end]),
        }
        rest = &rest[end..];
    }
    out + rest
}

async fn which(cmd: Cmd) -> Ran {
    let mut status = 0;
    for a in &cmd.args {
        if cmd.shell.world.commands.contains_key(a.as_str()) {
            cmd.io.stdout.line(&crate::exec::program(a)).await?;
        } else {
            status = 1;
        }
    }
    Ok(status)
}
