//! Describes Deployments, ReplicaSets, ReplicationControllers, StatefulSets and DaemonSets.

use super::Describer;
use super::common::{controller, date, int, joined, label_text, plain, selector_text};
use super::pod::template;
use super::prefix_writer::{PrefixWriter, put};
use super::storage::class;
use crate::errors::KubectlError;
use crate::printers::sort::sort_by_strings;
use apimachinery::json::Json;
use apimachinery::selector::labels::Selector;

impl Describer<'_> {
    /// Counts a workload's Pods by phase: `1 Running / 0 Waiting / 0 Succeeded / 0 Failed`.
    async fn pods(&self, o: &Json, selector: &str) -> Result<String, KubectlError> {
        let query = [("labelSelector", selector.to_owned())];
        let pods = self.list("/v1/pods", o.str_at("metadata.namespace"), &query).await?;
        let uid = o.str_at("metadata.uid");
        let count = |phase: &str| {
            let own = pods.iter().filter(|p| controller(p).is_some_and(|c| c.str_at("uid") == uid));
            own.filter(|p| p.str_at("status.phase") == phase).count()
        };
        Ok(format!(
            "{} Running / {} Waiting / {} Succeeded / {} Failed",
            count("Running"),
            count("Pending"),
            count("Succeeded"),
            count("Failed")
        ))
    }
}

fn selector(o: &Json) -> Result<String, KubectlError> {
    Selector::from_json(o.at("spec.selector")).map(|s| s.to_string()).map_err(KubectlError::text)
}

/// Returns a Deployment's old and new ReplicaSets.
async fn replica_sets(a: &Describer<'_>, o: &Json) -> Option<(Vec<Json>, Vec<Json>)> {
    let query = [("labelSelector", selector(o).ok()?)];
    let mut all = a.list("apps/v1/replicasets", o.str_at("metadata.namespace"), &query).await.ok()?;
    let uid = o.str_at("metadata.uid");
    all.retain(|r| controller(r).is_some_and(|c| c.str_at("uid") == uid));
    sort_by_strings(&mut all, &["metadata.creationTimestamp", "metadata.name"]);
    let plain = |o: &Json| {
        let mut t = o.at("spec.template").cloned().unwrap_or_default();
        if let Some(l) = t.at_mut("metadata.labels").and_then(Json::as_obj_mut) {
            l.remove("pod-template-hash");
        }
        t
    };
    let wanted = plain(o);
    let new = all.iter().position(|r| plain(r) == wanted).map(|i| all.remove(i));
    Some((all, new.into_iter().collect()))
}

fn names(sets: &[Json]) -> String {
    let one = |r: &Json| {
        let (name, have, want) =
            (r.str_at("metadata.name"), int(r, "status.replicas"), int(r, "spec.replicas"));
        format!("{name} ({have}/{want} replicas created)")
    };
    let all: Vec<String> = sets.iter().map(one).collect();
    if all.is_empty() { "<none>".into() } else { all.join(", ") }
}

pub(crate) async fn deployment(a: &Describer<'_>) -> Result<String, KubectlError> {
    let o = a.object().await?;
    let events = a.events(&o).await;
    let (old, new) = replica_sets(a, &o).await.unwrap_or_default();
    let mut w = PrefixWriter::default();
    w.name(&o);
    w.row(0, "CreationTimestamp", date(&o, "metadata.creationTimestamp"));
    w.labels_and_annotations(&o);
    w.row(0, "Selector", selector(&o)?);
    let n = |f: &str| int(&o, f);
    let replicas = format!(
        "{} desired | {} updated | {} total | {} available | {} unavailable",
        n("spec.replicas"),
        n("status.updatedReplicas"),
        n("status.replicas"),
        n("status.availableReplicas"),
        n("status.unavailableReplicas")
    );
    w.row(0, "Replicas", replicas);
    w.row(0, "StrategyType", o.str_at("spec.strategy.type"));
    w.row(0, "MinReadySeconds", n("spec.minReadySeconds"));
    if let Some(r) = o.at("spec.strategy.rollingUpdate") {
        let (unavailable, surge) = (plain(r.get("maxUnavailable")), plain(r.get("maxSurge")));
        w.row(0, "RollingUpdateStrategy", format!("{unavailable} max unavailable, {surge} max surge"));
    }
    template(&mut w, o.at("spec.template"));
    w.conditions(&o);
    if !old.is_empty() || !new.is_empty() {
        w.row(0, "OldReplicaSets", names(&old));
        w.row(0, "NewReplicaSet", names(&new));
    }
    a.put_events(&mut w, events);
    Ok(w.finish())
}

pub(crate) async fn replica_set(a: &Describer<'_>) -> Result<String, KubectlError> {
    let o = a.object().await?;
    let pods = a.pods(&o, &selector(&o)?).await;
    replicas(a, &o, selector_text(o.at("spec.selector")), pods).await
}

pub(crate) async fn replication_controller(a: &Describer<'_>) -> Result<String, KubectlError> {
    let o = a.object().await?;
    let of = super::prefix_writer::pairs(o.at("spec.selector")).join(",");
    let pods = a.pods(&o, &of).await?;
    replicas(a, &o, label_text(o.at("spec.selector")), Ok(pods)).await
}

async fn replicas(
    a: &Describer<'_>,
    o: &Json,
    selector: String,
    pods: Result<String, KubectlError>,
) -> Result<String, KubectlError> {
    let events = a.events(o).await;
    let mut w = PrefixWriter::default();
    w.name(o);
    w.row(0, "Selector", selector);
    w.labels_and_annotations(o);
    if o.str_at("kind") == "ReplicaSet" {
        w.controller(o);
    }
    let (have, want) = (int(o, "status.replicas"), int(o, "spec.replicas"));
    w.row(0, "Replicas", format!("{have} current / {want} desired"));
    w.row(0, "Pods Status", pods.unwrap_or_else(|p| format!("error in fetching pods: {}", p.message())));
    template(&mut w, o.at("spec.template"));
    w.conditions(o);
    a.put_events(&mut w, events);
    Ok(w.finish())
}

pub(crate) async fn stateful_set(a: &Describer<'_>) -> Result<String, KubectlError> {
    let o = a.object().await?;
    let pods = a.pods(&o, &selector(&o)?).await?;
    let events = a.events(&o).await;
    let mut w = PrefixWriter::default();
    w.name(&o);
    w.row(0, "CreationTimestamp", date(&o, "metadata.creationTimestamp"));
    w.row(0, "Selector", selector(&o)?);
    w.labels_and_annotations(&o);
    w.some(0, "Service Name", Some(o.str_at("spec.serviceName")).filter(|name| !name.is_empty()));
    w.row(0, "Pod Management Policy", o.str_at("spec.podManagementPolicy"));
    w.row(
        0,
        "Replicas",
        format!("{} desired | {} total", int(&o, "spec.replicas"), int(&o, "status.replicas")),
    );
    w.row(0, "Update Strategy", o.str_at("spec.updateStrategy.type"));
    if let Some(p) = o.int_at("spec.updateStrategy.rollingUpdate.partition") {
        w.row(1, "Partition", p);
        let most = o.at("spec.updateStrategy.rollingUpdate.maxUnavailable");
        w.some(1, "MaxUnavailable", most.map(|m| plain(Some(m))));
    }
    if let Some(policy) = o.at("spec.persistentVolumeClaimRetentionPolicy") {
        w.write(0, "Persistent Volume Claim Retention Policy:\n");
        w.row(1, "WhenDeleted", policy.str_at("whenDeleted"));
        w.row(1, "WhenScaled", policy.str_at("whenScaled"));
    }
    w.row(0, "Pods Status", pods);
    template(&mut w, o.at("spec.template"));
    let claims = o.items_at("spec.volumeClaimTemplates");
    w.write(0, if claims.is_empty() { "Volume Claims:\t<none>\n" } else { "Volume Claims:\n" });
    for c in claims {
        w.row(1, "Name", c.str_at("metadata.name"));
        w.row(1, "StorageClass", class(c));
        for (title, field) in [("Labels", "metadata.labels"), ("Annotations", "metadata.annotations")] {
            put!(w, 0, "  {title}:\t");
            let all = super::prefix_writer::pairs(c.at(field));
            if all.is_empty() {
                w.line("<none>");
            }
            put!(w, 0, "{}", all.iter().map(|l| format!("{l}\n")).collect::<Vec<_>>().join("  \t"));
        }
        let size = c.at("spec.resources.requests.storage").map_or("<default>".into(), |s| plain(Some(s)));
        w.row(1, "Capacity", size);
        w.row(1, "Access Modes", format!("[{}]", joined(c, "spec.accessModes", " ")));
    }
    a.put_events(&mut w, events);
    Ok(w.finish())
}

pub(crate) async fn daemon_set(a: &Describer<'_>) -> Result<String, KubectlError> {
    let o = a.object().await?;
    let pods = a.pods(&o, &selector(&o)?).await?;
    let events = a.events(&o).await;
    let mut w = PrefixWriter::default();
    w.name(&o);
    w.row(0, "Selector", selector(&o)?);
    w.row(0, "Node-Selector", label_text(o.at("spec.template.spec.nodeSelector")));
    w.labels_and_annotations(&o);
    for (title, field) in [
        ("Desired Number of Nodes Scheduled", "desiredNumberScheduled"),
        ("Current Number of Nodes Scheduled", "currentNumberScheduled"),
        ("Number of Nodes Scheduled with Up-to-date Pods", "updatedNumberScheduled"),
        ("Number of Nodes Scheduled with Available Pods", "numberAvailable"),
        ("Number of Nodes Misscheduled", "numberMisscheduled"),
    ] {
        put!(w, 0, "{title}: {}\n", int(&o, &format!("status.{field}")));
    }
    w.row(0, "Pods Status", pods);
    template(&mut w, o.at("spec.template"));
    a.put_events(&mut w, events);
    Ok(w.finish())
}
