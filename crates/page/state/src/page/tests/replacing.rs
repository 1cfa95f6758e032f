//! Undo, another cluster and slides, in which the worker replaces what the page shows.

use protocol::slides::{Deck, Script, Slide};
use protocol::worker::UserAction;

use super::*;
use crate::teach::JobError;
use crate::teach::slides::Motion;

const FOCUS: Effect = Effect::Focus(FocusTarget::View);

/// Returns a page that follows the request 7, of a command that was entered at event 5.
fn after_command() -> Page {
    let mut page = running(ClusterKind::Own);
    let command =
        protocol::encode(&Command::Input(Input::TermLine { term: 1, line: "kubectl get ns".into() }));
    page.hear(worker::Message::Actions { list: vec![UserAction { event: 5, command: command.into() }] });
    assert_eq!(page.respond_with(response(Cause::Update, 9), typed(7)), [follow(7)]);
    page
}

fn typed(trace: u64) -> Now {
    Now { command: Some(ShownCommand { line: trace, run: trace }), typed: Some(trace), ..Now::default() }
}

/// Asks for a presentation, and returns what its job is for.
fn present(page: &mut Page) -> JobPurpose {
    match page.tell(SlideIntent::Start(Script::Exercise("id: a".into()), TeachTab::Present)).pop() {
        Some(Effect::Jobs(_, purpose)) => purpose,
        other => panic!("{other:?}"),
    }
}

/// Returns the result of that job: three slides, at the events 10, 20 and 30.
fn slides(purpose: JobPurpose) -> EffectResult {
    let position = |event| protocol::lesson::TimelinePosition { event, inputs: 0 };
    let slides = [10, 20, 30].map(|event| Slide { position: position(event), ..Slide::default() }).into();
    EffectResult::Jobs(vec![Ok(JobResult::Present(Ok(Deck { slides, ..Deck::default() })))], purpose)
}

fn seek(event: u64) -> Effect {
    Effect::Post(Request::Seek { event, inputs: 0, time: 0, duration: 0 })
}

fn arrive(page: &mut Page, event: u64) {
    page.tell(vec![encoded(response(Cause::Rewound, event)), worker::Message::Arrived]);
}

#[test]
fn the_request_of_an_undone_command_is_no_longer_followed() {
    let mut page = after_command();
    let undone = worker::Message::Undone { end: 9, line: "kubectl get ns".into() };
    let effects =
        page.tell(vec![undone, encoded(EngineResponse { newest: 5, ..response(Cause::Rewound, 5) })]);
    assert_eq!(effects, [Effect::Send(Command::View(protocol::ViewCommand::Follow(Follow::Nothing)))]);
    assert_eq!((page.session.following.trace, page.session.is_rewound()), (None, false));
    assert!(page.session.timeline.fork.as_ref().is_some_and(|fork| fork.undone && fork.end == 9));
}

#[test]
fn the_screens_are_saved_and_typing_is_held_before_another_cluster_starts() {
    let mut page = after_command();
    let expected = [TerminalEffect::Save, TerminalEffect::Hold(true)].map(Effect::Terminals);
    assert_eq!(update(&mut page, vec![worker::Message::Switching].into()), expected);
    assert_eq!(page.start(ClusterKind::Lesson), [GO]);
    page.show_lesson();
    assert_eq!((page.session.lifecycle, page.session.following.trace), (Lifecycle::Ready, None));
    assert_eq!(page.tell(ClusterIntent::OpenPlayground), [FOCUS, Effect::Post(Request::LeaveGuest)]);
}

#[test]
fn a_late_result_for_a_replaced_cluster_is_dropped() {
    let mut page = after_command();
    let late = page.result(&typed(8));
    page.start(ClusterKind::Own);
    page.hear(encoded(EngineResponse { events: vec![late], ..response(Cause::Update, 9) }));
    assert_eq!((page.session.now.typed, page.session.following.trace), (None, None));
    assert_eq!(page.respond_with(response(Cause::Update, 9), typed(8)), [follow(8)]);
}

#[test]
fn a_worker_that_dies_between_two_messages_leaves_nothing_waiting() {
    for ask in [
        |page: &mut Page| _ = page.tell(SteppingIntent::Rewind(3)),
        |page: &mut Page| _ = page.hear(worker::Message::Switching),
        |page: &mut Page| {
            let purpose = present(page);
            page.tell(slides(purpose));
        },
    ] {
        let mut page = after_command();
        page.type_text("mine");
        ask(&mut page);
        page.hear(worker::Message::Restarting);
        assert_eq!(page.replay(Start::default()), [GO]);
        let (session, view) = (&page.session, &page.view);
        assert!(
            session.lifecycle == Lifecycle::Ready && !session.slides.is_pending() && !view.frame.presenting
        );
        assert_eq!(page.text(), "mine");
    }
}

#[test]
fn a_presentation_seeks_each_slide_and_returns_to_where_it_was_started() {
    let mut page = running(ClusterKind::Own);
    let purpose = present(&mut page);
    assert!(page.view.frame.presenting);
    assert_eq!(page.tell(slides(purpose)), [Effect::Post(Request::Present { log: Default::default() })]);
    assert_eq!(page.start(ClusterKind::Presentation), [seek(10)]);
    arrive(&mut page, 10);
    // A second press comes before the cluster has arrived.
    assert_eq!([page.tell(SlideIntent::Forward), page.tell(SlideIntent::Forward)], [[seek(20)], [seek(30)]]);
    let arrivals = [20, 30].map(|event| {
        arrive(&mut page, event);
        page.session.slides.show.as_ref().map(|show| (show.index, show.motion))
    });
    assert_eq!(arrivals, [Some((2, Motion::Jump)), Some((2, Motion::Still))]);
    assert_eq!(page.tell(SlideIntent::Back), [seek(20)]);
    assert_eq!(page.tell(SlideIntent::End), [FOCUS, Effect::Post(Request::LeaveGuest), GO]);
    assert_eq!((page.view.frame.presenting, page.view.teach), (false, Some(TeachTab::Present)));
}

#[test]
fn a_double_click_starts_one_presentation() {
    let mut page = running(ClusterKind::Own);
    let (first, second) = (present(&mut page), present(&mut page));
    assert_eq!([first, second].map(|purpose| page.tell(slides(purpose)).len()).iter().sum::<usize>(), 1);
}

#[test]
fn a_presentation_whose_job_fails_returns_to_the_tools_with_a_notice() {
    let mut page = running(ClusterKind::Own);
    let purpose = present(&mut page);
    assert_eq!(page.tell(EffectResult::Jobs(vec![Err(JobError::Timeout { seconds: 1 })], purpose)), []);
    assert_eq!((page.view.frame.presenting, page.view.teach), (false, Some(TeachTab::Present)));
    assert!(page.session.visible_notices().any(|(topic, _)| *topic == Topic::PresentationFailed));
}
