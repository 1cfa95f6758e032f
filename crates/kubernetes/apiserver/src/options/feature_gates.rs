//! The feature gates that have an effect.

use gocompat::strconv::parse_bool;

/// The values of `--feature-gates`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FeatureGates {
    /// `KMSv1`: allows `kms` providers with `apiVersion: v1`.
    pub kms_v1: bool,
    /// `CBORServingAndStorage`: stores custom resources as CBOR. Serving CBOR is not modelled.
    pub cbor_storage: bool,
    /// `AllowUnsafeMalformedObjectDeletion`: reports unreadable values as corrupt objects, and allows deleting them.
    pub unsafe_malformed_object_deletion: bool,
    /// `ListFromCacheSnapshot`: the watch cache serves lists at an exact revision and continuations.
    pub list_from_cache_snapshot: bool,
    /// `WatchList`: watches accept `sendInitialEvents`.
    pub watch_list: bool,
}

impl Default for FeatureGates {
    fn default() -> FeatureGates {
        FeatureGates {
            kms_v1: false,
            cbor_storage: false,
            unsafe_malformed_object_deletion: false,
            list_from_cache_snapshot: true,
            watch_list: true,
        }
    }
}

impl FeatureGates {
    /// Applies validated entries such as `Name=true` or `kube:Name=false` to the defaults.
    pub(super) fn from_entries(entries: &[String]) -> FeatureGates {
        let mut gates = FeatureGates::default();
        for (name, value) in entries.iter().filter_map(|entry| entry.split_once('=')) {
            let enabled = parse_bool(value) == Ok(true);
            match name.strip_prefix("kube:").unwrap_or(name) {
                "KMSv1" => gates.kms_v1 = enabled,
                "CBORServingAndStorage" => gates.cbor_storage = enabled,
                "AllowUnsafeMalformedObjectDeletion" => gates.unsafe_malformed_object_deletion = enabled,
                "ListFromCacheSnapshot" => gates.list_from_cache_snapshot = enabled,
                "WatchList" => gates.watch_list = enabled,
                _ => {}
            }
        }
        gates
    }
}
