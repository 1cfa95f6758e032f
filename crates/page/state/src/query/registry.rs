//! Turns the components' queries into subscriptions, and delivers their results.
//!
//! Each component has an *observer*, which names its query whenever it renders. Observers of equal queries share a
//! subscription. An ID is never used for a second query, so a late result cannot be taken for that of a newer one.

use std::collections::BTreeMap;
use std::mem;

use protocol::query::{AnyQuery, Query, QueryResult, Source, ValueQuery};
use protocol::{SubscriptionId, ViewCommand, snapshot};

use super::{Erased, QueryState};
use crate::ptr::Ptr;
use crate::session::Session;
use crate::view::View;

/// Where a query is evaluated.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum QueryOrigin {
    /// The running cluster, which sends a result whenever it changes.
    Cluster,
    /// The open database file, which responds once.
    File,
}

/// A message that the page must send.
#[derive(Debug, PartialEq)]
pub enum Outgoing {
    /// For the cluster's engine.
    Cluster(ViewCommand),
    /// For the worker of the open file.
    File(snapshot::Request),
}

/// The state that results depend on, besides their queries.
#[derive(Clone, Default)]
pub struct QueryContext {
    has_cluster: bool,
    cluster_number: u32,
    epoch: u32,
    /// How often the keys of the open file have changed, if a file is open.
    file_keys: Option<u32>,
}

impl QueryContext {
    /// Takes the context from the page's state.
    pub fn new(session: &Session, view: &View) -> QueryContext {
        QueryContext {
            has_cluster: session.has_cluster(),
            cluster_number: session.cluster_number,
            epoch: session.timeline.epoch,
            file_keys: view
                .cluster
                .snapshot
                .as_ref()
                .filter(|file| file.info().is_some())
                .map(|file| file.configurations),
        }
    }
}

/// Identifies an observer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct ObserverId(u32);

struct Observer {
    subscription: Option<SubscriptionId>,
    /// Until the subscription has a result, this can be that of the observer's previous query.
    shown: Erased,
    notify: Box<dyn Fn(&Erased)>,
}

struct Subscription {
    origin: QueryOrigin,
    query: AnyQuery,
    /// Decodes a result as the type that belongs to the query.
    decode: fn(QueryResult) -> Erased,
    result: Erased,
    sent: bool,
}

/// The observers and their subscriptions.
#[derive(Default)]
pub struct Registry {
    context: QueryContext,
    last_id: u32,
    observers: BTreeMap<ObserverId, Observer>,
    subscriptions: BTreeMap<SubscriptionId, Subscription>,
    /// The query that the file is evaluating. The others wait, so that scrolling does not pile them up.
    file_query: Option<SubscriptionId>,
}

/// Whether the result of `old` can stay on screen until that of `new` arrives, so that typing and scrolling do not
/// flicker. It cannot if it would pass for another value or file.
fn can_keep_result(old: &AnyQuery, new: &AnyQuery) -> bool {
    match (old, new) {
        (
            AnyQuery::Value(ValueQuery { source: old, .. }),
            AnyQuery::Value(ValueQuery { source: new, .. }),
        ) => old == new || matches!((old, new), (Source::Text { .. }, Source::Text { .. })),
        (AnyQuery::Differences(old), AnyQuery::Differences(new)) => old.baseline == new.baseline,
        _ => !matches!(new, AnyQuery::Files(_) | AnyQuery::File(_) | AnyQuery::SnapshotFile(_)),
    }
}

impl Registry {
    /// Adds an observer. `notify` gets each result, and `Loading` when the query must be named again. It must not call
    /// the registry.
    pub fn add_observer<T: 'static>(&mut self, notify: impl Fn(QueryState<Ptr<T>>) + 'static) -> ObserverId {
        self.last_id += 1;
        let notify = Box::new(move |result: &Erased| notify(result.downcast()));
        let observer = Observer { subscription: None, shown: QueryState::Loading, notify };
        self.observers.insert(ObserverId(self.last_id), observer);
        ObserverId(self.last_id)
    }

    /// Removes an observer.
    pub fn remove_observer(&mut self, id: ObserverId) {
        self.observers.remove(&id);
    }

    /// Sets an observer's query, and returns what it shows.
    pub fn observe<Q: Query>(
        &mut self,
        id: ObserverId,
        origin: QueryOrigin,
        query: Option<Q>,
    ) -> QueryState<Ptr<Q::Result>> {
        let subscription = query.map(|query| self.subscription(origin, query.into(), Erased::decode::<Q>));
        self.attach(id, subscription).downcast()
    }

    /// Moves an observer to a subscription, and returns what it shows.
    fn attach(&mut self, id: ObserverId, subscription: Option<SubscriptionId>) -> &Erased {
        let observer = self.observers.get_mut(&id).expect("the observer has not been removed");
        let previous = mem::replace(&mut observer.subscription, subscription);
        let [old, new] = [previous, subscription].map(|id| self.subscriptions.get(&id?));
        let related =
            old.zip(new).is_some_and(|(a, b)| a.origin == b.origin && can_keep_result(&a.query, &b.query));
        let result = new.map_or(QueryState::Loading, |new| new.result.clone());
        if !related || !matches!(result, QueryState::Loading) {
            observer.shown = result;
        }
        &observer.shown
    }

    /// Returns the subscription for a query, and creates it if there is none.
    fn subscription(
        &mut self,
        origin: QueryOrigin,
        query: AnyQuery,
        decode: fn(QueryResult) -> Erased,
    ) -> SubscriptionId {
        if let Some((id, _)) = self.subscriptions.iter().find(|(_, s)| s.origin == origin && s.query == query)
        {
            return *id;
        }
        self.last_id += 1;
        let subscription = Subscription { origin, query, decode, result: QueryState::Loading, sent: false };
        self.subscriptions.insert(SubscriptionId(self.last_id), subscription);
        SubscriptionId(self.last_id)
    }

    /// Updates the context. It must be current before an observer names its query.
    pub fn set_context(&mut self, new: QueryContext) {
        let old = mem::replace(&mut self.context, new.clone());
        let (replaced, configured) = (new.epoch != old.epoch, new.file_keys != old.file_keys);
        self.file_query.take_if(|_| new.file_keys.is_none());
        for subscription in self.subscriptions.values_mut() {
            subscription.sent &=
                !if subscription.origin == QueryOrigin::File { configured } else { replaced };
            if new.cluster_number != old.cluster_number {
                (subscription.result, subscription.sent) = (QueryState::Loading, false);
            }
        }
        if new.cluster_number != old.cluster_number {
            for observer in self.observers.values_mut() {
                observer.shown = QueryState::Loading;
                (observer.notify)(&observer.shown);
            }
        }
    }

    /// Delivers a result to its observers. One that nobody is waiting for is dropped.
    pub fn receive(&mut self, origin: QueryOrigin, id: SubscriptionId, result: QueryResult) {
        self.file_query.take_if(|pending| *pending == id);
        let Some(subscription) = self.subscriptions.get_mut(&id).filter(|s| s.origin == origin) else {
            return;
        };
        subscription.result = (subscription.decode)(result);
        for observer in self.observers.values_mut().filter(|observer| observer.subscription == Some(id)) {
            observer.shown = subscription.result.clone();
            (observer.notify)(&observer.shown);
        }
    }

    /// Returns the messages that bring the engine and the file up to date, in the order in which they must be sent.
    pub fn flush(&mut self) -> Vec<Outgoing> {
        let mut messages = Vec::new();
        self.subscriptions.retain(|&id, subscription| {
            let observed = self.observers.values().any(|observer| observer.subscription == Some(id));
            if !observed && subscription.origin == QueryOrigin::Cluster {
                messages.push(Outgoing::Cluster(ViewCommand::Unsubscribe { id }));
            }
            observed
        });
        for (&id, subscription) in self.subscriptions.iter_mut().filter(|(_, s)| !s.sent) {
            let query = subscription.query.clone();
            messages.push(match subscription.origin {
                QueryOrigin::Cluster if self.context.has_cluster => {
                    Outgoing::Cluster(ViewCommand::Subscribe { id, query })
                }
                QueryOrigin::File if self.file_query.is_none() => {
                    self.file_query = Some(id);
                    Outgoing::File(snapshot::Request::Query { id, query })
                }
                QueryOrigin::Cluster | QueryOrigin::File => continue,
            });
            subscription.sent = true;
        }
        messages
    }
}

#[cfg(test)]
mod tests;
