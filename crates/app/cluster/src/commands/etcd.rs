//! `etcd`: runs a member in a process of its own until it exits or the command is interrupted.

use crate::etcd_launch::{format_log, launch};
use crate::guests;
use etcd_server::{Cluster, ConfigError, ExitReason, MemberConfig};
use futures::future::{Either, select};
use futures::{StreamExt, channel::mpsc};
use shell::{Cmd, CommandResult, Fs};
use sim::Duration;
use upstream::ETCD;

/// Interval at which a database that another member has open is tried again.
pub(super) const LOCK_INTERVAL: Duration = Duration::from_millis(500);

/// Stops the member and releases its data directory, however the command ends.
struct Running {
    fs: Fs,
    etcd: Cluster,
}

impl Drop for Running {
    fn drop(&mut self) {
        self.etcd.stop(0);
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
    loop {
        // `select` polls the log first, so its last line is printed.
        match select(lines.next(), core::pin::pin!(etcd.exited(index))).await {
            Either::Left((line, _)) => cmd.err(line.unwrap_or_default()).await?,
            Either::Right((reason, _)) => return Ok(reason.status()),
        }
    }
}
