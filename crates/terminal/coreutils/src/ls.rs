//! `ls`.

use crate::getopt::{Opt, opts};
use crate::report_error;
use shell::{Cmd, CommandResult, Exit, Fs, Stat, strftime};

const OPTIONS: &[Opt] = &[
    Opt::flag('l', "long"),
    Opt::flag('a', "all"),
    Opt::flag('A', "almost-all"),
    Opt::flag('1', ""),
    Opt::flag('R', "recursive"),
    Opt::flag('h', "human-readable"),
    Opt::flag('d', "directory"),
    Opt::flag('r', "reverse"),
    Opt::flag('t', ""),
    Opt::flag('S', ""),
    Opt::flag('F', "classify"),
    Opt::flag('p', ""),
    Opt::flag('n', "numeric-uid-gid"),
    Opt::flag('g', ""),
    Opt::flag('o', ""),
    Opt::flag('i', "inode"),
    Opt::flag('C', ""),
    Opt::flag('U', ""),
    Opt::optional('\0', "color"),
    Opt::value('\0', "time-style"),
    Opt::flag('\0', "full-time"),
];

struct ListOptions {
    long: bool,
    human: bool,
    classify: bool,
    slash: bool,
    all: bool,
    almost: bool,
    reverse: bool,
    by_time: bool,
    by_size: bool,
    full_time: bool,
    iso: bool,
    numeric: bool,
    now: i64,
    cwd: String,
}

/// `4.0K`, `1.5M`: a size as `-h` shows it.
fn human(size: u64) -> String {
    if size < 1024 {
        return size.to_string();
    }
    let (mut unit, mut scale) = (0, 1024u64);
    while unit < 5 && size / scale >= 1024 {
        unit += 1;
        scale *= 1024;
    }
    let tenths = (u128::from(size) * 10).div_ceil(u128::from(scale));
    let letter = ['K', 'M', 'G', 'T', 'P', 'E'][unit];
    if tenths < 100 {
        format!("{}.{}{letter}", tenths / 10, tenths % 10)
    } else {
        format!("{}{letter}", tenths.div_ceil(10))
    }
}

fn permissions(s: &Stat) -> String {
    let mut out = String::from(if s.link {
        "l"
    } else if s.dir {
        "d"
    } else {
        "-"
    });
    for i in (0..9).rev() {
        out.push(if s.mode >> i & 1 == 1 { ['x', 'w', 'r'][i % 3] } else { '-' });
    }
    out
}

impl ListOptions {
    fn sort(&self, entries: &mut [(String, Stat)]) {
        entries.sort_by(|a, b| {
            let by = if self.by_time {
                b.1.mtime.cmp(&a.1.mtime)
            } else if self.by_size {
                b.1.size.cmp(&a.1.size)
            } else {
                core::cmp::Ordering::Equal
            };
            by.then_with(|| a.0.cmp(&b.0))
        });
        if self.reverse {
            entries.reverse();
        }
    }

    fn time(&self, mtime: i64) -> String {
        if self.full_time {
            return strftime::format("%Y-%m-%d %H:%M:%S.%N %z", mtime);
        }
        if self.iso {
            return strftime::format("%Y-%m-%d %H:%M", mtime);
        }
        // half a Gregorian year
        let recent = self.now - mtime < 15_778_476 * 1_000_000_000 && mtime <= self.now;
        strftime::format(if recent { "%b %e %H:%M" } else { "%b %e  %Y" }, mtime)
    }

    fn render(&self, fs: &Fs, entries: &[(String, Stat)], dir: Option<&str>) -> String {
        let mut out = String::new();
        let name = |name: &str, s: &Stat| {
            if s.link && self.long {
                let to = fs.read_link(&Fs::resolve(dir.unwrap_or(&self.cwd), name)).unwrap_or_default();
                return format!("{name} -> {to}");
            }
            let mark = if s.dir && (self.classify || self.slash) {
                "/"
            } else if self.classify && s.mode & 0o111 != 0 {
                "*"
            } else {
                ""
            };
            format!("{name}{mark}")
        };
        if !self.long {
            for (n, s) in entries {
                out.push_str(&name(n, s));
                out.push('\n');
            }
            return out;
        }
        let size = |s: &Stat| if self.human { human(s.size) } else { s.size.to_string() };
        let links = |n: &str, s: &Stat| match dir {
            _ if !s.dir => 1,
            Some(d) => 2 + sub_directories(fs, &Fs::resolve(d, n)),
            None => 2 + sub_directories(fs, n),
        };
        let width = entries.iter().map(|(_, s)| size(s).len()).max().unwrap_or(0);
        let link_width = entries.iter().map(|(n, s)| links(n, s).to_string().len()).max().unwrap_or(0);
        let who = if self.numeric { "0 0" } else { "root root" };
        for (n, s) in entries {
            out.push_str(&format!(
                "{} {:>link_width$} {who} {:>width$} {} {}\n",
                permissions(s),
                links(n, s),
                size(s),
                self.time(s.mtime),
                name(n, s)
            ));
        }
        out
    }
}

fn sub_directories(fs: &Fs, path: &str) -> usize {
    let names = fs.list(path).unwrap_or_default();
    names.iter().filter(|n| fs.is_dir(&Fs::resolve(path, n))).count()
}

async fn show_dir(
    cmd: &Cmd,
    look: &ListOptions,
    shown: &str,
    top: bool,
    recursive: bool,
) -> Result<(), Exit> {
    let mut todo = vec![shown.to_owned()];
    let mut first = !top;
    while let Some(shown) = todo.pop() {
        let path = cmd.path(&shown);
        let fs = cmd.fs();
        let mut entries: Vec<(String, Stat)> = Vec::new();
        if look.all {
            for name in [".", ".."] {
                entries.extend(fs.stat(&Fs::resolve(&path, name)).ok().map(|s| (name.to_owned(), s)));
            }
        }
        for name in fs.list(&path).unwrap_or_default() {
            if (look.all || look.almost || !name.starts_with('.'))
                && let Ok(s) = fs.lstat(&Fs::resolve(&path, &name))
            {
                entries.push((name, s));
            }
        }
        look.sort(&mut entries);
        let mut out = String::new();
        if recursive {
            if first {
                out.push('\n');
            }
            out.push_str(&format!("{shown}:\n"));
            let below = entries.iter().filter(|(n, s)| s.dir && n != "." && n != "..");
            let below: Vec<String> =
                below.map(|(n, _)| format!("{}/{n}", shown.trim_end_matches('/'))).collect();
            todo.extend(below.into_iter().rev());
        }
        first = true;
        if look.long {
            let blocks: u64 =
                entries.iter().map(|(_, s)| if s.dir { 4 } else { s.size.div_ceil(4096) * 4 }).sum();
            let total = if look.human { human(blocks * 1024) } else { blocks.to_string() };
            out.push_str(&format!("total {total}\n"));
        }
        out.push_str(&look.render(fs, &entries, Some(&path)));
        cmd.out(out).await?;
    }
    Ok(())
}

pub(crate) async fn ls(cmd: Cmd) -> CommandResult {
    let o = opts!(cmd, OPTIONS, 2);
    let look = ListOptions {
        long: o.has('l') || o.has('n') || o.has('g') || o.has('o') || o.has_long("full-time"),
        human: o.has('h'),
        classify: o.has('F'),
        slash: o.has('p'),
        all: o.has('a'),
        almost: o.has('A'),
        reverse: o.has('r'),
        by_time: o.has('t'),
        by_size: o.has('S'),
        full_time: o.has_long("full-time"),
        iso: o.long("time-style") == Some("long-iso"),
        numeric: o.has('n'),
        now: cmd.sim().unix_nanos(),
        cwd: cmd.cwd.clone(),
    };
    let mut status = 0;
    let targets = if o.operands.is_empty() { vec![".".to_owned()] } else { o.operands.clone() };
    let (mut files, mut dirs) = (Vec::new(), Vec::new());
    for target in &targets {
        let path = cmd.path(target);
        // Show the link itself unless its directory's contents are requested.
        let itself = cmd.fs().lstat(&path).ok().filter(|s| s.link && (look.long || !cmd.fs().is_dir(&path)));
        match itself.map_or_else(|| cmd.fs().stat(&path), Ok) {
            Err(error) => {
                report_error(&cmd, &format!("cannot access '{target}': {error}")).await?;
                status = 2;
            }
            Ok(s) if !s.dir && target.ends_with('/') => {
                report_error(&cmd, &format!("cannot access '{target}': Not a directory")).await?;
                status = 2;
            }
            Ok(s) if s.dir && !o.has('d') => dirs.push((target.clone(), s)),
            Ok(s) => files.push((target.clone(), s)),
        }
    }
    look.sort(&mut files);
    look.sort(&mut dirs);
    if !files.is_empty() {
        cmd.out(look.render(cmd.fs(), &files, None)).await?;
    }
    let mut any = !files.is_empty();
    let titles = targets.len() > 1 && !o.has('R');
    for (dir, _) in &dirs {
        if titles {
            cmd.out(format!("{}{dir}:\n", if any { "\n" } else { "" })).await?;
        }
        show_dir(&cmd, &look, dir, !any, o.has('R')).await?;
        any = true;
    }
    Ok(status)
}
