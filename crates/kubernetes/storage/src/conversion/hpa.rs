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
use apimachinery::types::autoscalingv2::{
    HorizontalPodAutoscaler, MetricSpec, MetricStatus, MetricTarget, ResourceMetricSource,
    ResourceMetricStatus,
};
use apimachinery::types::{Marker, Typed, autoscalingv1};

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

fn annotation_key(name: &str) -> String {
    format!("autoscaling.alpha.kubernetes.io/{name}")
}

/// Removes the annotations that only v1 has.
pub(super) fn drop_annotations(s: &mut Struct) {
    for key in ANNOTATIONS.map(annotation_key) {
        if s.annotation(&key).is_some()
            && let Some(metadata) = s.object_meta_mut()
        {
            metadata.annotations_mut().remove(&key);
        }
    }
}

pub(super) fn to_v1(s: &Struct, to: &Gvk) -> Option<Struct> {
    let mut out = with_fields(s, to, COMMON.into_iter().zip(COMMON))?;
    drop_annotations(&mut out);
    let v1: &mut autoscalingv1::HorizontalPodAutoscaler = out.downcast_mut()?;
    let v2: &HorizontalPodAutoscaler = s.downcast()?;
    let (targets, current) = (v2.spec().metrics(), v2.status().current_metrics());
    v1.spec_mut().set_target_cpu_utilization_percentage(targets.iter().find_map(target_cpu_utilization));
    v1.status_mut()
        .set_current_cpu_utilization_percentage(current.iter().rev().find_map(current_cpu_utilization));
    let other_targets = targets.iter().filter(|metric| target_cpu_utilization(metric).is_none());
    let annotations = [
        ("metrics", Some(array(other_targets.map(|metric| metric_text(metric.as_struct(), &TARGETS))))),
        (
            "current-metrics",
            Some(array(current.iter().map(|metric| metric_text(metric.as_struct(), &CURRENT)))),
        ),
        ("conditions", Some(array(v2.status().conditions().iter().map(|c| value_text(&c.clone().into()))))),
        (
            "behavior",
            v2.spec().behavior().map(|behavior| behavior_text(&behavior.clone().into(), &BEHAVIOR_FIELDS)),
        ),
    ];
    for (name, text) in annotations {
        if let Some(text) = text.filter(|text| text != "[]") {
            v1.metadata_mut().annotations_mut().insert(annotation_key(name), text);
        }
    }
    Some(out)
}

pub(super) fn to_v2(s: &Struct, to: &Gvk) -> Option<Struct> {
    let mut out = with_fields(s, to, COMMON.into_iter().zip(COMMON))?;
    drop_annotations(&mut out);
    let v1: &autoscalingv1::HorizontalPodAutoscaler = s.downcast()?;
    let v2: &mut HorizontalPodAutoscaler = out.downcast_mut()?;
    let annotation = |name| Json::parse(s.annotation(&annotation_key(name))?.as_bytes()).ok();
    let targets =
        decode_list(annotation("metrics"), |metric| infer_target_types(metric_from_v1(metric, &TARGETS)));
    v2.spec_mut().set_metrics(targets.unwrap_or_default());
    let default = v2.spec().metrics().is_empty().then_some(DEFAULT_CPU_UTILIZATION);
    if let Some(percent) = v1.spec().target_cpu_utilization_percentage().or(default) {
        let target = MetricTarget::new().with_type("Utilization").with_average_utilization(percent);
        let cpu = ResourceMetricSource::new().with_name("cpu").with_target(target);
        v2.spec_mut().metrics_mut().push(MetricSpec::new().with_type("Resource").with_resource(cpu));
    }
    if let Some(current) =
        decode_list(annotation("current-metrics"), |metric| metric_from_v1(metric, &CURRENT))
    {
        v2.status_mut().set_current_metrics(current);
    } else if let Some(percent) = v1.status().current_cpu_utilization_percentage() {
        let mut cpu = ResourceMetricStatus::new().with_name("cpu");
        cpu.current_mut().set_average_utilization(percent);
        v2.status_mut().set_current_metrics([MetricStatus::new().with_type("Resource").with_resource(cpu)]);
    }
    v2.status_mut().set_conditions(decode_list(annotation("conditions"), Json::clone).unwrap_or_default());
    let behavior = annotation("behavior").map(|behavior| behavior_from_v1(&behavior, &BEHAVIOR_FIELDS));
    if let Some(behavior) =
        behavior.filter(|behavior| behavior.as_obj().is_some_and(|rules| !rules.is_empty()))
    {
        v2.spec_mut().set_behavior(Typed::from_json(&behavior).ok());
    }
    Some(out)
}

/// Decodes the list in an annotation. Returns `None` if it has a value of the wrong type.
fn decode_list<M: Marker>(list: Option<Json>, convert: fn(&Json) -> Json) -> Option<Vec<Typed<M>>> {
    list?.as_arr()?.iter().map(|item| Typed::from_json(&convert(item)).ok()).collect()
}

fn target_cpu_utilization(metric: &MetricSpec) -> Option<i64> {
    metric
        .resource()
        .filter(|r| metric.r#type() == "Resource" && r.name() == "cpu")?
        .target()
        .average_utilization()
}

fn current_cpu_utilization(metric: &MetricStatus) -> Option<i64> {
    metric
        .resource()
        .filter(|r| metric.r#type() == "Resource" && r.name() == "cpu")?
        .current()
        .average_utilization()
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
fn infer_target_types(mut metric: Json) -> Json {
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
    metric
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
