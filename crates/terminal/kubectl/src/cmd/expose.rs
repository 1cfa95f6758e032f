//! `kubectl expose`.

use super::create::generator::object;
use super::overrides::{create, int32, overridden, parse_labels, typed};
use crate::errors::{KubectlError, done};
use crate::options::DryRun;
use crate::printers::ObjectPrinter;
use crate::resource::builder::{Builder, Info};
use crate::{Call, RunResult};
use apimachinery::json::{Json, Map};
use gocompat::pflag::{Flag, FlagType};
use gocompat::strconv::atoi;
use trace::ObjectResult;

pub(crate) const FLAGS: &[Flag] = &[
    ("allow-missing-template-keys", ' ', FlagType::Bool),
    ("cluster-ip", ' ', FlagType::String),
    ("dry-run", ' ', FlagType::Optional("unchanged")),
    ("external-ip", ' ', FlagType::String),
    ("field-manager", ' ', FlagType::String),
    ("filename", 'f', FlagType::String),
    ("kustomize", 'k', FlagType::String),
    ("labels", 'l', FlagType::String),
    ("load-balancer-ip", ' ', FlagType::String),
    ("name", ' ', FlagType::String),
    ("output", 'o', FlagType::String),
    ("override-type", ' ', FlagType::String),
    ("overrides", ' ', FlagType::String),
    ("port", ' ', FlagType::String),
    ("protocol", ' ', FlagType::String),
    ("record", ' ', FlagType::Bool),
    ("recursive", 'R', FlagType::Bool),
    ("save-config", ' ', FlagType::Bool),
    ("selector", ' ', FlagType::String),
    ("session-affinity", ' ', FlagType::String),
    ("show-managed-fields", ' ', FlagType::Bool),
    ("target-port", ' ', FlagType::String),
    ("template", ' ', FlagType::String),
    ("type", ' ', FlagType::String),
];

const MAX_NAME_LEN: usize = 63;

pub(crate) async fn expose(call: &Call) -> RunResult {
    let dry = call.dry_run_mode().await?;
    let mut form = ObjectPrinter::of_objects(call)?;
    if let Some(f) = &mut form {
        f.typed = dry == DryRun::Client;
    }
    // `--selector` sets the Service's selector; it does not filter the objects.
    let mut builder = Builder::of(call);
    builder.selector = None;
    let found = match builder.find(call).await {
        Ok(f) => f.infos,
        Err(errors) => return done(errors),
    };
    let mut errors = Vec::new();
    for info in call.objects(found, true).await {
        let exposed = match info {
            Ok(i) => one(call, &i, form.as_ref(), dry).await,
            Err(p) => Err(p),
        };
        match exposed {
            Ok(()) => {}
            Err(p @ KubectlError::Closed(_)) => return Err(p.into()),
            Err(p) => errors.push(p),
        }
    }
    done(errors)
}

async fn one(
    call: &Call,
    info: &Info,
    form: Option<&ObjectPrinter>,
    dry: DryRun,
) -> Result<(), KubectlError> {
    let service = overridden(call, service(call, info)?)?;
    let (made, object) = create(call, service, "kubectl-expose", dry).await?;
    call.report(form, &made.resource, &object, (ObjectResult::Created, "exposed"), dry).await
}

/// Returns the object's Pod selector.
fn selector(info: &Info) -> Result<Map, KubectlError> {
    let o = &info.object;
    let map = |path: &str| o.at(path).and_then(Json::as_obj).cloned().unwrap_or_default();
    let kind = info.resource.kind.as_str();
    let (labels, none) = match kind {
        "ReplicationController" => return Ok(map("spec.selector")),
        "Pod" => (map("metadata.labels"), "the pod has no labels and cannot be exposed".to_owned()),
        "Service" => (map("spec.selector"), "the service has no pod selector set".to_owned()),
        _ => {
            let none = format!("invalid {}: no selectors, therefore cannot be exposed", kind.to_lowercase());
            (map("spec.selector.matchLabels"), none)
        }
    };
    let expressions = o.items_at("spec.selector.matchExpressions");
    let why = if labels.is_empty() {
        none
    } else if !expressions.is_empty() {
        let one = |e: &Json| {
            let values: Vec<&str> = e.items_at("values").iter().filter_map(Json::as_str).collect();
            let (key, operator) = (e.str_at("key"), e.str_at("operator"));
            format!("{{Key:{key} Operator:{operator} Values:[{}]}}", values.join(" "))
        };
        let all: Vec<String> = expressions.iter().map(one).collect();
        format!("couldn't convert expressions - \"[{}]\" to map-based selector format", all.join(" "))
    } else {
        return Ok(labels);
    };
    Err(KubectlError::text(format!(
        "couldn't retrieve selectors via --selector flag or introspection: {why}"
    )))
}

/// Returns the object's ports and their protocols.
fn ports(info: &Info) -> Vec<(i64, Vec<String>)> {
    let (owners, field): (Vec<&Json>, &str) = match info.resource.kind.as_str() {
        "Service" => (info.object.get("spec").into_iter().collect(), "port"),
        "Pod" => (info.object.items_at("spec.containers").iter().collect(), "containerPort"),
        _ => (info.object.items_at("spec.template.spec.containers").iter().collect(), "containerPort"),
    };
    let mut out: Vec<(i64, Vec<String>)> = Vec::new();
    for p in owners.iter().flat_map(|o| o.items_at("ports")) {
        let port = p.int_at(field).unwrap_or(0);
        let protocol = Some(p.str_at("protocol")).filter(|p| !p.is_empty()).unwrap_or("TCP").to_owned();
        match out.iter_mut().find(|o| o.0 == port) {
            Some(o) => o.1.push(protocol),
            None => out.push((port, vec![protocol])),
        }
    }
    out
}

fn service(call: &Call, info: &Info) -> Result<Json, KubectlError> {
    let get = |f: &str| call.flags.get(f).unwrap_or("");
    let known = ["ReplicationController", "Service", "Pod", "Deployment", "ReplicaSet"];
    let (kind, group) = (info.resource.kind.as_str(), info.resource.group.as_str());
    if !known.contains(&kind) || !matches!(group, "" | "apps") {
        let group = if group.is_empty() { String::new() } else { format!(".{group}") };
        return Err(KubectlError::text(format!("cannot expose a {kind}{group}")));
    }
    let of = if get("selector").is_empty() { selector(info)? } else { parse_labels(get("selector"))? };
    let have = ports(info);
    let wanted: Vec<String> = match get("port") {
        "" => have.iter().map(|p| p.0.to_string()).collect(),
        p => p.split(',').map(str::to_owned).collect(),
    };
    if wanted.is_empty() && get("cluster-ip") != "None" {
        return Err(KubectlError::text("couldn't find port via --port flag or introspection"));
    }
    if of.is_empty() {
        return Err(KubectlError::text("selector must be specified"));
    }
    let labels = match get("labels") {
        "" => info.object.at("metadata.labels").and_then(Json::as_obj).cloned().unwrap_or_default(),
        l => parse_labels(l)?,
    };
    let name = match get("name") {
        "" => info.name.chars().take(MAX_NAME_LEN).collect(),
        n => n.to_owned(),
    };
    let mut o = object("v1", "Service", &name);
    if !labels.is_empty() {
        o.set_at("metadata.labels", labels);
    }
    o.set_at("spec.selector", of);
    let ports = service_ports(call, &wanted, &have)?;
    if !ports.is_empty() {
        o.set_at("spec.ports", ports);
    }
    if !get("external-ip").is_empty() {
        o.set_at("spec.externalIPs", vec![Json::from(get("external-ip"))]);
    }
    if get("type") == "LoadBalancer" && !get("load-balancer-ip").is_empty() {
        o.set_at("spec.loadBalancerIP", get("load-balancer-ip"));
    }
    let affinity = get("session-affinity");
    if !matches!(affinity, "" | "None" | "ClientIP") {
        return Err(KubectlError::text(format!("unknown session affinity: {affinity}")));
    }
    for (field, value) in
        [("type", get("type")), ("sessionAffinity", affinity), ("clusterIP", get("cluster-ip"))]
    {
        if !value.is_empty() {
            o.set_at(&format!("spec.{field}"), value);
        }
    }
    typed(&o)
}

fn service_ports(
    call: &Call,
    wanted: &[String],
    have: &[(i64, Vec<String>)],
) -> Result<Vec<Json>, KubectlError> {
    let get = |f: &str| call.flags.get(f).unwrap_or("");
    let mut out = Vec::new();
    for (i, text) in wanted.iter().enumerate() {
        let port = int32(atoi(text).map_err(KubectlError::text)?);
        let known = have.iter().find(|h| h.0.to_string() == *text).map(|h| h.1.as_slice());
        let protocols = match (get("protocol"), known) {
            ("", Some(known)) => known.to_vec(),
            ("", None) => vec!["TCP".to_owned()],
            (p, _) => vec![p.to_owned()],
        };
        for protocol in &protocols {
            let mut p = Json::obj();
            if protocols.len() > 1 {
                p.set_at("name", format!("port-{}-{}", i + 1, protocol.to_lowercase()));
            } else if wanted.len() > 1 {
                p.set_at("name", format!("port-{}", i + 1));
            }
            p.set_at("port", port);
            p.set_at("protocol", protocol.as_str());
            match get("target-port") {
                "" => p.set_at("targetPort", port),
                t => match t.parse::<i32>() {
                    Ok(n) => p.set_at("targetPort", n),
                    Err(_) => p.set_at("targetPort", t),
                },
            };
            out.push(p);
        }
    }
    Ok(out)
}
