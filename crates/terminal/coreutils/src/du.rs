//! `du`.

use crate::getopt::{Opt, opts};
use crate::report_error;
use indexmap::IndexMap;
use shell::{Cmd, CommandResult};

pub(crate) async fn du(cmd: Cmd) -> CommandResult {
    let o = opts!(
        cmd,
        &[
            Opt::flag('s', "summarize"),
            Opt::flag('h', "human-readable"),
            Opt::flag('a', "all"),
            Opt::flag('b', "bytes"),
            Opt::flag('k', ""),
            Opt::flag('c', "total"),
            Opt::value('d', "max-depth"),
        ],
        1
    );
    let roots = if o.operands.is_empty() { vec![".".to_owned()] } else { o.operands.clone() };
    let mut status = 0;
    let mut total = 0;
    let depth_limit =
        if o.has('s') { 0 } else { o.get('d').and_then(|d| d.parse().ok()).unwrap_or(usize::MAX) };
    let show = |bytes: u64| {
        if o.has('b') {
            bytes.to_string()
        } else if o.has('h') {
            let (mut n, mut unit) = (bytes as f64, 0);
            while n >= 1024.0 {
                n /= 1024.0;
                unit += 1;
            }
            let suffix = ["", "K", "M", "G", "T"].get(unit).copied().unwrap_or("P");
            if unit > 0 && n < 10.0 {
                format!("{:.1}{suffix}", (n * 10.0).ceil() / 10.0)
            } else {
                format!("{:.0}{suffix}", n.ceil())
            }
        } else {
            bytes.div_ceil(1024).to_string()
        }
    };
    for root in &roots {
        if let Err(e) = cmd.fs().stat(&cmd.path(root)) {
            report_error(&cmd, &format!("cannot access '{root}': {e}")).await?;
            status = 1;
            continue;
        }
        // A directory's size includes its descendants.
        let mut all: Vec<(String, usize, u64, bool)> = Vec::new();
        let mut work = vec![(root.clone(), 0usize)];
        while let Some((path, depth)) = work.pop() {
            let Ok(s) = cmd.fs().stat(&cmd.path(&path)) else { continue };
            let own = if o.has('b') { s.size } else { s.size.div_ceil(4096) * 4096 };
            if s.dir {
                let names = cmd.fs().list(&cmd.path(&path)).unwrap_or_default();
                work.extend(names.iter().map(|n| (format!("{}/{n}", path.trim_end_matches('/')), depth + 1)));
            }
            all.push((path, depth, own, s.dir));
        }
        let mut sums: IndexMap<usize, u64> = IndexMap::new();
        for (path, depth, own, dir) in all.iter().rev() {
            let below = if *dir { sums.swap_remove(&(depth + 1)).unwrap_or(0) } else { 0 };
            let sum = own + below;
            *sums.entry(*depth).or_default() += sum;
            if *depth <= depth_limit && (*dir || *depth == 0 || o.has('a')) {
                cmd.out(format!("{}\t{path}\n", show(sum))).await?;
            }
            if *depth == 0 {
                total += sum;
            }
        }
    }
    if o.has('c') {
        cmd.out(format!("{}\ttotal\n", show(total))).await?;
    }
    Ok(status)
}
