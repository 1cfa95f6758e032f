//! Describes HorizontalPodAutoscalers, PodDisruptionBudgets and PriorityClasses.

use super::Describer;
use super::common::{date, int, label_text, or, plain, selector_text};
use super::prefix_writer::{PrefixWriter, put};
use crate::errors::KubectlError;
use apimachinery::json::Json;
use gocompat::strconv::quote;

pub(crate) async fn pod_disruption_budget(a: &Describer<'_>) -> Result<String, KubectlError> {
    let write = |w: &mut PrefixWriter, o: &Json| {
        w.name(o);
        if let Some(m) = o.at("spec.minAvailable") {
            w.row(0, "Min available", plain(Some(m)));
        } else {
            w.some(0, "Max unavailable", o.at("spec.maxUnavailable").map(|m| plain(Some(m))));
        }
        let of = o.at("spec.selector");
        w.row(0, "Selector", if of.is_some() { selector_text(of) } else { "<unset>".into() });
        w.write(0, "Status:\n");
        w.row(2, "Allowed disruptions", int(o, "status.disruptionsAllowed"));
        w.row(2, "Current", int(o, "status.currentHealthy"));
        w.row(2, "Desired", int(o, "status.desiredHealthy"));
        w.row(2, "Total", int(o, "status.expectedPods"));
    };
    a.simple(write).await
}

pub(crate) async fn priority_class(a: &Describer<'_>) -> Result<String, KubectlError> {
    let write = |w: &mut PrefixWriter, o: &Json| {
        w.row(0, "Name", o.str_at("metadata.name"));
        w.row(0, "Value", int(o, "value"));
        w.row(0, "GlobalDefault", o.bool_at("globalDefault") == Some(true));
        w.row(0, "PreemptionPolicy", o.str_at("preemptionPolicy"));
        w.row(0, "Description", o.str_at("description"));
        w.row(0, "Annotations", label_text(o.at("metadata.annotations")));
    };
    a.simple(write).await
}

/// Formats a metric's current value, or `<unknown>`.
fn now(current: Option<&Json>, path: &str) -> String {
    current.map_or("<unknown>".into(), |c| c.at(path).map_or("0".into(), |v| plain(Some(v))))
}

/// `resource cpu on pods  (as a percentage of request):  12% (24m) / 80%`
fn resource(w: &mut PrefixWriter, target: &Json, current: Option<&Json>) {
    if let Some(t) = target.at("target.averageValue") {
        put!(w, 0, ":\t{} / {}\n", now(current, "current.averageValue"), plain(Some(t)));
        return;
    }
    let used = current.filter(|c| c.at("current.averageUtilization").is_some());
    let used = used.map_or("<unknown>".into(), |c| {
        format!("{}% ({})", int(c, "current.averageUtilization"), now(Some(c), "current.averageValue"))
    });
    let wanted = target.int_at("target.averageUtilization").map_or("<auto>".into(), |u| format!("{u}%"));
    put!(w, 1, "(as a percentage of request):\t{used} / {wanted}\n");
}

fn metric(w: &mut PrefixWriter, m: &Json, current: Option<&Json>) {
    let ty = m.str_at("type");
    let field = match ty {
        "External" => "external",
        "Pods" => "pods",
        "Object" => "object",
        "Resource" => "resource",
        "ContainerResource" => "containerResource",
        _ => return put!(w, 1, "<unknown metric type {}>\n", quote(ty)),
    };
    let none = Json::Null;
    let target = m.get(field).unwrap_or(&none);
    let current = current.and_then(|c| c.get(field));
    let name = target.str_at("metric.name");
    let value = |path: &str| target.at(path).map_or("0".into(), |v| plain(Some(v)));
    match ty {
        "External" if target.at("target.averageValue").is_some() => {
            let used = current.filter(|c| c.at("current.averageValue").is_some());
            let used = now(used, "current.averageValue");
            put!(
                w,
                1,
                "{} (target average value):\t{used} / {}\n",
                quote(name),
                value("target.averageValue")
            );
        }
        "External" => {
            let used = now(current, "current.value");
            put!(w, 1, "{} (target value):\t{used} / {}\n", quote(name), value("target.value"));
        }
        "Pods" => {
            let used = now(current, "current.averageValue");
            put!(w, 1, "{} on pods:\t{used} / {}\n", quote(name), value("target.averageValue"));
        }
        "Object" => {
            let of = (target.str_at("describedObject.kind"), target.str_at("describedObject.name"));
            put!(w, 1, "\"{name}\" on {}/{} ", of.0, of.1);
            let average = target.str_at("target.type") == "AverageValue";
            let (word, field) = if average { ("average value", "averageValue") } else { ("value", "value") };
            let (used, wanted) =
                (now(current, &format!("current.{field}")), value(&format!("target.{field}")));
            put!(w, 0, "(target {word}):\t{used} / {wanted}\n");
        }
        "Resource" => {
            put!(w, 1, "resource {} on pods", target.str_at("name"));
            resource(w, target, current);
        }
        _ => {
            let (name, container) = (target.str_at("name"), target.str_at("container"));
            put!(w, 1, "resource {name} of container \"{container}\" on pods");
            resource(w, target, current);
        }
    }
}

fn behavior(w: &mut PrefixWriter, title: &str, rules: Option<&Json>) {
    let Some(r) = rules else { return };
    put!(w, 1, "{title}:\n");
    if let Some(s) = r.int_at("stabilizationWindowSeconds") {
        put!(w, 2, "Stabilization Window: {s} seconds\n");
    }
    if !r.items_at("policies").is_empty() {
        put!(w, 2, "Select Policy: {}\n", or(r.str_at("selectPolicy"), "Max"));
        w.write(2, "Policies:\n");
    }
    for p in r.items_at("policies") {
        let (ty, value, period) = (p.str_at("type"), int(p, "value"), int(p, "periodSeconds"));
        put!(w, 3, "- Type: {ty}\tValue: {value}\tPeriod: {period} seconds\n");
    }
}

pub(crate) async fn autoscaler(a: &Describer<'_>) -> Result<String, KubectlError> {
    let write = |w: &mut PrefixWriter, o: &Json| {
        let kind = o.str_at("spec.scaleTargetRef.kind");
        w.head(o);
        w.row(0, "CreationTimestamp", date(o, "metadata.creationTimestamp"));
        w.row(0, "Reference", format!("{kind}/{}", o.str_at("spec.scaleTargetRef.name")));
        w.row(0, "Metrics", "( current / target )");
        for (i, m) in o.items_at("spec.metrics").iter().enumerate() {
            metric(w, m, o.items_at("status.currentMetrics").get(i));
        }
        w.row(0, "Min replicas", o.int_at("spec.minReplicas").map_or("<unset>".into(), |m| m.to_string()));
        w.row(0, "Max replicas", int(o, "spec.maxReplicas"));
        if let Some(b) = o.at("spec.behavior") {
            w.write(0, "Behavior:\n");
            behavior(w, "Scale Up", b.get("scaleUp"));
            behavior(w, "Scale Down", b.get("scaleDown"));
        }
        let (have, want) = (int(o, "status.currentReplicas"), int(o, "status.desiredReplicas"));
        w.row(0, &format!("{kind} pods"), format!("{have} current / {want} desired"));
        if !o.items_at("status.conditions").is_empty() {
            w.write(0, "Conditions:\n");
            w.write(1, "Type\tStatus\tReason\tMessage\n");
            w.write(1, "----\t------\t------\t-------\n");
        }
        for c in o.items_at("status.conditions") {
            let (ty, status) = (c.str_at("type"), c.str_at("status"));
            put!(w, 1, "{ty}\t{status}\t{}\t{}\n", c.str_at("reason"), c.str_at("message"));
        }
    };
    a.simple(write).await
}
