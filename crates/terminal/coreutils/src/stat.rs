//! `stat`, `du`, `realpath`, `readlink`, `mktemp`: files looked at and made.

use super::opts::{Opt, OptError, opts};
use super::{command, complain};
use crate::{Cmd, Commands, Ran, Stat};

pub(super) fn register(c: &mut Commands) {
    c.insert("stat", command!(stat));
    c.insert("du", command!(du));
    c.insert("realpath", command!(realpath));
    c.insert("readlink", command!(realpath));
    c.insert("mktemp", command!(mktemp));
}

fn permissions(s: &Stat) -> String {
    let mut out = String::from(if s.dir { "d" } else { "-" });
    for shift in [6, 3, 0] {
        for (bit, c) in [(4, 'r'), (2, 'w'), (1, 'x')] {
            out.push(if s.mode >> shift & bit != 0 { c } else { '-' });
        }
    }
    out
}

async fn stat(cmd: Cmd) -> Ran {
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
        return OptError("missing operand".into()).tell(&cmd, 1).await;
    }
    let mut status = 0;
    for f in &o.operands {
        let s = match cmd.fs().stat(&cmd.path(f)) {
            Ok(s) => s,
            Err(e) => {
                complain(&cmd, &format!("cannot statx '{f}': {e}")).await?;
                status = 1;
                continue;
            }
        };
        let kind = match (s.dir, s.size) {
            (true, _) => "directory",
            (_, 0) => "regular empty file",
            _ => "regular file",
        };
        let time = super::date::format("%Y-%m-%d %H:%M:%S.%N +0000", s.mtime, 0);
        let format = match (o.get('c'), o.long("printf")) {
            (Some(f), _) => format!("{f}\n"),
            (None, Some(f)) => super::escapes(f),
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

async fn du(cmd: Cmd) -> Ran {
    let o = opts!(
        cmd,
        &[
            Opt::flag('s', "summarize"),
            Opt::flag('h', "human-readable"),
            Opt::flag('a', "all"),
            Opt::flag('b', "bytes"),
            Opt::flag('k', ""),
            Opt::flag('c', "total"),
            Opt::value('d', "max-depth"),
        ],
        1
    );
    let roots = if o.operands.is_empty() { vec![".".to_owned()] } else { o.operands.clone() };
    let mut status = 0;
    let mut total = 0;
    let depth_limit =
        if o.has('s') { 0 } else { o.get('d').and_then(|d| d.parse().ok()).unwrap_or(usize::MAX) };
    let show = |bytes: u64| {
        if o.has('b') {
            bytes.to_string()
        } else if o.has('h') {
            let (mut n, mut unit) = (bytes as f64, 0);
            while n >= 1024.0 {
                n /= 1024.0;
                unit += 1;
            }
            let suffix = ["", "K", "M", "G", "T"].get(unit).copied().unwrap_or("P");
            if unit > 0 && n < 10.0 {
                format!("{:.1}{suffix}", (n * 10.0).ceil() / 10.0)
            } else {
                format!("{:.0}{suffix}", n.ceil())
            }
        } else {
            bytes.div_ceil(1024).to_string()
        }
    };
    for root in &roots {
        if let Err(e) = cmd.fs().stat(&cmd.path(root)) {
            complain(&cmd, &format!("cannot access '{root}': {e}")).await?;
            status = 1;
            continue;
        }
        // Every path with its own size; folders get the sum of what is below them.
        let mut all: Vec<(String, usize, u64, bool)> = Vec::new();
        let mut work = vec![(root.clone(), 0usize)];
        while let Some((path, depth)) = work.pop() {
            let Ok(s) = cmd.fs().stat(&cmd.path(&path)) else { continue };
            let own = if o.has('b') { s.size } else { s.size.div_ceil(4096) * 4096 };
            if s.dir {
                let names = cmd.fs().list(&cmd.path(&path)).unwrap_or_default();
                work.extend(names.iter().map(|n| (format!("{}/{n}", path.trim_end_matches('/')), depth + 1)));
            }
            all.push((path, depth, own, s.dir));
        }
        let mut sums: std::collections::BTreeMap<usize, u64> = Default::default();
        for (path, depth, own, dir) in all.iter().rev() {
            let below = if *dir { sums.remove(&(depth + 1)).unwrap_or(0) } else { 0 };
            let sum = own + below;
            *sums.entry(*depth).or_default() += sum;
            if *depth <= depth_limit && (*dir || *depth == 0 || o.has('a')) {
                cmd.out(format!("{}\t{path}\n", show(sum))).await?;
            }
            if *depth == 0 {
                total += sum;
            }
        }
    }
    if o.has('c') {
        cmd.out(format!("{}\ttotal\n", show(total))).await?;
    }
    Ok(status)
}

async fn realpath(cmd: Cmd) -> Ran {
    let o = opts!(
        cmd,
        &[
            Opt::flag('f', "canonicalize"),
            Opt::flag('m', "canonicalize-missing"),
            Opt::flag('e', "canonicalize-existing"),
            Opt::flag('s', "strip")
        ],
        1
    );
    if o.operands.is_empty() {
        return OptError("missing operand".into()).tell(&cmd, 1).await;
    }
    let mut status = 0;
    if cmd.name == "readlink" && o.given.is_empty() {
        for f in &o.operands {
            match cmd.fs().read_link(&cmd.path(f)) {
                Some(to) => cmd.io.stdout.line(&to).await?,
                None => status = 1,
            }
        }
        return Ok(status);
    }
    for f in &o.operands {
        let path = cmd.path(f);
        let parent = crate::Fs::resolve(&path, "..");
        if !o.has('m') && cmd.fs().stat(&path).is_err() && (o.has('e') || !cmd.fs().is_dir(&parent)) {
            if cmd.name != "readlink" {
                complain(&cmd, &format!("{f}: No such file or directory")).await?;
            }
            status = 1;
            continue;
        }
        cmd.io.stdout.line(&cmd.fs().real(&path)).await?;
    }
    Ok(status)
}

async fn mktemp(cmd: Cmd) -> Ran {
    let o = opts!(
        cmd,
        &[
            Opt::flag('d', "directory"),
            Opt::flag('u', "dry-run"),
            Opt::optional('p', "tmpdir"),
            Opt::flag('t', ""),
            Opt::flag('q', "quiet")
        ],
        1
    );
    let template = o.operands.first().cloned().unwrap_or("/tmp/tmp.XXXXXXXXXX".to_owned());
    let name = template.trim_end_matches('X');
    let n = template.len() - name.len();
    if n < 3 {
        return cmd.fail(1, &format!("too few X's in template ‘{template}’")).await;
    }
    let rng = cmd.sim().rng("mktemp");
    const LETTERS: &[u8] = b"abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789";
    let random: String =
        (0..n).map(|_| char::from(LETTERS[rng.below(LETTERS.len() as u64) as usize])).collect();
    let path = format!("{name}{random}");
    let full = cmd.path(&path);
    let made = match (o.has('u'), o.has('d')) {
        (true, _) => Ok(()),
        (_, true) => cmd.fs().mkdir(&full),
        _ => cmd.fs().write(&full, b""),
    };
    if let Err(e) = made {
        return cmd.fail(1, &format!("failed to create file via template ‘{template}’: {e}")).await;
    }
    if !o.has('d') && !o.has('u') {
        let _ = cmd.fs().set_mode(&full, 0o600); // just made
    }
    cmd.io.stdout.line(&path).await?;
    Ok(0)
}
