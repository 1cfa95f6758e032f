//! Runs the lesson checker on every lesson in `static/lessons`, as a test named `lessons/NN-NAME`.
//!
//! `main` lists the tests; `#[test]` has no effect in this file.

use lesson::Rules;
use libtest_mimic::{Arguments, Failed, Trial};
use protocol::lesson::Track;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

fn files() -> Vec<PathBuf> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../../static/lessons");
    let mut files: Vec<PathBuf> =
        std::fs::read_dir(folder).expect("the folder of lessons").flatten().map(|e| e.path()).collect();
    files.retain(|p| p.extension().is_some_and(|e| e == "yaml"));
    files.sort();
    files
}

fn main() -> ExitCode {
    let lesson = |file: PathBuf| {
        let name = format!("lessons/{}", file.file_stem().expect("a file name").display());
        Trial::test(name, move || check(&std::fs::read_to_string(file)?))
    };
    let mut tests: Vec<Trial> = files().into_iter().map(lesson).collect();
    assert!(!tests.is_empty(), "static/lessons has no lessons");
    tests.extend([
        Trial::test("correct_options_are_balanced", correct_options_are_balanced),
        Trial::test("the_files_are_in_the_order_of_their_tracks", the_files_are_in_the_order_of_their_tracks),
        Trial::test("template_is_valid", || {
            check(&include_str!("../new.yaml").replace("id: NAME", "id: new"))
        }),
    ]);
    libtest_mimic::run(&Arguments::from_args(), tests).exit_code()
}

/// Plays a lesson under the strict rules.
fn check(text: &str) -> Result<(), Failed> {
    let problems: Vec<_> =
        lesson::check::check(text, Rules::Strict).iter().map(ToString::to_string).collect();
    if problems.is_empty() { Ok(()) } else { Err(problems.join("\n").into()) }
}

fn correct_options_are_balanced() -> Result<(), Failed> {
    let parse = |file| lesson::Lesson::parse(&std::fs::read_to_string(file).expect("a lesson is text"));
    let steps = files().into_iter().flat_map(|file| parse(file).expect("a valid lesson").steps);
    let correct: Vec<u16> = steps.filter_map(|step| Some(step.predict?.right)).collect();
    for position in 1..=6 {
        let (n, all) = (correct.iter().filter(|right| **right == position).count(), correct.len());
        let balanced = n * 2 <= all && (position > 3 || n * 100 >= all * 15);
        assert!(balanced, "option {position} is correct in {n} of {all} questions");
    }
    Ok(())
}

fn the_files_are_in_the_order_of_their_tracks() -> Result<(), Failed> {
    let parse = |file| lesson::Lesson::parse(&std::fs::read_to_string(file).expect("a lesson is text"));
    let tracks: Vec<_> = files().into_iter().map(|file| parse(file).expect("a valid lesson").track).collect();
    assert!(tracks.is_sorted() && tracks[0] == Some(Track::Tour) && tracks[1] != tracks[0], "{tracks:?}");
    Ok(())
}
