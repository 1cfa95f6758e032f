//! `--feature-gates` (`k8s.io/component-base/featuregate`).

use super::table::{self, rows};
use collect::CollectTree;
use gocompat::strconv::parse_bool;
use std::collections::BTreeMap;

/// Upstream's gates: name, stage, default, whether it is locked, and the gates that it depends on.
pub(super) const GATES: &str = include_str!("../../data/feature_gates.tsv");

/// The gates that set all gates of a stage, except those that are given by name.
const STAGE_GATES: [(&str, &str); 2] = [("AllAlpha", "ALPHA"), ("AllBeta", "BETA")];

/// The feature gates that are implemented.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FeatureGates {
    /// `KMSv1`: allows `kms` providers with `apiVersion: v1`.
    pub kms_v1: bool,
    /// `CBORServingAndStorage`: stores custom resources as CBOR. Serving CBOR is not modelled.
    pub cbor_storage: bool,
    /// `AllowUnsafeMalformedObjectDeletion`: reports unreadable values as corrupt objects, and allows deleting them.
    pub unsafe_malformed_object_deletion: bool,
    /// `EtcdRangeStream`: lists from etcd use RangeStream.
    pub etcd_range_stream: bool,
    /// `ListFromCacheSnapshot`: the watch cache serves lists at an exact revision and continuations.
    pub list_from_cache_snapshot: bool,
    /// `WatchList`: watches accept `sendInitialEvents`.
    pub watch_list: bool,
}

impl FeatureGates {
    pub(super) fn new(settings: &GateSettings) -> FeatureGates {
        FeatureGates {
            kms_v1: settings.enabled("KMSv1"),
            cbor_storage: settings.enabled("CBORServingAndStorage"),
            unsafe_malformed_object_deletion: settings.enabled("AllowUnsafeMalformedObjectDeletion"),
            etcd_range_stream: settings.enabled("EtcdRangeStream"),
            list_from_cache_snapshot: settings.enabled("ListFromCacheSnapshot"),
            watch_list: settings.enabled("WatchList"),
        }
    }
}

impl Default for FeatureGates {
    fn default() -> FeatureGates {
        FeatureGates::new(&GateSettings::default())
    }
}

/// A row of [`GATES`].
struct Gate {
    name: &'static str,
    stage: &'static str,
    default: bool,
    locked: bool,
    /// Names separated by spaces.
    dependencies: &'static str,
}

fn gates() -> impl Iterator<Item = Gate> {
    rows(GATES).map(|[name, stage, default, locked, dependencies]| Gate {
        name,
        stage,
        default: default == "true",
        locked: locked == "true",
        dependencies,
    })
}

/// The gates that were given on the command line.
#[derive(Debug, Default)]
pub(super) struct GateSettings(BTreeMap<&'static str, bool>);

impl GateSettings {
    /// Parses entries such as `Name=true` or `kube:Name=false`. The last entry for a gate wins.
    ///
    /// # Errors
    /// Upstream's message for a malformed entry, an unknown or locked gate, or a disabled dependency.
    pub fn parse(entries: &[String]) -> Result<GateSettings, String> {
        let mut settings = GateSettings::default();
        let prefixed = entries.iter().filter(|entry| entry.starts_with("kube:")).count();
        if prefixed > 0 && entries.iter().any(|entry| !entry.contains(':')) {
            let text = "set kube feature gates with default empty prefix or kube: prefix consistently, do not mix use";
            return Err(text.to_owned());
        }
        for entry in entries {
            let (component, entry) = entry.split_once(':').unwrap_or(("kube", entry));
            if component != "kube" {
                return Err(format!("component not registered: {component}"));
            }
            let (name, value) =
                entry.split_once('=').ok_or_else(|| format!("missing bool value for {entry}"))?;
            let enabled =
                parse_bool(value).map_err(|e| format!("invalid value of {name}={value}, err: {e}"))?;
            let gate = gates().find(|gate| gate.name == name);
            settings
                .0
                .insert(gate.ok_or_else(|| format!("unrecognized feature gate: {name}"))?.name, enabled);
        }
        if !entries.is_empty() {
            super::aggregate(settings.lock_errors())?;
            super::aggregate(settings.dependency_errors())?;
        }
        Ok(settings)
    }

    fn lock_errors(&self) -> Vec<String> {
        let changed = gates().filter(|gate| gate.locked && self.0.get(gate.name) == Some(&!gate.default));
        let message = |Gate { name, default, .. }| {
            format!("cannot set feature gate {name} to {}, feature is locked to {default}", !default)
        };
        changed.map(message).collect()
    }

    fn dependency_errors(&self) -> Vec<String> {
        let check = |gate: Gate| {
            let disabled: Vec<&str> =
                gate.dependencies.split_whitespace().filter(|d| !self.enabled(d)).collect();
            (!disabled.is_empty()).then(|| {
                let disabled = disabled.join(" ");
                format!("{} is enabled, but depends on features that are disabled: [{disabled}]", gate.name)
            })
        };
        gates().filter(|gate| self.value(gate)).filter_map(check).collect()
    }

    /// Returns the entry that sets a gate: its own, or else `AllAlpha` or `AllBeta`.
    fn entry(&self, gate: &Gate) -> Option<(&'static str, bool)> {
        let for_stage = STAGE_GATES.iter().filter(|(_, stage)| *stage == gate.stage).map(|(name, _)| *name);
        std::iter::once(gate.name).chain(for_stage).find_map(|name| Some((name, *self.0.get(name)?)))
    }

    fn value(&self, gate: &Gate) -> bool {
        self.entry(gate).map_or(gate.default, |(_, enabled)| enabled)
    }

    fn enabled(&self, name: &str) -> bool {
        gates().find(|gate| gate.name == name).is_some_and(|gate| self.value(&gate))
    }

    /// Returns the entries that change a gate that is not modelled.
    pub fn unmodelled(&self) -> BTreeMap<&'static str, bool> {
        let changed =
            gates().filter(|gate| self.value(gate) != gate.default && !table::is_supported(gate.name));
        let features = changed.filter(|gate| STAGE_GATES.iter().all(|(name, _)| *name != gate.name));
        features.filter_map(|gate| self.entry(&gate)).collect_tree()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parse(entries: &str) -> Result<GateSettings, String> {
        GateSettings::parse(&entries.split(',').map(str::to_owned).collect::<Vec<_>>())
    }

    #[test]
    fn a_named_gate_overrides_its_stage_in_any_order() {
        for entries in ["AllBeta=false,WatchList=true", "kube:WatchList=true,kube:AllBeta=false"] {
            let gates = FeatureGates::new(&parse(entries).unwrap());
            assert!(gates.watch_list && !gates.list_from_cache_snapshot);
        }
        let settings = parse("AllAlpha=true,GenericWorkload=true").unwrap();
        assert!(settings.enabled("CBORServingAndStorage"));
        assert!(!settings.enabled("KMSv1"), "a deprecated gate belongs to neither stage");
    }

    #[test]
    fn error_messages() {
        for (entries, text) in [
            ("Foo=true,AllAlpha=false", "unrecognized feature gate: Foo"),
            ("foo:Bar=true", "component not registered: foo"),
            ("Foo", "missing bool value for Foo"),
            (
                "AllAlpha=x",
                "invalid value of AllAlpha=x, err: strconv.ParseBool: parsing \"x\": invalid syntax",
            ),
            (
                "kube:KMSv1=true,AllAlpha=false",
                "set kube feature gates with default empty prefix or kube: prefix consistently, do not mix use",
            ),
            (
                "HostnameOverride=false",
                "cannot set feature gate HostnameOverride to false, feature is locked to true",
            ),
            (
                "WorkloadWithJob=true",
                "WorkloadWithJob is enabled, but depends on features that are disabled: [GenericWorkload]",
            ),
        ] {
            assert_eq!(parse(entries).unwrap_err(), text);
        }
    }
}
