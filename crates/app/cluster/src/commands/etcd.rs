//! `etcd`: runs a member in a process of its own until it exits. SIGINT and SIGTERM shut it down gracefully.

use crate::etcd_launch::{format_log, launch};
use crate::guests;
use core::pin::pin;
use etcd_server::{Cluster, ConfigError, ExitReason, MemberConfig, ShutdownSignal};
use futures::future::{Either, select};
use futures::{StreamExt, channel::mpsc};
use shell::{Cmd, CommandResult, Fs, Signals};
use sim::Duration;
use upstream::ETCD;

/// Interval at which a database that another member has open is tried again.
pub(super) const LOCK_INTERVAL: Duration = Duration::from_millis(500);

/// Kills the member if it is still running, and releases its data directory, however the command ends.
struct Running {
    fs: Fs,
    etcd: Cluster,
}

impl Drop for Running {
    fn drop(&mut self) {
        self.etcd.crash(0);
        self.etcd.on_log(0, |_| {});
        guests::unregister(&self.etcd);
        let process = self.etcd.process(0);
        self.fs.unmount(&process.sim().disk(process.name()));
    }
}

/// `etcd`
pub(super) async fn etcd(cmd: Cmd) -> CommandResult {
    let name = match MemberConfig::parse(&cmd.args, &cmd.env) {
        Err(ConfigError::VersionRequested) => {
            let build = "Git SHA: Not provided (use ./build instead of go build)\nGo Version: go1.25";
            return cmd
                .out(format!("etcd Version: {ETCD}\n{build}\nGo OS/Arch: linux/amd64\n"))
                .await
                .map(|()| 0);
        }
        Err(ConfigError::HelpRequested) => return cmd.out(etcd_server::usage()).await.map(|()| 0),
        Err(error) if error.is_usage_error() => {
            let usage = "Usage:\n\n  etcd [flags]\n    Start an etcd server.\n\n  etcd -h | --help\n    List the flags.";
            return cmd.err(format!("{error}\n{usage}\n")).await.map(|()| 2);
        }
        config => config.map(|config| config.name).unwrap_or_default(),
    };
    let (sim, etcd, index) = (cmd.sim().clone(), guests::register(cmd.sim(), &name), 0);
    let (sender, mut lines) = mpsc::unbounded();
    etcd.on_log(index, move |line| drop(sender.unbounded_send(format_log(&sim, line))));
    let _running = Running { fs: cmd.fs().clone(), etcd: etcd.clone() };
    let start = || {
        let shell = cmd.shell.clone();
        launch(cmd.fs(), &etcd, index, &cmd.args, &cmd.env, &cmd.cwd, move |path| shell.path(path))
    };
    // As upstream, wait for the lock, and report that once.
    let mut reported = false;
    while let Err(ExitReason::DataDirLocked(_)) = start() {
        if let Some(line) = lines.next().await.filter(|_| !core::mem::replace(&mut reported, true)) {
            cmd.err(line).await?;
        }
        cmd.sim().sleep(LOCK_INTERVAL).await;
    }
    let signals = cmd.signals();
    let mut exit = pin!(exit_status(&etcd, &signals));
    loop {
        // `select` polls the log first, so its last line is printed.
        match select(lines.next(), exit.as_mut()).await {
            Either::Left((line, _)) => cmd.err(line.unwrap_or_default()).await?,
            Either::Right((status, _)) => return Ok(status),
        }
    }
}

/// Waits until the member exits by itself or a signal has ended it, and returns the exit status.
async fn exit_status(etcd: &Cluster, signals: &Signals) -> i32 {
    if let Some(reason) = signals.or(etcd.exited(0)).await {
        return reason.status();
    }
    let mut first = None;
    while let Some(number) = signals.take() {
        let Some(signal) = ShutdownSignal::from_number(number) else { return 128 + number };
        first = first.or(Some(number));
        etcd.shut_down(0, signal);
        signals.or(etcd.process(0).exited()).await;
    }
    // After its shutdown, etcd raises the signal again.
    128 + first.unwrap_or_default()
}
