//! What each press of a presentation does.

use lesson::slides::deck;
use protocol::ViewKind;
use protocol::lesson::{Inline, Lang, Line};
use protocol::scenario::{Example, RaftScenario, ScenarioId};
use protocol::slides::{Emphasis, Refusal, Script, Shows, Slide, Source};

const EXERCISE: &str = r#"
format: 1
id: a
title: A
world: {kube: false, members: 1}
files: {~/v: "1\n"}
steps:
- title: Put
  text: First.
  predict: {question: "Which revision?", options: [1, 2], right: 2, why: It counts.}
  actions:
  - run: etcdctl put /a 1
  - run: etcdctl get /a -w fields | grep ModRevision
  - {enter: 'key("/a").mod_revision', text: "Which is it?"}
- text: Second.
  challenge: true
  goals: [{text: It is 2, cel: 'key("/a").text == "2"'}]
  solution: [{file: ~/v, text: "2\n"}, etcdctl put /a $(cat v)]
recap: {points: [Done.]}
"#;

/// Describes each slide in one line: its caption, and after `|` its snippets, with a sign before each marked line.
pub fn outline(script: &Script) -> Vec<String> {
    let text = |line: &Line| line.iter().map(Inline::text).collect::<String>();
    let slide = |Slide { caption, snippets, failure, .. }: &Slide| {
        let lines = [&caption.lead].into_iter().chain(&caption.text).chain(&caption.points);
        let mut parts: Vec<String> = lines.map(text).collect();
        parts.extend(caption.goals.iter().map(|(goal, met)| format!("{}: {met}", text(goal))));
        parts.extend(caption.solution.iter().map(|solution| format!("{solution:?}")));
        for snippet in snippets {
            let (Source::Command(name) | Source::Running(name) | Source::File(name)) = &snippet.source;
            let marked = snippet.lines.iter().filter(|(emphasis, _)| *emphasis != Emphasis::None);
            parts.push(format!("| {}", name.split(" -w").next().unwrap()));
            parts.extend(marked.map(|(emphasis, line)| format!("{emphasis:?} {line}")));
        }
        parts.extend(failure.iter().map(|failure| format!("! {failure:?}")));
        parts.join(" ").trim().to_owned()
    };
    let deck = deck(script, Lang::En).unwrap();
    super::presenting::assert_any_route_gives_the_same(script, &deck);
    deck.slides.iter().map(slide).collect()
}

#[test]
fn each_press_continues_asks_runs_or_reveals() {
    assert_eq!(
        outline(&Script::Exercise(EXERCISE.into())),
        [
            "Put First.",
            "Which revision?",
            "Which revision? | etcdctl put /a 1",
            "Which revision? | etcdctl get /a",
            "Which is it? | etcdctl get /a",
            "Which is it? Value(\"2\") | etcdctl get /a Marked \"ModRevision\" : 2",
            "Which revision? Option(2) | etcdctl get /a Marked \"ModRevision\" : 2",
            "It counts. | etcdctl get /a Marked \"ModRevision\" : 2",
            "Second.",
            "It is 2: false",
            "It is 2: false | ~/v Removed 1 Added 2",
            "It is 2: true | etcdctl put /a $(cat v)",
            "Done.",
        ]
    );
}

const FOR_AN_AUDIENCE: &str = r#"
format: 1
id: a
title: A
world: {kube: false, members: 1}
files: {~/v: "red\n"}
steps:
- text: Type in the editor.
  caption: "`v` has a color."
  stage: {view: keys, open: ~/v}
  figure: {view: raft, open: ~/v}
  predict: {question: "Is it kept?", options: [A, B], right: 1, why: It is.}
  actions:
  - {run: sed -i s/red/blue/ v, text: Change it., typed: true, caption: It changes.}
  - {run: etcdctl put /a 1, figure: {view: keys, key: /a}, reveals: true}
  - {run: seq 30, text: Count.}
  after: Done.
recap: {points: [One., Two.]}
"#;

#[test]
fn captions_and_figures_replace_what_a_learner_gets() {
    let script = Script::Exercise(FOR_AN_AUDIENCE.into());
    let slides = deck(&script, Lang::En).unwrap().slides;
    let shown = slides.iter().map(|slide| match slide.shows() {
        Shows::View => slide.figure.kind.id(),
        Shows::Snippets => "text",
        Shows::Recap => "recap",
    });
    assert_eq!(
        shown.zip(outline(&script)).map(|(shown, line)| format!("{shown}: {line}")).collect::<Vec<_>>(),
        [
            "text: v has a color. | ~/v",
            "text: Is it kept? | ~/v",
            "text: It changes. | ~/v Removed red Added blue",
            "keys: Is it kept? | etcdctl put /a 1",
            "keys: Is it kept? Option(1)",
            "keys: It is.",
            "text: It is. | seq 30",
            "text: Done. | seq 30",
            "recap: One. Two.",
        ]
    );
}

#[test]
fn a_press_that_fails_says_so_and_the_rest_is_played() {
    let steps = "[{actions: [{run: nope}, {control: {fault: crash, member: m9}}, {find: {key: /b}, text: C}]}, \
        {text: D, goals: [{text: E, cel: 'false'}]}, {actions: [{run: ls}]}]";
    let script =
        Script::Exercise(format!("{{format: 1, id: a, title: A, world: {{kube: false}}, steps: {steps}}}"));
    assert_eq!(
        outline(&script),
        [
            "",
            "| nope ! Command",
            "! Move(\"m9: no such process\")",
            "C",
            "C ! Unmet",
            "D",
            "E: false",
            "E: false ! NoSolution",
            "",
            "| ls"
        ]
    );
}

#[test]
fn a_copy_without_solutions_is_presented_only_if_it_has_none() {
    let hidden =
        |text: &str| deck(&Script::Exercise(format!("{text}\nhide_solutions: true")), Lang::En).err();
    assert_eq!(hidden(EXERCISE), Some(Refusal::SolutionsHidden));
    assert_eq!(
        hidden("format: 1\nid: a\ntitle: A\nworld: {kube: false}\nsteps: [{actions: [{run: ls}]}]"),
        None
    );
}

#[test]
fn every_example_and_raft_scenario_is_presented_without_a_failure() {
    let all =
        Example::ALL.map(ScenarioId::Example).into_iter().chain(RaftScenario::ALL.map(ScenarioId::Raft));
    for id in all {
        let slides = outline(&Script::Scenario { id, title: "A".into(), text: String::new() });
        assert!(
            slides.iter().any(|slide| slide.contains("| ")) && !slides.concat().contains("! "),
            "{slides:#?}"
        );
    }
}

#[test]
fn an_example_follows_its_request_as_far_as_that_gets() {
    let ending = |example| {
        let script =
            Script::Scenario { id: ScenarioId::Example(example), title: "A".into(), text: String::new() };
        let slides = deck(&script, Lang::En).unwrap().slides;
        let phases = slides.iter().filter(|slide| !slide.figure.selections.is_empty()).count();
        (phases, slides.last().unwrap().figure.kind)
    };
    assert_eq!(
        [Example::Deployment, Example::Finalizer, Example::Conflict, Example::Outage].map(ending),
        [(9, ViewKind::Changes), (7, ViewKind::Overview), (1, ViewKind::Overview), (1, ViewKind::Overview)]
    );
}
