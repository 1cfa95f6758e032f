//! Commands that speak with a running program: `logs`, `exec`, `attach`, `port-forward`, `cp`. No program runs in the
//! containers here: what the original refuses is refused, the rest says by name what is missing.

use super::builder::{Builder, Info};
use super::errors::{Problem, done};
use super::flags::{Spec, Takes};
use super::{Call, Done, Fail};
use apimachinery::json::{Json, go_quote};
use apimachinery::selector::labels::Selector;
use sim::Duration;
use wire::http::Request;

const TIMEOUT: Spec = ("pod-running-timeout", ' ', Takes::Duration);
const CONTAINER: Spec = ("container", 'c', Takes::Value);
const STDIN: Spec = ("stdin", 'i', Takes::Switch);
const TTY: Spec = ("tty", 't', Takes::Switch);
const QUIET: Spec = ("quiet", 'q', Takes::Switch);

pub(crate) const LOGS: &[Spec] = &[
    CONTAINER,
    TIMEOUT,
    ("all-containers", ' ', Takes::Switch),
    ("all-pods", ' ', Takes::Switch),
    ("follow", 'f', Takes::Switch),
    ("ignore-errors", ' ', Takes::Switch),
    ("insecure-skip-tls-verify-backend", ' ', Takes::Switch),
    ("limit-bytes", ' ', Takes::Int),
    ("max-log-requests", ' ', Takes::Int),
    ("prefix", ' ', Takes::Switch),
    ("previous", 'p', Takes::Switch),
    ("selector", 'l', Takes::Value),
    ("since", ' ', Takes::Duration),
    ("since-time", ' ', Takes::Value),
    ("tail", ' ', Takes::Int),
    ("timestamps", ' ', Takes::Switch),
];
pub(crate) const EXEC: &[Spec] = &[CONTAINER, STDIN, TTY, QUIET, TIMEOUT, ("filename", 'f', Takes::Value)];
pub(crate) const ATTACH: &[Spec] =
    &[CONTAINER, STDIN, TTY, QUIET, TIMEOUT, ("detach-keys", ' ', Takes::Value)];
pub(crate) const FORWARD: &[Spec] = &[TIMEOUT, ("address", ' ', Takes::Value)];
pub(crate) const CP: &[Spec] =
    &[CONTAINER, ("no-preserve", ' ', Takes::Switch), ("retries", ' ', Takes::Int)];

/// Seconds that a Pod is waited for.
fn patience(call: &Call, default: u64) -> Result<Duration, Fail> {
    let Some(t) = call.flags.get("pod-running-timeout") else { return Ok(Duration::from_secs(default)) };
    match apimachinery::time::parse_duration(t).ok().and_then(|t| u64::try_from(t).ok()).filter(|t| *t > 0) {
        Some(t) => Ok(Duration::from_nanos(t)),
        None => Err(Fail::error("--pod-running-timeout must be higher than zero")),
    }
}

/// What a word names: a Pod, or an object by `TYPE/NAME`.
async fn named(call: &Call, word: &str) -> Result<Info, Fail> {
    let args =
        if word.contains('/') { vec![word.to_owned()] } else { vec!["pods".to_owned(), word.to_owned()] };
    let found = match (Builder { args, ..Builder::default() }).find(call).await {
        Ok(f) => f.infos,
        Err(errors) => return Err(done(errors).err().unwrap_or(Fail(1, String::new()))),
    };
    match call.objects(found, true).await.into_iter().next() {
        Some(i) => Ok(i?),
        None => Err(Fail::error("expected a resource")),
    }
}

/// The Pod an object stands for: itself, or one that its selector finds; running ones first.
async fn pod(call: &Call, of: Info, patience: Duration) -> Result<Json, Fail> {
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
                return Err(Fail::error(format!(
                    "cannot attach to *v1.Service: invalid service '{}': Service is defined without a selector",
                    of.name
                )));
            }
            all.join(",")
        }
        "ReplicaSet" | "StatefulSet" | "DaemonSet" | "Deployment" | "Job" => {
            Selector::from_json(of.object.at("spec.selector")).map_err(Fail::error)?.to_string()
        }
        _ => {
            return Err(Fail::error(format!(
                "cannot attach to *v1.{kind}: selector for *v1.{kind} not implemented"
            )));
        }
    };
    let deadline = call.cmd.sim().now() + patience;
    let to = format!("/api/v1/namespaces/{}/pods", super::resources::escape(&of.namespace));
    loop {
        let to = super::builder::with_query(to.clone(), &mut vec![("labelSelector", &selector)]);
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
            return Err(Fail::error("timed out waiting for the condition"));
        }
        call.cmd.sim().sleep(Duration::from_secs(1)).await;
    }
}

/// The container of `-c`, the one an annotation names, or the first.
async fn container(call: &Call, p: &Json, wanted: &str) -> Result<String, Fail> {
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
            call.note(format!("Defaulted container {} out of: {}", go_quote(&first), all.join(", "))).await?;
        }
        return Ok(first);
    }
    if each().any(|c| c.0 == wanted) {
        return Ok(wanted.to_owned());
    }
    let name = p.str_at("metadata.name");
    Err(Fail::error(format!("container {wanted} is not valid for pod {name} out of: {}", all.join(", "))))
}

/// No program runs: a Pod without a node, or on one without an address, is refused by the server; of others this is told.
pub(crate) async fn silent(call: &Call, p: &Json, what: &str) -> Fail {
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
        return Fail(1, format!("{refused}no preferred addresses found; known addresses: []"));
    }
    if node.is_empty() {
        let name = p.str_at("metadata.name");
        return Fail::error(format!(
            "unable to upgrade connection: pod {name} does not have a host assigned"
        ));
    }
    Fail::missing(format!("{what} (no program runs in the containers)"))
}

/// `kubectl logs`
pub(crate) async fn logs(call: &Call) -> Done {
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
    let patience = patience(call, 20)?;
    let mut pods = Vec::new();
    match of {
        Some(of) => {
            let info = named(call, of).await.map_err(|f| not_found(call, f))?;
            pods.push(pod(call, info, patience).await?);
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
        // A Pod without a node has no log: the server answers nothing.
        if !p.str_at("spec.nodeName").is_empty() {
            return Err(silent(call, &p, "kubectl logs").await);
        }
    }
    Ok(0)
}

fn not_found(call: &Call, Fail(status, text): Fail) -> Fail {
    match text.strip_prefix("Error from server (NotFound): ") {
        Some(t) => {
            let namespace = go_quote(&call.namespace);
            Fail(status, format!("error: error from server (NotFound): {t} in namespace {namespace}"))
        }
        None => Fail(status, text),
    }
}

/// Flags of `logs` that exclude each other or have no sense.
fn checks(call: &Call, container: &str, inline: &str) -> Result<(), Fail> {
    let flags = &call.flags;
    let set = |f: &str| flags.get(f).is_some_and(|v| !v.is_empty());
    let less = |f: &str, n: i64| flags.int(f).is_some_and(|v| v < n);
    let since = flags.get("since").and_then(|s| apimachinery::time::parse_duration(s).ok()).unwrap_or(0);
    Err(Fail::error(if set("since-time") && since != 0 {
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

/// `kubectl exec`
pub(crate) async fn exec(call: &Call) -> Done {
    let flags = &call.flags;
    let of = flags.args.first().filter(|_| flags.dash != Some(0));
    let words = flags.dash.map_or(0, |d| flags.args.len() - d);
    let files = flags.get("filename").is_some();
    if flags.dash.is_none() && (flags.args.len() > 1 || files && of.is_some()) {
        return Err(
            call.usage("exec [POD] [COMMAND] is not supported anymore. Use exec [POD] -- [COMMAND] instead")
        );
    }
    let patience = patience(call, 60)?;
    if of.is_none() && !files {
        return Err(Fail::error("pod, type/name or --filename must be specified"));
    }
    if words == 0 {
        return Err(Fail::error("you must specify at least one command for the container"));
    }
    let Some(of) = of else { return Err(Fail::missing("kubectl exec -f")) };
    let p = pod(call, named(call, of).await?, patience).await?;
    let phase = p.str_at("status.phase");
    if matches!(phase, "Succeeded" | "Failed") {
        return Err(Fail::error(format!(
            "cannot exec into a container in a completed pod; current phase is {phase}"
        )));
    }
    container(call, &p, flags.get("container").unwrap_or("")).await?;
    without_tty(call).await?;
    Err(silent(call, &p, "kubectl exec").await)
}

async fn without_tty(call: &Call) -> Result<(), Fail> {
    if call.flags.on("stdin") && call.flags.on("tty") && !call.cmd.io.stdout.is_terminal() {
        call.note("Unable to use a TTY - input is not a terminal or the right kind of file").await?;
    }
    Ok(())
}

const RECORDED: &str = "All commands and output from this session will be recorded in container logs, including credentials and \
sensitive information passed through the command prompt.\nIf you don't see a command prompt, try pressing enter.";

/// What `kubectl run -i` does once its Pod is there, at `path`: waits for it and attaches.
pub(crate) async fn attach_new(call: &Call, path: &str) -> Fail {
    let patience = match patience(call, 60) {
        Ok(p) => p,
        Err(f) => return f,
    };
    let deadline = call.cmd.sim().now() + patience;
    let p = loop {
        match call.http.get(path).await {
            Ok(Ok(p)) if p.str_at("status.phase") != "Pending" => break p,
            Ok(Err(s)) => return Problem::Status(s).into(),
            Err(f) => return f,
            Ok(Ok(_)) if call.cmd.sim().now() >= deadline => {
                return Fail::error("timed out waiting for the condition");
            }
            Ok(Ok(_)) => call.cmd.sim().sleep(Duration::from_millis(100)).await,
        }
    };
    let refused = silent(call, &p, "kubectl run -i").await;
    let Some(why) = refused.1.strip_prefix("error: ") else { return refused };
    let log = why.strip_prefix("unable to upgrade connection: ").unwrap_or(why);
    let told = async {
        call.note(format!("warning: couldn't fetch pre-attach logs: {log}")).await?;
        without_tty(call).await?;
        call.note(RECORDED).await?;
        let name = p.str_at("metadata.name");
        call.note(format!("warning: couldn't attach to pod/{name}, falling back to streaming logs: {why}"))
            .await
    };
    match told.await {
        Ok(()) => Fail(1, format!("Error from server: {log}")),
        Err(f) => f,
    }
}

/// `kubectl attach`
pub(crate) async fn attach(call: &Call) -> Done {
    let patience = patience(call, 60)?;
    let of = match call.flags.args.as_slice() {
        [] => return Err(Fail::error("at least 1 argument is required for attach")),
        [of] => of.clone(),
        [ty, name] => format!("{ty}/{name}"),
        many => {
            return Err(Fail::error(format!(
                "expected POD, TYPE/NAME, or TYPE NAME, (at most 2 arguments) saw {}: [{}]",
                many.len(),
                many.join(" ")
            )));
        }
    };
    let p = pod(call, named(call, &of).await?, patience).await?;
    let phase = p.str_at("status.phase");
    if matches!(phase, "Succeeded" | "Failed") {
        return Err(Fail::error(format!(
            "cannot attach a container in a completed pod; current phase is {phase}"
        )));
    }
    container(call, &p, call.flags.get("container").unwrap_or("")).await.map_err(|Fail(status, text)| {
        Fail(status, text.replacen("error: ", "error: cannot attach to the container: ", 1))
    })?;
    if !call.flags.on("quiet") {
        call.note(RECORDED).await?;
    }
    Err(silent(call, &p, "kubectl attach").await)
}

/// `kubectl port-forward`
pub(crate) async fn port_forward(call: &Call) -> Done {
    let [of, _, ..] = call.flags.args.as_slice() else {
        return Err(call.usage("TYPE/NAME and list of ports are required for port-forward"));
    };
    let patience = patience(call, 60)?;
    let info = named(call, of).await?;
    if info.resource.kind == "Service" {
        let has = |n: i64| info.object.items_at("spec.ports").iter().any(|p| p.int_at("port") == Some(n));
        let asked = call.flags.args[1..].iter().filter_map(|p| p.rsplit(':').next()?.parse().ok());
        if let Some(n) = asked.into_iter().find(|n| !has(*n)) {
            return Err(Fail::error(format!("Service {} does not have a service port {n}", info.name)));
        }
    }
    let p = pod(call, info, patience).await?;
    let phase = p.str_at("status.phase");
    if phase != "Running" {
        return Err(Fail::error(format!(
            "unable to forward port because pod is not running. Current status={phase}"
        )));
    }
    let ports = call.flags.args[1..].iter().filter(|_| !of.starts_with("svc/") && !of.starts_with("service"));
    for port in ports.map(|p| p.rsplit(':').next().unwrap_or_default()) {
        let mut named = p.items_at("spec.containers").iter().flat_map(|c| c.items_at("ports"));
        if port.parse::<u16>().is_err() && !named.any(|n| n.str_at("name") == port) {
            let name = p.str_at("metadata.name");
            return Err(Fail::error(format!("Pod '{name}' does not have a named port '{port}'")));
        }
    }
    Err(silent(call, &p, "kubectl port-forward").await)
}

/// `kubectl cp`
pub(crate) async fn cp(call: &Call) -> Done {
    let [from, to] = call.flags.args.as_slice() else {
        return Err(Fail::error("source and destination are required"));
    };
    let remote = |spec: &str| match spec.split_once(':') {
        None => Ok(false),
        Some((pod, _)) if pod.is_empty() || pod.matches('/').count() > 1 => {
            Err(Problem::text("filespec must match the canonical format: [[namespace/]pod:]file/path"))
        }
        Some(_) => Ok(true),
    };
    match (remote(from)?, remote(to)?) {
        (true, true) => Err(Fail::error("one of src or dest must be a local file specification")),
        (false, false) => Err(Fail::error("one of src or dest must be a remote file specification")),
        (false, true) if call.cmd.fs().stat(&call.cmd.path(from)).is_err() => {
            Err(Fail::error(format!("{from} doesn't exist in local filesystem")))
        }
        (there, _) => {
            let spec = if there { from } else { to };
            let place = spec.split(':').next().unwrap_or_default();
            let (namespace, name) = place.split_once('/').unwrap_or((&call.namespace, place));
            let path = format!("/api/v1/namespaces/{namespace}/pods/{name}");
            let p = call.http.get(&path).await?.map_err(Problem::Status)?;
            Err(silent(call, &p, "kubectl cp").await)
        }
    }
}

pub(crate) const DEBUG: &[Spec] = &[
    CONTAINER,
    STDIN,
    TTY,
    QUIET,
    ("arguments-only", ' ', Takes::Switch),
    ("attach", ' ', Takes::Switch),
    ("copy-to", ' ', Takes::Value),
    ("custom", ' ', Takes::Value),
    ("env", ' ', Takes::Value),
    ("filename", 'f', Takes::Value),
    ("image", ' ', Takes::Value),
    ("image-pull-policy", ' ', Takes::Value),
    ("keep-annotations", ' ', Takes::Switch),
    ("keep-labels", ' ', Takes::Switch),
    ("profile", ' ', Takes::Value),
    ("replace", ' ', Takes::Switch),
    ("same-node", ' ', Takes::Switch),
    ("set-image", ' ', Takes::Value),
    ("share-processes", ' ', Takes::Switch),
    ("target", ' ', Takes::Value),
];

/// `kubectl debug`
pub(crate) async fn debug(call: &Call) -> Done {
    if call.flags.get("image").is_none_or(str::is_empty) && call.flags.get("copy-to").is_none() {
        return Err(Fail::error("you must specify --image when not using --copy-to."));
    }
    let Some(of) = call.flags.args.first() else {
        return Err(Fail::error("NAME or filename is required for debug"));
    };
    named(call, of).await?;
    Err(Fail::missing("kubectl debug (no program runs in the containers)"))
}
