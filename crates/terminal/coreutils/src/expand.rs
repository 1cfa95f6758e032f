//! `expand`.

use crate::getopt::{Opt, opts};
use crate::lines::all_lines;
use shell::{Cmd, CommandResult};

pub(crate) async fn expand(cmd: Cmd) -> CommandResult {
    let o = opts!(cmd, &[Opt::value('t', "tabs"), Opt::flag('i', "initial")], 1);
    let stop = o.get('t').and_then(|t| t.parse::<usize>().ok()).unwrap_or(8).max(1);
    let (lines, status) = all_lines(&cmd, &o.files()).await?;
    let mut out = Vec::new();
    for l in lines {
        let mut column = 0;
        for b in l {
            if b == b'\t' {
                let n = stop - column % stop;
                out.extend(std::iter::repeat_n(b' ', n));
                column += n;
            } else {
                out.push(b);
                column += 1;
            }
        }
        out.push(b'\n');
    }
    cmd.out(out).await?;
    Ok(status)
}
