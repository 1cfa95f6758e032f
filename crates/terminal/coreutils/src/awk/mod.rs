//! `awk`: patterns and actions over records, following Debian's mawk.
//!
//! ```text
//!   text ─ lex ─ compile ─▶ instructions ─ Machine ─▶ output
//! ```
//! Strings are bytes, as in mawk. Not modelled here: gawk's own functions, `getline` from a coprocess, `-W` options.

mod bytecode;
mod compile;
mod lex;
mod run;
mod value;

use run::{Machine, Stop};
use shell::{Cmd, CommandResult};

pub(crate) async fn awk(cmd: Cmd) -> CommandResult {
    let mut program: Option<String> = None;
    let mut assigns: Vec<(String, String)> = Vec::new();
    let mut rest = Vec::new();
    let mut it = cmd.args.iter();
    while let Some(a) = it.next() {
        let value = |it: &mut core::slice::Iter<'_, String>, at: usize| -> Option<String> {
            if a.len() > at { Some(a[at..].to_owned()) } else { it.next().cloned() }
        };
        match a.as_bytes() {
            b"--" => {
                rest.extend(it.cloned());
                break;
            }
            [b'-', b'F', ..] => {
                let Some(v) = value(&mut it, 2) else {
                    return usage(&cmd, "option requires an argument -- F").await;
                };
                assigns.push(("FS".to_owned(), if v == "t" { "\t".to_owned() } else { v }));
            }
            [b'-', b'v', ..] => {
                let Some(v) = value(&mut it, 2) else {
                    return usage(&cmd, "option requires an argument -- v").await;
                };
                let Some((k, v)) = v.split_once('=') else {
                    return usage(&cmd, &format!("improper assignment: -v {v}")).await;
                };
                assigns.push((k.to_owned(), v.to_owned()));
            }
            [b'-', b'f', ..] => {
                let Some(f) = value(&mut it, 2) else {
                    return usage(&cmd, "option requires an argument -- f").await;
                };
                match cmd.read_file(&f).await {
                    Ok(d) => {
                        let p = program.get_or_insert_default();
                        p.push_str(&String::from_utf8_lossy(&d));
                        p.push('\n');
                    }
                    Err(e) => {
                        let why = e.split_once(": ").map_or(e.as_str(), |p| p.1);
                        cmd.err(format!("awk: cannot open {f} ({why})\n")).await?;
                        return Ok(2);
                    }
                }
            }
            [b'-', _, ..] if program.is_none() && rest.is_empty() => {
                cmd.err(format!("awk: not an option: {a}\n")).await?;
                return Ok(2);
            }
            _ => {
                rest.push(a.clone());
                rest.extend(it.cloned());
                break;
            }
        }
    }
    let program = match program {
        Some(p) => p,
        None if rest.is_empty() => {
            cmd.err("Usage: mawk [Options] [Program] [file ...]\n").await?;
            return Ok(2);
        }
        None => rest.remove(0),
    };
    let compiled = match compile::compile(&program) {
        Ok(p) => p,
        Err(e) => {
            cmd.err(format!("awk: {e}\n")).await?;
            return Ok(2);
        }
    };
    let mut m = Machine::new(&cmd, &compiled, rest);
    for (k, v) in &assigns {
        m.assign(k, v);
    }
    match m.run().await {
        Ok(status) => Ok(status),
        Err(Stop::Broken(e)) => Err(e),
        Err(Stop::Error(e)) => {
            m.finish().await?;
            cmd.err(format!("awk: {e}\n")).await?;
            Ok(2)
        }
    }
}

async fn usage(cmd: &Cmd, text: &str) -> CommandResult {
    cmd.err(format!("awk: {text}\n")).await?;
    Ok(2)
}
