//! `comm`.

use crate::getopt::{Opt, opts};
use crate::lines::{lines_of, two};
use shell::{Cmd, CommandResult};

pub(crate) async fn comm(cmd: Cmd) -> CommandResult {
    let o = opts!(
        cmd,
        &[
            Opt::flag('1', ""),
            Opt::flag('2', ""),
            Opt::flag('3', ""),
            Opt::value('\0', "output-delimiter"),
            Opt::flag('\0', "total"),
            Opt::flag('\0', "nocheck-order"),
            Opt::flag('\0', "check-order"),
        ],
        1
    );
    let Some((a, b)) = two(&cmd, &o.operands).await? else { return Ok(1) };
    let (Some(a), Some(b)) = (lines_of(&cmd, &a).await?, lines_of(&cmd, &b).await?) else { return Ok(1) };
    let sep = o.long("output-delimiter").unwrap_or("\t").to_owned();
    let (mut i, mut j) = (0, 0);
    let mut counts = [0u64; 3];
    let mut out = Vec::new();
    while i < a.len() || j < b.len() {
        let (column, line) = match (a.get(i), b.get(j)) {
            (Some(x), Some(y)) if x == y => {
                i += 1;
                j += 1;
                (2, x)
            }
            (Some(x), y) if y.is_none_or(|y| x < y) => {
                i += 1;
                (0, x)
            }
            (_, Some(y)) => {
                j += 1;
                (1, y)
            }
            _ => break,
        };
        counts[column] += 1;
        if o.has(['1', '2', '3'][column]) {
            continue;
        }
        let before = ['1', '2'].iter().take(column).filter(|c| !o.has(**c)).count();
        (0..before).for_each(|_| out.extend_from_slice(sep.as_bytes()));
        out.extend_from_slice(line);
        out.push(b'\n');
    }
    if o.has_long("total") {
        out.extend(format!("{}{sep}{}{sep}{}{sep}total\n", counts[0], counts[1], counts[2]).into_bytes());
    }
    cmd.out(out).await?;
    for (n, f) in [(1, &a), (2, &b)] {
        if !o.has_long("nocheck-order") && f.windows(2).any(|w| w[0] > w[1]) {
            cmd.err(format!("comm: file {n} is not in sorted order\ncomm: input is not in sorted order\n"))
                .await?;
            return Ok(1);
        }
    }
    Ok(0)
}
