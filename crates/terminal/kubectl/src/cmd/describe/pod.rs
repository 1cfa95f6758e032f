//! Descriptions of Pods and Pod templates.

use super::Describer;
use super::common::{date, int, selector_text};
use super::containers::{containers, resources};
use super::prefix_writer::{PrefixWriter, put};
use super::volumes::volumes;
use crate::errors::KubectlError;
use crate::printers::sort::sort_by_strings;
use apimachinery::catalog::Gvk;
use apimachinery::codec::json::FieldValidation;
use apimachinery::json::Json;

pub(crate) async fn pod(a: &Describer<'_>) -> Result<String, KubectlError> {
    let o = a.object().await?;
    // Events of a mirror Pod refer to the static Pod's UID.
    let mirror = o.at("metadata.annotations").and_then(|m| m.get("kubernetes.io/config.mirror"));
    let uid = mirror.and_then(Json::as_str).unwrap_or(o.str_at("metadata.uid"));
    let events = a.events_about(&o, "", uid).await;
    let mut w = PrefixWriter::default();
    head(a, &mut w, &o);
    if let Some(r) = o.at("spec.resources") {
        w.write(0, "Resources:\n");
        resources(&mut w, r, 1);
    }
    for (title, list, statuses) in [
        ("Init Containers", "initContainers", "initContainerStatuses"),
        ("Containers", "containers", "containerStatuses"),
        ("Ephemeral Containers", "ephemeralContainers", "ephemeralContainerStatuses"),
    ] {
        let all = o.items_at(&format!("spec.{list}"));
        if !all.is_empty() || list == "containers" {
            containers(&mut w, title, all, o.items_at(&format!("status.{statuses}")), Some(&o));
        }
    }
    let conditions = o.items_at("status.conditions");
    if !o.items_at("spec.readinessGates").is_empty() {
        w.write(0, "Readiness Gates:\n  Type\tStatus\n");
    }
    for g in o.items_at("spec.readinessGates") {
        let ty = g.str_at("conditionType");
        let status =
            conditions.iter().find(|c| c.str_at("type") == ty).map_or("<none>", |c| c.str_at("status"));
        put!(w, 1, "{ty} \t{status} \n");
    }
    if !conditions.is_empty() {
        w.write(0, "Conditions:\n  Type\tStatus\n");
    }
    for c in conditions {
        put!(w, 1, "{} \t{} \n", c.str_at("type"), c.str_at("status"));
    }
    let spec = o.get("spec").cloned().unwrap_or_default();
    volumes(&mut w, &spec, "");
    w.row(0, "QoS Class", qos(&o));
    w.labels("Node-Selectors", spec.get("nodeSelector"));
    w.tolerations("Tolerations", spec.items_at("tolerations"));
    spread(&mut w, &spec, "");
    group(&mut w, &spec, "");
    a.put_events(&mut w, events);
    Ok(w.finish())
}

/// Writes the fields that precede the containers.
fn head(a: &Describer<'_>, w: &mut PrefixWriter, o: &Json) {
    let some = |path: &str| Some(o.str_at(path)).filter(|s| !s.is_empty());
    w.name(o);
    w.some(0, "Priority", o.int_at("spec.priority"));
    w.some(0, "Priority Class Name", some("spec.priorityClassName"));
    w.some(0, "Runtime Class Name", some("spec.runtimeClassName"));
    w.some(0, "Service Account", some("spec.serviceAccountName"));
    match some("spec.nodeName") {
        None => w.row(0, "Node", "<none>"),
        Some(n) => w.row(0, "Node", format!("{n}/{}", o.str_at("status.hostIP"))),
    }
    w.some(0, "Start Time", some("status.startTime").map(|_| date(o, "status.startTime")));
    w.labels_and_annotations(o);
    let phase = o.str_at("status.phase");
    if some("metadata.deletionTimestamp").is_some() && !matches!(phase, "Failed" | "Succeeded") {
        let since = a.since(o, "metadata.deletionTimestamp");
        w.row(0, "Status", format!("Terminating (lasts {since})"));
        w.row(0, "Termination Grace Period", format!("{}s", int(o, "metadata.deletionGracePeriodSeconds")));
    } else {
        w.row(0, "Status", phase);
    }
    w.some(0, "Reason", some("status.reason"));
    w.some(0, "Message", some("status.message"));
    if let Some(p) = o.at("spec.securityContext.seccompProfile") {
        w.row(0, "SeccompProfile", p.str_at("type"));
        if p.str_at("type") == "Localhost" {
            w.row(0, "LocalhostProfile", p.str_at("localhostProfile"));
        }
    }
    w.row(0, "IP", o.str_at("status.podIP"));
    let ips = o.items_at("status.podIPs");
    w.write(0, if ips.is_empty() { "IPs:\t<none>\n" } else { "IPs:\n" });
    for ip in ips {
        w.row(1, "IP", ip.str_at("ip"));
    }
    w.controller(o);
    w.some(0, "NominatedNodeName", some("status.nominatedNodeName"));
}

fn qos(o: &Json) -> String {
    match o.str_at("status.qosClass") {
        "" => {
            let typed =
                apimachinery::codec::json::decode(&Gvk::new("", "v1", "Pod"), o, FieldValidation::Ignore);
            typed
                .ok()
                .and_then(|(p, _)| p.struct_at("spec").map(api::resources::qos_class))
                .unwrap_or("BestEffort")
                .to_owned()
        }
        q => q.to_owned(),
    }
}

fn spread(w: &mut PrefixWriter, spec: &Json, space: &str) {
    let mut all = spec.items_at("topologySpreadConstraints").to_vec();
    if !all.is_empty() {
        put!(w, 0, "{space}Topology Spread Constraints:\t");
    }
    sort_by_strings(&mut all, &["topologyKey"]);
    for (i, t) in all.iter().enumerate() {
        if i != 0 {
            put!(w, 0, "{space}\t");
        }
        let of = t.get("labelSelector").map(|s| format!(" for selector {}", selector_text(Some(s))));
        put!(
            w,
            0,
            "{}:{} when max skew {} is exceeded{}\n",
            t.str_at("topologyKey"),
            t.str_at("whenUnsatisfiable"),
            int(t, "maxSkew"),
            of.unwrap_or_default()
        );
    }
}

fn group(w: &mut PrefixWriter, spec: &Json, space: &str) {
    if let Some(g) = spec.get("schedulingGroup") {
        put!(w, 0, "{space}SchedulingGroup:\n");
        w.row(1, "PodGroupName", g.str_at("podGroupName"));
    }
}

pub(crate) fn template(w: &mut PrefixWriter, t: Option<&Json>) {
    w.write(0, "Pod Template:\n");
    let Some(t) = t else { return w.write(1, "<unset>") };
    w.labels("  Labels", t.at("metadata.labels"));
    if t.at("metadata.annotations").and_then(Json::as_obj).is_some_and(|a| !a.is_empty()) {
        w.annotations("  Annotations", t.at("metadata.annotations"));
    }
    let spec = t.get("spec").cloned().unwrap_or_default();
    let some = |path: &str| Some(spec.str_at(path)).filter(|s| !s.is_empty());
    w.some(1, "Service Account", some("serviceAccountName"));
    if !spec.items_at("initContainers").is_empty() {
        containers(w, "Init Containers", spec.items_at("initContainers"), &[], None);
    }
    containers(w, "Containers", spec.items_at("containers"), &[], None);
    volumes(w, &spec, "  ");
    spread(w, &spec, "  ");
    w.some(1, "Priority Class Name", some("priorityClassName"));
    w.labels("  Node-Selectors", spec.get("nodeSelector"));
    w.tolerations("  Tolerations", spec.items_at("tolerations"));
    group(w, &spec, "  ");
}
