//! Runs the engine's jobs in background workers. `web/js/jobs.ts` owns the pool.

use js_sys::Promise;
use protocol::teach::{Job, JobResult};
use protocol::worker::JobOutcome;
use wasm_bindgen::prelude::*;

use crate::state::teach::{JobError, time_limit};

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_namespace = etcdscope)]
    fn job(bytes: &[u8], timeout_ms: u32) -> Promise;
}

/// Queues jobs, and calls `done` when all have ended. Jobs start in order, and can end in any.
pub(super) fn run(jobs: &[Job], done: impl FnOnce(Vec<Result<JobResult, JobError>>) + 'static) {
    let queued: Vec<_> = jobs.iter().map(queue).collect();
    wasm_bindgen_futures::spawn_local(async move {
        let mut outcomes = Vec::new();
        for job in queued {
            outcomes.push(job.await);
        }
        done(outcomes);
    });
}

fn queue(request: &Job) -> impl Future<Output = Result<JobResult, JobError>> + use<> {
    let seconds = time_limit(request);
    let job = wasm_bindgen_futures::JsFuture::from(job(&protocol::encode(request), seconds * 1000));
    async move {
        let value = job.await.map_err(|error| JobError::Crashed(format!("{error:?}")))?;
        match serde_wasm_bindgen::from_value(value).expect("the TypeScript type is generated") {
            JobOutcome::Done { bytes } => protocol::decode(&bytes).map_err(JobError::Crashed),
            JobOutcome::Timeout => Err(JobError::Timeout { seconds }),
            JobOutcome::Crashed { detail } => Err(JobError::Crashed(detail)),
        }
    }
}
