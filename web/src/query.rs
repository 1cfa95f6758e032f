//! The hook through which a component gets data from the cluster or the open file.

use std::cell::RefCell;

use protocol::{Query, QueryResult, SubscriptionId};
use yew::prelude::*;

use crate::host;
use crate::state::Ptr;
pub use crate::state::query::*;

thread_local! {
    static REGISTRY: RefCell<Registry> = RefCell::default();
}

/// Subscribes to a query while the component is mounted, and renders it again with each result.
#[hook]
pub fn use_query<Q: Query>(query: Option<Q>) -> QueryState<Ptr<Q::Result>> {
    let update = use_force_update();
    use_query_with(query, move |_| update.force_update())
}

/// Like [`use_query`], but passes the results to the first render's `notify` instead of rendering.
#[hook]
pub fn use_query_with<Q, F>(query: Option<Q>, notify: F) -> QueryState<Ptr<Q::Result>>
where
    Q: Query,
    F: Fn(QueryState<Ptr<Q::Result>>) + 'static,
{
    let observer =
        use_memo((), |()| Observer(REGISTRY.with_borrow_mut(|registry| registry.add_observer(notify))));
    use_effect(flush);
    REGISTRY.with_borrow_mut(|registry| registry.observe(observer.0, query))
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
pub fn deliver(origin: Origin, id: SubscriptionId, result: QueryResult) {
    REGISTRY.with_borrow_mut(|registry| registry.receive(origin, id, result));
}

/// Sends the changes to the subscriptions.
pub fn flush() {
    for message in REGISTRY.with_borrow_mut(Registry::flush) {
        match message {
            Outgoing::Cluster(command) => host::view(command),
            Outgoing::File(request) => host::snapshot::request(&request),
        }
    }
}
