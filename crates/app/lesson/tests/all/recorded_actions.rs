//! An action that the editor has recorded is judged by its requests.

use crate::editor::Editor;
use crate::results::line;
use lesson::check::check;
use lesson::{Player, Rules};
use page_state::teach::edits::{Document, Part};

/// Returns an exercise whose one action is this recorded command, after the ConfigMap `demo` and the key `/a`.
fn recorded(command: &str) -> Editor {
    let mut editor = Editor::new(true);
    editor.draft.set("setup", ["kubectl create configmap demo", "etcdctl put /a 1"]);
    editor.record(Part::Actions(0), &[line(command)]);
    editor
}

fn counts(editor: &Editor, learner: Option<&str>, command: &str) -> bool {
    let mut player = Player::named(&editor.text(), learner).unwrap();
    player.play(&line(command)).unwrap();
    player.engine.attempt().unwrap().done
}

#[test]
fn any_spelling_counts_and_another_request_does_not() {
    for (command, same, other) in [
        (
            "kubectl create configmap new --from-literal=a=1",
            "kubectl -n default create cm --from-literal a=1 new",
            "kubectl create configmap new --from-literal=a=2",
        ),
        ("kubectl get configmap demo", "kubectl get cm/demo", "kubectl get configmaps"),
        (
            "kubectl delete configmap demo",
            "kubectl delete cm demo",
            "kubectl delete cm demo --dry-run=server",
        ),
        ("kubectl create configmap demo", "kubectl create cm demo", "kubectl create cm demo --bogus"),
        ("etcdctl get /a --prefix", "etcdctl get --prefix '/a'", "etcdctl get /a"),
        ("echo a", "echo  a", "echo 'a'"),
        ("etcdctl get /a > a.txt", "etcdctl get /a > a.txt", "etcdctl get /a"),
    ] {
        let editor = recorded(command);
        assert_eq!([same, other].map(|line| counts(&editor, None, line)), [true, false], "{}", editor.text());
    }
}

#[test]
fn a_failure_is_recorded_with_its_status_and_no_other_failure_counts() {
    let mut editor = recorded("kubectl create configmap demo");
    let action = &editor.draft.0["steps"][0]["actions"][0];
    let noted = [&action["fails"], &action["status"], &action["requests"][0]["status"]];
    assert_eq!(noted.map(ToString::to_string), ["true", "1", "\"409\""]);
    editor.draft.set("setup", ["kubectl config set-context --current --namespace=none"]);
    let problems = check(&editor.text(), Rules::Basic);
    assert!(problems[0].message.contains("did not end with the recorded status"), "{problems:?}");
}

#[test]
fn in_a_variant_the_command_needs_the_values_of_its_variables() {
    let mut editor = recorded("kubectl create configmap new");
    editor.draft.set("variables", serde_json::json!([{"name": "name", "kind": "name", "default": "new"}]));
    editor.draft.set("steps.0.actions.0.run", "kubectl create configmap <<name>>");
    let name = Player::named(&editor.text(), Some("Ann"))
        .unwrap()
        .engine
        .attempt()
        .unwrap()
        .lesson
        .values()
        .remove(0)
        .1;
    let counts = |name: &str| counts(&editor, Some("Ann"), &format!("kubectl create cm {name}"));
    assert_eq!([counts(&name), counts("other")], [true, false]);
}

#[test]
fn a_solution_can_repeat_the_actions_or_follow_them() {
    let problems = |own: &str, all: &str| {
        let step = format!(
            r#"{{actions: [{{run: etcdctl put /a 1}}], goals: [{{text: B, cel: 'key("/a").version == 2'}}], solution: [{own}]}}"#
        );
        let text = format!(
            "{{format: 1, id: a, title: A, world: {{kube: false}}, steps: [{step}], solution: [[{all}]]}}"
        );
        check(&text, Rules::Basic).len()
    };
    let (same, other) = ("etcdctl put /a 1", "etcdctl put /a 2");
    assert_eq!([problems(same, ""), problems("", other), problems("", &format!("{same}, {other}"))], [0; 3]);
    assert_eq!(problems("", same), 1);
}
