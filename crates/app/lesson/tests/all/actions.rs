//! Ordered actions: what meets them, what the learner is told otherwise, and what the checker demands of them.

use crate::scripted;
use lesson::check::check;
use lesson::grade::grade;
use lesson::{Lesson, Move, Player, Rules};
use protocol::lesson::{
    ActionKind, ActionStatus, EvidenceMark, Inline, Lang, LessonAction, Line, Miss, Selection, Step,
};
use protocol::{Command, Input, Mode, Run, ViewKind};

const SECOND: u64 = 1_000_000_000;

/// Returns an exercise on three etcd members, with one step that has these fields.
pub fn exercise(fields: &str) -> String {
    format!("{{format: 1, id: a, title: A, world: {{kube: false}}, steps: [{{text: B, {fields}}}]}}")
}

pub fn start(fields: &str) -> Player {
    Player::new(&exercise(fields)).unwrap()
}

pub fn run(player: &mut Player, line: &str) {
    player.play(&Move::line(1, line, true)).unwrap();
}

pub fn shown(player: &Player) -> Step {
    player.engine.attempt().unwrap().render(player.engine.session(), Lang::En).steps.remove(0)
}

/// Returns a line without its formatting.
pub fn plain(line: &Line) -> String {
    line.iter().map(Inline::text).collect()
}

/// Returns the index of the current action and why it is not met.
pub fn current(player: &Player) -> Option<(usize, Option<Miss>)> {
    shown(player).current().map(|(index, action)| (index, action.miss.clone()))
}

pub fn problems(text: &str, rules: Rules) -> Vec<String> {
    check(text, rules).iter().map(|problem| format!("{}: {}", problem.path, problem.message)).collect()
}

#[test]
fn a_mistake_in_one_step_hides_none_in_another() {
    let text = "{format: 1, id: a, title: A, minutes: 2.5, steps: [
        {text: {revision}},
        {text: B, goals: [{text: C}]},
        {text: B, actions: [{text: C}]},
        {text: B, actions: [{run: ls, wrong: []}]},
        {text: B, solution: [{fault: crash}]}]}";
    assert_eq!(
        problems(text, Rules::Basic).iter().map(|line| line.split(';').next().unwrap()).collect::<Vec<_>>(),
        [
            "minutes: must be a number from 1 to 240",
            "steps[0].text.revision: unknown field",
            "steps[1].goals[0].cel: is missing",
            "steps[2].actions[0]: is not an action",
            "steps[3].actions[0].wrong: unknown field",
            "steps[4].solution[0].member: is missing",
        ]
    );
}

#[test]
fn the_end_of_the_command_before_is_not_a_wrong_try() {
    let mut player = start("actions: [{text: A, goal: 'key(\"/a\") != null'}, {run: etcdctl get /a}]");
    run(&mut player, "etcdctl put /a 1; sleep 3");
    assert_eq!(current(&player), Some((1, None)));
}

#[test]
fn commands_count_only_in_order() {
    let mut player = start("actions: [{run: etcdctl put /a 1}, {run: etcdctl get /a}, {run: cat b}]");
    run(&mut player, "etcdctl get /a");
    assert_eq!(current(&player), Some((0, Some(Miss::OtherCommand("etcdctl get /a".into())))));
    run(&mut player, "etcdctl  put /a 1");
    assert_eq!(current(&player), Some((1, Some(Miss::TooEarly))));
    run(&mut player, "etcdctl get /a");
    assert_eq!(current(&player), Some((2, None)));
    run(&mut player, "cat b");
    assert_eq!(current(&player), Some((2, Some(Miss::Failed))));
}

#[test]
fn a_command_has_its_placeholders_filled_when_its_turn_comes() {
    let mut player = start("actions: [{run: etcdctl put /a 1}, {run: 'echo {revision} ${HOME} {.a}'}]");
    run(&mut player, "etcdctl put /a 1");
    run(&mut player, "etcdctl put /a 2");
    assert_eq!(
        shown(&player).actions[1].kind,
        ActionKind::Run { terminal: 1, line: "echo 2 ${HOME} {.a}".into() }
    );
}

#[test]
fn a_control_is_met_by_the_same_change_made_in_any_way() {
    let mut player = start("actions: [{control: {fault: isolate, member: m2}}]");
    let cut = |from: &str, to: &str| scripted(&format!("{{fault: cut, from: {from}, to: {to}, both: true}}"));
    player.play(&cut("m1", "m2")).unwrap();
    assert_eq!(current(&player), Some((0, None)));
    player.play(&cut("m2", "m3")).unwrap();
    assert!(shown(&player).is_complete);
}

const FIND: &str =
    "actions: [{run: etcdctl put /a 1; etcdctl put /a 2}, {find: {key: /a, revision: 2}, text: C}]";

fn revision(revision: i64) -> Selection {
    Selection::Revision { key: "/a".into(), revision }
}

#[test]
fn a_find_names_a_wrong_selection_and_withholds_the_evidence() {
    let mut player = start(FIND);
    player.select(revision(2));
    run(&mut player, "etcdctl put /a 1; etcdctl put /a 2");
    player.select(Selection::Key("/a".into()));
    assert_eq!(
        current(&player),
        Some((1, None)),
        "neither an early selection nor one of another kind counts"
    );
    player.select(revision(3));
    let Some((1, Some(Miss::Selected(selected)))) = current(&player) else { panic!("{:?}", shown(&player)) };
    assert_eq!((selected.selection, shown(&player).evidence), (revision(3), None));
    player.select(revision(2));
    let evidence = shown(&player).evidence.unwrap();
    assert_eq!((evidence.view.view, evidence.selections), (Some(ViewKind::Keys), vec![revision(2)]));
}

#[test]
fn a_find_says_that_its_key_has_been_deleted() {
    let mut player = start("actions: [{find: {key: /a}, text: C}]");
    run(&mut player, "etcdctl put /a 1");
    assert_eq!(current(&player), Some((0, None)));
    run(&mut player, "etcdctl del /a");
    assert_eq!(current(&player), Some((0, Some(Miss::Deleted))));
}

#[test]
fn a_find_says_that_its_revision_has_been_compacted() {
    let mut player = start(FIND);
    run(&mut player, "etcdctl put /a 1; etcdctl put /a 2");
    assert_eq!(shown(&player).actions[1].error, "");
    run(&mut player, "etcdctl compact 3 --physical; sleep 2");
    assert_eq!(shown(&player).actions[1].error, "/a has no revision 2");
    assert_eq!(current(&player), Some((1, Some(Miss::Unavailable))));
}

#[test]
fn a_selection_is_replayed_and_graded() {
    let mut player = start(FIND);
    player.solve().unwrap();
    let mut result = player.engine.result_file(player.log).unwrap();
    let graded =
        |bytes: Vec<u8>| grade(&bytes, &crate::results::assigned(&exercise(FIND)), Lang::En).remove(0).grade;
    assert_eq!(graded(result.to_bytes()).goals(), (2, 2));
    assert!(matches!(result.attempt.inputs.pop().unwrap().input, Input::Lesson(_)));
    assert_eq!(graded(result.to_bytes()).goals(), (1, 2));
}

#[test]
fn targets_accept_what_they_describe() {
    let accepts = |target: &str, selection: Selection| {
        let mut player = start(&format!("actions: [{{find: {target}, text: C}}]"));
        run(&mut player, "etcdctl put /a/1 x; etcdctl put /b y; etcdctl del /b; sleep 1");
        player.select(selection);
        shown(&player).actions[0].status == ActionStatus::Met
    };
    let field = |path: &str| Selection::Field(path.into());
    let byte = |at| Selection::Bytes { from: at, to: at };
    for (target, right, wrong) in [
        ("{key: /a/*}", Selection::Key("/a/1".into()), Selection::Key("/b".into())),
        ("{field: spec}", field("spec.containers[0]"), field("specs")),
        ("{bytes: {from: 2, to: 3}}", byte(3), byte(4)),
        ("{write: {key: /b, verb: deleted}}", Selection::Write(3), Selection::Write(2)),
        ("[{member: m2}, {member: m3}]", Selection::Member("m3".into()), Selection::Member("m1".into())),
    ] {
        assert_eq!([right, wrong].map(|selection| accepts(target, selection)), [true, false], "{target}");
    }
}

#[test]
fn a_frozen_step_runs_only_when_the_learner_acts() {
    let mut player = start("freeze: true, actions: [{run: sleep 3}, {run: ls}, {wait: 'false', text: C}]");
    let engine = &mut player.engine;
    engine.handle(Command::Run(Run::Go { speed: 1000 }));
    let mut seconds_after = |line: &str| {
        let before = engine.progress().now;
        engine.handle(Command::Input(Input::TermLine { term: 1, line: line.into() }));
        while engine.progress().mode != Mode::Paused && engine.progress().now < before + 60 * SECOND {
            engine.run(5, u64::MAX, false);
            engine.take_events();
        }
        (engine.progress().now - before + SECOND / 2) / SECOND
    };
    assert_eq!(["typo", "sleep 3", "ls"].map(&mut seconds_after), [1, 4, 60]);
}

#[test]
fn evidence_can_be_a_line_of_output() {
    let fields = "actions: [{run: etcdctl put /a 1}], evidence: {output: OK}";
    let mut player = start(fields);
    player.solve().unwrap();
    assert_eq!(
        shown(&player).evidence.unwrap().mark,
        Some(EvidenceMark::Output { terminal: 1, text: "OK".into() })
    );
    assert_eq!(
        problems(&exercise(&fields.replace("OK", "KO")), Rules::Basic),
        [r#"steps[0].evidence: no command of the step prints "KO" in terminal 1"#]
    );
}

#[test]
fn the_terminal_of_evidence_requires_an_output() {
    let text = exercise("evidence: {member: m1, terminal: 2}");
    assert_eq!(problems(&text, Rules::Basic), ["steps[0].evidence.terminal: requires `output`"]);
}

#[test]
fn the_checker_plays_what_the_page_offers() {
    let not_found = "nope failed: bash: nope: command not found (if it should, add `fails: true`)";
    for (action, problem) in [
        ("run: 'etcdctl get /a --rev={revision}'", None),
        ("run: etcdctl watch /a, background: true", None),
        ("run: nope, fails: true", None),
        ("run: nope", Some(not_found)),
        ("run: ls, fails: true", Some("ls did not fail, although the action has `fails: true`")),
        ("run: 'echo {key(\"/b\").text}'", Some("{key(\"/b\").text} has no value")),
        ("run: ls |", Some("ls | is not one complete command")),
        ("run: ls, cel: revision > 1", Some("is not met: revision > 1")),
        ("run: ls, cel: revision > 0", Some("is met by doing nothing")),
        ("find: {key: /b}, text: C", Some("there is no key /b")),
    ] {
        let expected = problem.map(|problem| format!("steps[0].actions[0]: {problem}"));
        assert_eq!(
            problems(&exercise(&format!("actions: [{{{action}}}]")), Rules::Basic),
            expected.as_slice()
        );
    }
    assert_eq!(
        problems(&exercise("type: ls"), Rules::Basic),
        ["steps[0].type: has been replaced; write `actions: [{run: COMMAND}]`"]
    );
}

/// Returns the problems of a built-in lesson with one step that has these fields. `$` is a text, and `%` a dollar sign.
pub fn strict(fields: &str) -> String {
    let text = format!(
        "{{format: 1, id: a, title: $, question: $, track: storage, builds_on: [b], minutes: 1, world: {{kube: false}}, \
         steps: [{{title: $, text: $, {fields}}}]}}"
    );
    problems(&text.replace('$', "{en: a, ko: a, ja: a}").replace('%', "$"), Rules::Strict).join("\n")
}

#[test]
fn a_built_in_lesson_needs_a_real_find_and_no_time_limit() {
    let find = "{find: {key: /a}, text: $, hints: [$], wrong: []}";
    let two_keys = "{run: etcdctl put /a 1; etcdctl put /b 1, cel: revision > 2}";
    assert_eq!(strict(&format!("actions: [{two_keys}, {find}]")), "");
    assert_eq!(
        strict(&format!("actions: [{two_keys}], evidence: {{output: OK}}")),
        "steps: can be finished by pressing buttons"
    );
    assert_eq!(
        strict(&format!("actions: [{{run: etcdctl put /a 1, cel: revision > 1}}, {find}]")),
        "steps[0].actions[1]: every selection that the page offers is right"
    );
    assert_eq!(
        strict(&format!("stage: {{view: keys, key: /a}}, actions: [{two_keys}, {find}]")),
        "steps[0].actions[1]: the step's `stage` already selects the answer"
    );
    assert_eq!(
        strict(&format!("actions: [{two_keys}, {find}, {{run: ls}}]")),
        "steps[0].actions[2]: is judged only by its text; add `cel`, or have the learner `enter` what it shows"
    );
    let lease = "{run: \"etcdctl lease grant 30 | cut -d' ' -f2 > id\", cel: 'file(\"~/id\").size > 0'}, \
        {run: etcdctl lease revoke %(cat id), cel: 'new_etcd_requests.exists(r, r.status == \"OK\")'}";
    let timed = format!("actions: [{two_keys}, {find}, {lease}]");
    assert!(
        strict(&timed).starts_with("steps[0].actions[3]: for a learner who reads for 40 s"),
        "{}",
        strict(&timed)
    );
    let frozen = strict(&format!("freeze: true, {timed}"));
    assert!(!frozen.contains("reads for 40 s"), "{frozen}");
}

#[test]
fn a_built_in_lesson_cannot_ask_for_a_write_of_its_set_up() {
    let text = "{format: 1, id: a, title: $, question: $, track: storage, builds_on: [b], minutes: 1, world: {kube: false}, \
        setup: [etcdctl put /a 1; etcdctl put /b 1], \
        steps: [{title: $, text: $, actions: [{find: {write: {key: /a}}, text: $, hints: [$], wrong: []}]}]}";
    assert_eq!(
        problems(&text.replace('$', "{en: a, ko: a, ja: a}"), Rules::Strict),
        ["steps[0].actions[0]: Changes does not open on this write: no command of the learner caused it"]
    );
}

#[test]
fn the_wording_of_an_action_does_not_change_the_version() {
    let digest = |from, to| Lesson::parse(&exercise(&FIND.replace(from, to))).unwrap().digest;
    assert_eq!(digest("text: C", "text: D, hints: [E]"), digest("", ""));
    assert_ne!(digest("revision: 2", "revision: 3"), digest("", ""));
}

#[test]
fn a_likely_wrong_selection_says_what_it_is_and_why_it_is_wrong() {
    let mut player =
        start(&FIND.replace("text: C", "text: C, wrong: [{find: {key: /a, revision: 3}, why: Newer.}]"));
    run(&mut player, "etcdctl put /a 1; etcdctl put /a 2");
    let mut judge = |selection| {
        player.select(selection);
        let action = shown(&player).actions.remove(1);
        let Some(Miss::Selected(selected)) = action.miss else { panic!("{action:?}") };
        (selected.version, plain(&action.unmet))
    };
    assert_eq!(
        [revision(3), revision(9)].map(&mut judge),
        [(Some(2), "Newer.".into()), (None, String::new())]
    );
}

#[test]
fn a_value_is_judged_by_what_the_learner_has_done() {
    let mut player = start(
        "actions: [{run: etcdctl put /a one, cel: revision > 1}, \
         {enter: 'key(\"/a\").text', text: C, wrong: [{enter: '\"/a\"', why: That is the key.}]}]",
    );
    player.enter(2, "one");
    run(&mut player, "etcdctl put /a one");
    assert_eq!(current(&player), Some((1, None)), "an early value does not count");
    run(&mut player, "etcdctl put /a two");
    for (value, why) in [("one", ""), ("/a", "That is the key.")] {
        player.enter(2, value);
        assert_eq!(current(&player), Some((1, Some(Miss::Entered(value.into())))));
        assert_eq!(plain(&shown(&player).actions[1].unmet), why);
    }
    player.enter(2, " \"ＴＷＯ\" ");
    assert!(shown(&player).is_complete);
}

#[test]
fn a_command_that_only_shows_a_value_is_optional() {
    let mut player = start("actions: [{run: echo 42}, {enter: '42', text: C}]");
    player.enter(2, "41");
    assert_eq!(current(&player), Some((0, None)));
    player.enter(2, "42");
    assert!(shown(&player).is_complete);
}

#[test]
fn the_checker_waits_for_a_target_that_appears_after_the_command() {
    let fields = "actions: [{run: '(sleep 3; etcdctl put /late 1) &'}, {find: {key: /late}, text: C}]";
    assert_eq!(problems(&exercise(fields), Rules::Basic), [""; 0]);
}

#[test]
fn a_frozen_sequence_waits_for_play_and_can_be_replayed() {
    let mut player = start("freeze: true, sequence: true, actions: [{wait: 'members[0].term > 9', text: C}]");
    let is_frozen = |player: &Player| player.engine.attempt().unwrap().is_frozen(player.engine.session());
    player.play(&scripted("sleep: 2s")).unwrap();
    assert_eq!((is_frozen(&player), &shown(&player).actions[0].kind), (true, &ActionKind::Play));
    player.engine.handle(Command::Input(Input::Lesson(LessonAction::Play { step: 1 })));
    assert_eq!((is_frozen(&player), &shown(&player).actions[0].kind), (false, &ActionKind::Wait));

    let mut player = start("sequence: true, actions: [{control: {fault: crash, member: m3}}]");
    run(&mut player, "ls");
    assert_eq!(shown(&player).replay, None);
    player.solve().unwrap();
    let (position, inputs) = shown(&player).replay.unwrap();
    let crash = player.log.last().unwrap();
    assert_eq!((position.event, position.inputs, inputs), (crash.event, 2, vec![crash.input.clone()]));
}

#[test]
fn a_command_that_blocks_the_terminal_is_named() {
    let mut player = start("actions: [{goal: revision > 1, text: C}]");
    player.play(&Move::line(1, "sleep 60", false)).unwrap();
    let mut after = |seconds| {
        player.play(&scripted(&format!("sleep: {seconds}s"))).unwrap();
        shown(&player).blocking_command
    };
    assert_eq!([2, 5, 60].map(&mut after), [None, Some("sleep 60".into()), None]);
}

#[test]
fn hidden_solutions_reveal_no_value_and_no_selection() {
    for action in ["actions: [{enter: revision", "goals: [{enter: revision", "actions: [{find: {member: m2}"]
    {
        let text = exercise(&format!("{action}, text: C}}]"));
        let hidden = text.replace("format: 1", "format: 1, hide_solutions: true");
        let revealed = |text: &str| {
            let mut player = Player::new(text).unwrap();
            player.engine.handle(Command::Input(Input::Lesson(LessonAction::Solution)));
            let step = shown(&player);
            [step.has_solution, step.help.solution_used, !step.solution.is_empty() || step.found.is_some()]
        };
        assert_eq!((revealed(&text), revealed(&hidden)), ([true; 3], [false; 3]), "{action}");
        // A result of the learners' copy is graded against the teacher's.
        assert_eq!(Lesson::parse(&text).unwrap().digest, Lesson::parse(&hidden).unwrap().digest);
    }
}

#[test]
fn an_exercise_that_predates_read_accepts_it_for_key_and_for_a_failed_admission() {
    let accepts_read = |phase: &str, line: &str| {
        let text = exercise(&format!("actions: [{{find: {{phase: {phase}}}, text: C}}]"));
        let mut player = Player::new(&text.replace("world: {kube: false}, ", "")).unwrap();
        run(&mut player, &format!("kubectl create configmap a; {line} || true"));
        player.select(Selection::Phase(trace::Phase::Read));
        shown(&player).actions[0].status == ActionStatus::Met
    };
    assert!(accepts_read("key", "kubectl label configmap a x=1"));
    assert!(accepts_read("admission", "kubectl delete configmap missing"));
    assert!(!accepts_read("admission", "kubectl label configmap a x=1"));
}

#[test]
fn a_focused_lesson_is_largely_the_learners_own_work() {
    let essential = |actions: &str| {
        let text = format!(
            "{{format: 1, id: a, title: $, question: $, track: storage, essential: true, minutes: 1, \
             world: {{kube: false}}, steps: [{{title: $, text: $, evidence: {{output: OK}}, actions: [{actions}]}}]}}"
        );
        problems(&text.replace('$', "{en: a, ko: a, ja: a}"), Rules::Strict)
    };
    let put =
        |key: &str, more: &str| format!("{{run: etcdctl put {key} 1, cel: 'key(\"{key}\") != null'{more}}}");
    let goal = |text: &str| {
        format!("{{goal: 'key(\"/a\") != null', text: {text}, hints: [$], solution: [etcdctl put /a 1]}}")
    };
    assert_eq!(essential(&[goal("$"), put("/b", "")].join(", ")), [""; 0]);
    let only = |own, all| {
        format!("steps: only {own} of {all} actions are a value, or a goal whose command is not displayed")
    };
    assert_eq!(essential(&[goal("$"), put("/b", ""), put("/c", ", typed: true")].join(", ")), [only(1, 3)]);
    assert!(essential(&goal("{en: '`etcdctl put /a 1`', ko: a, ja: a}")).contains(&only(0, 1)));
    assert_eq!(
        essential(&goal("$").replace("put /a 1", "put /a 1 | sed s/a/b/")),
        ["steps: an essential lesson changes files in the editor, and not with sed"]
    );
}

#[test]
fn an_etcdctl_command_is_one_request_of_a_goal_or_a_recording() {
    // As version 0.3.0 records it. The digest is that of the three reads of the key `health`.
    let health = "{verb: endpoint, target: health, body: 'sha256:5bae92eb1d41', status: OK}";
    let mut player = start(&format!(
        "actions: [{{run: etcdctl endpoint health --cluster, requests: [{health}]}}, \
         {{run: etcdctl lock l true, cel: 'etcd_requests.map(r, r.verb + r.status) == [\"endpointOK\", \"lockOK\"]'}}]"
    ));
    run(&mut player, "etcdctl --command-timeout 2s endpoint health --cluster");
    assert_eq!(current(&player), Some((1, None)));
    run(&mut player, "etcdctl lock l true");
    assert_eq!(current(&player), None);
}
