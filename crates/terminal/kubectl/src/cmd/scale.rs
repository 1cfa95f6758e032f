//! `kubectl scale`: a merge patch (or, with a precondition, GET and PUT) of the `scale` subresource.

use super::apply::print_result;
use super::get::ObjectPrinter;
use crate::http::status_text;
use crate::resource::select::{Select, joined};
use crate::{Call, ExitError, RunResult};
use apimachinery::errors::StatusReason;
use apimachinery::json::Json;
use gocompat::pflag::{Flag, FlagType};
use sim::Duration;
use trace::ObjectResult;

pub(crate) const FLAGS: &[Flag] = &[
    ("filename", 'f', FlagType::String),
    ("recursive", 'R', FlagType::Bool),
    ("output", 'o', FlagType::String),
    ("selector", 'l', FlagType::String),
    ("all", ' ', FlagType::Bool),
    ("replicas", ' ', FlagType::Int),
    ("current-replicas", ' ', FlagType::Int),
    ("resource-version", ' ', FlagType::String),
    ("timeout", ' ', FlagType::Duration),
    ("dry-run", ' ', FlagType::Optional("unchanged")),
    ("record", ' ', FlagType::Bool),
];

pub(crate) async fn scale(call: &Call) -> RunResult {
    let replicas = call.flags.int("replicas");
    let Some(replicas) = replicas else {
        return Err(ExitError::error("required flag(s) \"replicas\" not set"));
    };
    let current = call.flags.int("current-replicas").unwrap_or(-1);
    let timeout = call.flags.duration("timeout").unwrap_or(0);
    if replicas < 0 {
        return Err(ExitError::error(
            "The --replicas=COUNT flag is required, and COUNT must be greater than or equal to 0",
        ));
    }
    if current < -1 {
        return Err(ExitError::error("The --current-replicas must specify an integer of -1 or greater"));
    }
    let dry = call.dry_run()?;
    let form = ObjectPrinter::parse(call, call.flags.get("output").unwrap_or(""))?;
    let version = call.flags.get("resource-version").unwrap_or("");
    let (infos, errors) = call.infos(&call.flags.args, Select::default()).await?;
    if !version.is_empty() && infos.len() > 1 {
        return Err(ExitError::error("cannot use --resource-version with multiple resources"));
    }
    if infos.is_empty() {
        joined(errors)?;
        return Err(ExitError::error("no objects passed to scale"));
    }
    for mut info in infos {
        if dry != DryRun::Client {
            let path = format!("{}/scale", info.path());
            let query = if dry == DryRun::Server { "?dryRun=All" } else { "" };
            scaled(call, &path, query, replicas, current, version).await?;
            let mut cause = Json::obj();
            if dry == DryRun::None && call.record(&mut cause) {
                let done = call
                    .http
                    .write("PATCH", &info.path(), "application/merge-patch+json", &cause, "")
                    .await?;
                done.map_err(|s| ExitError(1, status_text(&s, "")))?;
            }
            if timeout != 0 && dry == DryRun::None {
                synced(call, &path, &info.name, replicas, timeout).await?;
            }
        }
        if matches!(info.r.group.as_str(), "apps" | "") {
            info.object.set_at("spec.replicas", replicas);
        }
        print_result(call, form.as_ref(), &info, (ObjectResult::Updated, &dry.suffix("scaled"))).await?;
    }
    joined(errors)?;
    Ok(0)
}

/// Sets the replica count, retrying conflicts every second for five minutes.
async fn scaled(
    call: &Call,
    path: &str,
    query: &str,
    replicas: i64,
    current: i64,
    version: &str,
) -> Result<(), ExitError> {
    let deadline = call.cmd.sim().now() + Duration::from_secs(300);
    loop {
        let response = if current != -1 || !version.is_empty() {
            let mut s = call.http.get(path).await?.map_err(|s| ExitError(1, status_text(&s, "")))?;
            let size = s.int_at("spec.replicas").unwrap_or(0);
            if current != -1 && size != current {
                return Err(ExitError::error(format!("Expected replicas to be {current}, was {size}")));
            }
            let has = s.str_at("metadata.resourceVersion");
            if !version.is_empty() && has != version {
                return Err(ExitError::error(format!(
                    "Expected resource version to be {version}, was {has}"
                )));
            }
            s.set_at("spec.replicas", replicas);
            call.http.write("PUT", &format!("{path}{query}"), "application/json", &s, "").await?
        } else {
            let mut body = Json::obj();
            body.set_at("spec.replicas", replicas);
            call.http
                .write("PATCH", &format!("{path}{query}"), "application/merge-patch+json", &body, "")
                .await?
        };
        match response {
            Ok(_) => return Ok(()),
            Err(s) if StatusReason::of(&s) == StatusReason::Conflict && call.cmd.sim().now() < deadline => {
                call.cmd.sim().sleep(Duration::from_secs(1)).await;
            }
            Err(s) => return Err(ExitError(1, status_text(&s, ""))),
        }
    }
}

/// Waits until the status reports the desired replica count.
async fn synced(call: &Call, path: &str, name: &str, replicas: i64, timeout: i64) -> Result<(), ExitError> {
    let deadline = call.cmd.sim().now() + Duration::from_nanos(u64::try_from(timeout).unwrap_or(0));
    loop {
        let s = call.http.get(path).await?.map_err(|s| ExitError(1, status_text(&s, "")))?;
        let (spec, status) =
            (s.int_at("spec.replicas").unwrap_or(0), s.int_at("status.replicas").unwrap_or(0));
        if spec != replicas || status == replicas {
            return Ok(());
        }
        let now = call.cmd.sim().now();
        if now >= deadline {
            return Err(ExitError::error(format!("timed out waiting for \"{name}\" to be synced")));
        }
        call.cmd.sim().sleep(deadline.since(now).min(Duration::from_secs(1))).await;
    }
}

/// `--dry-run`
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum DryRun {
    None,
    Client,
    Server,
}

impl DryRun {
    /// `scaled (dry run)`
    pub(crate) fn suffix(self, what: &str) -> String {
        match self {
            DryRun::None => what.to_owned(),
            DryRun::Client => format!("{what} (dry run)"),
            DryRun::Server => format!("{what} (server dry run)"),
        }
    }
}

impl Call {
    pub(crate) fn dry_run(&self) -> Result<DryRun, ExitError> {
        match self.flags.get("dry-run") {
            None | Some("none" | "false") => Ok(DryRun::None),
            Some("client" | "true" | "unchanged") => {
                self.note_dry_run(crate::options::DryRun::Client);
                Ok(DryRun::Client)
            }
            Some("server") => {
                self.note_dry_run(crate::options::DryRun::Server);
                Ok(DryRun::Server)
            }
            Some(v) => Err(ExitError::error(format!(
                "Invalid dry-run value ({v}). Must be \"none\", \"server\", or \"client\"."
            ))),
        }
    }
}
