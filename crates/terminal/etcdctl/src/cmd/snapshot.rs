//! `snapshot save`, and `etcdutl snapshot status` (etcd `client/v3/snapshot`, `etcdutl/snapshot`).

use super::log::COMMAND;
use super::{BAD_ARGS, Call, Done, Fail, GENERIC, INTERRUPTED, error_text, format};
use crate::{Cmd, Ran};
use apimachinery::json::Json;
use etcd_server::SnapshotStatus;

pub(super) async fn save(call: &Call) -> Done {
    let [file] = call.args() else {
        return Err(Fail(BAD_ARGS, "snapshot save expects one argument <filename>".to_owned()));
    };
    let endpoints = call.flags.get("endpoints");
    if endpoints.contains(',') {
        let text = format!(
            "snapshot must be requested to one selected node, not multiple [{}]",
            endpoints.replace(',', " ")
        );
        return Err(Fail(INTERRUPTED, text));
    }
    let failed = |s: wire::rpc::Status| Fail(INTERRUPTED, error_text(&s));
    let start = call.cmd.sim().now();
    let told = |logger: &str, caller: &str, message: &str, more: &[(&str, Json)]| {
        call.log.add("info", logger, caller, message, more);
    };
    let part = Json::from(format!("{file}.part"));
    told("", "snapshot/v3_snapshot.go:83", "created temporary db file", &[("path", part)]);
    let stream = call.client.snapshot(call.ctx).await.map_err(failed)?;
    told(COMMAND, "v3@v3.6.14/maintenance.go:236", "opened snapshot stream; downloading", &[]);
    let endpoint = ("endpoint", Json::from(endpoints));
    told("", "snapshot/v3_snapshot.go:96", "fetching snapshot", core::slice::from_ref(&endpoint));
    let (mut all, mut version) = (Vec::new(), String::new());
    while let Some(r) = stream.recv().await.map_err(failed)? {
        all.extend_from_slice(&r.blob);
        version = r.version;
    }
    told(COMMAND, "v3@v3.6.14/maintenance.go:302", "completed snapshot read; closing", &[]);
    let facts = [
        endpoint,
        ("size", Json::from(format::human(all.len() as i64))),
        ("took", Json::from(format::go_duration(call.cmd.sim().now() - start))),
        ("etcd-version", Json::from(&version)),
    ];
    told("", "snapshot/v3_snapshot.go:111", "fetched snapshot", &facts);
    let path = call.cmd.path(file);
    let written = call.cmd.fs().write(&path, &all);
    written.map_err(|e| {
        let why = e.to_string().to_lowercase(); // as Go writes it
        Fail(INTERRUPTED, format!("could not open {file}.part (open {file}.part: {why})"))
    })?;
    let _ = call.cmd.fs().set_mode(&path, 0o600); // it was written just now
    told("", "snapshot/v3_snapshot.go:121", "saved", &[("path", Json::from(file))]);
    call.print(format!("Snapshot saved at {file}\nServer version {version}\n")).await?;
    Ok(0)
}

/// `etcdutl`: snapshots that were saved.
pub(super) async fn etcdutl(cmd: Cmd) -> Ran {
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
            super::server::restore(&cmd, &cmd.args[at + 1..]).await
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
async fn hash(cmd: &Cmd) -> Ran {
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
            Ok(bytes) => etcd_server::hash_of(&bytes, rev),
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
        "table" => format::table(&["HASH", "HASH REVISION", "COMPACT REVISION"], &[row.to_vec()]),
        _ => row.join(", ") + "\n",
    };
    cmd.out(text).await?;
    Ok(0)
}

async fn status(cmd: &Cmd, file: Option<&String>) -> Ran {
    let Some(file) = file else {
        cmd.err("Error: snapshot status requires exactly one argument\n").await?;
        return Ok(BAD_ARGS);
    };
    let summary = match cmd.fs().read(&cmd.path(file)) {
        Ok(bytes) => SnapshotStatus::of(&bytes).map_err(|e| e.to_string()),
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
        format::human(s.total_size as i64),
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
        format::table(&["HASH", "REVISION", "TOTAL KEYS", "TOTAL SIZE", "VERSION"], &[row])
    } else {
        row.join(", ") + "\n"
    };
    cmd.out(text).await?;
    Ok(0)
}
