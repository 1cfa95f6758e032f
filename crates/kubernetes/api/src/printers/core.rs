//! Printers for the core group.

use super::{
    AGE, Cells, ColumnSpec, NAME, age, column, int, joined_containers, labels_text, none_if_empty,
    selector_text, since, text, wide,
};
use apimachinery::json::Json;

pub(super) fn lookup(kind: &str) -> Option<(Vec<ColumnSpec>, Cells)> {
    Some(match kind {
        "Pod" => (
            vec![
                NAME,
                column("Ready"),
                column("Status"),
                column("Restarts"),
                AGE,
                wide("IP"),
                wide("Node"),
                wide("Nominated Node"),
                wide("Readiness Gates"),
            ],
            super::pod::cells,
        ),
        "ComponentStatus" => (vec![NAME, column("Status"), column("Message"), column("Error")], |o, _| {
            let healthy = o.items_at("conditions").iter().find(|c| c.str_at("type") == "Healthy");
            let status = match healthy.map(|c| c.str_at("status")) {
                None => "Unknown",
                Some("True") => "Healthy",
                Some(_) => "Unhealthy",
            };
            let of = |f: &str| text(healthy.map_or("", |c| c.str_at(f)));
            vec![name(o), text(status), of("message"), of("error")]
        }),
        "PodTemplate" => {
            (vec![NAME, column("Containers"), column("Images"), column("Pod Labels")], |o, _| {
                let (names, images) = joined_containers(o.items_at("template.spec.containers"));
                vec![
                    name(o),
                    text(&names),
                    text(&images),
                    text(&labels_text(o.at("template.metadata.labels"))),
                ]
            })
        }
        "ReplicationController" => (super::apps::REPLICAS.to_vec(), |o, now| {
            let mut out = super::apps::replicas(o, now);
            let (names, images) = joined_containers(o.items_at("spec.template.spec.containers"));
            out.extend([text(&names), text(&images), text(&labels_text(o.at("spec.selector")))]);
            out
        }),
        "Service" => (
            vec![
                NAME,
                column("Type"),
                column("Cluster-IP"),
                column("External-IP"),
                column("Port(s)"),
                AGE,
                wide("Selector"),
            ],
            service,
        ),
        "Endpoints" => {
            (vec![NAME, column("Endpoints"), AGE], |o, now| vec![name(o), text(&endpoints(o)), age(o, now)])
        }
        "Node" => (
            vec![
                NAME,
                column("Status"),
                column("Roles"),
                AGE,
                column("Version"),
                wide("Internal-IP"),
                wide("External-IP"),
                wide("OS-Image"),
                wide("Kernel-Version"),
                wide("Container-Runtime"),
            ],
            node,
        ),
        "Event" => (
            vec![
                column("Last Seen"),
                column("Type"),
                column("Reason"),
                column("Object"),
                wide("Subobject"),
                wide("Source"),
                column("Message"),
                wide("First Seen"),
                wide("Count"),
                wide("Name"),
            ],
            event,
        ),
        "Namespace" => (vec![NAME, column("Status"), AGE], |o, now| {
            vec![name(o), text(o.str_at("status.phase")), age(o, now)]
        }),
        "Secret" => (vec![NAME, column("Type"), column("Data"), AGE], |o, now| {
            vec![name(o), text(o.str_at("type")), Json::Int(size(o, "data")), age(o, now)]
        }),
        "ServiceAccount" => (vec![NAME, AGE], |o, now| vec![name(o), age(o, now)]),
        "ConfigMap" => (vec![NAME, column("Data"), AGE], |o, now| {
            vec![name(o), Json::Int(size(o, "data") + size(o, "binaryData")), age(o, now)]
        }),
        "PersistentVolume" => (
            vec![
                NAME,
                column("Capacity"),
                column("Access Modes"),
                column("Reclaim Policy"),
                column("Status"),
                column("Claim"),
                column("StorageClass"),
                column("VolumeAttributesClass"),
                column("Reason"),
                AGE,
                wide("VolumeMode"),
            ],
            volume,
        ),
        "PersistentVolumeClaim" => (
            vec![
                NAME,
                column("Status"),
                column("Volume"),
                column("Capacity"),
                column("Access Modes"),
                column("StorageClass"),
                column("VolumeAttributesClass"),
                AGE,
                wide("VolumeMode"),
            ],
            claim,
        ),
        "ResourceQuota" => (vec![NAME, column("Request"), column("Limit"), AGE], quota),
        _ => return None,
    })
}

pub(super) fn name(o: &Json) -> Json {
    text(o.str_at("metadata.name"))
}

fn size(o: &Json, path: &str) -> i64 {
    o.at(path).and_then(Json::as_obj).map_or(0, |m| m.len() as i64)
}

fn strings(items: &[Json]) -> Vec<&str> {
    items.iter().filter_map(Json::as_str).collect()
}

fn service(o: &Json, now: i64) -> Vec<Json> {
    let external = strings(o.items_at("spec.externalIPs"));
    let kind = o.str_at("spec.type");
    let external_ip = match kind {
        "ClusterIP" | "NodePort" => none_if_empty(&external.join(",")),
        "LoadBalancer" => {
            let mut ips: Vec<&str> = o
                .items_at("status.loadBalancer.ingress")
                .iter()
                .map(|i| match i.str_at("ip") {
                    "" => i.str_at("hostname"),
                    ip => ip,
                })
                .filter(|s| !s.is_empty())
                .collect();
            ips.sort_unstable();
            ips.dedup();
            ips.extend(external);
            if ips.is_empty() { "<pending>".to_owned() } else { ips.join(",") }
        }
        "ExternalName" => o.str_at("spec.externalName").to_owned(),
        _ => "<unknown>".to_owned(),
    };
    let ports: Vec<String> = o
        .items_at("spec.ports")
        .iter()
        .map(|p| {
            let (port, protocol) = (int(p, "port"), p.str_at("protocol"));
            match int(p, "nodePort") {
                0 => format!("{port}/{protocol}"),
                n => format!("{port}:{n}/{protocol}"),
            }
        })
        .collect();
    let cluster_ip = o.items_at("spec.clusterIPs").first().and_then(Json::as_str).unwrap_or("<none>");
    vec![
        name(o),
        text(kind),
        text(cluster_ip),
        text(&external_ip),
        text(&none_if_empty(&ports.join(","))),
        age(o, now),
        text(&labels_text(o.at("spec.selector"))),
    ]
}

fn endpoints(o: &Json) -> String {
    const MAX_LISTED: usize = 3;
    let subsets = o.items_at("subsets");
    if subsets.is_empty() {
        return "<none>".to_owned();
    }
    let mut list = Vec::new();
    for s in subsets {
        let ips = s.items_at("addresses").iter().map(|a| a.str_at("ip"));
        let ports = s.items_at("ports");
        if ports.is_empty() {
            list.extend(ips.map(str::to_owned));
            continue;
        }
        for p in ports {
            let port = int(p, "port");
            for ip in ips.clone() {
                list.push(if ip.contains(':') { format!("[{ip}]:{port}") } else { format!("{ip}:{port}") });
            }
        }
    }
    let count = list.len();
    if count > MAX_LISTED {
        return format!("{} + {} more...", list[..MAX_LISTED].join(","), count - MAX_LISTED);
    }
    list.join(",")
}

fn node(o: &Json, now: i64) -> Vec<Json> {
    let mut status = Vec::new();
    let ready = o.items_at("status.conditions").iter().rfind(|c| c.str_at("type") == "Ready");
    match ready {
        Some(c) if c.str_at("status") == "True" => status.push("Ready"),
        Some(_) => status.push("NotReady"),
        None => status.push("Unknown"),
    }
    if o.bool_at("spec.unschedulable") == Some(true) {
        status.push("SchedulingDisabled");
    }
    let mut roles: Vec<String> = Vec::new();
    for (k, v) in o.at("metadata.labels").and_then(Json::as_obj).into_iter().flatten() {
        match k.strip_prefix("node-role.kubernetes.io/") {
            Some(r) if !r.is_empty() => roles.push(r.to_owned()),
            _ if k == "kubernetes.io/role" => roles.extend(v.as_str().map(str::to_owned)),
            _ => {}
        }
    }
    roles.sort();
    roles.dedup();
    let address = |kind: &str| {
        let found = o.items_at("status.addresses").iter().find(|a| a.str_at("type") == kind);
        found.map_or("<none>", |a| a.str_at("address")).to_owned()
    };
    let or_unknown = |path: &str| match o.str_at(path) {
        "" => "<unknown>".to_owned(),
        s => s.to_owned(),
    };
    let mut kernel = or_unknown("status.nodeInfo.kernelVersion");
    let arch = o.str_at("status.nodeInfo.architecture");
    if !arch.is_empty() {
        kernel = format!("{kernel} ({arch})");
    }
    vec![
        name(o),
        text(&status.join(",")),
        text(&none_if_empty(&roles.join(","))),
        age(o, now),
        text(o.str_at("status.nodeInfo.kubeletVersion")),
        text(&address("InternalIP")),
        text(&address("ExternalIP")),
        text(&or_unknown("status.nodeInfo.osImage")),
        text(&kernel),
        text(&or_unknown("status.nodeInfo.containerRuntimeVersion")),
    ]
}

fn event(o: &Json, now: i64) -> Vec<Json> {
    let or = |a: &str, b: &str| if a.is_empty() { b.to_owned() } else { a.to_owned() };
    let mut first = since(o.str_at("firstTimestamp"), now);
    if o.str_at("firstTimestamp").is_empty() {
        first = since(o.str_at("eventTime"), now);
    }
    let mut last = since(o.str_at("lastTimestamp"), now);
    if o.str_at("lastTimestamp").is_empty() {
        last = first.clone();
    }
    let mut count = int(o, "count");
    if o.get("series").is_some_and(|s| !s.is_null()) {
        last = since(o.str_at("series.lastObservedTime"), now);
        count = int(o, "series.count");
    } else if count == 0 {
        count = 1;
    }
    let kind = o.str_at("involvedObject.kind").to_lowercase();
    let target = match o.str_at("involvedObject.name") {
        "" => kind,
        n => format!("{kind}/{n}"),
    };
    let component = or(o.str_at("source.component"), o.str_at("reportingComponent"));
    let instance = or(o.str_at("source.host"), o.str_at("reportingInstance"));
    let source = if instance.is_empty() { component } else { format!("{component}, {instance}") };
    vec![
        last,
        text(o.str_at("type")),
        text(o.str_at("reason")),
        text(&target),
        text(o.str_at("involvedObject.fieldPath")),
        text(&source),
        text(o.str_at("message").trim()),
        first,
        Json::Int(count),
        name(o),
    ]
}

fn access_modes(items: &[Json]) -> String {
    let short = |m: &str| match m {
        "ReadWriteOnce" => "RWO",
        "ReadOnlyMany" => "ROX",
        "ReadWriteMany" => "RWX",
        "ReadWriteOncePod" => "RWOP",
        _ => "",
    };
    let have: Vec<&str> = items.iter().filter_map(Json::as_str).map(short).collect();
    let order = ["RWO", "ROX", "RWX", "RWOP"];
    order.into_iter().filter(|m| have.contains(m)).collect::<Vec<_>>().join(",")
}

fn class(o: &Json) -> Json {
    let annotated = o
        .at("metadata.annotations")
        .and_then(|a| a.get("volume.beta.kubernetes.io/storage-class"))
        .and_then(Json::as_str);
    text(annotated.unwrap_or_else(|| o.str_at("spec.storageClassName")))
}

fn unset(o: &Json, path: &str) -> Json {
    text(match o.str_at(path) {
        "" => "<unset>",
        s => s,
    })
}

fn phase(o: &Json) -> Json {
    let deleting = o.at("metadata.deletionTimestamp").is_some();
    text(if deleting { "Terminating" } else { o.str_at("status.phase") })
}

fn volume(o: &Json, now: i64) -> Vec<Json> {
    let claim = match o.at("spec.claimRef") {
        Some(c) if !c.is_null() => format!("{}/{}", c.str_at("namespace"), c.str_at("name")),
        _ => String::new(),
    };
    let size = match o.str_at("spec.capacity.storage") {
        "" => "0",
        s => s,
    };
    vec![
        name(o),
        text(size),
        text(&access_modes(o.items_at("spec.accessModes"))),
        text(o.str_at("spec.persistentVolumeReclaimPolicy")),
        phase(o),
        text(&claim),
        class(o),
        unset(o, "spec.volumeAttributesClassName"),
        text(o.str_at("status.reason")),
        age(o, now),
        unset(o, "spec.volumeMode"),
    ]
}

fn claim(o: &Json, now: i64) -> Vec<Json> {
    let bound = !o.str_at("spec.volumeName").is_empty();
    let capacity = match o.str_at("status.capacity.storage") {
        _ if !bound => "",
        "" => "0",
        s => s,
    };
    let modes = if bound { access_modes(o.items_at("status.accessModes")) } else { String::new() };
    vec![
        name(o),
        phase(o),
        text(o.str_at("spec.volumeName")),
        text(capacity),
        text(&modes),
        class(o),
        unset(o, "spec.volumeAttributesClassName"),
        age(o, now),
        unset(o, "spec.volumeMode"),
    ]
}

fn quota(o: &Json, now: i64) -> Vec<Json> {
    let (mut requests, mut limits) = (Vec::new(), Vec::new());
    let used = o.at("status.used").and_then(Json::as_obj);
    for (resource, hard) in o.at("status.hard").and_then(Json::as_obj).into_iter().flatten() {
        let used = used.and_then(|u| u.get(resource)).and_then(Json::as_str).unwrap_or("0");
        let cell = format!("{resource}: {used}/{}", hard.as_str().unwrap_or("0"));
        if resource.starts_with("limits.") { &mut limits } else { &mut requests }.push(cell);
    }
    vec![name(o), text(&requests.join(", ")), text(&limits.join(", ")), age(o, now)]
}

/// Returns the Containers, Images and Selector cells of wide output.
pub(super) fn wide_containers(o: &Json, containers: &str, selector: &str) -> [Json; 3] {
    let (names, images) = joined_containers(o.items_at(containers));
    [text(&names), text(&images), text(&selector_text(o.at(selector)))]
}
