//! `dirname`.

use shell::{Cmd, CommandResult};

pub(crate) async fn dirname(cmd: Cmd) -> CommandResult {
    let Some(path) = cmd.args.first() else {
        return cmd.fail(1, "missing operand\nTry 'dirname --help' for more information.").await;
    };
    let t = path.trim_end_matches('/');
    let dir = match t.rfind('/') {
        Some(0) => "/",
        Some(i) => &t[..i],
        None => ".",
    };
    cmd.io.stdout.line(dir).await?;
    Ok(0)
}
