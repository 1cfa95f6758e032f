//! Runs the jobs of the teacher's tools.

use crate::{Rules, check, grade};
use protocol::teach::{Job, JobResult};

/// Runs a job to its end, which a never-ending command in a result or an exercise can delay indefinitely.
pub fn run(job: Job) -> JobResult {
    match job {
        Job::Grade { file, exercises, lang } => JobResult::Grade(grade::grade(&file, &exercises, lang)),
        Job::Check { exercise } => JobResult::Check(check::check(&exercise, Rules::Basic)),
    }
}
