//! Plays the scenario of every answer in `static/answers`, as a test named `answers/NN-NAME`. Its claims must hold, its
//! output must be the committed one, and its commands must be in a recording of upstream.
//! The test `answers/one-write` does the same for the [illustrated] article.
//!
//! `main` lists the tests; `#[test]` has no effect in this file.

mod illustrated;
#[path = "../all/presenting.rs"]
mod presenting;

use apimachinery::json::Json;
use lesson::scenario::Scenario;
use libtest_mimic::{Arguments, Failed, Trial};
use protocol::lesson::{Inline, Lang};
use protocol::slides::Script;
use script::{Markup, Text};
use serde_json::{Value, json};
use session::CommandRecord;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../..")
}

fn main() -> ExitCode {
    let entries = fs::read_dir(root().join("static/answers")).expect("the folder of answers").flatten();
    let files =
        entries.map(|entry| entry.path()).filter(|path| path.extension().is_some_and(|e| e == "yaml"));
    let test = |file: PathBuf| {
        Trial::test(format!("answers/{}", file.file_stem().expect("a file name").display()), move || {
            check(&file)
        })
    };
    let mut tests: Vec<Trial> = files.map(test).collect();
    assert!(!tests.is_empty(), "static/answers has no answers");
    tests.push(Trial::test("answers/one-write", || {
        let file = root().join("static/illustrated/one-write.yaml");
        check_committed(&file.with_extension("output.json"), &illustrated::play(&fs::read_to_string(&file)?)?)
    }));
    libtest_mimic::run(&Arguments::from_args(), tests).exit_code()
}

fn check(file: &Path) -> Result<(), Failed> {
    let text = fs::read_to_string(file)?;
    let answer = apimachinery::yaml::to_json_strict(text.as_bytes())?;
    if answer.get("scenario").is_none() && answer.get("limit").is_some() {
        return Ok(());
    }
    let scenario = Scenario::parse(&text)?;
    if answer.str_at("advice.en").contains("StorageVersionMigration") && !scenario.config.controllers {
        return Err("the advice cannot be tried in the scenario: a migration needs controllers".into());
    }
    let steps = scenario.play()?.commands;
    check_failure(&answer)?;
    check_markup(&answer)?;
    if std::env::var_os("ETCDSCOPE_FULL").is_some() {
        check_presentation(text)?;
    }
    let step = |(note, commands): (Option<&Text>, &Vec<_>)| {
        let note = note.map(|note| note.languages.map(Markup::literal));
        json!({"note": note, "commands": transcript(commands)})
    };
    check_committed(&file.with_extension("output.json"), &scenario.notes().zip(&steps).map(step).collect())?;
    check_recording(&answer, &steps.concat())
}

/// Checks that every press of the scenario's presentation works, and needs no earlier one.
fn check_presentation(scenario: String) -> Result<(), Failed> {
    let script = Script::Answer { question: String::new(), summary: String::new(), scenario };
    let deck = lesson::slides::deck(&script, Lang::En).map_err(|refusal| format!("{refusal:?}"))?;
    presenting::assert_any_route_gives_the_same(&script, &deck);
    let failed = deck.slides.iter().find(|slide| slide.failure.is_some());
    failed.map_or(Ok(()), |slide| Err(format!("{slide:#?}").into()))
}

/// Checks that the texts that slides show have no Markdown other than the markup of steps, in any language.
fn check_markup(answer: &Json) -> Result<(), Failed> {
    let notes = answer.items_at("scenario.steps").iter().filter_map(|step| step.get("note"));
    for text in notes.chain(["question", "verdict", "reason"].iter().filter_map(|field| answer.get(field))) {
        for lang in Lang::ALL {
            let has_markup = |text: &str| ["`", "*", "](", "<", "\\"].iter().any(|mark| text.contains(mark));
            let runs = Markup::parse(text.str_at(lang.tag()))?.literal().concat();
            if let Some(run) = runs.iter().find(|run| matches!(run, Inline::Text(text) if has_markup(text))) {
                return Err(format!("a slide would show markup: {run:?}").into());
            }
        }
    }
    Ok(())
}

/// Plays the scenario as far as its `failure`, where the playground opens it.
fn check_failure(answer: &Json) -> Result<(), Failed> {
    let Some(failure) = answer.get("failure") else { return Ok(()) };
    if failure.get("steps").and_then(Json::as_int) >= Some(answer.items_at("scenario.steps").len() as i64) {
        return Err("`failure.steps` must leave a step for the repair".into());
    }
    let mut shortened = answer.clone();
    shortened.set_at("scenario.until", failure.clone());
    Scenario::parse(&shortened.to_text())?
        .play()
        .map(drop)
        .map_err(|reason| format!("failure: {reason}").into())
}

/// Returns the commands of a step, with their lines of output.
fn transcript(commands: &[CommandRecord]) -> Value {
    let command = |command: &CommandRecord| {
        let output = String::from_utf8_lossy(&command.output);
        let is_binary = output.contains(|c: char| c == '\u{fffd}' || c.is_control() && !c.is_whitespace());
        assert!(!is_binary, "a page cannot show the output of `{}`: {output:?}", command.line);
        json!({"command": command.line, "output": output.trim_end().lines().collect::<Vec<_>>()})
    };
    commands.iter().map(command).collect()
}

/// Compares an output with the committed file, which is written first if `ETCDSCOPE_GENERATE` is set.
fn check_committed(file: &Path, output: &Value) -> Result<(), Failed> {
    let actual = serde_json::to_string_pretty(output)? + "\n";
    if std::env::var_os("ETCDSCOPE_GENERATE").is_some() {
        fs::write(file, &actual)?;
    }
    if fs::read_to_string(file).unwrap_or_default() != actual {
        return Err(
            format!("the output has changed; `cargo xtask generate answers` accepts it:\n{actual}").into()
        );
    }
    Ok(())
}

/// Checks that the answer's recording has its commands, in order. The recording's own test compares the output.
fn check_recording(answer: &Json, commands: &[CommandRecord]) -> Result<(), Failed> {
    let name = match (answer.str_at("recording"), answer.str_at("unrecorded")) {
        ("", "") => return Err("name the `recording`, or say in `unrecorded` why there can be none".into()),
        ("", _) => return Ok(()),
        (name, _) => name,
    };
    let golden = root().join("tests/golden");
    if fs::read_to_string(golden.join("expected-differences.txt"))?.contains(name) {
        return Err(format!("{name} differs from upstream").into());
    }
    let script =
        fs::read_to_string(golden.join(format!("{name}.golden"))).map_err(|e| format!("{name}: {e}"))?;
    let mut rest = script.as_str();
    for command in commands {
        let at = rest.find(&format!("\n$ {}\n", command.line.replace('\n', "\n> ")));
        rest = &rest[1 + at.ok_or(format!("{name} does not run `{}`", command.line))?..];
    }
    Ok(())
}
