//! `etcdctl endpoint`.

use crate::log::{COMMAND, LIBRARY};
use crate::printer::{self, Format, Obj};
use crate::{Call, ExitError, GENERIC, RunResult, UNSUPPORTED, error_text};
use gocompat::strconv::quote_bytes;
use wire::etcdserverpb::*;

/// Returns the configured endpoints or, with `--cluster`, those of all members. Their clients have not logged in.
pub(super) async fn endpoints(
    call: &Call,
    logger: &'static str,
) -> Result<Vec<(String, etcd_client::Client)>, ExitError> {
    let names: Vec<String> = if call.flags.on("cluster") {
        let client = call.connector.try_login(&call.client).await?;
        let r = client.auxiliary().member_list(None, MemberListRequest { linearizable: false }).await;
        let r = r.map_err(|e| {
            ExitError(
                GENERIC,
                format!("failed to fetch endpoints from etcd cluster member list: {}", error_text(&e)),
            )
        })?;
        r.members.into_iter().flat_map(|m| m.client_urls).collect()
    } else {
        call.flags.endpoints()
    };
    let timeout = call.flags.duration("command-timeout");
    let mut out = Vec::new();
    for name in names {
        let connector = call.connector.for_endpoint(&call.cmd, &name);
        let client = connector.dial(&call.cmd, &call.log, logger, vec![name.clone()]);
        out.push((name, client.with_timeout(timeout)));
    }
    Ok(out)
}

/// Prints per-endpoint results in the selected format.
async fn report<T>(
    call: &Call,
    items: &[(String, T)],
    head: &[&str],
    row: impl Fn(&str, &T) -> Vec<String>,
    json: impl Fn(&str, &T) -> String,
    fields: impl Fn(&str, &T) -> String,
) -> Result<(), ExitError> {
    let text = match call.format() {
        Format::Protobuf => {
            return Err(ExitError(UNSUPPORTED, "protobuf not supported as output format".to_owned()));
        }
        Format::Json if items.is_empty() => "null\n".to_owned(),
        Format::Json => {
            format!("[{}]\n", items.iter().map(|(n, t)| json(n, t)).collect::<Vec<_>>().join(","))
        }
        Format::Fields => items.iter().map(|(n, t)| fields(n, t) + "\n").collect(),
        Format::Table => printer::table(head, &items.iter().map(|(n, t)| row(n, t)).collect::<Vec<_>>()),
        _ => items.iter().map(|(n, t)| row(n, t).join(", ") + "\n").collect(),
    };
    call.print(text).await
}

pub(crate) async fn status(call: &Call) -> RunResult {
    let mut items = Vec::new();
    let mut failed = None;
    for (name, client) in endpoints(call, LIBRARY).await? {
        let client = call.connector.login(&client).await?;
        match client.status(None, StatusRequest {}).await {
            Ok(s) => items.push((name, s)),
            Err(e) => {
                call.eprint(format!("Failed to get the status of endpoint {name} ({})\n", error_text(&e)))
                    .await?;
                failed = Some(e);
            }
        }
    }
    let head = [
        "ENDPOINT",
        "ID",
        "VERSION",
        "STORAGE VERSION",
        "DB SIZE",
        "IN USE",
        "PERCENTAGE NOT IN USE",
        "QUOTA",
        "IS LEADER",
        "IS LEARNER",
        "RAFT TERM",
        "RAFT INDEX",
        "RAFT APPLIED INDEX",
        "ERRORS",
        "DOWNGRADE TARGET VERSION",
        "DOWNGRADE ENABLED",
    ];
    let id = |s: &StatusResponse| s.header.as_ref().map_or(0, |h| h.member_id);
    let row = |name: &str, s: &StatusResponse| {
        let free = if s.db_size == 0 { 0 } else { 100 - s.db_size_in_use * 100 / s.db_size };
        let d = s.downgrade_info.clone().unwrap_or_default();
        vec![
            name.to_owned(),
            format!("{:x}", id(s)),
            s.version.clone(),
            s.storage_version.clone(),
            printer::human(s.db_size),
            printer::human(s.db_size_in_use),
            format!("{free}%"),
            printer::human(s.db_size_quota),
            (s.leader == id(s)).to_string(),
            s.is_learner.to_string(),
            s.raft_term.to_string(),
            s.raft_index.to_string(),
            s.raft_applied_index.to_string(),
            s.errors.join(", "),
            d.target_version.clone(),
            d.enabled.to_string(),
        ]
    };
    let json = |name: &str, s: &StatusResponse| {
        let mut o = Obj::default();
        o.raw("header", &printer::header_json(s.header.as_ref()))
            .text("version", &s.version)
            .int("dbSize", s.db_size);
        o.uint("leader", s.leader).uint("raftIndex", s.raft_index).uint("raftTerm", s.raft_term);
        o.uint("raftAppliedIndex", s.raft_applied_index);
        o.list("errors", &s.errors.iter().map(|e| printer::json_string(e)).collect::<Vec<_>>());
        o.int("dbSizeInUse", s.db_size_in_use)
            .bool("isLearner", s.is_learner)
            .text("storageVersion", &s.storage_version);
        o.int("dbSizeQuota", s.db_size_quota);
        let mut d = Obj::default();
        let info = s.downgrade_info.clone().unwrap_or_default();
        d.bool("enabled", info.enabled).text("targetVersion", &info.target_version);
        o.raw("downgradeInfo", &d.end());
        format!("{{\"Endpoint\":{},\"Status\":{}}}", printer::json_string(name), o.end())
    };
    let fields = |name: &str, s: &StatusResponse| {
        let hex = call.hex();
        let d = s.downgrade_info.clone().unwrap_or_default();
        format!(
            "{}\"Version\" : {}\n\"StorageVersion\" : {}\n\"DBSize\" : {}\n\"DBSizeInUse\" : {}\n\"DBSizeQuota\" : {}\n\"Leader\" : {}\n\"IsLearner\" : {}\n\"RaftIndex\" : {}\n\"RaftAppliedIndex\" : {}\n\"Errors\" : [{}]\n\"Endpoint\" : {}\n\"DowngradeTargetVersion\" : {}\n\"DowngradeEnabled\" : {}\n",
            printer::header_fields(s.header.as_ref(), hex),
            quote_bytes(s.version.as_bytes()),
            quote_bytes(s.storage_version.as_bytes()),
            s.db_size,
            s.db_size_in_use,
            s.db_size_quota,
            printer::id(s.leader, hex),
            s.is_learner,
            s.raft_index,
            s.raft_applied_index,
            s.errors.join(" "),
            quote_bytes(name.as_bytes()),
            quote_bytes(d.target_version.as_bytes()),
            d.enabled
        )
    };
    report(call, &items, &head, row, json, fields).await?;
    match failed {
        Some(_) => Ok(GENERIC), // reported above
        None => Ok(0),
    }
}

struct Health {
    ok: bool,
    took: String,
    error: String,
}

pub(crate) async fn health(call: &Call) -> RunResult {
    let probes = endpoints(call, COMMAND).await?.into_iter().map(|(name, client)| async move {
        let client = match call.connector.try_login(&client).await {
            Ok(client) => client,
            Err(e) => {
                let health = Health { ok: false, took: String::new(), error: error_text(&e) };
                return (call.cmd.sim().event(), name, health);
            }
        };
        let start = call.cmd.sim().now();
        let mut error = String::new();
        // A linearizable read requires a leader and quorum, even if the key does not exist.
        match client.range(None, RangeRequest { key: "health".into(), ..RangeRequest::default() }).await {
            Err(e) if error_text(&e) != "etcdserver: permission denied" => error = error_text(&e),
            _ => {
                let list =
                    AlarmRequest { action: alarm_request::AlarmAction::Get as i32, member_id: 0, alarm: 0 };
                match client.alarm(None, list).await {
                    Ok(r) if r.alarms.is_empty() => {}
                    Ok(r) => {
                        error = "Active Alarm(s): ".to_owned();
                        for a in r.alarms {
                            error += if a.alarm == 1 { "NOSPACE " } else { "CORRUPT " };
                        }
                    }
                    Err(_) => error = "Unable to fetch the alarm list".to_owned(),
                }
            }
        }
        let took = gocompat::time::format_std_duration(call.cmd.sim().now() - start);
        (call.cmd.sim().event(), name, Health { ok: error.is_empty(), took, error })
    });
    let mut all = futures::future::join_all(probes).await;
    all.sort_by_key(|h| h.0); // in the order of arrival
    let items: Vec<(String, Health)> = all.into_iter().map(|(_, n, h)| (n, h)).collect();
    for (endpoint, health) in &items {
        let error = (!health.ok).then(|| health.error.clone());
        call.cmd.sim().note(trace::Note::Health { endpoint: endpoint.clone(), error });
    }
    if call.format() == Format::Simple {
        for (name, h) in &items {
            if h.ok {
                let text = format!("{name} is healthy: successfully committed proposal: took = {}\n", h.took);
                call.print(text).await?;
            } else {
                call.eprint(format!("{name} is unhealthy: failed to commit proposal: {}\n", h.error)).await?;
            }
        }
    } else {
        let row = |n: &str, h: &Health| vec![n.to_owned(), h.ok.to_string(), h.took.clone(), h.error.clone()];
        let json = |n: &str, h: &Health| {
            let mut o = Obj::default();
            o.raw("endpoint", &printer::json_string(n)).raw("health", &h.ok.to_string());
            o.raw("took", &printer::json_string(&h.took)).text("error", &h.error);
            o.end()
        };
        let fields = |n: &str, h: &Health| {
            format!(
                "\"Endpoint\" : {}\n\"Health\" : {}\n\"Took\" : {}\n\"Error\" : {}\n",
                quote_bytes(n.as_bytes()),
                h.ok,
                quote_bytes(h.took.as_bytes()),
                quote_bytes(h.error.as_bytes())
            )
        };
        report(call, &items, &["ENDPOINT", "HEALTH", "TOOK", "ERROR"], row, json, fields).await?;
    }
    match items.iter().all(|h| h.1.ok) {
        true => Ok(0),
        false => Err(ExitError(GENERIC, "unhealthy cluster".to_owned())),
    }
}

pub(crate) async fn hashkv(call: &Call) -> RunResult {
    let mut items = Vec::new();
    let mut failed = None;
    for (name, client) in endpoints(call, LIBRARY).await? {
        let client = call.connector.login(&client).await?;
        match client.hash_kv(None, HashKVRequest { revision: call.flags.int("rev") }).await {
            Ok(h) => items.push((name, h)),
            Err(e) => {
                call.eprint(format!("Failed to get the hash of endpoint {name} ({})\n", error_text(&e)))
                    .await?;
                failed = Some(e);
            }
        }
    }
    let row =
        |n: &str, h: &HashKVResponse| vec![n.to_owned(), h.hash.to_string(), h.hash_revision.to_string()];
    let json = |n: &str, h: &HashKVResponse| {
        let mut o = Obj::default();
        o.raw("header", &printer::header_json(h.header.as_ref())).uint("hash", u64::from(h.hash));
        o.int("compact_revision", h.compact_revision).int("hash_revision", h.hash_revision);
        format!("{{\"Endpoint\":{},\"HashKV\":{}}}", printer::json_string(n), o.end())
    };
    let fields = |n: &str, h: &HashKVResponse| {
        let head = printer::header_fields(h.header.as_ref(), call.hex());
        format!(
            "{head}\"Endpoint\" : {}\n\"Hash\" : {}\n\"HashRevision\" : {}\n",
            quote_bytes(n.as_bytes()),
            h.hash,
            h.hash_revision
        )
    };
    report(call, &items, &["ENDPOINT", "HASH", "HASH REVISION"], row, json, fields).await?;
    match failed {
        Some(e) => Err(ExitError(GENERIC, error_text(&e))),
        None => Ok(0),
    }
}
