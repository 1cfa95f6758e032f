//! A lesson played, its result written, read and graded: honest ones by their replay, the others refused with the reason.

use lesson::grade::{Grade, grade};
use lesson::result::Outcome;
use lesson::{Move, Player};
use protocol::lesson::{Lang, LessonAction, Run};
use protocol::query::{Query, QueryResult, SubscriptionId};
use protocol::{Command, Event, Input, View};
use session::input_log::LoggedInput;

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
also: [["false", etcdctl put /a 2, {answer: 1}, continue]]
refused:
- {moves: [etcdctl put /b 1, etcdctl put /a 1, "false"], step: 1, goal: 1}
- {moves: [{answer: 2}, etcdctl put /a 1], step: 1, goal: 2}
- {moves: [{sleep: 5s}], step: 1, goal: 1}
"#;

fn line(line: &str) -> Move {
    Move::Line { terminal: 1, line: line.to_owned(), wait: true }
}

fn played(moves: &[Move]) -> Player {
    let mut p = Player::new(LESSON).expect("a good lesson");
    p.play_all(moves).expect("possible moves");
    p
}

fn outcome(p: &Player) -> Outcome {
    let log = p.log.iter().map(|(event, input)| LoggedInput { event: *event, input: input.clone() });
    p.desk.outcome("piyo", log.collect()).expect("a lesson runs")
}

fn judged(bytes: &[u8]) -> Grade {
    grade(bytes, &|id| (id == "piyo").then(|| LESSON.to_owned()))
}

fn why(o: &Outcome) -> String {
    judged(&o.to_bytes()).refused.expect("a refusal")
}

#[test]
fn the_file_says_the_truth_about_itself() {
    assert_eq!(lesson::check::check(LESSON), Vec::<String>::new());
}

#[test]
fn the_checker_finds_what_does_not_hold() {
    let faults = |from: &str, to: &str| lesson::check::check(&LESSON.replacen(from, to, 1)).join("\n");
    assert_eq!(
        faults("put /a 1, \"false\"], ", "put /a 1], "),
        "solution: stuck in step 1, goal 2 is not met: commands.exists(c, c.status != 0)"
    );
    assert_eq!(
        faults("goal: 2}", "goal: 1}"),
        "refused[1]: got stuck in step 1, goal 2, not in step 1, goal 1: \
        commands.exists(c, c.status != 0)"
    );
    assert_eq!(faults("ko: 키 하나, ", ""), "line 4: title.ko: is missing");
    assert_eq!(faults("minutes: 1", "minutes: x"), "line 5: minutes: must be a number from 1 to 60");
    assert_eq!(
        faults("was.before + 1\n", "is.before + 1\n"),
        "line 18: steps[0].goals[0].cel: there is nothing called is"
    );
}

#[test]
fn a_result_is_graded_by_its_replay() {
    let done = judged(
        &outcome(&played(&[Move::Answer(1), line("etcdctl put /a 1"), line("false"), Move::Continue]))
            .to_bytes(),
    );
    assert!(done.done(), "{done:?}");
    assert_eq!((done.learner.as_str(), done.steps[0].answer, done.right[0]), ("piyo", Some(1), Some(2)));
    let half = judged(&outcome(&played(&[line("etcdctl put /a 1")])).to_bytes());
    assert!(!half.done() && half.refused.is_none());
    assert_eq!(half.steps.iter().map(|s| s.goals.clone()).collect::<Vec<_>>(), [vec![true, false], vec![]]);
}

#[test]
fn edited_and_strange_results_are_refused_with_the_reason() {
    let honest = outcome(&played(&[line("etcdctl put /a 1")]));
    let mut o = honest.clone();
    o.claims[0].goals[1] = true;
    assert_eq!(why(&o), "edited: it claims goal 2 of step 1 as met, the replay finds it not met");
    let mut o = honest.clone();
    o.engine = "0.0.1".into();
    assert!(why(&o).starts_with("made by another engine: 0.0.1; this is "));
    let mut o = honest.clone();
    o.lesson.digest = "00".into();
    assert!(why(&o).starts_with("made with another text of the lesson \"piyo\""));
    let mut o = honest.clone();
    o.lesson.id = "../x".into();
    assert_eq!(why(&o), "there is no lesson \"../x\" here");
    let mut o = honest.clone();
    o.config.seed = 9;
    assert!(why(&o).starts_with("edited: the world"));
    let mut o = honest.clone();
    o.inputs.last_mut().expect("inputs").event = u64::MAX;
    assert!(why(&o).starts_with("damaged: event"));
    // Another command than was typed gives another world.
    let mut o = honest.clone();
    o.inputs.last_mut().expect("inputs").input = Input::TermLine { term: 1, line: "true".into() };
    assert!(why(&o).starts_with("edited: "));
    let bytes = honest.to_bytes();
    for cut in [0, 1, bytes.len() / 2, bytes.len() - 4] {
        assert!(judged(&bytes[..cut]).refused.is_some(), "cut at {cut}");
    }
}

#[test]
fn the_window_tells_only_what_may_be_known() {
    let mut p = played(&[]);
    let mut window = |act: Option<LessonAction>| {
        if let Some(act) = act {
            p.desk.handle(Command::Input(Input::Lesson(act)));
        }
        let query = Query::Lesson { lang: Lang::En };
        p.desk.handle(Command::View(View::Subscribe { id: SubscriptionId(1), query }));
        let found = p.desk.take_events().into_iter().rev().find_map(|e| match e {
            Event::QueryResult { result, .. } => Some(*result),
            _ => None,
        });
        match found {
            Some(QueryResult::Lesson(l)) => *l,
            other => panic!("{other:?}"),
        }
    };
    let text = |t: &str| Run::Text(t.into());
    let l = window(None);
    let step = &l.steps[0];
    assert_eq!(step.text, [vec![text("At "), Run::Value("1".into()), text(".")]]);
    let predict = step.predict.as_ref().expect("a question");
    assert_eq!((predict.right, predict.why.len(), step.hints.len(), step.hint_count), (None, 0, 0, 3));
    assert_eq!(step.goals[0].unmet, [text("Nothing at "), Run::Value("2".into()), text(".")]);
    assert_eq!(step.goals[0].error, "key(\"/a\") is not there");
    assert!(step.solution.is_empty() && !step.may_continue);
    let l = window(Some(LessonAction::Answer { step: 1, option: 1 }));
    assert_eq!(l.steps[0].predict.as_ref().map(|p| (p.answer, p.right)), Some((Some(1), Some(2))));
    // A second answer, and one to a step that is not current, do not count.
    let l = window(Some(LessonAction::Answer { step: 1, option: 2 }));
    assert_eq!(l.steps[0].predict.as_ref().and_then(|p| p.answer), Some(1));
    assert_eq!(window(Some(LessonAction::Hint)).steps[0].hints, [vec![text("a")]]);
    assert_eq!(
        window(Some(LessonAction::Solution)).steps[0].solution.len(),
        2,
        "what is entered, not the answer"
    );
}
