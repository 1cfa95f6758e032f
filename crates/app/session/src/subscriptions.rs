//! The windows that the page has open. One is made when what it is made from has changed, and sent when it then differs.

use super::{Playground, home};
use protocol::Event;
use protocol::window::{FileEntry, Query, Source, Window};
use sim::{Time, TraceId};

/// A window that is open, and what was sent last.
pub(super) struct Open {
    spec: Query,
    basis: Option<Basis>,
    sent: Vec<u8>,
}

impl Open {
    pub(super) fn new(spec: Query) -> Open {
        Open { spec, basis: None, sent: Vec::new() }
    }
}

/// What a costly window is made from, in short. Between two writes thousands of events pass that are nothing to it.
#[derive(PartialEq)]
enum Basis {
    /// What a person typed or brought along.
    Given,
    /// The store: its revision, where it is compacted, whether rows are still being taken away.
    Store(i64, i64, bool),
    /// A stored value: its revision, where the store is compacted, why the API server cannot read it.
    Stored(i64, i64, Option<String>),
    /// A request that has ended, with so many spans, while the store is at a revision.
    Request(TraceId, usize, u64),
    /// The samples before the one that is due then.
    Samples(Time),
}

impl Playground {
    /// Sends the windows whose content changed.
    pub(super) fn refresh(&mut self) {
        let changed = core::mem::take(&mut self.changed);
        let mut windows = core::mem::take(&mut self.windows);
        for (id, open) in windows.iter_mut().filter(|(_, open)| changed || open.sent.is_empty()) {
            let basis = self.basis(&open.spec);
            if basis.is_some() && basis == open.basis {
                continue;
            }
            open.basis = basis;
            let window = self.window(&open.spec);
            let bytes = protocol::encode(&window);
            if open.sent != bytes {
                open.sent = bytes;
                self.outbox.borrow_mut().push(Event::Window { id: *id, window: Box::new(window) });
            }
        }
        self.windows = windows;
    }

    /// `None`: any event may change the window.
    fn basis(&self, spec: &Query) -> Option<Basis> {
        match spec {
            Query::Value { source: Source::Text { .. } | Source::Own { .. }, .. } => Some(Basis::Given),
            Query::Keys { .. } | Query::Key { .. } | Query::Axis { .. } => {
                self.with_store(|s| Basis::Store(s.revision(), s.compact_revision(), s.compaction_pending()))
            }
            Query::Value { source: Source::Request { trace, .. }, .. } | Query::Stage { trace, .. } => {
                let id = trace.map(TraceId).or(self.followed)?;
                let spans = self.world.sim().trace().look(TraceId(id.0.saturating_sub(1)), |from| {
                    from.next().filter(|t| t.id == id && !t.is_open()).map(|t| t.spans.len())
                })?;
                Some(Basis::Request(id, spans, self.revision()))
            }
            Query::Value { source: Source::Stored { key, revision }, .. } => {
                let (stored, revision) = self.stored(key, *revision).ok()?;
                let compacted = self.with_store(|s| s.compact_revision())?;
                Some(Basis::Stored(revision, compacted, self.open(key, &stored).err()))
            }
            Query::Metrics => Some(Basis::Samples(self.history.next())),
            _ => None,
        }
    }

    fn window(&self, spec: &Query) -> Window {
        match spec {
            Query::Now => Window::Now(Box::new(self.now())),
            Query::Strip { span } => Window::Strip(self.strip(*span)),
            Query::Requests { count, writes, by } => Window::Requests(self.requests(*count, *writes, *by)),
            Query::Path { trace } => self.path(*trace),
            Query::Stage { trace, span, at, len } => self.stage(*trace, *span, *at, *len),
            Query::Keys { prefix, first, count, at, find, open } => {
                Window::Keys(self.keys(prefix, (*first, *count), *at, find.as_deref(), open.as_deref()))
            }
            Query::Key { key } => Window::Key(self.key(key)),
            Query::Value { source, at, len } => self.value(source, *at, *len),
            Query::Cluster => Window::Cluster(self.cluster()),
            Query::Cache { name } => match self.cache(name) {
                Some(c) => Window::Cache(Box::new(c)),
                None => Window::Gone { why: String::new() },
            },
            Query::Encryption { draft } => Window::Encryption(Box::new(self.encryption(draft.as_deref()))),
            Query::Messages { count, beats } => Window::Messages(self.messages(*count, *beats)),
            Query::Axis { prefix } => Window::Axis(self.axis(prefix)),
            Query::Metrics => {
                let cluster = self.world.cluster();
                let names = (0..cluster.len()).map(|i| cluster.process(i).name().to_owned());
                Window::Metrics(self.history.window(&names.collect::<Vec<_>>()))
            }
            Query::Files { dir } => Window::Files(self.files(&home(dir))),
            Query::File { path } => match self.world.files().read(&home(path)) {
                Ok(d) => Window::File(protocol::window::File { path: path.clone(), data: d.to_vec() }),
                Err(e) => Window::Gone { why: format!("{path}: {e}") },
            },
            Query::Lesson { .. } => Window::Gone { why: String::new() },
        }
    }

    fn files(&self, dir: &str) -> Vec<FileEntry> {
        let below = if dir == "/" { "/".to_owned() } else { format!("{dir}/") };
        let entry = |(p, d): (String, bytes::Bytes)| {
            let path = p.trim_end_matches('/');
            let name = path.strip_prefix(&below).filter(|name| !name.is_empty() && !name.contains('/'));
            name.map(|_| FileEntry { path: path.to_owned(), dir: p.ends_with('/'), size: d.len() as u32 })
        };
        self.world.files().export().into_iter().filter_map(entry).collect()
    }
}
