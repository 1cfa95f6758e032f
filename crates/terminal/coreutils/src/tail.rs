//! `tail`.

use crate::getopt::opts;
use crate::head::{HEAD, count, old_counts, title};
use crate::{open_or_report, report_error};
use shell::{Cmd, CommandResult};
use std::collections::VecDeque;

fn none_exists(cmd: &Cmd, files: &[String]) -> bool {
    files.iter().all(|f| f != "-" && cmd.fs().stat(&cmd.path(f)).is_err())
}

pub(crate) async fn tail(mut cmd: Cmd) -> CommandResult {
    cmd.args = old_counts(&cmd.args, true);
    let o = opts!(cmd, HEAD, 1);
    let given = o.given.iter().rev().find(|g| g.0 == 'n' || g.0 == 'c');
    let bytes = given.is_some_and(|g| g.0 == 'c');
    let text = given.map_or("10", |g| g.2.as_str());
    let from_start = text.starts_with('+');
    let Some(n) = count(text.trim_start_matches(['+', '-'])) else {
        let what = if bytes { "bytes" } else { "lines" };
        return cmd.fail(1, &format!("invalid number of {what}: ‘{text}’")).await;
    };
    let files = o.files();
    let titles = o.has('v') || (files.len() > 1 && !o.has('q'));
    let follow = o.has('f') || o.has('F');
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
        let n = usize::try_from(n).unwrap_or(usize::MAX);
        if bytes {
            let all = input.read_all().await;
            let from =
                if from_start { n.saturating_sub(1).min(all.len()) } else { all.len().saturating_sub(n) };
            cmd.out(all[from..].to_vec()).await?;
        } else if from_start {
            let mut skip = n.saturating_sub(1);
            while let Some(line) = input.record(b'\n').await {
                if skip > 0 {
                    skip -= 1;
                } else {
                    cmd.out(line).await?;
                }
            }
        } else {
            let mut held = VecDeque::new();
            while let Some(line) = input.record(b'\n').await {
                held.push_back(line);
                if held.len() > n {
                    held.pop_front();
                }
            }
            for line in held {
                cmd.out(line).await?;
            }
        }
    }
    if follow && !o.has('F') && none_exists(&cmd, &files) {
        return cmd.fail(1, "no files remaining").await;
    }
    if follow && let Some(file) = files.last().filter(|f| *f != "-") {
        let path = cmd.path(file);
        let mut seen = cmd.fs().read(&path).map_or(0, |d| d.len());
        loop {
            let changes = cmd.fs().changes();
            let data = cmd.fs().read(&path).unwrap_or_default();
            if data.len() < seen {
                report_error(&cmd, &format!("{file}: file truncated")).await?;
                seen = 0;
            }
            if data.len() > seen {
                cmd.out(data.slice(seen..)).await?;
                seen = data.len();
            }
            cmd.fs().changed(changes).await;
        }
    }
    Ok(status)
}
