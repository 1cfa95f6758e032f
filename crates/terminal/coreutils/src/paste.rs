//! `paste`.

use crate::getopt::{Opt, opts};
use crate::open;
use shell::{Cmd, CommandResult};

const PASTE: &[Opt] = &[Opt::value('d', "delimiters"), Opt::flag('s', "serial")];

pub(crate) async fn paste(cmd: Cmd) -> CommandResult {
    let o = opts!(cmd, PASTE, 1);
    let delimiters: Vec<String> = {
        let text = o.get('d').unwrap_or("\t").replace("\\n", "\n").replace("\\t", "\t").replace("\\0", "\0");
        text.chars().map(|c| if c == '\0' { String::new() } else { c.to_string() }).collect()
    };
    let delimiter = |i: usize| delimiters.get(i % delimiters.len().max(1)).cloned().unwrap_or_default();
    let mut inputs = Vec::new();
    for file in o.files() {
        match open(&cmd, &file) {
            Ok(input) => inputs.push(input),
            Err(error) => return cmd.fail(1, &format!("{file}: {error}")).await,
        }
    }
    if o.has('s') {
        for input in &inputs {
            let mut out = Vec::new();
            let mut i = 0;
            while let Some(line) = input.line().await {
                if i > 0 {
                    out.extend_from_slice(delimiter(i - 1).as_bytes());
                }
                out.extend_from_slice(&line);
                i += 1;
            }
            out.push(b'\n');
            cmd.out(out).await?;
        }
        return Ok(0);
    }
    loop {
        let mut out = Vec::new();
        let mut any = false;
        for (i, input) in inputs.iter().enumerate() {
            if i > 0 {
                out.extend_from_slice(delimiter(i - 1).as_bytes());
            }
            if let Some(line) = input.line().await {
                any = true;
                out.extend_from_slice(&line);
            }
        }
        if !any {
            return Ok(0);
        }
        out.push(b'\n');
        cmd.out(out).await?;
    }
}
