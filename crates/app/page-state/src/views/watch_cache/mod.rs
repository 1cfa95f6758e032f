//! The state of the Watch cache view.

pub mod requests;

use protocol::TraceId;

/// What is selected in the Watch cache view.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CacheSelection {
    /// The resource whose cache is shown.
    pub resource: String,
    /// The selected read. `None` is the latest.
    pub read: Option<TraceId>,
}

impl Default for CacheSelection {
    fn default() -> Self {
        CacheSelection { resource: "pods".into(), read: None }
    }
}

/// A change to the [`CacheSelection`].
pub enum CacheAction {
    /// Selects a resource's watch cache.
    Resource(String),
    /// Selects a read.
    Read(Option<TraceId>),
}

impl CacheSelection {
    /// Applies an action.
    pub fn apply(&mut self, action: CacheAction) {
        match action {
            CacheAction::Resource(name) => self.resource = name,
            CacheAction::Read(trace) => self.read = trace,
        }
    }
}
