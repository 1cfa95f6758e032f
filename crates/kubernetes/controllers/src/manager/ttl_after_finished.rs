//! Deletes finished Jobs after `ttlSecondsAfterFinished` (`pkg/controller/ttlafterfinished`).

use super::job::{outcome, true_condition};
use super::pods::seconds;
use super::{Context, spawn};
use apimachinery::types::batchv1::Job;
use apimachinery::types::metav1::{DeleteOptions, Preconditions};
use kube_client::{Change, Client, RequestError, WorkQueue, key_of};
use sim::Duration;
use std::rc::Rc;

pub(super) fn start(context: &Rc<Context>) {
    let jobs = context.informer::<Job>();
    let queue = WorkQueue::new(&context.process);
    let q = queue.clone();
    jobs.add_handler(move |change| {
        if !matches!(change, Change::Deleted(_)) && expires(change.object()).is_some() {
            q.add(&key_of(change.object()));
        }
    });
    spawn(context, "ttl-after-finished-controller", vec![jobs.untyped()], |_, api| async move {
        queue
            .work(|key| {
                let (jobs, queue, api) = (jobs.clone(), queue.clone(), api.clone());
                async move {
                    let Some(job) = jobs.get(&key) else { return Ok(()) };
                    if !over(&api, &queue, &job) {
                        return Ok(());
                    }
                    match delete(&api, &queue, &job).await {
                        Err(f) if !f.is_not_found() => Err(f),
                        _ => Ok(()),
                    }
                }
            })
            .await;
    });
}

/// Returns when a finished Job's TTL expires, in Unix seconds.
fn expires(job: &Job) -> Option<i64> {
    let ttl = job.spec().ttl_seconds_after_finished().filter(|_| !job.is_terminating())?;
    Some(seconds(true_condition(job, outcome(job)?)?.last_transition_time()) + ttl)
}

/// Returns whether the TTL has expired, and otherwise requeues the Job for that time.
fn over(api: &Client, queue: &WorkQueue, job: &Job) -> bool {
    let Some(at) = expires(job) else { return false };
    match u64::try_from(at * 1_000_000_000 - api.sim().unix_nanos()) {
        Ok(left) if left > 0 => {
            queue.add_after(&key_of(job), Duration::from_nanos(left));
            false
        }
        _ => true,
    }
}

/// Rereads the Job before deleting it, because the TTL may have changed.
async fn delete(api: &Client, queue: &WorkQueue, job: &Job) -> Result<(), RequestError> {
    let fresh = api.get(job.namespace(), job.name()).await?;
    if over(api, queue, &fresh) {
        let options = DeleteOptions::new()
            .with_propagation_policy("Foreground")
            .with_preconditions(Preconditions::new().with_uid(fresh.uid()));
        api.delete(&fresh, &options).await?;
    }
    Ok(())
}
