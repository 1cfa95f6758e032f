//! `cmp`.

use crate::getopt::{Opt, OptError, opts};
use crate::{open, report_error};
use shell::{Cmd, CommandResult, Exit};

const CMP: &[Opt] = &[
    Opt::flag('s', "quiet"),
    Opt::flag('s', "silent"),
    Opt::flag('l', "verbose"),
    Opt::flag('b', "print-bytes"),
];

pub(crate) async fn cmp(cmd: Cmd) -> CommandResult {
    let o = opts!(cmd, CMP, 2);
    let Some(first) = o.operands.first() else {
        return OptError(format!("missing operand after '{}'", cmd.name)).report(&cmd, 2).await;
    };
    let second = o.operands.get(1).map_or("-", String::as_str);
    let mut data = Vec::new();
    for file in [first.as_str(), second] {
        match read(&cmd, file).await? {
            Some(bytes) => data.push(bytes),
            None => return Ok(2),
        }
    }
    let (a, b) = (&data[0], &data[1]);
    let mut different = false;
    let mut line = 1;
    for (i, (x, y)) in a.iter().zip(b).enumerate() {
        if x != y {
            different = true;
            if o.has('s') {
                return Ok(1);
            }
            if o.has('l') {
                cmd.out(format!("{} {x:3o} {y:3o}\n", i + 1)).await?;
                continue;
            }
            cmd.out(format!("{first} {second} differ: byte {}, line {line}\n", i + 1)).await?;
            return Ok(1);
        }
        line += u64::from(*x == b'\n');
    }
    if a.len() != b.len() {
        let short = a.len().min(b.len());
        let (name, data) = if a.len() < b.len() { (first.as_str(), a) } else { (second, b) };
        if !o.has('s') {
            let text = if short == 0 {
                format!("cmp: EOF on {name} which is empty\n")
            } else if o.has('l') {
                format!("cmp: EOF on {name} after byte {short}\n")
            } else {
                let lines = data.iter().filter(|b| **b == b'\n').count();
                let within = data.last() != Some(&b'\n');
                format!(
                    "cmp: EOF on {name} after byte {short}, {}line {}\n",
                    if within { "in " } else { "" },
                    lines + usize::from(within)
                )
            };
            cmd.err(text).await?;
        }
        return Ok(1);
    }
    Ok(i32::from(different))
}

async fn read(cmd: &Cmd, file: &str) -> Result<Option<Vec<u8>>, Exit> {
    match open(cmd, file) {
        Ok(input) => Ok(Some(input.read_all().await)),
        Err(error) => {
            report_error(cmd, &format!("{file}: {error}")).await?;
            Ok(None)
        }
    }
}
