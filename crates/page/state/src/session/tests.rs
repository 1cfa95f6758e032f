use protocol::query::Process;

use super::*;

/// Returns a response at `event`, in a timeline that has reached event 9.
fn response(cause: Cause, event: u64, events: Vec<Event>) -> SessionAction {
    let progress = RunProgress { event, ..RunProgress::default() };
    let start = matches!(cause, Cause::Started | Cause::Replaying).then(Box::default);
    SessionAction::Response(EngineResponse { cause, progress, newest: 9, replayed_at: None, start, events })
}

fn running() -> Rc<Session> {
    let started = Rc::new(Session::default()).reduce(response(Cause::Started, 0, vec![]));
    started.reduce(response(Cause::Update, 9, vec![]))
}

fn notify(kind: NoticeKind) -> SessionAction {
    SessionAction::Notify(Topic::Worker(kind), String::new())
}

#[test]
fn the_lifecycle_follows_the_worker() {
    let mut session = Rc::new(Session::default());
    for (action, expected) in [
        (SessionAction::Worker(Message::Reopening), Lifecycle::Reopening),
        (notify(NoticeKind::ProgressUnsaved), Lifecycle::Reopening),
        (response(Cause::Replaying, 0, vec![]), Lifecycle::Reopening),
        (response(Cause::Rewound, 9, vec![]), Lifecycle::Ready),
        (SessionAction::Rewinding(Some(8)), Lifecycle::Rewinding { to: Some(8) }),
        (SessionAction::Rewinding(Some(7)), Lifecycle::Rewinding { to: Some(7) }),
        (response(Cause::Rewound, 8, vec![]), Lifecycle::Rewinding { to: Some(7) }),
        (response(Cause::Rewound, 7, vec![]), Lifecycle::Ready),
        (SessionAction::Worker(Message::Switching), Lifecycle::Switching),
        (notify(NoticeKind::Rejected), Lifecycle::Ready),
        (SessionAction::Worker(Message::Switching), Lifecycle::Switching),
        (response(Cause::Update, 7, vec![]), Lifecycle::Switching),
        (response(Cause::Started, 0, vec![]), Lifecycle::Ready),
    ] {
        session = session.reduce(action);
        assert_eq!(session.lifecycle, expected);
    }
    assert_eq!(session.cluster_number, 2);
}

#[test]
fn the_offer_of_the_previous_cluster_ends_when_another_starts() {
    let session =
        running().reduce(notify(NoticeKind::ProgressUnsaved)).reduce(notify(NoticeKind::ClusterReplaced));
    let session = session.reduce(response(Cause::Started, 0, vec![]));
    assert_eq!(session.notices.list, [(Topic::Worker(NoticeKind::ProgressUnsaved), String::new())]);
}

#[test]
fn the_offer_of_unsaved_work_outlasts_other_notices_and_clusters() {
    let session =
        running().reduce(notify(NoticeKind::GuestReplaced)).reduce(notify(NoticeKind::ClusterReplaced));
    let session = session.reduce(response(Cause::Started, 0, vec![]));
    assert_eq!(session.notices.list, [(Topic::Worker(NoticeKind::GuestReplaced), String::new())]);
}

#[test]
fn a_guest_is_not_promised_a_backup() {
    assert_eq!(running().reset_note(), msg::CLUSTER_RESET_TEXT);
    assert_eq!(
        Session { kind: ClusterKind::Link, ..Session::default() }.reset_note(),
        msg::CLUSTER_RESET_GUEST
    );
}

#[test]
fn a_cluster_is_rewound_before_its_newest_event() {
    assert!(!running().is_rewound());
    assert!(running().reduce(response(Cause::Rewound, 5, vec![])).is_rewound());
}

#[test]
fn a_terminal_is_busy_until_its_prompt() {
    let busy = Event::Busy { term: 2, command: "sleep 1".into(), id: 1 };
    let session = running().reduce(response(Cause::Update, 9, vec![busy]));
    assert_eq!((session.busy(2), session.pending_command()), (true, Some((2, "sleep 1"))));
    let prompt = Event::Prompt { term: 2, prompt: "~ $ ".into(), more: false };
    let session = session.reduce(response(Cause::Update, 9, vec![prompt]));
    assert_eq!((session.busy(2), session.pending_command()), (false, None));
}

#[test]
fn only_a_persistent_notice_outlasts_the_next() {
    use NoticeKind::{LinkDamaged, ProgressUnsaved, Rejected};
    let session =
        running().reduce(notify(ProgressUnsaved)).reduce(notify(LinkDamaged)).reduce(notify(Rejected));
    assert_eq!(
        session.notices.list,
        [ProgressUnsaved, Rejected].map(|kind| (Topic::Worker(kind), String::new()))
    );
}

#[test]
fn the_notice_about_another_tab_follows_the_ownership() {
    let mut session = running().reduce(SessionAction::Worker(Message::Saved { revision: 7 }));
    for (action, topic, saved) in [
        (
            SessionAction::Worker(Message::Ownership { state: Ownership::OtherTab }),
            Some(Topic::OtherTab),
            None,
        ),
        (SessionAction::Dismiss(Topic::OtherTab), None, None),
        (SessionAction::Worker(Message::Ownership { state: Ownership::OtherTab }), None, None),
        (
            SessionAction::Worker(Message::Ownership { state: Ownership::Vacant }),
            Some(Topic::UnsavedCopy),
            None,
        ),
        (SessionAction::Worker(Message::Ownership { state: Ownership::ThisTab }), None, Some(7)),
    ] {
        session = session.reduce(action);
        let shown: Vec<_> = session.visible_notices().map(|(topic, _)| *topic).collect();
        assert_eq!((shown, session.saved_revision()), (Vec::from_iter(topic), saved));
    }
}

#[test]
fn a_challenge_does_not_name_the_fault_that_it_opens_with() {
    use protocol::query::{Outage, OutageCause};
    let cluster = |down: &[&str]| {
        let outage = |name: &&str| Outage { process: (*name).into(), cause: OutageCause::MissedRestore };
        let (processes, outages) = (vec![Process::default()], down.iter().map(outage).collect());
        SessionAction::Cluster(Some(Ptr::new(Cluster { processes, outages, ..Cluster::default() })))
    };
    let mut lesson = Lesson::default();
    lesson.about.is_challenge = true;
    let lesson = || SessionAction::Lesson(Some(Ptr::new(lesson.clone())));
    for opening in [[lesson(), cluster(&["a"])], [cluster(&["a"]), lesson()]] {
        let session = opening.into_iter().fold(running(), Session::reduce);
        assert!(session.notices.outages_dismissed);
        assert!(!session.reduce(cluster(&["a", "b"])).notices.outages_dismissed);
    }
}
