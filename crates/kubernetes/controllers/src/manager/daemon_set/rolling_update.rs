//! DaemonSet rolling updates, limited by `maxUnavailable` or `maxSurge` (`update.go`).

use super::{Reconciler, nodes, revisions};
use crate::manager::pods::{available, scaled};
use apimachinery::types::OrZero;
use apimachinery::types::appsv1::RollingUpdateDaemonSet;
use apimachinery::types::corev1::Pod;
use kube_client::RequestError;

/// The new and the old Pod of a node.
type Pair<'a> = (Option<&'a Pod>, Option<&'a Pod>);

impl Reconciler<'_> {
    fn limits(&self) -> &RollingUpdateDaemonSet {
        self.set.spec().update_strategy().rolling_update().or_zero()
    }

    /// Resolves `maxSurge` against the node count.
    pub(super) fn surge(&self, nodes: i64) -> i64 {
        scaled(self.limits().max_surge(), nodes, true)
    }

    /// The new and the old Pod of a node; `None` when there are several of either kind.
    fn pair<'p>(&self, pods: &'p [Pod], hash: &str) -> Option<Pair<'p>> {
        let live = pods.iter().filter(|p| !p.is_terminating());
        let (new, old): (Vec<_>, Vec<_>) = live.partition(|p| revisions::updated(self.set, p, hash));
        (new.len() <= 1 && old.len() <= 1).then(|| (new.first().copied(), old.first().copied()))
    }

    pub(super) async fn roll(&self, hash: &str) -> Result<(), RequestError> {
        let mut pods = self.pods(false).await?;
        let mut desired = 0;
        for node in self.nodes.iter().filter(|n| nodes::should_run(&self.daemon, n).0) {
            pods.entry(node.name().to_owned()).or_default();
            desired += 1;
        }
        let surge = self.surge(desired);
        let unavailable = scaled(self.limits().max_unavailable(), desired, true);
        let wait = self.set.spec().min_ready_seconds();
        let now = self.control.api.sim().unix_nanos();
        let is_available = |p: &Pod| available(p, wait, now);
        if surge == 0 {
            let most = if unavailable == 0 { 1 } else { unavailable };
            let (mut missing, mut delete, mut candidates) = (0, Vec::new(), Vec::new());
            for pods in pods.values() {
                match self.pair(pods, hash) {
                    Some((Some(new), None)) => missing += i64::from(!is_available(new)),
                    Some((None, Some(old))) if !is_available(old) => {
                        delete.push(old.clone());
                        missing += 1;
                    }
                    Some((None, Some(old))) => {
                        if missing < most {
                            candidates.push(old.clone());
                        }
                    }
                    // `manage` handles missing and excess Pods.
                    _ => missing += 1,
                }
            }
            delete.extend(candidates.into_iter().take(usize::try_from(most - missing).unwrap_or(0)));
            return self.sync_nodes(Vec::new(), delete, hash).await;
        }
        let (mut delete, mut strays, mut create, mut candidates) =
            (Vec::new(), Vec::new(), Vec::new(), Vec::new());
        let (mut surging, mut there) = (0, 0);
        for (name, pods) in &pods {
            let Some((new, old)) = self.pair(pods, hash) else {
                surging += 1;
                continue;
            };
            there += i64::from(old.or(new).is_some_and(is_available));
            let Some(old) = old else { continue };
            if let Some(new) = new {
                if is_available(new) {
                    delete.push(old.clone());
                } else {
                    surging += 1;
                }
                continue;
            }
            let fits = self.me.nodes.get(name).is_some_and(|n| nodes::should_run(&self.daemon, &n).0);
            match (fits, is_available(old)) {
                (false, false) => delete.push(old.clone()),
                (false, true) => strays.push(old.clone()),
                (true, false) => create.push(name.clone()),
                (true, true) if surging < surge => candidates.push(name.clone()),
                (true, true) => {}
            }
        }
        // A misscheduled Pod is deleted once enough others are available.
        delete.extend(strays.into_iter().take(usize::try_from(there - desired).unwrap_or(0)));
        create.extend(candidates.into_iter().take(usize::try_from(surge - surging).unwrap_or(0)));
        self.sync_nodes(create, delete, hash).await
    }
}
