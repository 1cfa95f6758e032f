//! Counts each finished Pod exactly once (`trackJobStatusAndRemoveFinalizers`): record its UID in the status,
//! remove its finalizer, then replace the UID with a counter increment.

use super::indexes::index;
use super::policy::evaluate;
use super::release;
use super::sync_job::{Reconciler, count};
use apimachinery::types::OrZero;
use apimachinery::types::batchv1::JobCondition;
use apimachinery::types::corev1::Pod;
use collect::CollectTree;
use futures::future::join_all;
use kube_client::RequestError;
use std::collections::BTreeSet;

/// Maximum number of Pods counted per sync.
const MAX_UNCOUNTED: usize = 500;

impl Reconciler<'_> {
    /// Counts Pods that no longer have the finalizer.
    fn count_released(&mut self, with_finalizer: &BTreeSet<String>) -> bool {
        let status = self.job.status_mut();
        let Some(before) = status.uncounted_terminated_pods() else { return false };
        let mut left = before.clone();
        left.succeeded_mut().retain(|uid| with_finalizer.contains(uid));
        left.failed_mut().retain(|uid| with_finalizer.contains(uid));
        let succeeded = count(before.succeeded().len() - left.succeeded().len());
        let failed = count(before.failed().len() - left.failed().len());
        status.set_succeeded(status.succeeded() + succeeded);
        status.set_failed(status.failed() + failed);
        status.set_uncounted_terminated_pods(left);
        succeeded + failed > 0
    }

    /// A failed Pod keeps its finalizer until its index has a replacement.
    fn can_release(&self, pod: &Pod, failed: bool) -> bool {
        self.job.is_terminating()
            || self.end.is_some()
            || pod.status().phase() == "Succeeded"
            || failed && index(pod).is_none_or(|i| self.kept.get(&i).is_none_or(|k| k.uid() != pod.uid()))
    }

    async fn flush(&mut self) -> Result<(), RequestError> {
        self.job = self.control.api.update_status(&self.job).await?;
        self.me.written.wrote(self.key, self.me.jobs.all.untyped(), &self.job);
        Ok(())
    }

    pub(super) async fn track(&mut self, mut changed: bool) -> Result<(), RequestError> {
        if self.indexed() {
            self.pods.sort_by_key(|p| index(p).unwrap_or(-1));
        }
        let mut with_finalizer: BTreeSet<String> =
            self.pods.iter().filter(|p| self.open(p)).map(|p| p.uid().to_owned()).collect_tree();
        changed |= self.count_released(&with_finalizer);
        let ends_badly = self.end.as_ref().is_some_and(|c| c.r#type() != "SuccessCriteriaMet");
        let mut uncounted = self.job.status().uncounted_terminated_pods().or_zero().clone();
        let (mut indexes, mut to_release) = (Vec::new(), Vec::new());
        let mut all = true;
        for pod in &self.pods {
            let failed = self.pod_failed(pod);
            if !self.open(pod) || !self.can_release(pod, failed) {
                continue;
            }
            to_release.push(pod.clone());
            let valid = !self.indexed() || self.index(pod).is_some();
            if pod.status().phase() == "Succeeded" && !self.uncounted.failed().contains(pod.uid()) {
                if self.indexed() {
                    indexes.extend(self.index(pod).filter(|i| !self.done[0].contains(*i)));
                } else if !self.uncounted.succeeded().contains(pod.uid()) {
                    uncounted.succeeded_mut().push(pod.uid());
                    changed = true;
                }
            } else if (failed || ends_badly)
                && valid
                && !self.uncounted.failed().contains(pod.uid())
                && evaluate(&self.job, pod).counts
            {
                uncounted.failed_mut().push(pod.uid());
                changed = true;
            }
            if indexes.len() + uncounted.succeeded().len() + uncounted.failed().len() >= MAX_UNCOUNTED {
                all = false; // the next look goes on
                break;
            }
        }
        self.job.status_mut().set_uncounted_terminated_pods(uncounted);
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
            if end.r#type() == "Complete" {
                self.job.status_mut().set_completion_time(end.last_transition_time());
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
        changed |= text != self.job.status().completed_indexes();
        self.job.status_mut().set_succeeded(done.count());
        self.job.status_mut().set_completed_indexes(text);
        if let Some(failed) = &self.failed_indexes {
            let text = failed.to_string();
            changed |= self.job.status().failed_indexes() != Some(text.as_str());
            self.job.status_mut().set_failed_indexes(text.as_str());
        }
        changed
    }

    /// Records the interim condition before any Pod is removed; the final one follows.
    fn set_interim_condition(&mut self) -> bool {
        let Some(interim) = self.end.clone() else { return false };
        let last = match interim.r#type() {
            "FailureTarget" => "Failed",
            "SuccessCriteriaMet" => "Complete",
            _ => return false,
        };
        let new = self.put_new(&interim);
        self.end = Some(self.condition(last, "True", interim.reason(), interim.message()));
        new
    }

    fn put_new(&mut self, c: &JobCondition) -> bool {
        let kind = c.r#type();
        self.job.status().conditions().iter().all(|o| o.r#type() != kind) && self.put(c)
    }

    async fn release(&self, pods: &[Pod], with_finalizer: &mut BTreeSet<String>) -> Result<(), RequestError> {
        if pods.is_empty() {
            return Ok(());
        }
        let uids = pods.iter().map(|p| p.uid().to_owned());
        self.me.released.borrow_mut().entry(self.key.to_owned()).or_default().extend(uids);
        let mut failed = Ok(());
        for (pod, done) in pods.iter().zip(join_all(pods.iter().map(|p| release(&self.control.api, p))).await)
        {
            if done.is_err()
                && let Some(open) = self.me.released.borrow_mut().get_mut(self.key)
            {
                open.remove(pod.uid());
            }
            match done {
                Err(f) if !f.is_not_found() => failed = Err(f),
                _ => {
                    with_finalizer.remove(pod.uid());
                }
            }
        }
        failed
    }

    /// Returns whether all Pods are counted and none is terminating.
    fn settled(&self) -> bool {
        let uncounted = self.job.status().uncounted_terminated_pods().or_zero();
        self.terminating <= 0 && uncounted.succeeded().is_empty() && uncounted.failed().is_empty()
    }

    fn record_finished(&self, end: &JobCondition) {
        self.me.finished.borrow_mut().insert(self.job.uid().to_owned());
        if end.r#type() != "Complete" {
            return self.event(false, end.reason(), end.message());
        }
        if self.job.spec().completions().is_some_and(|n| self.job.status().succeeded() > n) {
            let text = "Too many succeeded pods running after completion count reached";
            self.event(false, "TooManySucceededPods", text);
        }
        self.event(true, "Completed", "Job completed");
    }
}
