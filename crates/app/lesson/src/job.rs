//! Runs the jobs of the teacher's tools.

use crate::worksheet::{solved_worksheet, worksheet};
use crate::{Lesson, Player, Rules, check, grade};
use protocol::teach::{Job, JobResult, Problem, exercises};
use session::share_link::{Run, replay_message};

/// Runs a job to its end, which a never-ending command in a result or an exercise can delay indefinitely.
pub fn run(job: Job) -> JobResult {
    match job {
        Job::Grade { file, exercises, lang } => JobResult::Grade(grade::grade(&file, &exercises, lang)),
        Job::Check { exercise } => JobResult::Check(check::check(&exercise, Rules::Basic)),
        Job::Parse { exercise } => JobResult::Parse(parse(&exercise)),
        Job::Solve { exercise, steps } => JobResult::Solve(solve(&exercise, steps)),
        Job::Worksheet { exercise, lang, is_solved } => JobResult::Worksheet(if is_solved {
            solved_worksheet(&exercise, lang)
        } else {
            worksheet(&exercise, lang)
        }),
    }
}

fn parse(exercise: &str) -> Vec<Problem> {
    if let Some((line, _)) = exercises(exercise).get(1) {
        let message = "a second exercise starts here; a draft must have only one".to_owned();
        return vec![Problem { line: *line as u32, path: String::new(), message, warning: None }];
    }
    Lesson::parse(exercise).err().unwrap_or_default()
}

fn solve(exercise: &str, steps: usize) -> Result<Vec<u8>, String> {
    let mut player = Player::new(exercise)?;
    for index in 0..steps {
        if player.solve_step(index) != Ok(true) {
            break;
        }
    }
    replay_message(&[], vec![Run { end: player.engine.progress().event, inputs: player.log }])
}
