//! Converts HorizontalPodAutoscalers between autoscaling/v2, in which they are stored, and autoscaling/v1.
//!
//! v1 has fields only for CPU utilization. It carries the other metrics, the behavior and the conditions as JSON in
//! annotations, so that a v1 client can read, edit and write an object without losing them. The annotations are never
//! stored, and a malformed one is ignored.

use super::with_fields;
use apimachinery::catalog::Gvk;
use apimachinery::codec::json::value_text;
use apimachinery::json;
use apimachinery::json::Json;
use apimachinery::object::{Struct, Value};

/// The fields that both versions have.
const COMMON: [&str; 8] = [
    "metadata",
    "spec.scaleTargetRef",
    "spec.minReplicas",
    "spec.maxReplicas",
    "status.observedGeneration",
    "status.lastScaleTime",
    "status.currentReplicas",
    "status.desiredReplicas",
];

const ANNOTATIONS: [&str; 6] =
    ["metrics", "current-metrics", "conditions", "behavior", "scale-down-tolerance", "scale-up-tolerance"];

const DEFAULT_CPU_UTILIZATION: i64 = 80;

/// The metric sources in the order of the annotations, each with its fields: (name in v1, path in v2, whether it is a
/// quantity that v1 writes as `"0"` if it is unset).
type Sources = [(&'static str, &'static [(&'static str, &'static str, bool)]); 5];

#[rustfmt::skip]
const TARGETS: Sources = [
    ("object", &[("target", "describedObject", false), ("metricName", "metric.name", false), ("targetValue", "target.value", true),
        ("selector", "metric.selector", false), ("averageValue", "target.averageValue", false)]),
    ("pods", &[("metricName", "metric.name", false), ("targetAverageValue", "target.averageValue", true),
        ("selector", "metric.selector", false)]),
    ("resource", &[("name", "name", false), ("targetAverageUtilization", "target.averageUtilization", false),
        ("targetAverageValue", "target.averageValue", false)]),
    ("containerResource", &[("name", "name", false), ("targetAverageUtilization", "target.averageUtilization", false),
        ("targetAverageValue", "target.averageValue", false), ("container", "container", false)]),
    ("external", &[("metricName", "metric.name", false), ("metricSelector", "metric.selector", false),
        ("targetValue", "target.value", false), ("targetAverageValue", "target.averageValue", false)]),
];

#[rustfmt::skip]
const CURRENT: Sources = [
    ("object", &[("target", "describedObject", false), ("metricName", "metric.name", false), ("currentValue", "current.value", true),
        ("selector", "metric.selector", false), ("averageValue", "current.averageValue", false)]),
    ("pods", &[("metricName", "metric.name", false), ("currentAverageValue", "current.averageValue", true),
        ("selector", "metric.selector", false)]),
    ("resource", &[("name", "name", false), ("currentAverageUtilization", "current.averageUtilization", false),
        ("currentAverageValue", "current.averageValue", true)]),
    ("containerResource", &[("name", "name", false), ("currentAverageUtilization", "current.averageUtilization", false),
        ("currentAverageValue", "current.averageValue", true), ("container", "container", false)]),
    ("external", &[("metricName", "metric.name", false), ("metricSelector", "metric.selector", false),
        ("currentValue", "current.value", true), ("currentAverageValue", "current.averageValue", false)]),
];

/// The fields of `behavior` and its parts, in the order of upstream's internal types.
const BEHAVIOR_FIELDS: [&[&str]; 3] = [
    &["scaleUp", "scaleDown"],
    &["stabilizationWindowSeconds", "selectPolicy", "policies", "tolerance"],
    &["type", "value", "periodSeconds"],
];

fn annotation_path(name: &str) -> String {
    format!("metadata.annotations[\"autoscaling.alpha.kubernetes.io/{name}\"]")
}

/// Removes the annotations that only v1 has.
pub(super) fn drop_annotations(s: &mut Struct) {
    let removed = ANNOTATIONS.iter().filter_map(|name| s.remove_at(&annotation_path(name))).count();
    if removed > 0 && s.annotations().is_empty() {
        s.remove_at("metadata.annotations");
    }
}

pub(super) fn to_v1(s: &Struct, to: &Gvk) -> Option<Struct> {
    let mut out = with_fields(s, to, COMMON.into_iter().zip(COMMON))?;
    drop_annotations(&mut out);
    let targets = || s.structs_at("spec.metrics");
    let current = || s.structs_at("status.currentMetrics");
    if let Some(percent) = targets().find_map(|metric| cpu_utilization(metric, "target")) {
        out.set_at("spec.targetCPUUtilizationPercentage", percent);
    }
    if let Some(percent) = current().filter_map(|metric| cpu_utilization(metric, "current")).next_back() {
        out.set_at("status.currentCPUUtilizationPercentage", percent);
    }
    let other_targets = targets().filter(|metric| cpu_utilization(metric, "target").is_none());
    let annotations = [
        ("metrics", Some(array(other_targets.map(|metric| metric_text(metric, &TARGETS))))),
        ("current-metrics", Some(array(current().map(|metric| metric_text(metric, &CURRENT))))),
        ("conditions", s.at("status.conditions").map(value_text)),
        ("behavior", s.at("spec.behavior").map(|behavior| behavior_text(behavior, &BEHAVIOR_FIELDS))),
    ];
    for (name, text) in annotations {
        if let Some(text) = text.filter(|text| text != "[]") {
            out.ensure_map("metadata.annotations")?;
            out.set_at(&annotation_path(name), text);
        }
    }
    Some(out)
}

pub(super) fn to_v2(s: &Struct, to: &Gvk) -> Option<Struct> {
    let mut out = with_fields(s, to, COMMON.into_iter().zip(COMMON))?;
    drop_annotations(&mut out);
    let annotation = |name| Json::parse(s.str_at(&annotation_path(name)).as_bytes()).ok();
    let metrics = |name, sources| -> Option<Vec<Json>> {
        Some(annotation(name)?.as_arr()?.iter().map(|metric| metric_from_v1(metric, sources)).collect())
    };
    // `set_at` leaves the object unchanged if an annotation has a value of the wrong type.
    if let Some(mut targets) = metrics("metrics", &TARGETS) {
        targets.iter_mut().for_each(infer_target_types);
        out.set_at("spec.metrics", Json::Arr(targets));
    }
    let default = Some(DEFAULT_CPU_UTILIZATION).filter(|_| out.list_at("spec.metrics").is_empty());
    if let Some(percent) = s.int_at("spec.targetCPUUtilizationPercentage").or(default) {
        let target = json!({"type": "Utilization", "averageUtilization": percent});
        out.push_at(
            "spec.metrics",
            json!({"type": "Resource", "resource": {"name": "cpu", "target": target}}),
        );
    }
    if let Some(percent) = s.int_at("status.currentCPUUtilizationPercentage") {
        let resource = json!({"name": "cpu", "current": {"averageUtilization": percent}});
        out.set_at("status.currentMetrics", json!([{"type": "Resource", "resource": resource}]));
    }
    if let Some(current) = metrics("current-metrics", &CURRENT) {
        out.set_at("status.currentMetrics", Json::Arr(current));
    }
    if let Some(conditions @ Json::Arr(_)) = annotation("conditions") {
        out.set_at("status.conditions", conditions);
    }
    let behavior = annotation("behavior").map(|behavior| behavior_from_v1(&behavior, &BEHAVIOR_FIELDS));
    if let Some(behavior) =
        behavior.filter(|behavior| behavior.as_obj().is_some_and(|rules| !rules.is_empty()))
    {
        out.set_at("spec.behavior", behavior);
    }
    Some(out)
}

/// Returns the percentage of a CPU metric. `side` is `target` or `current`.
fn cpu_utilization(metric: &Struct, side: &str) -> Option<i64> {
    let is_cpu = metric.str_at("type") == "Resource" && metric.str_at("resource.name") == "cpu";
    metric.int_at(&format!("resource.{side}.averageUtilization")).filter(|_| is_cpu)
}

fn array(items: impl Iterator<Item = String>) -> String {
    format!("[{}]", items.collect::<Vec<_>>().join(","))
}

/// Joins encoded values into a JSON object, keeping their order.
fn object<K: std::fmt::Display>(members: impl Iterator<Item = (K, String)>) -> String {
    let members: Vec<String> = members.map(|(name, value)| format!("\"{name}\":{value}")).collect();
    format!("{{{}}}", members.join(","))
}

fn metric_text(metric: &Struct, sources: &Sources) -> String {
    let sources = sources.iter().filter_map(|&(name, fields)| {
        let source = metric.struct_at(name)?;
        let fields = fields.iter().filter_map(|&(name, path, zero_if_unset)| {
            Some((name, source.at(path).map(value_text).or(zero_if_unset.then(|| "\"0\"".to_owned()))?))
        });
        Some((name, object(fields)))
    });
    object([("type", Json::from(metric.str_at("type")).to_text())].into_iter().chain(sources))
}

fn metric_from_v1(metric: &Json, sources: &Sources) -> Json {
    let mut out = json!({"type": (member(metric, "type").cloned())});
    for &(source_name, fields) in sources {
        let Some(source) = member(metric, source_name) else { continue };
        out.set_at(source_name, Json::obj());
        for &(name, path, zero_if_unset) in fields {
            if let Some(value) = member(source, name).cloned().or(zero_if_unset.then(|| "0".into())) {
                out.set_at(&format!("{source_name}.{path}"), value);
            }
        }
    }
    out
}

/// Sets `target.type`, which v1 lacks, from the values that are present.
fn infer_target_types(metric: &mut Json) {
    for (name, _) in TARGETS {
        let Some(source) = metric.get_mut(name) else { continue };
        let has = |field: &str| source.get("target").is_some_and(|target| target.get(field).is_some());
        let target_type = match name {
            "object" if !has("averageValue") => "Value",
            "external" if has("value") => "Value",
            _ if has("averageUtilization") => "Utilization",
            _ => "AverageValue",
        };
        if target_type == "AverageValue" && source.str_at("target.value") == "0" {
            source.remove_at("target.value");
        }
        source.set_at("target.type", target_type);
    }
}

/// Encodes `behavior` as upstream encodes its internal type: with Go's field names, and with null for unset fields.
fn behavior_text(value: &Value, levels: &[&[&str]]) -> String {
    match (value, levels) {
        (Value::List(items), _) => array(items.iter().map(|item| behavior_text(item, levels))),
        (Value::Struct(s), [names, inner @ ..]) => object(names.iter().filter_map(|name| {
            let field = s.field(name)?;
            let unset = if field.nilable() { Value::Null } else { Value::zero(&field.kind) };
            Some((field.go_name(), behavior_text(s.get(name).unwrap_or(&unset), inner)))
        })),
        _ => value_text(value),
    }
}

fn behavior_from_v1(value: &Json, levels: &[&[&str]]) -> Json {
    match (value, levels) {
        (Json::Arr(items), _) => items.iter().map(|item| behavior_from_v1(item, levels)).collect(),
        (Json::Obj(_), [names, inner @ ..]) => names
            .iter()
            .filter_map(|name| Some((*name, behavior_from_v1(member(value, name)?, inner))))
            .collect(),
        _ => value.clone(),
    }
}

/// Returns a member that is not null. Like Go's `encoding/json`, it ignores the case of the name.
fn member<'a>(object: &'a Json, name: &str) -> Option<&'a Json> {
    let found =
        object.as_obj()?.iter().find(|(key, value)| key.eq_ignore_ascii_case(name) && !value.is_null());
    found.map(|(_, value)| value)
}
