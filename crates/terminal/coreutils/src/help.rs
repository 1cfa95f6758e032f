//! `help`.

use shell::{Cmd, CommandResult};

pub(crate) async fn help(cmd: Cmd) -> CommandResult {
    let names: Vec<&str> = cmd.shell.commands().keys().copied().chain(shell::BUILTINS).collect();
    let mut names: Vec<&str> =
        names.into_iter().filter(|n| n.starts_with(|c: char| c.is_ascii_alphabetic())).collect();
    names.retain(|name| crate::not_modelled::alternative(name).is_none());
    names.sort_unstable();
    names.dedup();
    let mut line = String::new();
    for n in names {
        if line.len() + n.len() > 76 {
            cmd.io.stdout.line(line.trim_end()).await?;
            line.clear();
        }
        line += n;
        line.push(' ');
    }
    cmd.io.stdout.line(line.trim_end()).await?;
    Ok(0)
}

pub(crate) async fn clear(cmd: Cmd) -> CommandResult {
    cmd.host().clear();
    Ok(0)
}
