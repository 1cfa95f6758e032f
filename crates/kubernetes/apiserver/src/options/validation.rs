//! Validates flag values as upstream does, including those that have no effect here.

use super::parse::Raw;
use apimachinery::catalog;
use gocompat::strconv::parse_bool;
use std::net::IpAddr;

/// Validates `--runtime-config` entries such as `api/all=false` or `batch/v1/jobs=false`.
pub(super) fn runtime_config(list: &[String]) -> Result<(), String> {
    // Upstream reports an arbitrary one of several errors; report the last.
    for entry in list.iter().rev() {
        let (key, value) = entry.split_once('=').unwrap_or((entry, "true"));
        let mut parts = key.split('/');
        let (group, version) = (parts.next().unwrap_or_default(), parts.next());
        let Some(version) = version else { return Err(format!("runtime-config invalid key {key}")) };
        if group == "api" && ["all", "ga", "beta", "alpha"].contains(&version) {
            parse_bool(value).map_err(|_| format!("invalid value {key}={value}"))?;
            continue;
        }
        let mut served = catalog::all().iter().filter(|r| !r.group.is_empty() && r.group == group).peekable();
        if served.peek().is_none() {
            return Err(format!("unknown api groups {key}"));
        }
        if !served.any(|r| r.version == version) {
            return Err(format!("group version {group}/{version} that has not been registered"));
        }
        parse_bool(value).map_err(|e| format!("invalid value of {key}: {value}, err: {e}"))?;
    }
    Ok(())
}

/// Returns the errors in `--authorization-mode`.
pub(super) fn authorization(modes: &[String], raw: &Raw) -> Vec<String> {
    const KNOWN: [&str; 6] = ["AlwaysAllow", "AlwaysDeny", "ABAC", "Webhook", "RBAC", "Node"];
    let unknown = modes.iter().filter(|m| !KNOWN.contains(&m.as_str()));
    let mut errors: Vec<String> =
        unknown.map(|m| format!("authorization-mode {m:?} is not a valid mode")).collect();
    if modes.iter().any(|m| m == "ABAC") && !raw.given("authorization-policy-file") {
        errors.push("authorization-mode ABAC's authorization policy file not passed".to_owned());
    }
    if modes.iter().any(|m| m == "Webhook") && !raw.given("authorization-webhook-config-file") {
        errors.push("authorization-mode Webhook's authorization config file not passed".to_owned());
    }
    if modes.iter().enumerate().any(|(i, m)| modes[..i].contains(m)) {
        let list: Vec<String> = modes.iter().map(|m| format!("{m:?}")).collect();
        errors.push(format!("authorization-mode [{}] has mode specified more than once", list.join(" ")));
    }
    errors
}

/// Validates `--service-cluster-ip-range`, which has one or two CIDRs.
pub(super) fn service_cluster_ip_range(ranges: &str) -> Result<(), String> {
    let is_cidr = |text: &str| {
        let (address, bits) = text.split_once('/')?;
        let max = if address.parse::<IpAddr>().ok()?.is_ipv4() { 32 } else { 128 };
        bits.parse::<u8>().ok().filter(|bits| *bits <= max)
    };
    match ranges.split(',').take(2).position(|range| is_cidr(range).is_none()) {
        Some(i) => Err(format!("service-cluster-ip-range[{i}] is not a valid cidr")),
        None => Ok(()),
    }
}
