//! Finds the Pod and container for `logs`, `exec`, `attach`, `port-forward` and `cp`.

use crate::errors::done;
use crate::resource::builder::{Builder, Info};
use crate::{Call, ExitError};
use apimachinery::json::Json;
use apimachinery::selector::labels::Selector;
use gocompat::pflag::{Flag, FlagType};
use gocompat::strconv::quote;
use sim::Duration;
use wire::http::Request;

pub(super) const TIMEOUT: Flag = ("pod-running-timeout", ' ', FlagType::Duration);
pub(super) const CONTAINER: Flag = ("container", 'c', FlagType::String);
pub(super) const STDIN: Flag = ("stdin", 'i', FlagType::Bool);
pub(super) const TTY: Flag = ("tty", 't', FlagType::Bool);
pub(super) const QUIET: Flag = ("quiet", 'q', FlagType::Bool);

/// Parses `--pod-running-timeout`; `default` is in seconds.
pub(super) fn timeout(call: &Call, default: u64) -> Result<Duration, ExitError> {
    let Some(t) = call.flags.get("pod-running-timeout") else { return Ok(Duration::from_secs(default)) };
    match gocompat::time::parse_duration(t).ok().and_then(|t| u64::try_from(t).ok()).filter(|t| *t > 0) {
        Some(t) => Ok(Duration::from_nanos(t)),
        None => Err(ExitError::error("--pod-running-timeout must be higher than zero")),
    }
}

/// Fetches the object named by `POD` or `TYPE/NAME`.
pub(super) async fn named(call: &Call, word: &str) -> Result<Info, ExitError> {
    let args =
        if word.contains('/') { vec![word.to_owned()] } else { vec!["pods".to_owned(), word.to_owned()] };
    let found = match (Builder { args, ..Builder::default() }).find(call).await {
        Ok(f) => f.infos,
        Err(errors) => return Err(done(errors).err().unwrap_or(ExitError(1, String::new()))),
    };
    match call.objects(found, true).await.into_iter().next() {
        Some(i) => Ok(i?),
        None => Err(ExitError::error("expected a resource")),
    }
}

/// Returns the object if it is a Pod, or else a Pod that it selects, preferring running ones.
pub(super) async fn pod(call: &Call, of: Info, timeout: Duration) -> Result<Json, ExitError> {
    if of.resource.kind == "Pod" {
        return Ok(of.object);
    }
    let kind = of.resource.kind.as_str();
    let selector = match kind {
        "Service" | "ReplicationController" => {
            let all = of.object.at("spec.selector").and_then(Json::as_obj).into_iter().flatten();
            let all: Vec<String> =
                all.map(|(k, v)| format!("{k}={}", v.as_str().unwrap_or_default())).collect();
            if all.is_empty() && kind == "Service" {
                return Err(ExitError::error(format!(
                    "cannot attach to *v1.Service: invalid service '{}': Service is defined without a selector",
                    of.name
                )));
            }
            all.join(",")
        }
        "ReplicaSet" | "StatefulSet" | "DaemonSet" | "Deployment" | "Job" => {
            Selector::from_json(of.object.at("spec.selector")).map_err(ExitError::error)?.to_string()
        }
        _ => {
            return Err(ExitError::error(format!(
                "cannot attach to *v1.{kind}: selector for *v1.{kind} not implemented"
            )));
        }
    };
    let deadline = call.cmd.sim().now() + timeout;
    let to = format!("/api/v1/namespaces/{}/pods", crate::resource::escape(&of.namespace));
    loop {
        let to = crate::resource::builder::with_query(to.clone(), &mut vec![("labelSelector", &selector)]);
        let list = call
            .http
            .call(Request::new("GET", to).with_header("Accept", "application/json"), "", None)
            .await?;
        let running = |p: &&Json| p.str_at("status.phase") == "Running";
        let items = list.items_at("items");
        if let Some(p) = items.iter().find(running).or(items.first()) {
            if items.len() > 1 && call.command.word() == "logs" && !call.flags.on("all-pods") {
                let (n, name) = (items.len(), p.str_at("metadata.name"));
                call.note(format!("Found {n} pods, using pod/{name}")).await?;
            }
            return Ok(p.clone());
        }
        if call.cmd.sim().now() >= deadline {
            return Err(ExitError::error("timed out waiting for the condition"));
        }
        call.cmd.sim().sleep(Duration::from_secs(1)).await;
    }
}

/// Selects the container from `-c`, else the default-container annotation, else the first one.
pub(super) async fn container(call: &Call, p: &Json, wanted: &str) -> Result<String, ExitError> {
    let groups = [("containers", ""), ("ephemeralContainers", " (ephem)"), ("initContainers", " (init)")];
    let each = || {
        groups.iter().flat_map(|(g, mark)| {
            p.items_at(&format!("spec.{g}"))
                .iter()
                .map(|c| c.str_at("name").to_owned())
                .map(move |n| (n, *mark))
        })
    };
    let all: Vec<String> = each().map(|(n, mark)| format!("{n}{mark}")).collect();
    let annotated =
        p.at("metadata.annotations").and_then(|a| a.get("kubectl.kubernetes.io/default-container"));
    let wanted = if wanted.is_empty() { annotated.and_then(Json::as_str).unwrap_or("") } else { wanted };
    if wanted.is_empty() {
        let first = each().next().map(|c| c.0).unwrap_or_default();
        if all.len() > 1 && !call.flags.on("quiet") {
            call.note(format!("Defaulted container {} out of: {}", quote(&first), all.join(", "))).await?;
        }
        return Ok(first);
    }
    if each().any(|c| c.0 == wanted) {
        return Ok(wanted.to_owned());
    }
    let name = p.str_at("metadata.name");
    Err(ExitError::error(format!(
        "container {wanted} is not valid for pod {name} out of: {}",
        all.join(", ")
    )))
}

/// Returns the server's error if the Pod has no node or its node has no address, and "not modelled"
/// otherwise.
pub(crate) async fn connection_error(call: &Call, p: &Json, what: &str) -> ExitError {
    let node = p.str_at("spec.nodeName");
    let found = match node {
        "" => None,
        name => call.http.get(&format!("/api/v1/nodes/{name}")).await.ok().and_then(Result::ok),
    };
    if found.is_some_and(|n| n.items_at("status.addresses").is_empty()) {
        let refused = match what {
            "kubectl logs" => "Error from server: ",
            "kubectl port-forward" => "error: error upgrading connection: unable to upgrade connection: ",
            _ => "error: unable to upgrade connection: ",
        };
        return ExitError(1, format!("{refused}no preferred addresses found; known addresses: []"));
    }
    if node.is_empty() {
        let name = p.str_at("metadata.name");
        return ExitError::error(format!(
            "unable to upgrade connection: pod {name} does not have a host assigned"
        ));
    }
    ExitError::missing(format!("{what} (no program runs in the containers)"))
}

pub(super) async fn without_tty(call: &Call) -> Result<(), ExitError> {
    if call.flags.on("stdin") && call.flags.on("tty") && !call.cmd.io.stdout.is_terminal() {
        call.note("Unable to use a TTY - input is not a terminal or the right kind of file").await?;
    }
    Ok(())
}
