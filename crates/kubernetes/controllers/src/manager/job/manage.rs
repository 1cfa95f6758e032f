//! Creates and deletes Pods to match a Job's parallelism (`manageJob`).

use super::indexes::{INDEX, Indexes, index};
use super::policy::evaluate;
use super::sync_job::{FAILURES, IGNORED_FAILURES, Reconciler, count, counted};
use super::{TRACKING, backoff::Backoff, release};
use crate::manager::pods::{deleting, pod_prefix, ready_since, sort_for_deletion, terminal};
use apimachinery::json::Json;
use futures::future::join_all;
use kube_client::{RequestError, key_of, object};
use sim::Duration;
use std::collections::BTreeSet;
use std::rc::Rc;

/// Maximum Pod creations or deletions per sync.
const BURST: usize = 500;
const INDEX_VARIABLE: &str = "JOB_COMPLETION_INDEX";
/// Maximum length of `generateName`.
const MAX_PREFIX: usize = 58;

fn annotation(name: &str) -> String {
    format!("metadata.annotations[\"{name}\"]")
}

impl Reconciler<'_> {
    /// Deletes Pods, removing the finalizer from those that need no counting. Returns the number deleted and
    /// the first error.
    pub(super) async fn delete(
        &mut self,
        pods: &[Rc<Json>],
        uncounted: bool,
    ) -> (i64, Result<(), RequestError>) {
        let me = &*self;
        let deletes = pods.iter().map(|p| async move {
            let done = async {
                if uncounted {
                    release(&me.control.api, p).await?;
                }
                me.control.delete(p.str_at("metadata.name"), &me.job, &me.me.jobs.resource).await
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
    fn pods_for_removal(&self, at_least: usize) -> Vec<Rc<Json>> {
        let now = self.control.api.sim().unix_nanos();
        let mut left = self.active.clone();
        sort_for_deletion(&mut left, &[], now);
        let mut gone = Vec::new();
        if self.indexed() {
            let mut seen = BTreeSet::new();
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
        let parallelism = self.spec("parallelism").unwrap_or(1);
        let wanted = match self.spec("completions") {
            _ if self.suspended() => 0,
            None if self.succeeded > 0 => running,
            None => parallelism,
            Some(n) => (n - self.succeeded).clamp(0, parallelism),
        };
        let mut gone = self.pods_for_removal(usize::try_from(running - wanted).unwrap_or(0));
        gone.truncate(BURST);
        if self.suspended() || !gone.is_empty() {
            let keys = gone.iter().map(|p| key_of(p)).collect();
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
        let by_index = self.spec("backoffLimitPerIndex").is_some();
        let mut wait = if by_index { Duration::ZERO } else { self.backoff.left(now) };
        let mut templates = Vec::new();
        if wait.is_zero() && self.indexed() {
            let (ready, later): (Vec<i64>, Vec<i64>) =
                self.pending().take(missing).partition(|i| self.index_wait(*i, now).is_zero());
            wait = match ready.is_empty() {
                true => later.iter().map(|i| self.index_wait(*i, now)).min().unwrap_or_default(),
                false => Duration::ZERO,
            };
            templates = ready.into_iter().map(|i| self.indexed_template(i)).collect();
        } else if wait.is_zero() {
            let prefix = pod_prefix(self.job.str_at("metadata.name"));
            templates = vec![(self.template(), prefix); missing];
        }
        if !wait.is_zero() {
            self.me.jobs.queue.add_after(self.key, wait);
            return Ok(0);
        }
        self.create(templates).await.map(|made| running + made)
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
        let ending = self.pods.iter().filter(|p| self.replaces_ended_only() && deleting(p) && !terminal(p));
        let taken = self.done[1].with(self.active.iter().chain(ending).filter_map(|p| index(p)));
        let taken: Indexes = taken.union(self.failed_indexes.as_ref().unwrap_or(&Indexes::default()));
        let all: Vec<i64> = taken.missing(self.spec("completions").unwrap_or(0)).take(BURST).collect();
        all.into_iter()
    }

    fn template(&self) -> Json {
        let mut template = self.job.at("spec.template").cloned().unwrap_or_default();
        let mut finalizers = template.items_at("metadata.finalizers").to_vec();
        if !finalizers.iter().any(|f| f.as_str() == Some(TRACKING)) {
            finalizers.push(TRACKING.into());
        }
        template.set_at("metadata.finalizers", finalizers);
        template
    }

    /// Returns the Pod template and name prefix for an index.
    fn indexed_template(&self, i: i64) -> (Json, String) {
        let mut template = self.template();
        let field = object([("fieldPath", format!("metadata.labels['{INDEX}']").into())]);
        let variable =
            object([("name", INDEX_VARIABLE.into()), ("valueFrom", object([("fieldRef", field)]))]);
        for list in ["spec.initContainers", "spec.containers"] {
            let mut containers = template.items_at(list).to_vec();
            for c in &mut containers {
                let mut env = c.items_at("env").to_vec();
                if env.iter().all(|v| v.str_at("name") != INDEX_VARIABLE) {
                    env.push(variable.clone());
                    c.set_at("env", env);
                }
            }
            if !containers.is_empty() {
                template.set_at(list, containers);
            }
        }
        let name = self.job.str_at("metadata.name");
        template.set_at(&annotation(INDEX), i.to_string());
        template.set_at(&format!("metadata.labels[\"{INDEX}\"]"), i.to_string());
        template.set_at("spec.hostname", format!("{name}-{i}"));
        if self.spec("backoffLimitPerIndex").is_some() {
            let [mut failures, mut ignored] = [0, 0];
            if let Some(pod) = self.kept.get(&i) {
                let counts = evaluate(&self.job, pod).counts;
                failures = counted(pod, FAILURES) + i64::from(counts);
                ignored = counted(pod, IGNORED_FAILURES) + i64::from(!counts);
            }
            template.set_at(&annotation(FAILURES), failures.to_string());
            if ignored > 0 {
                template.set_at(&annotation(IGNORED_FAILURES), ignored.to_string());
            }
        }
        let end = format!("-{i}-");
        let keep: String = name.chars().take(MAX_PREFIX - end.len()).collect();
        (template, format!("{keep}{end}"))
    }

    /// Creates Pods in slow-start batches and returns their number.
    async fn create(&self, templates: Vec<(Json, String)>) -> Result<i64, RequestError> {
        let (expectations, sim) = (&self.me.expectations, self.control.api.sim());
        expectations.expect(sim, self.key, templates.len(), BTreeSet::new());
        let (mut rest, mut batch, mut made) = (templates.as_slice(), 1, 0);
        while !rest.is_empty() {
            let (now, later) = rest.split_at(batch.min(rest.len()));
            let resource = &self.me.jobs.resource;
            let creates = now.iter().map(|(t, prefix)| self.control.create(t, &self.job, resource, prefix));
            let mut failed = None;
            for result in join_all(creates).await {
                match result {
                    Ok(pod) => {
                        self.me.written.wrote(self.key, &self.me.pods, &pod);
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
