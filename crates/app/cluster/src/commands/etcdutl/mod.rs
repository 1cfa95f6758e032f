//! `etcdutl`, which operates on snapshots and data directories while no member uses them (etcd `etcdutl`).

mod restore;
mod table;

use super::etcd::LOCK_INTERVAL;
use crate::etcd_launch::{SNAP_DIR, is_locked};
use bytes::Bytes;
use etcd_server::SnapshotStatus;
use etcdctl::{BAD_ARGS, GENERIC, UNSUPPORTED, printer};
use serde_json::{Value, json};
use shell::{Cmd, CommandResult, Exit, FsError};
use sim::Duration;
use table::Invocation;
use trace::{Finding, Note};
use upstream::ETCD;

/// The exit status of a Go program that panics.
const PANIC: i32 = 2;
const USE_A_COPY: &str = "Use a copy of the file instead.";
const USE_ETCDCTL: &str = "To defrag a running etcd instance, use `etcdctl defrag` instead.";

/// Why a command ends early.
enum Failure {
    /// An exit status and a message.
    Error(i32, String),
    /// An error that cobra reports together with the usage text.
    Usage(String),
    Exit(Exit),
}

impl From<Exit> for Failure {
    fn from(exit: Exit) -> Failure {
        Failure::Exit(exit)
    }
}

fn error(message: impl ToString) -> Failure {
    Failure::Error(GENERIC, message.to_string())
}

/// Formats a failed system call as Go does.
fn os_error(call: &str, path: &str, cause: FsError) -> String {
    format!("{call} {path}: {}", cause.to_string().to_lowercase())
}

/// `etcdutl`
pub(super) async fn etcdutl(cmd: Cmd) -> CommandResult {
    let mut args = cmd.args.clone();
    let path = table::find_command(&mut args);
    cmd.sim().begin_client();
    let result = run(&cmd, path, args).await;
    if let Err(Failure::Error(_, message) | Failure::Usage(message)) = &result {
        cmd.sim().note(Note::Error(message.clone()));
    }
    let (status, text) = match result {
        Ok(()) => return Ok(0),
        Err(Failure::Exit(exit)) => return Err(exit),
        Err(Failure::Error(status, message)) => (status, format!("Error: {message}\n")),
        Err(Failure::Usage(message)) => {
            (GENERIC, format!("Error: {message}\n{}\nError: {message}\n", table::usage(path)))
        }
    };
    cmd.err(text).await.map(|()| status)
}

async fn run(cmd: &Cmd, path: &'static str, mut args: Vec<String>) -> Result<(), Failure> {
    let call = Invocation::parse(path, &args).map_err(Failure::Usage)?;
    if let ("", Some(word)) = (path, call.flags.args.first()) {
        let message = format!("unknown command {word:?} for \"etcdutl\"");
        return Err(error(format!("{message}\nRun 'etcdutl --help' for usage.\nError: {message}")));
    }
    match path {
        _ if call.flags.on("help") || table::is_group(path) => Ok(cmd.out(table::usage(path)).await?),
        "help" => Ok(cmd.out(table::usage(table::find_command(&mut args))).await?),
        "version" => {
            Ok(cmd.out(format!("etcdutl version: {ETCD}\nAPI version: {}\n", ETCD.series())).await?)
        }
        "snapshot status" => status(cmd, &call).await,
        "snapshot restore" => restore::restore(cmd, &call).await,
        "hashkv" => hash_kv(cmd, &call).await,
        "defrag" => defragment(cmd, &call).await,
        _ => Err(error(cmd.sim().not_modelled(format!("etcdutl {path}")))),
    }
}

/// Logs a line in the format of zap's console encoder.
async fn log(cmd: &Cmd, caller: &str, message: &str, fields: &[(&str, Value)]) -> Result<(), Exit> {
    let time = apimachinery::time::Time::from_unix_nanos(cmd.sim().unix_nanos()).to_rfc3339();
    let fields: Vec<String> = fields.iter().map(|(name, value)| format!("\"{name}\": {value}")).collect();
    let fields = if fields.is_empty() { String::new() } else { format!("\t{{{}}}", fields.join(", ")) };
    cmd.err(format!("{time}\tinfo\t{caller}\t{message}{fields}\n")).await
}

/// Reads a database file. Like bbolt, it waits while a member has the file open, and panics after the `timeout`.
/// Upstream waits in silence, so `advice` is printed only on a terminal.
async fn open_database(
    cmd: &Cmd,
    file: &str,
    timeout: Option<Duration>,
    advice: &str,
) -> Result<Bytes, Failure> {
    let (path, mut waited) = (cmd.path(file), Duration::ZERO);
    while is_locked(cmd.fs(), cmd.sim(), &path) {
        if timeout.is_some_and(|timeout| waited >= timeout) {
            cmd.err("panic: failed to open database\n").await?;
            return Err(Exit(PANIC).into());
        }
        cmd.sim().sleep(LOCK_INTERVAL).await;
        waited += LOCK_INTERVAL;
        if waited == 2 * LOCK_INTERVAL && cmd.io.stderr.is_terminal() {
            cmd.err(format!("etcdscope: a running member has locked {file:?}. {advice}\n")).await?;
        }
    }
    match cmd.fs().read(&path) {
        Err(FsError::IsDirectory) => Ok(Bytes::new()),
        result => result.map_err(|cause| error(os_error("stat", file, cause))),
    }
}

/// `etcdutl defrag`
async fn defragment(cmd: &Cmd, call: &Invocation) -> Result<(), Failure> {
    let dir =
        call.flags.get("data-dir").ok_or(Failure::Usage("required flag(s) \"data-dir\" not set".into()))?;
    let file = format!("{}/{SNAP_DIR}/db", dir.trim_end_matches('/'));
    let sizes = |db: &mvcc::Backend| {
        let [size, in_use] = [db.size(), db.size_in_use()];
        [
            ("path", json!(file)),
            ("current-db-size-bytes", json!(size)),
            ("current-db-size", json!(printer::human(size as i64))),
            ("current-db-size-in-use-bytes", json!(in_use)),
            ("current-db-size-in-use", json!(printer::human(in_use as i64))),
        ]
    };
    let work = async {
        let mut db = mvcc::Backend::open(&open_database(cmd, &file, call.timeout(), USE_ETCDCTL).await?)
            .map_err(error)?;
        let (before, size) = (sizes(&db), db.size());
        db.defragment();
        cmd.fs()
            .write(&cmd.path(&file), &db.to_bytes())
            .map_err(|cause| error(os_error("open", &file, cause)))?;
        cmd.sim().note(Note::Finding(Finding::Defragmented {
            file: file.clone(),
            before: size,
            after: db.size(),
        }));
        log(cmd, "backend/backend.go:537", "defragmenting", &before).await?;
        Ok(log(cmd, "backend/backend.go:612", "finished defragmenting directory", &sizes(&db)).await?)
    };
    match work.await {
        Err(Failure::Error(_, cause)) => {
            Err(error(format!("Failed to defragment etcd data[{dir}] ({cause})")))
        }
        result => result,
    }
}

/// `etcdutl hashkv`
async fn hash_kv(cmd: &Cmd, call: &Invocation) -> Result<(), Failure> {
    let [file] = call.flags.args.as_slice() else {
        return Err(Failure::Usage(format!("accepts 1 arg(s), received {}", call.flags.args.len())));
    };
    let h = etcd_server::hash_kv(
        &open_database(cmd, file, call.timeout(), USE_A_COPY).await?,
        call.flags.int("rev").unwrap_or(0),
    )
    .map_err(error)?;
    cmd.sim().note(Note::Finding(Finding::Inspected { file: file.clone(), revision: h.revision }));
    let row = [h.hash.to_string(), h.revision.to_string(), h.compact_revision.to_string()];
    let [hash, rev, compact] = &row;
    let json = format!("{{\"hash\":{hash},\"hashRevision\":{rev},\"compactRevision\":{compact}}}\n");
    let fields = format!("\"Hash\" : {hash}\n\"Hash revision\" : {rev}\n\"Compact revision\" : {compact}\n");
    print(cmd, call, &["HASH", "HASH REVISION", "COMPACT REVISION"], &row, json, fields).await
}

/// `etcdutl snapshot status`
async fn status(cmd: &Cmd, call: &Invocation) -> Result<(), Failure> {
    let [file] = call.flags.args.as_slice() else {
        return Err(Failure::Error(BAD_ARGS, "snapshot status requires exactly one argument".into()));
    };
    let SnapshotStatus { hash, revision, total_keys, total_size, version } =
        SnapshotStatus::read(&open_database(cmd, file, None, USE_A_COPY).await?).map_err(error)?;
    cmd.sim().note(Note::Finding(Finding::Inspected { file: file.clone(), revision }));
    let json = format!(
        "{{\"hash\":{hash},\"revision\":{revision},\"totalKey\":{total_keys},\"totalSize\":{total_size},\"version\":{}}}\n",
        json!(version)
    );
    let fields = format!(
        "\"Hash\" : {hash}\n\"Revision\" : {revision}\n\"Keys\" : {total_keys}\n\"Size\" : {total_size}\n\"Version\" : {version}\n"
    );
    let row = [
        format!("{hash:x}"),
        revision.to_string(),
        total_keys.to_string(),
        printer::human(total_size as i64),
        version,
    ];
    print(cmd, call, &["HASH", "REVISION", "TOTAL KEYS", "TOTAL SIZE", "VERSION"], &row, json, fields).await
}

/// Prints a result in the format that `--write-out` selects.
async fn print(
    cmd: &Cmd,
    call: &Invocation,
    header: &[&str],
    row: &[String],
    json: String,
    fields: String,
) -> Result<(), Failure> {
    let text = match call.get("write-out") {
        "simple" => row.join(", ") + "\n",
        "json" => json,
        "fields" => fields,
        "table" => printer::table(header, &[row.to_vec()]),
        "protobuf" => {
            return Err(Failure::Error(UNSUPPORTED, "protobuf not supported as output format".into()));
        }
        _ => return Err(Failure::Error(UNSUPPORTED, "unsupported output format".into())),
    };
    Ok(cmd.out(text).await?)
}
