//! `cp`.

use crate::getopt::{Opt, OptError, opts};
use crate::report_error;
use shell::{Cmd, CommandResult, Fs, FsError};

pub(crate) fn base(path: &str) -> &str {
    path.trim_end_matches('/').rsplit('/').next().unwrap_or("")
}

pub(crate) const CP: &[Opt] = &[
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

/// Splits the operands of `cp` and `mv` into sources and destination.
pub(crate) fn split_operands(
    operands: &[String],
    into: Option<&str>,
) -> Result<(Vec<String>, String), OptError> {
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
                let _ = fs.set_mode(&to, stat.mode); // just created
            }
        }
    }
    Ok(())
}

pub(crate) async fn cp(cmd: Cmd) -> CommandResult {
    let o = opts!(cmd, CP, 1);
    let (sources, target) = match split_operands(&o.operands, o.get('t')) {
        Ok(pair) => pair,
        Err(error) => return error.report(&cmd, 1).await,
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
            report_error(&cmd, &text).await?;
            status = 1;
        } else if o.has('v') {
            cmd.out(format!("'{source}' -> '{shown}'\n")).await?;
        }
    }
    Ok(status)
}

pub(crate) fn not_a_directory(fs: &Fs, path: &str) -> FsError {
    match fs.stat(path) {
        Ok(_) => FsError::NotDirectory,
        Err(error) => error,
    }
}
