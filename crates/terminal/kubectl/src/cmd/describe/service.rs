//! Descriptions of Services, their endpoints, and addresses.

use super::Describer;
use super::common::{int, joined, label_text, or, or_none, plain};
use super::core::conditions;
use super::prefix_writer::{PrefixWriter, put};
use crate::errors::KubectlError;
use apimachinery::json::Json;

const MAX_LISTED_ENDPOINTS: usize = 3;

impl Describer<'_> {
    pub(crate) async fn slices(&self, namespace: &str, service: &str) -> Result<Vec<Json>, KubectlError> {
        let query = [("labelSelector", format!("kubernetes.io/service-name={service}"))];
        self.list("discovery.k8s.io/v1/endpointslices", namespace, &query).await
    }
}

/// Formats the endpoints of a port: `10.0.0.1:80,10.0.0.2:80`.
pub(crate) fn endpoints(slices: &[Json], port: &str) -> String {
    let (mut list, mut more, mut count): (Vec<String>, bool, usize) = (Vec::new(), false, 0);
    for s in slices {
        let portless = [Json::Null];
        let ports = s.items_at("ports");
        for p in if ports.is_empty() { &portless } else { ports } {
            if !p.is_null() && p.str_at("name") != port {
                continue;
            }
            for e in s.items_at("endpoints") {
                more |= list.len() == MAX_LISTED_ENDPOINTS;
                if e.bool_at("conditions.ready") == Some(false) {
                    continue;
                }
                count += 1;
                if more {
                    continue;
                }
                let address = e.items_at("addresses").first().and_then(Json::as_str).unwrap_or_default();
                list.push(match p.int_at("port") {
                    None => address.to_owned(),
                    Some(p) if address.contains(':') => format!("[{address}]:{p}"),
                    Some(p) => format!("{address}:{p}"),
                });
            }
        }
    }
    let text = list.join(",");
    match (slices.is_empty(), more) {
        (true, _) => "<none>".into(),
        (_, true) => format!("{text} + {} more...", count.saturating_sub(MAX_LISTED_ENDPOINTS)),
        _ => text,
    }
}

pub(crate) async fn service(a: &Describer<'_>) -> Result<String, KubectlError> {
    let o = a.object().await?;
    let slices =
        a.slices(o.str_at("metadata.namespace"), o.str_at("metadata.name")).await.unwrap_or_default();
    let events = a.events(&o).await;
    let some = |path: &str| Some(o.str_at(path)).filter(|s| !s.is_empty());
    let list = |path: &str| Some(joined(&o, path, ",")).filter(|s| !s.is_empty());
    let mut w = PrefixWriter::default();
    w.head(&o);
    w.row(0, "Selector", label_text(o.at("spec.selector")));
    w.row(0, "Type", o.str_at("spec.type"));
    w.some(0, "IP Family Policy", some("spec.ipFamilyPolicy"));
    w.row(0, "IP Families", or_none(&joined(&o, "spec.ipFamilies", ",")));
    w.row(0, "IP", o.str_at("spec.clusterIP"));
    w.row(0, "IPs", or_none(&joined(&o, "spec.clusterIPs", ",")));
    w.some(0, "External IPs", list("spec.externalIPs"));
    w.some(0, "Desired LoadBalancer IP", some("spec.loadBalancerIP"));
    w.some(0, "External Name", some("spec.externalName"));
    let ingress = |i: &Json| match (i.str_at("ip"), i.str_at("ipMode")) {
        ("", _) => i.str_at("hostname").to_owned(),
        (ip, "") => ip.to_owned(),
        (ip, mode) => format!("{ip} ({mode})"),
    };
    let ingress: Vec<String> = o.items_at("status.loadBalancer.ingress").iter().map(ingress).collect();
    w.some(0, "LoadBalancer Ingress", (!ingress.is_empty()).then(|| ingress.join(", ")));
    for p in o.items_at("spec.ports") {
        let (name, protocol) = (or(p.str_at("name"), "<unset>"), p.str_at("protocol"));
        w.row(0, "Port", format!("{name}\t{}/{protocol}", int(p, "port")));
        w.row(0, "TargetPort", format!("{}/{protocol}", plain(p.get("targetPort"))));
        w.some(0, "AppProtocol", p.get("appProtocol").map(|a| plain(Some(a))));
        let node = p.int_at("nodePort").filter(|n| *n != 0);
        w.some(0, "NodePort", node.map(|n| format!("{name}\t{n}/{protocol}")));
        w.row(0, "Endpoints", endpoints(&slices, p.str_at("name")));
    }
    w.row(0, "Session Affinity", o.str_at("spec.sessionAffinity"));
    w.some(0, "External Traffic Policy", some("spec.externalTrafficPolicy"));
    w.some(0, "Internal Traffic Policy", some("spec.internalTrafficPolicy"));
    w.some(0, "HealthCheck NodePort", o.int_at("spec.healthCheckNodePort").filter(|p| *p != 0));
    w.some(0, "LoadBalancer Source Ranges", list("spec.loadBalancerSourceRanges"));
    w.some(0, "Traffic Distribution", some("spec.trafficDistribution"));
    a.put_events(&mut w, events);
    Ok(w.finish())
}

pub(crate) async fn endpoints_object(a: &Describer<'_>) -> Result<String, KubectlError> {
    let write = |w: &mut PrefixWriter, o: &Json| {
        w.head(o);
        w.write(0, "Subsets:\n");
        for s in o.items_at("subsets") {
            for (title, field) in [("Addresses", "addresses"), ("NotReadyAddresses", "notReadyAddresses")] {
                let all: Vec<&str> = s.items_at(field).iter().map(|a| a.str_at("ip")).collect();
                w.row(1, title, or_none(&all.join(",")));
            }
            if !s.items_at("ports").is_empty() {
                w.write(1, "Ports:\n");
                w.write(2, "Name\tPort\tProtocol\n");
                w.write(2, "----\t----\t--------\n");
            }
            for p in s.items_at("ports") {
                put!(
                    w,
                    2,
                    "{}\t{}\t{}\n",
                    or(p.str_at("name"), "<unset>"),
                    int(p, "port"),
                    p.str_at("protocol")
                );
            }
            w.write(0, "\n");
        }
    };
    a.simple(write).await
}

pub(crate) async fn endpoint_slice(a: &Describer<'_>) -> Result<String, KubectlError> {
    let write = |w: &mut PrefixWriter, o: &Json| {
        let unset = |v: Option<&Json>| v.map_or("<unset>".to_owned(), |v| plain(Some(v)));
        w.head(o);
        w.row(0, "AddressType", o.str_at("addressType"));
        if o.items_at("ports").is_empty() {
            w.write(0, "Ports: <unset>\n");
        } else {
            w.write(0, "Ports:\n");
            w.write(1, "Name\tPort\tProtocol\n");
            w.write(1, "----\t----\t--------\n");
        }
        for p in o.items_at("ports") {
            let (name, port) = (or(p.str_at("name"), "<unset>"), unset(p.get("port")));
            put!(w, 1, "{name}\t{port}\t{}\n", p.str_at("protocol"));
        }
        w.write(0, if o.items_at("endpoints").is_empty() { "Endpoints: <none>\n" } else { "Endpoints:\n" });
        for e in o.items_at("endpoints") {
            w.row(1, "- Addresses", or_none(&joined(e, "addresses", ", ")));
            w.write(2, "Conditions:\n");
            w.row(3, "Ready", unset(e.at("conditions.ready")));
            w.row(2, "Hostname", unset(e.get("hostname")));
            let target = e.get("targetRef").map(|t| format!("{}/{}", t.str_at("kind"), t.str_at("name")));
            w.some(2, "TargetRef", target);
            w.row(2, "NodeName", unset(e.get("nodeName")));
            w.row(2, "Zone", unset(e.get("zone")));
        }
    };
    a.simple(write).await
}

pub(crate) async fn service_cidr(a: &Describer<'_>) -> Result<String, KubectlError> {
    let write = |w: &mut PrefixWriter, o: &Json| {
        w.row(0, "Name", o.str_at("metadata.name"));
        w.labels_and_annotations(o);
        w.row(0, "CIDRs", joined(o, "spec.cidrs", ", "));
        if !o.items_at("status.conditions").is_empty() {
            w.write(0, "Status:\n");
        }
        conditions(w, o);
    };
    a.simple(write).await
}

pub(crate) async fn ip_address(a: &Describer<'_>) -> Result<String, KubectlError> {
    let write = |w: &mut PrefixWriter, o: &Json| {
        w.row(0, "Name", o.str_at("metadata.name"));
        w.labels_and_annotations(o);
        if let Some(p) = o.at("spec.parentRef") {
            w.write(0, "Parent Reference:\n");
            for title in ["Group", "Resource", "Namespace", "Name"] {
                w.row(1, title, p.str_at(&title.to_lowercase()));
            }
        }
    };
    a.simple(write).await
}
