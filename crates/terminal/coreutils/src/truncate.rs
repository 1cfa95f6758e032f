//! `truncate`.

use crate::dd::LIMIT;
use crate::getopt::{Opt, OptError, opts};
use shell::{Cmd, CommandResult};

pub(crate) async fn truncate(cmd: Cmd) -> CommandResult {
    let o = opts!(cmd, &[Opt::value('s', "size"), Opt::flag('c', "no-create")], 1);
    let Some(size) = o.get('s') else {
        return OptError("you must specify either ‘--size’ or ‘--reference’".into()).report(&cmd, 1).await;
    };
    let change = size.chars().next().filter(|c| "+-<>/%".contains(*c));
    let digits =
        size.trim_start_matches(|c| Some(c) == change).trim_end_matches(|c: char| c.is_ascii_alphabetic());
    let scale: u64 = match size.chars().last() {
        Some('K') => 1024,
        Some('M') => 1 << 20,
        Some('G') => 1 << 30,
        _ => 1,
    };
    let Some(n) = digits.parse::<u64>().ok().and_then(|n| n.checked_mul(scale)).filter(|n| *n <= LIMIT)
    else {
        return cmd.fail(1, &format!("Invalid number: ‘{size}’")).await;
    };
    for f in &o.operands {
        let path = cmd.path(f);
        let old = cmd.fs().read(&path);
        if old.is_err() && o.has('c') {
            continue;
        }
        let mut data = old.unwrap_or_default().to_vec();
        let (has, n) = (data.len(), n as usize);
        let len = match change {
            Some('+') => has + n,
            Some('-') => has.saturating_sub(n),
            Some('<') => has.min(n),
            Some('>') => has.max(n),
            Some('/') => has - has % n.max(1),
            Some('%') => has.next_multiple_of(n.max(1)),
            _ => n,
        };
        data.resize(len, 0);
        if let Err(e) = cmd.fs().write(&path, &data) {
            return cmd.fail(1, &format!("cannot open '{f}' for writing: {e}")).await;
        }
    }
    Ok(0)
}
