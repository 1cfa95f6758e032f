//! Lessons and saved inputs that use older names keep working.

use protocol::Input;
use trace::Stage;

const LESSON: &str = r#"
format: 1
id: aliases
title: {en: a, ko: a, ja: a}
minutes: 1
question: {en: a, ko: a, ja: a}
world: {members: 1, nodes: 0, controllers: false}
steps:
- text: {en: a, ko: a, ja: a}
  stage: {view: pipeline, station: answer}
  stop: {stage: response, verb: PUT}
  goals:
  - text: {en: a, ko: a, ja: a}
    cel: requests.exists(r, "answer" in r.stations && r.answered_by == "etcd")
  - text: {en: a, ko: a, ja: a}
    cel: requests.exists(r, "response" in r.stages && r.served_by == "etcd")
  hints: [{en: a, ko: a, ja: a}, {en: b, ko: b, ja: b}, {en: c, ko: c, ja: c}]
solution: [[{hold: answer}, {release: response}, kubectl get namespace default]]
also: [[kubectl get namespace kube-system]]
refused:
- {moves: [kubectl get namespaces], step: 1, goal: 1}
- {moves: [etcdctl get /a], step: 1, goal: 1}
- {moves: [{hold: answer}], step: 1, goal: 1}
"#;

#[test]
fn lessons_accept_old_and_new_names() {
    assert_eq!(lesson::check::check(LESSON, lesson::Rules::Basic), []);
    let step = &lesson::Lesson::parse(LESSON).expect("a valid lesson").steps[0];
    assert_eq!(step.view.as_ref().and_then(|view| view.stage), Some(Stage::Response));
    assert_eq!(step.view.as_ref().map(|view| view.view.as_str()), Some("overview"));
    assert_eq!(step.stop.as_ref().map(|stop| stop.stage), Some(Stage::Response));
}

#[test]
fn saved_inputs_accept_old_names() {
    let saved = r#"[{"Hold":{"station":"answer"}},{"Release":{"trace":7,"station":"client-txn"}}]"#;
    let inputs: Vec<Input> = serde_json::from_str(saved).expect("valid inputs");
    assert_eq!(inputs[0], Input::Hold { trace: None, stage: Stage::Response, process: None });
    assert_eq!(inputs[1], Input::Release { trace: Some(7), stage: Stage::ClientTxn, process: None });
}
