//! Windows: what a view shows, as data. The engine says *what is*, with the names of the originals; every sentence around
//! it is the page's, in the reader's language.

pub mod axis;
pub mod cache;
mod cluster;
pub mod encryption;
mod keys;
pub mod metrics;
pub mod net;
mod path;
mod value;

pub use cluster::{Cluster, Entry, Link, Member, Process, RaftRole};
pub use keys::{Key, KeyRow, Keys, Write};
pub use path::{Held, Now, Outcome, Path, Request, StageDetail, StageSpan, Strip, StripSpan};
pub use value::{Change, Field, Form, Layer, Mark, Origin, Part, Role, Step, Value};

use serde::{Deserialize, Serialize};

use crate::lesson::{Lang, Lesson};
use crate::{SpanId, TraceId};

/// The page numbers its windows.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct SubscriptionId(pub u32);

/// What a window shows.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Query {
    /// The now bar: [`QueryResult::Now`].
    Now,
    /// Spans of the followed request (or, without one, of the last `span` nanoseconds): [`QueryResult::Strip`].
    Strip {
        /// How far back, in virtual nanoseconds.
        span: u64,
    },
    /// The newest requests, without leases that are renewed: [`QueryResult::Requests`].
    Requests {
        /// How many at most.
        count: u16,
        /// Only those that changed something, or tried to.
        writes: bool,
        /// Whose requests are listed.
        by: ClientFilter,
    },
    /// The stages of one request, or of the followed one: [`QueryResult::Path`].
    Path {
        /// `None`: the followed one.
        trace: Option<TraceId>,
    },
    /// What one stage was given, decided and gave: [`QueryResult::Stage`].
    Stage {
        /// `None`: the followed one.
        trace: Option<TraceId>,
        /// The passing that is looked at, as [`StageSpan::span`] names it.
        span: SpanId,
        /// Offset into the payload, bytes.
        at: u32,
        /// Bytes of each payload.
        len: u32,
    },
    /// Keys in byte order, now or as they were at a revision: [`QueryResult::Keys`].
    Keys {
        /// What the keys begin with; empty: all keys.
        prefix: String,
        /// Rows to leave out before the first one that is sent.
        first: u32,
        /// Rows to send at most.
        count: u16,
        /// A revision of the store; `None`: the newest.
        at: Option<i64>,
        /// A whole key; its place comes as [`Keys::found`].
        find: Option<Vec<u8>>,
        /// Keys are grouped by their paths, and these groups, named as by [`KeyRow::key`], show what is in
        /// them; `None`: a flat list.
        open: Option<Vec<Vec<u8>>>,
    },
    /// One key's revisions: [`QueryResult::Key`].
    Key {
        /// The whole key: `/registry/pods/default/web`.
        key: Vec<u8>,
    },
    /// A value through all its forms: [`QueryResult::Value`].
    Value {
        /// Which value, and in which state.
        source: Source,
        /// Offset of the first byte of each layer to send.
        at: u32,
        /// How many bytes of each layer at most.
        len: u32,
    },
    /// Members, links and processes: [`QueryResult::Cluster`].
    Cluster,
    /// The watch cache of a resource, as `pods` or `deployments.apps`: [`QueryResult::Cache`].
    Cache {
        /// Plural, with the group after a dot unless it is the core's.
        name: String,
    },
    /// Encryption at rest and the stored values: [`QueryResult::Encryption`].
    Encryption {
        /// A configuration that somebody writes: what it would do is told too.
        draft: Option<String>,
    },
    /// The newest messages between members: [`QueryResult::Messages`].
    Messages {
        /// How many at most, the newest ones.
        count: u16,
        /// Whether `MsgHeartbeat` and its answer are listed too.
        beats: bool,
    },
    /// When the keys below a prefix were written: [`QueryResult::Axis`].
    Axis {
        /// Keys are grouped by the word of their path that follows it.
        prefix: String,
    },
    /// Metrics over virtual time: [`QueryResult::Metrics`].
    Metrics,
    /// Files below a folder of the shell's file system: [`QueryResult::Files`].
    Files {
        /// Absolute, or below the home folder: `~`.
        dir: String,
    },
    /// One file: [`QueryResult::File`].
    File {
        /// Absolute, or below the home folder: `~/web.yaml`.
        path: String,
    },
    /// The running lesson: [`QueryResult::Lesson`].
    Lesson {
        /// The language of its texts.
        lang: Lang,
    },
}

/// Who sent the requests that are listed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum ClientFilter {
    /// Every request.
    #[default]
    All,
    /// Whoever types in the terminals: kubectl, etcdctl, curl.
    Users,
    /// Controllers, kubelets, the scheduler.
    Components,
}

/// Where a value comes from.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Source {
    /// A stored key, now or at a revision.
    Stored {
        /// The whole key in etcd.
        key: Vec<u8>,
        /// `None`: the newest value; a compacted revision answers [`QueryResult::NotFound`].
        revision: Option<i64>,
    },
    /// What the followed (or named) request carries, as far as it has got.
    Request {
        /// `None`: the followed one.
        trace: Option<TraceId>,
        /// What it carried at this stage; `None`: at the last one it has passed.
        span: Option<SpanId>,
    },
    /// A manifest in the editor: only its own text and tree.
    Text {
        /// YAML or JSON; one that begins with `#!` is a script and has no fields.
        text: String,
    },
    /// The bytes that [`crate::View::SetDecoderInput`] brought, in any form in which people have them; with the key they were stored
    /// under and an EncryptionConfiguration, which may be empty. Other bytes have another number.
    DecoderInput {
        /// Chosen by the page, so that the specification differs when the bytes do; not looked at.
        number: u32,
        /// Some transformers authenticate it, and it chooses the configuration's rule; may be empty.
        key: String,
        /// Empty: the configuration of this world's API server.
        config: String,
    },
}

/// A window's content.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum QueryResult {
    /// To [`Query::Now`].
    Now(Box<Now>),
    /// To [`Query::Strip`].
    Strip(Strip),
    /// To [`Query::Requests`], newest first.
    Requests(Vec<Request>),
    /// To [`Query::Path`].
    Path(Path),
    /// To [`Query::Stage`].
    Stage(Box<StageDetail>),
    /// To [`Query::Keys`].
    Keys(Keys),
    /// To [`Query::Key`].
    Key(Key),
    /// To [`Query::Value`].
    Value(Box<Value>),
    /// To [`Query::Cluster`].
    Cluster(Cluster),
    /// To [`Query::Cache`].
    Cache(Box<cache::Cache>),
    /// To [`Query::Encryption`].
    Encryption(Box<encryption::Encryption>),
    /// To [`Query::Messages`].
    Messages(net::Messages),
    /// To [`Query::Axis`].
    Axis(axis::Axis),
    /// To [`Query::Metrics`].
    Metrics(metrics::Metrics),
    /// To [`Query::Files`], in the order of their paths.
    Files(Vec<FileEntry>),
    /// To [`Query::File`].
    File(File),
    /// To [`Query::Lesson`].
    Lesson(Box<Lesson>),
    /// What was asked for is not there, with the original's text where it has one.
    NotFound {
        /// Empty where the originals have no text for it.
        reason: String,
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
    /// As asked for.
    pub path: String,
    /// All of it.
    pub data: Vec<u8>,
}
