//! Built-in lessons, played by a learner who leaves the script in ways that they once misjudged.

use crate::actions::{plain, run};
use crate::scripted;
use lesson::{Move, Player};
use page_state::views::overview::picture;
use predict::network::Network;
use protocol::lesson::{Lang, Step};
use protocol::query::{ReplicationQuery, SubscriptionId};
use protocol::{Command, Event, ViewCommand};

fn start(name: &str) -> Player {
    let path = format!("{}/../../../static/lessons/{name}.yaml", env!("CARGO_MANIFEST_DIR"));
    Player::new(&std::fs::read_to_string(path).unwrap()).unwrap()
}

fn last_step(player: &Player) -> Step {
    player.engine.attempt().unwrap().render(player.engine.session(), Lang::En).steps.pop().unwrap()
}

/// Returns the lines below the members in the picture of an election.
fn election(player: &mut Player) -> Vec<String> {
    let query = ReplicationQuery { selected: None }.into();
    player.engine.handle(Command::View(ViewCommand::Subscribe { id: SubscriptionId(1), query }));
    let Some(Event::QueryResult { result, .. }) =
        player.engine.take_events().into_iter().rfind(|e| matches!(e, Event::QueryResult { .. }))
    else {
        panic!("a result is sent at once")
    };
    let network = Network { cluster: &player.engine.session().probe().cluster(None), holds: &[] };
    let replication = result.decode::<ReplicationQuery>().unwrap();
    let lines = picture::election(i18n::T::default(), network, &replication);
    lines.into_iter().map(|(_, line)| line).collect()
}

#[test]
fn a_read_leaves_the_write_on_screen() {
    let text = r#"{format: 1, id: a, title: A, world: {controllers: false}, steps: [{text: A, actions: [
        {goal: 'key("/registry/configmaps/default/a") != null', text: B}, {step: admission}]}]}"#;
    for script in [
        ["kubectl create configmap a", "kubectl get configmaps"],
        ["kubectl create configmap a; kubectl get configmaps", "ls"],
    ] {
        let mut player = Player::new(text).unwrap();
        script.into_iter().for_each(|line| run(&mut player, line));
        let shown = last_step(&player).request.into_iter().collect();
        let request = player.engine.session().probe().requests(u64::MAX, &shown, |_| true).remove(0);
        assert_eq!((request.verb.as_str(), request.resource.as_str()), ("POST", "configmaps"));
    }
}

#[test]
fn the_election_shows_the_refusal_and_then_the_vote() {
    for (behind, other, reading) in [("m3", "m2", 1), ("m2", "m3", 1), ("m3", "m2", 47), ("m2", "m3", 47)] {
        let mut player = start("13-leader");
        let fault = |fault, member| scripted(&format!("{{fault: {fault}, member: {member}}}"));
        let read = scripted(&format!("sleep: {reading}s"));
        let write = Move::line(1, "kubectl patch configmap shop -p 'data: {color: blue}'", true);
        assert_eq!(player.play_step(0, &[read, fault("crash", behind), write]), Ok(true));
        // The step is frozen, so however long the learner takes, one second passes after the crash.
        let moves = [fault("crash", "m1"), scripted("sleep: 1s"), fault("restart", behind)];
        assert_eq!(player.play_step(1, &moves), Ok(true));
        let refusal = format!("{other} refuses to vote for {behind}, which is behind it.");
        assert_eq!(election(&mut player), [refusal, format!("{behind} votes for {other}.")]);
    }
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
