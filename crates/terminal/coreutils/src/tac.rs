//! `tac`.

use crate::getopt::opts;
use crate::open_or_report;
use shell::{Cmd, CommandResult};

pub(crate) async fn tac(cmd: Cmd) -> CommandResult {
    let o = opts!(cmd, &[], 1);
    let mut status = 0;
    for file in o.files() {
        let Some(input) = open_or_report(&cmd, &file, "failed to open '{}' for reading: ").await? else {
            status = 1;
            continue;
        };
        let all = input.read_all().await;
        let mut out = Vec::with_capacity(all.len());
        for line in all.split_inclusive(|b| *b == b'\n').rev() {
            out.extend_from_slice(line);
        }
        cmd.out(out).await?;
    }
    Ok(status)
}
