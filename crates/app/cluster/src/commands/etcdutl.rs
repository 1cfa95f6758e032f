//! `etcdutl`.

use super::etcd::{DATABASE, DEFAULT_PEER_URL, WAL, arguments};
use etcd_server::SnapshotStatus;
use etcdctl::log::line;
use etcdctl::{BAD_ARGS, GENERIC, printer};
use sha2::{Digest, Sha256};
use shell::{Cmd, CommandResult};

const SNAPSHOT: &str = "member/snap/0000000000000001-0000000000000001.snap";

/// Bytes as Go prints them.
fn bytes(b: &[u8]) -> String {
    format!("{b:?}").replace(',', "")
}

/// `etcdutl snapshot restore`
pub(super) async fn restore(cmd: &Cmd, args: &[String]) -> CommandResult {
    let (flags, rest) = arguments(args);
    let fail = async |status: i32, text: String| -> CommandResult {
        cmd.err(format!("Error: {text}\n")).await?;
        Ok(status)
    };
    let [file] = rest.as_slice() else {
        return fail(BAD_ARGS, "snapshot restore requires exactly one argument".to_owned()).await;
    };
    let get = |name: &str, default: &str| flags.get(name).cloned().unwrap_or_else(|| default.to_owned());
    let name = get("name", "default");
    let cluster = get("initial-cluster", &format!("{name}={DEFAULT_PEER_URL}"));
    let Some((_, url)) = cluster.split(',').filter_map(|m| m.split_once('=')).find(|m| m.0 == name) else {
        return fail(
            GENERIC,
            format!("couldn't find local name \"{name}\" in the initial cluster configuration"),
        )
        .await;
    };
    let advertised = get("initial-advertise-peer-urls", DEFAULT_PEER_URL);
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
    let fields = [("path", file.as_str()), ("wal-dir", &wal), ("data-dir", &dir), ("snap-dir", &snap)];
    cmd.err(line(cmd, "info", "snapshot/v3_snapshot.go:305", "restoring snapshot", &fields)).await?;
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
    if etcd_server::SnapshotStatus::read(&database).is_err() {
        return fail(GENERIC, "invalid database".to_owned()).await;
    }
    for (path, content) in [(DATABASE, &database[..]), (SNAPSHOT, name.as_bytes()), (WAL, name.as_bytes())] {
        if let Err(e) = cmd.fs().write_all(&at(path), content) {
            return fail(GENERIC, format!("open {dir}/{path}: {e}")).await;
        }
    }
    cmd.err(line(cmd, "info", "snapshot/v3_snapshot.go:333", "restored snapshot", &fields)).await?;
    Ok(0)
}

/// Runs `etcdutl`, which operates on snapshot files.
pub(super) async fn etcdutl(cmd: Cmd) -> CommandResult {
    let mut words = cmd
        .args
        .iter()
        .filter(|a| !a.starts_with('-') && !["json", "table", "simple", "fields"].contains(&a.as_str()));
    let what = (words.next().map(String::as_str), words.next().map(String::as_str));
    match what {
        (Some("version"), None) => {
            cmd.out("etcdutl version: 3.6.14\nAPI version: 3.6\n").await?;
            Ok(0)
        }
        (Some("snapshot"), Some("restore")) => {
            let at = cmd.args.iter().position(|a| a == "restore").unwrap_or(0);
            restore(&cmd, &cmd.args[at + 1..]).await
        }
        (Some("snapshot"), Some("status")) => status(&cmd, words.next()).await,
        (Some("hashkv"), _) => hash(&cmd).await,
        _ => {
            let line = cmd.args.join(" ");
            cmd.err(format!("Error: not modelled here: etcdutl {line}\n")).await?;
            Ok(GENERIC)
        }
    }
}

/// `etcdutl hashkv`
async fn hash(cmd: &Cmd) -> CommandResult {
    let (mut rev, mut form, mut files) = (Ok(0), "simple", Vec::new());
    let mut args = cmd.args.iter().filter(|a| *a != "hashkv");
    while let Some(a) = args.next() {
        let (flag, attached) = a.split_once('=').map_or((a.as_str(), None), |(f, v)| (f, Some(v)));
        let mut value = || attached.or_else(|| args.next().map(String::as_str)).unwrap_or_default();
        match flag {
            "--rev" => rev = value().parse::<i64>(),
            "-w" | "--write-out" => form = value(),
            _ => files.push(a),
        }
    }
    let done = match (files.as_slice(), rev) {
        ([file], Ok(rev)) => match cmd.fs().read(&cmd.path(file)) {
            Ok(bytes) => etcd_server::hash_kv(&bytes, rev).map_err(|e| e.to_string()),
            Err(_) => Err(format!("stat {file}: no such file or directory")),
        },
        (_, Err(e)) => Err(format!("invalid argument for \"--rev\" flag: {e}")),
        (files, _) => Err(format!("accepts 1 arg(s), received {}", files.len())),
    };
    let h = match done {
        Ok(h) => h,
        Err(e) => {
            cmd.err(format!("Error: {e}\n")).await?;
            return Ok(GENERIC);
        }
    };
    let row = [h.hash.to_string(), h.revision.to_string(), h.compact_revision.to_string()];
    let text = match form {
        "json" => {
            let [hash, rev, compact] = row;
            format!("{{\"hash\":{hash},\"hashRevision\":{rev},\"compactRevision\":{compact}}}\n")
        }
        "fields" => {
            let [hash, rev, compact] = row;
            format!("\"Hash\" : {hash}\n\"Hash revision\" : {rev}\n\"Compact revision\" : {compact}\n")
        }
        "table" => printer::table(&["HASH", "HASH REVISION", "COMPACT REVISION"], &[row.to_vec()]),
        _ => row.join(", ") + "\n",
    };
    cmd.out(text).await?;
    Ok(0)
}

async fn status(cmd: &Cmd, file: Option<&String>) -> CommandResult {
    let Some(file) = file else {
        cmd.err("Error: snapshot status requires exactly one argument\n").await?;
        return Ok(BAD_ARGS);
    };
    let summary = match cmd.fs().read(&cmd.path(file)) {
        Ok(bytes) => SnapshotStatus::read(&bytes).map_err(|e| e.to_string()),
        Err(_) => Err(format!("stat {file}: no such file or directory")),
    };
    let s = match summary {
        Ok(s) => s,
        Err(e) => {
            cmd.err(format!("Error: {e}\n")).await?;
            return Ok(GENERIC);
        }
    };
    let given = |name: &str| cmd.args.iter().any(|a| a == name || a.ends_with(&format!("={name}")));
    let row = vec![
        format!("{:x}", s.hash),
        s.revision.to_string(),
        s.total_keys.to_string(),
        printer::human(s.total_size as i64),
        s.version.clone(),
    ];
    let text = if given("json") {
        format!(
            "{{\"hash\":{},\"revision\":{},\"totalKey\":{},\"totalSize\":{},\"version\":\"{}\"}}\n",
            s.hash, s.revision, s.total_keys, s.total_size, s.version
        )
    } else if given("fields") {
        format!(
            "\"Hash\" : {}\n\"Revision\" : {}\n\"Keys\" : {}\n\"Size\" : {}\n\"Version\" : {}\n",
            s.hash, s.revision, s.total_keys, s.total_size, s.version
        )
    } else if given("table") {
        printer::table(&["HASH", "REVISION", "TOTAL KEYS", "TOTAL SIZE", "VERSION"], &[row])
    } else {
        row.join(", ") + "\n"
    };
    cmd.out(text).await?;
    Ok(0)
}
