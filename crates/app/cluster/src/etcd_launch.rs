//! Starts an etcd member from a command line, with its data directory in the terminals' file system.
//!
//! Static Pods and the `etcd` command both start here. The member's disk is mounted at its data directory, so that the
//! user can list, move or delete the files that it writes. In the basic profile, the cluster's own members are started
//! directly and have no directory in the shell.

use etcd_server::{Cluster, ExitReason, LogLine, MemberConfig};
use shell::Fs;
use sim::Sim;
use std::collections::BTreeMap;
use std::rc::Rc;

/// The directory of the database and the `.snap` files, relative to the data directory.
pub(crate) const SNAP_DIR: &str = "member/snap";
/// The default directory of the WAL, relative to the data directory.
pub(crate) const WAL_DIR: &str = "member/wal";

/// Starts `etcd ARGS` in slot `index` of `etcd`, after stopping the member that runs there. Paths in the flags are
/// resolved against `cwd`, then mapped by `host_path` to paths in `fs`.
///
/// # Errors
/// The member exited at once. Like a later exit, this is logged and reported by [`Cluster::exit_reason`].
pub fn launch(
    fs: &Fs,
    etcd: &Cluster,
    index: usize,
    args: &[String],
    env: &BTreeMap<String, String>,
    cwd: &str,
    host_path: impl Fn(&str) -> String + 'static,
) -> Result<(), ExitReason> {
    etcd.stop(index);
    let cwd = cwd.to_owned();
    let locate = move |path: &str| host_path(&Fs::resolve(&cwd, path));
    let prepare = || {
        let mut config = MemberConfig::parse(args, env)?;
        let process = etcd.process(index);
        let snap_dir = locate(&format!("{}/{SNAP_DIR}", config.data_dir));
        if is_locked(fs, process.sim(), &format!("{snap_dir}/db")) {
            return Err(ExitReason::DataDirLocked(format!("{}/{SNAP_DIR}/db", config.data_dir)));
        }
        let directories = [(SNAP_DIR, snap_dir), (WAL_DIR, locate(&config.wal_dir))];
        fs.mount(&process.sim().disk(process.name()), &directories).map_err(|e| {
            ExitReason::DataDir(format!("mkdir {}: {}", config.data_dir, e.to_string().to_lowercase()))
        })?;
        let fs = fs.clone();
        config.read_file = Rc::new(move |path| fs.read(&locate(path)).ok());
        Ok(config)
    };
    match prepare() {
        Ok(config) => etcd.start_member(index, config),
        Err(reason) => etcd.fail(index, reason),
    }
    etcd.exit_reason(index).map_or(Ok(()), Err)
}

/// Reports whether a running member has the database file at `path` open.
pub(crate) fn is_locked(fs: &Fs, sim: &Sim, path: &str) -> bool {
    fs.disk_at(path).is_some_and(|disk| sim.process(disk.name()).alive())
}

/// Formats a line that is being logged as etcd's JSON, with a final newline.
pub fn format_log(sim: &Sim, line: &LogLine) -> String {
    let quote = |text: &str| serde_json::Value::from(text).to_string();
    let time = apimachinery::time::Time::from_unix_nanos(sim.unix_nanos()).to_rfc3339_micro();
    let fields: String =
        line.fields.iter().map(|(name, value)| format!(",\"{name}\":{}", quote(value))).collect();
    format!(
        "{{\"level\":\"{}\",\"ts\":\"{time}\",\"msg\":{}{fields}}}\n",
        line.level.to_lowercase(),
        quote(&line.text)
    )
}
