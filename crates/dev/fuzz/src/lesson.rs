//! Lesson files. The goals and texts of a valid one are evaluated in an etcd cluster, without playing its commands.

use crate::etcd;
use lesson::{Attempt, Lesson, Rules};
use protocol::host::Boot;
use protocol::lesson::Lang;
use session::Session;

/// A small lesson without Kubernetes.
pub const LESSON: &str = r#"format: 1
id: small
title: {en: Small}
world: {kube: false, members: 1}
steps:
- text: {en: "The `revision` is {revision + 1}."}
  remember: {first: revision}
  predict:
    question: {en: "Which?"}
    options: [{en: A}, {en: B}]
    right: 2
    why: {en: Because.}
  hints: [{en: Think.}]
- text: {en: Write a key.}
  evidence: {key: a, revision: "{revision}", part: history}
  actions:
  - {run: "etcdctl put a {revision}", fails: false}
  - {control: [{fault: isolate, member: leader}]}
  - {find: [{write: {key: "a*", verb: created}}], text: A}
  goals:
  - text: {en: Done}
    cel: 'key("a") != null || [1, 2].exists(n, n * 2 % 3 > size("ab")) && {"a": 1.5}["a"] < 2.0 ? "x".matches("^x+$") : false'
"#;

const BUILT_IN: [&str; 5] = [
    include_str!("../../../../static/templates/blank.yaml"),
    include_str!("../../../../static/templates/question.yaml"),
    include_str!("../../../../static/templates/repair.yaml"),
    include_str!("../../../../static/lessons/30-no-space.yaml"),
    include_str!("../../../../static/lessons/31-dead-member.yaml"),
];

pub fn run(data: &[u8]) {
    let Ok(text) = str::from_utf8(data) else { return };
    protocol::teach::exercises(text);
    let strict = Lesson::parse_with(text, Rules::Strict);
    let Ok(lesson) = Lesson::parse(text) else {
        return assert!(strict.is_err(), "the strict rules include the basic ones");
    };
    let session = Session::boot(Boot { config: etcd::config(), ..Boot::default() }).expect("it is valid");
    let mut attempt = Attempt::new(lesson.clone(), &session);
    for step in 0..lesson.steps.len() {
        attempt.revise(lesson.clone(), step, &session);
        attempt.render(&session, Lang::Ko);
    }
}

pub fn seeds() -> Vec<Vec<u8>> {
    BUILT_IN.into_iter().chain([LESSON]).map(Vec::from).collect()
}
