//! The [`Registry`] of the page's subscriptions, and the queries whose arguments follow from its state or its limits.

mod registry;

use std::any::Any;
use std::rc::Rc;

use protocol::query::{
    ClientFilter, KeysQuery, MetricsQuery, Missing, PageMapQuery, PageQuery, Query, QueryResult,
    RequestsQuery, Source, StageQuery, ValueQuery,
};
use protocol::{SpanId, TraceId};

pub use self::registry::{ObserverId, Outgoing, QueryContext, QueryOrigin, Registry};
use crate::ptr::Ptr;
use crate::views::keys::KeySelection;
use crate::views::metrics::MetricsSelection;
use crate::views::storage::{StorageSelection, ZOOMED_PAGES};

/// The number of bytes of a value that are requested for an excerpt.
pub const EXCERPT: u32 = 65_536;
/// The number of bytes that covers any value whose fields the engine marks.
pub const WHOLE: u32 = 8 * EXCERPT;

/// The state of a query's result.
#[derive(Clone, Debug, PartialEq)]
pub enum QueryState<T> {
    /// There is no query, or no result yet.
    Loading,
    /// The subject does not exist. The text is upstream's error, the path of a file, or empty.
    NotFound(String),
    /// The process that has the data is not running.
    Unavailable,
    /// The latest result.
    Found(T),
}

impl<T: Clone> QueryState<T> {
    /// Returns the result, if there is one.
    pub fn found(&self) -> Option<T> {
        if let QueryState::Found(result) = self { Some(result.clone()) } else { None }
    }
}

/// A result of any type.
type Erased = QueryState<Rc<dyn Any>>;

impl Erased {
    fn decode<Q: Query>(result: QueryResult) -> Erased {
        match result.decode::<Q>() {
            Ok(result) => QueryState::Found(Rc::new(result)),
            Err(Missing::NotFound(reason)) => QueryState::NotFound(reason),
            Err(Missing::Unavailable) => QueryState::Unavailable,
        }
    }

    fn downcast<T: 'static>(&self) -> QueryState<Ptr<T>> {
        match self.clone() {
            QueryState::Loading => QueryState::Loading,
            QueryState::Unavailable => QueryState::Unavailable,
            QueryState::NotFound(text) => QueryState::NotFound(text),
            QueryState::Found(any) => {
                QueryState::Found(Ptr(any.downcast().expect("a query has one result type")))
            }
        }
    }
}

/// Requests one stage of a request, with an excerpt of its input and output.
pub fn stage(trace: TraceId, span: SpanId) -> StageQuery {
    StageQuery { trace: Some(trace), span, at: 0, len: EXCERPT }
}

/// The number of a command's objects that are listed at first.
pub const COMMAND_ROWS: u32 = 30;

/// Requests the latest requests from the terminals.
pub fn user_requests() -> RequestsQuery {
    RequestsQuery { count: 12, writes: false, by: ClientFilter::Users }
}

/// Requests the latest `count` writes.
pub fn writes(count: u16, by: ClientFilter) -> RequestsQuery {
    RequestsQuery { count, writes: true, by }
}

/// Requests `count` rows of the key list.
pub fn key_list(keys: &KeySelection, count: u16) -> KeysQuery {
    KeysQuery {
        search: keys.list.search.clone(),
        first: keys.list.first,
        count,
        at: keys.at,
        find: keys.key.as_deref().map(<[u8]>::to_vec),
        open: keys.list.groups(),
    }
}

/// Requests the first keys that contain `search` at a revision, by default the latest.
pub fn key_suggestions(search: &str, at: Option<i64>) -> KeysQuery {
    KeysQuery { search: search.into(), first: 0, count: 50, at, find: None, open: None }
}

/// Requests a value in all its representations, with `len` bytes of each.
pub fn value(source: Source, len: u32) -> ValueQuery {
    ValueQuery { source, len, outline: false }
}

/// Requests the metrics of the selected tab.
pub fn metrics(selection: MetricsSelection) -> MetricsQuery {
    MetricsQuery { tab: selection.tab(), range: selection.range }
}

/// Requests the part of that file's page map that contains a page.
pub fn page_map(member: usize, page: u64) -> PageMapQuery {
    PageMapQuery { member, first: page - page % ZOOMED_PAGES, pages: ZOOMED_PAGES }
}

/// Requests the database page that is selected, if any.
pub fn page(selection: &StorageSelection) -> Option<PageQuery> {
    Some(PageQuery { member: selection.member, page: selection.page.clone()? })
}
