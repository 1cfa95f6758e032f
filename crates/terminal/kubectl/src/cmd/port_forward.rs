//! `kubectl port-forward`.

use super::pod_target::{TIMEOUT, connection_error, named, pod, timeout};
use crate::{Call, ExitError, RunResult};
use gocompat::pflag::{Flag, FlagType};

pub(crate) const FORWARD: &[Flag] = &[TIMEOUT, ("address", ' ', FlagType::String)];

pub(crate) async fn port_forward(call: &Call) -> RunResult {
    let [of, _, ..] = call.flags.args.as_slice() else {
        return Err(call.usage("TYPE/NAME and list of ports are required for port-forward"));
    };
    let timeout = timeout(call, 60)?;
    let info = named(call, of).await?;
    if info.resource.kind == "Service" {
        let has = |n: i64| info.object.items_at("spec.ports").iter().any(|p| p.int_at("port") == Some(n));
        let requested = call.flags.args[1..].iter().filter_map(|p| p.rsplit(':').next()?.parse().ok());
        if let Some(n) = requested.into_iter().find(|n| !has(*n)) {
            return Err(ExitError::error(format!("Service {} does not have a service port {n}", info.name)));
        }
    }
    let p = pod(call, info, timeout).await?;
    let phase = p.str_at("status.phase");
    if phase != "Running" {
        return Err(ExitError::error(format!(
            "unable to forward port because pod is not running. Current status={phase}"
        )));
    }
    let ports = call.flags.args[1..].iter().filter(|_| !of.starts_with("svc/") && !of.starts_with("service"));
    for port in ports.map(|p| p.rsplit(':').next().unwrap_or_default()) {
        let mut named = p.items_at("spec.containers").iter().flat_map(|c| c.items_at("ports"));
        if port.parse::<u16>().is_err() && !named.any(|n| n.str_at("name") == port) {
            let name = p.str_at("metadata.name");
            return Err(ExitError::error(format!("Pod '{name}' does not have a named port '{port}'")));
        }
    }
    Err(connection_error(call, &p, "kubectl port-forward").await)
}
