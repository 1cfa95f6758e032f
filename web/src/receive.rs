//! Applies the worker's messages to the page's state.

use protocol::Event;
use yew::UseReducerDispatcher;

use crate::actions::lesson;
use crate::components::{editor, terminals};
use crate::host;
use crate::host::messages::{Cause, Message, NoticeKind, Response};
use crate::state::course::CourseAction;
use crate::state::session::{Notice, Session, SessionAction};

type Dispatcher = UseReducerDispatcher<Session>;

/// Handles messages for the lifetime of the page. `shows_own_cluster` reports whether the user's own cluster
/// is on screen at its newest event, in which case its terminals are saved before anything replaces them.
pub fn listen(session: Dispatcher, shows_own_cluster: impl Fn() -> bool + 'static) {
    host::listen(move |message| {
        let replaces_terminals = matches!(
            &message,
            Message::Switching | Message::Response(Response { cause: Cause::Rewound, .. })
        );
        if replaces_terminals && shows_own_cluster() {
            terminals::keep();
        }
        receive(&session, message);
    });
}

fn receive(session: &Dispatcher, message: Message) {
    match message {
        Message::Response(response) => {
            if let Err(error) = receive_response(session, &response) {
                notify(session, NoticeKind::Fatal, error);
            }
        }
        Message::DownloadProgress { percent } => session.dispatch(SessionAction::DownloadProgress(percent)),
        Message::DownloadFailed { error } => session.dispatch(SessionAction::DownloadFailed(error)),
        Message::Restoring => session.dispatch(SessionAction::Restoring),
        Message::Switching => {
            terminals::hold(true);
            session.dispatch(SessionAction::Heard(locale_key(NoticeKind::Rejected)));
            session.dispatch(SessionAction::Another);
        }
        Message::Guest => session.dispatch(SessionAction::Guest),
        Message::Preview => session.dispatch(SessionAction::Preview),
        Message::Saved { revision } => session.dispatch(SessionAction::Saved(revision)),
        Message::Loaded { revision } => {
            terminals::recall();
            session.dispatch(SessionAction::Heard(locale_key(NoticeKind::ClusterReplaced)));
            session.dispatch(SessionAction::Loaded(revision));
        }
        Message::Forked { end, first_line } => session.dispatch(SessionAction::Left(Some((end, first_line)))),
        Message::File { name, bytes } => host::download(&name, &bytes),
        Message::ShareLink { payload } => {
            let link = format!("{}#world={payload}", host::place());
            host::then(host::copy(&link), |_| {});
            session.dispatch(SessionAction::Linked(Some(link)));
        }
        Message::ShareLesson { boot } => lesson::share(session.clone(), &boot),
        Message::ShareUnavailable => session.dispatch(SessionAction::Linked(None)),
        Message::Progress { lessons, running } => {
            session.dispatch(SessionAction::Course(CourseAction::Progress(lessons, running)))
        }
        Message::ProgressImported { count } => session.dispatch(SessionAction::Progressed(count)),
        Message::Notice { kind, detail } => notify(session, kind, detail),
    }
}

/// Passes the engine's events to the terminals, the editor and the session.
fn receive_response(session: &Dispatcher, response: &Response) -> Result<(), String> {
    let &Response { cause, newest, sequence, replayed_at, .. } = response;
    let (progress, body) = protocol::host::split(&response.bytes)?;
    let events: Vec<Event> = protocol::decode(body)?;
    match cause {
        Cause::Started | Cause::Replaying => terminals::begin(),
        Cause::Rewound => terminals::restore(sequence, progress.event < newest),
        Cause::Update => {}
    }
    for event in &events {
        terminals::deliver(sequence, event);
        editor::deliver(event);
        host::recorder::deliver(event);
    }
    session.dispatch(SessionAction::Answer {
        ran: progress,
        at: replayed_at.unwrap_or(progress.event),
        newest,
        restored: cause != Cause::Update,
        began: matches!(cause, Cause::Started | Cause::Replaying),
        again: cause == Cause::Replaying,
        events,
    });
    Ok(())
}

fn notify(session: &Dispatcher, kind: NoticeKind, text: String) {
    if kind == NoticeKind::StorageLocked {
        session.dispatch(SessionAction::Elsewhere);
    }
    terminals::hold(false);
    session.dispatch(SessionAction::Notice(Notice { key: locale_key(kind), text }));
}

fn locale_key(kind: NoticeKind) -> &'static str {
    match kind {
        NoticeKind::Rejected => "notice.refused",
        NoticeKind::Crashed => "notice.crash",
        NoticeKind::Fatal => "notice.broken",
        NoticeKind::ScriptUnavailable => "notice.outdated",
        NoticeKind::StorageLocked => "notice.elsewhere",
        NoticeKind::SaveFailed => "notice.unsaved",
        NoticeKind::SavedClusterDamaged => "notice.damaged",
        NoticeKind::SavedProgressDamaged => "notice.damaged-progress",
        NoticeKind::ClusterReplaced => "notice.replaced",
        NoticeKind::RevisionUnavailable => "notice.older",
        NoticeKind::LinkDamaged => "notice.cut",
        NoticeKind::LinkIncompatible => "notice.foreign",
        NoticeKind::LessonRestarted => "notice.restarted",
        NoticeKind::ProgressUnreadable => "notice.unread",
    }
}
