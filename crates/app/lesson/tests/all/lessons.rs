//! Plays every lesson of `static/lessons`: solutions and other ways are accepted, wrong answers refused where the file says.

use std::path::{Path, PathBuf};

fn files() -> Vec<PathBuf> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../../static/lessons");
    let mut files: Vec<PathBuf> =
        std::fs::read_dir(folder).expect("the folder of lessons").flatten().map(|e| e.path()).collect();
    files.retain(|p| p.extension().is_some_and(|e| e == "yaml"));
    files.sort();
    files
}

/// The lessons whose place in the folder is `part` modulo 4: the test runner plays the parts side by side.
fn play(part: usize) {
    let mut faults = Vec::new();
    for file in files().iter().skip(part).step_by(4) {
        let text = std::fs::read_to_string(file).expect("a lesson is text");
        let name = file.file_name().unwrap_or_default().to_string_lossy().into_owned();
        faults.extend(lesson::check::check(&text).into_iter().map(|f| format!("{name}: {f}")));
    }
    assert!(faults.is_empty(), "\n{}", faults.join("\n"));
}

#[test]
fn lessons_hold_1() {
    play(0);
}

#[test]
fn lessons_hold_2() {
    play(1);
}

#[test]
fn lessons_hold_3() {
    play(2);
}

#[test]
fn lessons_hold_4() {
    play(3);
}

/// What `cargo xtask lesson new` writes.
#[test]
fn a_new_lesson_holds() {
    let text = include_str!("../../new.yaml").replace("id: NAME", "id: new");
    assert_eq!(lesson::check::check(&text), Vec::<String>::new());
}
