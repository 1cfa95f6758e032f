//! `head`.

use crate::getopt::{Opt, opts};
use crate::open_or_report;
use shell::{Cmd, CommandResult};
use std::collections::VecDeque;

/// `10`, `5k`, `2M`: a count as `head`, `tail` and `split` read it.
pub(crate) fn count(text: &str) -> Option<u64> {
    let digits = text.trim_end_matches(|c: char| c.is_ascii_alphabetic());
    let n: u64 = if digits.is_empty() { return None } else { digits.parse().ok()? };
    n.checked_mul(match &text[digits.len()..] {
        "" => 1,
        "b" => 512,
        "k" | "K" | "KiB" => 1024,
        "kB" | "KB" => 1000,
        "m" | "M" | "MiB" => 1 << 20,
        "MB" => 1_000_000,
        "G" | "GiB" => 1 << 30,
        _ => return None,
    })
}

/// Rewrites the obsolete `-5` to `-n 5`.
pub(crate) fn old_counts(args: &[String], plus: bool) -> Vec<String> {
    let mut out = Vec::new();
    for (i, a) in args.iter().enumerate() {
        let digits = a.strip_prefix('-').or_else(|| a.strip_prefix('+').filter(|_| plus && i == 0));
        match digits.filter(|d| d.starts_with(|c: char| c.is_ascii_digit())) {
            Some(d) if a.starts_with('-') => {
                let end = d.find(|c: char| !c.is_ascii_digit()).unwrap_or(d.len());
                let valued = i > 0 && matches!(args[i - 1].as_str(), "-n" | "-c" | "--lines" | "--bytes");
                if valued {
                    out.push(a.clone());
                    continue;
                }
                out.push(format!("-n{}", &d[..end]));
                if end < d.len() {
                    out.push(format!("-{}", &d[end..]));
                }
            }
            Some(d) => out.push(format!("-n+{d}")),
            None => out.push(a.clone()),
        }
    }
    out
}

pub(crate) const HEAD: &[Opt] = &[
    Opt::value('n', "lines"),
    Opt::value('c', "bytes"),
    Opt::flag('q', "quiet"),
    Opt::flag('v', "verbose"),
    Opt::flag('f', "follow"),
    Opt::value('s', "sleep-interval"),
    Opt::flag('F', ""),
    Opt::flag('z', "zero-terminated"),
];

pub(crate) async fn head(mut cmd: Cmd) -> CommandResult {
    cmd.args = old_counts(&cmd.args, false);
    let o = opts!(cmd, HEAD, 1);
    let bytes = o.given.iter().rev().find(|g| g.0 == 'n' || g.0 == 'c').is_some_and(|g| g.0 == 'c');
    let text = o.given.iter().rev().find(|g| g.0 == 'n' || g.0 == 'c').map_or("10", |g| g.2.as_str());
    let (all_but, digits) = text.strip_prefix('-').map_or((false, text), |d| (true, d));
    let Some(n) = count(digits) else {
        let what = if bytes { "bytes" } else { "lines" };
        return cmd.fail(1, &format!("invalid number of {what}: ‘{text}’")).await;
    };
    let end = if o.has('z') { 0 } else { b'\n' };
    let files = o.files();
    let titles = o.has('v') || (files.len() > 1 && !o.has('q'));
    let mut status = 0;
    let mut first = true;
    for file in &files {
        let Some(input) = open_or_report(&cmd, file, "cannot open '{}' for reading: ").await? else {
            status = 1;
            continue;
        };
        if titles {
            title(&cmd, file, &mut first).await?;
        }
        let limit = if bytes { 1 } else { usize::MAX };
        if all_but && bytes {
            let all = input.read_all().await;
            let keep = all.len().saturating_sub(usize::try_from(n).unwrap_or(usize::MAX));
            cmd.out(all[..keep].to_vec()).await?;
        } else if all_but {
            let mut held = VecDeque::new();
            while let Some(line) = input.record(end).await {
                held.push_back(line);
                if held.len() as u64 > n
                    && let Some(line) = held.pop_front()
                {
                    cmd.out(line).await?;
                }
            }
        } else if limit == 1 {
            let mut left = n;
            while left > 0
                && let Some(chunk) = input.read().await
            {
                let take = chunk.len().min(usize::try_from(left).unwrap_or(usize::MAX));
                left -= take as u64;
                if take < chunk.len() {
                    input.unread(chunk.slice(take..));
                }
                cmd.out(chunk.slice(..take)).await?;
            }
        } else {
            let mut left = n;
            while left > 0
                && let Some(line) = input.record(end).await
            {
                cmd.out(line).await?;
                left -= 1;
            }
        }
    }
    Ok(status)
}

pub(crate) async fn title(cmd: &Cmd, file: &str, first: &mut bool) -> Result<(), shell::Exit> {
    let name = if file == "-" { "standard input" } else { file };
    let gap = if *first { "" } else { "\n" };
    *first = false;
    cmd.out(format!("{gap}==> {name} <==\n")).await
}
