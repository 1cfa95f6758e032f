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
    if flags.get("filename").is_some() {
        let reason = "it is ignored by kubectl run and will be removed in a future release";
        call.note(format!("Flag --filename has been deprecated, {reason}")).await?;
    }
    call.required(&["image"])?;
    check_values(call)?;
    let dry = call.dry_run_mode().await?;
    let mut form = ObjectPrinter::of_objects(call)?;
    if let Some(f) = &mut form {
        f.typed = true;
    }
    let attach = flags.get("attach").map_or(flags.on("stdin"), |_| flags.on("attach"));
    check_usage(call, attach, dry)?;
    if attach {
        return Err(call
            .not_modelled("kubectl run --attach and --stdin (no program runs in the container)")
            .into());
    }
    let pod = create(call, overridden(call, pod(call)?)?, "kubectl-run", dry).await?;
    let service =
        if flags.on("expose") { Some(create(call, expose(call)?, "kubectl-run", dry).await) } else { None };
    for created in [Ok(pod)].into_iter().chain(service) {
        let (info, object) = created?;
        call.report(form.as_ref(), &info.resource, &object, (ObjectResult::Created, "created"), dry).await?;
    }
    Ok(0)
}

/// Checks the values of the flags, in upstream's order.
fn check_values(call: &Call) -> Result<(), ExitError> {
    annotations(call)?;
    call.flags.get("labels").filter(|text| !text.is_empty()).map(parse_labels).transpose()?;
    env(call)?;
    for (flag, name, valid) in [
        ("restart", "restart policy", ["Always", "OnFailure", "Never"]),
        ("image-pull-policy", "image pull policy", ["Always", "IfNotPresent", "Never"]),
    ] {
        if let Some(value) = call.flags.get(flag).filter(|value| !value.is_empty() && !valid.contains(value))
        {
            return Err(ExitError::error(format!(
                "invalid {name}: {value}, valid values are: {}",
                valid.join(", ")
            )));
        }
    }
    if call.flags.duration("pod-running-timeout").is_some_and(|t| t <= 0) {
        return Err(ExitError::error("--pod-running-timeout must be higher than zero"));
    }
    Ok(())
}

/// Checks the arguments and how the flags are combined, in upstream's order.
fn check_usage(call: &Call, attach: bool, dry: DryRun) -> Result<(), ExitError> {
    let flags = &call.flags;
    let [image, port] = ["image", "port"].map(|flag| flags.get(flag).unwrap_or(""));
    let bad_image = format!("invalid image name {}: invalid reference format", quote(image));
    let checks = [
        (flags.args.is_empty() || flags.dash == Some(0), "NAME is required for run"),
        (image.is_empty(), "--image is required"),
        (!api::image::is_reference(image), &bad_image),
        (flags.on("tty") && !flags.on("stdin"), "-i/--stdin is required for containers with -t/--tty=true"),
        (flags.on("expose") && port.is_empty(), "--port must be set when exposing a service"),
        (!port.is_empty() && atoi(port).is_err(), "--port must be a number"),
        (!attach && flags.on("rm"), "--rm should only be used for attached containers"),
        (
            attach && dry != DryRun::None,
            "--dry-run=[server|client] can't be used with attached containers options (--attach, --stdin, or --tty)",
        ),
    ];
    checks.iter().find(|(failed, _)| *failed).map_or(Ok(()), |(_, message)| Err(ExitError::error(*message)))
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
