//! Descriptions of claims, volumes and their classes.

use super::Describer;
use super::common::{date, int, joined, label_text, plain, truth};
use super::prefix_writer::{PrefixWriter, put};
use super::volumes::source;
use crate::errors::KubectlError;
use apimachinery::json::Json;

/// Returns the storage class; the beta annotation takes precedence over the field.
pub(crate) fn class(o: &Json) -> &str {
    let old = o.at("metadata.annotations").and_then(|a| a.get("volume.beta.kubernetes.io/storage-class"));
    old.and_then(Json::as_str).unwrap_or(o.str_at("spec.storageClassName"))
}

/// `RWO,ROX`
fn modes(o: &Json, path: &str) -> String {
    let has = |m: &str| o.items_at(path).iter().any(|v| v.as_str() == Some(m));
    let all = [
        ("ReadWriteOnce", "RWO"),
        ("ReadOnlyMany", "ROX"),
        ("ReadWriteMany", "RWX"),
        ("ReadWriteOncePod", "RWOP"),
    ];
    all.iter().filter(|m| has(m.0)).map(|m| m.1).collect::<Vec<_>>().join(",")
}

fn finalizers(o: &Json) -> String {
    format!("[{}]", joined(o, "metadata.finalizers", " "))
}

fn status(a: &Describer<'_>, o: &Json) -> String {
    if o.at("metadata.deletionTimestamp").is_some() {
        return format!("Terminating (lasts {})", a.since(o, "metadata.deletionTimestamp"));
    }
    o.str_at("status.phase").to_owned()
}

/// Describes a PersistentVolumeClaim. `status` is `None` for a claim template.
pub(crate) fn claim(w: &mut PrefixWriter, o: &Json, status: Option<String>) {
    w.row(0, "StorageClass", class(o));
    let full = status.is_some();
    w.some(0, "Status", status);
    w.row(0, "Volume", o.str_at("spec.volumeName"));
    w.labels_and_annotations(o);
    if full {
        w.row(0, "Finalizers", finalizers(o));
    }
    let bound = !o.str_at("spec.volumeName").is_empty();
    let capacity = o.at("status.capacity.storage").map_or("0".into(), |c| plain(Some(c)));
    w.row(0, "Capacity", if bound { capacity } else { String::new() });
    w.row(0, "Access Modes", if bound { modes(o, "status.accessModes") } else { String::new() });
    w.some(0, "VolumeMode", o.at("spec.volumeMode").map(|m| plain(Some(m))));
    if let Some(d) = o.at("spec.dataSource") {
        w.write(0, "DataSource:\n");
        w.some(1, "APIGroup", d.get("apiGroup").map(|g| plain(Some(g))));
        w.row(1, "Kind", d.str_at("kind"));
        w.row(1, "Name", d.str_at("name"));
    }
}

pub(crate) async fn persistent_volume_claim(a: &Describer<'_>) -> Result<String, KubectlError> {
    let o = a.object().await?;
    let name = o.str_at("metadata.name");
    let all = a.list("/v1/pods", o.str_at("metadata.namespace"), &[]).await?;
    let owners: Vec<&str> = (o.items_at("metadata.ownerReferences").iter())
        .filter(|r| r.str_at("kind") == "Pod")
        .map(|r| r.str_at("uid"))
        .collect();
    let mut pods = Vec::new();
    for p in &all {
        let uses = |v: &&Json| v.str_at("persistentVolumeClaim.claimName") == name;
        let n = p.items_at("spec.volumes").iter().filter(uses).count();
        let owns = usize::from(n == 0 && owners.contains(&p.str_at("metadata.uid")));
        pods.extend(core::iter::repeat_n(p.str_at("metadata.name").to_owned(), n + owns));
    }
    pods.sort_unstable();
    let events = a.events(&o).await;
    let mut w = PrefixWriter::default();
    w.name(&o);
    claim(&mut w, &o, Some(status(a, &o)));
    w.list("Used By", &pods);
    if !o.items_at("status.conditions").is_empty() {
        w.write(0, "Conditions:\n");
        w.write(1, "Type\tStatus\tLastProbeTime\tLastTransitionTime\tReason\tMessage\n");
        w.write(1, "----\t------\t-----------------\t------------------\t------\t-------\n");
    }
    for c in o.items_at("status.conditions") {
        let (probe, change) = (date(c, "lastProbeTime"), date(c, "lastTransitionTime"));
        let (ty, status) = (c.str_at("type"), c.str_at("status"));
        put!(
            w,
            1,
            "{ty} \t{status} \t{probe} \t{change} \t{} \t{}\n",
            c.str_at("reason"),
            c.str_at("message")
        );
    }
    a.put_events(&mut w, events);
    Ok(w.finish())
}

pub(crate) async fn persistent_volume(a: &Describer<'_>) -> Result<String, KubectlError> {
    let write = |w: &mut PrefixWriter, o: &Json| {
        w.row(0, "Name", o.str_at("metadata.name"));
        w.labels_and_annotations(o);
        w.row(0, "Finalizers", finalizers(o));
        w.row(0, "StorageClass", class(o));
        w.row(0, "Status", status(a, o));
        let of = o.at("spec.claimRef");
        let of = of.map(|c| format!("{}/{}", c.str_at("namespace"), c.str_at("name")));
        w.row(0, "Claim", of.unwrap_or_default());
        w.row(0, "Reclaim Policy", o.str_at("spec.persistentVolumeReclaimPolicy"));
        w.row(0, "Access Modes", modes(o, "spec.accessModes"));
        w.some(0, "VolumeMode", o.at("spec.volumeMode").map(|m| plain(Some(m))));
        w.row(0, "Capacity", o.at("spec.capacity.storage").map_or("0".into(), |c| plain(Some(c))));
        w.write(0, "Node Affinity:\t");
        match o.at("spec.nodeAffinity.required") {
            None => w.line("<none>"),
            Some(r) => {
                w.line("");
                w.write(1, "Required Terms:\t");
                let terms = r.items_at("nodeSelectorTerms");
                w.line(if terms.is_empty() { "<none>" } else { "" });
                for (i, t) in terms.iter().enumerate() {
                    term(w, 2, i, t.items_at("matchExpressions"));
                }
            }
        }
        w.row(0, "Message", o.str_at("status.message"));
        w.write(0, "Source:\n");
        source(w, o.get("spec").unwrap_or(&Json::Null), true);
    };
    a.simple(write).await
}

/// `Term 0:  key in [a, b]`
fn term(w: &mut PrefixWriter, level: usize, i: usize, requirements: &[Json]) {
    put!(w, level, "Term {i}:\t");
    if requirements.is_empty() {
        w.line("<none>");
    }
    for (i, r) in requirements.iter().enumerate() {
        if i != 0 {
            w.write(level, "\t");
        }
        let operator = r.get("operator").map_or("in".into(), |o| plain(Some(o)).to_lowercase());
        let values = joined(r, "values", ", ");
        let values = if r.items_at("values").is_empty() { String::new() } else { format!(" [{values}]") };
        put!(w, 0, "{} {operator}{values}\n", r.str_at("key"));
    }
}

pub(crate) async fn storage_class(a: &Describer<'_>) -> Result<String, KubectlError> {
    let write = |w: &mut PrefixWriter, o: &Json| {
        w.row(0, "Name", o.str_at("metadata.name"));
        let on = |k: &str| {
            o.at("metadata.annotations").and_then(|a| a.get(k)).and_then(Json::as_str) == Some("true")
        };
        let default = on("storageclass.kubernetes.io/is-default-class")
            || on("storageclass.beta.kubernetes.io/is-default-class");
        w.row(0, "IsDefaultClass", if default { "Yes" } else { "No" });
        w.row(0, "Annotations", label_text(o.at("metadata.annotations")));
        w.row(0, "Provisioner", o.str_at("provisioner"));
        w.row(0, "Parameters", label_text(o.at("parameters")));
        w.row(0, "AllowVolumeExpansion", o.bool_at("allowVolumeExpansion").map_or("<unset>", truth));
        let options = o.items_at("mountOptions");
        w.write(0, if options.is_empty() { "MountOptions:\t<none>\n" } else { "MountOptions:\n" });
        for m in options {
            put!(w, 1, "{}\n", plain(Some(m)));
        }
        w.some(0, "ReclaimPolicy", o.get("reclaimPolicy").map(|p| plain(Some(p))));
        w.some(0, "VolumeBindingMode", o.get("volumeBindingMode").map(|p| plain(Some(p))));
        if let Some(t) = o.get("allowedTopologies").and_then(Json::as_arr) {
            w.write(0, "AllowedTopologies:\t");
            w.line(if t.is_empty() { "<none>" } else { "" });
            for (i, t) in t.iter().enumerate() {
                term(w, 1, i, t.items_at("matchLabelExpressions"));
            }
        }
    };
    a.simple(write).await
}

pub(crate) async fn volume_attributes_class(a: &Describer<'_>) -> Result<String, KubectlError> {
    let write = |w: &mut PrefixWriter, o: &Json| {
        w.row(0, "Name", o.str_at("metadata.name"));
        w.row(0, "Annotations", label_text(o.at("metadata.annotations")));
        w.row(0, "DriverName", o.str_at("driverName"));
        w.row(0, "Parameters", label_text(o.at("parameters")));
    };
    a.simple(write).await
}

pub(crate) async fn csi_node(a: &Describer<'_>) -> Result<String, KubectlError> {
    let write = |w: &mut PrefixWriter, o: &Json| {
        w.row(0, "Name", o.str_at("metadata.name"));
        w.labels_and_annotations(o);
        w.row(0, "CreationTimestamp", date(o, "metadata.creationTimestamp"));
        w.write(0, "Spec:\n");
        if o.at("spec.drivers").and_then(Json::as_arr).is_some() {
            w.write(1, "Drivers:\n");
        }
        for d in o.items_at("spec.drivers") {
            put!(w, 2, "{}:\n", d.str_at("name"));
            w.row(3, "Node ID", d.str_at("nodeID"));
            if d.at("allocatable.count").is_some() {
                w.write(3, "Allocatables:\n");
                w.row(4, "Count", int(d, "allocatable.count"));
            }
            if d.get("topologyKeys").and_then(Json::as_arr).is_some() {
                w.row(3, "Topology Keys", format!("[{}]", joined(d, "topologyKeys", " ")));
            }
        }
    };
    a.simple(write).await
}
