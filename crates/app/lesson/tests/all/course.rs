//! Built-in lessons, played by a learner who leaves the script in ways that they once misjudged.

use crate::actions::{plain, run};
use crate::scripted;
use lesson::{Move, Player};
use protocol::lesson::{Lang, Miss, Selection, Step};

fn start(name: &str) -> Player {
    let path = format!("{}/../../../static/lessons/{name}.yaml", env!("CARGO_MANIFEST_DIR"));
    Player::new(&std::fs::read_to_string(path).unwrap()).unwrap()
}

fn last_step(player: &Player) -> Step {
    player.engine.attempt().unwrap().render(player.engine.session(), Lang::En).steps.pop().unwrap()
}

#[test]
fn a_read_leaves_the_write_on_screen() {
    for script in [
        ["kubectl apply -f pod.yaml", "kubectl get pods"],
        ["kubectl apply -f pod.yaml; kubectl get pods", "ls"],
    ] {
        let mut player = start("01-apply");
        player.play(&scripted("answer: 1")).unwrap();
        script.into_iter().for_each(|line| run(&mut player, line));
        let shown = last_step(&player).request.into_iter().collect();
        let request = player.engine.session().probe().requests(u64::MAX, &shown, |_| true).remove(0);
        assert_eq!((request.verb.as_str(), request.resource.as_str()), ("POST", "pods"));
    }
}

#[test]
fn a_corrected_typo_is_part_of_the_history() {
    let mut player = start("14-partitioned-leader");
    let put = |value| {
        let line = format!("etcdctl --endpoints=127.0.0.1:32379 put /owner {value}");
        Move::line(1, &line, true)
    };
    assert_eq!(player.solve_step(0), Ok(true));
    assert_eq!(player.play_step(1, &[put("carl"), put("carol")]), Ok(true));
    assert_eq!(player.solve_step(2), Ok(true));
    let [alice, carl, _] = player.engine.session().probe().history("/owner")[..] else {
        panic!("three versions")
    };
    player.select(Selection::Revision { key: "/owner".into(), revision: alice });
    assert!(matches!(last_step(&player).current().unwrap().1.miss, Some(Miss::Selected(_))));
    player.select(Selection::Revision { key: "/owner".into(), revision: carl });
    assert!(player.engine.attempt().unwrap().done);
    assert!(plain(&last_step(&player).after).contains("carl"), "{:?}", last_step(&player).after);
}

#[test]
fn deleting_what_filled_the_database_is_a_loss() {
    let mut player = start("30-no-space");
    run(&mut player, "etcdctl del --prefix /registry/configmaps/default/");
    let step = last_step(&player);
    assert!(plain(&step.losses().next().unwrap().what).contains("report"), "{:?}", step.keep);
}

#[test]
fn a_later_write_does_not_change_which_command_a_step_is_about() {
    let mut player = start("06-deployment");
    run(&mut player, "kubectl create deployment web --image=nginx; sleep 10");
    let command = last_step(&player).command;
    run(&mut player, "kubectl create configmap other");
    assert!(command.is_some());
    assert_eq!(last_step(&player).command, command);
}

#[test]
fn a_prediction_hides_the_goals_after_it_and_guidance_waits_for_a_try() {
    let mut player = Player::new(
        r#"{format: 1, id: a, title: A, world: {kube: false}, steps: [{text: A,
        predict: {question: Q, options: [x, y], right: 1},
        actions: [{run: etcdctl get /a}, {goal: 'key("/a") != null', text: Put /a, unmet: 'Not at {revision}.'}],
        advice: [{when: 'key("/b") != null', text: That was /b.}]}]}"#,
    )
    .unwrap();
    let shown = |player: &Player| {
        let step = last_step(player);
        (step.listed_actions().len(), plain(&step.actions[1].unmet), plain(&step.advice))
    };
    assert_eq!(shown(&player), (1, String::new(), String::new()));
    player.play(&scripted("answer: 1")).unwrap();
    run(&mut player, "etcdctl get /a");
    assert_eq!(shown(&player), (2, String::new(), String::new()));
    run(&mut player, "etcdctl put /b 1");
    assert_eq!(shown(&player), (2, "Not at 2.".into(), "That was /b.".into()));
}
