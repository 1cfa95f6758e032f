//! Queries that views subscribe to, and their results. Results contain data and upstream's names; the page
//! supplies the translated text.

pub mod axis;
pub mod cache;
mod cluster;
pub mod encryption;
pub mod guarantees;
mod keys;
pub mod metrics;
pub mod net;
mod path;
pub mod replication;
mod steps;
pub mod storage;
mod value;

pub use cluster::{
    ApiServer, Cluster, Entry, Host, Link, Member, Outage, OutageCause, Process, Program, RaftRole, Setting,
};
pub use keys::{Key, KeyRow, Keys, Write};
pub use path::{
    Held, Now, Path, Request, ResponseStatus, StageDetail, StageSpan, Strip, StripSpan, WatchEvent,
};
pub use steps::{Pipeline, RequestStep, Steps, Stride};
pub use value::{
    Change, DecodeStage, Encoding, Field, Form, Layer, Mark, Origin, Part, Placement, Role, Step,
    StorageSupport, TamperEffect, Value,
};

use serde::{Deserialize, Serialize};

use crate::explanation::{Comparison, changes};
use crate::lesson::{Lang, Lesson};
use crate::{SpanId, TermId, TraceId};

/// Identifies a subscription. Assigned by the page.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct SubscriptionId(pub u32);

/// The data that a view needs. A `trace` of `None` means the followed request.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Query {
    /// The current activity, for the status bar.
    Now,
    /// The spans of the followed request, or else of the last `span` nanoseconds.
    Strip { span: u64 },
    /// The latest `count` requests, excluding lease renewals; only writes if `writes` is set.
    Requests { count: u16, writes: bool, by: ClientFilter },
    /// The stages of a request.
    Path { trace: Option<TraceId> },
    /// The attributes of one stage, and `len` bytes of its input and output from offset `at`.
    Stage { trace: Option<TraceId>, span: SpanId, at: u32, len: u32 },
    /// A page of `count` rows, from row `first`, of the keys that contain `search`.
    Keys {
        search: String,
        first: u32,
        count: u16,
        /// The revision to read at; `None` for the latest.
        at: Option<i64>,
        /// A key whose position is returned in [`Keys::found`].
        find: Option<Vec<u8>>,
        /// The prefixes of the expanded groups in a tree, or `None` for a flat list.
        open: Option<Vec<Vec<u8>>>,
    },
    /// The history of a key.
    Key { key: Vec<u8> },
    /// The difference of a key between two revisions. By default, `from` is the one before `to`.
    Compare { key: Vec<u8>, from: Option<i64>, to: i64 },
    /// The writes that a command caused, or all writes.
    Changes(changes::Selection),
    /// What the last command of a terminal has written. It is not found if that is nothing.
    CommandWrites { term: TermId },
    /// A value in all its representations, with `len` bytes of each from offset `at`.
    Value { source: Source, at: u32, len: u32 },
    /// Members, links and processes.
    Cluster,
    /// The watch cache of a resource, such as `pods` or `deployments.apps`.
    Cache { name: String },
    /// The state of encryption at rest, and the effect that the `draft` configuration would have.
    Encryption { draft: Option<String> },
    /// The latest `count` Raft messages, optionally including heartbeats.
    Messages { count: u16, heartbeats: bool },
    /// The revisions that changed the keys under a prefix. The group of the `selected` key always has a row.
    Axis { prefix: String, selected: Option<Vec<u8>> },
    /// Metrics over virtual time.
    Metrics { tab: metrics::MetricsTab, range: metrics::TimeRange },
    /// The files under a directory, sorted by path.
    Files { dir: String },
    /// The contents of a file.
    File { path: String },
    /// The running lesson.
    Lesson { lang: Lang },
    /// The terms in each Raft log, and the entry of the user's latest write.
    Replication,
    /// The summary of the database file of the member with this index. A stopped member's is not found.
    Database { member: usize },
    /// A range of the pages of that file.
    PageMap { member: usize, first: u64, pages: u64 },
    /// The contents of one of its pages.
    Page { member: usize, page: storage::PageRef },
    /// What `etcdctl snapshot save` would receive from that member now, as a [`QueryResult::File`]. Evaluated once.
    SnapshotFile { member: usize },
    /// The latest run of the workload, if there is one.
    Guarantees,
}

/// Filters requests by client.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum ClientFilter {
    #[default]
    All,
    /// Terminal programs: kubectl, etcdctl, curl.
    Users,
    /// Controllers, kubelets, the scheduler.
    Components,
}

/// The value to decode.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Source {
    /// A stored key at a revision, by default the latest. A compacted revision is not found.
    Stored { key: Vec<u8>, revision: Option<i64> },
    /// The payload of a request at a stage. The defaults are the followed request and its latest stage.
    Request { trace: Option<TraceId>, span: Option<SpanId> },
    /// The text in the editor.
    Text { text: String },
    /// The input set by [`crate::View::SetDecoderInput`].
    DecoderInput {
        /// Changed by the page along with the input, so that the query is evaluated again.
        number: u32,
        /// The etcd key, which selects the transformer and may be authenticated by it. May be empty.
        key: String,
        /// An EncryptionConfiguration, or empty for the API server's.
        config: String,
    },
}

/// The result of the [`Query`] variant of the same name.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum QueryResult {
    Now(Box<Now>),
    Strip(Strip),
    /// Newest first.
    Requests(Vec<Request>),
    Path(Box<Path>),
    Stage(Box<StageDetail>),
    Keys(Keys),
    Key(Key),
    Compare(Comparison),
    Changes(Box<changes::Changes>),
    CommandWrites(changes::Totals),
    Value(Box<Value>),
    Cluster(Cluster),
    Cache(Box<cache::Cache>),
    Encryption(Box<encryption::Encryption>),
    Messages(net::Messages),
    Axis(axis::Axis),
    Metrics(metrics::Metrics),
    Files(Vec<FileEntry>),
    File(File),
    Lesson(Box<Lesson>),
    /// The subject does not exist. `reason` is upstream's error message, or empty.
    NotFound {
        reason: String,
    },
    /// The path of a [`Query::File`] that cannot be read.
    FileNotFound(String),
    Replication(Box<replication::Replication>),
    Database(Box<storage::Database>),
    PageMap(storage::PageMap),
    Page(Box<storage::Page>),
    Guarantees(Option<Box<guarantees::WorkloadRun>>),
}

/// A file or folder in the shell's file system.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct FileEntry {
    /// Absolute, without a slash at the end.
    pub path: String,
    /// Whether it is a folder.
    pub dir: bool,
    /// Bytes; 0 for a folder.
    pub size: u32,
}

/// A file of the shell's file system.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct File {
    /// The path as given in the query.
    pub path: String,
    pub data: Vec<u8>,
}
