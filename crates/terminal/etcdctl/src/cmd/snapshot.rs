//! `etcdctl snapshot save` (upstream: `client/v3/snapshot`).

use crate::log::COMMAND;
use crate::{BAD_ARGS, Call, ExitError, INTERRUPTED, RunResult, error_text, printer};
use apimachinery::json::Json;
use etcd_client::Client;
use upstream::ETCD;
use wire::rpc::Status;

/// Saves a snapshot. Unlike other commands, it waits indefinitely unless `--command-timeout` is given.
pub(crate) async fn save(call: &Call) -> RunResult {
    let [file] = call.args() else {
        return Err(ExitError(BAD_ARGS, "snapshot save expects one argument <filename>".to_owned()));
    };
    let endpoints = call.flags.endpoints();
    let [endpoint] = endpoints.as_slice() else {
        let text = format!(
            "snapshot must be requested to one selected node, not multiple [{}]",
            endpoints.join(" ")
        );
        return Err(ExitError(INTERRUPTED, text));
    };
    let client = call.connector.try_login(&call.log.of(&call.client, COMMAND)).await;
    let client = client.map_err(|s| ExitError(INTERRUPTED, error_text(&s)))?;
    let (fs, part) = (call.cmd.fs(), call.cmd.path(&format!("{file}.part")));
    fs.write(&part, b"").map_err(|e| {
        let why = e.to_string().to_lowercase(); // as Go writes it
        ExitError(INTERRUPTED, format!("could not open {file}.part (open {file}.part: {why})"))
    })?;
    let saving = download(call, &client, endpoint, file);
    let result = match call.flags.was_given("command-timeout") {
        true => call.cmd.sim().timeout(call.flags.duration("command-timeout"), saving).await,
        false => Ok(saving.await),
    };
    let _ = fs.remove(&part); // the user may have removed it
    result.unwrap_or_else(|_| Err(ExitError(INTERRUPTED, error_text(&etcd_client::deadline_exceeded()))))
}

async fn download(call: &Call, client: &Client, endpoint: &str, file: &str) -> RunResult {
    let failed = |s: Status| ExitError(INTERRUPTED, error_text(&s));
    let start = call.cmd.sim().now();
    let log_info = |logger: &str, caller: &str, message: &str, more: &[(&str, Json)]| {
        call.log.add("info", logger, caller, message, more);
    };
    let part = Json::from(format!("{file}.part"));
    log_info("", "snapshot/v3_snapshot.go:83", "created temporary db file", &[("path", part)]);
    let stream = client.snapshot(None).await.map_err(failed)?;
    log_info(COMMAND, &format!("v3@v{ETCD}/maintenance.go:236"), "opened snapshot stream; downloading", &[]);
    let interrupted = |context: &str, status: Status| {
        let (caller, error) = (format!("v3@v{ETCD}/maintenance.go:304"), Json::from(status.to_string()));
        let message = "failed to receive from snapshot stream; closing";
        call.log.add("warn", COMMAND, &caller, message, &[("error", error)]);
        ExitError(INTERRUPTED, format!("{context}{status}"))
    };
    let first = stream.recv().await.map_err(|status| interrupted("", status))?.unwrap_or_default();
    let endpoint = ("endpoint", Json::from(endpoint));
    log_info("", "snapshot/v3_snapshot.go:96", "fetching snapshot", core::slice::from_ref(&endpoint));
    let (mut all, version) = (first.blob.to_vec(), first.version);
    while let Some(r) =
        stream.recv().await.map_err(|status| interrupted("could not write snapshot: ", status))?
    {
        all.extend_from_slice(&r.blob);
    }
    log_info(COMMAND, &format!("v3@v{ETCD}/maintenance.go:302"), "completed snapshot read; closing", &[]);
    let facts = [
        endpoint,
        ("size", Json::from(printer::human(all.len() as i64))),
        ("took", Json::from(gocompat::time::format_std_duration(call.cmd.sim().now() - start))),
        ("etcd-version", Json::from(&version)),
    ];
    log_info("", "snapshot/v3_snapshot.go:111", "fetched snapshot", &facts);
    let path = call.cmd.path(file);
    call.cmd.fs().write(&path, &all).map_err(|e| {
        let why =
            if call.cmd.fs().is_dir(&path) { "file exists".into() } else { e.to_string().to_lowercase() };
        let cause = format!("rename {file}.part {file}: {why}");
        ExitError(INTERRUPTED, format!("could not rename {file}.part to {file} ({cause})"))
    })?;
    let _ = call.cmd.fs().set_mode(&path, 0o600); // it was written just now
    log_info("", "snapshot/v3_snapshot.go:121", "saved", &[("path", Json::from(file))]);
    call.note(trace::Finding::Saved { file: file.to_owned(), bytes: all.len() as u64 });
    call.print(format!("Snapshot saved at {file}\nServer version {version}\n")).await?;
    Ok(0)
}
