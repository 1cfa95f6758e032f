//! Runs the jobs of the teacher's tools.

use crate::worksheet::{solved_worksheet, worksheet};
use crate::{Lesson, Player, Rules, check, grade, slides, summary};
use protocol::teach::{Job, JobResult, Problem, exercises};
use session::share_link::{Run, replay_message};

/// Runs a job to its end, which a never-ending command in a result or an exercise can delay indefinitely.
pub fn run(job: Job) -> JobResult {
    match job {
        Job::Grade { file, exercises, lang } => JobResult::Grade(grade::grade(&file, &exercises, lang)),
        Job::Check { exercise } => JobResult::Check(check::check(&exercise, Rules::Basic)),
        Job::Parse { exercise } => JobResult::Parse(parse(&exercise)),
        Job::Solve { exercise, steps, with_actions } => {
            JobResult::Solve(solve(&exercise, steps, with_actions))
        }
        Job::Present { script, lang } => JobResult::Present(slides::deck(&script, lang)),
        Job::Summarize { exercises, lang } => {
            JobResult::Summarize(exercises.iter().map(|text| summary(text, lang)).collect())
        }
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
        return vec![Problem::at_line(*line as u32, message)];
    }
    Lesson::parse(exercise).err().unwrap_or_default()
}

fn solve(exercise: &str, steps: usize, with_actions: bool) -> Result<Vec<u8>, String> {
    let player = Player::solved_to(exercise, steps, with_actions)?;
    replay_message(&[], vec![Run { end: player.engine.progress().event, inputs: player.log }])
}
