//! Keep conditions: what breaks one, which input is blamed, and where the way back leads.

use crate::actions::{plain, run, shown, start};
use crate::scripted;
use lesson::{Move, Player};
use protocol::lesson::{KeepStatus, Lang, Loss};
use protocol::{Fault, Input};

const KEEP: &str = "keep: [{text: K, cel: 'key(\"/a\") != null', lost: 'Gone at {revision}.'}]";

/// Starts an exercise whose second step needs the key `/a`, and ends when `/b` exists.
fn at_second_step(first: &str) -> Player {
    let mut player = Player::new(&format!(
        "{{format: 1, id: a, title: A, world: {{kube: false}}, setup: [etcdctl put /a 1], steps: [\
         {{text: B, actions: [{{goal: 'key(\"/first\") != null', text: C}}]}}, \
         {{text: B, {KEEP}, actions: [{{goal: 'key(\"/b\") != null', text: C}}]}}]}}"
    ))
    .unwrap();
    run(&mut player, first);
    assert_eq!(player.step(), 2);
    player
}

fn status(player: &Player) -> KeepStatus {
    let mut steps = player.engine.attempt().unwrap().render(player.engine.session(), Lang::En).steps;
    steps.pop().unwrap().keep.remove(0).status
}

fn loss(player: &Player) -> Loss {
    let KeepStatus::Broken(loss) = status(player) else { panic!("{:?}", status(player)) };
    loss
}

fn line(line: &str) -> Vec<Input> {
    vec![Input::TermLine { term: 1, line: line.into() }]
}

#[test]
fn a_loss_names_its_command_and_a_repair_counts() {
    let mut player = at_second_step("etcdctl put /first 1");
    run(&mut player, "etcdctl del /a");
    let deletion = player.log.last().unwrap().clone();
    run(&mut player, "etcdctl put /b 1");
    let Loss { what, inputs, before } = loss(&player);
    assert_eq!((plain(&what), inputs), ("Gone at 5.".into(), line("etcdctl del /a")));
    assert_eq!((before.event, before.inputs), (deletion.event, 2));
    assert!(!player.engine.attempt().unwrap().done);
    run(&mut player, "etcdctl put /a 1");
    assert!(player.engine.attempt().unwrap().done);
}

#[test]
fn a_delayed_loss_is_not_blamed_on_a_read() {
    let mut player = at_second_step("etcdctl put /first 1");
    let expiring = "etcdctl put /a 1 --lease=$(etcdctl lease grant 5 | cut -d' ' -f2)";
    for command in
        [expiring, "etcdctl get /a", "ls", "etcdctl member list", "etcdctl snapshot save b", "sleep 10"]
    {
        run(&mut player, command);
    }
    assert_eq!(loss(&player).inputs, line(expiring));
}

#[test]
fn a_loop_in_another_terminal_is_not_blamed() {
    for (work, loop_starts_first) in
        [("get /x", true), ("get /x", false), ("put /x 1", true), ("put /x 1", false)]
    {
        let mut player = at_second_step("etcdctl put /first 1");
        let deletion = "sleep 2; etcdctl del /a";
        let mut lines =
            [(1, deletion.to_owned()), (2, format!("while true; do etcdctl {work}; sleep 0.1; done"))];
        lines.rotate_left(loop_starts_first.into());
        for (terminal, line) in lines {
            player.play(&Move::line(terminal, &line, false)).unwrap();
        }
        player.play(&scripted("sleep: 4s")).unwrap();
        assert_eq!(loss(&player).inputs, line(deletion), "{work}, first: {loop_starts_first}");
    }
}

#[test]
fn a_command_that_changes_a_file_late_is_blamed() {
    let mut player =
        start("keep: [{text: K, cel: 'file(\"a\") == null'}], actions: [{goal: 'false', text: C}]");
    run(&mut player, "etcdctl put a 1");
    run(&mut player, "sleep 3; echo 1 > a");
    assert_eq!(loss(&player).inputs, line("sleep 3; echo 1 > a"));
}

#[test]
fn a_command_of_several_lines_is_undone_from_its_first() {
    let mut player = at_second_step("etcdctl put /first 1");
    run(&mut player, "for key in /a; do\netcdctl del $key\ndone");
    let Loss { inputs, before, .. } = loss(&player);
    assert_eq!((inputs, before.inputs), (line("for key in /a; do"), 2));
}

#[test]
fn a_loss_in_the_step_before_leads_back_there() {
    let player = at_second_step("etcdctl del /a; etcdctl put /first 1");
    let Loss { inputs, before, .. } = loss(&player);
    let first = &player.engine.attempt().unwrap().steps[0];
    assert_eq!((inputs, before.event, before.inputs), (Vec::new(), first.event, first.inputs));
}

#[test]
fn a_condition_is_not_broken_while_its_data_is_unknown() {
    let mut player = at_second_step("etcdctl put /first 1");
    for member in ["m1", "m2", "m3"] {
        player.play(&scripted(&format!("{{fault: crash, member: {member}}}"))).unwrap();
    }
    assert_eq!(status(&player), KeepStatus::Unknown);
    for member in ["m1", "m2", "m3"] {
        player.play(&scripted(&format!("{{fault: restart, member: {member}}}"))).unwrap();
    }
    player.play(&scripted("sleep: 10s")).unwrap();
    assert_eq!(status(&player), KeepStatus::Holds);
}

#[test]
fn what_a_stale_member_lacks_is_not_lost() {
    let mut player = start(&format!("{KEEP}, actions: [{{goal: 'false', text: C}}]"));
    player.play(&scripted("{fault: isolate, member: m3}")).unwrap();
    run(&mut player, "etcdctl put /a 1");
    for member in ["m1", "m2"] {
        player.play(&scripted(&format!("{{fault: crash, member: {member}}}"))).unwrap();
    }
    assert_eq!(shown(&player).keep[0].status, KeepStatus::Unknown);
}

#[test]
fn a_control_can_be_the_cause() {
    let keep =
        "keep: [{text: K, cel: 'members[1].role != \"stopped\"'}], actions: [{goal: 'false', text: C}]";
    let (mut player, crash) = (start(keep), Fault::Crash { process: "m2".into() });
    player.play(&scripted("{fault: crash, member: m2}")).unwrap();
    assert_eq!(loss(&player).inputs, [Input::Fault(crash)]);
}

#[test]
fn a_control_of_several_inputs_is_undone_as_one() {
    let mut player =
        start("keep: [{text: K, cel: 'members[0].role == \"leader\"'}], actions: [{goal: 'false', text: C}]");
    player.play(&scripted("{fault: isolate, member: m1}")).unwrap();
    player.play(&scripted("sleep: 10s")).unwrap();
    let Loss { inputs, before, .. } = loss(&player);
    assert_eq!((inputs.len(), before.inputs), (2, 1));
}
