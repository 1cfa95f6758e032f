//! `yes`.

use shell::{Cmd, CommandResult};

pub(crate) async fn yes(cmd: Cmd) -> CommandResult {
    let word = if cmd.args.is_empty() { "y".to_owned() } else { cmd.args.join(" ") };
    let chunk = bytes::Bytes::from(format!("{word}\n").repeat(512));
    loop {
        cmd.out(chunk.clone()).await?;
        cmd.sim().sleep(shell::TURN).await;
    }
}
