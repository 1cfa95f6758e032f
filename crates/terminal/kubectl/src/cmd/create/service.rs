//! `kubectl create` of services and ingresses.

use super::super::errors::Problem;
use super::super::flags::{Spec, Takes};
use super::super::{Call, Done, Fail};
use super::{CREATE, finish, flags, object, value};
use apimachinery::json::{Json, go_quote};

pub(crate) const CLUSTERIP: &[Spec] = flags!(value("clusterip"), value("tcp"));
pub(crate) const NODEPORT: &[Spec] = flags!(("node-port", ' ', Takes::Int), value("tcp"));
pub(crate) const LOADBALANCER: &[Spec] = flags!(value("tcp"));
pub(crate) const EXTERNALNAME: &[Spec] = flags!(value("external-name"), value("tcp"));
pub(crate) const INGRESS: &[Spec] =
    flags!(value("annotation"), value("class"), value("default-backend"), value("rule"));

/// `kubectl create service clusterip`
pub(crate) async fn clusterip(call: &Call) -> Done {
    service(call, "ClusterIP").await
}

/// `kubectl create service nodeport`
pub(crate) async fn nodeport(call: &Call) -> Done {
    service(call, "NodePort").await
}

/// `kubectl create service loadbalancer`
pub(crate) async fn loadbalancer(call: &Call) -> Done {
    service(call, "LoadBalancer").await
}

/// `kubectl create service externalname`
pub(crate) async fn externalname(call: &Call) -> Done {
    call.required(&["external-name"])?;
    service(call, "ExternalName").await
}

async fn service(call: &Call, ty: &str) -> Done {
    let name = call.name_argument()?;
    let ip = call.flags.get("clusterip").unwrap_or("");
    let tcp = call.comma_list("tcp");
    if ip != "None" && tcp.is_empty() && ty != "ExternalName" {
        return Err(Fail::error("at least one tcp port specifier must be provided"));
    }
    let external = call.flags.get("external-name").unwrap_or("");
    if ty == "ExternalName" && !apimachinery::meta::is_dns1123_subdomain(external).is_empty() {
        return Err(Fail::error(format!("invalid service external name {external}")));
    }
    let mut ports = Vec::new();
    for t in &tcp {
        let (port, target) = parse_ports(t)?;
        let mut p = Json::obj();
        p.set_at("name", t.replace(':', "-"));
        p.set_at("port", port);
        p.set_at("protocol", "TCP");
        p.set_at("targetPort", target);
        if let Some(n) = call.flags.int("node-port").filter(|n| *n != 0) {
            p.set_at("nodePort", n);
        }
        ports.push(p);
    }
    let labels = || Json::from_iter([("app", Json::from(name))]);
    let mut o = object("v1", "Service", name);
    o.set_at("metadata.labels", labels());
    o.set_at("spec.selector", labels());
    o.set_at("spec.type", ty);
    if !ports.is_empty() {
        o.set_at("spec.ports", ports);
    }
    if !external.is_empty() {
        o.set_at("spec.externalName", external);
    }
    if !ip.is_empty() {
        o.set_at("spec.clusterIP", ip);
    }
    o.set_at("status.loadBalancer", Json::obj());
    finish(call, o, &format!("failed to create {ty} service: ")).await
}

/// `80`, `80:8080`, `80:http`
fn parse_ports(text: &str) -> Result<(i64, Json), Problem> {
    let mut parts = text.split(':');
    let number = |t: &str| {
        let n: Result<u64, _> = t.parse();
        let n = n.ok().filter(|n| *n <= u64::from(u32::MAX) || *n > 0).ok_or_else(|| {
            Problem::text(format!("strconv.ParseUint: parsing {}: invalid syntax", go_quote(t)))
        })?;
        i64::try_from(n).ok().filter(|n| i32::try_from(*n).is_ok()).ok_or_else(|| {
            Problem::text(format!("strconv.ParseUint: parsing {}: value out of range", go_quote(t)))
        })
    };
    let port = number(parts.next().unwrap_or_default())?;
    let Some(target) = parts.next() else {
        let errors = apimachinery::meta::is_valid_port_num(port);
        if !errors.is_empty() {
            return Err(Problem::text(errors.join(",")));
        }
        return Ok((port, port.into()));
    };
    match target.parse::<i64>() {
        Ok(n) => {
            let errors = apimachinery::meta::is_valid_port_num(n);
            if errors.is_empty() { Ok((port, n.into())) } else { Err(Problem::text(errors.join(","))) }
        }
        Err(_) => {
            let errors = apimachinery::meta::is_valid_port_name(target);
            if errors.is_empty() { Ok((port, target.into())) } else { Err(Problem::text(errors.join(","))) }
        }
    }
}

/// `kubectl create ingress`
pub(crate) async fn ingress(call: &Call) -> Done {
    let name = call.name_argument()?;
    let (rules, backend) = (call.flags.all("rule"), call.flags.get("default-backend").unwrap_or(""));
    if backend.is_empty() && rules.is_empty() {
        return Err(Fail::error(
            "not enough information provided: every ingress has to either specify a default-backend (which catches all \
             traffic) or a list of rules (which catch specific paths)",
        ));
    }
    let mut o = object("networking.k8s.io/v1", "Ingress", name);
    if let Some(c) = call.flags.get("class").filter(|c| !c.is_empty()) {
        o.set_at("spec.ingressClassName", c);
    }
    let (mut hosts, mut tls): (Vec<Json>, Vec<Json>) = (Vec::new(), Vec::new());
    for rule in rules {
        let Some((host, path, service, secret)) = parse_rule(rule) else {
            return Err(Fail::error(format!(
                "rule {rule} is invalid and should be in format host/path=svcname:svcport[,tls[=secret]]"
            )));
        };
        let (path, kind) = match format!("/{path}").strip_suffix('*') {
            Some(p) => (p.to_owned(), "Prefix"),
            None => (format!("/{path}"), "Exact"),
        };
        let mut p = Json::obj();
        p.set_at("path", path);
        p.set_at("pathType", kind);
        p.set_at("backend", service_backend(service));
        match hosts.iter_mut().find(|h| h.str_at("host") == host) {
            Some(h) => {
                if let Some(paths) = h.at_mut("http.paths").and_then(Json::as_arr_mut) {
                    paths.push(p);
                }
            }
            None => {
                let mut h = Json::obj();
                if !host.is_empty() {
                    h.set_at("host", host);
                }
                h.set_at("http.paths", vec![p]);
                hosts.push(h);
            }
        }
        if let Some(secret) = secret {
            add_tls(&mut tls, host, secret);
        }
    }
    for a in call.flags.all("annotation") {
        let Some((k, v)) = a.split_once('=') else {
            return Err(Fail::error(format!(
                "annotation {a} is invalid and should be in format key=[value]"
            )));
        };
        let mut all = o.at("metadata.annotations").cloned().unwrap_or_else(Json::obj);
        if let Some(m) = all.as_obj_mut() {
            m.insert(k.to_owned(), v.into());
        }
        o.set_at("metadata.annotations", all);
    }
    if !backend.is_empty() {
        if backend.split(':').count() != 2 {
            return Err(Fail::error("default-backend should be in format servicename:serviceport"));
        }
        o.set_at("spec.defaultBackend", service_backend(backend));
    }
    for (field, list) in [("spec.rules", hosts), ("spec.tls", tls)] {
        if !list.is_empty() {
            o.set_at(field, list);
        }
    }
    o.set_at("status.loadBalancer", Json::obj());
    finish(call, o, "failed to create ingress: ").await
}

/// `host/path=service:port[,tls[=secret]]`
fn parse_rule(rule: &str) -> Option<(&str, &str, &str, Option<&str>)> {
    let (head, tls) = rule.split_once(',').map_or((rule, None), |(h, t)| (h, Some(t)));
    let (host, rest) = head.split_once('/')?;
    let (path, service) = rest.split_once('=')?;
    let (name, port) = service.split_once(':')?;
    let word = |s: &str| !s.is_empty() && s.bytes().all(|c| c.is_ascii_alphanumeric() || b"-_.".contains(&c));
    let secret = match tls {
        None => None,
        Some("tls") => Some(""),
        Some(t) => Some(t.strip_prefix("tls=")?),
    };
    let host_ok = host.is_empty() || host == "*" || word(host.trim_start_matches("*."));
    (word(name) && word(port) && host_ok).then_some((host, path, service, secret))
}

fn add_tls(tls: &mut Vec<Json>, host: &str, secret: &str) {
    let here = |t: &Json| t.items_at("hosts").iter().any(|h| h.as_str() == Some(host));
    if tls.iter().any(here) {
        return;
    }
    if let Some(t) = tls.iter_mut().find(|t| t.str_at("secretName") == secret) {
        let mut hosts = t.items_at("hosts").to_vec();
        hosts.push(host.into());
        t.set_at("hosts", hosts);
        return;
    }
    let mut t = Json::obj();
    if !host.is_empty() {
        t.set_at("hosts", vec![Json::from(host)]);
    }
    if !secret.is_empty() {
        t.set_at("secretName", secret);
    }
    if t.as_obj().is_some_and(|m| !m.is_empty()) {
        tls.push(t);
    }
}

fn service_backend(text: &str) -> Json {
    let (name, port) = text.split_once(':').unwrap_or((text, ""));
    let mut b = Json::obj();
    b.set_at("service.name", name);
    match port.parse::<i32>() {
        Ok(n) => b.set_at("service.port.number", n),
        Err(_) => b.set_at("service.port.name", port),
    };
    b
}
