//! `etcdutl snapshot restore`. It writes only to directories that are empty or missing.

use super::{Failure, Invocation, error, log, os_error};
use crate::etcd_launch::{SNAP_DIR, WAL_DIR};
use etcd_server::restore::{HASH_BYTES, RestoreTarget, SnapshotFile};
use etcdctl::BAD_ARGS;
use serde_json::json;
use shell::{Cmd, FsError};

pub(super) async fn restore(cmd: &Cmd, call: &Invocation) -> Result<(), Failure> {
    let [file] = call.flags.args.as_slice() else {
        return Err(Failure::Error(BAD_ARGS, "snapshot restore requires exactly one argument".into()));
    };
    let number = |flag| call.get(flag).parse::<u64>().unwrap_or(0);
    let bump = number("bump-revision");
    if (bump > 0) != call.flags.on("mark-compacted") {
        return Err(Failure::Error(BAD_ARGS, "--mark-compacted required if --revision-bump > 0".into()));
    }
    let [name, peer_urls, cluster, token] =
        ["name", "initial-advertise-peer-urls", "initial-cluster", "initial-cluster-token"]
            .map(|flag| call.get(flag));
    let target = RestoreTarget::new(&cmd.sim().net(), name, peer_urls, cluster, token).map_err(error)?;

    let path_or = |flag, default: String| {
        Some(call.get(flag)).filter(|path| !path.is_empty()).map_or(default, str::to_owned)
    };
    let data_dir = path_or("data-dir", format!("{name}.etcd"));
    let [snap_dir, wal_dir] =
        [SNAP_DIR, WAL_DIR].map(|dir| format!("{}/{dir}", data_dir.trim_end_matches('/')));
    let wal_dir = path_or("wal-dir", wal_dir);
    let fs = cmd.fs();
    if fs.stat(&cmd.path(&data_dir)).is_ok() && fs.list(&cmd.path(&data_dir)) != Ok(Vec::new()) {
        return Err(error(format!("data-dir {data_dir:?} not empty or could not be read")));
    }
    if fs.stat(&cmd.path(&wal_dir)).is_ok() {
        return Err(error(format!("wal-dir {wal_dir:?} exists")));
    }
    let fields = [
        ("path", json!(file)),
        ("wal-dir", json!(wal_dir)),
        ("data-dir", json!(data_dir)),
        ("snap-dir", json!(snap_dir)),
        ("initial-memory-map-size", json!(number("initial-memory-map-size"))),
    ];
    log(cmd, "snapshot/v3_snapshot.go:306", "restoring snapshot", &fields).await?;

    let content = fs.read(&cmd.path(file));
    let content = content
        .map_err(|e| error(os_error(if e == FsError::IsDirectory { "read" } else { "open" }, file, e)))?;
    if content.len() < HASH_BYTES {
        return Err(error(format!("seek {file}: invalid argument")));
    }
    let write = |dir: &str, name: &str, content: &[u8]| {
        let path = cmd.path(&format!("{dir}/{name}"));
        let written = fs.write_all(&path, content).and_then(|()| fs.set_mode(&path, 0o600));
        written.map_err(|cause| error(os_error("mkdir", dir, cause)))
    };
    // As upstream, the copy remains if a check fails.
    let snapshot = SnapshotFile::new(content);
    write(&snap_dir, "db", &snapshot.database)?;
    if !call.flags.on("skip-hash-check") {
        snapshot.verify().map_err(error)?;
    }
    let disk = cmd.sim().disk(&format!("etcdutl@{}", cmd.sim().event()));
    let latest = target.restore(&snapshot.database, bump, &disk).await.map_err(error)?;
    let files = disk.export();
    disk.import(Vec::new());
    for (file, parts) in files {
        let (dir, name) = file.rsplit_once('/').unwrap_or_default();
        write(if dir == WAL_DIR { &wal_dir } else { &snap_dir }, name, &parts.concat())?;
    }
    cmd.sim().note(trace::Note::Finding(trace::Finding::Restored {
        file: file.clone(),
        revision: latest,
        directory: data_dir,
        cluster_id: target.cluster_id(),
        members: target.members().count(),
        start: latest.saturating_add_unsigned(bump).max(1),
    }));
    log_changes(cmd, &target, latest, bump).await?;
    Ok(log(cmd, "snapshot/v3_snapshot.go:334", "restored snapshot", &fields).await?)
}

/// Logs how the restored database differs from the snapshot, whose last revision was `latest`.
async fn log_changes(cmd: &Cmd, target: &RestoreTarget, latest: i64, bump: u64) -> Result<(), Failure> {
    log(cmd, "schema/membership.go:125", "Trimming membership information from the backend...", &[]).await?;
    if bump > 0 {
        let bumped = json!(latest.saturating_add_unsigned(bump));
        let fields = [
            ("latest-revision", json!(latest)),
            ("bump-amount", json!(bump)),
            ("new-latest-revision", bumped.clone()),
        ];
        log(cmd, "snapshot/v3_snapshot.go:397", "bumping latest revision", &fields).await?;
        log(cmd, "snapshot/v3_snapshot.go:414", "marking revision compacted", &[("revision", bumped)])
            .await?;
    }
    for (id, peer_urls) in target.members() {
        let fields = [
            ("cluster-id", json!(format!("{:x}", target.cluster_id()))),
            ("local-member-id", json!("0")),
            ("added-peer-id", json!(format!("{id:x}"))),
            ("added-peer-peer-urls", json!(peer_urls)),
            ("added-peer-is-learner", json!(false)),
        ];
        log(cmd, "membership/cluster.go:408", "added member", &fields).await?;
    }
    Ok(())
}
