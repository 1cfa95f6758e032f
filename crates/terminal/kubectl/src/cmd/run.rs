//! `kubectl run`.

use super::create::generator::object;
use super::overrides::{create, int32, overridden, parse_labels, typed};
use crate::errors::KubectlError;
use crate::options::DryRun;
use crate::printers::ObjectPrinter;
use crate::{Call, ExitError, RunResult};
use apimachinery::json::{Json, Map};
use collect::CollectTree;
use gocompat::pflag::{Flag, FlagType};
use gocompat::strconv::{atoi, quote};
use trace::ObjectResult;

pub(crate) const FLAGS: &[Flag] = &[
    ("allow-missing-template-keys", ' ', FlagType::Bool),
    ("annotations", ' ', FlagType::String),
    ("attach", ' ', FlagType::Bool),
    ("cascade", ' ', FlagType::Optional("background")),
    ("command", ' ', FlagType::Bool),
    ("detach-keys", ' ', FlagType::String),
    ("dry-run", ' ', FlagType::Optional("unchanged")),
    ("env", ' ', FlagType::String),
    ("expose", ' ', FlagType::Bool),
    ("field-manager", ' ', FlagType::String),
    ("filename", 'f', FlagType::String),
    ("force", ' ', FlagType::Bool),
    ("grace-period", ' ', FlagType::Int),
    ("image", ' ', FlagType::String),
    ("image-pull-policy", ' ', FlagType::String),
    ("kustomize", 'k', FlagType::String),
    ("labels", 'l', FlagType::String),
    ("leave-stdin-open", ' ', FlagType::Bool),
    ("output", 'o', FlagType::String),
    ("override-type", ' ', FlagType::String),
    ("overrides", ' ', FlagType::String),
    ("pod-running-timeout", ' ', FlagType::Duration),
    ("port", ' ', FlagType::String),
    ("privileged", ' ', FlagType::Bool),
    ("quiet", 'q', FlagType::Bool),
    ("record", ' ', FlagType::Bool),
    ("recursive", 'R', FlagType::Bool),
    ("restart", ' ', FlagType::String),
    ("rm", ' ', FlagType::Bool),
    ("save-config", ' ', FlagType::Bool),
    ("show-managed-fields", ' ', FlagType::Bool),
    ("stdin", 'i', FlagType::Bool),
    ("template", ' ', FlagType::String),
    ("timeout", ' ', FlagType::Duration),
    ("tty", 't', FlagType::Bool),
    ("wait", ' ', FlagType::Bool),
];

/// `kubectl run`
pub(crate) async fn run(call: &Call) -> RunResult {
    let flags = &call.flags;
    let get = |f: &str| flags.get(f).unwrap_or("");
    call.required(&["image"])?;
    let dry = call.dry_run_mode().await?;
    let mut form = ObjectPrinter::of_objects(call)?;
    if let Some(f) = &mut form {
        f.typed = true;
    }
    let stdin = flags.on("stdin");
    let attach = flags.get("attach").map_or(stdin, |_| flags.on("attach"));
    check(call, stdin, attach)?;
    if attach && dry != DryRun::None {
        return Err(call.usage(
            "--dry-run=[server|client] can't be used with attached containers options (--attach, --stdin, or --tty)",
        ));
    }
    let policy = get("image-pull-policy");
    if !matches!(policy, "" | "Always" | "IfNotPresent" | "Never") {
        return Err(call.usage(format!("invalid image pull policy: {policy}")));
    }
    if attach {
        return Err(ExitError::missing(
            "kubectl run --attach and --stdin (no program runs in the container)",
        ));
    }
    let pod = overridden(call, pod(call)?)?;
    let (info, pod) = create(call, pod, "kubectl-run", dry).await?;
    let mut failed = None;
    if flags.on("expose") {
        match expose(call) {
            Ok(s) => match create(call, s, "kubectl-run", dry).await {
                Ok((i, s)) => {
                    call.report(form.as_ref(), &i.resource, &s, (ObjectResult::Created, "created"), dry)
                        .await?;
                    if get("output") == "yaml" {
                        call.line("---").await?;
                    }
                }
                Err(p) => failed = Some(p),
            },
            Err(p) => failed = Some(p),
        }
    }
    call.report(form.as_ref(), &info.resource, &pod, (ObjectResult::Created, "created"), dry).await?;
    failed.map_or(Ok(0), |p| Err(p.into()))
}

/// Validates the arguments in upstream's order.
fn check(call: &Call, stdin: bool, attach: bool) -> Result<(), ExitError> {
    let flags = &call.flags;
    let get = |f: &str| flags.get(f).unwrap_or("");
    if flags.args.is_empty() || flags.dash == Some(0) {
        return Err(call.usage("NAME is required for run"));
    }
    let timeout = flags.duration("pod-running-timeout");
    if timeout.is_some_and(|t| t <= 0) {
        return Err(call.usage("--pod-running-timeout must be higher than zero"));
    }
    let image = get("image");
    if image.is_empty() {
        return Err(ExitError::error("--image is required"));
    }
    if !api::image::is_reference(image) {
        return Err(ExitError::error(format!(
            "Invalid image name {}: invalid reference format",
            quote(image)
        )));
    }
    if flags.on("tty") && !stdin {
        return Err(call.usage("-i/--stdin is required for containers with -t/--tty=true"));
    }
    if flags.on("expose") && get("port").is_empty() {
        return Err(call.usage("--port must be set when exposing a service"));
    }
    let restart = get("restart");
    if !matches!(restart, "" | "Always" | "OnFailure" | "Never") {
        return Err(call.usage(format!("invalid restart policy: {restart}")));
    }
    if !attach && flags.on("rm") {
        return Err(call.usage("--rm should only be used for attached containers"));
    }
    Ok(())
}

fn env(call: &Call) -> Result<Vec<Json>, KubectlError> {
    let one = |e: &str| match e.split_once('=') {
        Some((name, value)) if !name.is_empty() && apimachinery::meta::is_env_var_name(name).is_empty() => {
            let mut o = Json::obj();
            o.set_at("name", name);
            if !value.is_empty() {
                o.set_at("value", value);
            }
            Ok(o)
        }
        _ => Err(KubectlError::text(format!("invalid env: {e}"))),
    };
    call.flags.all("env").into_iter().map(one).collect()
}

fn annotations(call: &Call) -> Result<Map, KubectlError> {
    let (mut out, mut bad) = (Map::new(), Vec::new());
    for a in call.flags.all("annotations") {
        match a.split_once('=') {
            Some((k, v)) if !k.is_empty() => drop(out.insert(k.to_owned(), v.into())),
            _ => bad.push(a),
        }
    }
    if bad.is_empty() {
        return Ok(out);
    }
    Err(KubectlError::text(format!("invalid annotations format: {}", bad.join(", "))))
}

fn labels(call: &Call) -> Result<Map, KubectlError> {
    match call.flags.get("labels").filter(|l| !l.is_empty()) {
        Some(l) => parse_labels(l),
        None => {
            Ok(std::iter::once(("run".to_owned(), Json::from(call.flags.args[0].as_str()))).collect_tree())
        }
    }
}

fn pod(call: &Call) -> Result<Json, KubectlError> {
    let flags = &call.flags;
    let (name, get) = (flags.args[0].as_str(), |f: &str| flags.get(f).unwrap_or(""));
    let (env, annotations) = (env(call)?, annotations(call)?);
    let mut c = Json::obj();
    c.set_at("name", name);
    c.set_at("image", get("image"));
    let words: Vec<Json> = flags.args.iter().skip(1).map(Json::from).collect();
    if !words.is_empty() {
        c.set_at(if flags.on("command") { "command" } else { "args" }, words);
    }
    if !env.is_empty() {
        c.set_at("env", env);
    }
    if !get("image-pull-policy").is_empty() {
        c.set_at("imagePullPolicy", get("image-pull-policy"));
    }
    for switch in ["stdin", "tty"] {
        if flags.on(switch) {
            c.set_at(switch, true);
        }
    }
    if flags.on("stdin") && !flags.on("leave-stdin-open") {
        c.set_at("stdinOnce", true);
    }
    if flags.on("privileged") {
        c.set_at("securityContext.privileged", true);
    }
    let mut o = object("v1", "Pod", name);
    o.set_at("metadata.labels", labels(call)?);
    if !annotations.is_empty() {
        o.set_at("metadata.annotations", annotations);
    }
    if !get("port").is_empty() {
        let port = int32(atoi(get("port")).map_err(KubectlError::text)?);
        c.set_at("ports", vec![Json::from_iter([("containerPort", Json::from(port))])]);
    }
    o.set_at("spec.containers", vec![c]);
    o.set_at("spec.dnsPolicy", "ClusterFirst");
    o.set_at("spec.restartPolicy", if get("restart").is_empty() { "Always" } else { get("restart") });
    typed(&o)
}

/// Builds the Service for `--expose`.
fn expose(call: &Call) -> Result<Json, KubectlError> {
    let flags = &call.flags;
    let port = int32(atoi(flags.get("port").unwrap_or("")).map_err(KubectlError::text)?);
    let mut p = Json::obj();
    p.set_at("port", port);
    p.set_at("protocol", "TCP");
    p.set_at("targetPort", port);
    let mut o = object("v1", "Service", &flags.args[0]);
    if flags.get("labels").is_some_and(|l| !l.is_empty()) {
        o.set_at("metadata.labels", labels(call)?);
    }
    o.set_at("spec.selector", labels(call)?);
    o.set_at("spec.ports", vec![p]);
    typed(&o)
}
