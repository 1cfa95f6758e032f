//! Runs the queries that the whole frame needs.

use protocol::ViewKind;
use protocol::lesson::Lang;
use protocol::query::{
    ClusterQuery, CommandQuery, LessonQuery, MessagesQuery, NowQuery, PathQuery, Query, ReplicationQuery,
    ScenarioQuery, Source, ValueQuery,
};
use protocol::scenario::State;
use yew::prelude::*;

use crate::query::{self, EXCERPT, QueryState, WHOLE, use_query, use_query_with};
use crate::state::Ptr;
use crate::state::following::command::Followed;
use crate::state::inspected::{self, Inspected};
use crate::state::session::{Session, SessionAction};
use crate::state::view::View;
use crate::ui::Ui;

/// The number of messages in the sequence diagram.
const MESSAGES: u16 = 30;

/// Keeps the query results in the session up to date.
#[hook]
pub fn use_session_queries(ui: &Ui, session: &Session, view: &View, lang: Lang) {
    use_in_session(ui, Some(NowQuery {}), SessionAction::Now);
    use_in_session(ui, Some(ClusterQuery {}), SessionAction::Cluster);
    use_in_session(ui, Some(LessonQuery { lang }), SessionAction::Lesson);
    // The engine stops following a request some time after it has ended.
    let named = view.view_kind == ViewKind::Bytes || session.now.trace.is_none();
    let path = inspected::request(session, view).map(|trace| PathQuery { trace: named.then_some(trace) });
    use_in_session(ui, path, SessionAction::Path);
    let command = session.run().map(|run| CommandQuery { run, rows: crate::query::COMMAND_ROWS });
    use_in_session(ui, command, SessionAction::Command);
    let raft = view.view_kind == ViewKind::Raft;
    // A scenario is about its latest write, even while an earlier one waits.
    let selected = Followed::for_writes(session).trace.filter(|_| view.raft_scenario().is_none());
    use_in_session(ui, raft.then_some(ReplicationQuery { selected }), SessionAction::Replication);
    let messages =
        raft.then_some(MessagesQuery { count: MESSAGES, heartbeats: view.cluster.raft.heartbeats });
    use_in_session(ui, messages, SessionAction::Messages);
    let running = view.active_scenario().filter(|now| now.state == State::Running && !session.is_rewound());
    use_in_session(
        ui,
        running.map(|now| ScenarioQuery { position: now.position.clone() }),
        SessionAction::Turn,
    );
}

#[hook]
fn use_in_session<Q: Query>(ui: &Ui, query: Option<Q>, action: fn(Option<Ptr<Q::Result>>) -> SessionAction) {
    let session = ui.session.clone();
    use_query_with(query, move |result| {
        if result != QueryState::Loading {
            session.dispatch(action(result.found()));
        }
    });
}

/// Returns the current view's value and the editor's parsed text.
#[hook]
pub fn use_inspected(session: &Session, view: &View) -> Inspected {
    let outline = view.view_kind == ViewKind::Bytes;
    let len = if outline && view.bytes.is_hex() { WHOLE } else { EXCERPT };
    let value = use_query(inspected::source(session, view).map(|source| ValueQuery { source, len, outline }));
    let text = &view.editor.doc.text;
    // With one document there is nothing to choose, and the text is not parsed again for each request.
    let object =
        value.found().filter(|_| text.contains("\n---")).and_then(|value| inspected::identity(&value));
    let text = use_query(Some(query::value(Source::Text { text: text.to_string(), object }, EXCERPT)));
    Inspected { value, text: text.found() }
}
