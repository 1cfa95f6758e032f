//! `etcdscope lesson`: for people who write lessons and try out grading.

use lesson::Lesson;
use lesson::Player;
use lesson::result::Logged;

const USAGE: &str = "usage:
  etcdscope lesson check FILE…    play each lesson's solution, other ways and wrong answers, and say what does not hold
  etcdscope lesson solve FILE     play the solution and print its result file, as the page makes one
";

/// The faults of each file; whether there are none.
fn check(files: &[String]) -> bool {
    let mut good = true;
    for file in files {
        let faults = match std::fs::read_to_string(file) {
            Ok(text) => lesson::check::check(&text),
            Err(e) => vec![e.to_string()],
        };
        if faults.is_empty() {
            println!("{file}: good");
        }
        for fault in &faults {
            println!("{file}: {fault}");
        }
        good &= faults.is_empty();
    }
    good
}

fn solve(file: &str) -> Result<(), String> {
    let text = std::fs::read_to_string(file).map_err(|e| format!("{file}: {e}"))?;
    let solution = Lesson::parse(&text).map_err(|faults| format!("{file}: {}", faults[0]))?.solution;
    let mut player = Player::new(&text)?;
    player.solve(&solution)?;
    let log = player.log.into_iter().map(|(event, input)| Logged { event, input }).collect();
    print!("{}", String::from_utf8_lossy(&player.desk.outcome("", log)?.to_bytes()));
    Ok(())
}

/// The exit status: 0 when all is well, 1 for faults.
pub fn run(args: &[String]) -> i32 {
    match args {
        [command, files @ ..] if command == "check" && !files.is_empty() => i32::from(!check(files)),
        [command, file] if command == "solve" => solve(file).map_or_else(
            |why| {
                eprintln!("etcdscope: {why}");
                1
            },
            |()| 0,
        ),
        _ => {
            eprint!("{USAGE}");
            2
        }
    }
}
