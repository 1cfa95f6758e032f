//! Validates flag values as upstream does, including those that have no effect here.

use apimachinery::catalog;
use gocompat::strconv::parse_bool;

/// The feature gate names, taken from the released Go modules and checked against kube-apiserver.
const GATES: &str = include_str!("feature_gates.txt");

/// Validates `--feature-gates` entries such as `Name=true` or `kube:Name=false`.
pub(super) fn feature_gates(list: &[String]) -> Result<(), String> {
    for entry in list {
        let Some((name, value)) = entry.split_once('=') else {
            return Err(format!("missing bool value for {entry}"));
        };
        let (component, name) = name.split_once(':').unwrap_or(("kube", name));
        if component != "kube" {
            return Err(format!("component not registered: {component}"));
        }
        parse_bool(value).map_err(|e| format!("invalid value of {name}={value}, err: {e}"))?;
        if !GATES.lines().any(|gate| gate == name) {
            return Err(format!("unrecognized feature gate: {name}"));
        }
    }
    Ok(())
}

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
pub(super) fn authorization(modes: &[String]) -> Vec<String> {
    const KNOWN: [&str; 6] = ["AlwaysAllow", "AlwaysDeny", "ABAC", "Webhook", "RBAC", "Node"];
    let unknown = modes.iter().filter(|m| !KNOWN.contains(&m.as_str()));
    let mut errors: Vec<String> =
        unknown.map(|m| format!("authorization-mode {m:?} is not a valid mode")).collect();
    if modes.iter().any(|m| m == "ABAC") {
        errors.push("authorization-mode ABAC's authorization policy file not passed".to_owned());
    }
    if modes.iter().enumerate().any(|(i, m)| modes[..i].contains(m)) {
        let list: Vec<String> = modes.iter().map(|m| format!("{m:?}")).collect();
        errors.push(format!("authorization-mode [{}] has mode specified more than once", list.join(" ")));
    }
    errors
}
