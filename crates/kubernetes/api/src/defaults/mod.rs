//! Defaulting, which runs right after decoding (`SetDefaults_…` in `pkg/apis`). Includes the side effects of
//! upstream's round trip through the internal type.
//!
//! Rules belong to types and apply wherever the type occurs. Constant defaults come from `data/defaults.tsv`
//! and the schema; defaults that depend on other fields are the functions in `COMPUTED`.

mod core;
mod pod;
mod workloads;

use apimachinery::object::{Struct, Value};
use apimachinery::schema::{Field, FieldId, Kind, Type, TypeId, schema};
use apimachinery::time::Time;
use apimachinery::types::resourcev1::DeviceTaintRule;
use indexmap::IndexSet;
use std::sync::OnceLock;

static DATA: &str = include_str!("../../data/defaults.tsv");

/// The annotation that keeps zero shares of a v1beta3 PriorityLevelConfiguration from being defaulted.
pub const PRESERVE_ZERO_SHARES: &str = "flowcontrol.k8s.io/v1beta3-preserve-zero-concurrency-shares";

/// Defaults that depend on other fields.
type DefaultFn = fn(&mut Struct);

/// Computed defaults by type. Each runs before the type's constant defaults.
const COMPUTED: &[(&str, DefaultFn)] = &[
    ("apiextensions/v1.CustomResourceDefinition", core::definition),
    ("apps/v1.DaemonSet", workloads::daemon_set),
    ("apps/v1.DaemonSetUpdateStrategy", workloads::daemon_set_strategy),
    ("apps/v1.Deployment", workloads::deployment),
    ("apps/v1.DeploymentStrategy", workloads::deployment_strategy),
    ("apps/v1.StatefulSetSpec", workloads::stateful_set),
    ("autoscaling/v2.HorizontalPodAutoscaler", workloads::autoscaler),
    ("batch/v1.Job", workloads::job),
    ("core/v1.Container", pod::container),
    ("core/v1.EphemeralContainer", pod::container),
    ("core/v1.LimitRangeItem", core::limit_range_item),
    ("core/v1.Namespace", core::namespace),
    ("core/v1.Node", core::node),
    ("core/v1.Pod", pod::pod),
    ("core/v1.PodSpec", pod::pod_spec),
    ("core/v1.PodStatus", pod::status),
    ("core/v1.PodTemplateSpec", pod::drop_init_container_annotations),
    ("core/v1.ReplicationController", workloads::replication_controller),
    ("core/v1.Secret", core::secret),
    ("core/v1.Service", core::service),
    ("core/v1.Volume", pod::volume),
    ("flowcontrol/v1beta3.PriorityLevelConfiguration", core::priority_level_v1beta3),
    ("networking/v1.NetworkPolicySpec", core::network_policy),
    ("rbac/v1.Subject", core::subject),
    ("resource/v1,v1beta1,v1beta2.DeviceSubRequest", core::device_request),
    ("resource/v1,v1beta2.ExactDeviceRequest", core::device_request),
    ("resource/v1beta1.DeviceRequest", core::device_request_v1beta1),
];

/// The defaulting rule of one type.
#[derive(Clone, Default)]
struct Rule {
    code: Option<DefaultFn>,
    /// Values for fields that are not set.
    fixed: Option<Struct>,
    /// Non-pointer structs that get defaults even when unset.
    made: Vec<FieldId>,
    /// Whether this type or a nested one has defaults.
    live: bool,
}

/// Applies defaults to an object. Idempotent.
pub fn apply(s: &mut Struct) {
    let rule = rule(s.type_id());
    if !rule.live {
        return;
    }
    if let Some(code) = rule.code {
        code(s);
    }
    if let Some(fixed) = &rule.fixed {
        fill(s, fixed);
    }
    let ty = s.ty();
    for id in &rule.made {
        s.entry(ty.field_by_id(*id));
    }
    let core = ty.name.starts_with("core/");
    for (_, v) in s.iter_mut() {
        below(v, core);
    }
}

/// Applies defaults to the object of a request, including those that are the current time.
pub fn apply_at(s: &mut Struct, now: Time) {
    apply(s);
    if let Some(rule) =
        s.downcast_mut::<DeviceTaintRule>().filter(|r| r.spec().taint().time_added().is_none())
    {
        rule.spec_mut().taint_mut().set_time_added(now);
    }
}

fn below(v: &mut Value, core: bool) {
    match v {
        Value::Struct(s) => apply(s),
        Value::List(l) if matches!(l.first(), Some(Value::Struct(_))) => {
            l.iter_mut().for_each(|v| below(v, core));
        }
        // Round resource quantities up to thousandths (`SetDefaults_ResourceList`).
        Value::Map(m) if matches!(m.values().next(), Some(Value::Quantity(_) | Value::Struct(_))) => {
            for v in m.values_mut() {
                match v {
                    Value::Quantity(q) if core => *q = q.rounded_up_to_milli(),
                    v => below(v, core),
                }
            }
        }
        _ => {}
    }
}

/// Fills unset fields recursively.
fn fill(s: &mut Struct, fixed: &Struct) {
    for (f, v) in fixed.iter() {
        match (s.get_id_mut(f.id), v) {
            (Some(Value::Struct(s)), Value::Struct(v)) => fill(s, v),
            (Some(_), _) => {}
            (None, v) => s.set_id(f.id, v.clone()),
        }
    }
}

/// Returns a type's rule, building it on first use.
fn rule(id: TypeId) -> &'static Rule {
    static RULES: OnceLock<Vec<OnceLock<Rule>>> = OnceLock::new();
    let rules = RULES.get_or_init(|| (0..schema().types().len()).map(|_| OnceLock::new()).collect());
    rules[usize::from(id.0)].get_or_init(|| {
        let t = schema().ty(id);
        let own = Rule { code: code(t), fixed: fixed(t), ..Rule::default() };
        let made = t.fields.iter().filter(|f| direct(f).is_some_and(filled)).map(|f| f.id).collect();
        Rule { made, live: reaches(t), ..own }
    })
}

/// Expands a name with several versions, such as `batch/v1,v1beta1.CronJobSpec`.
fn type_names(pattern: &str) -> impl Iterator<Item = String> {
    let (package, rest) = pattern.split_once('/').unwrap_or_default();
    let (versions, name) = rest.split_once('.').unwrap_or_default();
    versions.split(',').map(move |version| format!("{package}/{version}.{name}"))
}

fn is_named(t: &Type, pattern: &str) -> bool {
    pattern.ends_with(t.go_name()) && type_names(pattern).any(|name| name == t.name)
}

fn code(t: &Type) -> Option<DefaultFn> {
    COMPUTED.iter().find(|(pattern, _)| is_named(t, pattern)).map(|(_, code)| *code)
}

/// Collects the constant defaults from the schema and the data file.
fn fixed(t: &Type) -> Option<Struct> {
    let mut s = Struct::new(t.id);
    for f in t.fields.iter().filter(|f| !f.default.is_empty() && !f.default.starts_with("ref(")) {
        if let Ok(json) = apimachinery::json::Json::parse(f.default.as_bytes())
            && !matches!(f.kind, Kind::Struct(_))
            && let Ok(v) = apimachinery::codec::json::decode_kind(&f.kind, &json)
        {
            s.set_id(f.id, v);
        }
    }
    for line in DATA.lines() {
        let Some((_, json)) = line.split_once('\t').filter(|(pattern, _)| is_named(t, pattern)) else {
            continue;
        };
        let json = apimachinery::json::Json::parse(json.as_bytes()).expect("JSON");
        let Ok(Value::Struct(more)) = apimachinery::codec::json::decode_kind(&Kind::Struct(t.id), &json)
        else {
            panic!("the defaults of {} do not fit", t.name);
        };
        fill(&mut s, &more);
    }
    (!s.is_empty()).then_some(s)
}

/// Returns the type of a non-pointer struct field.
fn direct(f: &Field) -> Option<&'static Type> {
    match f.kind {
        Kind::Struct(t) if !f.pointer => Some(schema().ty(t)),
        _ => None,
    }
}

/// Returns whether an empty struct of this type gets any defaults.
fn filled(t: &Type) -> bool {
    code(t).is_some() || fixed(t).is_some() || t.fields.iter().filter_map(direct).any(filled)
}

/// Returns whether this type or a nested one has defaults.
fn reaches(t: &'static Type) -> bool {
    fn held(k: &Kind) -> Option<TypeId> {
        match k {
            Kind::Struct(t) => Some(*t),
            k => k.elem().and_then(held),
        }
    }
    let amounts = |f: &Field| matches!(&f.kind, Kind::Map(e) if **e == Kind::Quantity);
    let mut seen = IndexSet::from([t.id]);
    let mut next = vec![t];
    while let Some(t) = next.pop() {
        if code(t).is_some()
            || fixed(t).is_some()
            || t.name.starts_with("core/") && t.fields.iter().any(amounts)
        {
            return true;
        }
        next.extend(
            t.fields
                .iter()
                .filter_map(|f| held(&f.kind))
                .filter(|id| seen.insert(*id))
                .map(|id| schema().ty(id)),
        );
    }
    false
}

fn part<'a>(s: &'a mut Struct, name: &str) -> Option<&'a mut Struct> {
    s.get_mut(name)?.as_struct_mut()
}

#[test]
fn the_tables_have_only_known_types_and_fields() {
    use apimachinery::json::Json;

    fn check(ty: TypeId, defaults: &Json) {
        for (name, value) in defaults.as_obj().unwrap() {
            if let Kind::Struct(nested) = schema().ty(ty).field(name).expect(name).kind {
                check(nested, value);
            }
        }
    }
    let constant =
        DATA.lines().filter(|line| !line.starts_with('#')).map(|line| line.split_once('\t').unwrap());
    for (pattern, defaults) in constant.chain(COMPUTED.iter().map(|(name, _)| (*name, "{}"))) {
        for name in type_names(pattern) {
            check(schema().by_name(&name).expect(&name).id, &Json::parse(defaults.as_bytes()).unwrap());
        }
    }
}
