use protocol::Mode;
use protocol::query::{ApiServer, Cluster, Held, Now, Process};
use protocol::view::Focus;
use trace::Phase;

use super::Decision::{Dismiss, Follow, Wait};
use super::*;
use crate::components::api_server::FIRST;
use crate::fixtures::{GET, path};
use crate::ptr::Ptr;
use crate::scenario::ScenarioAction;
use crate::stepper::StepperAction;
use crate::views::bytes::Subject;
use protocol::scenario::{self, Example, ScenarioId};

const RUNNING: Mode = Mode::RealTime { speed: 1000 };

/// Returns a session that shows the finished request 7, and in which a typed command has sent request 8.
fn finished(mode: Mode) -> Session {
    let now = Ptr::new(Now { trace: Some(7), typed: Some(8), written: Some(5), ..Now::default() });
    let mut session = Session { now, path: Ptr::new(path(&GET, None)), ..Session::default() };
    (session.progress.mode, session.following.trace) = (mode, Some(7));
    session
}

/// Like [`finished`], before the response to request 7.
fn unfinished(mode: Mode) -> Session {
    Session { path: Ptr::new(path(&GET[..4], Some(GET[4]))), ..finished(mode) }
}

fn view() -> View {
    View::new("~/a.yaml", "")
}

fn shown(trace: Option<TraceId>) -> Shown {
    Shown { trace, is_untouched: true }
}

fn candidate(session: &Session) -> Candidate {
    Candidate::of(session, &view())
}

fn decide(session: &Session) -> Decision {
    candidate(session).decide(shown(session.following.trace), None)
}

#[test]
fn the_request_of_a_typed_command_is_followed() {
    assert_eq!(decide(&finished(RUNNING)), Follow(8));
    assert_eq!(decide(&finished(Mode::Paused)), Follow(8));
    assert_eq!(decide(&unfinished(RUNNING)), Follow(8));
    assert_eq!(decide(&Session { path: Ptr::default(), ..finished(Mode::Paused) }), Follow(8));
}

#[test]
fn a_command_without_a_request_changes_nothing() {
    assert_eq!(decide(&Session { now: Ptr::default(), ..finished(RUNNING) }), Wait);
}

#[test]
fn the_request_on_screen_does_not_start_over() {
    for mode in [RUNNING, Mode::Fast] {
        assert_eq!(candidate(&finished(mode)).decide(shown(Some(8)), None), Dismiss);
    }
}

#[test]
fn a_request_is_offered_once() {
    let handled = Some(candidate(&unfinished(Mode::Paused)));
    let decide = |session| candidate(&session).decide(shown(Some(7)), handled);
    assert_eq!(decide(finished(RUNNING)), Wait);
    let now = Ptr::new(Now { typed: Some(9), ..Now::default() });
    assert_eq!(decide(Session { now, ..finished(RUNNING) }), Follow(9));
}

#[test]
fn a_step_in_progress_postpones_the_decision() {
    let mut session = finished(Mode::Fast);
    assert_eq!(decide(&session), Wait);
    assert_ne!(candidate(&session), candidate(&finished(Mode::Paused)));
    session.timeline.newest = 1;
    assert_eq!(decide(&session), Wait);
}

#[test]
fn a_request_that_is_being_stepped_through_stays() {
    assert_eq!(decide(&unfinished(Mode::Paused)), Dismiss);
}

#[test]
fn a_held_request_stays() {
    let with_hold_on = |trace| {
        let session = unfinished(RUNNING);
        let holds = vec![Held { trace, stage: Stage::Response, process: None, waiting: Vec::new() }];
        decide(&Session { now: Ptr::new(Now { holds, ..(*session.now).clone() }), ..session })
    };
    assert_eq!([Some(7), Some(6), None].map(with_hold_on), [Dismiss, Follow(8), Follow(8)]);
}

#[test]
fn a_command_in_the_past_is_not_followed() {
    let mut session = finished(RUNNING);
    session.timeline.newest = 1;
    assert_eq!(decide(&session), Dismiss);
}

#[test]
fn the_request_that_a_link_names_stays() {
    let linked_to = |request| {
        let mut session = finished(RUNNING);
        session.following.linked = Some(Focus { request, ..Focus::default() });
        decide(&session)
    };
    assert_eq!([Some(7), None].map(linked_to), [Dismiss, Follow(8)]);
}

#[test]
fn a_command_that_prepares_an_example_is_not_followed() {
    let mut view = view();
    let start = scenario::ScenarioPosition::start(ScenarioId::Example(Example::Deployment), 1, "");
    ScenarioAction::Start(start).apply(&mut view.cluster.scenario);
    assert_eq!(Candidate::of(&finished(RUNNING), &view).decide(shown(Some(7)), None), Dismiss);
}

#[test]
fn a_breakpoint_takes_precedence_until_the_cluster_resumes() {
    let mut session = finished(Mode::Paused);
    assert_eq!(breakpoint(&session), None);
    session.progress.at_breakpoint = true;
    assert_eq!((breakpoint(&session), decide(&session)), (Some(7), Dismiss));
    session.progress.mode = RUNNING;
    assert_eq!((breakpoint(&session), decide(&session)), (None, Follow(8)));
}

#[test]
fn a_read_does_not_replace_the_request_that_a_step_is_about() {
    use protocol::lesson::{Lesson, Step};
    let decide = |request| {
        let lesson = Lesson { steps: vec![Step { request, ..Step::default() }], ..Lesson::default() };
        decide(&Session { lesson: Some(Ptr::new(lesson)), ..finished(RUNNING) })
    };
    assert_eq!([Some(7), Some(5), None].map(decide), [Dismiss, Follow(5), Follow(8)]);
}

#[test]
fn a_lesson_step_about_a_write_shows_the_users_last_write() {
    let decide = |session: &Session, trace, position| {
        let mut view = view();
        view.stepper.apply(StepperAction::Go(trace, position));
        Candidate::of(session, &view).decide(shown(Some(7)), None)
    };
    let lesson = Session { lesson: Some(Ptr::default()), ..finished(RUNNING) };
    let encode = StepperPosition::Phase(Phase::Encode);
    assert_eq!(decide(&lesson, None, encode), Follow(5));
    assert_eq!(decide(&lesson, None, StepperPosition::Stage(Stage::Codec)), Follow(5));
    assert_eq!(decide(&lesson, None, StepperPosition::Phase(Phase::Range)), Follow(8));
    assert_eq!(decide(&lesson, None, StepperPosition::Stage(Stage::Decrypt)), Follow(8));
    // The learner has selected the phase, or a link has.
    assert_eq!(decide(&lesson, Some(7), encode), Follow(8));
    assert_eq!(decide(&finished(RUNNING), None, encode), Follow(8));
}

#[test]
fn the_cluster_resumes_if_the_awaited_command_ends_without_a_request() {
    let entered = |entered, mut session: Session| {
        session.following.awaited = Some((1, entered));
        awaited(&session)
    };
    assert_eq!(awaited(&finished(Mode::Paused)), None);
    assert_eq!(entered(false, finished(Mode::Paused)), None);
    assert_eq!(entered(true, finished(Mode::Fast)), None);
    assert_eq!(entered(true, finished(Mode::Paused)), Some(Awaited::Followed));
    let mut silent = Session { now: Ptr::default(), ..finished(Mode::Paused) };
    assert_eq!(entered(true, silent.clone()), Some(Awaited::NoRequest));
    silent.terminals.running.insert(1, ("kubectl apply -f -".into(), 0));
    assert_eq!(entered(true, silent), Some(Awaited::Followed));
}

#[test]
fn selecting_a_server_shows_the_latest_request_to_it() {
    let request = |(trace, server): (_, &str)| TracedRequest {
        trace,
        server: Some(server.into()),
        ..TracedRequest::default()
    };
    let requests = [(8, "a"), (7, "a"), (6, "b"), (5, "b")].map(request);
    let mut shown = path(&GET, None);
    shown.request = requests[1].clone();
    let session = Session { path: Ptr::new(shown), ..finished(RUNNING) };
    let select = |view_kind, name| for_server(&session, &View { view_kind, ..view() }, &requests, name);
    assert_eq!(select(ViewKind::Overview, "a"), ServerRequest::Keep);
    assert_eq!(select(ViewKind::Overview, "b"), ServerRequest::Follow(6));
    assert_eq!(select(ViewKind::Overview, "c"), ServerRequest::Unfollow);
    assert_eq!(select(ViewKind::Keys, "b"), ServerRequest::Keep);
}

#[test]
fn a_line_is_followed_until_the_user_steps_or_selects_and_the_next_line_again() {
    let of = |line, run, typed| {
        let now = Now { typed, command: Some(ShownCommand { line, run }), ..Now::default() };
        candidate(&Session { now: Ptr::new(now), ..finished(RUNNING) })
    };
    let (first, touched) = (Some(of(1, 1, Some(7))), Shown { trace: Some(7), is_untouched: false });
    assert_eq!(of(1, 2, Some(8)).decide(shown(Some(7)), first), Decision::FollowCommand(2, Some(8)));
    assert_eq!(of(1, 2, Some(8)).decide(touched, first), Dismiss);
    assert_eq!(of(1, 2, Some(8)).decide(shown(Some(3)), first), Dismiss);
    assert_eq!(of(2, 3, Some(9)).decide(touched, first), Decision::FollowCommand(3, Some(9)));
    // A command that sends no request replaces the headline too.
    assert_eq!(of(2, 3, None).decide(touched, first), Decision::FollowCommand(3, None));
    assert_eq!(of(3, 4, None).decide(shown(None), Some(of(2, 3, None))), Decision::FollowCommand(4, None));
}

#[test]
fn the_selector_names_the_server_of_the_request_on_screen() {
    let server = |name: &str| ApiServer {
        process: Process { name: name.into(), ..Process::default() },
        ..ApiServer::default()
    };
    let mut path = path(&GET, None);
    path.request.server = Some(FIRST.into());
    let apiservers = vec![server(FIRST), server("kube-apiserver-2")];
    let cluster = Ptr::new(Cluster { apiservers, ..Cluster::default() });
    let mut session = Session { cluster, ..Session::default() };
    (session.following.trace, session.path) = (Some(path.request.trace), Ptr::new(path));
    let corrected = |session: &Session, kind, subject, selected| {
        let mut view = View::new("a.yaml", "");
        (view.view_kind, view.bytes.subject, view.cluster.api_server) = (kind, subject, selected);
        server_correction(session, &view)
    };
    assert_eq!(corrected(&session, ViewKind::Overview, Subject::Stored, 1), Some(0));
    assert_eq!(corrected(&session, ViewKind::Overview, Subject::Stored, 0), None);
    assert_eq!(corrected(&session, ViewKind::Bytes, Subject::Request, 1), Some(0));
    assert_eq!(corrected(&session, ViewKind::Bytes, Subject::Stored, 1), None);
    assert_eq!(corrected(&session, ViewKind::Encryption, Subject::Stored, 1), None);

    // The user has chosen the second server, and the path of its request has not arrived yet.
    session.following.trace = Some(8);
    assert_eq!(corrected(&session, ViewKind::Overview, Subject::Stored, 1), None);
}
