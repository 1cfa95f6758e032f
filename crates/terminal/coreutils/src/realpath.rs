//! `realpath`.

use crate::getopt::{Opt, OptError, opts};
use crate::report_error;
use shell::{Cmd, CommandResult};

pub(crate) async fn realpath(cmd: Cmd) -> CommandResult {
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
        return OptError("missing operand".into()).report(&cmd, 1).await;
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
        let parent = shell::Fs::resolve(&path, "..");
        if !o.has('m') && cmd.fs().stat(&path).is_err() && (o.has('e') || !cmd.fs().is_dir(&parent)) {
            if cmd.name != "readlink" {
                report_error(&cmd, &format!("{f}: No such file or directory")).await?;
            }
            status = 1;
            continue;
        }
        cmd.io.stdout.line(&cmd.fs().real(&path)).await?;
    }
    Ok(status)
}
