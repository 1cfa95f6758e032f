//! `rm`.

use crate::cp::base;
use crate::getopt::{Opt, OptError, opts};
use crate::report_error;
use shell::{Cmd, CommandResult, FsError};

const RM: &[Opt] = &[
    Opt::flag('r', "recursive"),
    Opt::flag('R', ""),
    Opt::flag('f', "force"),
    Opt::flag('d', "dir"),
    Opt::flag('v', "verbose"),
    Opt::flag('i', "interactive"),
];

pub(crate) async fn rm(cmd: Cmd) -> CommandResult {
    let o = opts!(cmd, RM, 1);
    if o.operands.is_empty() {
        return if o.has('f') { Ok(0) } else { OptError("missing operand".into()).report(&cmd, 1).await };
    }
    let recursive = o.has('r') || o.has('R');
    let fs = cmd.fs().clone();
    let mut status = 0;
    for file in &o.operands {
        let path = cmd.path(file);
        if matches!(base(file), "." | "..") {
            report_error(&cmd, &format!("refusing to remove '.' or '..' directory: skipping '{file}'"))
                .await?;
            status = 1;
            continue;
        }
        if path == "/" && recursive {
            report_error(&cmd, "it is dangerous to operate recursively on '/'").await?;
            report_error(&cmd, "use --no-preserve-root to override this failsafe").await?;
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
                report_error(&cmd, &format!("cannot remove '{file}': {error}")).await?;
                status = 1;
            }
        }
    }
    Ok(status)
}
