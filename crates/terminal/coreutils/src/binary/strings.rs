//! `strings`.

use crate::getopt::{Opt, opts};
use crate::{open, report_error};
use shell::{Cmd, CommandResult};

const STRINGS: &[Opt] = &[Opt::value('n', "bytes"), Opt::flag('a', "all"), Opt::value('t', "radix")];

pub(crate) async fn strings(cmd: Cmd) -> CommandResult {
    let o = opts!(cmd, STRINGS, 1);
    let least: usize = o.get('n').and_then(|n| n.parse().ok()).filter(|n| *n > 0).unwrap_or(4);
    let mut status = 0;
    for file in o.files() {
        let input = match open(&cmd, &file) {
            Ok(input) => input,
            Err(_) => {
                report_error(&cmd, &format!("'{file}': No such file")).await?;
                status = 1;
                continue;
            }
        };
        let all = input.read_all().await;
        let (mut run, mut start): (Vec<u8>, usize) = (Vec::new(), 0);
        for (i, b) in all.iter().chain([&0]).enumerate() {
            if (32..127).contains(b) || *b == b'\t' {
                if run.is_empty() {
                    start = i;
                }
                run.push(*b);
                continue;
            }
            if run.len() >= least {
                let label = match o.get('t') {
                    Some("x") => format!("{start:>7x} "),
                    Some("o") => format!("{start:>7o} "),
                    Some(_) => format!("{start:>7} "),
                    None => String::new(),
                };
                run.push(b'\n');
                cmd.out([label.as_bytes(), &run].concat()).await?;
            }
            run.clear();
        }
    }
    Ok(status)
}
