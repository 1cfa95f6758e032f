//! Challenges: the live checklist, the recap, practice variants, grading and worksheets.

use crate::actions::{plain, problems, run, shown};
use crate::scripted;
use lesson::grade::grade;
use lesson::{Lesson, Player, Rules, Variant};
use protocol::lesson::{ActionStatus, Lang, Reading};
use protocol::teach::{Block, Job, JobResult, MarkingSchemes};

const CHALLENGE: &str = r#"
format: 1
id: tidy
title: Tidy up
challenge: true
variables: [{name: owner, kind: choice, default: ann, choices: [ann, bob, cy]}]
expressions: {left: keys("/old/")}
world: {kube: false, members: 1}
setup: [etcdctl put /old/a 1; etcdctl put /old/b 1; etcdctl put /owner <<owner>>]
steps:
- text: Remove the old keys.
  goals:
  - {text: No old key is left, cel: "<<left>> == []", now: "{size(<<left>>)} left"}
  - {text: Who is the owner?, enter: '"<<owner>>"'}
  keep: [{text: The owner stays, cel: key("/owner") != null, lost: The owner is gone.}]
solution: [[etcdctl del --prefix /old/]]
refused:
- {keep: 1, moves: [etcdctl del --prefix /o]}
- {goal: 2, moves: [{enter: nobody}, etcdctl del --prefix /old/]}
recap: {points: [A prefix is a range.], commands: [etcdctl del --prefix PREFIX]}
"#;

/// Returns whether the first goal is met, and what it says is true now.
fn first_goal(player: &Player) -> (bool, Option<String>) {
    let goal = shown(player).actions.remove(0);
    let now = if let Some(Reading::Known(now)) = goal.now { Some(plain(&now)) } else { None };
    (goal.status == ActionStatus::Met, now)
}

#[test]
fn the_example_passes_the_check() {
    assert_eq!(problems(CHALLENGE, Rules::Basic), [""; 0]);
}

#[test]
fn the_checklist_follows_the_cluster_until_all_of_it_holds() {
    let mut player = Player::new(CHALLENGE).unwrap();
    let recap =
        |player: &Player| player.engine.attempt().unwrap().render(player.engine.session(), Lang::En).recap;
    assert_eq!(first_goal(&player), (false, Some("2 left".into())));
    run(&mut player, "etcdctl del --prefix /old/");
    assert_eq!(first_goal(&player), (true, Some("0 left".into())));
    run(&mut player, "etcdctl put /old/c 1");
    player.enter(2, "ann");
    assert_eq!((first_goal(&player), recap(&player)), ((false, Some("1 left".into())), None));
    run(&mut player, "etcdctl del /old/c");
    assert!(shown(&player).is_complete);
    assert_eq!(recap(&player).unwrap().commands, ["etcdctl del --prefix PREFIX"]);
}

#[test]
fn a_stopped_cluster_is_unknown_and_not_empty() {
    let mut player = Player::new(CHALLENGE).unwrap();
    player.play(&scripted("{fault: crash, member: m1}")).unwrap();
    let goal = shown(&player).actions.remove(0);
    assert_eq!((goal.status, goal.now), (ActionStatus::Current, Some(Reading::Unknown)));
}

#[test]
fn goals_do_not_score_while_a_keep_condition_is_broken() {
    let graded = |command| {
        let mut player = Player::new(CHALLENGE).unwrap();
        player.enter(2, "ann");
        run(&mut player, command);
        let file = player.engine.result_file(player.log).unwrap().to_bytes();
        let schemes = MarkingSchemes { built_in: vec![CHALLENGE.into()], ..MarkingSchemes::default() };
        let work = grade(&file, &schemes, Lang::En).remove(0);
        (work.grade.goals(), work.grade.unverified, plain(&work.replay.unwrap().unmet))
    };
    assert_eq!(graded("etcdctl del --prefix /old/"), ((2, 2), None, String::new()));
    assert_eq!(graded("etcdctl del /old/a"), ((1, 2), None, "1 left".into()));
    assert_eq!(graded("etcdctl del --prefix /o"), ((0, 2), None, "The owner is gone.".into()));
}

#[test]
fn each_practice_variant_differs_from_the_last_and_counts_only_outside_an_assignment() {
    let owner = |n| {
        Lesson::parse_variant(CHALLENGE, Rules::Basic, Variant::Practice(n)).unwrap().values().remove(0).1
    };
    assert_eq!([1, 2, 3].map(owner), ["bob", "cy", "ann"]);

    let mut player = Player::of_variant(CHALLENGE, Variant::Practice(1)).unwrap();
    player.solve().unwrap();
    let mut result = player.engine.result_file(player.log).unwrap();
    result.learner = "Dee".into();
    let graded = |schemes| grade(&result.to_bytes(), &schemes, Lang::En).remove(0).grade;
    let own = graded(MarkingSchemes { built_in: vec![CHALLENGE.into()], ..MarkingSchemes::default() });
    assert_eq!((own.done(), own.unverified), (true, None));
    assert_eq!(
        graded(crate::results::assigned(CHALLENGE)).unverified.as_deref(),
        Some("made outside the assignment, with a practice variant")
    );
}

#[test]
fn a_worksheet_has_a_blank_for_a_value_and_only_its_key_has_the_recap() {
    let blocks = |is_solved| match lesson::job::run(Job::Worksheet {
        exercise: CHALLENGE.into(),
        lang: Lang::En,
        is_solved,
    }) {
        JobResult::Worksheet(blocks) => blocks.unwrap(),
        other => panic!("{other:?}"),
    };
    let added = |block: Block| match block {
        Block::Value(text) => Some(plain(&text)),
        Block::Keep(all) => Some(plain(&all[0])),
        Block::Recap(recap) => Some(plain(&recap.points[0])),
        _ => None,
    };
    let texts = |is_solved| blocks(is_solved).into_iter().filter_map(added).collect::<Vec<_>>();
    assert_eq!(texts(false), ["Who is the owner?", "The owner stays"]);
    assert_eq!(texts(true), ["The owner stays", "A prefix is a range."]);
}

#[test]
fn what_decides_a_grade_is_in_the_digest_and_wording_is_not() {
    let digest = |from, to| Lesson::parse(&CHALLENGE.replace(from, to)).unwrap().digest;
    let same = |(from, to)| digest(from, to) == digest("", "");
    let graded = [
        ("challenge: true", ""),
        ("keys(\"/old/\")", "keys(\"/\")"),
        ("!= null", "== null"),
        ("'\"<<", "'\"x<<"),
    ];
    assert_eq!(graded.map(same), [false; 4]);
    assert_eq!([(" left\"", " more\""), ("is gone", "is lost"), ("a range", "a span")].map(same), [true; 3]);
}

/// Returns a challenge with two moves and a value, which is lost when a lease of `ttl` seconds expires.
fn expiring(ttl: u32, fields: &str) -> String {
    format!(
        r#"
format: 1
id: hurry
title: Hurry
challenge: true
{fields}
world: {{kube: false, members: 1}}
setup: ["etcdctl put /lock ann --lease $(etcdctl lease grant {ttl} | cut -d' ' -f2)"]
steps:
- text: Write two keys while the lock is held.
  goals: [{{text: Both exist, cel: 'size(keys("/k/")) == 2'}}, {{text: The holder, enter: '"ann"'}}]
  keep: [{{text: The lock is held, cel: 'key("/lock") != null'}}]
solution: [[etcdctl put /k/a 1; sleep 5, etcdctl put /k/b 1]]
"#
    )
}

#[test]
fn a_challenge_must_outlast_a_slow_reader() {
    // Two minutes before the first move, and 40 s before the second and before the value.
    assert_eq!(problems(&expiring(215, ""), Rules::Basic), [""; 0]);
    assert_eq!(
        problems(&expiring(195, ""), Rules::Basic),
        [
            "steps[0].keep[0]: for a learner who reads for 2 minutes, and for 40 s between moves: after the solution, \
            a keep condition is broken: key(\"/lock\") != null \
            (if the challenge is meant to have a time limit, add `deadline`)"
        ]
    );
}

#[test]
fn a_deadline_is_shown_and_must_be_true() {
    let text = expiring(65, "deadline: 1m");
    assert_eq!(problems(&text, Rules::Basic), [""; 0]);
    let player = Player::new(&text).unwrap();
    assert_eq!(player.engine.attempt().unwrap().render(player.engine.session(), Lang::En).deadline, Some(60));
    let printed = lesson::job::run(Job::Worksheet { exercise: text, lang: Lang::En, is_solved: false });
    assert!(matches!(printed, JobResult::Worksheet(Ok(blocks)) if blocks.contains(&Block::Deadline(60))));

    let first = |text: String| problems(&text, Rules::Basic).remove(0);
    assert!(
        first(expiring(55, "deadline: 1m"))
            .starts_with("steps[0].keep[0]: for a slow learner who meets the `deadline`")
    );
    assert!(first(expiring(65, "deadline: 3s")).starts_with("deadline: is too short: the solution takes"));
    assert_eq!(
        first(expiring(65, "deadline: soon")),
        "deadline: must be a time such as 90s or 3m, from 1s to 1h"
    );
    let guided = expiring(65, "deadline: 1m").replace("challenge: true", "");
    assert_eq!(first(guided), "deadline: requires `challenge: true`");
}

#[test]
fn a_deadline_must_be_true_in_every_step() {
    let after_frozen_step = |ttl| {
        let first = "steps:\n- {text: Write., freeze: true, goals: [{text: It exists, cel: 'key(\"/a\") != null'}]}\n";
        let text = expiring(ttl, "deadline: 10m").replace("steps:\n", first);
        problems(&text.replace("solution: [", "solution: [[etcdctl put /a 1], "), Rules::Basic)
    };
    assert_eq!(after_frozen_step(610), [""; 0]);
    let problem = after_frozen_step(400).remove(0);
    assert!(problem.starts_with("steps[1]") && problem.contains("meets the `deadline`"), "{problem}");
}

#[test]
fn the_stale_list_stays_stale_while_other_resources_change() {
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/../../../static/lessons/19-cache_challenge.yaml");
    let mut player = Player::new(&std::fs::read_to_string(path).unwrap()).unwrap();
    // kube-apiserver renews its Lease every 10 s.
    player.play(&scripted("sleep: 30s")).unwrap();
    assert_eq!(player.solve_step(0), Ok(true));
}

#[test]
fn waiting_is_also_tried_up_to_a_long_deadline_and_without_a_solution() {
    let first = |text: &str| problems(text, Rules::Basic).remove(0);
    assert!(
        first(&expiring(300, "deadline: 10m")).starts_with("steps[0].keep[0]: for a slow learner who meets")
    );

    let text = expiring(60, "");
    let goals = r#"goals: [{text: Both exist, cel: 'size(keys("/k/")) == 2'}, "#;
    let unsolved = text.split_once("solution:").unwrap().0;
    for start in ["goals: [", "actions: [{run: etcdctl put /a 1}, "] {
        let problem = first(&unsolved.replace(goals, start));
        assert!(
            problem.contains("reads for 2 minutes") && problem.contains("a keep condition is broken"),
            "{problem}"
        );
    }
}
