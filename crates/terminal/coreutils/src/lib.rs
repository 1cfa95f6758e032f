//! The tools people pipe things through, with GNU's flags and messages for what is commonly used.

mod archive;
mod awk;
mod bc;
mod bytes_tools;
pub(crate) mod cformat;
mod clock;
mod columns;
pub(crate) mod curl;
mod curlrc;
mod cut;
pub(crate) mod date;
mod dd;
mod diff;
mod digest;
mod expr;
mod files;
mod find;
mod grep;
mod jq;
mod ls;
mod machine;
pub(crate) mod openssl;
pub(crate) mod opts;
mod places;
mod print;
mod python;
mod run;
mod sed;
mod sort;
mod split;
mod text;
mod wget;
mod when;
mod words;
mod zone;

use crate::{Cmd, Commands, Exit, FsError, Input, Ran};
pub(crate) use print::{echo, escapes, printf, timed};

/// Wraps an async function as a [`crate::CommandFn`].
macro_rules! command {
    ($f:path) => {
        |cmd| Box::pin($f(cmd))
    };
}
pub(crate) use command;

/// Every tool.
pub fn commands() -> Commands {
    let mut c = Commands::new();
    for register in [
        words::register,
        archive::register,
        text::register,
        grep::register,
        awk::register,
        bc::register,
        wget::register,
        bytes_tools::register,
        columns::register,
        diff::register,
        expr::register,
        print::register,
        python::register,
        machine::register,
        places::register,
        clock::register,
        curl::register,
        date::register,
        dd::register,
        digest::register,
        files::register,
        find::register,
        jq::register,
        ls::register,
        openssl::register,
        run::register,
        sed::register,
        sort::register,
        split::register,
        cut::register,
    ] {
        register(&mut c);
    }
    c.insert("help", command!(help));
    c.insert("clear", command!(clear));
    c
}

async fn help(cmd: Cmd) -> Ran {
    let names: Vec<&str> = cmd.shell.world.commands.keys().copied().chain(crate::builtins::NAMES).collect();
    let mut names: Vec<&str> =
        names.into_iter().filter(|n| n.starts_with(|c: char| c.is_ascii_alphabetic())).collect();
    names.sort_unstable();
    names.dedup();
    let mut line = String::new();
    for n in names {
        if line.len() + n.len() > 76 {
            cmd.io.stdout.line(line.trim_end()).await?;
            line.clear();
        }
        line += n;
        line.push(' ');
    }
    cmd.io.stdout.line(line.trim_end()).await?;
    Ok(0)
}

async fn clear(cmd: Cmd) -> Ran {
    cmd.host().clear();
    Ok(0)
}

/// Flags of one letter, some with a value, in GNU's manner: `-abc`, `-n 3`, `-n3`, `--`, operands anywhere.
pub(crate) struct Options {
    /// Flag and value, in the order given.
    pub(crate) set: Vec<(char, String)>,
    /// What is left.
    pub(crate) operands: Vec<String>,
}

impl Options {
    /// `with_value` lists the flags that take one; `long` maps long flags (`--name` or `--name=`) to letters.
    pub(crate) async fn parse(
        cmd: &Cmd,
        flags: &str,
        with_value: &str,
        long: &[(&str, char)],
    ) -> Result<Options, Ran> {
        let mut o = Options { set: Vec::new(), operands: Vec::new() };
        let mut it = cmd.args.iter();
        let fail = async |text: String, hint: bool| -> Ran {
            cmd.err(format!("{}: {text}\n", cmd.name)).await?;
            if hint {
                cmd.err(format!("Try '{} --help' for more information.\n", cmd.name)).await?;
            }
            Ok(if cmd.name == "grep" || cmd.name == "ls" || cmd.name == "sort" { 2 } else { 1 })
        };
        while let Some(a) = it.next() {
            if a == "--" {
                o.operands.extend(it.cloned());
                break;
            }
            if let Some(name) = a.strip_prefix("--") {
                let (name, value) =
                    name.split_once('=').map_or((name, None), |(n, v)| (n, Some(v.to_owned())));
                let Some((_, c)) = long.iter().find(|(n, _)| *n == name) else {
                    return Err(fail(format!("unrecognized option '{a}'"), true).await);
                };
                let value =
                    if with_value.contains(*c) && value.is_none() { it.next().cloned() } else { value };
                o.set.push((*c, value.unwrap_or_default()));
                continue;
            }
            if a.len() < 2 || !a.starts_with('-') {
                o.operands.push(a.clone());
                continue;
            }
            let chars: Vec<char> = a[1..].chars().collect();
            let mut i = 0;
            while i < chars.len() {
                let c = chars[i];
                i += 1;
                if with_value.contains(c) {
                    let rest: String = chars[i..].iter().collect();
                    let value = if rest.is_empty() { it.next().cloned() } else { Some(rest) };
                    let Some(v) = value else {
                        return Err(fail(format!("option requires an argument -- '{c}'"), true).await);
                    };
                    o.set.push((c, v));
                    break;
                }
                if c.is_ascii_digit() && flags.contains('#') {
                    let rest: String = chars[i - 1..].iter().collect();
                    o.set.push(('#', rest));
                    break;
                }
                if !flags.contains(c) {
                    return Err(fail(format!("invalid option -- '{c}'"), true).await);
                }
                o.set.push((c, String::new()));
            }
        }
        Ok(o)
    }

    pub(crate) fn has(&self, c: char) -> bool {
        self.set.iter().any(|s| s.0 == c)
    }

    pub(crate) fn value(&self, c: char) -> Option<&str> {
        self.set.iter().rev().find(|s| s.0 == c).map(|s| s.1.as_str())
    }
}

/// `match Options::parse` that ends the command when it failed.
macro_rules! options {
    ($cmd:expr, $flags:expr, $values:expr, $long:expr) => {
        match $crate::tools::Options::parse(&$cmd, $flags, $values, $long).await {
            Ok(o) => o,
            Err(r) => return r,
        }
    };
}
pub(crate) use options;

/// Opens a file to read; `-` is standard input.
pub(crate) fn open(cmd: &Cmd, file: &str) -> Result<Input, FsError> {
    if file == "-" {
        return Ok(cmd.io.stdin.clone());
    }
    let path = cmd.path(file);
    match Input::device(cmd.sim(), &path) {
        Some(device) => Ok(device),
        None if ["/dev/stdin", "/dev/fd/0"].contains(&path.as_str()) => Ok(cmd.io.stdin.clone()),
        None => cmd.fs().read(&path).map(Input::data),
    }
}

/// Opens a file, or says why not: `NAME: PREFIXFILE: REASON`, where `{}` in the prefix is the file.
pub(crate) async fn open_or_complain(cmd: &Cmd, file: &str, prefix: &str) -> Result<Option<Input>, Exit> {
    match open(cmd, file) {
        Ok(input) => Ok(Some(input)),
        Err(error) => {
            let text = match (prefix.strip_suffix(": "), error) {
                (Some(p), FsError::NotFound) => format!("{}: {error}", p.replace("{}", file)),
                _ => format!("{file}: {error}"),
            };
            complain(cmd, &text).await?;
            Ok(None)
        }
    }
}

/// Writes `NAME: TEXT` to standard error.
pub(crate) async fn complain(cmd: &Cmd, text: &str) -> Result<(), Exit> {
    cmd.err(format!("{}: {text}\n", cmd.name)).await
}
