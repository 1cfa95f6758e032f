//! The faults and recovery paths that a run counts, by their effects.

/// The effect of a fault, or a step of recovery. See [`Reached::description`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[allow(missing_docs)]
pub enum Reached {
    Etcd(etcd_soak::Reached),
    ApiServerCrash,
    ApiServerIsolated,
    KmsOutage,
    LocalKeyRotated,
    KekRotated,
    ConfigReloaded,
    Rewritten,
    Conflict,
    CacheRelisted,
    WatchExpired,
    Bookmark,
}

impl Reached {
    /// Returns everything that a run can reach.
    pub fn all() -> impl Iterator<Item = Reached> {
        use Reached::*;
        // Clients watch the cache, which a compaction does not affect.
        let etcd = etcd_soak::Reached::ALL.iter().filter(|r| **r != etcd_soak::Reached::WatchCompacted);
        etcd.copied().map(Etcd).chain([
            ApiServerCrash,
            ApiServerIsolated,
            KmsOutage,
            LocalKeyRotated,
            KekRotated,
            ConfigReloaded,
            Rewritten,
            Conflict,
            CacheRelisted,
            WatchExpired,
            Bookmark,
        ])
    }

    /// Returns what is counted, in English.
    pub fn description(self) -> &'static str {
        match self {
            Reached::Etcd(reached) => reached.description(),
            Reached::ApiServerCrash => "running API servers killed",
            Reached::ApiServerIsolated => "requests that failed at an API server cut off from etcd",
            Reached::KmsOutage => "failed KMS health checks",
            Reached::LocalKeyRotated => "local keys rotated and removed",
            Reached::KekRotated => "KMS keys rotated and destroyed",
            Reached::ConfigReloaded => "encryption configurations reloaded",
            Reached::Rewritten => "unchanged Secrets rewritten with a new key",
            Reached::Conflict => "writes rejected for an outdated resourceVersion",
            Reached::CacheRelisted => "watch caches of Secrets reinitialized",
            Reached::WatchExpired => "watches that got 410 and listed again",
            Reached::Bookmark => "bookmarks received",
        }
    }
}
