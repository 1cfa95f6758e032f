//! `which`.

use shell::{Cmd, CommandResult};

pub(crate) async fn which(cmd: Cmd) -> CommandResult {
    let mut status = 0;
    for a in &cmd.args {
        if cmd.shell.commands().contains_key(a.as_str()) {
            cmd.io.stdout.line(&shell::program_path(a)).await?;
        } else {
            status = 1;
        }
    }
    Ok(status)
}
