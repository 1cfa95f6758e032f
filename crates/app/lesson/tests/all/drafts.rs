//! What the exercise editor asks of the engine.

use crate::scripted;
use lesson::{Move, Player, job};
use protocol::lesson::Lang;
use protocol::teach::{Job, JobResult};
use protocol::{Command, ViewCommand};

const TEMPLATES: [&str; 4] = [
    include_str!("../../../../../static/templates/blank.yaml"),
    include_str!("../../../../../static/templates/question.yaml"),
    include_str!("../../../../../static/templates/repair.yaml"),
    include_str!("../../../../../static/templates/demonstration.yaml"),
];

#[test]
fn the_templates_pass_the_check() {
    for exercise in TEMPLATES {
        assert_eq!(job::run(Job::Check { exercise: exercise.into() }), JobResult::Check(Vec::new()));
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
