//! Counts each finished Pod exactly once (`trackJobStatusAndRemoveFinalizers`): record its UID in the status,
//! remove its finalizer, then replace the UID with a counter increment.

use super::indexes::index;
use super::policy::evaluate;
use super::release;
use super::sync_job::{Reconciler, count, uid};
use crate::manager::pods::deleting;
use apimachinery::json::Json;
use futures::future::join_all;
use kube_client::RequestError;
use std::collections::BTreeSet;
use std::rc::Rc;

/// Maximum number of Pods counted per sync.
const MAX_UNCOUNTED: usize = 500;
const LISTS: [&str; 2] = ["succeeded", "failed"];

impl Reconciler<'_> {
    fn uncounted(&self, list: usize) -> Vec<Json> {
        self.job.items_at(&format!("status.uncountedTerminatedPods.{}", LISTS[list])).to_vec()
    }

    fn set_uncounted(&mut self, list: usize, uids: Vec<Json>) {
        let path = format!("status.uncountedTerminatedPods.{}", LISTS[list]);
        if uids.is_empty() {
            self.job.remove_at(&path);
        } else {
            self.job.set_at(&path, uids);
        }
    }

    /// Counts Pods that no longer have the finalizer.
    fn count_released(&mut self, with_finalizer: &BTreeSet<String>) -> bool {
        let mut changed = false;
        for (list, name) in LISTS.iter().enumerate() {
            let (stay, counted): (Vec<Json>, Vec<Json>) = self
                .uncounted(list)
                .into_iter()
                .partition(|u| u.as_str().is_some_and(|u| with_finalizer.contains(u)));
            if !counted.is_empty() {
                changed = true;
                let total = self.status(name) + count(counted.len());
                self.job.set_at(&format!("status.{name}"), total);
                self.set_uncounted(list, stay);
            }
        }
        changed
    }

    /// A failed Pod keeps its finalizer until its index has a replacement.
    fn can_release(&self, pod: &Json, failed: bool) -> bool {
        deleting(&self.job)
            || self.end.is_some()
            || pod.str_at("status.phase") == "Succeeded"
            || failed && index(pod).is_none_or(|i| self.kept.get(&i).is_none_or(|k| uid(k) != uid(pod)))
    }

    async fn flush(&mut self) -> Result<(), RequestError> {
        self.job = self.control.api.update(&self.me.jobs.resource, &self.job, "status").await?;
        self.me.written.wrote(self.key, &self.me.jobs.all, &self.job);
        Ok(())
    }

    pub(super) async fn track(&mut self, mut changed: bool) -> Result<(), RequestError> {
        if self.indexed() {
            self.pods.sort_by_key(|p| index(p).unwrap_or(-1));
        }
        let mut with_finalizer: BTreeSet<String> =
            self.pods.iter().filter(|p| self.open(p)).map(|p| uid(p).to_owned()).collect();
        changed |= self.count_released(&with_finalizer);
        let ends_badly = self.end.as_ref().is_some_and(|c| c.str_at("type") != "SuccessCriteriaMet");
        let mut lists = [self.uncounted(0), self.uncounted(1)];
        let (mut indexes, mut to_release) = (Vec::new(), Vec::new());
        let mut all = true;
        for pod in &self.pods {
            let failed = self.pod_failed(pod);
            if !self.open(pod) || !self.can_release(pod, failed) {
                continue;
            }
            to_release.push(pod.clone());
            let valid = !self.indexed() || self.index(pod).is_some();
            if pod.str_at("status.phase") == "Succeeded" && !self.uncounted[1].contains(uid(pod)) {
                if self.indexed() {
                    indexes.extend(self.index(pod).filter(|i| !self.done[0].has(*i)));
                } else if !self.uncounted[0].contains(uid(pod)) {
                    lists[0].push(uid(pod).into());
                    changed = true;
                }
            } else if (failed || ends_badly)
                && valid
                && !self.uncounted[1].contains(uid(pod))
                && evaluate(&self.job, pod).counts
            {
                lists[1].push(uid(pod).into());
                changed = true;
            }
            if indexes.len() + lists[0].len() + lists[1].len() >= MAX_UNCOUNTED {
                all = false; // the next look goes on
                break;
            }
        }
        let [succeeded, failed] = lists;
        self.set_uncounted(0, succeeded);
        self.set_uncounted(1, failed);
        changed |= self.write_indexes(indexes);
        changed |= self.set_interim_condition();
        if changed {
            self.flush().await?;
            self.me.backoff.borrow_mut().insert(self.key.to_owned(), self.backoff);
            changed = false;
        }
        let released = self.release(&to_release, &mut with_finalizer).await;
        changed |= self.count_released(&with_finalizer);
        if let Err(f) = released {
            if changed {
                self.flush().await?;
            }
            return Err(f);
        }
        let end = self.end.take().filter(|_| all && self.settled());
        if let Some(end) = &end {
            self.put(end);
            if end.str_at("type") == "Complete" {
                self.job.set_at("status.completionTime", end.str_at("lastTransitionTime").to_owned());
            }
        }
        if changed || end.is_some() {
            self.flush().await?;
        }
        if let Some(end) = end {
            self.record_finished(&end);
        }
        Ok(())
    }

    fn write_indexes(&mut self, new: Vec<i64>) -> bool {
        if !self.indexed() {
            return false;
        }
        let mut changed = !new.is_empty();
        let done = self.done[1].with(new);
        let text = done.to_string();
        changed |= text != self.job.str_at("status.completedIndexes");
        self.job.set_at("status.succeeded", done.count());
        self.job.set_at("status.completedIndexes", text);
        if let Some(failed) = &self.failed_indexes {
            let text = failed.to_string();
            changed |= self.job.at("status.failedIndexes").and_then(Json::as_str) != Some(text.as_str());
            self.job.set_at("status.failedIndexes", text);
        }
        changed
    }

    /// Records the interim condition before any Pod is removed; the final one follows.
    fn set_interim_condition(&mut self) -> bool {
        let Some(interim) = self.end.clone() else { return false };
        let last = match interim.str_at("type") {
            "FailureTarget" => "Failed",
            "SuccessCriteriaMet" => "Complete",
            _ => return false,
        };
        let new = self.put_new(&interim);
        self.end = Some(self.condition(last, "True", interim.str_at("reason"), interim.str_at("message")));
        new
    }

    fn put_new(&mut self, c: &Json) -> bool {
        let kind = c.str_at("type");
        self.job.items_at("status.conditions").iter().all(|o| o.str_at("type") != kind) && self.put(c)
    }

    async fn release(
        &self,
        pods: &[Rc<Json>],
        with_finalizer: &mut BTreeSet<String>,
    ) -> Result<(), RequestError> {
        if pods.is_empty() {
            return Ok(());
        }
        let uids = pods.iter().map(|p| uid(p).to_owned());
        self.me.released.borrow_mut().entry(self.key.to_owned()).or_default().extend(uids);
        let mut failed = Ok(());
        for (pod, done) in pods.iter().zip(join_all(pods.iter().map(|p| release(&self.control.api, p))).await)
        {
            if done.is_err()
                && let Some(open) = self.me.released.borrow_mut().get_mut(self.key)
            {
                open.remove(uid(pod));
            }
            match done {
                Err(f) if !f.is_not_found() => failed = Err(f),
                _ => {
                    with_finalizer.remove(uid(pod));
                }
            }
        }
        failed
    }

    /// Returns whether all Pods are counted and none is terminating.
    fn settled(&self) -> bool {
        self.terminating <= 0 && self.uncounted(0).is_empty() && self.uncounted(1).is_empty()
    }

    fn record_finished(&self, end: &Json) {
        self.me.finished.borrow_mut().insert(uid(&self.job).to_owned());
        if end.str_at("type") != "Complete" {
            return self.event(false, end.str_at("reason"), end.str_at("message"));
        }
        if self.spec("completions").is_some_and(|n| self.status("succeeded") > n) {
            let text = "Too many succeeded pods running after completion count reached";
            self.event(false, "TooManySucceededPods", text);
        }
        self.event(true, "Completed", "Job completed");
    }
}
