//! Variables: each learner's values, their checking and grading, and how they are printed.

use crate::results::assigned;
use lesson::grade::result::ResultFile;
use lesson::{Lesson, Player, Rules, Variant};
use protocol::lesson::{Inline, Lang};
use protocol::teach::{Block, Job, JobResult, MarkingSchemes, Work};

const EXERCISE: &str = r#"format: 1
id: own-key
title: Your key
variables:
- {name: key, kind: name, default: demo}
- {name: password, kind: password, default: secret}
- {name: member, kind: choice, default: m3, choices: [m2, m3]}
world: {kube: false}
files: {~/<<key>>: <<password|base64>>}
setup: [{fault: crash, member: <<member>>}, {sleep: 3s}]
steps:
- text: Store the password after revision {revision}.
  predict: {question: "Is there a quorum?", options: [It is lost, It holds], right: 2, why: Two run.}
  goals:
  - {text: Write something, cel: revision > 1}
  - {text: Store it at /<<key>>, cel: 'key("/<<key>>").text == "<<password>>"'}
solution:
- - etcdctl put /<<key>> $(base64 -d <<<key>>)
"#;

fn values(exercise: &str, variant: Variant) -> Vec<String> {
    let lesson = Lesson::parse_variant(exercise, Rules::Basic, variant).unwrap();
    lesson.values().into_iter().map(|(_, value)| value).collect()
}

fn solved(learner: Option<&str>) -> ResultFile {
    let mut player = Player::named(EXERCISE, learner).unwrap();
    player.solve().unwrap();
    player.engine.result_file(player.log).unwrap()
}

fn graded(result: &ResultFile, schemes: &MarkingSchemes) -> Work {
    lesson::grade::grade(&result.to_bytes(), schemes, Lang::En).remove(0)
}

fn problems(from: &str, to: &str) -> String {
    let problems = lesson::check::check(&EXERCISE.replace(from, to), Rules::Basic);
    problems.iter().map(ToString::to_string).collect::<Vec<_>>().join("\n")
}

#[test]
fn values_depend_on_the_name_and_the_exercise() {
    assert_eq!(values(EXERCISE, Variant::Default), ["demo", "secret", "m3"]);
    // Results that have been handed in rely on these values.
    let ann = values(EXERCISE, Variant::Learner("Ann Lee"));
    assert_eq!(ann, ["demo-s4w9z", "xvr9zg4skw", "m3"]);
    assert_eq!(values(&EXERCISE.replace("Store", "Put"), Variant::Learner(" ann  LEE")), ann);
    assert_ne!(values(EXERCISE, Variant::Learner("Ann Li"))[0], ann[0]);
    assert_ne!(values(&EXERCISE.replace("own-key", "retake"), Variant::Learner("Ann Lee"))[0], ann[0]);
}

#[test]
fn a_renamed_copy_fails_the_goal_that_uses_a_variable() {
    let outcome = |result: &ResultFile| {
        let grade = graded(result, &assigned(EXERCISE)).grade;
        (grade.steps[0].goals.clone(), grade.unverified.unwrap_or_default())
    };
    assert!(outcome(&solved(Some(" \u{200b}"))).1.starts_with("it has no name"));
    let mut result = solved(Some("Ann"));
    assert_eq!(outcome(&result), (vec![true, true], String::new()));
    result.learner = "Cy".into();
    assert!(matches!(outcome(&result), (goals, reason) if !goals[1] && reason == "made under another name"));
    result.lesson = solved(Some("Cy")).lesson;
    result.attempt.replay_version = 0;
    assert!(!outcome(&result).0[1]);
}

#[test]
fn default_values_count_only_outside_an_assignment() {
    let course = MarkingSchemes { built_in: vec![EXERCISE.into()], ..MarkingSchemes::default() };
    let result = ResultFile { learner: "Ann".into(), ..solved(None) };
    assert!(graded(&result, &course).grade.done() && graded(&solved(Some("Bo")), &course).grade.done());
    let Work { grade, replay, .. } =
        graded(&result, &MarkingSchemes { assigned: vec![EXERCISE.into()], ..course });
    assert!(!grade.done() && grade.unverified.unwrap().starts_with("made outside the assignment"));
    assert_eq!(replay.unwrap().outline.steps[0].goals[1], [Inline::Text("Store it at /‹key›".into())]);
}

#[test]
fn the_checker_plays_every_choice_and_tries_a_copy() {
    assert_eq!(problems("", ""), "");
    let literal = problems("put /<<key>>", "put /demo");
    assert!(
        literal.contains("variables: with key=demo-") && literal.contains("goal 2 is not met"),
        "{literal}"
    );
    assert!(problems("[m2, m3]", "[m2, m3, m2, m3, m5]").contains("member=m5: "));
    let copyable = EXERCISE.replace("/<<key>>", "/a").replace("<<<key>>", "a");
    let problems = lesson::check::check(&copyable, Rules::Basic);
    assert_eq!(problems[0].message, "the same commands solve every variant");
}

#[test]
fn mistakes_in_variables_are_reported_by_line() {
    for (from, to, expected) in [
        (
            "at /<<key>>",
            "at <<kye>>",
            "line 16: steps[0].goals[1].text: <<kye>> is not declared in `variables`",
        ),
        (
            "at /<<key>>",
            "at <<key|hex>>",
            "line 16: steps[0].goals[1].text: <<key|hex>>: the only encoding is base64",
        ),
        ("Your key", "Your <<key>>", "line 3: title: cannot use a variable"),
        ("[m2, m3]", "[]", "line 7: variables[2].choices: must be 2 to 10"),
        ("kind: choice, ", "", "line 7: variables[2].choices: needs `kind: choice`"),
        ("Write something", "cat <<EOF>>a; cat <<end >>b", ""),
    ] {
        assert_eq!(problems(from, to), expected);
    }
}

#[test]
fn only_the_answer_key_has_the_answers() {
    let blocks = |exercise: &str, is_solved| match lesson::job::run(Job::Worksheet {
        exercise: exercise.into(),
        lang: Lang::En,
        is_solved,
    }) {
        JobResult::Worksheet(blocks) => blocks.unwrap(),
        other => panic!("{other:?}"),
    };
    let [sheet, key] = [false, true].map(|is_solved| format!("{:?}", blocks(EXERCISE, is_solved)));
    for solution in [r#"It holds")], true"#, "Two run.", "etcdctl put /demo", "secret", r#"Value("1")"#] {
        assert_eq!((sheet.contains(solution), key.contains(solution)), (false, true), "{solution}");
    }
    assert!(sheet.contains("/‹key›") && sheet.contains("____"), "{sheet}");
    assert_eq!(blocks(&EXERCISE.replace("etcdctl put", "echo"), true).last(), Some(&Block::Unsolved));
}
