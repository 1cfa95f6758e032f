//! What the exercise editor asks of the engine.

use crate::editor::Draft;
use crate::scripted;
use lesson::check::check;
use lesson::{Move, Player, Rules, job};
use page_state::teach::edits;
use protocol::lesson::Lang;
use protocol::teach::{Job, JobResult, ProblemKind};
use protocol::{Command, ViewCommand};
use std::collections::BTreeMap;

const TEMPLATES: [&str; 4] = [
    include_str!("../../../../../static/templates/blank.yaml"),
    include_str!("../../../../../static/templates/question.yaml"),
    include_str!("../../../../../static/templates/repair.yaml"),
    include_str!("../../../../../static/templates/demonstration.yaml"),
];

#[test]
fn the_templates_pass_the_check_but_for_the_opening_of_a_demonstration() {
    let kinds = |exercise| check(exercise, Rules::Basic).into_iter().map(|p| p.kind).collect::<Vec<_>>();
    assert_eq!(TEMPLATES.map(kinds), [vec![], vec![], vec![], vec![ProblemKind::Placeholder]]);
}

#[test]
fn the_goal_of_a_template_has_its_form() {
    for exercise in &TEMPLATES[..3] {
        let json = apimachinery::yaml::to_json_strict(exercise.as_bytes()).unwrap().to_text();
        let draft = Draft(serde_json::from_str(&json).unwrap());
        assert!(edits::goal_form(&draft, "steps.0.goals.0").is_some(), "{exercise}");
    }
}

#[test]
fn the_check_knows_the_placeholders_of_every_language() {
    let known: Vec<_> = include_str!("../../src/check/placeholders.txt").lines().collect();
    for lang in Lang::ALL {
        let path = format!("{}/../../../static/locales/{}.json", env!("CARGO_MANIFEST_DIR"), lang.tag());
        let texts: BTreeMap<String, String> = serde_json::from_slice(&std::fs::read(path).unwrap()).unwrap();
        for (key, text) in texts {
            let is_placeholder = key == "exercise.step.text" || key.starts_with("exercise.find.");
            assert!(!is_placeholder || known.contains(&text.as_str()), "add to placeholders.txt: {text}");
        }
    }
}

#[test]
fn a_changed_goal_is_evaluated_in_the_running_cluster() {
    let draft = |cel: &str| {
        format!(
            "{{format: 1, id: a, title: A, steps: [{{text: B, remember: {{leader: leader}}, goals: [{{text: C, cel: '{cel}'}}]}}]}}"
        )
    };
    let mut player = Player::new(&draft("false")).unwrap();
    player.play(&Move::line(1, "kubectl get pods", true)).unwrap();
    player.play(&scripted("{fault: crash, member: leader}")).unwrap();
    player.play(&scripted("sleep: 5s")).unwrap();
    let mut is_met = |cel| {
        player.engine.handle(Command::View(ViewCommand::Draft { text: draft(cel), step: 0 }));
        player.engine.attempt().unwrap().steps[0].actions[0].met
    };
    assert!(is_met(r#"leader != "" && leader != was.leader"#));
    assert!(!is_met("revision < 0"));
    assert!(is_met(r#"format_size(2147483648).matches("^2[.]1.GB$")"#));
    assert!(is_met(r#"requests.exists(r, r.resource == "pods")"#));
}

#[test]
fn a_step_before_the_one_in_the_preview_can_change() {
    let draft = |first: &str| {
        format!("{{format: 1, id: a, title: A, world: {{kube: false}}, steps: [{first}, {{text: B}}]}}")
    };
    let mut engine = Player::solved_to(&draft("{text: A}"), 1, false).unwrap().engine;
    engine.handle(Command::View(ViewCommand::Draft { text: draft("{actions: [{run: ls}]}"), step: 1 }));
    let shown = engine.attempt().unwrap().render(engine.session(), Lang::En);
    assert_eq!(shown.steps.iter().map(|step| step.actions.len()).collect::<Vec<_>>(), [1, 0]);
}

#[test]
fn a_draft_is_one_exercise() {
    let JobResult::Parse(problems) = job::run(Job::Parse { exercise: "id: a\n---\nid: b".into() }) else {
        panic!()
    };
    assert_eq!(problems.iter().map(|problem| problem.line).collect::<Vec<_>>(), [2]);
}
