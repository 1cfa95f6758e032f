//! The tests supply the worker's messages. Those against a real session are in `lesson`, as `tests/all/page.rs`.

mod command;
mod replacing;
mod scenarios;
mod snapshot;

use protocol::lesson::{Evidence, Lesson};
use protocol::query::{Now, NowQuery, Query, RaftRole, ShownCommand};
use protocol::socket::RelayInfo;
use protocol::teach::JobResult;
use protocol::view::Focus;
use protocol::worker::{self, Cause, ClusterKind, NoticeKind, Ownership, Start};
use protocol::{Event, Run, RunProgress, ViewKind};
use trace::Phase;

use super::Effect::{CatchUp, DiscardText};
use super::*;
use crate::components::documents::{DocumentAction, Documents};
use crate::components::notice::Topic;
use crate::fixtures;
use crate::learn::catalog::{Answer, Catalog};
use crate::learn::{Launch, LearnPage, LessonSource};
use crate::ptr::Ptr;
use crate::session::{EngineResponse, Lifecycle};
use crate::stepper::StepperPosition;
use crate::teach::TeachTab;
use crate::view::Panel;
use crate::views::keys::KeysAction;

const GO: Effect = Effect::Send(Command::Run(Run::Go { speed: 1000 }));

fn follow(trace: u64) -> Effect {
    Effect::Send(Command::View(protocol::ViewCommand::Follow(Follow::Trace(trace))))
}

fn input(input: Input) -> Effect {
    Effect::Send(Command::Input(input))
}

fn linked(link: Option<LinkedLesson>) -> Page {
    Page::new(View::new("~/a.yaml", "saved"), Course::default(), link).0
}

fn loading() -> Page {
    linked(None)
}

/// Reports whether an effect only keeps the engine's subscriptions and settings, or the screens, up to date.
fn is_routine(effect: &Effect) -> bool {
    match effect {
        Effect::Send(Command::View(command)) => !matches!(command, protocol::ViewCommand::Follow(_)),
        Effect::Terminals(effect) => !matches!(effect, TerminalEffect::Prompt(_) | TerminalEffect::Type(..)),
        _ => false,
    }
}

fn running(kind: ClusterKind) -> Page {
    let mut page = loading();
    page.start(kind);
    page
}

/// Returns a response at an event and a revision with the same number, in a timeline that has reached 9.
fn response(cause: Cause, event: u64) -> EngineResponse {
    let progress = RunProgress { event, revision: event, ..RunProgress::default() };
    EngineResponse { cause, progress, newest: 9, replayed_at: None, start: None, events: Vec::new() }
}

fn encoded(
    EngineResponse { cause, progress, newest, replayed_at, start, events }: EngineResponse,
) -> worker::Message {
    let bytes = [&protocol::host::head(&progress)[..], &protocol::encode(&events)].concat().into();
    worker::Message::Response(worker::Response { bytes, cause, newest, sequence: 0, replayed_at, start })
}

fn busy(term: u32) -> Event {
    Event::Busy { term, command: "kubectl edit cm a".into(), id: 1 }
}

impl Page {
    /// Applies a message, and returns its effects other than the routine ones.
    fn tell(&mut self, message: impl Into<Message>) -> Vec<Effect> {
        update(self, message.into()).into_iter().filter(|effect| !is_routine(effect)).collect()
    }

    fn hear(&mut self, message: worker::Message) -> Vec<Effect> {
        self.tell(vec![message])
    }

    fn respond(&mut self, response: EngineResponse) -> Vec<Effect> {
        self.tell(SessionAction::Response(response))
    }

    /// Returns the event in which the engine reports this result of the page's [`NowQuery`].
    fn result(&self, now: &Now) -> Event {
        let (id, _) =
            self.subscriptions.current.iter().find(|(_, query)| *query == NowQuery {}.into()).unwrap();
        Event::QueryResult { id: *id, result: NowQuery {}.found(now.clone()) }
    }

    fn respond_with(&mut self, mut response: EngineResponse, now: Now) -> Vec<Effect> {
        response.events.push(self.result(&now));
        self.hear(encoded(response))
    }

    fn start(&mut self, kind: ClusterKind) -> Vec<Effect> {
        let start = Some(Box::new(Start { kind, ..Start::default() }));
        self.respond(EngineResponse { start, ..response(Cause::Started, 9) })
    }

    /// Starts a cluster and replays a command in it, as the worker does.
    fn replay(&mut self, start: Start) -> Vec<Effect> {
        let replayed =
            EngineResponse { replayed_at: Some(3), events: vec![busy(1)], ..response(Cause::Update, 9) };
        let first = EngineResponse { start: Some(Box::new(start)), ..response(Cause::Replaying, 0) };
        [first, response(Cause::Rewound, 9), replayed].into_iter().flat_map(|r| self.respond(r)).collect()
    }

    fn show_processes(&mut self) -> Vec<Effect> {
        self.tell(SessionAction::Cluster(Some(Ptr::new(fixtures::cluster(&[(RaftRole::Leader, 1)], &[])))))
    }

    fn report_now(&mut self, now: Now) -> Vec<Effect> {
        self.tell(SessionAction::Now(Some(Ptr::new(now))))
    }

    fn show_lesson(&mut self) {
        self.tell(SessionAction::Lesson(Some(Ptr::new(Lesson::default()))));
    }

    fn type_text(&mut self, text: &str) {
        self.tell(ViewAction::Editor(DocumentAction::Text(text.into())));
    }

    fn text(&self) -> &str {
        &self.view.editor.doc.text
    }
}

#[test]
fn only_the_first_cluster_keeps_the_selections() {
    let mut page = loading();
    page.tell(ViewAction::Keys(KeysAction::Select(Some(b"/a"[..].into()))));
    assert_eq!((page.start(ClusterKind::Own), page.view.cluster.keys.key.is_some()), (vec![GO], true));
    assert_eq!((page.start(ClusterKind::Own), page.view.cluster.keys.key.is_some()), (vec![GO], false));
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
        assert_eq!((effects.first(), effects.contains(&GO)), (Some(&follow(7)), !paused));
        assert_eq!(page.session.following.trace, Some(7));
        let position = page.view.stepper.position(&fixtures::path(&fixtures::GET, None));
        assert_eq!(position, StepperPosition::Phase(Phase::Route));
    }
}

#[test]
fn an_answer_shows_its_evidence_until_the_user_enters_a_command() {
    let mut page = running(ClusterKind::Own);
    let evidence = Some(protocol::encode(&Evidence::default()).into());
    page.replay(Start { kind: ClusterKind::Link, answer: Some("a".into()), evidence, ..Start::default() });
    let has_evidence = |page: &Page| page.session.scenario.as_ref().map(|s| s.evidence.is_some());
    assert_eq!(has_evidence(&page), Some(true));
    page.respond(EngineResponse { events: vec![busy(2)], ..response(Cause::Update, 9) });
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
        page.tell(ViewAction::LessonStep(Some(("a".into(), 1))));
    }
    page.start(ClusterKind::Own);
    assert_eq!((page.text(), page.view.editor.doc.edited, &page.view.lesson_step), ("mine", true, &None));
}

#[test]
fn a_lesson_replaces_learn_unless_a_reload_has_resumed_it() {
    for (mut page, stays) in [(running(ClusterKind::Own), false), (loading(), true)] {
        page.tell(ViewAction::Learn(Some(LearnPage::Index)));
        page.tell(ViewAction::Panel(Some(Panel::Help)));
        page.start(ClusterKind::Lesson);
        assert!(page.view.learn.is_some(), "there is no lesson to show yet");
        page.show_lesson();
        assert_eq!((page.view.learn.is_some(), page.view.panel), (stays, None));
    }
}

#[test]
fn a_preview_stays_behind_the_exercise_editor() {
    let mut page = running(ClusterKind::Own);
    page.tell(ViewAction::Teach(Some(TeachTab::Editor)));
    page.start(ClusterKind::Preview);
    page.show_lesson();
    assert_eq!(page.view.teach, Some(TeachTab::Editor));
}

#[test]
fn a_linked_lesson_starts_once_and_keeps_its_step() {
    let source = LessonSource::Id("a".into());
    let mut page = linked(Some(LinkedLesson { source, is_shared: true, is_presented: false }));
    assert_eq!(page.tell(ViewAction::LessonStep(Some(("a".into(), 2)))), []);
    assert_eq!(page.start(ClusterKind::Own), [GO, Effect::Lessons(LessonUse::Resume("a".into(), true))]);
    assert_eq!(page.start(ClusterKind::Lesson), [GO]);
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
        page.hear(worker::Message::Disconnected);
        assert!(!page.session.saves_documents() && !page.session.saves_terminals());
        assert_eq!(page.start(next), [DiscardText, GO]);
        page.tell(ViewAction::Editor(DocumentAction::Replace(Documents::new("~/a.yaml", "stored").into())));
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
    page.tell(ViewAction::Speed(10));
    let view = page.view.clone();
    assert_eq!(page.hear(worker::Message::Switching), []);
    assert_eq!(page.tell(SessionAction::Notify(Topic::Worker(NoticeKind::Rejected), String::new())), []);
    assert_eq!((page.session.lifecycle, page.session.kind), (Lifecycle::Ready, ClusterKind::Lesson));
    assert!(Rc::ptr_eq(&view, &page.view));
}

#[test]
fn a_guest_that_fails_during_its_replay_gives_way_to_the_users_cluster() {
    let link = LinkedLesson { source: LessonSource::Id("a".into()), is_shared: false, is_presented: false };
    let mut page = linked(Some(link));
    page.type_text("mine");
    let start = Some(Box::new(Start { kind: ClusterKind::Lesson, ..Start::default() }));
    page.respond(EngineResponse { start, ..response(Cause::Replaying, 0) });
    assert_eq!(page.start(ClusterKind::Own), [GO]);
    assert!(page.session.saves_terminals() && page.view.editor.doc.edited);
}

#[test]
fn only_the_tab_that_owns_the_cluster_saves_text() {
    let saves = |page: &Page| (page.session.saves_documents(), page.session.saves_terminals());
    assert_eq!(saves(&running(ClusterKind::Link)), (true, false));
    let mut page = running(ClusterKind::Own);
    assert_eq!(saves(&page), (true, true));
    page.hear(worker::Message::Ownership { state: Ownership::OtherTab });
    assert_eq!(saves(&page), (false, false));
    page.start(ClusterKind::Own);
    assert_eq!(saves(&page), (false, false));
}

#[test]
fn keys_shows_the_latest_revision_once_the_cluster_is_rewound_to_the_one_being_read() {
    let mut page = running(ClusterKind::Own);
    page.tell(ViewAction::Keys(KeysAction::At(Some(5))));
    for (cause, event, at) in
        [(Cause::Rewound, 4, Some(5)), (Cause::Update, 5, Some(5)), (Cause::Rewound, 5, None)]
    {
        page.respond(response(cause, event));
        assert_eq!(page.view.cluster.keys.at, at);
    }
}

#[test]
fn settings_are_sent_when_they_change_and_whenever_the_engine_has_lost_them() {
    let selected = |page: &mut Page, message: Message| {
        update(page, message).into_iter().find_map(|effect| match effect {
            Effect::Send(Command::View(protocol::ViewCommand::SelectApiServer(index))) => Some(index),
            _ => None,
        })
    };
    assert_eq!(selected(&mut loading(), ViewAction::ApiServer(1).into()), None);
    let mut page = running(ClusterKind::Own);
    assert_eq!(selected(&mut page, ViewAction::ApiServer(1).into()), Some(1));
    for (cause, expected) in [(Cause::Update, None), (Cause::Rewound, Some(1)), (Cause::Started, Some(0))] {
        let start = (cause == Cause::Started).then(Box::default);
        let response = SessionAction::Response(EngineResponse { start, ..response(cause, 5) });
        assert_eq!(selected(&mut page, response.into()), expected);
    }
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
        page.respond(EngineResponse { events, ..response(cause, event) });
        assert_eq!(page.text(), text);
    }
}

#[test]
fn a_choice_waits_for_the_cluster_and_is_started_once() {
    let mut page = loading();
    assert_eq!(page.tell(ViewAction::Launch(Some(Launch::Course(2)))), []);
    assert_eq!(page.start(ClusterKind::Own), [GO]);
    assert_eq!(page.show_processes(), [Effect::Lessons(LessonUse::StartNumbered(2))]);
    assert_eq!(page.show_processes(), []);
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
        let launch = Launch::Scenario { answer: "a".into(), keep_running: true };
        assert_eq!(page.tell(ViewAction::Launch(Some(launch))), [Effect::Catalog(i18n::Lang::En)]);
        let effects = page
            .tell(EffectResult::Catalog(Ptr::new(Catalog { answers: vec![answer], lessons: Vec::new() })));
        let start =
            Effect::Post(Request::StartScenario { answer: "a".into(), text: "b".into(), keep_edited: true });
        (effects.contains(&start), page.view.learn.clone())
    };
    let ready = |answer| {
        let mut page = loading();
        page.replay(Start { kind: ClusterKind::Link, answer, ..Start::default() });
        page.show_processes();
        page
    };
    assert_eq!(open(loading(), None), (false, Some(LearnPage::Answer("a".into()))));
    assert_eq!(open(ready(None), Some("b")), (true, None));
    assert_eq!(open(ready(Some("a".into())), Some("b")), (false, None));
}

#[test]
fn an_opened_exercise_is_assigned_only_if_it_is_valid() {
    for (about, is_valid) in [(Ok(Lesson::default().about), true), (Err("no steps".into()), false)] {
        let mut page = running(ClusterKind::Own);
        let link = LinkedLesson {
            source: LessonSource::Packed(String::new()),
            is_shared: true,
            is_presented: false,
        };
        let mut effects = page.tell(EffectResult::Unpacked(Some("id: a".into()), link));
        let Some(Effect::Jobs(_, purpose)) = effects.pop() else { panic!("{effects:?}") };
        let effects = page.tell(EffectResult::Jobs(vec![Ok(JobResult::Summarize(vec![about]))], purpose));
        let starts = effects.iter().any(|effect| matches!(effect, Effect::Post(Request::StartLesson { .. })));
        assert_eq!((starts, page.session.notices.list.is_empty()), (is_valid, is_valid));
    }
}

#[test]
fn the_request_of_a_typed_command_is_followed_once_in_each_cluster() {
    let mut page = loading();
    for _ in 0..2 {
        page.start(ClusterKind::Own);
        assert_eq!(page.report_now(Now { typed: Some(8), ..Now::default() }), [follow(8)]);
        assert_eq!(page.tell(SessionAction::Follow(Some(3))), [follow(3)]);
        assert_eq!(
            (page.respond(response(Cause::Update, 9)), page.session.following.trace),
            (vec![], Some(3))
        );
    }
}

#[test]
fn a_breakpoint_shows_its_request_once() {
    let mut page = running(ClusterKind::Own);
    page.tell(ViewAction::Stepper(StepperAction::Play(true)));
    let mut stop = response(Cause::Update, 9);
    stop.progress.at_breakpoint = true;
    let now = Now { trace: Some(7), ..Now::default() };
    assert_eq!(page.respond_with(stop, now.clone()), [follow(7)]);
    assert_eq!((page.report_now(now), page.view.stepper.playing), (vec![], false));
}

#[test]
fn a_fast_loop_is_followed_although_the_engine_lags_behind_the_page() {
    let mut page = running(ClusterKind::Own);
    page.respond(response(Cause::Update, 9));
    for run in 3..8 {
        let command = Some(ShownCommand { line: 1, run });
        let now = Now { command, typed: Some(run), trace: Some(run - 2), ..Now::default() };
        assert_eq!(page.report_now(now), [follow(run)]);
    }
}

#[test]
fn a_stepped_command_opens_overview_except_in_the_past() {
    for (event, expected) in [(9, ViewKind::Overview), (5, ViewKind::Keys)] {
        let mut page = running(ClusterKind::Own);
        page.tell(ViewAction::Show(ViewKind::Keys));
        page.respond(response(Cause::Update, event));
        page.report_now(Now { trace: Some(7), stepped: Some(7), ..Now::default() });
        assert_eq!(page.view.view_kind, expected);
    }
}

#[test]
fn an_awaited_command_is_judged_only_with_the_query_results_of_its_response() {
    for (trace, effects) in [(Some(7), vec![]), (None, vec![GO])] {
        let mut page = running(ClusterKind::Own);
        page.tell(SessionAction::Await(Some((1, false))));
        let events = vec![busy(1), Event::Prompt { term: 1, prompt: String::new(), more: false }];
        let (response, now) =
            (EngineResponse { events, ..response(Cause::Update, 9) }, Now { trace, ..Now::default() });
        assert_eq!((page.respond_with(response, now), page.session.following.awaited), (effects, None));
    }
}

#[test]
fn an_action_on_a_member_becomes_its_faults() {
    use protocol::Fault;
    use protocol::query::{Cluster, Member};

    use crate::views::raft::faults::MemberAction;

    let mut page = running(ClusterKind::Own);
    let member = |id| Member { name: format!("m{id}"), id, ..Member::default() };
    let cluster = Cluster { members: (1..=3).map(member).collect(), ..Cluster::default() };
    page.tell(SessionAction::Cluster(Some(Ptr::new(cluster))));
    let mut act = |name: &str, action| page.tell(ClusterIntent::Member(name.into(), action));
    let input = |fault| input(Input::Fault(fault));
    let cut = |to: &str| input(Fault::Cut { from: "m2".into(), to: to.into(), both: true });
    assert_eq!(act("m2", MemberAction::Isolate), [cut("m1"), cut("m3")]);
    assert_eq!(act("default", MemberAction::Crash), []);
    assert_eq!(act("m1", MemberAction::Restart), [input(Fault::Restart { process: "m1".into() })]);
}
