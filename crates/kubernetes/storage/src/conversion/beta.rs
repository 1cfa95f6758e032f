//! Converts the beta versions that earlier releases stored, and whose fields differ from those of v1
//! (`pkg/apis/*/v1beta*/conversion.go`).
//!
//! They are never written, so only this direction exists. Each function edits the object's JSON; the caller then
//! decodes it strictly as v1, which fails for any field that is left over.

use apimachinery::catalog::Gvk;
use apimachinery::json;
use apimachinery::json::{Json, Map};

/// The label in a selector that stands for the empty selector of the other version of a PodDisruptionBudget.
const EMPTY_SELECTOR: &str = "pdb.kubernetes.io/deprecated-v1beta1-empty-selector-match";

/// Gives an object of the version `from` the fields of v1. Returns `None` if that is not modelled.
pub(super) fn to_v1(mut object: Json, from: &Gvk) -> Option<Json> {
    let mut edit = |path, change: fn(&mut Map)| for_each(&mut object, path, change);
    match (from.kind.as_str(), from.version.as_str()) {
        ("Ingress", "v1beta1") => {
            edit("spec.backend", ingress_backend);
            edit("spec.rules.http.paths.backend", ingress_backend);
            edit("spec", |spec| rename(spec, "backend", "defaultBackend"));
        }
        ("EndpointSlice", "v1beta1") => edit("endpoints", endpoint),
        ("PodDisruptionBudget", "v1beta1") => edit("spec.selector", budget_selector),
        ("PriorityLevelConfiguration", "v1beta1" | "v1beta2") => {
            edit("spec.limited", |limited| {
                rename(limited, "assuredConcurrencyShares", "nominalConcurrencyShares")
            });
        }
        ("PriorityLevelConfiguration", "v1beta3") => {
            edit("metadata.annotations", |all| drop(all.remove(api::defaults::PRESERVE_ZERO_SHARES)));
        }
        ("ResourceClaim", "v1beta1") => edit("spec.devices.requests", device_request),
        ("ResourceClaimTemplate", "v1beta1") => edit("spec.spec.devices.requests", device_request),
        ("ResourceSlice", "v1beta1") => edit("spec.devices", |device| {
            if let Some(Json::Obj(basic)) = device.remove("basic") {
                device.extend(basic);
            }
        }),
        // Before 1.18 there was no signer, and upstream derives one from the request.
        ("CertificateSigningRequest", "v1beta1") => drop(object.get("spec")?.get("signerName")?),
        _ => {}
    }
    Some(object)
}

/// Changes each map at a dotted path. A list on the way stands for all its items.
fn for_each(value: &mut Json, path: &str, change: fn(&mut Map)) {
    match value {
        Json::Arr(items) => items.iter_mut().for_each(|item| for_each(item, path, change)),
        Json::Obj(map) if path.is_empty() => change(map),
        Json::Obj(map) => {
            let (field, rest) = path.split_once('.').unwrap_or((path, ""));
            if let Some(member) = map.get_mut(field) {
                for_each(member, rest, change);
            }
        }
        _ => {}
    }
}

fn rename(map: &mut Map, from: &str, to: &str) {
    if let Some(value) = map.remove(from) {
        map.insert(to.into(), value);
    }
}

fn ingress_backend(backend: &mut Map) {
    let name = backend.remove("serviceName");
    let port = match backend.remove("servicePort") {
        Some(name @ Json::Str(_)) => json!({"name": name}),
        None | Some(Json::Int(0)) if name.is_none() => return,
        number => json!({"number": (number.unwrap_or(Json::Null))}),
    };
    backend.insert("service".into(), json!({"name": (name.unwrap_or(Json::Null)), "port": port}));
}

/// Takes out of the topology what v1 has a field for.
fn endpoint(endpoint: &mut Map) {
    const HOSTNAME: &str = "kubernetes.io/hostname";
    let Some(Json::Obj(mut topology)) = endpoint.remove("topology") else { return };
    if let Some(zone) = topology.remove("topology.kubernetes.io/zone") {
        endpoint.insert("zone".into(), zone);
    }
    if topology.get(HOSTNAME) == endpoint.get("nodeName") {
        topology.remove(HOSTNAME);
    }
    endpoint.insert("deprecatedTopology".into(), Json::Obj(topology));
}

/// Keeps the meaning of a selector. An empty one selects no Pod in v1beta1, and every Pod in v1.
fn budget_selector(selector: &mut Map) {
    if selector.is_empty() {
        selector.insert("matchExpressions".into(), json!([{"key": EMPTY_SELECTOR, "operator": "Exists"}]));
    } else if let Some(expressions) = selector.get_mut("matchExpressions").and_then(Json::as_arr_mut) {
        expressions.retain(|expression| expression.get("key").and_then(Json::as_str) != Some(EMPTY_SELECTOR));
    }
}

/// Moves everything but the name and the alternatives into `exactly`.
fn device_request(request: &mut Map) {
    let mut exactly = std::mem::take(request);
    for field in ["name", "firstAvailable"] {
        request.extend(exactly.remove(field).map(|value| (field.into(), value)));
    }
    // This one is written even if it is empty.
    exactly.retain(|field, value| field != "deviceClassName" || value.as_str() != Some(""));
    if !exactly.is_empty() {
        request.insert("exactly".into(), Json::Obj(exactly));
    }
}
