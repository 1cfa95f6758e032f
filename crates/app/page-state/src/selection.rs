//! What is selected in the views that have only a setting or two.

use std::rc::Rc;

use i18n::{Msg, msg};
use protocol::lesson::{EncryptionTab, RaftTab};
use protocol::query::metrics::{METRICS, MetricsTab, TimeRange};
use protocol::{TraceId, ViewKind};

/// How the detail panel shows a value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ValueFormat {
    /// As YAML or JSON.
    Text,
    /// As a tree of fields.
    Tree,
    /// As a hex dump.
    Bytes,
}

impl ValueFormat {
    /// Returns the locale key of the format's name.
    pub fn key(self) -> Msg {
        match self {
            ValueFormat::Text => msg::BYTES_TEXT,
            ValueFormat::Tree => msg::INSPECTOR_TREE,
            ValueFormat::Bytes => msg::INSPECTOR_BYTES,
        }
    }
}

/// The choices that each view has for itself.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Presentation {
    /// Tables instead of drawings.
    pub table: bool,
    /// `None` is the view's default.
    pub value_format: Option<ValueFormat>,
}

/// The selections in the running cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Selection {
    pub(crate) presentations: [Presentation; ViewKind::ALL.len()],
    /// The index of the API server.
    pub api_server: usize,
    /// Raft: the member.
    pub member: Option<String>,
    /// Raft: the ID of the message.
    pub message: Option<u64>,
    /// Raft: the sequence diagram includes heartbeats.
    pub heartbeats: bool,
    /// Raft: the tab.
    pub raft_tab: RaftTab,
    /// Watch cache: the resource.
    pub cache: String,
    /// Watch cache: the read, by default the latest.
    pub read: Option<TraceId>,
    /// Encryption: the configuration being edited.
    pub encryption_draft: Option<Rc<str>>,
    /// Encryption: the tab.
    pub encryption_tab: EncryptionTab,
    /// Encryption: the keys that the user chose to compare.
    pub compared: [Option<Rc<[u8]>>; 2],
    /// Encryption: the search for a key to compare.
    pub compare_search: Option<String>,
    /// The Metrics view.
    pub metrics: MetricsSelection,
}

/// What the Metrics view shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MetricsSelection {
    /// The index in [`METRICS`] of the metric in the detail panel. It decides the tab.
    pub metric: usize,
    /// The time axis.
    pub range: TimeRange,
    /// The percentile at which members are compared.
    pub percentile: u8,
}

impl MetricsSelection {
    /// Returns the tab of the selected metric.
    pub fn tab(self) -> MetricsTab {
        METRICS[self.metric].tab
    }
}

impl Default for Selection {
    fn default() -> Self {
        let cache = "pods".into();
        Selection {
            presentations: Default::default(),
            api_server: 0,
            member: None,
            message: None,
            heartbeats: false,
            raft_tab: RaftTab::default(),
            cache,
            read: None,
            encryption_draft: None,
            encryption_tab: EncryptionTab::default(),
            compared: [None, None],
            compare_search: None,
            metrics: MetricsSelection { metric: 0, range: TimeRange::default(), percentile: 99 },
        }
    }
}

/// A change to the [`Selection`].
pub enum Select {
    /// Selects an API server by index.
    ApiServer(usize),
    /// Selects a member by name.
    Member(String),
    /// Selects a Raft message by ID.
    Message(u64),
    /// Shows or hides heartbeats.
    ToggleHeartbeats,
    /// Selects a tab of Raft.
    RaftTab(RaftTab),
    /// Selects a resource's watch cache.
    Cache(String),
    /// Selects a read.
    Read(Option<TraceId>),
    /// Starts, changes or ends the edit of the configuration.
    EncryptionDraft(Option<Rc<str>>),
    /// Selects a tab of Encryption.
    EncryptionTab(EncryptionTab),
    /// Shows a key's value on one side, or returns that side to the automatic choice.
    Compare(usize, Option<Rc<[u8]>>),
    /// Sets the search for a key to compare.
    CompareSearch(String),
    /// Selects a metric by index.
    Metric(usize),
    /// Selects the first metric of a tab.
    MetricsTab(MetricsTab),
    /// Sets the time axis.
    TimeRange(TimeRange),
    /// Sets the percentile.
    Percentile(u8),
}

impl Selection {
    /// Applies an action.
    pub fn apply(&mut self, action: Select) {
        match action {
            Select::ApiServer(index) => self.api_server = index,
            Select::Member(name) => self.member = Some(name),
            Select::Message(id) => self.message = Some(id),
            Select::ToggleHeartbeats => self.heartbeats = !self.heartbeats,
            Select::RaftTab(tab) => self.raft_tab = tab,
            Select::Cache(name) => self.cache = name,
            Select::Read(trace) => self.read = trace,
            Select::EncryptionDraft(text) => self.encryption_draft = text,
            Select::EncryptionTab(tab) => self.encryption_tab = tab,
            Select::Compare(side, key) => (self.compared[side], self.compare_search) = (key, None),
            Select::CompareSearch(text) => self.compare_search = Some(text),
            Select::Metric(index) => self.metrics.metric = index,
            Select::MetricsTab(tab) => self.metrics.metric = tab.metrics().next().map_or(0, |first| first.0),
            Select::TimeRange(range) => self.metrics.range = range,
            Select::Percentile(percentile) => self.metrics.percentile = percentile,
        }
    }

    /// Returns the keys of the two compared values: the user's choices, or else the engine's `examples`.
    pub fn compared_keys(&self, examples: &[Vec<u8>]) -> [Option<Rc<[u8]>>; 2] {
        let example = |i: usize| examples.get(i).map(|key| Rc::from(key.as_slice()));
        let other_than =
            |key: &Rc<[u8]>, order: [usize; 2]| order.into_iter().filter_map(example).find(|e| e != key);
        match &self.compared {
            [None, None] => [example(0), example(1)],
            [Some(key), None] => [Some(key.clone()), other_than(key, [1, 0])],
            [None, Some(key)] => [other_than(key, [0, 1]), Some(key.clone())],
            both => both.clone(),
        }
    }
}
