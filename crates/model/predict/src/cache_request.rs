//! The requests that the Watch cache view offers, and what each would return now.

use protocol::query::watch_cache::{Cache, Reflector};

/// A list or a watch of a cache's resource.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct CacheRequest {
    pub is_watch: bool,
    pub version: Version,
}

/// A `resourceVersion`, by its relation to the cache.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Version {
    Unset,
    #[default]
    Zero,
    /// The newest that the ring buffer does not cover.
    Old,
    /// One that it covers.
    Recent,
    /// The same, with `resourceVersionMatch=Exact`.
    Exact,
    /// One that etcd has not reached.
    Future,
}

/// How a request would end.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Prediction {
    /// Nothing responds, because the API server is paused.
    NoResponse,
    /// With 429.
    NotReady,
    /// It needs etcd, where no quorum confirms a read now.
    NeedsQuorum,
    /// It compares revisions from before and after a restore, so its data can be of either.
    Unreliable,
    /// At once, with the objects in the store.
    FromStore,
    /// With etcd's objects, of which there are this many, once the cache has reached etcd's revision.
    Latest(u32),
    /// A list waits for the cache in vain, and is then read from etcd.
    Fallback,
    /// With the objects at this revision, from a snapshot in the cache.
    Snapshot(u64),
    /// With the objects at this revision, from etcd.
    History(u64),
    /// With 410, because etcd has compacted the revision.
    Compacted,
    /// With 504, because the cache does not reach the revision that the request names.
    NotReached(u64),
    /// With 504, because the cache does not reach this revision, which etcd reports as its own.
    Behind(u64),
    /// A watch gets this many buffered events.
    Replay(u32),
    /// A watch gets an ERROR event with 410.
    TooOld,
    /// A watch stays open without an event.
    Silent,
}

impl Prediction {
    /// Reports whether the request reaches an etcd member, so that a fault of that member can make it fail.
    pub fn needs_etcd(self) -> bool {
        use Prediction::*;
        matches!(self, Latest(_) | Fallback | History(_) | Compacted | Behind(_))
    }
}

impl CacheRequest {
    /// Returns the lists or the watches that are on offer.
    pub fn all(cache: &Cache, is_watch: bool) -> Vec<CacheRequest> {
        use Version::*;
        let all = [Unset, Zero, Old, Recent, Exact, Future].map(|version| CacheRequest { is_watch, version });
        let exists = |request: &CacheRequest| match request.version {
            Exact if is_watch => false,
            version => version == Zero || request.revision(cache) != Some(0),
        };
        all.into_iter().filter(exists).collect()
    }

    /// Returns this request if it is on offer, or else the nearest that is.
    pub fn or_nearest(self, cache: &Cache) -> CacheRequest {
        let offered = CacheRequest::all(cache, self.is_watch);
        let candidates = [self, CacheRequest { version: Version::Recent, ..self }];
        candidates.into_iter().find(|request| offered.contains(request)).unwrap_or(offered[0])
    }

    /// Returns the value of `resourceVersion`.
    pub fn revision(self, cache: &Cache) -> Option<u64> {
        Some(match self.version {
            Version::Unset => return None,
            Version::Zero => 0,
            Version::Old => cache.oldest.saturating_sub(1),
            Version::Recent | Version::Exact => recent(cache).0,
            // A restore can bump the revision past any fixed number.
            Version::Future => {
                let newest = cache.etcd.as_ref().map_or(0, |etcd| etcd.revision).max(cache.revision);
                (newest + 100_000).next_multiple_of(1_000_000) - 1
            }
        })
    }

    /// Returns the path and query.
    pub fn target(self, cache: &Cache) -> String {
        let version = self.revision(cache).map(|revision| format!("resourceVersion={revision}"));
        let parameters = [
            self.is_watch.then_some("watch=1&timeoutSeconds=5"),
            version.as_deref(),
            (self.version == Version::Exact).then_some("resourceVersionMatch=Exact"),
        ];
        let query = parameters.into_iter().flatten().collect::<Vec<_>>().join("&");
        format!("{}{}{query}", cache.path, if query.is_empty() { "" } else { "?" })
    }

    /// Returns a command that sends it, and prints the names in the response.
    pub fn command(self, cache: &Cache) -> String {
        let filter = if self.is_watch {
            "[.type, (.object | .message // .metadata.name)]"
        } else {
            "[.items[].metadata.name]"
        };
        format!("kubectl get --raw '{}' | jq -Mc '{filter}'", self.target(cache))
    }

    /// Predicts the response, if nothing changes in the meantime.
    pub fn predict(self, cache: &Cache) -> Prediction {
        let revision = self.revision(cache).unwrap_or(0);
        let etcd = cache.etcd.as_ref().filter(|_| cache.is_confirmed);
        match (self.version, self.is_watch, etcd) {
            _ if cache.reflector == Reflector::Suspended => Prediction::NoResponse,
            _ if !cache.ready => Prediction::NotReady,
            (Version::Zero, ..) | (Version::Old | Version::Recent, false, _) => Prediction::FromStore,
            (Version::Old, true, _) => Prediction::TooOld,
            (Version::Recent, true, _) => Prediction::Replay(recent(cache).1),
            (Version::Future, true, _) => Prediction::Silent,
            (Version::Future, false, _) => Prediction::NotReached(revision),
            (Version::Unset, true, _) if !cache.has_watch_list => Prediction::FromStore,
            (Version::Exact, ..) if cache.oldest_snapshot.is_some_and(|oldest| oldest <= revision) => {
                Prediction::Snapshot(revision)
            }
            (.., None) => Prediction::NeedsQuorum,
            _ if cache.missed_restore || cache.differing.is_none() => Prediction::Unreliable,
            (Version::Exact, _, Some(etcd)) if revision < etcd.compacted => Prediction::Compacted,
            (Version::Exact, ..) => Prediction::History(revision),
            (Version::Unset, _, Some(etcd)) if !cache.is_blocked() => Prediction::Latest(etcd.objects),
            (Version::Unset, true, Some(etcd)) => Prediction::Behind(etcd.revision),
            (Version::Unset, false, _) => Prediction::Fallback,
        }
    }
}

/// Returns a revision that a few of the shown events follow, and the number of buffered events after it.
fn recent(cache: &Cache) -> (u64, u32) {
    let (mut later, mut transactions) =
        (cache.hidden_events[1], cache.events.chunk_by(|a, b| a.revision == b.revision));
    later += transactions.by_ref().rev().take(2).map(|events| events.len() as u32).sum::<u32>();
    transactions.next_back().map_or((cache.oldest, cache.count), |events| (events[0].revision, later))
}
