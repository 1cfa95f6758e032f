//! Mutated objects through decoding, defaults, preparation and validation, against what the original's functions
//! answered (`tests/golden/generated/cases.jsonl.gz`, made by `tests/conformance/kube`).
//!
//! `ETCDSCOPE_CASES=file.jsonl.gz` replays another file of the same form and only counts.

use api::{defaults, strategy, validation};
use apimachinery::catalog::{Gvk, by_kind};
use apimachinery::codec::json::{FieldValidation, decode_text, encode};
use apimachinery::codec::{base64_decode, proto};
use apimachinery::errors::ApiError;
use apimachinery::json::Json;
use apimachinery::object::Struct;
use apimachinery::time::Time;
use std::collections::BTreeMap;
use std::io::Read;

const UID: &str = "00000000-0000-4000-8000-000000000000";
/// 2026-01-01T00:00:00Z
const NOW: i64 = 1_767_225_600;

/// Kinds whose every case agrees, and must go on doing so.
const EXACT: &[&str] = &[
    "v1/Pod",
    "apps/v1/Deployment",
    "apps/v1/ReplicaSet",
    "v1/Namespace",
    "v1/Node",
    "v1/Service",
    "v1/ConfigMap",
    "v1/Secret",
    "v1/ServiceAccount",
    "v1/Event",
    "events.k8s.io/v1/Event",
    "coordination.k8s.io/v1/Lease",
];

/// The object, or the refusal.
type Outcome<T> = Result<T, ApiError>;

fn gvk(text: &str) -> Gvk {
    let (av, kind) = text.rsplit_once('/').unwrap();
    Gvk::from_api_version(av, kind)
}

fn decode(gvk: &Gvk, text: &str) -> Outcome<Struct> {
    match decode_text(gvk, text.as_bytes(), FieldValidation::Strict) {
        Ok((mut s, _)) => {
            s.set_gvk(gvk);
            defaults::apply(&mut s);
            Ok(s)
        }
        Err(e) => Err(ApiError::bad_request(e.to_string())),
    }
}

fn namespace(gvk: &Gvk, s: &mut Struct) -> Outcome<()> {
    let want = if by_kind(gvk).unwrap().namespaced { "default" } else { "" };
    if s.namespace().is_empty() || (want.is_empty() && !s.namespace().is_empty()) {
        s.set_at("metadata.namespace", want);
    }
    if s.namespace() != want {
        return Err(ApiError::bad_request(
            "the namespace of the provided object does not match the namespace sent on the request",
        ));
    }
    Ok(())
}

/// `now` is for the times of conditions, which the recording took from the clock.
fn create(gvk: &Gvk, s: &mut Struct, now: Time) -> Outcome<()> {
    namespace(gvk, s)?;
    for f in ["deletionTimestamp", "deletionGracePeriodSeconds", "selfLink"] {
        s.remove_at(&format!("metadata.{f}"));
    }
    s.set_at("metadata.uid", UID);
    s.set_at("metadata.creationTimestamp", Time::from_unix(NOW));
    if s.name().is_empty() && !s.str_at("metadata.generateName").is_empty() {
        let name = format!("{}xxxxx", s.str_at("metadata.generateName"));
        s.set_at("metadata.name", name);
    }
    strategy::prepare_for_create(gvk, s, now);
    if gvk.kind == "Service" {
        allocate(s);
    }
    refused(gvk, s, &validation::validate_create(gvk, s))?;
    if gvk.kind == "Namespace" {
        // Canonicalize
        let name = s.name().to_owned();
        s.set_at("metadata.labels[\"kubernetes.io/metadata.name\"]", name);
    }
    Ok(())
}

/// What the registry gives a new Service, as far as the recording has it fixed: the pools are the API server's.
fn allocate(s: &mut Struct) {
    let ip = s.str_at("spec.clusterIP").to_owned();
    if !ip.is_empty() && s.list_at("spec.clusterIPs").is_empty() {
        s.set_at("spec.clusterIPs", vec![ip.clone()]);
    }
    let kind = s.str_at("spec.type").to_owned();
    if kind == "ExternalName" {
        return;
    }
    let dual = ip == "None" && s.map_at("spec.selector").is_none_or(|m| m.is_empty());
    if !s.has("spec.ipFamilyPolicy") {
        s.set_at("spec.ipFamilyPolicy", if dual { "RequireDualStack" } else { "SingleStack" });
    }
    if s.list_at("spec.ipFamilies").is_empty() {
        let all = if dual { vec!["IPv4", "IPv6"] } else { vec!["IPv4"] };
        s.set_at("spec.ipFamilies", all.into_iter().map(str::to_owned).collect::<Vec<_>>());
    }
    if ip.is_empty() && s.list_at("spec.clusterIPs").is_empty() {
        s.set_at("spec.clusterIP", "10.96.7.7");
        s.set_at("spec.clusterIPs", vec!["10.96.7.7".to_owned()]);
    }
    let ports = kind == "NodePort"
        || kind == "LoadBalancer" && s.bool_at("spec.allocateLoadBalancerNodePorts") == Some(true);
    for (i, p) in s.structs_at_mut("spec.ports").enumerate().filter(|_| ports) {
        if p.int_at("nodePort") == Some(0) {
            p.set("nodePort", 30_007 + i as i64);
        }
    }
    let check = kind == "LoadBalancer" && s.str_at("spec.externalTrafficPolicy") == "Local";
    if check && s.int_at("spec.healthCheckNodePort") == Some(0) {
        s.set_at("spec.healthCheckNodePort", 31_007i64);
    }
}

/// Refusals of the pools and of what goes before them.
fn by_allocation(message: &str) -> bool {
    ["provided port is not in the valid range", "failed to allocate", "not configured", "provided IP"]
        .iter()
        .any(|t| message.contains(t))
}

fn refused(gvk: &Gvk, s: &Struct, errors: &[apimachinery::field::FieldError]) -> Outcome<()> {
    if errors.is_empty() {
        return Ok(());
    }
    // The internal Event is core's in both groups.
    let group = if gvk.kind == "Event" { "" } else { gvk.group.as_str() };
    let causes: Vec<_> = errors.iter().cloned().map(Into::into).collect();
    Err(ApiError::invalid(group, &gvk.kind, s.name(), &causes))
}

fn update(gvk: &Gvk, s: &mut Struct, old: &str, subresource: &str) -> Outcome<()> {
    let old = decode(gvk, old)?;
    namespace(gvk, s)?;
    strategy::prepare_for_update(gvk, s, &old, subresource);
    refused(gvk, s, &validation::validate_update(gvk, s, &old, subresource))
}

fn answer(case: &Json, gvk: &Gvk) -> Outcome<Struct> {
    let mut s = decode(gvk, case.str_at("input"))?;
    match case.str_at("op") {
        "create" => {
            let at = case.str_at("outcome.object_json.status.conditions[0].lastTransitionTime");
            create(gvk, &mut s, Time::parse(at).unwrap_or(Time::from_unix(NOW)))?;
        }
        "update" => update(gvk, &mut s, case.str_at("old"), case.str_at("subresource"))?,
        _ => {}
    }
    Ok(s)
}

/// A Status without its kind, which the recordings leave out.
fn without_kind(s: &ApiError) -> Json {
    let mut j = s.to_value();
    j.remove_at("kind");
    j.remove_at("apiVersion");
    j
}

/// `None`: not about what is tested here (the text was refused by the decoder).
fn check(case: &Json) -> Option<Result<(), String>> {
    let gvk = gvk(case.str_at("gvk"));
    let want = case.get("outcome").unwrap();
    if want.str_at("status.reason") == "BadRequest" || want.get("error").is_some() {
        return None;
    }
    if gvk.kind == "Service" && by_allocation(want.str_at("status.message")) {
        return None;
    }
    Some(match (answer(case, &gvk), want.get("object_json"), want.get("status")) {
        (Ok(s), Some(o), _) => {
            let bytes = base64_decode(want.str_at("proto_b64").as_bytes()).unwrap();
            if encode(&s) != *o {
                Err(format!("object\n ours {}\n want {}", encode(&s).to_text(), o.to_text()))
            } else if proto::encode(&gvk, &s) != bytes {
                Err(format!("bytes of {}", o.to_text()))
            } else {
                Ok(())
            }
        }
        (Ok(_), None, w) => Err(format!("ours is accepted\n want {}", w.map_or("", |w| w.str_at("message")))),
        (Err(s), _, Some(w)) if without_kind(&s) == *w => Ok(()),
        (Err(s), _, Some(w)) => {
            let (ours, want) = (s.message.as_str(), w.str_at("message"));
            if ours == want {
                Err(format!("status\n ours {}\n want {}", s.to_value().to_text(), w.to_text()))
            } else {
                Err(format!("status\n ours {ours}\n want {want}"))
            }
        }
        (Err(s), ..) => Err(format!("ours is refused: {}\n want accepted", s.message)),
    })
}

#[test]
fn as_the_original_answered() {
    let other = std::env::var("ETCDSCOPE_CASES").ok();
    let data = match &other {
        Some(f) => std::fs::read(f).unwrap(),
        None => include_bytes!("../../../../tests/golden/generated/cases.jsonl.gz").to_vec(),
    };
    let mut text = String::new();
    flate2::read::GzDecoder::new(&data[..]).read_to_string(&mut text).unwrap();
    let mut counts: BTreeMap<String, [u32; 2]> = BTreeMap::new();
    let mut wrong = Vec::new();
    for line in text.lines() {
        let case = Json::parse(line.as_bytes()).unwrap();
        let Some(r) = check(&case) else { continue };
        let kind = case.str_at("gvk");
        let n =
            counts.entry(format!("{} {kind} {}", case.str_at("op"), case.str_at("subresource"))).or_default();
        n[usize::from(r.is_err())] += 1;
        if let Err(e) = r
            && (EXACT.contains(&kind) || other.is_some())
        {
            wrong.push(format!("{} {} {}: {e}", case.str_at("id"), case.str_at("op"), kind));
        }
    }
    for (k, [yes, no]) in &counts {
        println!("{k}: {yes} agree, {no} do not");
    }
    for w in &wrong {
        println!("{w}");
    }
    assert!(other.is_some() || wrong.is_empty(), "{} cases differ", wrong.len());
}
