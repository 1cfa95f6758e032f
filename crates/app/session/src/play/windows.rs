//! The windows that the page has open. One is made when what it is made from has changed, and sent when it then differs.

use super::{Playground, home};
use protocol::Event;
use protocol::window::{FileEntry, Source, Window, WindowSpec};
use sim::{Time, TraceId};

/// A window that is open, and what was sent last.
pub(super) struct Open {
    spec: WindowSpec,
    basis: Option<Basis>,
    sent: Vec<u8>,
}

impl Open {
    pub(super) fn new(spec: WindowSpec) -> Open {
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
    fn basis(&self, spec: &WindowSpec) -> Option<Basis> {
        match spec {
            WindowSpec::Value { source: Source::Text { .. } | Source::Own { .. }, .. } => Some(Basis::Given),
            WindowSpec::Keys { .. } | WindowSpec::Key { .. } | WindowSpec::Axis { .. } => {
                self.with_store(|s| Basis::Store(s.revision(), s.compact_revision(), s.compaction_pending()))
            }
            WindowSpec::Value { source: Source::Request { trace, .. }, .. }
            | WindowSpec::Station { trace, .. } => {
                let id = trace.map(TraceId).or(self.followed)?;
                let spans = self.world.sim().trace().look(TraceId(id.0.saturating_sub(1)), |from| {
                    from.next().filter(|t| t.id == id && !t.is_open()).map(|t| t.spans.len())
                })?;
                Some(Basis::Request(id, spans, self.revision()))
            }
            WindowSpec::Value { source: Source::Stored { key, revision }, .. } => {
                let (stored, revision) = self.stored(key, *revision).ok()?;
                let compacted = self.with_store(|s| s.compact_revision())?;
                Some(Basis::Stored(revision, compacted, self.open(key, &stored).err()))
            }
            WindowSpec::Metrics => Some(Basis::Samples(self.history.next())),
            _ => None,
        }
    }

    fn window(&self, spec: &WindowSpec) -> Window {
        match spec {
            WindowSpec::Now => Window::Now(Box::new(self.now())),
            WindowSpec::Strip { span } => Window::Strip(self.strip(*span)),
            WindowSpec::Requests { count, writes, by } => {
                Window::Requests(self.requests(*count, *writes, *by))
            }
            WindowSpec::Path { trace } => self.path(*trace),
            WindowSpec::Station { trace, span, at, len } => self.station(*trace, *span, *at, *len),
            WindowSpec::Keys { prefix, first, count, at, find, open } => {
                Window::Keys(self.keys(prefix, (*first, *count), *at, find.as_deref(), open.as_deref()))
            }
            WindowSpec::Key { key } => Window::Key(self.key(key)),
            WindowSpec::Value { source, at, len } => self.value(source, *at, *len),
            WindowSpec::Cluster => Window::Cluster(self.cluster()),
            WindowSpec::Cache { name } => match self.cache(name) {
                Some(c) => Window::Cache(Box::new(c)),
                None => Window::Gone { why: String::new() },
            },
            WindowSpec::Encryption { draft } => {
                Window::Encryption(Box::new(self.encryption(draft.as_deref())))
            }
            WindowSpec::Messages { count, beats } => Window::Messages(self.messages(*count, *beats)),
            WindowSpec::Axis { prefix } => Window::Axis(self.axis(prefix)),
            WindowSpec::Metrics => {
                let cluster = self.world.cluster();
                let names = (0..cluster.len()).map(|i| cluster.process(i).name().to_owned());
                Window::Metrics(self.history.window(&names.collect::<Vec<_>>()))
            }
            WindowSpec::Files { dir } => Window::Files(self.files(&home(dir))),
            WindowSpec::File { path } => match self.world.files().read(&home(path)) {
                Ok(d) => Window::File(protocol::window::File { path: path.clone(), data: d.to_vec() }),
                Err(e) => Window::Gone { why: format!("{path}: {e}") },
            },
            WindowSpec::Lesson { .. } => Window::Gone { why: String::new() },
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
