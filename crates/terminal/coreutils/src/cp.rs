//! `cp`, `mv`, `ln`, `rm`, `mkdir`, `rmdir`, `touch`, `chmod`.

use super::opts::{Opt, OptError, opts};
use super::zone::Zone;
use super::{command, complain, when};
use crate::{Cmd, Commands, Fs, FsError, Ran};

pub(super) fn register(c: &mut Commands) {
    c.insert("cp", command!(cp));
    c.insert("mv", command!(mv));
    c.insert("ln", command!(ln));
    c.insert("rm", command!(rm));
    c.insert("mkdir", command!(mkdir));
    c.insert("rmdir", command!(rmdir));
    c.insert("touch", command!(touch));
    c.insert("chmod", command!(chmod));
}

pub(super) fn base(path: &str) -> &str {
    path.trim_end_matches('/').rsplit('/').next().unwrap_or("")
}

const CP: &[Opt] = &[
    Opt::flag('r', "recursive"),
    Opt::flag('R', ""),
    Opt::flag('a', "archive"),
    Opt::flag('f', "force"),
    Opt::flag('p', "preserve"),
    Opt::flag('n', "no-clobber"),
    Opt::flag('v', "verbose"),
    Opt::flag('i', "interactive"),
    Opt::value('t', "target-directory"),
    Opt::flag('T', "no-target-directory"),
];

/// Sources and the target of `cp` and `mv`, or the message about what is missing.
fn split_operands(operands: &[String], into: Option<&str>) -> Result<(Vec<String>, String), OptError> {
    if let Some(dir) = into {
        return Ok((operands.to_vec(), dir.to_owned()));
    }
    match operands {
        [] => Err(OptError("missing file operand".into())),
        [only] => Err(OptError(format!("missing destination file operand after '{only}'"))),
        [sources @ .., target] => Ok((sources.to_vec(), target.clone())),
    }
}

fn copy_tree(fs: &Fs, from: &str, to: &str) -> Result<(), (String, FsError)> {
    let mut todo = vec![(from.to_owned(), to.to_owned())];
    while let Some((from, to)) = todo.pop() {
        if fs.is_dir(&from) {
            if !fs.is_dir(&to) {
                fs.mkdir(&to).map_err(|e| (to.clone(), e))?;
            }
            for name in fs.list(&from).map_err(|e| (from.clone(), e))? {
                todo.push((
                    format!("{}/{name}", from.trim_end_matches('/')),
                    format!("{}/{name}", to.trim_end_matches('/')),
                ));
            }
        } else {
            let data = fs.read(&from).map_err(|e| (from.clone(), e))?;
            fs.write(&to, &data).map_err(|e| (to.clone(), e))?;
            if let Ok(stat) = fs.stat(&from) {
                let _ = fs.set_mode(&to, stat.mode); // made just now
            }
        }
    }
    Ok(())
}

async fn cp(cmd: Cmd) -> Ran {
    let o = opts!(cmd, CP, 1);
    let (sources, target) = match split_operands(&o.operands, o.get('t')) {
        Ok(pair) => pair,
        Err(error) => return error.tell(&cmd, 1).await,
    };
    let recursive = o.has('r') || o.has('R') || o.has('a');
    let fs = cmd.fs().clone();
    let target_path = cmd.path(&target);
    let into = fs.is_dir(&target_path) && !o.has('T');
    if sources.len() > 1 && !into {
        return cmd.fail(1, &format!("target '{target}': {}", not_a_directory(&fs, &target_path))).await;
    }
    let mut status = 0;
    for source in &sources {
        let from = cmd.path(source);
        let (to, shown) = if into {
            (
                Fs::resolve(&target_path, base(&from)),
                format!("{}/{}", target.trim_end_matches('/'), base(&from)),
            )
        } else {
            (target_path.clone(), target.clone())
        };
        let problem = match fs.stat(&from) {
            Err(error) => Some(format!("cannot stat '{source}': {error}")),
            Ok(s) if s.dir && !recursive => Some(format!("-r not specified; omitting directory '{source}'")),
            Ok(_) if from == to => Some(format!("'{source}' and '{shown}' are the same file")),
            Ok(s) if s.dir && (to.clone() + "/").starts_with(&(from.clone() + "/")) => {
                Some(format!("cannot copy a directory, '{source}', into itself, '{shown}'"))
            }
            Ok(s) if s.dir && fs.stat(&to).is_ok_and(|t| !t.dir) => {
                Some(format!("cannot overwrite non-directory '{shown}' with directory '{source}'"))
            }
            Ok(s) if !s.dir && fs.is_dir(&to) => {
                Some(format!("cannot overwrite directory '{shown}' with non-directory '{source}'"))
            }
            Ok(_) if o.has('n') && fs.stat(&to).is_ok() => continue,
            Ok(s) if !s.dir && target.ends_with('/') && !into => {
                Some(format!("cannot create regular file '{shown}': Not a directory"))
            }
            Ok(_) => match copy_tree(&fs, &from, &to) {
                Ok(()) => None,
                Err((_, error)) => Some(format!("cannot create regular file '{shown}': {error}")),
            },
        };
        if let Some(text) = problem {
            complain(&cmd, &text).await?;
            status = 1;
        } else if o.has('v') {
            cmd.out(format!("'{source}' -> '{shown}'\n")).await?;
        }
    }
    Ok(status)
}

fn not_a_directory(fs: &Fs, path: &str) -> FsError {
    match fs.stat(path) {
        Ok(_) => FsError::NotDirectory,
        Err(error) => error,
    }
}

async fn mv(cmd: Cmd) -> Ran {
    let o = opts!(cmd, CP, 1);
    let (sources, target) = match split_operands(&o.operands, o.get('t')) {
        Ok(pair) => pair,
        Err(error) => return error.tell(&cmd, 1).await,
    };
    let fs = cmd.fs().clone();
    let target_path = cmd.path(&target);
    let into = fs.is_dir(&target_path) && !o.has('T');
    if sources.len() > 1 && !into {
        return cmd.fail(1, &format!("target '{target}': {}", not_a_directory(&fs, &target_path))).await;
    }
    let mut status = 0;
    for source in &sources {
        let from = cmd.path(source);
        let (to, shown) = if into {
            (
                Fs::resolve(&target_path, base(&from)),
                format!("{}/{}", target.trim_end_matches('/'), base(&from)),
            )
        } else {
            (target_path.clone(), target.clone())
        };
        let problem = match fs.stat(&from) {
            Err(error) => Some(format!("cannot stat '{source}': {error}")),
            Ok(_) if from == to => Some(format!("'{source}' and '{shown}' are the same file")),
            Ok(_) if (to.clone() + "/").starts_with(&(from.clone() + "/")) => {
                Some(format!("cannot move '{source}' to a subdirectory of itself, '{shown}'"))
            }
            Ok(s) if s.dir && fs.stat(&to).is_ok_and(|t| !t.dir) => {
                Some(format!("cannot overwrite non-directory '{shown}' with directory '{source}'"))
            }
            Ok(s) if !s.dir && fs.is_dir(&to) => {
                Some(format!("cannot overwrite directory '{shown}' with non-directory '{source}'"))
            }
            Ok(_) if o.has('n') && fs.stat(&to).is_ok() => continue,
            Ok(_) => {
                if fs.is_dir(&to) && fs.list(&to).is_ok_and(|l| l.is_empty()) {
                    let _ = fs.remove(&to); // an empty directory gives way
                }
                fs.rename(&from, &to)
                    .err()
                    .map(|error| format!("cannot move '{source}' to '{shown}': {error}"))
            }
        };
        if let Some(text) = problem {
            complain(&cmd, &text).await?;
            status = 1;
        } else if o.has('v') {
            cmd.out(format!("renamed '{source}' -> '{shown}'\n")).await?;
        }
    }
    Ok(status)
}

const LN: &[Opt] = &[
    Opt::flag('s', "symbolic"),
    Opt::flag('f', "force"),
    Opt::flag('n', "no-dereference"),
    Opt::flag('v', "verbose"),
];

async fn ln(cmd: Cmd) -> Ran {
    let o = opts!(cmd, LN, 1);
    let (targets, place) = match o.operands.as_slice() {
        [] => return OptError("missing file operand".into()).tell(&cmd, 1).await,
        [only] => (vec![only.clone()], ".".to_owned()),
        [targets @ .., place] => (targets.to_vec(), place.clone()),
    };
    let (fs, what) = (cmd.fs().clone(), if o.has('s') { "symbolic" } else { "hard" });
    let into = fs.is_dir(&cmd.path(&place)) && !(o.has('n') && fs.read_link(&cmd.path(&place)).is_some());
    let mut status = 0;
    for target in &targets {
        let shown =
            if into { format!("{}/{}", place.trim_end_matches('/'), base(target)) } else { place.clone() };
        let path = cmd.path(&shown);
        if o.has('f') && !fs.is_dir(&path) {
            let _ = fs.remove(&path); // it may not be there
        }
        let made = match fs.stat(&cmd.path(target)) {
            _ if o.has('s') => fs.link(target, &path),
            Err(error) => {
                complain(&cmd, &format!("failed to access '{target}': {error}")).await?;
                status = 1;
                continue;
            }
            Ok(s) if s.dir => {
                complain(&cmd, &format!("{target}: hard link not allowed for directory")).await?;
                status = 1;
                continue;
            }
            Ok(_) => fs.share(&cmd.path(target), &path),
        };
        if let Err(error) = made {
            complain(&cmd, &format!("failed to create {what} link '{shown}': {error}")).await?;
            status = 1;
        } else if o.has('v') {
            cmd.out(format!("'{shown}' {} '{target}'\n", if o.has('s') { "->" } else { "=>" })).await?;
        }
    }
    Ok(status)
}

const RM: &[Opt] = &[
    Opt::flag('r', "recursive"),
    Opt::flag('R', ""),
    Opt::flag('f', "force"),
    Opt::flag('d', "dir"),
    Opt::flag('v', "verbose"),
    Opt::flag('i', "interactive"),
];

async fn rm(cmd: Cmd) -> Ran {
    let o = opts!(cmd, RM, 1);
    if o.operands.is_empty() {
        return if o.has('f') { Ok(0) } else { OptError("missing operand".into()).tell(&cmd, 1).await };
    }
    let recursive = o.has('r') || o.has('R');
    let fs = cmd.fs().clone();
    let mut status = 0;
    for file in &o.operands {
        let path = cmd.path(file);
        if matches!(base(file), "." | "..") {
            complain(&cmd, &format!("refusing to remove '.' or '..' directory: skipping '{file}'")).await?;
            status = 1;
            continue;
        }
        if path == "/" && recursive {
            complain(&cmd, "it is dangerous to operate recursively on '/'").await?;
            complain(&cmd, "use --no-preserve-root to override this failsafe").await?;
            status = 1;
            continue;
        }
        let result = match fs.stat(&path) {
            _ if fs.read_link(&path).is_some() => fs.remove(&path),
            Err(FsError::NotFound) if o.has('f') => continue,
            Err(error) => Err(error),
            Ok(s) if s.dir && recursive => fs.remove_all(&path),
            Ok(s) if s.dir && o.has('d') => match fs.list(&path) {
                Ok(names) if !names.is_empty() => Err(FsError::NotEmpty),
                _ => fs.remove(&path),
            },
            Ok(s) if s.dir => Err(FsError::IsDirectory),
            Ok(_) if path.starts_with("/dev/") => Err(FsError::Denied),
            Ok(_) => fs.remove(&path),
        };
        match result {
            Ok(()) if o.has('v') => cmd.out(format!("removed '{file}'\n")).await?,
            Ok(()) => {}
            Err(error) => {
                complain(&cmd, &format!("cannot remove '{file}': {error}")).await?;
                status = 1;
            }
        }
    }
    Ok(status)
}

const MKDIR: &[Opt] = &[Opt::flag('p', "parents"), Opt::flag('v', "verbose"), Opt::value('m', "mode")];

async fn mkdir(cmd: Cmd) -> Ran {
    let o = opts!(cmd, MKDIR, 1);
    if o.operands.is_empty() {
        return OptError("missing operand".into()).tell(&cmd, 1).await;
    }
    let mut status = 0;
    for dir in &o.operands {
        let path = cmd.path(dir);
        let made = if o.has('p') { cmd.fs().mkdir_all(&path) } else { cmd.fs().mkdir(&path) };
        match made {
            Ok(()) if o.has('v') => cmd.out(format!("mkdir: created directory '{dir}'\n")).await?,
            Ok(()) => {}
            Err(error) => {
                complain(&cmd, &format!("cannot create directory ‘{dir}’: {error}")).await?;
                status = 1;
            }
        }
    }
    Ok(status)
}

async fn rmdir(cmd: Cmd) -> Ran {
    let o = opts!(cmd, &[Opt::flag('p', "parents"), Opt::flag('v', "verbose")], 1);
    if o.operands.is_empty() {
        return OptError("missing operand".into()).tell(&cmd, 1).await;
    }
    let mut status = 0;
    for dir in &o.operands {
        let mut shown = dir.trim_end_matches('/').to_owned();
        loop {
            if let Err(error) = remove_dir(cmd.fs(), &cmd.path(&shown)) {
                complain(&cmd, &format!("failed to remove '{shown}': {error}")).await?;
                status = 1;
                break;
            }
            match shown.rfind('/') {
                Some(at) if o.has('p') && at > 0 => shown.truncate(at),
                _ => break,
            }
        }
    }
    Ok(status)
}

fn remove_dir(fs: &Fs, path: &str) -> Result<(), FsError> {
    if !fs.stat(path)?.dir {
        return Err(FsError::NotDirectory);
    }
    if !fs.list(path)?.is_empty() {
        return Err(FsError::NotEmpty);
    }
    fs.remove(path)
}

const TOUCH: &[Opt] = &[
    Opt::flag('c', "no-create"),
    Opt::flag('a', ""),
    Opt::flag('m', ""),
    Opt::value('d', "date"),
    Opt::value('r', "reference"),
];

async fn touch(cmd: Cmd) -> Ran {
    let o = opts!(cmd, TOUCH, 1);
    if o.operands.is_empty() {
        return OptError("missing file operand".into()).tell(&cmd, 1).await;
    }
    let now = cmd.sim().unix_nanos();
    let when = match o.get('d') {
        None => now,
        Some(text) => match when::parse(text, now, &Zone::of(cmd.env.get("TZ"))) {
            Some(when) => when,
            None => return cmd.fail(1, &format!("invalid date format ‘{text}’")).await,
        },
    };
    let when = match o.get('r').map(|f| (f, cmd.fs().stat(&cmd.path(f)))) {
        Some((f, Err(error))) => {
            return cmd.fail(1, &format!("failed to get attributes of '{f}': {error}")).await;
        }
        Some((_, Ok(s))) => s.mtime,
        None => when,
    };
    let mut status = 0;
    for file in &o.operands {
        let path = cmd.path(file);
        let made =
            if cmd.fs().stat(&path).is_ok() || o.has('c') { Ok(()) } else { cmd.fs().write(&path, b"") };
        if let Err(error) = made {
            complain(&cmd, &format!("cannot touch '{file}': {error}")).await?;
            status = 1;
        } else {
            cmd.fs().set_mtime(&path, when);
        }
    }
    Ok(status)
}

/// Permission bits after `u+x`, `go-w`, `=r`, `755`.
fn new_mode(spec: &str, old: u16, dir: bool) -> Option<u16> {
    if spec.chars().all(|c| c.is_digit(8)) && !spec.is_empty() && spec.len() <= 4 {
        return u16::from_str_radix(spec, 8).ok();
    }
    let mut mode = old;
    for clause in spec.split(',') {
        let at = clause.find(['+', '-', '='])?;
        let (who, rest) = clause.split_at(at);
        let mut mask = 0;
        for w in who.chars() {
            mask |= match w {
                'u' => 0o700,
                'g' => 0o070,
                'o' => 0o007,
                'a' => 0o777,
                _ => return None,
            };
        }
        if who.is_empty() {
            mask = 0o777;
        }
        let mut chars = rest.chars();
        let op = chars.next()?;
        let mut bits = 0;
        for c in chars {
            bits |= match c {
                'r' => 0o444,
                'w' => {
                    if who.is_empty() {
                        0o200 // the umask keeps the others from it
                    } else {
                        0o222
                    }
                }
                'x' => 0o111,
                'X' if dir || old & 0o111 != 0 => 0o111,
                'X' => 0,
                _ => return None,
            };
        }
        match op {
            '+' => mode |= bits & mask,
            '-' => mode &= !(bits & mask),
            _ => mode = (mode & !mask) | (bits & mask),
        }
    }
    Some(mode)
}

async fn chmod(cmd: Cmd) -> Ran {
    let mut args: Vec<String> = cmd.args.clone();
    let recursive = args.iter().any(|a| a == "-R" || a == "--recursive");
    args.retain(|a| !matches!(a.as_str(), "-R" | "--recursive" | "-v" | "-f" | "--"));
    let [spec, files @ ..] = args.as_slice() else {
        return OptError("missing operand".into()).tell(&cmd, 1).await;
    };
    if files.is_empty() {
        return OptError(format!("missing operand after ‘{spec}’")).tell(&cmd, 1).await;
    }
    if new_mode(spec, 0, false).is_none() {
        return OptError(format!("invalid mode: ‘{spec}’")).tell(&cmd, 1).await;
    }
    let mut status = 0;
    for file in files {
        let mut todo = vec![cmd.path(file)];
        while let Some(path) = todo.pop() {
            if let Err(error) = change_mode(&cmd, spec, &path) {
                complain(&cmd, &format!("cannot access '{file}': {error}")).await?;
                status = 1;
            }
            if recursive && cmd.fs().is_dir(&path) {
                let names = cmd.fs().list(&path).unwrap_or_default();
                todo.extend(names.iter().map(|n| Fs::resolve(&path, n)));
            }
        }
    }
    Ok(status)
}

fn change_mode(cmd: &Cmd, spec: &str, path: &str) -> Result<(), FsError> {
    let stat = cmd.fs().stat(path)?;
    match new_mode(spec, stat.mode, stat.dir) {
        Some(mode) => cmd.fs().set_mode(path, mode),
        None => Ok(()),
    }
}
