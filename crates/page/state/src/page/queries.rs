//! Subscribes to the queries whose results are part of the session, because decisions depend on them. Any other
//! belongs to a component; see [`crate::query::Registry`].

use protocol::query::{
    AnyQuery, ClusterQuery, CommandQuery, LessonQuery, MessagesQuery, NowQuery, PathQuery, Query,
    QueryResult, ReplicationQuery, ScenarioQuery,
};
use protocol::scenario::State;
use protocol::{SubscriptionId, ViewCommand, ViewKind};

use super::{Before, Effect, Page};
use crate::following::command::Followed;
use crate::inspected;
use crate::ptr::Ptr;
use crate::query::{COMMAND_ROWS, QueryOrigin};
use crate::session::{Session, SessionAction};
use crate::view::View;

/// The number of messages in the sequence diagram.
const MESSAGES: u16 = 30;
/// The components' subscriptions have lower IDs.
const FIRST_ID: u32 = 1 << 30;

/// The session's subscriptions. An ID is never used for a second query or cluster, so a late result is dropped.
#[derive(Default)]
pub(super) struct Subscriptions {
    count: u32,
    pub(super) current: Vec<(SubscriptionId, AnyQuery)>,
}

fn wanted(session: &Session, view: &View) -> Vec<AnyQuery> {
    let lang = view.environment.lang;
    let mut all = vec![NowQuery {}.into(), ClusterQuery {}.into(), LessonQuery { lang }.into()];
    // The engine stops following a request some time after it has ended.
    let is_named = view.view_kind == ViewKind::Bytes || session.now.trace.is_none();
    all.extend(
        inspected::request(session, view).map(|trace| PathQuery { trace: is_named.then_some(trace) }.into()),
    );
    all.extend(session.run().map(|run| CommandQuery { run, rows: COMMAND_ROWS }.into()));
    if view.view_kind == ViewKind::Raft {
        // A scenario is about its latest write, even while an earlier one waits.
        let selected = Followed::for_writes(session).trace.filter(|_| view.raft_scenario().is_none());
        all.push(ReplicationQuery { selected }.into());
        all.push(MessagesQuery { count: MESSAGES, heartbeats: view.cluster.raft.heartbeats }.into());
    }
    let running = view.active_scenario().filter(|now| now.state == State::Running && !session.is_rewound());
    all.extend(running.map(|now| ScenarioQuery { position: now.position.clone() }.into()));
    all
}

fn found<Q: Query>(_: &Q, result: QueryResult) -> Option<Ptr<Q::Result>> {
    result.decode::<Q>().ok().map(Ptr::new)
}

impl Page {
    /// Brings the engine's subscriptions up to date. A rewind has restored those of its checkpoint.
    pub(super) fn subscribe(&mut self, before: &Before) {
        if !self.session.has_cluster() {
            return;
        }
        let (wanted, mut earlier) =
            (wanted(&self.session, &self.view), std::mem::take(&mut self.subscriptions.current));
        let is_lost = self.session.timeline.epoch != before.session.timeline.epoch;
        if is_lost {
            self.send(ViewCommand::UnsubscribeAll);
        }
        for (id, _) in earlier.extract_if(.., |(_, query)| !wanted.contains(query)) {
            self.send(ViewCommand::Unsubscribe { id });
        }
        for query in wanted {
            let known = earlier.iter().find(|(_, other)| *other == query).map(|(id, _)| *id);
            let id = known.unwrap_or_else(|| {
                self.subscriptions.count += 1;
                SubscriptionId(FIRST_ID + self.subscriptions.count)
            });
            if is_lost || known.is_none() {
                self.send(ViewCommand::Subscribe { id, query: query.clone() });
            }
            self.subscriptions.current.push((id, query));
        }
    }

    pub(super) fn receive_result(&mut self, id: SubscriptionId, result: QueryResult) {
        let query = self.subscriptions.current.iter().find(|(own, _)| *own == id).map(|(_, query)| query);
        let action = match query {
            Some(AnyQuery::Now(query)) => SessionAction::Now(found(query, result)),
            Some(AnyQuery::Cluster(query)) => SessionAction::Cluster(found(query, result)),
            Some(AnyQuery::Lesson(query)) => SessionAction::Lesson(found(query, result)),
            Some(AnyQuery::Path(query)) => SessionAction::Path(found(query, result)),
            Some(AnyQuery::Command(query)) => SessionAction::Command(found(query, result)),
            Some(AnyQuery::Replication(query)) => SessionAction::Replication(found(query, result)),
            Some(AnyQuery::Messages(query)) => SessionAction::Messages(found(query, result)),
            Some(AnyQuery::Scenario(query)) => SessionAction::Turn(found(query, result)),
            _ => return self.effects.push(Effect::Deliver(QueryOrigin::Cluster, id, result)),
        };
        self.change_session(action);
    }
}
