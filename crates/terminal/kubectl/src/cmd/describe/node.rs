//! Describes Nodes, their capacity and their allocated resources.

use super::Describer;
use super::common::{date, joined, or, plain};
use super::prefix_writer::{PrefixWriter, put};
use crate::errors::KubectlError;
use api::resources::{ResourceList, is_huge_page, of_pod};
use apimachinery::catalog::Gvk;
use apimachinery::codec::json::FieldValidation;
use apimachinery::errors::StatusReason;
use apimachinery::json::Json;
use apimachinery::quantity::Quantity;
use collect::CollectTree;
use std::collections::BTreeMap;

pub(crate) async fn node(a: &Describer<'_>) -> Result<String, KubectlError> {
    let o = a.object().await?;
    let name = o.str_at("metadata.name");
    let fields = format!("spec.nodeName={name},status.phase!=Succeeded,status.phase!=Failed");
    let pods = match a.list("/v1/pods", "", &[("fieldSelector", fields)]).await {
        Ok(p) => Some(p),
        Err(p) if p.is(StatusReason::Forbidden) => None,
        Err(p) => return Err(p),
    };
    // Controllers refer to the node by UID, the kubelet by name.
    let mut events = a.events(&o).await;
    if let Some(e) = &mut events {
        e.extend(a.events_about(&o, "Node", name).await.unwrap_or_default());
    }
    let query = [("fieldSelector", format!("spec.nodeName={name}"))];
    let slices = a.list("resource.k8s.io/v1/resourceslices", "", &query).await.unwrap_or_default();
    let lease =
        a.get(&format!("/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/{name}"), None).await;
    let mut w = PrefixWriter::default();
    head(&mut w, &o, lease);
    for (title, field) in [("Capacity", "status.capacity"), ("Allocatable", "status.allocatable")] {
        let Some(all) = o.at(field).and_then(Json::as_obj).filter(|m| !m.is_empty()) else { continue };
        put!(w, 0, "{title}:\n");
        for (k, v) in all {
            w.row(1, k, plain(Some(v)));
        }
    }
    resource_slices(&mut w, &slices);
    w.write(0, "System Info:\n");
    for (title, field) in [
        ("Machine ID", "machineID"),
        ("System UUID", "systemUUID"),
        ("Boot ID", "bootID"),
        ("Kernel Version", "kernelVersion"),
        ("OS Image", "osImage"),
        ("Operating System", "operatingSystem"),
        ("Architecture", "architecture"),
        ("Container Runtime Version", "containerRuntimeVersion"),
        ("Kubelet Version", "kubeletVersion"),
    ] {
        w.row(1, title, o.str_at(&format!("status.nodeInfo.{field}")));
    }
    let some = |path: &str| Some(o.str_at(path)).filter(|s| !s.is_empty());
    w.some(0, "PodCIDR", some("spec.podCIDR"));
    w.some(0, "PodCIDRs", Some(joined(&o, "spec.podCIDRs", ",")).filter(|s| !s.is_empty()));
    w.some(0, "ProviderID", some("spec.providerID"));
    match pods {
        Some(p) => taken(a, &mut w, &o, &p),
        None => w.row(0, "Pods", "not authorized"),
    }
    a.put_events(&mut w, events);
    Ok(w.finish())
}

fn roles(o: &Json) -> String {
    let mut roles: Vec<&str> = Vec::new();
    for (k, v) in o.at("metadata.labels").and_then(Json::as_obj).into_iter().flatten() {
        match k.strip_prefix("node-role.kubernetes.io/") {
            Some(role) => roles.push(role),
            None if k == "kubernetes.io/role" => roles.push(v.as_str().unwrap_or_default()),
            None => {}
        }
    }
    roles.retain(|r| !r.is_empty());
    roles.sort_unstable();
    roles.dedup();
    roles.join(",")
}

fn head(w: &mut PrefixWriter, o: &Json, lease: Result<Json, KubectlError>) {
    w.row(0, "Name", o.str_at("metadata.name"));
    w.row(0, "Roles", or(&roles(o), "<none>"));
    w.labels_and_annotations(o);
    w.row(0, "CreationTimestamp", date(o, "metadata.creationTimestamp"));
    let mut taints: Vec<&Json> = o.items_at("spec.taints").iter().collect();
    taints.sort_by_key(|t| format!("{},{}", t.str_at("effect"), t.str_at("key")));
    let taint = |t: &&Json| match (t.str_at("key"), t.str_at("value"), t.str_at("effect")) {
        (k, "", "") => k.to_owned(),
        (k, v, "") => format!("{k}={v}:"),
        (k, "", e) => format!("{k}:{e}"),
        (k, v, e) => format!("{k}={v}:{e}"),
    };
    w.list("Taints", &taints.iter().map(taint).collect::<Vec<_>>());
    w.row(0, "Unschedulable", o.bool_at("spec.unschedulable") == Some(true));
    match lease {
        Ok(l) => {
            w.write(0, "Lease:\n");
            w.row(
                1,
                "HolderIdentity",
                l.at("spec.holderIdentity").map_or("<unset>".into(), |h| plain(Some(h))),
            );
            for (title, field) in [("AcquireTime", "spec.acquireTime"), ("RenewTime", "spec.renewTime")] {
                w.row(1, title, l.at(field).map_or("<unset>".into(), |_| date(&l, field)));
            }
        }
        Err(p) => w.row(0, "Lease", format!("Failed to get lease: {}", p.message())),
    }
    if !o.items_at("status.conditions").is_empty() {
        w.write(0, "Conditions:\n  Type\tStatus\tLastHeartbeatTime\tLastTransitionTime\tReason\tMessage\n");
        w.write(1, "----\t------\t-----------------\t------------------\t------\t-------\n");
    }
    for c in o.items_at("status.conditions") {
        let (beat, change) = (date(c, "lastHeartbeatTime"), date(c, "lastTransitionTime"));
        let (ty, status) = (c.str_at("type"), c.str_at("status"));
        put!(
            w,
            1,
            "{ty} \t{status} \t{beat} \t{change} \t{} \t{}\n",
            c.str_at("reason"),
            c.str_at("message")
        );
    }
    w.write(0, "Addresses:\n");
    for a in o.items_at("status.addresses") {
        w.row(1, a.str_at("type"), a.str_at("address"));
    }
}

fn resource_slices(w: &mut PrefixWriter, slices: &[Json]) {
    const MAX_LISTED: usize = 10;
    let mut pools: BTreeMap<(&str, &str), (usize, usize)> = BTreeMap::new();
    for s in slices {
        let n = pools.entry((s.str_at("spec.driver"), s.str_at("spec.pool.name"))).or_default();
        n.0 += 1;
        n.1 += s.items_at("spec.devices").len();
    }
    if pools.is_empty() {
        return;
    }
    w.write(0, "Node-Local ResourceSlices:\n");
    w.write(1, "Driver\tPool\tSlices\tDevices\n");
    w.write(1, "------\t----\t------\t-------\n");
    for ((driver, pool), (slices, devices)) in pools.iter().take(MAX_LISTED) {
        put!(w, 1, "{driver}\t{pool}\t{slices}\t{devices}\n");
    }
    if pools.len() > MAX_LISTED {
        put!(w, 1, "...and {} more pools\n", pools.len() - MAX_LISTED);
    }
}

/// Returns a truncated percentage, or `i64::MIN` if `whole` is 0, like Go's float conversion.
fn percent(part: i64, whole: i64) -> i64 {
    if whole == 0 { i64::MIN } else { (part as f64 / whole as f64 * 100.0) as i64 }
}

/// Returns a resource's quantity and its percentage of `all`.
fn share(list: &ResourceList, all: &ResourceList, name: &str) -> (String, i64) {
    let zero = Quantity::from_canonical("0".into());
    let (have, whole) = (list.get(name).unwrap_or(&zero), all.get(name).unwrap_or(&zero));
    let number = |q: &Quantity| if name == "cpu" { q.milli_value() } else { q.value() };
    (have.as_str().to_owned(), percent(number(have), number(whole)))
}

/// Writes the resources allocated to each Pod, and the totals.
fn taken(a: &Describer<'_>, w: &mut PrefixWriter, o: &Json, pods: &[Json]) {
    let list = |path: &str| -> ResourceList {
        let all = o.at(path).and_then(Json::as_obj).into_iter().flatten();
        all.filter_map(|(k, v)| Some((k.clone(), Quantity::parse(v.as_str()?).ok()?))).collect_tree()
    };
    let allocatable = list("status.allocatable");
    let all = if allocatable.is_empty() { list("status.capacity") } else { allocatable };
    w.row(0, "Non-terminated Pods", format!("({} in total)", pods.len()));
    w.write(1, "Namespace\tName\t\tCPU Requests\tCPU Limits\tMemory Requests\tMemory Limits\tAge\n");
    w.write(1, "---------\t----\t\t------------\t----------\t---------------\t-------------\t---\n");
    let (mut requests, mut limits) = (ResourceList::new(), ResourceList::new());
    for p in pods {
        let typed = apimachinery::codec::json::decode(&Gvk::new("", "v1", "Pod"), p, FieldValidation::Ignore);
        let (req, lim) = match typed.as_ref().ok().and_then(|t| t.0.struct_at("spec")) {
            Some(s) => (of_pod(s, "requests"), of_pod(s, "limits")),
            None => (ResourceList::new(), ResourceList::new()),
        };
        let mut line = format!("{}\t{}\t", p.str_at("metadata.namespace"), p.str_at("metadata.name"));
        for (list, name) in [(&req, "cpu"), (&lim, "cpu"), (&req, "memory"), (&lim, "memory")] {
            let (amount, share) = share(list, &all, name);
            line += &format!("\t{amount} ({share}%)");
        }
        put!(w, 1, "{line}\t{}\n", a.since(p, "metadata.creationTimestamp"));
        for (sum, list) in [(&mut requests, req), (&mut limits, lim)] {
            for (k, q) in list {
                let q = sum.get(&k).map_or(q.clone(), |s| s.add(&q));
                sum.insert(k, q);
            }
        }
    }
    w.write(0, "Allocated resources:\n  (Total limits may be over 100 percent, i.e., overcommitted.)\n");
    w.write(1, "Resource\tRequests\tLimits\n");
    w.write(1, "--------\t--------\t------\n");
    let standard = ["cpu", "memory", "ephemeral-storage"];
    let huge = all.keys().map(String::as_str).filter(|k| is_huge_page(k));
    for name in standard.into_iter().chain(huge) {
        let show = |list: &ResourceList| match share(list, &all, name) {
            (amount, i64::MIN) => format!("{amount} (0%)"),
            (amount, share) => format!("{amount} ({share}%)"),
        };
        put!(w, 1, "{name}\t{}\t{}\n", show(&requests), show(&limits));
    }
    let other = |k: &&String| !is_huge_page(k) && !standard.contains(&k.as_str()) && k.as_str() != "pods";
    for name in all.keys().filter(other) {
        let show = |list: &ResourceList| list.get(name).map_or("0".to_owned(), |q| q.as_str().to_owned());
        put!(w, 1, "{name}\t{}\t{}\n", show(&requests), show(&limits));
    }
}
