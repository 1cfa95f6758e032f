//! `etcd`: runs a standalone member from a data directory.
//!
//! Only the database is stored there; the WAL and snapshot files are placeholders.

use etcd_server::{StandaloneConfig, StandaloneMember};
use etcdctl::log::line;
use shell::{Cmd, CommandResult, Fs};
use sim::Duration;
use std::collections::BTreeMap;

pub(super) const DATABASE: &str = "member/snap/db";
pub(super) const WAL: &str = "member/wal/0000000000000000-0000000000000000.wal";
pub(super) const DEFAULT_PEER_URL: &str = "http://localhost:2380";

/// Parses flags as Go's `flag` package does, which etcd uses instead of pflag: one dash is the same as two.
fn parse_flags(args: &[String]) -> BTreeMap<String, String> {
    let mut flags = BTreeMap::new();
    let mut it = args.iter().peekable();
    while let Some(a) = it.next() {
        let Some(name) = a.strip_prefix("--").or(a.strip_prefix('-')).filter(|n| !n.is_empty()) else {
            continue;
        };
        let (name, value) = match name.split_once('=') {
            Some((n, v)) => (n, v.to_owned()),
            None if SWITCHES.contains(&name) => (name, "true".to_owned()),
            None => (name, it.next_if(|v| !v.starts_with('-')).cloned().unwrap_or_else(|| "true".to_owned())),
        };
        flags.insert(name.to_owned(), value);
    }
    flags
}

const SWITCHES: [&str; 4] = ["version", "help", "h", "force-new-cluster"];

/// Writes the database back into its folder when the program ends, however it ends.
struct DataDir {
    fs: Fs,
    path: String,
    member: StandaloneMember,
}

impl Drop for DataDir {
    fn drop(&mut self) {
        if let Some(database) = self.member.export_database() {
            let _ = self.fs.write_all(&format!("{}/{DATABASE}", self.path), &database); // a full disk keeps the old file
        }
    }
}

/// Checks whether the address's port is already in use.
async fn is_in_use(cmd: &Cmd, address: &str) -> bool {
    let reached =
        cmd.sim().timeout(Duration::from_millis(20), cmd.sim().net().connect(cmd.process(), address)).await;
    if let Ok(Ok(conn)) = reached {
        conn.close();
        return true;
    }
    false
}

/// `etcd`
pub(super) async fn etcd(cmd: Cmd) -> CommandResult {
    let flags = parse_flags(&cmd.args);
    if flags.contains_key("version") {
        let text = "etcd Version: 3.6.14\nGit SHA: Not provided (use ./build instead of go build)\nGo Version: go1.25\n\
                    Go OS/Arch: linux/amd64\n";
        cmd.out(text).await?;
        return Ok(0);
    }
    let url = |name: &str, default: &str| {
        let given = flags.get(name).map_or(default, String::as_str).split(',').next().unwrap_or(default);
        given.replace("localhost", "127.0.0.1").replace("0.0.0.0", "127.0.0.1").replace("https://", "http://")
    };
    let client_url = url("listen-client-urls", "http://localhost:2379");
    let peer_url = url("listen-peer-urls", DEFAULT_PEER_URL);
    let name = flags.get("name").cloned().unwrap_or_else(|| "default".to_owned());
    let dir = flags.get("data-dir").cloned().unwrap_or_else(|| format!("{name}.etcd"));
    for (what, url) in [("peer", &peer_url), ("client", &client_url)] {
        let address = url.strip_prefix("http://").unwrap_or(url);
        if is_in_use(&cmd, address).await {
            let why = format!("listen tcp {address}: bind: address already in use");
            let text = if what == "peer" { "discovery failed" } else { "listener failed" };
            cmd.err(line(&cmd, "fatal", "etcdmain/etcd.go:183", text, &[("error", &why)])).await?;
            return Ok(1);
        }
    }
    let path = cmd.path(&dir);
    let saved = cmd.fs().read(&format!("{path}/{DATABASE}")).ok();
    let start = StandaloneConfig { name, client_url, peer_url, database: saved };
    let member = match start.start(cmd.sim()) {
        Ok(m) => m,
        Err(why) => {
            cmd.err(line(
                &cmd,
                "fatal",
                "etcdmain/etcd.go:183",
                "discovery failed",
                &[("error", &why.to_string())],
            ))
            .await?;
            return Ok(1);
        }
    };
    let _ = cmd.fs().write_all(&format!("{path}/{WAL}"), b""); // as above
    let data_dir = DataDir { fs: cmd.fs().clone(), path, member };
    let mut printed = 0;
    loop {
        let log = data_dir.member.log();
        for l in log.iter().skip(printed) {
            let level = l.level.to_lowercase();
            cmd.err(line(&cmd, &level, "etcdserver/zap_raft.go:77", &l.text, &[])).await?;
        }
        printed = log.len();
        cmd.sim().sleep(Duration::from_millis(500)).await;
    }
}
