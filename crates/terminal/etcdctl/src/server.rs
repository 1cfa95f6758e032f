//! `etcd` typed into the terminal, and `etcdutl snapshot restore`, which makes the folder that it starts from.
//!
//! The folder holds the database; the log (`wal`) and the snapshot file beside it are there by name only.

use super::flags::duration;
use super::{BAD_ARGS, GENERIC};
use crate::{Cmd, Fs, Ran};
use etcd_server::{Alone, Running};
use sha2::{Digest, Sha256};
use sim::Duration;
use std::collections::BTreeMap;

const DATABASE: &str = "member/snap/db";
const SNAPSHOT: &str = "member/snap/0000000000000001-0000000000000001.snap";
const WAL: &str = "member/wal/0000000000000000-0000000000000000.wal";
const HERE: &str = "http://localhost:2380";

/// `--name=value`, `--name value` and `-name value`, and what is no flag.
fn arguments(args: &[String]) -> (BTreeMap<String, String>, Vec<String>) {
    let (mut flags, mut rest) = (BTreeMap::new(), Vec::new());
    let mut it = args.iter().peekable();
    while let Some(a) = it.next() {
        let Some(name) = a.strip_prefix("--").or(a.strip_prefix('-')).filter(|n| !n.is_empty()) else {
            rest.push(a.clone());
            continue;
        };
        let (name, value) = match name.split_once('=') {
            Some((n, v)) => (n, v.to_owned()),
            None if SWITCHES.contains(&name) => (name, "true".to_owned()),
            None => (name, it.next_if(|v| !v.starts_with('-')).cloned().unwrap_or_else(|| "true".to_owned())),
        };
        flags.insert(name.to_owned(), value);
    }
    (flags, rest)
}

const SWITCHES: [&str; 6] =
    ["skip-hash-check", "mark-compacted", "version", "help", "h", "force-new-cluster"];

/// A line of etcd's log.
pub(super) fn line(cmd: &Cmd, level: &str, caller: &str, message: &str, more: &[(&str, &str)]) -> String {
    let more: Vec<_> = more.iter().map(|(k, v)| (*k, apimachinery::json::Json::from(*v))).collect();
    super::log::record(cmd.sim(), level, "", caller, message, &more)
}

/// Bytes as Go prints them.
fn bytes(b: &[u8]) -> String {
    format!("{b:?}").replace(',', "")
}

/// `etcdutl snapshot restore`
pub(super) async fn restore(cmd: &Cmd, args: &[String]) -> Ran {
    let (flags, rest) = arguments(args);
    let fail = async |status: i32, text: String| -> Ran {
        cmd.err(format!("Error: {text}\n")).await?;
        Ok(status)
    };
    let [file] = rest.as_slice() else {
        return fail(BAD_ARGS, "snapshot restore requires exactly one argument".to_owned()).await;
    };
    let get = |name: &str, default: &str| flags.get(name).cloned().unwrap_or_else(|| default.to_owned());
    let name = get("name", "default");
    let cluster = get("initial-cluster", &format!("{name}={HERE}"));
    let Some((_, url)) = cluster.split(',').filter_map(|m| m.split_once('=')).find(|m| m.0 == name) else {
        return fail(
            GENERIC,
            format!("couldn't find local name \"{name}\" in the initial cluster configuration"),
        )
        .await;
    };
    let advertised = get("initial-advertise-peer-urls", HERE);
    if advertised != url {
        let text = format!(
            "--initial-cluster has {name}={url} but missing from --initial-advertise-peer-urls={advertised}"
        );
        return fail(GENERIC, text).await;
    }
    let dir = get("data-dir", &format!("{name}.etcd"));
    let at = |path: &str| cmd.path(&format!("{}/{path}", dir.trim_end_matches('/')));
    let full =
        cmd.fs().list(&cmd.path(&dir)).is_ok_and(|l| !l.is_empty()) || cmd.fs().read(&cmd.path(&dir)).is_ok();
    if full {
        return fail(GENERIC, format!("data-dir \"{dir}\" not empty or could not be read")).await;
    }
    let (snap, wal) = (format!("{dir}/member/snap"), format!("{dir}/member/wal"));
    let facts = [("path", file.as_str()), ("wal-dir", &wal), ("data-dir", &dir), ("snap-dir", &snap)];
    cmd.err(line(cmd, "info", "snapshot/v3_snapshot.go:305", "restoring snapshot", &facts)).await?;
    let Ok(saved) = cmd.fs().read(&cmd.path(file)) else {
        return fail(GENERIC, format!("open {file}: no such file or directory")).await;
    };
    let skip = flags.get("skip-hash-check").is_some_and(|v| v == "true");
    let mut database = saved.clone();
    if saved.len() % 512 == 32 {
        database = saved.slice(..saved.len() - 32);
        let (given, found) = (&saved[saved.len() - 32..], Sha256::digest(&database));
        if !skip && given != &found[..] {
            return fail(GENERIC, format!("expected sha256 {}, got {}", bytes(given), bytes(&found))).await;
        }
    } else if !skip {
        return fail(GENERIC, "snapshot missing hash but --skip-hash-check=false".to_owned()).await;
    }
    if etcd_server::SnapshotStatus::of(&database).is_err() {
        return fail(GENERIC, "invalid database".to_owned()).await;
    }
    for (path, content) in [(DATABASE, &database[..]), (SNAPSHOT, name.as_bytes()), (WAL, name.as_bytes())] {
        if let Err(e) = cmd.fs().write_all(&at(path), content) {
            return fail(GENERIC, format!("open {dir}/{path}: {e}")).await;
        }
    }
    cmd.err(line(cmd, "info", "snapshot/v3_snapshot.go:333", "restored snapshot", &facts)).await?;
    Ok(0)
}

/// Writes the database back into its folder when the program ends, however it ends.
struct Folder {
    fs: Fs,
    path: String,
    member: Running,
}

impl Drop for Folder {
    fn drop(&mut self) {
        if let Some(database) = self.member.saved() {
            let _ = self.fs.write_all(&format!("{}/{DATABASE}", self.path), &database); // a full disk: as it was
        }
    }
}

/// The port of an address that something listens at already.
async fn taken(cmd: &Cmd, address: &str) -> bool {
    let reached =
        cmd.sim().timeout(Duration::from_millis(20), cmd.sim().net().connect(cmd.process(), address)).await;
    if let Ok(Ok(conn)) = reached {
        conn.close();
        return true;
    }
    false
}

/// `etcd`
pub(super) async fn etcd(cmd: Cmd) -> Ran {
    let (flags, _) = arguments(&cmd.args);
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
    let peer_url = url("listen-peer-urls", HERE);
    let name = flags.get("name").cloned().unwrap_or_else(|| "default".to_owned());
    let dir = flags.get("data-dir").cloned().unwrap_or_else(|| format!("{name}.etcd"));
    for (what, url) in [("peer", &peer_url), ("client", &client_url)] {
        let address = url.strip_prefix("http://").unwrap_or(url);
        if taken(&cmd, address).await {
            let why = format!("listen tcp {address}: bind: address already in use");
            let text = if what == "peer" { "discovery failed" } else { "listener failed" };
            cmd.err(line(&cmd, "fatal", "etcdmain/etcd.go:183", text, &[("error", &why)])).await?;
            return Ok(1);
        }
    }
    let path = cmd.path(&dir);
    let saved = cmd.fs().read(&format!("{path}/{DATABASE}")).ok();
    let start = Alone { name, client_url, peer_url, saved };
    let member = match start.start(cmd.sim()) {
        Ok(m) => m,
        Err(why) => {
            cmd.err(line(&cmd, "fatal", "etcdmain/etcd.go:183", "discovery failed", &[("error", &why)]))
                .await?;
            return Ok(1);
        }
    };
    let _ = cmd.fs().write_all(&format!("{path}/{WAL}"), b""); // as above
    let folder = Folder { fs: cmd.fs().clone(), path, member };
    let mut told = 0;
    loop {
        let log = folder.member.log();
        for l in log.iter().skip(told) {
            let level = l.level.to_lowercase();
            cmd.err(line(&cmd, &level, "etcdserver/zap_raft.go:77", &l.text, &[])).await?;
        }
        told = log.len();
        cmd.sim().sleep(duration("500ms").unwrap_or(Duration::from_secs(1))).await;
    }
}
