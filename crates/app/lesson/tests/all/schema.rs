//! Keeps the published JSON Schema in step with the parser, whose errors list the fields and values that it accepts.

use lesson::Lesson;
use serde_json::Value;
use std::collections::BTreeSet;

const SCHEMA: &str = include_str!("../../../../../static/lesson.schema.json");

/// Asserts that the names at `pointer` in the schema are `others` and those that the parser offers in place of `bogus`.
fn assert_same(pointer: &str, exercise: &str, others: &[&str]) {
    let schema: Value = serde_json::from_str(SCHEMA).unwrap();
    let published: BTreeSet<&str> = match schema.pointer(pointer).expect(pointer) {
        Value::Object(fields) => fields.keys().map(String::as_str).collect(),
        values => values.as_array().unwrap().iter().filter_map(Value::as_str).collect(),
    };
    let problems = Lesson::parse(exercise).unwrap_err();
    let problem = problems.iter().find(|problem| problem.to_string().contains("bogus")).expect(exercise);
    let accepted = problem.message.split_once("one of ").unwrap().1.split(", ");
    assert_eq!(published, accepted.chain(others.iter().copied()).collect(), "{pointer}");
}

#[test]
fn the_schema_has_the_fields_and_values_of_the_format() {
    for (pointer, exercise) in [
        ("/properties", "bogus: 1"),
        ("/properties/track/enum", "track: bogus"),
        ("/properties/refused/items/properties", "refused: [{bogus: 1}]"),
        ("/properties/variables/items/properties", "variables: [{bogus: 1}]"),
        ("/properties/variables/items/properties/kind/enum", "variables: [{kind: bogus}]"),
        ("/properties/also/items/properties", "also: [{bogus: 1}]"),
        ("/$defs/text/anyOf/1/properties", "title: {bogus: 1}"),
        ("/properties/recap/properties", "recap: {bogus: 1}"),
        ("/$defs/world/properties", "world: {bogus: 1}"),
    ] {
        assert_same(pointer, exercise, &[]);
    }
    for (pointer, step) in [
        ("", "bogus: 1"),
        ("/stop/properties", "stop: {bogus: 1}"),
        ("/stop/properties/verb/enum", "stop: {verb: bogus}"),
        ("/predict/properties", "predict: {bogus: 1}"),
        ("/keep/items/properties", "keep: [{bogus: 1}]"),
        ("/goals/items/properties", "goals: [{bogus: 1}]"),
    ] {
        assert_same(&format!("/$defs/step/properties{pointer}"), &format!("steps: [{{{step}}}]"), &[]);
    }
    for (pointer, step) in [
        ("view/properties", "stage: {bogus: 1}"),
        ("viewName/enum", "stage: {view: bogus}"),
        ("phase/enum", "stage: {phase: bogus}"),
        ("view/properties/sizing/properties", "stage: {sizing: {bogus: 1}}"),
        ("view/properties/sizing/properties/tier/enum", "stage: {sizing: {tier: bogus}}"),
        ("target/properties", "actions: [{find: {bogus: 1}}]"),
        ("target/properties/metric/enum", "evidence: {metric: bogus}"),
        ("target/properties/write/properties", "evidence: {write: {bogus: 1}}"),
        ("target/properties/write/properties/verb/enum", "evidence: {write: {verb: bogus}}"),
        ("evidence/properties", "evidence: {bogus: 1}"),
        ("evidence/properties/part/enum", "evidence: {part: bogus}"),
    ] {
        assert_same(&format!("/$defs/{pointer}"), &format!("steps: [{{{step}}}]"), &[]);
    }
    let others = ["control", "step", "find", "wait", "goal", "solution", "enter", "wrong"];
    assert_same("/$defs/action/properties", "steps: [{actions: [{run: a, bogus: 1}]}]", &others);
    // The schema lists the tabs of all views.
    let tabs: [(&str, &[&str]); 8] = [
        ("keys", &["diagram", "table"]),
        ("bytes", &["explained", "hex"]),
        ("cache", &["request", "reads", "reflector", "store", "ring"]),
        ("raft", &["topology", "sequence", "guarantees"]),
        ("encryption", &["values", "providers", "rotation", "kms"]),
        ("storage", &["pages", "space", "maintenance"]),
        ("metrics", &["overview", "disk", "cache", "database"]),
        ("sizing", &["measured", "projected", "quoted"]),
    ];
    for (view, _) in tabs {
        let others = tabs.iter().filter(|(other, _)| *other != view).flat_map(|(_, names)| *names);
        assert_same(
            "/$defs/tab/enum",
            &format!("steps: [{{stage: {{view: {view}, tab: bogus}}}}]"),
            &others.copied().collect::<Vec<_>>(),
        );
    }
    assert_same("/$defs/stage/enum", "setup: [{hold: bogus}]", &[]);
}

#[test]
fn the_schema_has_every_move() {
    let moves = [
        "answer: 1",
        "line: a",
        "interrupt: 1",
        "fault: crash",
        "fault: slow-disk",
        "fault: stop-host",
        "fault: cut",
        "encryption: a",
        "file: a",
        "hold: a",
        "release: a",
        "safeguard: read-index",
        "workload: start",
        "sleep: 1s",
        "enter: a",
        "encrypt: a",
        "wait: a",
        "fault: recover",
    ];
    for (n, fields) in (1..).zip(moves) {
        assert_same(
            &format!("/$defs/move/anyOf/{n}/properties"),
            &format!("setup: [{{bogus: 1, {fields}}}]"),
            &[],
        );
    }
    assert_same("/$defs/move/anyOf/12/properties/safeguard/enum", "setup: [{safeguard: bogus}]", &[]);
    assert_same("/$defs/move/anyOf/13/properties/workload/enum", "setup: [{workload: bogus}]", &[]);
    let problems = Lesson::parse("setup: [{}]").unwrap_err();
    let kinds = problems.iter().find_map(|problem| problem.message.split_once("or one of ")).unwrap().1;
    for kind in kinds.split(", ") {
        assert!(moves.iter().any(|fields| fields.starts_with(kind)), "{kind}");
    }
}
