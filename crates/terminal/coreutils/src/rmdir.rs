//! `rmdir`.

use crate::getopt::{Opt, OptError, opts};
use crate::report_error;
use shell::{Cmd, CommandResult, Fs, FsError};

pub(crate) async fn rmdir(cmd: Cmd) -> CommandResult {
    let o = opts!(cmd, &[Opt::flag('p', "parents"), Opt::flag('v', "verbose")], 1);
    if o.operands.is_empty() {
        return OptError("missing operand".into()).report(&cmd, 1).await;
    }
    let mut status = 0;
    for dir in &o.operands {
        let mut shown = dir.trim_end_matches('/').to_owned();
        loop {
            if let Err(error) = remove_dir(cmd.fs(), &cmd.path(&shown)) {
                report_error(&cmd, &format!("failed to remove '{shown}': {error}")).await?;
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
