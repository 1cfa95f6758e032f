//! Finds the settings on a command line that the simulation does not honour.

use super::feature_gates::GateSettings;
use super::parse::Raw;
use super::{Flags, table};
use crate::admission::plugins;
use std::fmt;
use std::net::Ipv4Addr;

/// A flag value that changes what upstream does, but has no effect here. For a flag that takes a list, it
/// is one item, such as `feature-gates` and `APIServerIdentity=false`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UnmodelledSetting {
    /// The name of the flag, without dashes.
    pub flag: String,
    /// The value as it was given.
    pub value: String,
}

impl fmt::Display for UnmodelledSetting {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        write!(f, "--{}={}", self.flag, self.value)
    }
}

/// Returns the unmodelled settings: first whole flags, then single values of other flags.
///
/// # Errors
/// Fails if a value does not have its flag's type.
pub(super) fn find(raw: &Raw, flags: &Flags, gates: &GateSettings) -> Result<Vec<UnmodelledSetting>, String> {
    let mut found = Vec::new();
    let mut add = |flag: &str, value: &str| {
        found.push(UnmodelledSetting { flag: flag.to_owned(), value: value.to_owned() });
    };
    for (flag, value) in raw.non_default()? {
        if flag != "enable-admission-plugins" && !table::is_supported(&format!("--{flag}")) {
            add(flag, &value);
        }
    }
    for plugin in flags.enable_admission_plugins.iter().filter(|name| !plugins::is_default(name)) {
        add("enable-admission-plugins", plugin);
    }
    for mode in flags.authorization_mode.iter().filter(|mode| ["ABAC", "Webhook"].contains(&mode.as_str())) {
        add("authorization-mode", mode);
    }
    if !flags.allow_privileged {
        add("allow-privileged", "false");
    }
    let range = &flags.service_cluster_ip_range;
    if range.rsplit_once('/').is_none_or(|(address, _)| address.parse::<Ipv4Addr>().is_err()) {
        add("service-cluster-ip-range", range);
    }
    for (gate, enabled) in gates.unmodelled() {
        add("feature-gates", &format!("{gate}={enabled}"));
    }
    Ok(found)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn unmodelled(args: &str) -> Vec<String> {
        let all = format!("--etcd-servers=a:1 --allow-privileged {args}");
        let args: Vec<String> = all.split_whitespace().map(str::to_owned).collect();
        Flags::parse(&args).unwrap().not_modelled.iter().map(ToString::to_string).collect()
    }

    #[test]
    fn defaults_and_supported_settings_are_not_reported() {
        for args in [
            "--watch-cache=false --tls-cert-file=/x --profiling=false",
            "--max-requests-inflight=400 --enable-priority-and-fairness=1 --livez-grace-period=0",
            "--authentication-token-webhook-cache-ttl=120s --audit-log-path= --endpoint-reconciler-type=lease",
            "--max-requests-inflight=1 --max-requests-inflight=400",
            "--enable-admission-plugins=ResourceQuota",
            "--feature-gates=WatchList=false,APIServerIdentity=true,HostnameOverride=true,AllAlpha=false",
        ] {
            assert_eq!(unmodelled(args), [""; 0], "{args}");
        }
    }

    #[test]
    fn other_values_are_reported() {
        for setting in [
            "--max-requests-inflight=1",
            "--delete-collection-workers=4",
            "--enable-priority-and-fairness=false",
            "--etcd-servers-overrides=/events#http://127.0.0.1:4002",
            "--runtime-config=batch/v1=false",
            "--enable-admission-plugins=NodeRestriction",
            "--allow-privileged=false",
            "--service-cluster-ip-range=10.96.0.0/12,fd00::/108",
            "--feature-gates=DetectCacheInconsistency=false",
            "--feature-gates=AllBeta=false",
        ] {
            assert_eq!(unmodelled(setting), [setting]);
        }
    }
}
