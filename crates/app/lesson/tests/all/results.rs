//! Results are scored by their replay alone; malformed ones are rejected with a reason.

use crate::scripted;
use gradebook::{Gradebook, Graded};
use lesson::grade::grade;
use lesson::grade::result::ResultFile;
use lesson::{Move, Player, Rules, Variant};
use protocol::lesson::{Inline, Lang, LessonAction};
use protocol::query::{LessonQuery, PathQuery, SubscriptionId};
use protocol::teach::{Grade, MarkingSchemes};
use protocol::{Command, Event, Input, ViewCommand};

const LESSON: &str = r#"
format: 1
id: piyo
title: {en: One key, ko: 키 하나, ja: キー1つ}
minutes: 1
question: {en: What is a revision?, ko: 리비전은 무엇일까요?, ja: リビジョンとは何でしょうか。}
world: {kube: false, members: 1}
steps:
- text: {en: "At {revision}.", ko: "리비전 {revision}.", ja: "{revision}です。"}
  predict:
    question: {en: Then?, ko: 그다음은?, ja: 次は?}
    options: [{en: "1", ko: "1", ja: "1"}, {en: "2", ko: "2", ja: "2"}]
    right: 2
    why: {en: Each put counts., ko: 쓸 때마다 늘어납니다., ja: 書くたびに増えます。}
  remember: {before: revision}
  goals:
  - text: {en: "`/a` written", ko: "`/a` 키에 쓰기", ja: "`/a`への書き込み"}
    cel: key("/a").mod_revision == was.before + 1
    unmet: {en: "Nothing at {was.before + 1}.", ko: "아직 없음", ja: "まだありません。"}
  - text: {en: A command that failed, ko: 실패한 명령, ja: 失敗したコマンド}
    cel: commands.exists(c, c.status != 0)
  after: {en: "Now {revision}.", ko: "지금 {revision}.", ja: "いま{revision}。"}
  hints:
  - {en: a, ko: a, ja: a}
  - {en: b, ko: b, ja: b}
  - {en: c, ko: c, ja: c}
- text: {en: The end., ko: 끝., ja: 終わり。}
solution: [[{answer: 2}, etcdctl put /a 1, "false"], [continue]]
also: [{step: 1, moves: ["false", etcdctl put /a 2, {answer: 1}]}]
refused:
- {moves: [etcdctl put /b 1, etcdctl put /a 1, "false"], step: 1, goal: 1}
- {moves: [etcdctl put /a 1], step: 1, goal: 2}
track: storage
"#;

pub fn line(line: &str) -> Move {
    Move::line(1, line, true)
}

fn played(moves: &[Move]) -> Player {
    let mut p = Player::new(LESSON).expect("a good lesson");
    p.play_all(moves).expect("possible moves");
    p
}

fn result_file(p: &Player) -> ResultFile {
    ResultFile { learner: "piyo".into(), ..p.engine.result_file(p.log.clone()).expect("a lesson runs") }
}

pub fn assigned(exercise: &str) -> MarkingSchemes {
    MarkingSchemes { assigned: vec![exercise.to_owned()], built_in: Vec::new() }
}

fn graded(bytes: &[u8]) -> Grade {
    grade(bytes, &assigned(LESSON), Lang::En).remove(0).grade
}

fn rejection(o: &ResultFile) -> String {
    graded(&o.to_bytes()).refused.expect("a refusal")
}

#[test]
fn sample_lesson_is_valid() {
    assert_eq!(lesson::check::check(LESSON, Rules::Basic), []);
}

#[test]
fn checker_reports_problems() {
    let problems = |from: &str, to: &str| {
        let problems = lesson::check::check(&LESSON.replacen(from, to, 1), Rules::Basic);
        problems.iter().map(ToString::to_string).collect::<Vec<_>>().join("\n")
    };
    assert_eq!(
        problems("put /a 1, \"false\"], ", "put /a 1], "),
        "line 20: steps[0].goals[1]: is not met by the solution: commands.exists(c, c.status != 0)"
    );
    assert_eq!(
        problems("goal: 2}", "goal: 1}"),
        "line 32: refused[1]: should fail at goal 1, but got stuck in step 1, goal 2 is not met: \
        commands.exists(c, c.status != 0)"
    );
    assert_eq!(problems("minutes: 1", "minutes: x"), "line 5: minutes: must be a number from 1 to 240");
    assert_eq!(
        problems("was.before + 1\n", "is.before + 1\n"),
        "line 18: steps[0].goals[0].cel: undefined name: is"
    );
}

#[test]
fn a_result_is_graded_by_its_replay() {
    let done = graded(
        &result_file(&played(&[
            scripted("answer: 1"),
            line("etcdctl put /a 1"),
            line("false"),
            Move::Continue,
        ]))
        .to_bytes(),
    );
    assert!(done.done(), "{done:?}");
    assert_eq!((done.learner.as_str(), done.steps[0].choice, done.right[0]), ("piyo", Some(1), Some(2)));
    let half = graded(&result_file(&played(&[line("etcdctl put /a 1")])).to_bytes());
    assert!(!half.done() && half.refused.is_none());
    assert_eq!(half.steps.iter().map(|s| s.goals.clone()).collect::<Vec<_>>(), [vec![true, false], vec![]]);
}

#[test]
fn the_gradebook_keeps_names_apart_that_differ_in_spaces_and_flags_a_claim_without_inputs() {
    let honest = result_file(&played(&[line("etcdctl put /a 1")]));
    let mut forged = ResultFile { learner: "piyo ".into(), ..honest.clone() };
    (forged.attempt.inputs, forged.attempt.replay_version) = (Vec::new(), 0);
    let works = [honest, forged].map(|file| grade(&file.to_bytes(), &assigned(LESSON), Lang::En).remove(0));
    let book = Gradebook::new(&works.each_ref().map(|work| Graded {
        file: "a",
        grade: &work.grade,
        marks: &work.marks,
        is_accepted: false,
    }));
    assert_eq!(
        book.csv().lines().skip(1).collect::<Vec<_>>(),
        [
            "piyo,1,1,0,the name resembles piyo ,0,0",
            "piyo ,0,,0,\"a result is unverified (edited, or made by another version of etcdscope: it claims goal 1 of \
            step 1 as met, the replay finds it not met); the name resembles piyo\",0,0"
        ]
    );
    assert_eq!(works.map(|work| work.marks.digest.is_some()), [false, true]);
}

#[test]
fn claims_are_never_scored() {
    let mut forged = result_file(&played(&[scripted("answer: 1"), line("etcdctl put /a 1")]));
    forged.attempt.claims[0].choice = Some(2);
    for claim in &mut forged.attempt.claims {
        claim.done = true;
        claim.goals.fill(true);
    }
    for (version, cause) in
        [(protocol::REPLAY_VERSION, "edited"), (0, "edited, or made by another version of etcdscope")]
    {
        forged.attempt.replay_version = version;
        let grade = graded(&forged.to_bytes());
        assert_eq!((grade.goals(), grade.done(), grade.steps[0].choice), ((1, 2), false, Some(1)));
        let reason = format!("{cause}: it claims goal 2 of step 1 as met, the replay finds it not met");
        assert_eq!(grade.unverified, Some(reason));
    }
    forged.attempt.inputs.clear();
    let csv = gradebook::table::csv(&[(String::new(), graded(&forged.to_bytes()))]);
    assert!(csv.contains(",unverified,") && csv.ends_with(",0,2,0,1,0,not met,not met,,0\r\n"), "{csv}");
}

#[test]
fn a_learners_own_marking_scheme_is_not_used() {
    let easy = LESSON.replace("commands.exists(c, c.status != 0)", "revision > 0");
    let mut player = Player::new(&easy).unwrap();
    player.play(&line("etcdctl put /a 1")).unwrap();
    let mut result = result_file(&player);
    assert_eq!(rejection(&result), "made with a different version of the lesson \"piyo\"");
    let reason = "not a result file: an exercise among the results is never used for grading";
    assert_eq!(graded(easy.as_bytes()).refused.unwrap(), reason);
    // Nor is a built-in lesson that the teacher has replaced.
    let schemes = MarkingSchemes { built_in: vec![easy], ..assigned(LESSON) };
    assert!(grade(&result.to_bytes(), &schemes, Lang::En)[0].grade.refused.is_some());
    // An earlier release makes no difference.
    result.attempt.replay_version = 0;
    assert_eq!(rejection(&result), "made with a different version of the lesson \"piyo\"");
}

#[test]
fn cosmetic_edits_do_not_hide_a_copy() {
    let file = String::from_utf8(result_file(&played(&[line("etcdctl put /a 1")])).to_bytes()).unwrap();
    let is_same = |(from, to)| {
        assert!(file.contains(from), "{from}");
        graded(file.replace(from, to).as_bytes()).fingerprint == graded(file.as_bytes()).fingerprint
    };
    let edits = [
        (r#""cols":100"#, r#""cols":99"#),
        ("/a 1", " /a\\t1 "),
        (r#""time":"#, r#""time":1"#),
        ("/a 1", "/a 2"),
    ];
    assert_eq!(edits.map(is_same), [true, true, true, false]);
}

#[test]
fn equal_inputs_in_frozen_steps_do_not_suggest_a_copy() {
    let frozen = LESSON.replace("  remember:", "  freeze: true\n  remember:");
    let mut player = Player::new(&frozen).unwrap();
    player.solve().unwrap();
    let with_bom = ["\u{feff}".as_bytes(), &result_file(&player).to_bytes()].concat();
    let grade = grade(&with_bom, &assigned(&frozen), Lang::En).remove(0).grade;
    assert_eq!((grade.done(), grade.fingerprint.as_str()), (true, ""));
}

#[test]
fn a_tab_that_was_left_open_is_not_replayed_to_its_end() {
    let mut result = result_file(&played(&[line("etcdctl put /a 1")]));
    result.attempt.end = 100_000_000;
    let work = grade(&result.to_bytes(), &assigned(LESSON), Lang::En).remove(0);
    assert_eq!((work.grade.goals(), work.grade.unverified), ((1, 2), None));
    assert!(work.replay.unwrap().end < 100_000);
}

#[test]
fn rejects_results_that_cannot_be_replayed() {
    let valid = result_file(&played(&[line("etcdctl put /a 1")]));
    let mut o = valid.clone();
    o.lesson.digest = "00".into();
    assert!(rejection(&o).starts_with("made with a different version of the lesson \"piyo\""));
    let mut o = valid.clone();
    o.lesson.id = "../x".into();
    assert_eq!(rejection(&o), "there is no lesson \"../x\" here");
    let mut o = valid.clone();
    o.attempt.inputs.last_mut().expect("inputs").event = u64::MAX;
    assert!(rejection(&o).starts_with("damaged: event"));
    let bytes = valid.to_bytes();
    for cut in [0, 1, bytes.len() / 2, bytes.len() - 4] {
        assert!(graded(&bytes[..cut]).refused.is_some(), "cut at {cut}");
    }
}

/// Returns a result as another replay version would write it, with other event numbers.
fn from_another_version(moves: &[Move]) -> ResultFile {
    let mut result = result_file(&played(moves));
    (result.attempt.replay_version, result.attempt.end) = (0, 7);
    result.attempt.inputs.iter_mut().for_each(|input| input.event = 7);
    result
}

#[test]
fn a_result_from_another_version_is_replayed_by_time() {
    // The lease expires during the sleep, so the outcome depends on the time of the last command.
    let lease = line("etcdctl lease grant 5 | cut -d' ' -f2 > id");
    let moves =
        [lease, line("etcdctl put /a 1"), scripted("sleep: 9s"), line("etcdctl lease revoke $(cat id)")];
    let mut result = from_another_version(&moves);
    let grade = graded(&result.to_bytes());
    assert_eq!((grade.refused, grade.unverified, &grade.steps[0].goals[..]), (None, None, &[true, true][..]));

    // The lease is revoked a second after the put instead.
    let put = result.attempt.inputs[result.attempt.inputs.len() - 2].time;
    result.attempt.inputs.last_mut().unwrap().time = put.map(|time| time + 1_000_000_000);
    let grade = graded(&result.to_bytes());
    assert_eq!(
        grade.unverified.as_deref(),
        Some(
            "edited, or made by another version of etcdscope: \
            it claims goal 2 of step 1 as met, the replay finds it not met"
        )
    );
    assert_eq!((grade.refused, &grade.steps[0].goals[..]), (None, &[true, false][..]));

    result.attempt.inputs[0].time = None;
    assert_eq!(rejection(&result), "damaged: an input has no time");
}

#[test]
fn first_answers_and_help_come_from_the_replay_of_every_attempt() {
    let mut first = result_file(&played(&[scripted("answer: 1")])).attempt;
    for action in [LessonAction::Hint, LessonAction::Hint, LessonAction::Solution] {
        let last = first.inputs.last().unwrap().clone();
        first.inputs.push(session::input_log::LoggedInput { input: Input::Lesson(action), ..last });
    }
    let last = result_file(&played(&[scripted("answer: 2")]));
    let mut result = ResultFile { earlier: vec![first, last.attempt.clone()], ..last };
    let tries = |result: &ResultFile| {
        let Grade { steps, unverified, .. } = graded(&result.to_bytes());
        (steps[0].choice, steps[0].hints, steps[0].solution, unverified.is_some())
    };
    assert_eq!(tries(&result), (Some(1), 2, true, false));
    result.earlier[0].claims[0].choice = Some(2);
    assert_eq!(tries(&result), (Some(1), 2, true, true));
}

#[test]
fn tries_are_the_different_answers_of_all_attempts_in_any_replay_version() {
    let exercise = "format: 1\nid: guess\ntitle: Guess\nworld: {kube: false, members: 1}\nsteps:\n\
        - text: A\n  predict: {question: B, options: [a, b, c], right: 2}\n  actions: [{text: C, enter: '15'}]\n";
    let attempt = |answer: &str, values: &[&str]| {
        let mut player = Player::new(exercise).unwrap();
        player.play(&scripted(answer)).unwrap();
        for value in values {
            let input = Input::Lesson(LessonAction::Enter { step: 1, action: 1, value: value.to_string() });
            let event = player.engine.progress().event;
            player.log.push(session::input_log::LoggedInput { event, time: None, input: input.clone() });
            player.engine.handle(Command::Input(input));
        }
        result_file(&player)
    };
    let earlier = vec![attempt("answer: 1", &["12", "13"]).attempt];
    let mut result = ResultFile { earlier, ..attempt("answer: 2", &["13", "14", "14", "15", "16"]) };
    for version in [protocol::REPLAY_VERSION, 0] {
        (result.attempt.replay_version, result.earlier[0].replay_version) = (version, version);
        let work = grade(&result.to_bytes(), &assigned(exercise), Lang::En).remove(0);
        let tries: Vec<_> = work.marks.tries.iter().map(|tries| (tries.goal, tries.count)).collect();
        assert_eq!(tries, [(None, 2), (Some(0), 4)]);
        assert_eq!((work.grade.goals(), work.grade.unverified), ((1, 1), None));
    }
}

#[test]
fn each_result_of_a_progress_file_is_graded() {
    let result = String::from_utf8(result_file(&played(&[line("etcdctl put /a 1")])).to_bytes()).unwrap();
    let file = format!(r#"{{"format": "etcdscope progress", "version": 1, "lessons": [{result}, {{}}]}}"#);
    let work = grade(file.as_bytes(), &assigned(LESSON), Lang::En);
    assert_eq!(
        work.iter().map(|w| (w.grade.goals(), w.replay.is_some())).collect::<Vec<_>>(),
        [((1, 2), true), ((0, 0), false)]
    );
}

#[test]
fn unsubscribe_all_cancels_the_subscriptions_to_the_lesson_and_the_cluster() {
    let mut p = played(&[]);
    let mut results_after = |last: ViewCommand| {
        for (id, query) in [(1, LessonQuery { lang: Lang::En }.into()), (2, PathQuery { trace: None }.into())]
        {
            p.engine.handle(Command::View(ViewCommand::Subscribe { id: SubscriptionId(id), query }));
        }
        p.engine.handle(Command::View(last));
        p.engine.take_events().iter().filter(|event| matches!(event, Event::QueryResult { .. })).count()
    };
    assert_eq!(results_after(ViewCommand::Unsubscribe { id: SubscriptionId(3) }), 2);
    assert_eq!(results_after(ViewCommand::UnsubscribeAll), 0);
}

#[test]
fn answers_and_hints_are_hidden_until_requested() {
    let mut p = played(&[]);
    let mut query_lesson = |act: Option<LessonAction>| {
        if let Some(act) = act {
            p.engine.handle(Command::Input(Input::Lesson(act)));
        }
        let query = LessonQuery { lang: Lang::En }.into();
        p.engine.handle(Command::View(ViewCommand::Subscribe { id: SubscriptionId(1), query }));
        let found = p.engine.take_events().into_iter().rev().find_map(|e| match e {
            Event::QueryResult { result, .. } => Some(result),
            _ => None,
        });
        found.expect("a result is sent at once").decode::<LessonQuery>().expect("a lesson is running")
    };
    let text = |t: &str| Inline::Text(t.into());
    let l = query_lesson(None);
    let step = &l.steps[0];
    assert_eq!(step.text, [vec![text("At "), Inline::Value("1".into()), text(".")]]);
    let predict = step.predict.as_ref().expect("a question");
    assert_eq!((predict.right, predict.why.len(), step.hints.len(), step.hint_count), (None, 0, 0, 3));
    assert_eq!(step.actions[0].unmet, [], "nothing has been tried");
    assert_eq!(step.actions[0].error, "key(\"/a\") is not there");
    assert!(step.solution.is_empty() && !step.is_complete);
    let l = query_lesson(Some(LessonAction::Choose { step: 1, option: 1 }));
    assert_eq!(l.steps[0].predict.as_ref().map(|p| (p.choice, p.right)), Some((Some(1), None)));
    // A second answer, and one to a step that is not current, do not count.
    let l = query_lesson(Some(LessonAction::Choose { step: 1, option: 2 }));
    assert_eq!(l.steps[0].predict.as_ref().and_then(|p| p.choice), Some(1));
    assert_eq!(query_lesson(Some(LessonAction::Hint)).steps[0].hints, [vec![text("a")]]);
    assert_eq!(
        query_lesson(Some(LessonAction::Solution)).steps[0].solution.len(),
        2,
        "the solution omits the answer"
    );
}

#[test]
fn a_blank_result_is_graded_like_that_of_an_untouched_cluster() {
    let graded = |result: ResultFile| {
        let work = grade(&result.to_bytes(), &assigned(LESSON), Lang::En).remove(0);
        (work.grade, work.marks)
    };
    let blank = ResultFile::blank(LESSON, Variant::Default).unwrap();
    let (blank, marks) = graded(ResultFile { learner: "piyo".to_owned(), ..blank });
    assert!(!marks.is_started);
    assert_eq!((blank, marks), graded(result_file(&Player::new(LESSON).unwrap())));
}

#[test]
fn a_shown_solution_counts_only_against_the_goals_that_were_still_open() {
    let marks =
        |player: &Player| grade(&result_file(player).to_bytes(), &assigned(LESSON), Lang::En).remove(0).marks;
    let mut player = Player::new(LESSON).unwrap();
    assert!(!marks(&player).is_started);
    [scripted("answer: 2"), line("false")].iter().for_each(|m| player.play(m).unwrap());
    let input = Input::Lesson(LessonAction::Solution);
    let event = player.engine.progress().event;
    player.log.push(session::input_log::LoggedInput { event, time: None, input: input.clone() });
    player.engine.handle(Command::Input(input));
    assert_eq!((marks(&player).is_started, marks(&player).shown), (true, 0), "that goal is not met yet");
    player.play(&line("etcdctl put /a 1")).unwrap();
    assert_eq!((marks(&player).shown, marks(&player).title.as_str()), (1, "One key"));
}
