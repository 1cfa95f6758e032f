//! Typed queries. Each function pairs a [`Query`] with the type of its result, and the [`Registry`] subscribes to it.

mod registry;

use std::any::Any;
use std::marker::PhantomData;
use std::rc::Rc;

use protocol::explanation::Comparison;
use protocol::explanation::changes::{Changes, Selection, Totals};
use protocol::lesson::{Lang, Lesson};
use protocol::query::metrics::Metrics;
use protocol::query::storage::{Database, Page, PageMap};
use protocol::query::{self as results, ClientFilter, Query, QueryResult, Source, Value};
use protocol::{SpanId, TermId, TraceId};

pub use self::registry::{ObserverId, Origin, Outgoing, QueryContext, Registry};
use crate::Ptr;
use crate::components::files::Download;
use crate::selection::MetricsSelection;
use crate::views::keys::KeySelection;
use crate::views::storage::{StorageSelection, ZOOMED_PAGES};

/// The number of bytes of a value that are requested for an excerpt.
pub const EXCERPT: u32 = 65_536;
/// The number of bytes that covers any value whose fields the engine marks.
pub const WHOLE: u32 = 8 * EXCERPT;

/// A query whose result is a `T`.
pub struct TypedQuery<T>(Query, PhantomData<T>);

/// The state of a query's result.
#[derive(Clone, Debug, PartialEq)]
pub enum QueryState<T> {
    /// There is no query, or no result yet.
    Loading,
    /// The subject does not exist. The text is upstream's error, the path of a file, or empty.
    NotFound(String),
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
    fn new(result: QueryResult) -> Erased {
        QueryState::Found(match result {
            QueryResult::NotFound { reason: text } | QueryResult::FileNotFound(text) => {
                return QueryState::NotFound(text);
            }
            QueryResult::Guarantees(None) => return QueryState::NotFound(String::new()),
            QueryResult::Guarantees(Some(run)) => Rc::new(*run),
            QueryResult::Now(now) => Rc::new(*now),
            QueryResult::Strip(strip) => Rc::new(strip),
            QueryResult::Requests(requests) => Rc::new(requests),
            QueryResult::Path(path) => Rc::new(*path),
            QueryResult::Stage(stage) => Rc::new(*stage),
            QueryResult::Keys(keys) => Rc::new(keys),
            QueryResult::Key(key) => Rc::new(key),
            QueryResult::Compare(comparison) => Rc::new(comparison),
            QueryResult::Changes(changes) => Rc::new(*changes),
            QueryResult::CommandWrites(totals) => Rc::new(totals),
            QueryResult::Value(value) => Rc::new(*value),
            QueryResult::Cluster(cluster) => Rc::new(cluster),
            QueryResult::Cache(cache) => Rc::new(*cache),
            QueryResult::Encryption(encryption) => Rc::new(*encryption),
            QueryResult::Messages(messages) => Rc::new(messages),
            QueryResult::Axis(axis) => Rc::new(axis),
            QueryResult::Metrics(metrics) => Rc::new(metrics),
            QueryResult::Files(files) => Rc::new(files),
            QueryResult::File(file) => Rc::new(file),
            QueryResult::Lesson(lesson) => Rc::new(*lesson),
            QueryResult::Replication(replication) => Rc::new(*replication),
            QueryResult::Database(database) => Rc::new(*database),
            QueryResult::PageMap(map) => Rc::new(map),
            QueryResult::Page(page) => Rc::new(*page),
        })
    }

    fn downcast<T: 'static>(&self) -> QueryState<Ptr<T>> {
        match self.clone() {
            QueryState::Loading => QueryState::Loading,
            QueryState::NotFound(text) => QueryState::NotFound(text),
            QueryState::Found(any) => {
                QueryState::Found(Ptr(any.downcast().expect("a query has one result type")))
            }
        }
    }
}

/// Declares functions that return a [`TypedQuery`], given the type of the result.
macro_rules! queries {
    ($($(#[$doc:meta])* fn $name:ident($($argument:ident: $type:ty),*) -> $result:ty { $query:expr })*) => {
        $($(#[$doc])* pub fn $name($($argument: $type),*) -> TypedQuery<$result> {
            TypedQuery($query, PhantomData)
        })*
    };
}

queries! {
    /// Requests the current activity.
    fn now() -> results::Now { Query::Now }
    /// Requests the members, links and processes.
    fn cluster() -> results::Cluster { Query::Cluster }
    /// Requests the running lesson.
    fn lesson(lang: Lang) -> Lesson { Query::Lesson { lang } }
    /// Requests the stages of a request, by default the followed one.
    fn path(trace: Option<TraceId>) -> results::Path { Query::Path { trace } }
    /// Requests one stage of a request, with an excerpt of its input and output.
    fn stage(trace: TraceId, span: SpanId) -> results::StageDetail {
        Query::Stage { trace: Some(trace), span, at: 0, len: EXCERPT }
    }
    /// Requests the spans of the followed request, or else of the last `span` nanoseconds.
    fn strip(span: u64) -> results::Strip { Query::Strip { span } }
    /// Requests the latest requests from the terminals.
    fn user_requests() -> Vec<results::Request> {
        Query::Requests { count: 12, writes: false, by: ClientFilter::Users }
    }
    /// Requests the latest `count` writes.
    fn writes(count: u16, by: ClientFilter) -> Vec<results::Request> { Query::Requests { count, writes: true, by } }
    /// Requests `count` rows of the key list.
    fn key_list(keys: &KeySelection, count: u16) -> results::Keys {
        Query::Keys {
            search: keys.list.search.clone(),
            first: keys.list.first,
            count,
            at: keys.at,
            find: keys.key.as_deref().map(<[u8]>::to_vec),
            open: keys.list.groups(),
        }
    }
    /// Requests the first keys that contain `search` at a revision, by default the latest.
    fn key_suggestions(search: &str, at: Option<i64>) -> results::Keys {
        Query::Keys { search: search.into(), first: 0, count: 50, at, find: None, open: None }
    }
    /// Requests up to 1,000 current keys that contain `search`.
    fn keys_containing(search: &str) -> results::Keys {
        Query::Keys { search: search.into(), first: 0, count: 1000, at: None, find: None, open: None }
    }
    /// Requests the history of a key.
    fn key_history(key: &[u8]) -> results::Key { Query::Key { key: key.to_vec() } }
    /// Requests the revisions that changed the keys under a prefix.
    fn axis(prefix: &str, selected: Option<&[u8]>) -> results::axis::Axis {
        Query::Axis { prefix: prefix.into(), selected: selected.map(<[u8]>::to_vec) }
    }
    /// Requests the difference of a key between two revisions. By default, `from` is the one before `to`.
    fn compare(key: &[u8], from: Option<i64>, to: i64) -> Comparison { Query::Compare { key: key.to_vec(), from, to } }
    /// Requests the writes of a command, or all writes.
    fn changes(selection: &Selection) -> Changes { Query::Changes(selection.clone()) }
    /// Requests what the last command of a terminal has written.
    fn command_writes(term: TermId) -> Totals { Query::CommandWrites { term } }
    /// Requests a value in all its representations, with `len` bytes of each.
    fn value(source: Source, len: u32) -> Value { Query::Value { source, at: 0, len } }
    /// Requests the watch cache of a resource.
    fn cache(name: &str) -> results::cache::Cache { Query::Cache { name: name.into() } }
    /// Requests the state of encryption at rest, and the effect that a draft configuration would have.
    fn encryption(draft: Option<&str>) -> results::encryption::Encryption {
        Query::Encryption { draft: draft.map(String::from) }
    }
    /// Requests the Raft logs.
    fn replication() -> results::replication::Replication { Query::Replication }
    /// Requests the latest `count` Raft messages.
    fn messages(count: u16, heartbeats: bool) -> results::net::Messages { Query::Messages { count, heartbeats } }
    /// Requests the latest run of the Guarantees panel.
    fn workload() -> results::guarantees::WorkloadRun { Query::Guarantees }
    /// Requests the metrics of the selected tab.
    fn metrics(selection: MetricsSelection) -> Metrics {
        Query::Metrics { tab: selection.tab(), range: selection.range }
    }
    /// Requests the summary of a member's database file.
    fn database(member: usize) -> Database { Query::Database { member } }
    /// Requests the part of that file's page map that contains a page.
    fn page_map(member: usize, page: u64) -> PageMap {
        Query::PageMap { member, first: page - page % ZOOMED_PAGES, pages: ZOOMED_PAGES }
    }
    /// Requests the entries of a folder.
    fn files(folder: &str) -> Vec<results::FileEntry> { Query::Files { dir: folder.into() } }
    /// Requests the contents of a file.
    fn file(path: &str) -> results::File { Query::File { path: path.into() } }
    /// Requests the contents of a download.
    fn download(download: &Download) -> results::File {
        match download {
            Download::File(path) => Query::File { path: path.clone() },
            Download::Snapshot(member) => Query::SnapshotFile { member: *member },
        }
    }
}

/// Requests the database page that is selected, if any.
pub fn page(selection: &StorageSelection) -> Option<TypedQuery<Page>> {
    Some(TypedQuery(Query::Page { member: selection.member, page: selection.page.clone()? }, PhantomData))
}
