//! Ensures one Pod on each eligible node (`podsShouldBeOnNode`, `syncNodes`).

use super::{ByNode, Reconciler, nodes};
use crate::manager::history::revision_label;
use crate::manager::pods::{available, from_template, pod_prefix, ready_since};
use apimachinery::types::corev1::{Node, Pod};
use collect::CollectTree;
use futures::future::join_all;
use kube_client::{RequestError, key_of};
use sim::{Duration, Time};

/// Maximum Pod creations or deletions per sync.
const BURST: usize = 250;
/// Initial backoff for deleting a node's failed Pods; doubles with each failure.
const FIRST_BACKOFF: Duration = Duration::from_secs(1);
const MAX_BACKOFF: Duration = Duration::from_secs(15 * 60);

/// A node's last deletion of a failed Pod and its current backoff.
pub(super) struct Backoff {
    since: Time,
    delay: Duration,
}

impl Reconciler<'_> {
    pub(super) async fn manage(&self, hash: &str) -> Result<(), RequestError> {
        let pods = self.pods(false).await?;
        let (mut create, mut delete) = (Vec::new(), Vec::new());
        for node in &self.nodes {
            self.node(node, &pods, hash, &mut create, &mut delete);
        }
        // Unscheduled Pods whose target node no longer exists.
        let gone = pods.iter().filter(|(n, _)| self.me.nodes.get(n).is_none());
        delete.extend(gone.flat_map(|(_, p)| p).filter(|p| p.spec().node_name().is_empty()).cloned());
        self.sync_nodes(create, delete, hash).await
    }

    fn node(&self, node: &Node, pods: &ByNode, hash: &str, create: &mut Vec<String>, delete: &mut Vec<Pod>) {
        let name = node.name();
        let (start, stay) = nodes::should_run(&self.daemon, node);
        let Some(pods) = pods.get(name) else {
            if start {
                create.push(name.to_owned());
            }
            return;
        };
        let live = pods.iter().filter(|p| !p.is_terminating());
        if !stay {
            delete.extend(live.cloned());
            return;
        }
        let mut running: Vec<&Pod> = Vec::new();
        for pod in live {
            let (ns, pod_name) = (pod.namespace(), pod.name());
            match pod.status().phase() {
                "Failed" => {
                    if self.backs_off(name) {
                        continue;
                    }
                    let text = format!(
                        "Found failed daemon pod {ns}/{pod_name} on node {name}, will try to kill it"
                    );
                    self.event(false, "FailedDaemonPod", &text);
                    delete.push(pod.clone());
                }
                "Succeeded" => {
                    let text = format!(
                        "Found succeeded daemon pod {ns}/{pod_name} on node {name}, will try to delete it"
                    );
                    self.event(true, "SucceededDaemonPod", &text);
                    delete.push(pod.clone());
                }
                _ => running.push(pod),
            }
        }
        if self.surge(1) == 0 {
            delete.extend(running.into_iter().skip(1).cloned());
            return;
        }
        if running.is_empty() && start {
            create.push(name.to_owned());
        }
        if running.len() <= 1 {
            return;
        }
        // With surge, the old Pod runs until the new one is available.
        let (new, old): (Vec<_>, Vec<_>) = running.into_iter().partition(|p| revision_label(p) == hash);
        delete.extend(new.iter().skip(1).chain(old.iter().skip(1)).map(|p| (*p).clone()));
        if let (Some(new), Some(old)) = (new.first(), old.first()) {
            let wait = self.set.spec().min_ready_seconds();
            if ready_since(old).is_none() || available(new, wait, self.control.api.sim().unix_nanos()) {
                delete.push((*old).clone());
            }
        }
    }

    /// Returns whether deleting a failed Pod must wait, to avoid a hot loop. Otherwise extends the backoff.
    fn backs_off(&self, node: &str) -> bool {
        let now = self.control.api.sim().now();
        let generation = self.set.status().observed_generation();
        let key = format!("{}/{generation}/{node}", self.set.uid());
        let mut all = self.me.backoff.borrow_mut();
        let delay = match all.get(&key).filter(|b| now.since(b.since) <= MAX_BACKOFF * 2) {
            Some(b) if now.since(b.since) < b.delay => {
                self.me.sets.queue.add_after(self.key, b.delay);
                return true;
            }
            Some(b) => (b.delay * 2).min(MAX_BACKOFF),
            None => FIRST_BACKOFF,
        };
        all.insert(key, Backoff { since: now, delay });
        false
    }

    /// Creates and deletes daemon Pods.
    pub(super) async fn sync_nodes(
        &self,
        mut create: Vec<String>,
        mut delete: Vec<Pod>,
        hash: &str,
    ) -> Result<(), RequestError> {
        create.truncate(BURST);
        delete.truncate(BURST);
        let expectations = &self.me.expectations;
        let deletions = delete.iter().map(|p| key_of(p)).collect_tree();
        expectations.expect(self.control.api.sim(), self.key, create.len(), deletions);
        let template = nodes::template(self.set, hash);
        let pod = from_template(&template, self.set, &pod_prefix(self.set.name()));
        let mut failed = None;
        // Slow start: batches of 1, 2, 4, … stop at the first failure.
        let (mut rest, mut batch) = (create.as_slice(), 1);
        while !rest.is_empty() && failed.is_none() {
            let (now, later) = rest.split_at(batch.min(rest.len()));
            let pods: Vec<Pod> = now.iter().map(|node| nodes::bound_to(pod.clone(), node)).collect();
            let creates = pods.iter().map(|pod| self.control.create(pod, self.set));
            for result in join_all(creates).await {
                match result {
                    Ok(pod) => self.me.written.wrote(self.key, self.me.pods.untyped(), &pod),
                    Err(f) if f.is_namespace_terminating() => {}
                    Err(f) => {
                        expectations.created(self.key);
                        failed = Some(f);
                    }
                }
            }
            rest = later;
            batch *= 2;
        }
        rest.iter().for_each(|_| expectations.created(self.key));
        let deletes = delete.iter().map(|p| async move {
            let done = self.control.delete(p, self.set).await;
            if done.is_err() {
                expectations.deleted(self.key, &key_of(p));
            }
            done
        });
        let undeleted =
            join_all(deletes).await.into_iter().filter_map(Result::err).find(|f| !f.is_not_found());
        failed.or(undeleted).map_or(Ok(()), Err)
    }
}
