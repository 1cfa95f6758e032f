//! `sudo`.

use shell::{Cmd, CommandResult};

/// Runs the command unchanged; the shell already runs as root.
pub(crate) async fn sudo(cmd: Cmd) -> CommandResult {
    let words: Vec<String> =
        cmd.args.iter().skip_while(|a| matches!(a.as_str(), "-E" | "-n" | "-H" | "--")).cloned().collect();
    let Some((name, args)) = words.split_first() else {
        return cmd.fail(1, "a command is needed").await;
    };
    let io = cmd.io.clone();
    Ok(cmd.run(name, args.to_vec(), &io).await)
}
