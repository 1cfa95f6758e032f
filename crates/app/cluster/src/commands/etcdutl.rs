//! `etcdutl`, which operates on snapshot files.

use etcd_server::SnapshotStatus;
use etcdctl::log::line;
use etcdctl::{BAD_ARGS, GENERIC, UNSUPPORTED, printer};
use gocompat::pflag::{Flag, FlagSet, FlagType, Flags};
use sha2::{Digest, Sha256};
use shell::{Cmd, CommandResult};

const DATABASE: &str = "member/snap/db";
const WAL: &str = "member/wal/0000000000000000-0000000000000000.wal";
const DEFAULT_PEER_URL: &str = "http://localhost:2380";
const SNAPSHOT: &str = "member/snap/0000000000000001-0000000000000001.snap";

const GLOBAL: &[Flag] = &[("write-out", 'w', FlagType::String), ("help", 'h', FlagType::NotModelledBool)];
const HASHKV: &[Flag] = &[("rev", ' ', FlagType::Int)];
const RESTORE: &[Flag] = &[
    ("bump-revision", ' ', FlagType::Int),
    ("data-dir", ' ', FlagType::String),
    ("initial-advertise-peer-urls", ' ', FlagType::String),
    ("initial-cluster", ' ', FlagType::String),
    ("initial-cluster-token", ' ', FlagType::String),
    ("initial-memory-map-size", ' ', FlagType::Int),
    ("mark-compacted", ' ', FlagType::Bool),
    ("name", ' ', FlagType::String),
    ("skip-hash-check", ' ', FlagType::Bool),
    ("wal-dir", ' ', FlagType::NotModelled),
];

pub(super) async fn etcdutl(cmd: Cmd) -> CommandResult {
    let mut args = cmd.args.clone();
    let mut subcommand = || {
        let at = FlagSet { global: GLOBAL, ..FlagSet::default() }.first_positional(&args);
        at.map(|at| args.remove(at)).unwrap_or_default()
    };
    let mut name = subcommand();
    if name == "snapshot" {
        name = format!("snapshot {}", subcommand());
    }
    let local = match name.as_str() {
        "version" | "snapshot status" => &[],
        "snapshot restore" => RESTORE,
        "hashkv" => HASHKV,
        _ => return fail(&cmd, GENERIC, format!("not modelled here: etcdutl {}", cmd.args.join(" "))).await,
    };
    let flags = match (FlagSet { local, global: GLOBAL, normalize: false }).parse(&args) {
        Ok(flags) => flags,
        Err(error) => return fail(&cmd, GENERIC, error).await,
    };
    match name.as_str() {
        "snapshot status" => status(&cmd, &flags).await,
        "snapshot restore" => restore(&cmd, &flags).await,
        "hashkv" => hash(&cmd, &flags).await,
        _ => cmd.out("etcdutl version: 3.6.14\nAPI version: 3.6\n").await.map(|()| 0),
    }
}

async fn fail(cmd: &Cmd, status: i32, message: String) -> CommandResult {
    cmd.err(format!("Error: {message}\n")).await?;
    Ok(status)
}

/// Formats bytes as Go's `%v` does.
fn bytes(b: &[u8]) -> String {
    format!("{b:?}").replace(',', "")
}

/// `etcdutl snapshot restore`
async fn restore(cmd: &Cmd, flags: &Flags) -> CommandResult {
    let fail = async |status: i32, message: String| fail(cmd, status, message).await;
    let [file] = flags.args.as_slice() else {
        return fail(BAD_ARGS, "snapshot restore requires exactly one argument".to_owned()).await;
    };
    if flags.on("mark-compacted") || flags.int("bump-revision").is_some_and(|n| n != 0) {
        cmd.err("Warning: not modelled here: --bump-revision and --mark-compacted\n").await?;
    }
    let get = |name: &str, default: &str| flags.get(name).unwrap_or(default).to_owned();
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
    let skip = flags.on("skip-hash-check");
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

/// `etcdutl hashkv`
async fn hash(cmd: &Cmd, flags: &Flags) -> CommandResult {
    let [file] = flags.args.as_slice() else {
        return fail(cmd, GENERIC, format!("accepts 1 arg(s), received {}", flags.args.len())).await;
    };
    let revision = flags.int("rev").unwrap_or(0);
    let h =
        match read(cmd, file).and_then(|db| etcd_server::hash_kv(&db, revision).map_err(|e| e.to_string())) {
            Ok(h) => h,
            Err(error) => return fail(cmd, GENERIC, error).await,
        };
    let row = [h.hash.to_string(), h.revision.to_string(), h.compact_revision.to_string()];
    let [hash, rev, compact] = &row;
    let json = format!("{{\"hash\":{hash},\"hashRevision\":{rev},\"compactRevision\":{compact}}}\n");
    let fields = format!("\"Hash\" : {hash}\n\"Hash revision\" : {rev}\n\"Compact revision\" : {compact}\n");
    print(cmd, flags, &["HASH", "HASH REVISION", "COMPACT REVISION"], &row, json, fields).await
}

/// `etcdutl snapshot status`
async fn status(cmd: &Cmd, flags: &Flags) -> CommandResult {
    let [file] = flags.args.as_slice() else {
        return fail(cmd, BAD_ARGS, "snapshot status requires exactly one argument".to_owned()).await;
    };
    let s = match read(cmd, file).and_then(|db| SnapshotStatus::read(&db).map_err(|e| e.to_string())) {
        Ok(s) => s,
        Err(error) => return fail(cmd, GENERIC, error).await,
    };
    let row = [
        format!("{:x}", s.hash),
        s.revision.to_string(),
        s.total_keys.to_string(),
        printer::human(s.total_size as i64),
        s.version.clone(),
    ];
    let json = format!(
        "{{\"hash\":{},\"revision\":{},\"totalKey\":{},\"totalSize\":{},\"version\":\"{}\"}}\n",
        s.hash, s.revision, s.total_keys, s.total_size, s.version
    );
    let fields = format!(
        "\"Hash\" : {}\n\"Revision\" : {}\n\"Keys\" : {}\n\"Size\" : {}\n\"Version\" : {}\n",
        s.hash, s.revision, s.total_keys, s.total_size, s.version
    );
    print(cmd, flags, &["HASH", "REVISION", "TOTAL KEYS", "TOTAL SIZE", "VERSION"], &row, json, fields).await
}

fn read(cmd: &Cmd, file: &str) -> Result<bytes::Bytes, String> {
    cmd.fs().read(&cmd.path(file)).map_err(|_| format!("stat {file}: no such file or directory"))
}

/// Prints a result in the format that `--write-out` selects.
async fn print(
    cmd: &Cmd,
    flags: &Flags,
    header: &[&str],
    row: &[String],
    json: String,
    fields: String,
) -> CommandResult {
    let text = match flags.get("write-out").unwrap_or("simple") {
        "simple" => row.join(", ") + "\n",
        "json" => json,
        "fields" => fields,
        "table" => printer::table(header, &[row.to_vec()]),
        "protobuf" => return fail(cmd, GENERIC, "not modelled here: --write-out=protobuf".to_owned()).await,
        _ => return fail(cmd, UNSUPPORTED, "unsupported output format".to_owned()).await,
    };
    cmd.out(text).await?;
    Ok(0)
}
