//! `env` and `printenv`.

use shell::{Cmd, CommandResult};

pub(crate) async fn env(cmd: Cmd) -> CommandResult {
    if cmd.name == "printenv"
        && let Some(n) = cmd.args.first()
    {
        return match cmd.env.get(n) {
            Some(v) => {
                cmd.io.stdout.line(v).await?;
                Ok(0)
            }
            None => Ok(1),
        };
    }
    let mut at = 0;
    while let Some(a) = cmd.args.get(at) {
        match a.as_str() {
            "-i" | "-" | "--ignore-environment" => {
                cmd.shell.clear_environment();
            }
            "-u" => {
                at += 1;
                let name = cmd.args.get(at).cloned().unwrap_or_default();
                cmd.shell.remove_var(&name);
            }
            a if a.starts_with('-') => return cmd.fail(125, &format!("not modelled here: env {a}")).await,
            a => match a.split_once('=') {
                Some((k, v)) => cmd.shell.export(k, v),
                None => break,
            },
        }
        at += 1;
    }
    if let Some((name, rest)) = cmd.args[at.min(cmd.args.len())..].split_first() {
        if !cmd.exists(name) {
            return cmd.fail(127, &format!("‘{name}’: No such file or directory")).await;
        }
        return Ok(cmd.run(name, rest.to_vec(), &cmd.io.clone()).await);
    }
    let all: String = cmd.shell.environment().iter().map(|(k, v)| format!("{k}={v}\n")).collect();
    cmd.out(all).await?;
    Ok(0)
}
