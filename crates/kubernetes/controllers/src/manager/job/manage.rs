//! Creates and deletes Pods to match a Job's parallelism (`manageJob`).

use super::indexes::{INDEX, Indexes, index};
use super::policy::evaluate;
use super::sync_job::{FAILURES, IGNORED_FAILURES, Reconciler, count, counted};
use super::{TRACKING, backoff::Backoff, release, tracked};
use crate::manager::pods::{from_template, pod_prefix, ready_since, sort_for_deletion, terminal};
use apimachinery::types::corev1::{Container, EnvVar, EnvVarSource, ObjectFieldSelector, Pod};
use collect::CollectTree;
use futures::future::join_all;
use indexmap::IndexSet;
use kube_client::{RequestError, key_of};
use sim::Duration;
use std::collections::BTreeSet;

/// Maximum Pod creations or deletions per sync.
const BURST: usize = 500;
const INDEX_VARIABLE: &str = "JOB_COMPLETION_INDEX";
/// Maximum length of `generateName`.
const MAX_PREFIX: usize = 58;

/// Exposes the completion index to a container, unless it already defines the variable.
fn add_index_variable(container: &mut Container) {
    if container.env().iter().all(|variable| variable.name() != INDEX_VARIABLE) {
        let field = ObjectFieldSelector::new().with_field_path(format!("metadata.labels['{INDEX}']"));
        let source = EnvVarSource::new().with_field_ref(field);
        container.env_mut().push(EnvVar::new().with_name(INDEX_VARIABLE).with_value_from(source));
    }
}

impl Reconciler<'_> {
    /// Deletes Pods, removing the finalizer from those that need no counting. Returns the number deleted and
    /// the first error.
    pub(super) async fn delete(&mut self, pods: &[Pod], uncounted: bool) -> (i64, Result<(), RequestError>) {
        let me = &*self;
        let deletes = pods.iter().map(|p| async move {
            let done = async {
                if uncounted {
                    release(&me.control.api, p).await?;
                }
                me.control.delete(p, &me.job).await
            };
            let done = done.await;
            if uncounted && done.is_err() {
                me.me.expectations.deleted(me.key, &key_of(p));
            }
            match done {
                Err(f) if !f.is_not_found() => Err(f),
                _ => Ok(()),
            }
        });
        let results = join_all(deletes).await;
        let deleted = count(results.iter().filter(|r| r.is_ok()).count());
        self.terminating += deleted;
        self.ready -= count(pods.iter().filter(|p| ready_since(p).is_some()).count());
        (deleted, results.into_iter().find(Result::is_err).unwrap_or(Ok(())))
    }

    /// Picks Pods with invalid or duplicate indexes, then the lowest ranked (`activePodsForRemoval`).
    fn pods_for_removal(&self, at_least: usize) -> Vec<Pod> {
        let now = self.control.api.sim().unix_nanos();
        let mut left = self.active.clone();
        sort_for_deletion(&mut left, &[], now);
        let mut gone = Vec::new();
        if self.indexed() {
            let mut seen = IndexSet::new();
            // Keep the last, highest-ranked Pod of each index.
            left = left
                .into_iter()
                .rev()
                .filter(|p| {
                    let stays = self.index(p).is_some_and(|i| seen.insert(i));
                    if !stays {
                        gone.push(p.clone());
                    }
                    stays
                })
                .collect();
            left.reverse();
        }
        let more = at_least.saturating_sub(gone.len());
        gone.extend(left.into_iter().take(more));
        gone
    }

    /// Creates or deletes Pods and returns the active count.
    pub(super) async fn manage(&mut self) -> Result<i64, RequestError> {
        let running = count(self.active.len());
        let parallelism = self.job.spec().parallelism().unwrap_or(1);
        let wanted = match self.job.spec().completions() {
            _ if self.suspended() => 0,
            None if self.succeeded > 0 => running,
            None => parallelism,
            Some(n) => (n - self.succeeded).clamp(0, parallelism),
        };
        let mut gone = self.pods_for_removal(usize::try_from(running - wanted).unwrap_or(0));
        gone.truncate(BURST);
        if self.suspended() || !gone.is_empty() {
            let keys = gone.iter().map(|p| key_of(p)).collect_tree();
            self.me.expectations.expect(self.control.api.sim(), self.key, 0, keys);
            let (deleted, failed) = self.delete(&gone, true).await;
            return failed.map(|()| running - deleted);
        }
        let ending = if self.replaces_ended_only() { self.terminating } else { 0 };
        let missing = usize::try_from(wanted - ending - running).unwrap_or(0).min(BURST);
        if missing == 0 {
            return Ok(running);
        }
        let now = self.control.api.sim().unix_nanos();
        let by_index = self.job.spec().backoff_limit_per_index().is_some();
        let mut wait = if by_index { Duration::ZERO } else { self.backoff.left(now) };
        let mut pods = Vec::new();
        if wait.is_zero() && self.indexed() {
            let (ready, later): (Vec<i64>, Vec<i64>) =
                self.pending().take(missing).partition(|i| self.index_wait(*i, now).is_zero());
            wait = match ready.is_empty() {
                true => later.iter().map(|i| self.index_wait(*i, now)).min().unwrap_or_default(),
                false => Duration::ZERO,
            };
            pods = ready.into_iter().map(|i| self.indexed_pod(i)).collect();
        } else if wait.is_zero() {
            pods = vec![self.new_pod(&pod_prefix(self.job.name())); missing];
        }
        if !wait.is_zero() {
            self.me.jobs.queue.add_after(self.key, wait);
            return Ok(running);
        }
        self.create(&pods).await.map(|made| running + made)
    }

    /// Returns the remaining backoff of an index.
    fn index_wait(&self, i: i64, now: i64) -> Duration {
        self.kept.get(&i).map_or(Duration::ZERO, |p| {
            let failures = counted(p, FAILURES) + counted(p, IGNORED_FAILURES) + 1;
            Backoff { failures, last: super::backoff::finished(p) }.left(now)
        })
    }

    /// Indexes without a Pod that have neither succeeded nor failed.
    fn pending(&self) -> impl Iterator<Item = i64> {
        let ending =
            self.pods.iter().filter(|p| self.replaces_ended_only() && p.is_terminating() && !terminal(p));
        let taken = self.done[1].with(self.active.iter().chain(ending).filter_map(index));
        let taken: Indexes = taken.union(self.failed_indexes.as_ref().unwrap_or(&Indexes::default()));
        let all: Vec<i64> = taken.missing(self.job.spec().completions().unwrap_or(0)).take(BURST).collect();
        all.into_iter()
    }

    fn new_pod(&self, prefix: &str) -> Pod {
        let mut pod = from_template(self.job.spec().template(), &self.job, prefix);
        if !tracked(&pod) {
            pod.metadata_mut().finalizers_mut().push(TRACKING);
        }
        pod
    }

    /// Returns the Pod to create for an index.
    fn indexed_pod(&self, i: i64) -> Pod {
        let (name, suffix) = (self.job.name(), format!("-{i}-"));
        let prefix: String = name.chars().take(MAX_PREFIX - suffix.len()).collect();
        let mut pod = self.new_pod(&format!("{prefix}{suffix}"));
        pod.spec_mut().init_containers_mut().iter_mut().for_each(add_index_variable);
        pod.spec_mut().containers_mut().iter_mut().for_each(add_index_variable);
        pod.spec_mut().set_hostname(format!("{name}-{i}"));
        pod.metadata_mut().annotations_mut().insert(INDEX, i.to_string());
        pod.metadata_mut().labels_mut().insert(INDEX, i.to_string());
        if self.job.spec().backoff_limit_per_index().is_some() {
            let [mut failures, mut ignored] = [0, 0];
            if let Some(replaced) = self.kept.get(&i) {
                let counts = evaluate(&self.job, replaced).counts;
                failures = counted(replaced, FAILURES) + i64::from(counts);
                ignored = counted(replaced, IGNORED_FAILURES) + i64::from(!counts);
            }
            pod.metadata_mut().annotations_mut().insert(FAILURES, failures.to_string());
            if ignored > 0 {
                pod.metadata_mut().annotations_mut().insert(IGNORED_FAILURES, ignored.to_string());
            }
        }
        pod
    }

    /// Creates Pods in slow-start batches and returns their number.
    async fn create(&self, pods: &[Pod]) -> Result<i64, RequestError> {
        let (expectations, sim) = (&self.me.expectations, self.control.api.sim());
        expectations.expect(sim, self.key, pods.len(), BTreeSet::new());
        let (mut rest, mut batch, mut made) = (pods, 1, 0);
        while !rest.is_empty() {
            let (now, later) = rest.split_at(batch.min(rest.len()));
            let creates = now.iter().map(|pod| self.control.create(pod, &self.job));
            let mut failed = None;
            for result in join_all(creates).await {
                match result {
                    Ok(pod) => {
                        self.me.written.wrote(self.key, self.me.pods.untyped(), &pod);
                        made += 1;
                    }
                    Err(f) if f.is_namespace_terminating() => made += 1,
                    Err(f) => {
                        expectations.created(self.key);
                        failed = Some(f);
                    }
                }
            }
            if let Some(f) = failed {
                later.iter().for_each(|_| expectations.created(self.key));
                return Err(f);
            }
            rest = later;
            batch *= 2;
        }
        Ok(made)
    }
}
