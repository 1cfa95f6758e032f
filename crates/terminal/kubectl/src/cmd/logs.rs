//! `kubectl logs`, for static Pods.

use super::pod_target::mirror_pods;
use crate::resource::builder::with_query;
use crate::{Call, ExitError, RunResult};
use gocompat::pflag::{Flag, FlagType};
use wire::http::Request;

pub(crate) const LOGS: &[Flag] = &[
    ("all-containers", ' ', FlagType::Bool),
    ("all-pods", ' ', FlagType::NotModelledBool),
    ("container", 'c', FlagType::String),
    ("follow", 'f', FlagType::Bool),
    ("ignore-errors", ' ', FlagType::NotModelledBool),
    ("insecure-skip-tls-verify-backend", ' ', FlagType::NotModelledBool),
    ("limit-bytes", ' ', FlagType::NotModelled),
    ("max-log-requests", ' ', FlagType::NotModelled),
    ("pod-running-timeout", ' ', FlagType::NotModelled),
    ("prefix", ' ', FlagType::NotModelledBool),
    ("previous", 'p', FlagType::Bool),
    ("selector", 'l', FlagType::String),
    ("since", ' ', FlagType::Duration),
    ("since-time", ' ', FlagType::NotModelled),
    ("tail", ' ', FlagType::Int),
    ("timestamps", ' ', FlagType::Bool),
];

pub(crate) async fn logs(call: &Call) -> RunResult {
    let (flags, has_selector) = (&call.flags, call.flags.get("selector").is_some());
    if flags.args.len() > 2 || flags.args.is_empty() && !has_selector {
        return Err(call.usage(
            "expected 'logs [-f] [-p] (POD | TYPE/NAME) [-c CONTAINER]'.\n\
             POD or TYPE/NAME is a required argument for the logs command",
        ));
    }
    let pods = mirror_pods(call, flags.args.first()).await.map_err(|error| not_found(call, error))?;
    if pods.is_empty() {
        call.note(format!("No resources found in {} namespace.", call.namespace)).await?;
    }
    let tail =
        flags.int("tail").or(has_selector.then_some(10)).filter(|lines| *lines >= 0).map(|n| n.to_string());
    let since = flags.duration("since").filter(|nanos| *nanos != 0);
    let since = since.map(|nanos| (nanos as f64 / 1e9).round() as i64);
    if since.is_some_and(i64::is_negative) {
        return Err(ExitError::error("--since must be greater than 0"));
    }
    let since = since.map(|seconds| seconds.to_string());
    let switches = ["follow", "previous", "timestamps"].into_iter().filter(|flag| flags.on(flag));
    let mut query: Vec<_> = switches.map(|flag| (flag, "true")).collect();
    query.extend(
        flags.args.get(1).map(String::as_str).or(flags.get("container")).map(|name| ("container", name)),
    );
    query.extend(tail.as_deref().map(|lines| ("tailLines", lines)));
    query.extend(since.as_deref().map(|seconds| ("sinceSeconds", seconds)));
    let requests = pods.iter().map(|pod| Request::new("GET", with_query(format!("{pod}/log"), &mut query)));
    futures::future::try_join_all(requests.map(|request| call.http.copy(request, &call.cmd.io.stdout)))
        .await?;
    Ok(0)
}

fn not_found(call: &Call, ExitError(status, text): ExitError) -> ExitError {
    match text.strip_prefix("Error from server (NotFound): ") {
        Some(text) => ExitError::error(format!(
            "error from server (NotFound): {text} in namespace {:?}",
            call.namespace
        )),
        None => ExitError(status, text),
    }
}
