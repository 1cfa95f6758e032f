//! `basename`.

use shell::{Cmd, CommandResult};

pub(crate) async fn basename(cmd: Cmd) -> CommandResult {
    let Some(path) = cmd.args.first() else {
        return cmd.fail(1, "missing operand\nTry 'basename --help' for more information.").await;
    };
    let trimmed = path.trim_end_matches('/');
    let mut name = trimmed.rsplit('/').next().unwrap_or_default();
    if let Some(suffix) = cmd.args.get(1)
        && name != suffix
    {
        name = name.strip_suffix(suffix.as_str()).unwrap_or(name);
    }
    cmd.io.stdout.line(if trimmed.is_empty() && !path.is_empty() { "/" } else { name }).await?;
    Ok(0)
}
