mod command;
mod scenarios;

use protocol::lesson::{Evidence, Lesson};
use protocol::query::{Now, RaftRole, ShownCommand};
use protocol::view::Focus;
use protocol::worker::{Cause, ClusterKind, NoticeKind, Ownership, Start};
use protocol::{Event, Run, RunProgress, ViewKind};
use trace::Phase;

use super::Effect::{CatchUp, ClearHighlight, DiscardText, OpenLesson};
use super::*;
use crate::components::documents::Documents;
use crate::components::lesson::course::CourseAction;
use crate::components::notice::Topic;
use crate::learn::catalog::Answer;
use crate::learn::{Launch, LearnPage, LessonSource};
use crate::session::{Lifecycle, Response};
use crate::stepper::Position;
use crate::teach::TeachTab;
use crate::view::{DocumentAction, KeysAction, Panel};
use crate::{Ptr, fixtures};

const GO: Effect = Effect::Send(Command::Run(Run::Go { speed: 1000 }));

fn follow(trace: u64) -> Effect {
    Effect::Send(Command::View(protocol::View::Follow(Follow::Trace(trace))))
}

fn loading() -> Page {
    Page::new(View::new("~/a.yaml", "saved"), None)
}

fn running(kind: ClusterKind) -> Page {
    let mut page = loading();
    page.start(kind);
    page.render();
    page
}

/// Returns a response at an event and a revision with the same number, in a timeline that has reached 9.
fn response(cause: Cause, event: u64) -> Response {
    let progress = RunProgress { event, revision: event, ..RunProgress::default() };
    Response { cause, progress, newest: 9, replayed_at: None, start: None, events: Vec::new() }
}

fn busy(term: u32) -> Event {
    Event::Busy { term, command: "kubectl edit cm a".into() }
}

impl Page {
    fn report(&mut self, action: SessionAction) -> Vec<Effect> {
        update(self, Message::Session(action))
    }

    fn act(&mut self, action: ViewAction) {
        assert_eq!(update(self, Message::View(action)), []);
    }

    fn render(&mut self) -> Vec<Effect> {
        update(self, Message::Rendered)
    }

    fn respond(&mut self, response: Response) -> Vec<Effect> {
        self.report(SessionAction::Response(response))
    }

    fn start(&mut self, kind: ClusterKind) -> Vec<Effect> {
        let start = Some(Box::new(Start { kind, ..Start::default() }));
        self.respond(Response { start, ..response(Cause::Started, 9) })
    }

    /// Starts a cluster and replays a command in it, as the worker does.
    fn replay(&mut self, start: Start) -> Vec<Effect> {
        let replayed = Response { replayed_at: Some(3), events: vec![busy(1)], ..response(Cause::Update, 9) };
        let first = Response { start: Some(Box::new(start)), ..response(Cause::Replaying, 0) };
        [first, response(Cause::Rewound, 9), replayed].into_iter().flat_map(|r| self.respond(r)).collect()
    }

    fn show_processes(&mut self) {
        self.report(SessionAction::Cluster(Some(Ptr::new(fixtures::cluster(&[(RaftRole::Leader, 1)], &[])))));
    }

    fn report_now(&mut self, now: Now) {
        self.report(SessionAction::Now(Some(Ptr::new(now))));
    }

    fn show_lesson(&mut self) {
        self.report(SessionAction::Lesson(Some(Ptr::new(Lesson::default()))));
    }

    fn type_text(&mut self, text: &str) {
        self.act(ViewAction::Editor(DocumentAction::Text(text.into())));
    }

    fn text(&self) -> &str {
        &self.view.editor.doc.text
    }
}

#[test]
fn only_the_first_cluster_keeps_the_selections() {
    let mut page = loading();
    page.act(ViewAction::Keys(KeysAction::Select(Some(b"/a"[..].into()))));
    assert_eq!((page.start(ClusterKind::Own), page.view.cluster.keys.key.is_some()), (vec![GO], true));
    assert_eq!(
        (page.start(ClusterKind::Own), page.view.cluster.keys.key.is_some()),
        (vec![ClearHighlight, GO], false)
    );
}

#[test]
fn every_kind_of_cluster_runs_from_the_start_except_a_replay_and_a_presentation() {
    for kind in ClusterKind::ALL {
        let effects = loading().replay(Start { kind, ..Start::default() });
        assert_eq!(
            effects == [GO],
            ![ClusterKind::Replay, ClusterKind::Presentation].contains(&kind),
            "{kind:?}"
        );
    }
}

#[test]
fn a_link_opens_where_its_sender_was() {
    for paused in [false, true] {
        let focus = Focus { request: Some(7), phase: Some(Phase::Route), stage: None, paused };
        let focus = Some(protocol::encode(&focus).into());
        let mut page = loading();
        let effects = page.replay(Start { kind: ClusterKind::Link, focus, ..Start::default() });
        assert_eq!(effects, if paused { vec![follow(7)] } else { vec![follow(7), GO] });
        assert_eq!(page.session.following.trace, Some(7));
        let position = page.view.stepper.position(&fixtures::path(&fixtures::GET, None));
        assert_eq!(position, Position::Phase(Phase::Route));
    }
}

#[test]
fn an_answer_shows_its_evidence_until_the_user_enters_a_command() {
    let mut page = running(ClusterKind::Own);
    let evidence = Some(protocol::encode(&Evidence::default()).into());
    page.replay(Start { kind: ClusterKind::Link, answer: Some("a".into()), evidence, ..Start::default() });
    let has_evidence = |page: &Page| page.session.scenario.as_ref().map(|s| s.evidence.is_some());
    assert_eq!(has_evidence(&page), Some(true));
    page.respond(Response { events: vec![busy(2)], ..response(Cause::Update, 9) });
    assert_eq!(has_evidence(&page), Some(false));
    page.start(ClusterKind::Own);
    assert_eq!(has_evidence(&page), None);
}

#[test]
fn the_users_text_returns_after_any_number_of_lessons() {
    let mut page = running(ClusterKind::Own);
    page.type_text("mine");
    for kind in [ClusterKind::Lesson, ClusterKind::Lesson, ClusterKind::Preview, ClusterKind::Replay] {
        page.start(kind);
        // The lesson itself has not arrived yet.
        assert!(!page.session.saves_documents() && page.view.lesson_step.is_none());
        page.type_text("the lesson's");
        page.act(ViewAction::LessonStep(Some(("a".into(), 1))));
    }
    page.start(ClusterKind::Own);
    assert_eq!((page.text(), page.view.editor.doc.edited, &page.view.lesson_step), ("mine", true, &None));
}

#[test]
fn a_lesson_replaces_learn_unless_a_reload_has_resumed_it() {
    for (mut page, stays) in [(running(ClusterKind::Own), false), (loading(), true)] {
        page.act(ViewAction::Learn(Some(LearnPage::Index)));
        page.act(ViewAction::Panel(Some(Panel::Help)));
        page.start(ClusterKind::Lesson);
        assert!(page.view.learn.is_some(), "there is no lesson to show yet");
        page.show_lesson();
        assert_eq!((page.view.learn.is_some(), page.view.panel), (stays, None));
    }
}

#[test]
fn a_preview_stays_behind_the_exercise_editor() {
    let mut page = running(ClusterKind::Own);
    page.act(ViewAction::Teach(Some(TeachTab::Editor)));
    page.start(ClusterKind::Preview);
    page.show_lesson();
    assert_eq!(page.view.teach, Some(TeachTab::Editor));
}

#[test]
fn a_linked_lesson_starts_once_and_keeps_its_step() {
    let link = || LinkedLesson { source: LessonSource::Id("a".into()), is_shared: true, is_presented: false };
    let mut page = Page::new(View::new("", ""), Some(link()));
    page.act(ViewAction::LessonStep(Some(("a".into(), 2))));
    let mut opens = |start| {
        if start {
            page.start(ClusterKind::Own);
        }
        page.render().contains(&OpenLesson(link()))
    };
    assert_eq!([false, true, false].map(&mut opens), [false, true, false]);
    page.start(ClusterKind::Lesson);
    assert_eq!(page.view.lesson_step, Some(("a".into(), 2)));
}

#[test]
fn the_text_of_a_connected_cluster_is_discarded_even_after_its_relay_has_stopped() {
    let relay = RelayInfo { setup: String::new(), start_date: 1 };
    for next in [ClusterKind::Own, ClusterKind::Lesson] {
        let mut page = loading();
        let start = Start { kind: ClusterKind::Connected, relay: Some(relay.clone()), ..Start::default() };
        assert_eq!(page.replay(start), [CatchUp(relay.clone())]);
        page.type_text("secret");
        page.report(SessionAction::Disconnected);
        assert!(!page.session.saves_documents() && !page.session.saves_terminals());
        assert_eq!(page.start(next), [ClearHighlight, DiscardText, GO]);
        page.act(ViewAction::Editor(DocumentAction::Replace(Documents::new("~/a.yaml", "stored").into())));
        if next == ClusterKind::Lesson {
            page.type_text("the lesson's");
        }
        page.start(ClusterKind::Own);
        assert_eq!(page.text(), "stored");
    }
}

#[test]
fn a_rejected_switch_changes_nothing() {
    let mut page = running(ClusterKind::Lesson);
    page.act(ViewAction::Speed(10));
    let view = page.view.clone();
    assert_eq!(page.report(SessionAction::Switching), []);
    assert_eq!(page.report(SessionAction::Notify(Topic::Worker(NoticeKind::Rejected), String::new())), []);
    assert_eq!((page.session.lifecycle, page.session.kind), (Lifecycle::Ready, ClusterKind::Lesson));
    assert!(Rc::ptr_eq(&view, &page.view));
}

#[test]
fn a_guest_that_fails_during_its_replay_gives_way_to_the_users_cluster() {
    let link = LinkedLesson { source: LessonSource::Id("a".into()), is_shared: false, is_presented: false };
    let mut page = Page::new(View::new("~/a.yaml", "saved"), Some(link));
    page.type_text("mine");
    let start = Some(Box::new(Start { kind: ClusterKind::Lesson, ..Start::default() }));
    page.respond(Response { start, ..response(Cause::Replaying, 0) });
    assert_eq!(page.start(ClusterKind::Own), [ClearHighlight, GO]);
    assert!(page.session.saves_terminals() && page.view.editor.doc.edited);
    assert!(!page.render().iter().any(|effect| matches!(effect, OpenLesson(_))));
}

#[test]
fn only_the_tab_that_owns_the_cluster_saves_text() {
    let saves = |page: &Page| (page.session.saves_documents(), page.session.saves_terminals());
    assert_eq!(saves(&running(ClusterKind::Link)), (true, false));
    let mut page = running(ClusterKind::Own);
    assert_eq!(saves(&page), (true, true));
    page.report(SessionAction::Ownership(Ownership::OtherTab));
    assert_eq!(saves(&page), (false, false));
    page.start(ClusterKind::Own);
    assert_eq!(saves(&page), (false, false));
}

#[test]
fn keys_shows_the_latest_revision_once_the_cluster_is_rewound_to_the_one_being_read() {
    let mut page = running(ClusterKind::Own);
    page.act(ViewAction::Keys(KeysAction::At(Some(5))));
    for (cause, event, at) in
        [(Cause::Rewound, 4, Some(5)), (Cause::Update, 5, Some(5)), (Cause::Rewound, 5, None)]
    {
        page.respond(response(cause, event));
        assert_eq!(page.view.cluster.keys.at, at);
    }
}

#[test]
fn settings_are_sent_when_they_change_and_whenever_the_engine_has_lost_them() {
    let select = |index| Effect::Send(Command::View(protocol::View::SelectApiServer(index)));
    assert_eq!(loading().render(), []);
    let mut page = running(ClusterKind::Own);
    page.act(ViewAction::ApiServer(1));
    assert_eq!(page.render(), [select(1)]);
    page.respond(response(Cause::Update, 9));
    assert_eq!(page.render(), []);
    page.respond(response(Cause::Rewound, 5));
    assert!(matches!(&page.render()[..], [_, server, _] if *server == select(1)));
    page.start(ClusterKind::Own);
    assert!(matches!(&page.render()[..], [_, server, _] if *server == select(0)));
}

#[test]
fn the_document_of_a_command_stays_open_until_it_ends_in_the_present() {
    let edit = || Event::Edit { effect: 1, term: 1, name: "/tmp/a".into(), text: "edited".into() };
    let prompt = || Event::Prompt { term: 1, prompt: String::new(), more: false };
    let mut page = running(ClusterKind::Own);
    for (cause, event, events, text) in [
        (Cause::Update, 9, vec![busy(1), edit()], "edited"),
        (Cause::Rewound, 5, vec![prompt()], "edited"),
        (Cause::Rewound, 9, vec![busy(1), edit()], "edited"),
        (Cause::Update, 9, vec![prompt()], "saved"),
        (Cause::Rewound, 9, vec![busy(1), edit(), prompt()], "saved"),
    ] {
        page.respond(Response { events, ..response(cause, event) });
        page.render();
        assert_eq!(page.text(), text);
    }
}

#[test]
fn a_choice_waits_for_the_cluster_and_is_started_once() {
    let mut page = loading();
    page.act(ViewAction::Launch(Some(Launch::Course(2))));
    let starts = |page: &mut Page| page.render().contains(&Effect::StartNumberedLesson(2));
    assert!(!starts(&mut page));
    page.start(ClusterKind::Own);
    assert!(!starts(&mut page));
    page.show_processes();
    assert_eq!([starts(&mut page), starts(&mut page)], [true, false]);
}

#[test]
fn a_link_to_an_answer_starts_its_scenario_or_else_opens_its_article() {
    let open = |mut page: Page, scenario: Option<&str>| {
        let (id, scenario, text) = ("a".into(), scenario.map(String::from), String::new);
        let answer = Answer {
            id,
            scenario,
            repair: None,
            parts: Default::default(),
            track: text(),
            title: text(),
            summary: text(),
            lessons: Vec::new(),
            html: text(),
        };
        page.act(ViewAction::Launch(Some(Launch::Scenario { answer: "a".into(), keep_running: true })));
        assert_eq!(page.render(), []);
        update(&mut page, Message::Catalog(Ptr::new(Catalog { answers: vec![answer], lessons: Vec::new() })));
        (page.render(), page.view.learn.clone())
    };
    let ready = |answer| {
        let mut page = loading();
        page.replay(Start { kind: ClusterKind::Link, answer, ..Start::default() });
        page.show_processes();
        page.render();
        page
    };
    assert_eq!(open(loading(), None), (vec![], Some(LearnPage::Answer("a".into()))));
    assert_eq!(
        open(ready(None), Some("b")).0,
        [Effect::StartScenario { answer: "a".into(), text: "b".into() }]
    );
    assert_eq!(open(ready(Some("a".into())), Some("b")), (vec![], None));
}

#[test]
fn an_opened_exercise_is_assigned_only_if_it_is_valid() {
    for (about, is_valid) in [(Ok(Lesson::default().about), true), (Err("no steps".into()), false)] {
        let mut page = running(ClusterKind::Own);
        page.report(SessionAction::Course(CourseAction::Opened(Some("id: a".into()))));
        assert_eq!(page.render(), []);
        page.report(SessionAction::Course(CourseAction::OpenedSummaries(vec![about])));
        assert_eq!(matches!(page.render()[..], [Effect::Assign(_)]), is_valid);
        assert_eq!((page.session.notices.list.is_empty(), page.render()), (is_valid, vec![]));
    }
}

#[test]
fn the_request_of_a_typed_command_is_followed_once_in_each_cluster() {
    let mut page = loading();
    for _ in 0..2 {
        page.start(ClusterKind::Own);
        page.report_now(Now { typed: Some(8), ..Now::default() });
        assert!(page.render().contains(&follow(8)));
        assert_eq!(page.report(SessionAction::Follow(Some(3))), [follow(3)]);
        assert_eq!((page.render(), page.session.following.trace), (vec![], Some(3)));
    }
}

#[test]
fn a_breakpoint_shows_its_request_once() {
    let mut page = running(ClusterKind::Own);
    page.act(ViewAction::Stepper(StepperAction::Play(true)));
    let mut stop = response(Cause::Update, 9);
    stop.progress.at_breakpoint = true;
    page.respond(stop);
    page.report_now(Now { trace: Some(7), ..Now::default() });
    assert_eq!((page.render(), page.view.stepper.playing), (vec![follow(7)], false));
    assert_eq!(page.render(), []);
}

#[test]
fn a_fast_loop_is_followed_although_the_engine_lags_behind_the_page() {
    let mut page = running(ClusterKind::Own);
    page.respond(response(Cause::Update, 9));
    for run in 3..8 {
        let command = Some(ShownCommand { line: 1, run });
        page.report_now(Now { command, typed: Some(run), trace: Some(run - 2), ..Now::default() });
        assert_eq!(page.render(), [follow(run)]);
    }
}

#[test]
fn a_stepped_command_opens_overview_except_in_the_past() {
    for (event, expected) in [(9, ViewKind::Overview), (5, ViewKind::Keys)] {
        let mut page = running(ClusterKind::Own);
        page.act(ViewAction::Show(ViewKind::Keys));
        page.respond(response(Cause::Update, event));
        page.report_now(Now { trace: Some(7), stepped: Some(7), ..Now::default() });
        page.render();
        assert_eq!(page.view.view_kind, expected);
    }
}

#[test]
fn an_awaited_command_is_judged_only_with_the_query_results_of_its_response() {
    for (trace, effects) in [(Some(7), vec![]), (None, vec![GO])] {
        let mut page = running(ClusterKind::Own);
        page.report(SessionAction::Await(Some((1, false))));
        let events = vec![busy(1), Event::Prompt { term: 1, prompt: String::new(), more: false }];
        assert_eq!(page.respond(Response { events, ..response(Cause::Update, 9) }), []);
        page.report_now(Now { trace, ..Now::default() });
        assert_eq!((page.render(), page.session.following.awaited), (effects, None));
    }
}

#[test]
fn an_action_on_a_member_becomes_its_faults() {
    use protocol::Fault;
    use protocol::query::{Cluster, Member};

    let mut page = running(ClusterKind::Own);
    let member = |id| Member { name: format!("m{id}"), id, ..Member::default() };
    let cluster = Cluster { members: (1..=3).map(member).collect(), ..Cluster::default() };
    page.report(SessionAction::Cluster(Some(Ptr::new(cluster))));
    let mut act = |name: &str, action| page.report(SessionAction::Member(name.into(), action));
    let input = |fault| Effect::Input(Input::Fault(fault));
    let cut = |to: &str| input(Fault::Cut { from: "m2".into(), to: to.into(), both: true });
    assert_eq!(act("m2", Action::Isolate), [cut("m1"), cut("m3")]);
    assert_eq!(act("default", Action::Crash), []);
    assert_eq!(act("m1", Action::Restart), [input(Fault::Restart { process: "m1".into() })]);
}
