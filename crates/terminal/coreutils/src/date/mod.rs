//! `date`, on the virtual clock.

pub(crate) mod parse;
pub(crate) mod timezone;

use crate::getopt::{Opt, OptError, opts};
use shell::strftime::format_at;
use shell::{Cmd, CommandResult};
use timezone::Zone;

/// Formats Unix nanoseconds in a time zone.
pub(crate) fn format_in(pattern: &str, nanos: i64, zone: &Zone) -> String {
    let (offset, name) = zone.at(nanos);
    format_at(pattern, nanos, (offset, &name))
}

const OPTIONS: &[Opt] = &[
    Opt::flag('u', "utc"),
    Opt::flag('\0', "universal"),
    Opt::value('d', "date"),
    Opt::value('r', "reference"),
    Opt::flag('R', "rfc-email"),
    Opt::optional('I', "iso-8601"),
    Opt::value('\0', "rfc-3339"),
];

pub(crate) async fn date(cmd: Cmd) -> CommandResult {
    let opts = opts!(cmd, OPTIONS, 1);
    let now = cmd.sim().unix_nanos();
    let universal = opts.has('u') || opts.has_long("universal");
    let zone = Zone::of(cmd.env.get("TZ").filter(|_| !universal));
    let mut when = now;
    if let Some(text) = opts.get('d') {
        match parse::parse(text, now, &zone) {
            Some(nanos) => when = nanos,
            None => {
                return cmd.fail(1, &format!("invalid date ‘{text}’")).await;
            }
        }
    }
    if let Some(file) = opts.get('r') {
        match cmd.fs().stat(&cmd.path(file)) {
            Ok(m) => when = m.mtime,
            Err(error) => {
                return cmd.fail(1, &format!("{file}: {error}")).await;
            }
        }
    }
    let mut pattern = "%a %b %e %H:%M:%S %Z %Y".to_string();
    if opts.has('R') {
        pattern = "%a, %d %b %Y %H:%M:%S %z".into();
    }
    if let Some(kind) = opts.get('I') {
        pattern = match kind {
            "" | "date" => "%Y-%m-%d",
            "hours" => "%Y-%m-%dT%H%:z",
            "minutes" => "%Y-%m-%dT%H:%M%:z",
            "seconds" => "%Y-%m-%dT%H:%M:%S%:z",
            "ns" => "%Y-%m-%dT%H:%M:%S,%N%:z",
            other => {
                return cmd.fail(1, &format!("invalid argument ‘{other}’ for '--iso-8601'")).await;
            }
        }
        .into();
    }
    if let Some(kind) = opts.long("rfc-3339") {
        pattern = match kind {
            "date" => "%Y-%m-%d",
            "seconds" => "%Y-%m-%d %H:%M:%S%:z",
            "ns" => "%Y-%m-%d %H:%M:%S.%N%:z",
            other => {
                return cmd.fail(1, &format!("invalid argument ‘{other}’ for '--rfc-3339'")).await;
            }
        }
        .into();
    }
    match opts.operands.as_slice() {
        [] => {}
        [one] => match one.strip_prefix('+') {
            Some(p) => pattern = p.to_string(),
            None => {
                return cmd.fail(1, "cannot set date: Operation not permitted").await;
            }
        },
        [_, extra, ..] => {
            return OptError(format!("extra operand ‘{extra}’")).report(&cmd, 1).await;
        }
    }
    cmd.out(format_in(&pattern, when, &zone) + "\n").await?;
    Ok(0)
}
