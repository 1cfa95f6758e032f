//! `kubectl drain`.

use super::cordon::{mark, nodes};
use crate::errors::{KubectlError, done};
use crate::options::DryRun;
use crate::resource::builder::with_query;
use crate::resource::{escape, target};
use crate::{Call, RunResult};
use apimachinery::catalog::{self, Gvr};
use apimachinery::errors::StatusReason;
use apimachinery::json::Json;
use futures::future::join_all;
use gocompat::pflag::{Flag, FlagType};
use gocompat::strconv::quote;
use sim::Duration;
use wire::http::Request;

pub(crate) const DRAIN: &[Flag] = &[
    ("chunk-size", ' ', FlagType::Int),
    ("delete-emptydir-data", ' ', FlagType::Bool),
    ("disable-eviction", ' ', FlagType::Bool),
    ("dry-run", ' ', FlagType::Optional("unchanged")),
    ("force", ' ', FlagType::Bool),
    ("grace-period", ' ', FlagType::Int),
    ("ignore-daemonsets", ' ', FlagType::Bool),
    ("pod-selector", ' ', FlagType::String),
    ("selector", 'l', FlagType::String),
    ("skip-wait-for-delete-timeout", ' ', FlagType::Int),
    ("timeout", ' ', FlagType::Duration),
];

/// Delay before retrying an eviction blocked by a disruption budget.
const RETRY: Duration = Duration::from_secs(5);
/// Polling interval for Pod deletion.
const POLL: Duration = Duration::from_secs(1);

/// `kubectl drain`
pub(crate) async fn drain(call: &Call) -> RunResult {
    let (nodes, dry) = nodes(call).await?;
    mark(call, &nodes, dry, true).await?;
    let (mut errors, mut left) = (Vec::new(), Vec::new());
    for n in &nodes {
        match empty(call, &n.name, dry).await {
            Ok(()) => call.line(format!("node/{} drained{}", n.name, dry.suffix())).await?,
            Err(mut why) if why.iter().any(|p| matches!(p, KubectlError::Closed(_))) => {
                return Err(why.remove(0).into());
            }
            Err(all) => {
                let (name, why) = (quote(&n.name), join_errors(&all));
                call.note(format!(
                    "error: unable to drain node {name} due to error: {why}, continuing command..."
                ))
                .await?;
                errors.extend(all);
                left.push(format!(" {}", n.name));
            }
        }
    }
    if !left.is_empty() {
        call.note(format!("There are pending nodes to be drained:\n{}", left.join("\n"))).await?;
    }
    done(errors)
}

fn join_errors(errors: &[KubectlError]) -> String {
    apimachinery::errors::aggregate(errors.iter().map(KubectlError::message))
}

enum PodAction {
    Leave,
    Evict,
    /// Whether to evict the Pod, and a warning.
    Warn(bool, String),
    /// An error that blocks the drain.
    Refuse(String),
}

/// Groups Pods by message.
fn about(texts: Vec<(String, &Json)>) -> Vec<String> {
    let mut out: Vec<(String, Vec<String>)> = Vec::new();
    for (text, pod) in texts {
        let pod = format!("{}/{}", pod.str_at("metadata.namespace"), pod.str_at("metadata.name"));
        match out.iter_mut().find(|o| o.0 == text) {
            Some(o) => o.1.push(pod),
            None => out.push((text, vec![pod])),
        }
    }
    out.into_iter().map(|(text, pods)| format!("{text}: {}", pods.join(", "))).collect()
}

/// Returns the Pods to evict from a node, and any warnings.
async fn pods(call: &Call, node: &str) -> Result<(Vec<Json>, Vec<String>), KubectlError> {
    let fields = format!("spec.nodeName={node}");
    let selector = call.flags.get("pod-selector").unwrap_or("");
    let mut q = vec![("fieldSelector", fields.as_str()), ("labelSelector", selector)];
    let req = Request::new("GET", with_query("/api/v1/pods".into(), &mut q))
        .with_header("Accept", "application/json");
    let list = call.http.call(req, "", None).await?;
    let (mut go, mut warnings, mut refused) = (Vec::new(), Vec::new(), Vec::new());
    for p in list.items_at("items") {
        match pod_action(call, p).await? {
            PodAction::Leave => {}
            PodAction::Evict => go.push(p.clone()),
            PodAction::Warn(evict, text) => {
                warnings.push((text, p));
                go.extend(evict.then(|| p.clone()));
            }
            PodAction::Refuse(text) => refused.push((text, p)),
        }
    }
    let refused: Vec<String> = about(refused).into_iter().map(|t| format!("cannot delete {t}")).collect();
    match refused.as_slice() {
        [] => Ok((go, about(warnings))),
        [one] => Err(KubectlError::Raw(one.clone())),
        many => Err(KubectlError::Raw(format!("[{}]", many.join(", ")))),
    }
}

async fn pod_action(call: &Call, p: &Json) -> Result<PodAction, KubectlError> {
    let flags = &call.flags;
    if stuck(call, p) {
        return Ok(PodAction::Leave);
    }
    let done = matches!(p.str_at("status.phase"), "Succeeded" | "Failed");
    let owner = p.items_at("metadata.ownerReferences").iter().find(|r| r.bool_at("controller") == Some(true));
    let mut pod_action = PodAction::Evict;
    if let Some(o) =
        owner.filter(|o| !done && o.str_at("kind") == "DaemonSet" && o.str_at("apiVersion") == "apps/v1")
    {
        let to = catalog::by_gvr(&Gvr::new("apps", "v1", "daemonsets"))
            .map(|r| target(r, Some(p.str_at("metadata.namespace")), Some(o.str_at("name"))));
        let req = Request::new("GET", to.unwrap_or_default()).with_header("Accept", "application/json");
        match call.http.call(req, "", None).await {
            Ok(_) if flags.on("ignore-daemonsets") => {
                return Ok(PodAction::Warn(false, "ignoring DaemonSet-managed Pods".into()));
            }
            Ok(_) => {
                return Ok(PodAction::Refuse(
                    "DaemonSet-managed Pods (use --ignore-daemonsets to ignore)".into(),
                ));
            }
            Err(e) if e.is(StatusReason::NotFound) && flags.on("force") => {
                pod_action = PodAction::Warn(true, e.message())
            }
            Err(e) => return Ok(PodAction::Refuse(e.message())),
        }
    }
    if p.at("metadata.annotations").is_some_and(|a| a.get("kubernetes.io/config.mirror").is_some()) {
        return Ok(PodAction::Leave);
    }
    if done {
        return Ok(pod_action);
    }
    let local = p.items_at("spec.volumes").iter().any(|v| v.get("emptyDir").is_some());
    if local && !flags.on("delete-emptydir-data") {
        return Ok(PodAction::Refuse(
            "Pods with local storage (use --delete-emptydir-data to override)".into(),
        ));
    }
    // As upstream, the last filter's message wins, even if empty.
    Ok(match (owner, flags.on("force")) {
        (Some(_), _) => PodAction::Evict,
        (None, true) => PodAction::Warn(true, "deleting Pods that declare no controller".into()),
        (None, false) => {
            PodAction::Refuse("Pods that declare no controller (use --force to override)".into())
        }
    })
}

/// Returns whether a Pod has been terminating for longer than `--skip-wait-for-delete-timeout`.
fn stuck(call: &Call, p: &Json) -> bool {
    let most = call.flags.int("skip-wait-for-delete-timeout").unwrap_or(0);
    let since = crate::printers::age::time(p, "metadata.deletionTimestamp");
    most > 0 && since.is_some_and(|t| (call.cmd.sim().unix_nanos() - t) / 1_000_000_000 > most)
}

async fn empty(call: &Call, node: &str, dry: DryRun) -> Result<(), Vec<KubectlError>> {
    let one = |p: KubectlError| vec![p];
    let (pods, warnings) = pods(call, node).await.map_err(one)?;
    if !warnings.is_empty() {
        call.note(format!("Warning: {}", warnings.join("; "))).await.map_err(|f| one(f.into()))?;
    }
    if dry == DryRun::Client {
        for p in &pods {
            let (namespace, name) = (p.str_at("metadata.namespace"), p.str_at("metadata.name"));
            let text = format!("evicting pod {namespace}/{name} (dry run)");
            call.line(text).await.map_err(|f| one(f.into()))?;
        }
        return Ok(());
    }
    let timeout = call.flags.duration("timeout").filter(|t| *t > 0);
    let deadline = timeout.map(|t| call.cmd.sim().unix_nanos() + t);
    let ends = join_all(pods.iter().map(|p| evict(call, p, dry, deadline))).await;
    let errors: Vec<KubectlError> = ends.into_iter().filter_map(Result::err).collect();
    if errors.is_empty() {
        return Ok(());
    }
    let left = self::pods(call, node).await.map(|p| p.0).unwrap_or_default();
    if !left.is_empty() {
        let names: Vec<String> = left.iter().map(|p| format!("pod/{}", p.str_at("metadata.name"))).collect();
        let (node, why) = (quote(node), join_errors(&errors));
        let text = format!(
            "There are pending pods in node {node} when an error occurred: {why}\n{}",
            names.join("\n")
        );
        call.note(text).await.map_err(|f| one(f.into()))?;
    }
    Err(errors)
}

/// Evicts (or deletes) a Pod and waits until it is gone.
async fn evict(call: &Call, p: &Json, dry: DryRun, deadline: Option<i64>) -> Result<(), KubectlError> {
    let (namespace, name) = (p.str_at("metadata.namespace"), p.str_at("metadata.name"));
    let path = format!("/api/v1/namespaces/{}/pods/{}", escape(namespace), escape(name));
    let late = || deadline.is_some_and(|d| call.cmd.sim().unix_nanos() >= d);
    let limit = call.flags.duration("timeout").unwrap_or(0);
    let limit = gocompat::time::format_duration(limit);
    let mut options = Json::obj();
    if let Some(g) = call.flags.int("grace-period").filter(|g| *g >= 0) {
        options.set_at("gracePeriodSeconds", g);
    }
    if dry == DryRun::Server {
        options.set_at("dryRun", vec![Json::from("All")]);
    }
    let delete = call.flags.on("disable-eviction");
    let (method, to, body) = if delete {
        ("DELETE", path.clone(), options)
    } else {
        let mut e = Json::obj();
        e.set_at("apiVersion", "policy/v1");
        e.set_at("kind", "Eviction");
        e.set_at("metadata.name", name);
        e.set_at("metadata.namespace", namespace);
        e.set_at("deleteOptions", options);
        ("POST", format!("{path}/eviction"), e)
    };
    let (quoted, space) = (quote(name), quote(namespace));
    loop {
        if !delete {
            call.line(format!("evicting pod {namespace}/{name}{}", dry.suffix())).await?;
        }
        if late() {
            return Err(KubectlError::Raw(format!(
                "error when evicting pods/{quoted} -n {space}: global timeout reached: {limit}"
            )));
        }
        let req = Request::new(method, to.clone())
            .with_header("Accept", "application/json")
            .with_header("Content-Type", "application/json")
            .with_body(body.to_vec());
        match call.http.call(req, "", None).await {
            Ok(_) => break,
            Err(e) if e.is(StatusReason::NotFound) => return Ok(()),
            Err(e) if e.is(StatusReason::TooManyRequests) && !delete => {
                let why = e.message();
                call.note(format!(
                    "error when evicting pods/{quoted} -n {space} (will retry after 5s): {why}"
                ))
                .await?;
                call.cmd.sim().sleep(RETRY).await;
            }
            Err(e) if delete => return Err(e),
            Err(e) => {
                return Err(KubectlError::Raw(format!(
                    "error when evicting pods/{quoted} -n {space}: {}",
                    e.message()
                )));
            }
        }
    }
    if dry == DryRun::Server {
        return Ok(());
    }
    let verb = if delete { "deleted" } else { "evicted" };
    loop {
        let req = Request::new("GET", path.clone()).with_header("Accept", "application/json");
        match call.http.call(req, "", None).await {
            Ok(o) if o.str_at("metadata.uid") == p.str_at("metadata.uid") => {
                if stuck(call, &o) {
                    let most = call.flags.int("skip-wait-for-delete-timeout").unwrap_or(0);
                    let text =
                        format!("pod {quoted} has DeletionTimestamp older than {most} seconds, skipping");
                    return Ok(call.line(text).await?);
                }
            }
            Ok(_) => return Ok(call.line(format!("pod/{name} {verb}")).await?),
            Err(e) if e.is(StatusReason::NotFound) => {
                return Ok(call.line(format!("pod/{name} {verb}")).await?);
            }
            Err(e) => return Err(e),
        }
        if late() {
            return Err(KubectlError::Raw(format!(
                "error when waiting for pod {quoted} in namespace {space} to terminate: context deadline exceeded"
            )));
        }
        call.cmd.sim().sleep(POLL).await;
    }
}
