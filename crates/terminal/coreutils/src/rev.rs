//! `rev`.

use crate::getopt::opts;
use crate::open_or_report;
use shell::{Cmd, CommandResult};

pub(crate) async fn rev(cmd: Cmd) -> CommandResult {
    let o = opts!(cmd, &[], 1);
    for file in o.files() {
        let Some(input) = open_or_report(&cmd, &file, "cannot open ").await? else { return Ok(1) };
        while let Some(mut line) = input.record(b'\n').await {
            let ended = line.last() == Some(&b'\n');
            if ended {
                line.pop();
            }
            let mut out: Vec<u8> = match core::str::from_utf8(&line) {
                Ok(text) => text.chars().rev().collect::<String>().into_bytes(),
                Err(_) => line.iter().rev().copied().collect(),
            };
            if ended {
                out.push(b'\n');
            }
            cmd.out(out).await?;
        }
    }
    Ok(0)
}
