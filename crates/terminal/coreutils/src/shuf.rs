//! `shuf`.

use crate::getopt::{Opt, opts};
use crate::lines::all_lines;
use shell::{Cmd, CommandResult};

pub(crate) async fn shuf(cmd: Cmd) -> CommandResult {
    let o = opts!(
        cmd,
        &[Opt::value('n', "head-count"), Opt::value('i', "input-range"), Opt::flag('e', "echo")],
        1
    );
    let mut lines: Vec<Vec<u8>> = if let Some(r) = o.get('i') {
        let ends =
            r.split_once('-').and_then(|(a, b)| Some((a.parse::<u64>().ok()?, b.parse::<u64>().ok()?)));
        match ends {
            Some((a, b)) if a <= b && b - a < 1_000_000 => {
                (a..=b).map(|n| n.to_string().into_bytes()).collect()
            }
            _ => return cmd.fail(1, &format!("invalid input range: ‘{r}’")).await,
        }
    } else if o.has('e') {
        o.operands.iter().map(|s| s.clone().into_bytes()).collect()
    } else {
        all_lines(&cmd, &o.files()).await?.0
    };
    let rng = cmd.sim().rng("shuf");
    for i in (1..lines.len()).rev() {
        lines.swap(i, rng.below(i as u64 + 1) as usize);
    }
    let n = o.get('n').and_then(|n| n.parse().ok()).unwrap_or(usize::MAX);
    let mut out = Vec::new();
    for l in lines.into_iter().take(n) {
        out.extend(l);
        out.push(b'\n');
    }
    cmd.out(out).await?;
    Ok(0)
}
