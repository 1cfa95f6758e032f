//! Runs the lesson checker on every lesson in `static/lessons`.

use lesson::Rules;
use protocol::lesson::Track;
use std::path::{Path, PathBuf};

fn files() -> Vec<PathBuf> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../../static/lessons");
    let mut files: Vec<PathBuf> =
        std::fs::read_dir(folder).expect("the folder of lessons").flatten().map(|e| e.path()).collect();
    files.retain(|p| p.extension().is_some_and(|e| e == "yaml"));
    files.sort();
    files
}

/// Checks every fourth lesson, starting at `part`, so that the shards run in parallel.
fn play(part: usize) {
    let mut problems = Vec::new();
    for file in files().iter().skip(part).step_by(4) {
        let text = std::fs::read_to_string(file).expect("a lesson is text");
        let name = file.file_name().unwrap_or_default().to_string_lossy().into_owned();
        problems
            .extend(lesson::check::check(&text, Rules::Strict).into_iter().map(|f| format!("{name}: {f}")));
    }
    assert!(problems.is_empty(), "\n{}", problems.join("\n"));
}

#[test]
fn lessons_are_valid_1() {
    play(0);
}

#[test]
fn lessons_are_valid_2() {
    play(1);
}

#[test]
fn lessons_are_valid_3() {
    play(2);
}

#[test]
fn lessons_are_valid_4() {
    play(3);
}

#[test]
fn correct_options_are_balanced() {
    let parse = |file| lesson::Lesson::parse(&std::fs::read_to_string(file).expect("a lesson is text"));
    let steps = files().into_iter().flat_map(|file| parse(file).expect("a valid lesson").steps);
    let correct: Vec<u16> = steps.filter_map(|step| Some(step.predict?.right)).collect();
    for position in 1..=6 {
        let (n, all) = (correct.iter().filter(|right| **right == position).count(), correct.len());
        let balanced = n * 2 <= all && (position > 3 || n * 100 >= all * 15);
        assert!(balanced, "option {position} is correct in {n} of {all} questions");
    }
}

#[test]
fn the_files_are_in_the_order_of_their_tracks() {
    let parse = |file| lesson::Lesson::parse(&std::fs::read_to_string(file).expect("a lesson is text"));
    let tracks: Vec<_> = files().into_iter().map(|file| parse(file).expect("a valid lesson").track).collect();
    assert!(tracks.is_sorted() && tracks[0] == Some(Track::Tour) && tracks[1] != tracks[0], "{tracks:?}");
}

#[test]
fn template_is_valid() {
    let text = include_str!("../../new.yaml").replace("id: NAME", "id: new");
    assert_eq!(lesson::check::check(&text, Rules::Strict), []);
}
