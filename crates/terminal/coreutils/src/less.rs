//! `less`.

use shell::{Cmd, CommandResult};

/// Prints all input without paging; the terminal has scrollback.
pub(crate) async fn less(cmd: Cmd) -> CommandResult {
    let files: Vec<String> = cmd.args.iter().filter(|a| !a.starts_with('-')).cloned().collect();
    let io = cmd.io.clone();
    Ok(cmd.run("cat", files, &io).await)
}
