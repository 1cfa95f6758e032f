//! `kubectl create service`.

use super::generator::{finish, flags, object, value};
use crate::errors::KubectlError;
use crate::{Call, ExitError, RunResult};
use apimachinery::json::Json;
use gocompat::pflag::{Flag, FlagType};
use gocompat::strconv::quote;

pub(crate) const CLUSTERIP: &[Flag] = flags!(value("clusterip"), value("tcp"));
pub(crate) const NODEPORT: &[Flag] = flags!(("node-port", ' ', FlagType::Int), value("tcp"));
pub(crate) const LOADBALANCER: &[Flag] = flags!(value("tcp"));
pub(crate) const EXTERNALNAME: &[Flag] = flags!(value("external-name"), value("tcp"));

/// `kubectl create service clusterip`
pub(crate) async fn clusterip(call: &Call) -> RunResult {
    service(call, "ClusterIP").await
}

/// `kubectl create service nodeport`
pub(crate) async fn nodeport(call: &Call) -> RunResult {
    service(call, "NodePort").await
}

/// `kubectl create service loadbalancer`
pub(crate) async fn loadbalancer(call: &Call) -> RunResult {
    service(call, "LoadBalancer").await
}

/// `kubectl create service externalname`
pub(crate) async fn externalname(call: &Call) -> RunResult {
    call.required(&["external-name"])?;
    service(call, "ExternalName").await
}

pub(super) async fn service(call: &Call, ty: &str) -> RunResult {
    let name = call.name_argument()?;
    let ip = call.flags.get("clusterip").unwrap_or("");
    let tcp = call.comma_list("tcp");
    if ip != "None" && tcp.is_empty() && ty != "ExternalName" {
        return Err(ExitError::error("at least one tcp port specifier must be provided"));
    }
    let external = call.flags.get("external-name").unwrap_or("");
    if ty == "ExternalName" && !apimachinery::meta::is_dns1123_subdomain(external).is_empty() {
        return Err(ExitError::error(format!("invalid service external name {external}")));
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
fn parse_ports(text: &str) -> Result<(i64, Json), KubectlError> {
    let mut parts = text.split(':');
    let number = |t: &str| {
        let n = gocompat::strconv::parse_uint(t, 10).map_err(KubectlError::text)?;
        i64::try_from(n).ok().filter(|n| i32::try_from(*n).is_ok()).ok_or_else(|| {
            KubectlError::text(format!("strconv.ParseUint: parsing {}: value out of range", quote(t)))
        })
    };
    let port = number(parts.next().unwrap_or_default())?;
    let Some(target) = parts.next() else {
        let errors = apimachinery::meta::is_valid_port_num(port);
        if !errors.is_empty() {
            return Err(KubectlError::text(errors.join(",")));
        }
        return Ok((port, port.into()));
    };
    match target.parse::<i64>() {
        Ok(n) => {
            let errors = apimachinery::meta::is_valid_port_num(n);
            if errors.is_empty() { Ok((port, n.into())) } else { Err(KubectlError::text(errors.join(","))) }
        }
        Err(_) => {
            let errors = apimachinery::meta::is_valid_port_name(target);
            if errors.is_empty() {
                Ok((port, target.into()))
            } else {
                Err(KubectlError::text(errors.join(",")))
            }
        }
    }
}
