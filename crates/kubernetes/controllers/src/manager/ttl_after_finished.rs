//! Deletes finished Jobs after `ttlSecondsAfterFinished` (`pkg/controller/ttlafterfinished`).

use super::job::outcome;
use super::pods::{condition, deleting, seconds};
use super::{Context, spawn};
use apimachinery::json::Json;
use kube_client::{Change, Client, RequestError, WorkQueue, key_of, object, resources, split_key};
use sim::Duration;
use std::rc::Rc;

pub(super) fn start(context: &Rc<Context>) {
    let jobs = context.informer(resources::jobs());
    let queue = WorkQueue::new(&context.process);
    let q = queue.clone();
    jobs.add_handler(move |change| {
        if !matches!(change, Change::Deleted(_)) && expires(change.object()).is_some() {
            q.add(&key_of(change.object()));
        }
    });
    spawn(context, "ttl-after-finished-controller", vec![jobs.clone()], |_, api| async move {
        queue
            .work(|key| {
                let (jobs, queue, api) = (jobs.clone(), queue.clone(), api.clone());
                async move {
                    let Some(job) = jobs.get(&key) else { return Ok(()) };
                    if !over(&api, &queue, &job) {
                        return Ok(());
                    }
                    match delete(&api, &queue, &key).await {
                        Err(f) if !f.is_not_found() => Err(f),
                        _ => Ok(()),
                    }
                }
            })
            .await;
    });
}

/// Returns when a finished Job's TTL expires, in Unix seconds.
fn expires(job: &Json) -> Option<i64> {
    let ttl = job.int_at("spec.ttlSecondsAfterFinished").filter(|_| !deleting(job))?;
    Some(seconds(condition(job, outcome(job)?)?.str_at("lastTransitionTime")) + ttl)
}

/// Returns whether the TTL has expired, and otherwise requeues the Job for that time.
fn over(api: &Client, queue: &WorkQueue, job: &Json) -> bool {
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
async fn delete(api: &Client, queue: &WorkQueue, key: &str) -> Result<(), RequestError> {
    let (ns, name) = split_key(key);
    let fresh = api.get(&resources::jobs(), ns, name).await?;
    if over(api, queue, &fresh) {
        let options = object([
            ("propagationPolicy", "Foreground".into()),
            ("preconditions", object([("uid", fresh.str_at("metadata.uid").into())])),
        ]);
        api.delete(&resources::jobs(), ns, name, options).await?;
    }
    Ok(())
}
