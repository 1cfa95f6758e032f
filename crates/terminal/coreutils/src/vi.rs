//! `vi`.

use shell::{Cmd, CommandResult};

pub(crate) async fn editor(cmd: Cmd) -> CommandResult {
    let Some(file) = cmd.args.iter().find(|a| !a.starts_with(['-', '+'])).cloned() else {
        return cmd.fail(1, "a file is needed").await;
    };
    if !cmd.host().has_editor() {
        let missing = if cmd.io.stdout.is_terminal() { "the page" } else { "an interactive terminal" };
        return cmd.fail(1, &format!("not modelled here: an editor without {missing}")).await;
    }
    let path = cmd.path(&file);
    let old = cmd.fs().read(&path).unwrap_or_default();
    cmd.fail(
        0,
        "the file is open in the page's editor; save it there with Ctrl+S (not modelled here: vi's keys)",
    )
    .await?;
    if let Some(text) = cmd.host().edit(&file, &String::from_utf8_lossy(&old)).await
        && let Err(e) = cmd.fs().write(&path, text.as_bytes())
    {
        return cmd.fail(1, &format!("{file}: {e}")).await;
    }
    Ok(0)
}
