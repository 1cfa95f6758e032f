//! `chmod`.

use crate::getopt::OptError;
use crate::report_error;
use shell::{Cmd, CommandResult, Fs, FsError};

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

pub(crate) async fn chmod(cmd: Cmd) -> CommandResult {
    let mut args: Vec<String> = cmd.args.clone();
    let recursive = args.iter().any(|a| a == "-R" || a == "--recursive");
    args.retain(|a| !matches!(a.as_str(), "-R" | "--recursive" | "-v" | "-f" | "--"));
    let [spec, files @ ..] = args.as_slice() else {
        return OptError("missing operand".into()).report(&cmd, 1).await;
    };
    if files.is_empty() {
        return OptError(format!("missing operand after ‘{spec}’")).report(&cmd, 1).await;
    }
    if new_mode(spec, 0, false).is_none() {
        return OptError(format!("invalid mode: ‘{spec}’")).report(&cmd, 1).await;
    }
    let mut status = 0;
    for file in files {
        let mut todo = vec![cmd.path(file)];
        while let Some(path) = todo.pop() {
            if let Err(error) = change_mode(&cmd, spec, &path) {
                report_error(&cmd, &format!("cannot access '{file}': {error}")).await?;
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
