//! The settings of a cluster that starts on a copy of a backup, and what starting it has changed.

use bytes::Bytes;
use cluster::World;
use inspect::database::Classifier;
use protocol::backup::{Gap, Startup, WriteKind};
use serde::{Deserialize, Serialize};
use sim::Duration;

/// How long the API server's loops get for their first round after it has become ready, in virtual time.
const FIRST_ROUND: Duration = Duration::from_secs(1);

/// What a cluster needs to know about a [`crate::ClusterCopy`] other than its rows.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Settings {
    /// What is known before the start.
    pub(crate) startup: Startup,
    /// Just after the newest timestamp, in seconds since the Unix epoch.
    pub(crate) start_date: Option<u32>,
    /// `None` if the file has no Kubernetes cluster.
    pub(crate) apiserver_flags: Option<Vec<String>>,
    pub(crate) encryption: Option<String>,
    /// Each resource, with one of its keys and its number of objects.
    pub(crate) resources: Vec<(String, Vec<u8>, u64)>,
}

impl Settings {
    /// Runs a cluster that has booted on the copy until it has started, and reports how it differs from the file.
    ///
    /// # Errors
    /// A message for the user if the API server cannot serve requests.
    pub fn finish_start(&self, world: &World) -> Result<Startup, String> {
        world.run_until_ready();
        let mut startup = self.startup.clone();
        // An API server that cannot read its own resources is never ready, but serves the others.
        if world.config().kube && world.with_apiserver(|_| ()).is_none() || world.etcd().leader().is_none() {
            return Err(world.startup_failure());
        }
        world.sim().run_until_time(world.sim().now() + FIRST_ROUND);
        let prefixes = world.with_apiserver(|server| {
            Vec::from_iter(server.registries().iter().map(|registry| registry.storage.store.etcd_prefix()))
        });
        for (resource, key, count) in &self.resources {
            if prefixes
                .as_ref()
                .is_some_and(|all| !all.iter().any(|prefix| key.starts_with(prefix.as_bytes())))
            {
                startup.gaps.push(Gap::NotServed { resource: resource.clone(), count: *count });
            }
        }
        let root =
            world.with_apiserver(|server| format!("{}/", server.flags().etcd_prefix)).unwrap_or_default();
        let classifier =
            Classifier::with_roots([root.as_bytes()].into_iter().filter(|root| !root.is_empty()));
        let writes = world.with_store(|store| writes_since(store, startup.revision)).unwrap_or_default();
        startup.writes = writes.into_iter().map(|(key, kind)| (classifier.identity(&key), kind)).collect();
        Ok(startup)
    }
}

/// Returns the keys whose value is not the one at `revision`, in order.
fn writes_since(store: &mvcc::Store, revision: i64) -> Vec<(Bytes, WriteKind)> {
    let mut last = std::collections::BTreeMap::new();
    for (_, row) in store.rows_from(mvcc::Revision::new(revision + 1, 0)) {
        last.insert(row.kv.key.clone(), row.tombstone);
    }
    let kind = |(key, is_deleted): (Bytes, bool)| {
        let kind = match (store.key_index(&key)?.put_at(revision).is_some(), is_deleted) {
            (true, true) => WriteKind::Deleted,
            (true, false) => WriteKind::Updated,
            (false, false) => WriteKind::Created,
            (false, true) => return None,
        };
        Some((key, kind))
    };
    last.into_iter().filter_map(kind).collect()
}
