//! `timeout`.

use crate::getopt::{Opt, OptError, Opts};
use crate::sleep::duration;
use shell::signal::{self, Group};
use shell::{Cmd, CommandResult};

const TIMEOUT: &[Opt] = &[
    Opt::value('s', "signal"),
    Opt::value('k', "kill-after"),
    Opt::flag('v', "verbose"),
    Opt::flag('\0', "preserve-status"),
    Opt::flag('\0', "foreground"),
];

pub(crate) async fn timeout(cmd: Cmd) -> CommandResult {
    let o = match Opts::parse_first(&cmd.args, TIMEOUT) {
        Ok(o) => o,
        Err(error) => return error.report(&cmd, 125).await,
    };
    let [limit, name, args @ ..] = o.operands.as_slice() else {
        return OptError("missing operand".into()).report(&cmd, 125).await;
    };
    let Some(limit) = duration(limit) else {
        return OptError(format!("invalid time interval ‘{limit}’")).report(&cmd, 125).await;
    };
    if !cmd.exists(name) {
        return cmd.fail(127, &format!("failed to run command ‘{name}’: No such file or directory")).await;
    }
    let name_of = o.get('s').unwrap_or("TERM");
    let Some(signal) = signal::number(name_of) else {
        return OptError(format!("‘{name_of}’: invalid signal")).report(&cmd, 125).await;
    };
    if signal == signal::STOP {
        return cmd.fail(125, signal::STOP_GAP).await;
    }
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
