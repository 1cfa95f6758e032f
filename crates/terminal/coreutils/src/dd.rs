//! `dd`.

use crate::getopt::OptError;
use crate::open;
use shell::{Cmd, CommandResult};

/// Maximum output size.
pub(crate) const LIMIT: u64 = 256 << 20;

pub(crate) async fn dd(cmd: Cmd) -> CommandResult {
    let (mut from, mut to) = ("-".to_owned(), None);
    let (mut bs, mut count, mut skip, mut seek) = (512u64, None, 0u64, 0u64);
    let (mut quiet, mut keep) = (false, false);
    for a in &cmd.args {
        let Some((k, v)) = a.split_once('=') else {
            return OptError(format!("unrecognized operand ‘{a}’")).report(&cmd, 1).await;
        };
        let number = || -> Option<u64> {
            let digits = v.trim_end_matches(|c: char| c.is_ascii_alphabetic());
            let scale: u64 = match &v[digits.len()..] {
                "" | "c" => 1,
                "w" => 2,
                "b" => 512,
                "K" | "k" | "KiB" => 1024,
                "kB" | "KB" => 1000,
                "M" | "MiB" => 1 << 20,
                "MB" => 1_000_000,
                "G" | "GiB" => 1 << 30,
                _ => return None,
            };
            digits.parse::<u64>().ok()?.checked_mul(scale)
        };
        let target = match k {
            "if" => {
                from = v.to_owned();
                continue;
            }
            "of" => {
                to = Some(v.to_owned());
                continue;
            }
            "status" => {
                quiet = v == "none" || v == "noxfer";
                if v == "noxfer" {
                    quiet = false;
                }
                continue;
            }
            "conv" => {
                keep = v.split(',').any(|c| c == "notrunc");
                continue;
            }
            "iflag" | "oflag" => continue,
            "bs" | "ibs" | "obs" | "count" | "skip" | "seek" => number(),
            _ => return OptError(format!("unrecognized operand ‘{a}’")).report(&cmd, 1).await,
        };
        let Some(n) = target else { return cmd.fail(1, &format!("invalid number: ‘{v}’")).await };
        match k {
            "count" => count = Some(n),
            "skip" => skip = n,
            "seek" => seek = n,
            _ if n == 0 => return cmd.fail(1, &format!("invalid number: ‘{v}’")).await,
            _ => bs = n,
        }
    }
    let wanted = count.map(|c| c.saturating_mul(bs));
    if wanted.unwrap_or(0).saturating_add(skip.saturating_mul(bs)).saturating_add(seek.saturating_mul(bs))
        > LIMIT
    {
        return cmd.fail(1, "not modelled here: more than 256 MiB").await;
    }
    let input = match open(&cmd, &from) {
        Ok(i) => i,
        Err(e) => return cmd.fail(1, &format!("failed to open '{from}': {e}")).await,
    };
    let (mut data, mut left) = (Vec::new(), skip * bs);
    while wanted.is_none_or(|w| (data.len() as u64) < w) {
        let Some(mut chunk) = input.read().await else { break };
        let drop = left.min(chunk.len() as u64);
        left -= drop;
        let _ = chunk.split_to(drop as usize);
        let remaining = wanted.map_or(usize::MAX, |w| (w - data.len() as u64) as usize);
        if chunk.len() > remaining {
            input.unread(chunk.split_off(remaining));
        }
        data.extend_from_slice(&chunk);
        if data.len() as u64 > LIMIT {
            return cmd.fail(1, "not modelled here: more than 256 MiB").await;
        }
    }
    let total = data.len() as u64;
    match to.as_deref() {
        None | Some("/dev/stdout") => cmd.out(data).await?,
        Some("/dev/null") => {}
        Some(f) => {
            let path = cmd.path(f);
            let mut whole =
                if keep || seek > 0 { cmd.fs().read(&path).unwrap_or_default().to_vec() } else { Vec::new() };
            let at = (seek * bs) as usize;
            if !keep {
                whole.truncate(at);
            }
            if whole.len() < at + data.len() {
                whole.resize(at + data.len(), 0);
            }
            whole[at..at + data.len()].copy_from_slice(&data);
            if let Err(e) = cmd.fs().write(&path, &whole) {
                return cmd.fail(1, &format!("failed to open '{f}': {e}")).await;
            }
        }
    }
    if !quiet {
        let (full, part) = (total / bs, u64::from(!total.is_multiple_of(bs)));
        let human = match total {
            0..=999 => String::new(),
            n => {
                let scaled = |unit: f64, names: [&str; 3]| {
                    let (mut v, mut i) = (n as f64 / unit, 0);
                    while v >= unit && i < 2 {
                        v /= unit;
                        i += 1;
                    }
                    if v < 9.95 { format!("{v:.1} {}", names[i]) } else { format!("{v:.0} {}", names[i]) }
                };
                let si = scaled(1000.0, ["kB", "MB", "GB"]);
                if n >= 1024 {
                    format!(" ({si}, {})", scaled(1024.0, ["KiB", "MiB", "GiB"]))
                } else {
                    format!(" ({si})")
                }
            }
        };
        // Copying takes no virtual time, but dd reports a duration.
        let plural = if total == 1 { "byte" } else { "bytes" };
        cmd.err(format!("{full}+{part} records in\n{full}+{part} records out\n{total} {plural}{human} copied, 0 s, Infinity B/s\n")).await?;
    }
    Ok(0)
}
