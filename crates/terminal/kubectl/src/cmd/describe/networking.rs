//! Describes Ingresses, IngressClasses and NetworkPolicies.

use super::Describer;
use super::common::{joined, or, or_none, plain, selector_text};
use super::prefix_writer::{PrefixWriter, put};
use super::service::endpoints;
use crate::errors::KubectlError;
use apimachinery::json::Json;

/// Formats a backend and its endpoints: `web:80 (10.0.0.1:8080)`.
async fn backend(a: &Describer<'_>, namespace: &str, b: &Json) -> String {
    if let Some(r) = b.get("resource") {
        let group = r.get("apiGroup").map_or("<none>".into(), |g| plain(Some(g)));
        return format!("APIGroup: {group}, Kind: {}, Name: {}", r.str_at("kind"), r.str_at("name"));
    }
    let Some(s) = b.get("service") else { return String::new() };
    let name = s.str_at("name");
    let (number, port) = (s.int_at("port.number").unwrap_or(0), s.str_at("port.name"));
    let shown = format!("{name}:{}", if number != 0 { number.to_string() } else { port.to_owned() });
    let found = async {
        let slices = a.slices(namespace, name).await?;
        let service = a.get(&format!("/api/v1/namespaces/{namespace}/services/{name}"), None).await?;
        Ok::<_, KubectlError>((slices, service))
    };
    match found.await {
        Err(p) => format!("{shown} (<error: {}>)", p.message()),
        Ok((slices, service)) => {
            let fits = |p: &&Json| {
                number != 0 && p.int_at("port") == Some(number)
                    || !port.is_empty() && p.str_at("name") == port
            };
            let port =
                service.items_at("spec.ports").iter().rev().find(fits).map_or("", |p| p.str_at("name"));
            format!("{shown} ({})", endpoints(&slices, port))
        }
    }
}

pub(crate) async fn ingress(a: &Describer<'_>) -> Result<String, KubectlError> {
    let o = a.object().await?;
    let events = a.events(&o).await;
    let namespace = o.str_at("metadata.namespace");
    let mut w = PrefixWriter::default();
    w.row(0, "Name", o.str_at("metadata.name"));
    w.labels("Labels", o.at("metadata.labels"));
    w.row(0, "Namespace", namespace);
    let mut at: Vec<&str> = o
        .items_at("status.loadBalancer.ingress")
        .iter()
        .map(|i| or(i.str_at("ip"), i.str_at("hostname")))
        .collect();
    at.retain(|i| !i.is_empty());
    at.sort_unstable();
    at.dedup();
    w.row(0, "Address", at.join(","));
    w.row(0, "Ingress Class", o.at("spec.ingressClassName").map_or("<none>".into(), |c| plain(Some(c))));
    let default = match o.at("spec.defaultBackend") {
        Some(b) => backend(a, namespace, b).await,
        None => "<default>".into(),
    };
    w.row(0, "Default backend", &default);
    if !o.items_at("spec.tls").is_empty() {
        w.write(0, "TLS:\n");
    }
    for t in o.items_at("spec.tls") {
        match t.str_at("secretName") {
            "" => put!(w, 1, "SNI routes {}\n", joined(t, "hosts", ",")),
            s => put!(w, 1, "{s} terminates {}\n", joined(t, "hosts", ",")),
        }
    }
    w.write(0, "Rules:\n  Host\tPath\tBackends\n");
    w.write(1, "----\t----\t--------\n");
    let mut any = false;
    for r in o.items_at("spec.rules").iter().filter(|r| r.get("http").is_some()) {
        any = true;
        put!(w, 1, "{}\t\n", or(r.str_at("host"), "*"));
        for p in r.items_at("http.paths") {
            let to = backend(a, namespace, p.get("backend").unwrap_or(&Json::Null)).await;
            put!(w, 2, "\t{} \t{to}\n", p.str_at("path"));
        }
    }
    if !any {
        put!(w, 1, "*\t*\t{default}\n");
    }
    w.annotations("Annotations", o.at("metadata.annotations"));
    a.put_events(&mut w, events);
    Ok(w.finish())
}

pub(crate) async fn ingress_class(a: &Describer<'_>) -> Result<String, KubectlError> {
    let write = |w: &mut PrefixWriter, o: &Json| {
        w.row(0, "Name", o.str_at("metadata.name"));
        w.labels_and_annotations(o);
        w.row(0, "Controller", o.str_at("spec.controller"));
        if let Some(p) = o.at("spec.parameters") {
            w.write(0, "Parameters:\n");
            w.some(1, "APIGroup", p.get("apiGroup").map(|g| plain(Some(g))));
            w.row(1, "Kind", p.str_at("kind"));
            w.row(1, "Name", p.str_at("name"));
        }
    };
    a.simple(write).await
}

/// Field names and labels for NetworkPolicy ingress or egress.
struct Direction {
    rules: &'static str,
    peers: &'static str,
    title: &'static str,
    isolated: &'static str,
    anyone: &'static str,
}

const IN: Direction = Direction {
    rules: "spec.ingress",
    peers: "from",
    title: "From",
    isolated: "<none> (Selected pods are isolated for ingress connectivity)",
    anyone: "From: <any> (traffic not restricted by source)",
};
const OUT: Direction = Direction {
    rules: "spec.egress",
    peers: "to",
    title: "To",
    isolated: "<none> (Selected pods are isolated for egress connectivity)",
    anyone: "To: <any> (traffic not restricted by destination)",
};

fn way(w: &mut PrefixWriter, o: &Json, way: &Direction) {
    let rules = o.items_at(way.rules);
    if rules.is_empty() {
        put!(w, 2, "{}\n", way.isolated);
    }
    for (i, r) in rules.iter().enumerate() {
        if r.items_at("ports").is_empty() {
            w.write(2, "To Port: <any> (traffic allowed to all ports)\n");
        }
        for p in r.items_at("ports") {
            let (protocol, port) =
                (or(p.str_at("protocol"), "TCP"), p.get("port").map_or("<nil>".into(), |p| plain(Some(p))));
            match p.int_at("endPort") {
                None => put!(w, 2, "To Port: {port}/{protocol}\n"),
                Some(end) => put!(w, 2, "To Port Range: {port}-{end}/{protocol}\n"),
            }
        }
        if r.items_at(way.peers).is_empty() {
            put!(w, 2, "{}\n", way.anyone);
        }
        for p in r.items_at(way.peers) {
            put!(w, 2, "{}:\n", way.title);
            let (namespaces, pods) = (p.get("namespaceSelector"), p.get("podSelector"));
            for (title, s) in [("NamespaceSelector", namespaces), ("PodSelector", pods)] {
                if s.is_some() {
                    put!(w, 3, "{title}: {}\n", selector_text(s));
                }
            }
            if let Some(b) = p.get("ipBlock").filter(|_| namespaces.is_none() && pods.is_none()) {
                w.write(3, "IPBlock:\n");
                put!(w, 4, "CIDR: {}\n", b.str_at("cidr"));
                put!(w, 4, "Except: {}\n", joined(b, "except", ", "));
            }
        }
        if i + 1 != rules.len() {
            w.write(2, "----------\n");
        }
    }
}

pub(crate) async fn network_policy(a: &Describer<'_>) -> Result<String, KubectlError> {
    let o = a.object().await?;
    let mut w = PrefixWriter::default();
    w.name(&o);
    // Go's default time format: `2026-12-01 03:18:07 +0000 UTC`.
    let created = o.str_at("metadata.creationTimestamp").replace('T', " ").replace('Z', " +0000 UTC");
    w.row(0, "Created on", created);
    w.labels_and_annotations(&o);
    w.write(0, "Spec:\n");
    w.write(1, "PodSelector: ");
    match selector_text(o.at("spec.podSelector")).as_str() {
        "<none>" => w.write(2, "<none> (Allowing the specific traffic to all pods in this namespace)\n"),
        s => put!(w, 2, "{s}\n"),
    }
    let types = joined(&o, "spec.policyTypes", ", ");
    for (name, word, direction) in [("Ingress", "ingress", &IN), ("Egress", "egress", &OUT)] {
        if o.items_at("spec.policyTypes").iter().any(|t| t.as_str() == Some(name)) {
            put!(w, 1, "Allowing {word} traffic:\n");
            way(&mut w, &o, direction);
        } else {
            put!(w, 1, "Not affecting {word} traffic\n");
        }
    }
    put!(w, 1, "Policy Types: {}\n", or_none(&types));
    Ok(w.finish())
}
