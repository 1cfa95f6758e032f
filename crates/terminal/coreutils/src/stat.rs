//! `stat`.

use crate::getopt::{Opt, OptError, opts};
use crate::report_error;
use shell::{Cmd, CommandResult, Stat};

fn permissions(s: &Stat) -> String {
    let mut out = String::from(if s.dir { "d" } else { "-" });
    for shift in [6, 3, 0] {
        for (bit, c) in [(4, 'r'), (2, 'w'), (1, 'x')] {
            out.push(if s.mode >> shift & bit != 0 { c } else { '-' });
        }
    }
    out
}

pub(crate) async fn stat(cmd: Cmd) -> CommandResult {
    let o = opts!(
        cmd,
        &[
            Opt::value('c', "format"),
            Opt::value('\0', "printf"),
            Opt::flag('L', "dereference"),
            Opt::flag('t', "terse"),
            Opt::flag('f', "file-system")
        ],
        1
    );
    if o.has('t') || o.has('f') {
        return cmd.fail(1, "not modelled here: stat -t, stat -f").await;
    }
    if o.operands.is_empty() {
        return OptError("missing operand".into()).report(&cmd, 1).await;
    }
    let mut status = 0;
    for f in &o.operands {
        let s = match cmd.fs().stat(&cmd.path(f)) {
            Ok(s) => s,
            Err(e) => {
                report_error(&cmd, &format!("cannot statx '{f}': {e}")).await?;
                status = 1;
                continue;
            }
        };
        let kind = match (s.dir, s.size) {
            (true, _) => "directory",
            (_, 0) => "regular empty file",
            _ => "regular file",
        };
        let time = shell::strftime::format("%Y-%m-%d %H:%M:%S.%N +0000", s.mtime);
        let format = match (o.get('c'), o.long("printf")) {
            (Some(f), _) => format!("{f}\n"),
            (None, Some(f)) => shell::printf::escapes(f),
            _ => {
                let blocks = s.size.div_ceil(4096) * 8;
                cmd.out(format!(
                    "  File: {f}\n  Size: {:<10}\tBlocks: {blocks:<10} IO Block: 4096   {kind}\nAccess: ({:04o}/{})  Uid: (    0/    root)   Gid: (    0/    root)\nAccess: {time}\nModify: {time}\nChange: {time}\n Birth: {time}\n",
                    s.size,
                    s.mode,
                    permissions(&s)
                ))
                .await?;
                continue;
            }
        };
        let mut out = String::new();
        let mut chars = format.chars();
        while let Some(c) = chars.next() {
            if c != '%' {
                out.push(c);
                continue;
            }
            match chars.next() {
                Some('n') => out += f,
                Some('s') => out += &s.size.to_string(),
                Some('a') => out += &format!("{:o}", s.mode),
                Some('A') => out += &permissions(&s),
                Some('F') => out += kind,
                Some('U' | 'G') => out += "root",
                Some('u' | 'g') => out += "0",
                Some('Y' | 'X' | 'Z') => out += &(s.mtime / 1_000_000_000).to_string(),
                Some('y' | 'x' | 'z') => out += &time,
                Some('%') => out.push('%'),
                Some(other) => {
                    out.push('?');
                    let _ = other;
                }
                None => out.push('%'),
            }
        }
        cmd.out(out).await?;
    }
    Ok(status)
}
