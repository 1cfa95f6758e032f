//! Queries that views subscribe to, and their results. Results contain data and upstream's names; the page
//! supplies the translated text. In a query, a `trace` of `None` means the followed request.

pub mod availability;
mod bytes;
mod cluster;
mod data_source;
pub mod encryption;
pub mod guarantees;
mod keys;
pub mod metrics;
pub mod outline;
mod overview;
pub mod picture;
pub mod raft;
mod result;
mod steps;
pub mod storage;
pub mod versions;
pub mod watch_cache;

pub use crate::form::{Form, Origin};
pub use bytes::{
    Change, DecodeStage, DecodeStep, DecryptHint, Encoding, Field, FieldRange, Layer, Part, Placement, Role,
    StorageSupport, StoredRow, TamperEffect, Value,
};
pub use cluster::{
    ApiServer, Cluster, Entry, Link, Member, Outage, Process, ProcessState, Program, Setting, Startup, quorum,
};
pub use cluster_types::status::{Host, OutageCause, RaftRole, Standing};
pub use data_source::{DataSource, Staleness, StoreCopy};
pub use keys::{Key, KeyName, KeyRow, Keys, ObjectName, Write};
pub use overview::{
    Held, Now, Path, ResponseStatus, ShownCommand, StageDetail, StageSpan, TracedRequest, WatchEvent, Writer,
    Written,
};
pub use result::{Missing, Query, QueryResult};
pub use steps::{RequestStep, Steps, Stride};

use serde::{Deserialize, Serialize};

use crate::backup;
use crate::explanation::{Comparison, changes, command, merge};
use crate::lesson::{Lang, Lesson, MetricsTab};
use crate::scenario::{ScenarioPosition, Turn};
use crate::{RunId, SpanId, TermId, TraceId};

/// Identifies a subscription. Assigned by the page.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct SubscriptionId(pub u32);

/// Declares each query, given as `Variant(Struct { fields }) -> Result;`: the struct, its implementation of [`Query`],
/// and its variant of [`AnyQuery`].
macro_rules! queries {
    ($(
        $(#[$doc:meta])*
        $variant:ident($name:ident { $($(#[$field_doc:meta])* $field:ident: $type:ty),* $(,)? }) -> $result:ty;
    )*) => {
        /// A query of any type, as it is sent to the engine.
        #[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
        pub enum AnyQuery {
            $($variant($name),)*
        }

        $(
            $(#[$doc])*
            #[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
            pub struct $name {
                $($(#[$field_doc])* pub $field: $type,)*
            }

            impl Query for $name {
                type Result = $result;
            }

            impl From<$name> for AnyQuery {
                fn from(query: $name) -> AnyQuery {
                    AnyQuery::$variant(query)
                }
            }
        )*
    };
}

queries! {
    /// The current activity, for the status bar.
    Now(NowQuery {}) -> Now;
    /// The latest `count` requests, newest first, excluding lease renewals; only writes if `writes` is set.
    Requests(RequestsQuery { count: u16, writes: bool, by: ClientFilter }) -> Vec<TracedRequest>;
    /// A command, with at most `rows` of its objects. It is not found once it has been forgotten.
    Command(CommandQuery { run: RunId, rows: u32 }) -> command::CommandExplanation;
    /// The merge of a client-side apply, given [`command::ObjectRow::merge`]. It is not found after an eviction.
    Merge(MergeQuery { trace: TraceId }) -> merge::Merge;
    /// The latest lines that have run commands, newest first.
    Commands(CommandsQuery {}) -> Vec<command::CommandLine>;
    /// The stages of a request.
    Path(PathQuery { trace: Option<TraceId> }) -> Path;
    /// The attributes of one stage, and `len` bytes of its input and output from offset `at`.
    Stage(StageQuery { trace: Option<TraceId>, span: SpanId, at: u32, len: u32 }) -> StageDetail;
    /// A page of `count` rows, from row `first`, of the keys that contain `search`.
    Keys(KeysQuery {
        search: String,
        first: u32,
        count: u16,
        /// The revision to read at; `None` for the latest.
        at: Option<i64>,
        /// A key whose position is returned in [`Keys::found`].
        find: Option<Vec<u8>>,
        /// The prefixes of the expanded groups in a tree, or `None` for a flat list.
        open: Option<Vec<Vec<u8>>>,
    }) -> Keys;
    /// The history of a key. Of a long one, it has the part around a revision, by default the latest.
    /// `with_fields` fills in [`Write::fields`], which decodes several versions.
    Key(KeyQuery { key: Vec<u8>, around: Option<i64>, with_fields: bool }) -> Key;
    /// The difference of a key between two revisions. By default, `from` is the one before `to`.
    Compare(CompareQuery { key: Vec<u8>, from: Option<i64>, to: i64 }) -> Comparison;
    /// One field of the object at `key`, such as `data.color`, in its versions and on each member.
    Picture(PictureQuery { key: Vec<u8>, field: String }) -> picture::Picture;
    /// One field of each object below `prefix`, at a revision or now. `cache` names a resource, or is empty.
    Listing(ListingQuery { prefix: String, field: String, at: Option<i64>, cache: String }) -> picture::Listing;
    /// The writes that a command caused, or all writes.
    Changes(ChangesQuery { selection: changes::Selection }) -> changes::Changes;
    /// The same, as rows and marks that fit a space.
    ChangesFigure(ChangesFigureQuery { selection: changes::Selection, space: changes::Space }) -> changes::Figure;
    /// What the last command of a terminal has written. It is not found if that is nothing.
    CommandWrites(CommandWritesQuery { term: TermId }) -> changes::Totals;
    /// A value in all its representations, with the first `len` bytes of each, and optionally their outlines.
    Value(ValueQuery { source: Source, len: u32, outline: bool }) -> Value;
    /// Members, links and processes.
    Cluster(ClusterQuery {}) -> Cluster;
    /// The watch cache of a resource, such as `pods` or `deployments.apps`.
    Cache(CacheQuery { name: String, window: watch_cache::Window }) -> watch_cache::Cache;
    /// The state of encryption at rest, and the effect that the `draft` configuration would have.
    Encryption(EncryptionQuery { draft: Option<String> }) -> encryption::Encryption;
    /// The latest `count` Raft messages, optionally including heartbeats.
    Messages(MessagesQuery { count: u16, heartbeats: bool }) -> raft::Messages;
    /// The versions of a folder's keys, in a window of at most `rows` and `columns`.
    Versions(VersionsQuery {
        folder: versions::Folder,
        /// The revision to read at; `None` for the latest.
        at: Option<i64>,
        /// A revision that the window includes; by default `at`.
        around: Option<i64>,
        /// The first row.
        first: u32,
        rows: u16,
        columns: u16,
    }) -> versions::Versions;
    /// Metrics over virtual time.
    Metrics(MetricsQuery { tab: MetricsTab, range: metrics::TimeRange }) -> metrics::Metrics;
    /// The files under a directory, sorted by path.
    Files(FilesQuery { dir: String }) -> Vec<FileEntry>;
    /// The contents of a file. If it cannot be read, the reason is its path.
    File(FileQuery { path: String }) -> File;
    /// The running lesson.
    Lesson(LessonQuery { lang: Lang }) -> Lesson;
    /// The next turn of a scenario. It is not found while the scenario waits.
    Scenario(ScenarioQuery { position: ScenarioPosition }) -> Turn;
    /// The terms in each Raft log, and the entry of the `selected` request if it is a write of the user's, or else of
    /// their latest.
    Replication(ReplicationQuery { selected: Option<TraceId> }) -> raft::Replication;
    /// The summary of the database file of the member with this index. A stopped member's is unavailable.
    Database(DatabaseQuery { member: usize }) -> storage::Database;
    /// A range of the pages of that file.
    PageMap(PageMapQuery { member: usize, first: u64, pages: u64 }) -> storage::PageMap;
    /// The contents of one of its pages.
    Page(PageQuery { member: usize, page: storage::PageRef }) -> storage::Page;
    /// What `etcdctl snapshot save` would receive from that member now. Evaluated once.
    SnapshotFile(SnapshotFileQuery { member: usize }) -> File;
    /// The latest run of the workload. It is not found before the first.
    Guarantees(GuaranteesQuery {}) -> guarantees::WorkloadRun;
    /// How the values of the open file are stored. Only a file has this and the next.
    Census(CensusQuery {}) -> backup::Census;
    /// The objects that differ between the open file and a baseline. It is not found if that cannot be read.
    Differences(DifferencesQuery { baseline: backup::Baseline, shows_secrets: bool }) -> backup::Differences;
    /// The keys that contain `search`, and were deleted by a revision, by default the latest.
    DeletedKeys(DeletedKeysQuery { search: String, at: Option<i64> }) -> backup::DeletedKeys;
    /// The object that a revision wrote or deleted, ready to be applied again.
    OldObject(OldObjectQuery { key: Vec<u8>, revision: i64 }) -> Result<backup::OldObject, backup::ValueError>;
    /// The `count` keys that were created last, newest first. A `resource`, under any name that kubectl accepts, limits
    /// them to its objects.
    NewestKeys(NewestKeysQuery { count: u16, resource: Option<String> }) -> Vec<KeyName>;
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
    /// A stored key at a revision, by default the latest. If a row of the key has exactly that revision, it is the
    /// result, even as a tombstone. Any other compacted revision is not found.
    Stored { key: Vec<u8>, revision: Option<i64> },
    /// The payload of a request at a stage. The defaults are the followed request and its latest stage.
    Request { trace: Option<TraceId>, span: Option<SpanId> },
    /// The text in the editor. Its fields are those of the document with this kind and name, or else of the first.
    Text { text: String, object: Option<(String, String)> },
    /// The input set by [`crate::ViewCommand::SetDecoderInput`].
    DecoderInput {
        /// Changed by the page along with the input, so that the query is evaluated again.
        number: u32,
        /// The etcd key, which selects the transformer and may be authenticated by it. May be empty.
        key: String,
        /// An EncryptionConfiguration, or empty for the API server's.
        config: String,
    },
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
