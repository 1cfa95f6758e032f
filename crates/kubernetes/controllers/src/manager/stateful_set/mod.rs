//! The StatefulSet controller (`pkg/controller/statefulset`).

mod claims;
mod identity;
mod revisions;
mod update;

use super::consistency::ConsistencyStore;
use super::controller_ref::Owner;
use super::owners::Owners;
use super::pods::ready_since;
use super::{Context, indexes, spawn};
use apimachinery::selector::labels::Selector;
use apimachinery::types::appsv1::{ControllerRevision, StatefulSet};
use apimachinery::types::corev1::{PersistentVolumeClaim, Pod};
use kube_client::{Change, Client, CoreRecorder, Informer, RequestError, key_of};
use sim::Duration;
use std::rc::Rc;

/// `--concurrent-statefulset-syncs`
const WORKERS: usize = 5;

struct Controller {
    sets: Owners<StatefulSet>,
    pods: Informer<Pod>,
    claims: Informer<PersistentVolumeClaim>,
    revisions: Informer<ControllerRevision>,
    written: ConsistencyStore,
}

pub(super) fn start(context: &Rc<Context>) {
    let me = Rc::new(Controller {
        sets: Owners::new(context, Duration::ZERO, |set| set.spec().selector()),
        pods: context.informer(),
        claims: context.informer(),
        revisions: context.informer(),
        written: ConsistencyStore::default(),
    });
    let queue = me.sets.queue.clone();
    me.sets.all.add_handler(move |change| queue.add(&key_of(change.object())));
    let c = me.clone();
    me.pods.add_handler(move |change| {
        let Some(set) = c.sets.wake(change) else { return };
        let wait = set.spec().min_ready_seconds();
        if let Change::Updated(old, pod) = change
            && wait > 0
            && ready_since(old).is_none()
            && ready_since(pod).is_some()
        {
            c.sets.queue.add_after(&key_of(&set), Duration::from_secs(wait.unsigned_abs()));
        }
    });
    let informers =
        vec![me.sets.all.untyped(), me.pods.untyped(), me.claims.untyped(), me.revisions.untyped()];
    spawn(context, "statefulset-controller", informers, |_, api| async move {
        let events = CoreRecorder::new(&api, "statefulset-controller", "");
        let queue = me.sets.queue.clone();
        queue
            .work_concurrently(WORKERS, |key| {
                let (me, api, events) = (me.clone(), api.clone(), events.clone());
                async move { me.sync(&api, &events, &key).await }
            })
            .await;
    });
}

impl Controller {
    async fn sync(&self, api: &Client, events: &CoreRecorder, key: &str) -> Result<(), RequestError> {
        self.written.seen(key)?;
        let Some(set) = self.sets.all.get(key) else {
            self.written.forget(key);
            return Ok(());
        };
        let Ok(selector) = Selector::from_label_selector(set.spec().selector()) else { return Ok(()) };
        let owner = Owner::new(api, &set, &selector);
        let mut revisions = owner.claim(indexes::claimable(&self.revisions, &set), None).await?;
        super::history::sort(&mut revisions);
        // Only Pods that have the set's name can be adopted.
        let near = indexes::claimable(&self.pods, &set).into_iter().filter(|p| {
            p.metadata().controller().is_some()
                || identity::parent_and_ordinal(p).is_some_and(|(parent, _)| parent == set.name())
        });
        let pods = owner.claim(near.collect(), None).await?;
        let update = update::Update { me: self, api, events, set: &set, now: api.sim().unix_nanos() };
        let status = update.run(revisions, &pods).await?;
        let wait = set.spec().min_ready_seconds();
        if wait > 0 && status.ready_replicas() != status.available_replicas() {
            let due = pods.iter().filter_map(ready_since).map(|t| (t + wait) * 1_000_000_000 - update.now);
            let next = due.filter(|d| *d > 0).min().unwrap_or(wait * 1_000_000_000);
            self.sets.queue.add_after(key, Duration::from_nanos(next.unsigned_abs()));
        }
        Ok(())
    }
}
