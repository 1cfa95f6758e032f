//! `tee`.

use crate::getopt::{Opt, opts};
use crate::report_error;
use shell::{Cmd, CommandResult, Output};

const TEE: &[Opt] = &[Opt::flag('a', "append"), Opt::flag('i', "ignore-interrupts"), Opt::flag('p', "")];

pub(crate) async fn tee(cmd: Cmd) -> CommandResult {
    let o = opts!(cmd, TEE, 1);
    let mut status = 0;
    let mut outputs = Vec::new();
    for file in &o.operands {
        let path = cmd.path(file);
        let opened = if o.has('a') && cmd.fs().stat(&path).is_ok() && !cmd.fs().is_dir(&path) {
            Ok(())
        } else {
            cmd.fs().write(&path, b"")
        };
        match opened {
            Ok(()) if path == "/dev/null" => {}
            Ok(()) => outputs.push(Output::file(cmd.fs(), &path)),
            Err(error) => {
                report_error(&cmd, &format!("{file}: {error}")).await?;
                status = 1;
            }
        }
    }
    while let Some(chunk) = cmd.io.stdin.read().await {
        for output in &outputs {
            output.write(chunk.clone()).await?;
        }
        cmd.out(chunk).await?;
    }
    Ok(status)
}
