//! The Job controller (`pkg/controller/job`). A finalizer keeps each Pod until it is counted.
//!
//! Not modelled here: gang scheduling. Jobs with another `spec.managedBy` are ignored.

mod backoff;
mod indexes;
mod manage;
mod policy;
mod sync_job;
mod track;

use super::consistency::ConsistencyStore;
use super::expectations::Expectations;
use super::indexes::claimable;
use super::owners::Owners;
use super::pods::{PodControl, selected};
use super::{Context, spawn};
use apimachinery::json;
use apimachinery::selector::labels::Selector;
use apimachinery::types::batchv1::{Job, JobCondition};
use apimachinery::types::corev1::Pod;
use backoff::Backoff;
use indexmap::IndexMap;
use kube_client::{Change, Client, CoreRecorder, Informer, RequestError, WorkQueue, key_of};
use sim::Duration;
use std::cell::RefCell;
use std::collections::BTreeSet;
use std::rc::Rc;

/// The finalizer of Pods that were not counted yet.
const TRACKING: &str = "batch.kubernetes.io/job-tracking";
/// Period over which Pod events are batched.
const BATCH: Duration = Duration::from_secs(1);

struct Controller {
    jobs: Owners<Job>,
    pods: Informer<Pod>,
    expectations: Expectations,
    written: ConsistencyStore,
    /// By Job: Pods whose finalizer was removed, which the informer has not shown.
    released: RefCell<IndexMap<String, BTreeSet<String>>>,
    backoff: RefCell<IndexMap<String, Backoff>>,
    /// Jobs that were marked finished, which the informer has not shown.
    finished: RefCell<BTreeSet<String>>,
    /// Pods that still have the finalizer but no Job that counts them.
    orphans: WorkQueue,
}

fn tracked(pod: &Pod) -> bool {
    pod.metadata().finalizers().contains(TRACKING)
}

/// Returns the condition of that type, if it is true.
pub(super) fn true_condition<'a>(job: &'a Job, kind: &str) -> Option<&'a JobCondition> {
    job.status().conditions().iter().find(|c| c.r#type() == kind).filter(|c| c.status() == "True")
}

/// The type of the condition that ended a Job: `Complete` or `Failed`.
pub(super) fn outcome(job: &Job) -> Option<&'static str> {
    ["Complete", "Failed"].into_iter().find(|kind| true_condition(job, kind).is_some())
}

async fn release(api: &Client, pod: &Pod) -> Result<(), RequestError> {
    if !tracked(pod) {
        return Ok(());
    }
    let patch = json!({"metadata": {"$deleteFromPrimitiveList/finalizers": [TRACKING]}});
    api.patch(pod, "", &patch).await.map(|_| ())
}

pub(super) fn start(context: &Rc<Context>) {
    let me = Rc::new(Controller {
        jobs: Owners::new(context, BATCH, |job| job.spec().selector()),
        pods: context.informer(),
        expectations: Expectations::default(),
        written: ConsistencyStore::default(),
        released: RefCell::default(),
        backoff: RefCell::default(),
        finished: RefCell::default(),
        orphans: WorkQueue::new(&context.process),
    });
    let c = me.clone();
    me.jobs.all.add_handler(move |change| c.job_changed(change));
    let c = me.clone();
    me.pods.add_handler(move |change| c.pod_changed(change));
    let informers = vec![me.jobs.all.untyped(), me.pods.untyped()];
    spawn(context, "job-controller", informers, |_, api| async move {
        let control = PodControl { events: CoreRecorder::new(&api, "job-controller", ""), api };
        let (c, api) = (me.clone(), control.api.clone());
        control.api.process().spawn(async move {
            let queue = c.orphans.clone();
            queue
                .work(|key| {
                    let (c, api) = (c.clone(), api.clone());
                    async move { c.release_orphan(&api, &key).await }
                })
                .await;
        });
        let queue = me.jobs.queue.clone();
        queue
            .work(|key| {
                let (me, control) = (me.clone(), control.clone());
                async move { me.sync(&control, &key).await }
            })
            .await;
    });
}

impl Controller {
    fn job_changed(&self, change: &Change<Job>) {
        let job = change.object();
        let key = key_of(job);
        if matches!(change, Change::Deleted(_)) || outcome(job).is_some() {
            // A backup: normally no Pod has the finalizer any more.
            let selector =
                Selector::from_label_selector(job.spec().selector()).unwrap_or_else(|_| Selector::nothing());
            let left = |p: &Pod| tracked(p) && selected(&selector, p);
            let pods = claimable(&self.pods, job).into_iter();
            pods.filter(left).for_each(|p| self.orphans.add(&key_of(&p)));
        }
        match change {
            Change::Updated(old, _) if old.metadata().generation() == job.metadata().generation() => {
                self.jobs.add(job);
            }
            _ => self.jobs.queue.add(&key),
        }
    }

    fn pod_changed(&self, change: &Change<Pod>) {
        let pod = change.object();
        let job = self.jobs.wake(change);
        let going = matches!(change, Change::Deleted(_)) || pod.is_terminating();
        let counts = job.as_ref().is_some_and(|j| !going || outcome(j).is_none());
        if tracked(pod) && !counts && (going || pod.metadata().controller().is_none()) {
            self.orphans.add(&key_of(pod));
        }
        let Some(job) = job else { return };
        let key = key_of(&job);
        if (matches!(change, Change::Deleted(_)) || !tracked(pod))
            && let Some(open) = self.released.borrow_mut().get_mut(&key)
        {
            open.remove(pod.uid());
        }
        if going {
            self.expectations.deleted(&key, &key_of(pod));
        } else if matches!(change, Change::Added(_)) {
            self.expectations.created(&key);
        }
    }

    /// Removes the tracking finalizer unless an unfinished Job owns the Pod.
    async fn release_orphan(&self, api: &Client, key: &str) -> Result<(), RequestError> {
        let Some(pod) = self.pods.get(key) else { return Ok(()) };
        if self.jobs.of(&pod).is_some_and(|j| outcome(&j).is_none()) {
            return Ok(());
        }
        match release(api, &pod).await {
            Err(f) if !f.is_not_found() => Err(f),
            _ => Ok(()),
        }
    }

    fn forget(&self, key: &str) {
        self.expectations.forget(key);
        self.written.forget(key);
        self.released.borrow_mut().swap_remove(key);
        self.backoff.borrow_mut().swap_remove(key);
    }

    async fn sync(&self, control: &PodControl, key: &str) -> Result<(), RequestError> {
        self.written.seen(key)?;
        let Some(job) = self.jobs.all.get(key) else {
            self.forget(key);
            return Ok(());
        };
        let manager = job.spec().managed_by().unwrap_or("");
        if !manager.is_empty() && manager != "kubernetes.io/job-controller" {
            return Ok(());
        }
        let uid = job.uid().to_owned();
        if outcome(&job).is_some() {
            self.backoff.borrow_mut().swap_remove(key);
            self.written.forget(key);
            self.finished.borrow_mut().remove(&uid);
            return Ok(());
        }
        if self.finished.borrow().contains(&uid) {
            return Ok(());
        }
        sync_job::Reconciler::new(self, control, key, job).await?.run().await
    }
}
