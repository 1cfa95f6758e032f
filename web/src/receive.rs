//! Applies the worker's messages to the page's state.

use protocol::Event;

use crate::actions::{cluster, lesson};
use crate::components::editor;
use crate::host;
use crate::host::messages::{Cause, Message, NoticeKind, Response};
use crate::query::{self, Origin};
use crate::state::components::lesson::course::CourseAction;
use crate::state::components::notice::Topic;
use crate::state::session::{self, Fork, SessionAction, Share};
use crate::state::teach::recording::Recording;
use crate::state::teach::slides::SlideAction;
use crate::store::Dispatcher;
use crate::terminals;

/// Handles messages for the lifetime of the page. `shows_own_cluster` reports whether the user's own cluster
/// is on screen at its newest event, in which case its terminals are saved before anything replaces them.
pub fn listen(session: Dispatcher<SessionAction>, shows_own_cluster: impl Fn() -> bool + 'static) {
    host::listen(move |message| {
        let replaces_terminals = matches!(
            &message,
            Message::Switching
                | Message::Restarting
                | Message::Response(Response { cause: Cause::Rewound, .. })
        );
        if replaces_terminals && shows_own_cluster() {
            terminals::save_screens();
        }
        receive(&session, message);
    });
}

fn receive(session: &Dispatcher<SessionAction>, message: Message) {
    match message {
        Message::Response(response) => {
            if let Err(error) = receive_response(session, response) {
                notify(session, NoticeKind::Fatal, error);
            }
        }
        Message::DownloadProgress { percent } => session.dispatch(SessionAction::DownloadProgress(percent)),
        Message::DownloadFailed { error } => session.dispatch(SessionAction::DownloadFailed(error)),
        Message::Reopening => session.dispatch(SessionAction::Reopening),
        Message::Switching => {
            terminals::hold(true);
            session.dispatch(SessionAction::Switching);
        }
        Message::Restarting => {
            terminals::hold(true);
            session.dispatch(SessionAction::Restarting);
        }
        Message::Unresponsive { cluster } => session.dispatch(SessionAction::Unresponsive(cluster)),
        Message::Disconnected => session.dispatch(SessionAction::Disconnected),
        Message::Saved { revision } => session.dispatch(SessionAction::Saved(revision)),
        Message::Loaded { revision } => {
            terminals::load_screens();
            session.dispatch(SessionAction::Saved(revision));
        }
        Message::Forked { end, first_line } => {
            session.dispatch(SessionAction::Forked(Some(Fork { end, first_line, undone: false })))
        }
        Message::Undone { end, line } => {
            host::recorder::with(Recording::undo_action);
            session.dispatch(SessionAction::Forked(Some(Fork { end, first_line: line, undone: true })))
        }
        Message::Actions { list } => session.dispatch(SessionAction::Actions(list)),
        Message::Arrived => session.dispatch(SessionAction::Slides(SlideAction::Arrived)),
        Message::Ownership { state } => session.dispatch(SessionAction::Ownership(state)),
        Message::Resolved { kind } => session.dispatch(SessionAction::Dismiss(Topic::Worker(kind))),
        Message::File { name, bytes } => host::download(&name, &bytes),
        Message::ShareLink { payload } => cluster::copy_link(session.clone(), host::link_to(&payload)),
        Message::ShareLesson { boot } => lesson::share(session.clone(), &boot),
        Message::ShareUnavailable => session.dispatch(SessionAction::Shared(Share::Unavailable)),
        Message::Progress { lessons, finished, running } => {
            session.dispatch(SessionAction::Course(CourseAction::Progress { lessons, finished, running }))
        }
        Message::ProgressImported { count } => {
            session.dispatch(SessionAction::Dismiss(Topic::Worker(NoticeKind::ProgressUnreadable)));
            session.dispatch(SessionAction::Course(CourseAction::Imported(count)))
        }
        Message::Notice { kind, detail } => notify(session, kind, detail),
    }
}

/// Passes the engine's events to the terminals, the editor, the session and the queries.
fn receive_response(session: &Dispatcher<SessionAction>, response: Response) -> Result<(), String> {
    let Response { bytes, cause, newest, sequence, replayed_at, start } = response;
    let (progress, body) = protocol::host::split(&bytes)?;
    let events: Vec<Event> = protocol::decode(body)?;
    if let Some(start) = &start {
        terminals::begin(start.kind, cause == Cause::Replaying);
    } else if cause == Cause::Rewound {
        terminals::rewind(sequence, progress.event < newest);
    }
    for event in &events {
        terminals::deliver(sequence, event);
        editor::deliver(event);
    }
    host::recorder::with(|recording| recording.deliver(&progress, &events));
    let (results, events): (Vec<_>, _) =
        events.into_iter().partition(|event| matches!(event, Event::QueryResult { .. }));
    let response = session::Response { cause, progress, newest, replayed_at, start, events };
    session.dispatch(SessionAction::Response(response));
    // The results follow, because a cluster's first response resets the session.
    for event in results {
        if let Event::QueryResult { id, result } = event {
            query::deliver(Origin::Cluster, id, result);
        }
    }
    Ok(())
}

fn notify(session: &Dispatcher<SessionAction>, kind: NoticeKind, detail: String) {
    terminals::hold(false);
    session.dispatch(SessionAction::Notify(Topic::Worker(kind), detail));
}
