//! `etcdscope lesson`: tools for lesson authors.

use crate::output::{message, print, report};
use lesson::{Lesson, Player, Rules};

#[derive(clap::Subcommand)]
pub enum Command {
    /// Play each lesson's actions, solution, alternatives and wrong answers, and report problems
    Check {
        /// Apply the rules for built-in lessons, such as three languages, hints, evidence and a find action
        #[arg(long)]
        strict: bool,
        #[arg(required = true)]
        files: Vec<String>,
    },
    /// Play a lesson's solution and print the result file
    Solve {
        file: String,
        /// Solve the variant of the learner with this name, and put the name in the result
        #[arg(long, value_name = "NAME")]
        learner: Option<String>,
    },
}

/// Prints the problems of each file and returns whether all files are valid.
fn check(files: &[String], rules: Rules) -> Result<bool, String> {
    let mut all_valid = true;
    for file in files {
        let say = |text: &str| print(&message(file, text));
        let text = std::fs::read_to_string(file);
        let problems = text.as_ref().map(|text| {
            let mut problems = lesson::check::check(text, rules);
            if rules == Rules::Strict {
                problems.extend(lesson::check::vocabulary::check(text, &files_beside(file.as_ref())));
            }
            problems
        });
        match &problems {
            Ok(problems) => problems.iter().try_for_each(|problem| say(&problem.to_string()))?,
            Err(error) => say(&error.to_string())?,
        }
        let valid = problems.is_ok_and(|problems| problems.iter().all(|problem| problem.is_warning()));
        if valid {
            say("good")?;
        }
        all_valid &= valid;
    }
    Ok(all_valid)
}

/// Reads the YAML files in this one's folder, in the order of their names: the lessons of its course.
fn files_beside(file: &std::path::Path) -> Vec<String> {
    let file = file.canonicalize().unwrap_or_default();
    let folder = file.parent().and_then(|folder| folder.read_dir().ok());
    let mut paths: Vec<_> = folder.into_iter().flatten().flatten().map(|entry| entry.path()).collect();
    paths.retain(|path| path.extension().is_some_and(|e| e == "yaml"));
    paths.sort();
    paths.into_iter().filter_map(|path| std::fs::read_to_string(path).ok()).collect()
}

fn solve(file: &str, learner: Option<String>) -> Result<(), String> {
    let text = std::fs::read_to_string(file).map_err(|e| format!("{file}: {e}"))?;
    Lesson::parse(&text).map_err(|problems| format!("{file}: {}", problems[0]))?;
    let mut player = Player::named(&text, learner.as_deref())?;
    player.solve()?;
    let mut result = player.engine.result_file(player.log)?;
    result.learner = learner.unwrap_or_default();
    print(&String::from_utf8_lossy(&result.to_bytes()))
}

/// Runs the command and returns its exit status: 1 if a lesson has problems.
pub fn run(command: Command) -> Result<i32, String> {
    let success = match command {
        Command::Check { strict, files } => check(&files, if strict { Rules::Strict } else { Rules::Basic })?,
        Command::Solve { file, learner } => solve(&file, learner).inspect_err(|error| report(error)).is_ok(),
    };
    Ok(i32::from(!success))
}
