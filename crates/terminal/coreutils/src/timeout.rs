//! `sleep`, `timeout`, `watch`: programs about time, which is the world's.

use super::date;
use super::opts::{Opt, OptError, Opts};
use super::{command, complain};
use crate::signal::{self, Group};
use crate::{Cmd, Commands, Io, Ran, pipe};
use sim::Duration;

pub(super) fn register(c: &mut Commands) {
    c.insert("sleep", command!(sleep));
    c.insert("timeout", command!(timeout));
    c.insert("watch", command!(watch));
}

/// `1.5`, `2s`, `3m`, `4h`, `5d`.
fn duration(text: &str) -> Option<Duration> {
    if text == "infinity" || text == "inf" {
        return Some(Duration::from_secs(1 << 32));
    }
    let (number, unit) = match text.char_indices().next_back() {
        Some((at, 's')) => (&text[..at], 1.0),
        Some((at, 'm')) => (&text[..at], 60.0),
        Some((at, 'h')) => (&text[..at], 3600.0),
        Some((at, 'd')) => (&text[..at], 86_400.0),
        _ => (text, 1.0),
    };
    if !number.starts_with(|c: char| c.is_ascii_digit() || c == '.') {
        return None;
    }
    let seconds = number.parse::<f64>().ok()? * unit;
    Some(Duration::from_secs_f64(seconds.clamp(0.0, 4e9)))
}

async fn sleep(cmd: Cmd) -> Ran {
    if cmd.args.is_empty() {
        return OptError("missing operand".into()).tell(&cmd, 1).await;
    }
    let mut total = Duration::ZERO;
    for text in &cmd.args {
        if let Some(flag) = text.strip_prefix('-').filter(|f| !f.is_empty()) {
            let first = flag.chars().next().unwrap_or('-');
            return OptError(format!("invalid option -- '{first}'")).tell(&cmd, 1).await;
        }
        match duration(text) {
            Some(d) => total = total.saturating_add(d),
            None => return OptError(format!("invalid time interval ‘{text}’")).tell(&cmd, 1).await,
        }
    }
    cmd.sim().sleep(total).await;
    Ok(0)
}

const TIMEOUT: &[Opt] = &[
    Opt::value('s', "signal"),
    Opt::value('k', "kill-after"),
    Opt::flag('v', "verbose"),
    Opt::flag('\0', "preserve-status"),
    Opt::flag('\0', "foreground"),
];

async fn timeout(cmd: Cmd) -> Ran {
    let o = match Opts::parse_first(&cmd.args, TIMEOUT) {
        Ok(o) => o,
        Err(error) => return error.tell(&cmd, 125).await,
    };
    let [limit, name, args @ ..] = o.operands.as_slice() else {
        return OptError("missing operand".into()).tell(&cmd, 125).await;
    };
    let Some(limit) = duration(limit) else {
        return OptError(format!("invalid time interval ‘{limit}’")).tell(&cmd, 125).await;
    };
    if !cmd.exists(name) {
        return cmd.fail(127, &format!("failed to run command ‘{name}’: No such file or directory")).await;
    }
    let name_of = o.get('s').unwrap_or("TERM");
    let Some(signal) = signal::number(name_of) else {
        return OptError(format!("‘{name_of}’: invalid signal")).tell(&cmd, 125).await;
    };
    let group = Group::default();
    let run = group.run(cmd.run_in(&group, name, args.to_vec(), &cmd.io));
    futures::pin_mut!(run);
    if !limit.is_zero() {
        let sim = cmd.sim();
        if let Ok(status) = sim.timeout(limit, run.as_mut()).await {
            return Ok(status.unwrap_or(128 + signal));
        }
        if signal == 9 {
            return Ok(137);
        }
        group.send(signal);
        let ended = match o.get('k').and_then(duration) {
            None => run.await,
            Some(more) => match sim.timeout(more, run).await {
                Ok(ended) => ended,
                Err(_) => return Ok(137),
            },
        };
        let preserve = o.has_long("preserve-status");
        return Ok(if preserve { ended.unwrap_or(128 + signal) } else { 124 });
    }
    Ok(run.await.unwrap_or(128 + signal))
}

const WATCH: &[Opt] = &[
    Opt::value('n', "interval"),
    Opt::flag('t', "no-title"),
    Opt::flag('d', "differences"),
    Opt::flag('e', "errexit"),
    Opt::flag('g', "chgexit"),
    Opt::flag('x', "exec"),
    Opt::flag('b', "beep"),
    Opt::flag('c', "color"),
];

async fn watch(cmd: Cmd) -> Ran {
    let o = match Opts::parse_first(&cmd.args, WATCH) {
        Ok(o) => o,
        Err(error) => return error.tell(&cmd, 1).await,
    };
    if o.operands.is_empty() {
        return OptError("missing operand".into()).tell(&cmd, 1).await;
    }
    let text = o.get('n').unwrap_or("2");
    let Some(interval) = duration(text) else {
        return cmd.fail(1, &format!("failed to parse argument: '{text}'")).await;
    };
    let interval = interval.max(Duration::from_millis(100));
    let line = o.operands.join(" ");
    let mut last: Option<Vec<u8>> = None;
    loop {
        let (writer, reader) = pipe();
        let io = Io { stdin: crate::Input::empty(), stdout: writer.clone(), stderr: writer };
        let (status, shown) = {
            let run = async {
                let (name, args) = match (o.has('x'), o.operands.split_first()) {
                    (true, Some((name, args))) => (name.as_str(), args.to_vec()),
                    _ => ("sh", vec!["-c".to_owned(), line.clone()]),
                };
                let status = cmd.run(name, args, &io).await;
                drop(io);
                status
            };
            futures::join!(run, reader.read_all())
        };
        cmd.host().clear();
        if !o.has('t') {
            let seconds = interval.as_secs_f64();
            let left = format!("Every {seconds:.1}s: {line}");
            let right =
                format!("etcdscope: {}", date::format("%a %b %e %H:%M:%S %Y", cmd.sim().unix_nanos(), 0));
            let gap = 80usize.saturating_sub(left.chars().count() + right.len()).max(1);
            cmd.out(format!("{left}{}{right}\n\n", " ".repeat(gap))).await?;
        }
        cmd.out(shown.clone()).await?;
        if o.has('e') && status != 0 {
            complain(&cmd, "command exit with a non-zero status, press a key to exit").await?;
            return Ok(8);
        }
        if o.has('g') && last.as_ref().is_some_and(|l| *l != shown) {
            return Ok(0);
        }
        last = Some(shown);
        cmd.sim().sleep(interval).await;
    }
}
