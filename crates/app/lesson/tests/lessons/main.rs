//! Runs the lesson checker on every lesson in `static/lessons`, as a test named `lessons/NN-NAME`.
//!
//! The variants and the slow and clumsy learners are played only if `ETCDSCOPE_FULL` is set, as it is by
//! `cargo xtask test --full`. So are the presentations, named `slides/NN-NAME`, of all but the tour.
//!
//! `main` lists the tests; `#[test]` has no effect in this file.

#[path = "../all/presenting.rs"]
mod presenting;

use lesson::Rules;
use libtest_mimic::{Arguments, Failed, Trial};
use protocol::lesson::{Lang, Track};
use protocol::slides::{Caption, Script};
use std::path::{Path, PathBuf};
use std::process::ExitCode;

/// As in the `etcdscope` command. The C library's allocator would take a sixth of the time.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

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
        Trial::test(name, move || check(&std::fs::read_to_string(&file)?))
    };
    let presented = |file: PathBuf| {
        let name = format!("slides/{}", file.file_stem().expect("a file name").display());
        let is_slow = std::env::var_os("ETCDSCOPE_FULL").is_none() && !name.ends_with("tour");
        Trial::test(name, move || present(std::fs::read_to_string(&file)?)).with_ignored_flag(is_slow)
    };
    let mut tests: Vec<Trial> =
        files().into_iter().map(lesson).chain(files().into_iter().map(presented)).collect();
    assert!(!tests.is_empty(), "static/lessons has no lessons");
    tests.extend([
        Trial::test("correct_options_are_balanced", correct_options_are_balanced),
        Trial::test("the_files_are_in_the_order_of_their_tracks", the_files_are_in_the_order_of_their_tracks),
        Trial::test("each_lesson_is_followed_by_its_challenge", each_lesson_is_followed_by_its_challenge),
        Trial::test("a_lesson_builds_on_earlier_ones", a_lesson_builds_on_earlier_ones),
        Trial::test("half_of_the_actions_are_the_learners_own", half_of_the_actions_are_the_learners_own),
        Trial::test("template_is_valid", || {
            check(&include_str!("../../new.yaml").replace("id: NAME", "id: new"))
        }),
    ]);
    libtest_mimic::run(&Arguments::from_args(), tests).exit_code()
}

/// Plays a lesson under the strict rules.
fn check(text: &str) -> Result<(), Failed> {
    let course = files().into_iter().map(std::fs::read_to_string).collect::<Result<Vec<_>, _>>()?;
    let is_full = std::env::var_os("ETCDSCOPE_FULL").is_some();
    let check = if is_full { lesson::check::check } else { lesson::check::check_solutions };
    let problems: Vec<_> = [check(text, Rules::Strict), lesson::check::vocabulary::check(text, &course)]
        .concat()
        .iter()
        .map(ToString::to_string)
        .collect();
    if problems.is_empty() { Ok(()) } else { Err(problems.join("\n").into()) }
}

/// Checks that every press of a lesson's presentation works, says something, and needs no earlier one.
fn present(text: String) -> Result<(), Failed> {
    let script = Script::Exercise(text);
    let deck = lesson::slides::deck(&script, Lang::En).map_err(|refusal| format!("{refusal:?}"))?;
    presenting::assert_any_route_gives_the_same(&script, &deck);
    let wrong =
        deck.slides.iter().find(|slide| slide.failure.is_some() || slide.caption == Caption::default());
    wrong.map_or(Ok(()), |slide| Err(format!("{slide:#?}").into()))
}

fn correct_options_are_balanced() -> Result<(), Failed> {
    let parse = |file| lesson::Lesson::parse(&std::fs::read_to_string(file).expect("a lesson is text"));
    let steps = files().into_iter().flat_map(|file| parse(file).expect("a valid lesson").steps);
    let correct: Vec<u16> = steps.filter_map(|step| Some(step.predict?.right.0 as u16)).collect();
    for position in 1..=6 {
        let (n, all) = (correct.iter().filter(|right| **right == position).count(), correct.len());
        let balanced = n * 2 <= all && (position > 3 || n * 100 >= all * 15);
        assert!(balanced, "option {position} is correct in {n} of {all} questions");
    }
    Ok(())
}

fn half_of_the_actions_are_the_learners_own() -> Result<(), Failed> {
    let parse = |file| lesson::Lesson::parse(&std::fs::read_to_string(file).expect("a lesson is text"));
    let all = files().into_iter().map(|file| parse(file).expect("a valid lesson"));
    let guided = all.filter(|lesson| lesson.is_focused && !lesson.is_challenge);
    let counts: Vec<_> = guided.map(|lesson| (lesson.own_actions(), lesson.id)).collect();
    let (own, all) = counts.iter().fold((0, 0), |sum, ((own, all), _)| (sum.0 + own, sum.1 + all));
    assert!(own * 2 >= all, "{own} of {all}: {counts:?}");
    Ok(())
}

fn the_files_are_in_the_order_of_their_tracks() -> Result<(), Failed> {
    let parse = |file| lesson::Lesson::parse(&std::fs::read_to_string(file).expect("a lesson is text"));
    let tracks: Vec<_> = files().into_iter().map(|file| parse(file).expect("a valid lesson").track).collect();
    assert!(tracks.is_sorted() && tracks[0] == Some(Track::Tour) && tracks[1] != tracks[0], "{tracks:?}");
    Ok(())
}

fn each_lesson_is_followed_by_its_challenge() -> Result<(), Failed> {
    let parse = |file| lesson::Lesson::parse(&std::fs::read_to_string(file).expect("a lesson is text"));
    let mut all = files().into_iter().map(|file| parse(file).expect("a valid lesson"));
    while let Some(lesson) = all.next() {
        assert_eq!(lesson.follows, None, "{} is not after its lesson", lesson.id);
        assert_eq!(lesson.is_challenge, lesson.track == Some(Track::Incidents), "{}", lesson.id);
        // A lesson with a recap of its own ends there: the tour, and one whose challenge is an incident.
        if lesson.recap.is_none() {
            let challenge = all.next().filter(|next| next.follows.as_ref() == Some(&lesson.id));
            let challenge = challenge.ok_or(format!("{} has no challenge", lesson.id))?;
            let kind = |lesson: &lesson::Lesson| (lesson.is_essential, lesson.is_focused);
            assert_eq!(kind(&challenge), kind(&lesson), "{}", lesson.id);
            let limit = if lesson.is_essential { 10 } else { 12 };
            assert!(lesson.minutes + challenge.minutes <= limit, "{} takes too long", lesson.id);
        }
    }
    Ok(())
}

/// The first hour comes before all other lessons, whatever the numbers of its files.
fn a_lesson_builds_on_earlier_ones() -> Result<(), Failed> {
    let parse = |file| lesson::Lesson::parse(&std::fs::read_to_string(file).expect("a lesson is text"));
    let all = files().into_iter().map(|file| parse(file).expect("a valid lesson"));
    let (essential, others): (Vec<_>, Vec<_>) =
        all.filter(|l| l.follows.is_none()).partition(|l| l.is_essential);
    let mut taken: Vec<&str> = essential.iter().map(|lesson| lesson.id.as_str()).collect();
    assert_eq!(taken, ["tour", "apply", "revisions", "deployment", "encryption", "leader", "cache"]);
    for lesson in &others {
        for id in &lesson.builds_on {
            assert!(taken.contains(&id.as_str()), "{} builds on {id}, which is not before it", lesson.id);
        }
        taken.push(&lesson.id);
    }
    Ok(())
}
