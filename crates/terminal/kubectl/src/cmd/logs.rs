//! `kubectl logs`. Resolves the Pod and container; log content is not modelled, because containers do not
//! run.

use super::pod_target::{CONTAINER, TIMEOUT, connection_error, container, named, pod, timeout};
use crate::errors::done;
use crate::resource::builder::Builder;
use crate::{Call, ExitError, RunResult};
use gocompat::pflag::{Flag, FlagType};
use gocompat::strconv::quote;

pub(crate) const LOGS: &[Flag] = &[
    CONTAINER,
    TIMEOUT,
    ("all-containers", ' ', FlagType::Bool),
    ("all-pods", ' ', FlagType::Bool),
    ("follow", 'f', FlagType::Bool),
    ("ignore-errors", ' ', FlagType::Bool),
    ("insecure-skip-tls-verify-backend", ' ', FlagType::Bool),
    ("limit-bytes", ' ', FlagType::Int),
    ("max-log-requests", ' ', FlagType::Int),
    ("prefix", ' ', FlagType::Bool),
    ("previous", 'p', FlagType::Bool),
    ("selector", 'l', FlagType::String),
    ("since", ' ', FlagType::Duration),
    ("since-time", ' ', FlagType::String),
    ("tail", ' ', FlagType::Int),
    ("timestamps", ' ', FlagType::Bool),
];

/// `kubectl logs`
pub(crate) async fn logs(call: &Call) -> RunResult {
    let flags = &call.flags;
    let selector = flags.get("selector").unwrap_or("");
    let usage = "expected 'logs [-f] [-p] (POD | TYPE/NAME) [-c CONTAINER]'.\nPOD or TYPE/NAME is a required argument \
                 for the logs command";
    let (of, inline) = match flags.args.as_slice() {
        [] if selector.is_empty() => return Err(call.usage(usage)),
        [] => (None, ""),
        [_] if !selector.is_empty() => {
            return Err(call.usage("only a selector (-l) or a POD name is allowed"));
        }
        [of] => (Some(of), ""),
        [of, container] => (Some(of), container.as_str()),
        _ => return Err(call.usage(usage)),
    };
    let timeout = timeout(call, 20)?;
    let mut pods = Vec::new();
    match of {
        Some(of) => {
            let info = named(call, of).await.map_err(|f| not_found(call, f))?;
            pods.push(pod(call, info, timeout).await?);
        }
        None => {
            let builder =
                Builder { args: vec!["pods".into()], selector: Some(selector.into()), ..Builder::default() };
            let found = match builder.find(call).await {
                Ok(f) => f.infos,
                Err(errors) => return done(errors),
            };
            for i in call.objects(found, true).await {
                pods.push(i?.object);
            }
            if pods.is_empty() {
                call.note(format!("No resources found in {} namespace.", call.namespace)).await?;
            }
        }
    }
    let wanted = if inline.is_empty() { flags.get("container").unwrap_or("") } else { inline };
    checks(call, wanted, inline)?;
    for p in pods {
        if !flags.on("all-containers") {
            container(call, &p, wanted).await?;
        }
        // The server returns an empty log for an unscheduled Pod.
        if !p.str_at("spec.nodeName").is_empty() {
            return Err(connection_error(call, &p, "kubectl logs").await);
        }
    }
    Ok(0)
}

fn not_found(call: &Call, ExitError(status, text): ExitError) -> ExitError {
    match text.strip_prefix("Error from server (NotFound): ") {
        Some(t) => {
            let namespace = quote(&call.namespace);
            ExitError(status, format!("error: error from server (NotFound): {t} in namespace {namespace}"))
        }
        None => ExitError(status, text),
    }
}

/// Rejects conflicting and invalid flags.
fn checks(call: &Call, container: &str, inline: &str) -> Result<(), ExitError> {
    let flags = &call.flags;
    let set = |f: &str| flags.get(f).is_some_and(|v| !v.is_empty());
    let less = |f: &str, n: i64| flags.int(f).is_some_and(|v| v < n);
    let since = flags.duration("since").unwrap_or(0);
    Err(ExitError::error(if set("since-time") && since != 0 {
        "at most one of `sinceTime` or `sinceSeconds` may be specified".to_owned()
    } else if flags.on("all-containers") && !container.is_empty() {
        format!("--all-containers=true should not be specified with container name {container}")
    } else if flags.get("container").is_some() && !inline.is_empty() {
        "only one of -c or an inline [CONTAINER] arg is allowed".to_owned()
    } else if less("limit-bytes", 0) {
        "--limit-bytes must be greater than 0".to_owned()
    } else if since < 0 {
        "--since must be greater than 0".to_owned()
    } else if less("tail", -1) {
        "--tail must be greater than or equal to -1".to_owned()
    } else {
        return Ok(());
    }))
}
