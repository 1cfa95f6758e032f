//! `mkdir`.

use crate::getopt::{Opt, OptError, opts};
use crate::report_error;
use shell::{Cmd, CommandResult};

const MKDIR: &[Opt] = &[Opt::flag('p', "parents"), Opt::flag('v', "verbose"), Opt::value('m', "mode")];

pub(crate) async fn mkdir(cmd: Cmd) -> CommandResult {
    let o = opts!(cmd, MKDIR, 1);
    if o.operands.is_empty() {
        return OptError("missing operand".into()).report(&cmd, 1).await;
    }
    let mut status = 0;
    for dir in &o.operands {
        let path = cmd.path(dir);
        let made = if o.has('p') { cmd.fs().mkdir_all(&path) } else { cmd.fs().mkdir(&path) };
        match made {
            Ok(()) if o.has('v') => cmd.out(format!("mkdir: created directory '{dir}'\n")).await?,
            Ok(()) => {}
            Err(error) => {
                report_error(&cmd, &format!("cannot create directory ‘{dir}’: {error}")).await?;
                status = 1;
            }
        }
    }
    Ok(status)
}
