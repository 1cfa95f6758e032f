//! What is selected in the views that have only a setting or two.

use std::rc::Rc;

use protocol::TraceId;

/// How the detail panel shows a value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ValueFormat {
    Text,
    Tree,
    Bytes,
}

impl ValueFormat {
    /// Returns the locale key of the format's name.
    pub fn key(self) -> &'static str {
        match self {
            ValueFormat::Text => "bytes.text",
            ValueFormat::Tree => "inspector.tree",
            ValueFormat::Bytes => "inspector.bytes",
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Selection {
    /// `None` is the view's default.
    pub value_format: Option<ValueFormat>,
    /// Raft: the member, and whether the sequence diagram includes heartbeats.
    pub member: Option<String>,
    pub heartbeats: bool,
    /// Watch cache: the resource and the read.
    pub cache: String,
    pub read: Option<TraceId>,
    /// Encryption: the configuration being edited.
    pub encryption_draft: Option<Rc<str>>,
    /// Metrics: the index of the metric.
    pub metric: usize,
}

impl Default for Selection {
    fn default() -> Self {
        let cache = "pods".into();
        Selection {
            value_format: None,
            member: None,
            heartbeats: false,
            cache,
            read: None,
            encryption_draft: None,
            metric: 0,
        }
    }
}

pub enum Select {
    ValueFormat(ValueFormat),
    Member(String),
    ToggleHeartbeats,
    Cache(String),
    Read(Option<TraceId>),
    EncryptionDraft(Option<Rc<str>>),
    Metric(usize),
}

impl Selection {
    pub fn apply(&mut self, action: Select) {
        match action {
            Select::ValueFormat(format) => self.value_format = Some(format),
            Select::Member(name) => self.member = Some(name),
            Select::ToggleHeartbeats => self.heartbeats = !self.heartbeats,
            Select::Cache(name) => self.cache = name,
            Select::Read(trace) => self.read = trace,
            Select::EncryptionDraft(text) => self.encryption_draft = text,
            Select::Metric(index) => self.metric = index,
        }
    }

    pub fn forget_cluster(&mut self) {
        (self.member, self.read, self.encryption_draft) = (None, None, None);
    }
}
