//! `mv`.

use crate::cp::{CP, base, not_a_directory, split_operands};
use crate::getopt::opts;
use crate::report_error;
use shell::{Cmd, CommandResult, Fs};

pub(crate) async fn mv(cmd: Cmd) -> CommandResult {
    let o = opts!(cmd, CP, 1);
    let (sources, target) = match split_operands(&o.operands, o.get('t')) {
        Ok(pair) => pair,
        Err(error) => return error.report(&cmd, 1).await,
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
            report_error(&cmd, &text).await?;
            status = 1;
        } else if o.has('v') {
            cmd.out(format!("renamed '{source}' -> '{shown}'\n")).await?;
        }
    }
    Ok(status)
}
