//! `kubectl create ingress`.

use super::generator::{finish, flags, object, value};
use crate::{Call, ExitError, RunResult};
use apimachinery::json::Json;
use gocompat::pflag::Flag;

pub(crate) const INGRESS: &[Flag] =
    flags!(value("annotation"), value("class"), value("default-backend"), value("rule"));

/// `kubectl create ingress`
pub(crate) async fn ingress(call: &Call) -> RunResult {
    let name = call.name_argument()?;
    let (rules, backend) = (call.flags.all("rule"), call.flags.get("default-backend").unwrap_or(""));
    if backend.is_empty() && rules.is_empty() {
        return Err(ExitError::error(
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
            return Err(ExitError::error(format!(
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
            return Err(ExitError::error(format!(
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
            return Err(ExitError::error("default-backend should be in format servicename:serviceport"));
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
