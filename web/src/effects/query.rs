//! The hook through which a component gets data from the cluster or the open file.

use std::cell::RefCell;

use protocol::{Command, Query, QueryResult, SubscriptionId};
use yew::prelude::*;

use super::{snapshot, worker};
use crate::state::ptr::Ptr;
pub use crate::state::query::*;

thread_local! {
    static REGISTRY: RefCell<Registry> = RefCell::default();
}

/// Subscribes to a query while the component is mounted, and renders it again with each result. It goes to the
/// cluster, unless the component is part of an opened file's screen.
#[hook]
pub fn use_query<Q: Query>(query: Option<Q>) -> QueryState<Ptr<Q::Result>> {
    let origin = use_context().unwrap_or(QueryOrigin::Cluster);
    use_query_of(origin, query)
}

/// Like [`use_query`], with a given origin.
#[hook]
pub fn use_query_of<Q: Query>(origin: QueryOrigin, query: Option<Q>) -> QueryState<Ptr<Q::Result>> {
    let update = use_force_update();
    let notify = move |_: QueryState<Ptr<Q::Result>>| update.force_update();
    let observer =
        use_memo((), |()| Observer(REGISTRY.with_borrow_mut(|registry| registry.add_observer(notify))));
    use_effect(flush);
    REGISTRY.with_borrow_mut(|registry| registry.observe(observer.0, origin, query))
}

struct Observer(ObserverId);

impl Drop for Observer {
    fn drop(&mut self) {
        REGISTRY.with_borrow_mut(|registry| registry.remove_observer(self.0));
    }
}

/// Updates what the results depend on. The root component calls it before any query.
pub fn set_context(context: QueryContext) {
    REGISTRY.with_borrow_mut(|registry| registry.set_context(context));
}

/// Delivers a result. Yew renders everything that is delivered in one task together.
pub(super) fn deliver(origin: QueryOrigin, id: SubscriptionId, result: QueryResult) {
    REGISTRY.with_borrow_mut(|registry| registry.receive(origin, id, result));
    // The file's next query may be waiting for this one.
    if origin == QueryOrigin::File {
        flush();
    }
}

/// Sends the changes to the subscriptions.
fn flush() {
    for message in REGISTRY.with_borrow_mut(Registry::flush) {
        match message {
            Outgoing::Cluster(command) => worker::send(&Command::View(command)),
            Outgoing::File(request) => snapshot::request(&request),
        }
    }
}
