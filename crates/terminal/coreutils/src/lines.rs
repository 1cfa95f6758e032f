//! Reads whole files as lines.

use crate::getopt::OptError;
use crate::open;
use shell::{Cmd, Exit};

/// Reads the lines of a file. On failure, reports the error and returns `None`.
pub(crate) async fn lines_of(cmd: &Cmd, file: &str) -> Result<Option<Vec<Vec<u8>>>, Exit> {
    match open(cmd, file) {
        Ok(input) => {
            let all = input.read_all().await;
            Ok(Some(
                all.split_inclusive(|b| *b == b'\n')
                    .map(|l| l.strip_suffix(b"\n").unwrap_or(l).to_vec())
                    .collect(),
            ))
        }
        Err(e) => {
            cmd.err(format!("{}: {file}: {e}\n", cmd.name)).await?;
            Ok(None)
        }
    }
}

pub(crate) async fn all_lines(cmd: &Cmd, files: &[String]) -> Result<(Vec<Vec<u8>>, i32), Exit> {
    let mut out = Vec::new();
    let mut status = 0;
    for f in files {
        match lines_of(cmd, f).await? {
            Some(l) => out.extend(l),
            None => status = 1,
        }
    }
    Ok((out, status))
}

pub(crate) async fn two(cmd: &Cmd, operands: &[String]) -> Result<Option<(String, String)>, Exit> {
    let text = match operands {
        [a, b] => return Ok(Some((a.clone(), b.clone()))),
        [] => "missing operand".to_owned(),
        [one] => format!("missing operand after ‘{one}’"),
        [_, _, extra, ..] => format!("extra operand ‘{extra}’"),
    };
    OptError(text).report(cmd, 1).await?;
    Ok(None)
}
