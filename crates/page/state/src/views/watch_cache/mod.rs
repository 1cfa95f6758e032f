//! The state of the Watch cache view.

pub mod motion;
pub mod short_names;

use predict::cache_request::CacheRequest;
use protocol::TraceId;
use protocol::explanation::Outcome;
use protocol::lesson::CacheTab;
use protocol::query::Path;
use protocol::query::watch_cache::Cache;

/// Returns the revision of a request of the user's, if etcd has its write.
pub fn user_write(path: &Path) -> Option<u64> {
    let outcome = path.request.client.is_user().then_some(&path.explanation.outcome)?;
    let is_kept = matches!(outcome, Outcome::Stored { .. } | Outcome::StoredDespiteFailure { .. });
    outcome.stored_at().filter(|_| is_kept).map(i64::unsigned_abs)
}

/// What is selected in the Watch cache view.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CacheSelection {
    /// The resource whose cache is shown.
    pub resource: String,
    /// The selected read. `None` is the latest.
    pub read: Option<TraceId>,
    /// What the detail shows.
    pub panel: CachePanel,
    /// The choice in *Try a request*.
    pub request: CacheRequest,
    /// The index after the last event shown, once the user has scrolled back.
    pub end: Option<u64>,
    /// The position of the first watcher shown.
    pub first_watcher: u32,
}

/// The subject of the detail.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CachePanel {
    /// One that every cache has.
    Tab(CacheTab),
    /// The event with this index in the ring buffer.
    Event(u64),
    /// The watcher with this ID.
    Watcher(u64),
}

impl Default for CacheSelection {
    fn default() -> Self {
        CacheSelection {
            resource: "pods".into(),
            read: None,
            panel: CachePanel::Tab(CacheTab::Request),
            request: CacheRequest::default(),
            end: None,
            first_watcher: 0,
        }
    }
}

/// A change to the [`CacheSelection`].
#[derive(Clone)]
pub enum CacheAction {
    /// Selects a resource's watch cache.
    Resource(String),
    /// Selects a read.
    Read(Option<TraceId>),
    /// Sets [`CacheSelection::panel`].
    Panel(CachePanel),
    /// Sets [`CacheSelection::request`].
    Request(CacheRequest),
    /// Sets [`CacheSelection::end`].
    End(Option<u64>),
    /// Sets [`CacheSelection::first_watcher`].
    FirstWatcher(u32),
}

impl CacheSelection {
    /// Returns the revision after which the watch in *Try a request* would start, if it names one.
    pub fn tried_watch(&self, cache: &Cache) -> Option<u64> {
        let is_shown = self.panel == CachePanel::Tab(CacheTab::Request) && self.request.is_watch;
        self.request.or_nearest(cache).revision(cache).filter(|revision| is_shown && *revision > 0)
    }

    /// Applies an action.
    pub fn apply(&mut self, action: CacheAction) {
        match action {
            CacheAction::Resource(name) => {
                (self.resource, self.end, self.first_watcher) = (name, None, 0);
                if !matches!(self.panel, CachePanel::Tab(_)) {
                    self.panel = CachePanel::Tab(CacheTab::Request);
                }
            }
            CacheAction::Read(trace) => (self.read, self.panel) = (trace, CachePanel::Tab(CacheTab::Reads)),
            CacheAction::Panel(panel) => self.panel = panel,
            CacheAction::Request(request) => self.request = request,
            CacheAction::End(end) => self.end = end,
            CacheAction::FirstWatcher(first) => self.first_watcher = first,
        }
    }
}
