//! `etcdscope lesson`: tools for lesson authors.

use lesson::Lesson;
use lesson::Player;
use session::input_log::LoggedInput;

#[derive(clap::Subcommand)]
pub enum Command {
    /// Play each lesson's solution, alternatives and wrong answers, and report problems
    Check {
        #[arg(required = true)]
        files: Vec<String>,
    },
    /// Play a lesson's solution and print the result file
    Solve { file: String },
}

/// Prints the problems of each file and returns whether all files are valid.
fn check(files: &[String]) -> bool {
    let mut valid = true;
    for file in files {
        let problems = match std::fs::read_to_string(file) {
            Ok(text) => lesson::check::check(&text),
            Err(e) => vec![e.to_string()],
        };
        if problems.is_empty() {
            println!("{file}: good");
        }
        for problem in &problems {
            println!("{file}: {problem}");
        }
        valid &= problems.is_empty();
    }
    valid
}

fn solve(file: &str) -> Result<(), String> {
    let text = std::fs::read_to_string(file).map_err(|e| format!("{file}: {e}"))?;
    let solution = Lesson::parse(&text).map_err(|problems| format!("{file}: {}", problems[0]))?.solution;
    let mut player = Player::new(&text)?;
    player.solve(&solution)?;
    let log = player.log.into_iter().map(|(event, input)| LoggedInput { event, input }).collect();
    print!("{}", String::from_utf8_lossy(&player.engine.result_file("", log)?.to_bytes()));
    Ok(())
}

/// Runs the command and returns its exit status: 1 if a lesson has problems.
pub fn run(command: Command) -> i32 {
    let success = match command {
        Command::Check { files } => check(&files),
        Command::Solve { file } => solve(&file).inspect_err(|error| eprintln!("etcdscope: {error}")).is_ok(),
    };
    i32::from(!success)
}
