//! Evaluates the page's queries. A query only reads: it sends no request and draws no randomness.

mod apiservers;
mod cluster_events;
pub mod diagnostics;
mod encryption;
mod encryption_examples;
mod files;
pub(crate) mod keys;
mod kms;
pub mod manifest_completion;
mod members;
pub mod metrics;
mod raft_messages;
mod replication;
pub mod requests;
pub(crate) mod revision_axis;
mod rotation;
pub mod shell_completion;
pub mod storage;
mod trace_strip;
pub(crate) mod value;
pub mod watch_cache;

use crate::faults::FaultInjector;
use crate::gateway::Gateway;
use crate::guarantees::WorkloadRunner;
use crate::store;
use crate::tamper::Tamperer;
use crate::terminals::Terminals;
use cluster::{ApiServerSupervisor, World, home_path};
use explain::compare::Values;
use inspect::decode::{decode_input, decode_manifest};
use protocol::Mode;
use protocol::explanation::changes::Scope;
use protocol::query::{Cluster, File, Query, QueryResult, Source};
use requests::RequestQueries;
use sim::{Time, TraceId};
use std::rc::Rc;

/// Everything that queries can read. Each query is given only the part it needs.
pub struct QueryContext<'a> {
    pub world: &'a World,
    /// The selected API server; `None` if only etcd runs.
    pub server: Option<&'a ApiServerSupervisor>,
    pub requests: RequestQueries<'a>,
    pub terminals: &'a Terminals,
    pub gateway: &'a Gateway,
    pub faults: &'a FaultInjector,
    pub tamperer: &'a Tamperer,
    pub workload: &'a WorkloadRunner,
    pub metrics: &'a metrics::History,
    pub decoder_input: &'a [u8],
    pub analyses: &'a storage::AnalysisCache,
}

/// A cheap summary of the inputs of an expensive query. The result is recomputed only when it changes.
#[derive(PartialEq)]
pub enum Fingerprint {
    /// The result depends only on the query itself.
    Constant,
    Store {
        revision: i64,
        compacted: i64,
        compacting: bool,
    },
    StoredValue {
        revision: i64,
        compacted: i64,
        error: Option<String>,
        placement: Option<protocol::query::Placement>,
    },
    FinishedRequest {
        trace: TraceId,
        spans: usize,
        revision: u64,
    },
    Metrics {
        next_sample: Time,
        /// The present values are read again at each event that the user pauses at.
        paused_at: Option<u64>,
    },
    Database(storage::FileVersion),
    /// A value becomes readable or unreadable without a write, so this also changes every virtual second.
    Journal {
        version: (u64, usize, Option<u64>),
        command: Option<u64>,
        unread: usize,
        second: u64,
    },
}

fn not_found() -> QueryResult {
    QueryResult::NotFound { reason: String::new() }
}

impl QueryContext<'_> {
    /// Returns `None` if any event may change the result of the query.
    pub fn fingerprint(&self, query: &Query) -> Option<Fingerprint> {
        let world = self.world;
        match query {
            Query::Value { source: Source::Text { .. } | Source::DecoderInput { .. }, .. }
            | Query::SnapshotFile { .. } => Some(Fingerprint::Constant),
            Query::Database { member } | Query::PageMap { member, .. } | Query::Page { member, .. } => {
                Some(Fingerprint::Database(self.analysis(*member)?.version))
            }
            Query::Keys { .. } | Query::Key { .. } | Query::Axis { .. } => {
                world.with_store(|s| Fingerprint::Store {
                    revision: s.revision(),
                    compacted: s.compact_revision(),
                    compacting: s.compaction_pending(),
                })
            }
            Query::Value { source: Source::Request { trace, .. }, .. } | Query::Stage { trace, .. } => {
                let id = trace.map(TraceId).or(self.requests.followed)?;
                let spans = world.sim().trace().scan(TraceId(id.0.saturating_sub(1)), |from| {
                    from.next().filter(|t| t.id == id && !t.is_open()).map(|t| t.spans.len())
                })?;
                Some(Fingerprint::FinishedRequest { trace: id, spans, revision: world.revision() })
            }
            Query::Value { source: Source::Stored { key, revision }, .. } => {
                let (kv, compacted) =
                    world.with_store(|s| (store::get(s, key, *revision), s.compact_revision()))?;
                let kv = kv.ok()??;
                let error = store::decrypt(self.server, key, &kv.value).err();
                let placement = value::placement(world, &kv);
                Some(Fingerprint::StoredValue { revision: kv.mod_revision, compacted, error, placement })
            }
            Query::Changes(_) | Query::Compare { .. } | Query::CommandWrites { .. } => {
                Some(Fingerprint::Journal {
                    version: world.sim().journal().records().version(),
                    command: if let Query::CommandWrites { term } = query {
                        self.terminals.last_command(*term)
                    } else {
                        None
                    },
                    unread: if let Query::Changes(_) = query { world.sim().net().unread().len() } else { 0 },
                    second: world.sim().now().0 / 1_000_000_000,
                })
            }
            Query::Metrics { .. } => Some(Fingerprint::Metrics {
                next_sample: self.metrics.next(),
                paused_at: (self.requests.mode == Mode::Paused).then(|| world.sim().event()),
            }),
            _ => None,
        }
    }

    pub fn evaluate(&self, query: &Query) -> QueryResult {
        let (world, server, requests) = (self.world, self.server, &self.requests);
        let decrypt = |key: &[u8], value: &_| store::decrypt(server, key, value);
        match query {
            Query::Now => QueryResult::Now(Box::new(requests.now())),
            Query::Strip { span } => QueryResult::Strip(requests.strip(*span)),
            Query::Requests { count, writes, by } => {
                QueryResult::Requests(requests.requests(*count, *writes, *by))
            }
            Query::Path { trace } => {
                requests.path(*trace).map(Box::new).map_or_else(not_found, QueryResult::Path)
            }
            Query::Stage { trace, span, at, len } => requests
                .stage(*trace, *span, *at, *len)
                .map(Box::new)
                .map_or_else(not_found, QueryResult::Stage),
            Query::Keys { search, first, count, at, find, open } => {
                let keys = world.with_store(|s| {
                    keys::keys(s, search, (*first, *count), *at, find.as_deref(), open.as_deref())
                });
                QueryResult::Keys(keys.unwrap_or_default())
            }
            Query::Key { key } => QueryResult::Key(keys::key(world, server, key)),
            Query::Compare { key, from, to } => {
                let values = Values::read(world, &decrypt, key, *from, *to);
                QueryResult::Compare(values.map_or_else(|reason| reason, |v| v.comparison()))
            }
            Query::Changes(selection) => {
                QueryResult::Changes(Box::new(explain::changes::view(world, &decrypt, selection)))
            }
            Query::CommandWrites { term } => {
                let totals =
                    |id| explain::changes::totals(&world.sim().journal().records(), Scope::Command(id));
                let totals = self.terminals.last_command(*term).map(totals).filter(|totals| totals.own > 0);
                totals.map_or_else(not_found, QueryResult::CommandWrites)
            }
            Query::Value { source, at, len } => self.value(source, (*at, *len)),
            Query::Cluster => QueryResult::Cluster(Cluster {
                programs: self.gateway.watching_programs(),
                ..members::cluster(world, server, &self.faults.crashed_members)
            }),
            Query::Replication => {
                QueryResult::Replication(Box::new(replication::replication(world, self.faults)))
            }
            Query::Cache { name } => server
                .and_then(|server| watch_cache::cache(world, server, name))
                .map(Box::new)
                .map_or_else(not_found, QueryResult::Cache),
            Query::Encryption { draft } => {
                QueryResult::Encryption(Box::new(encryption::encryption(world, server, draft.as_deref())))
            }
            Query::Messages { count, heartbeats } => {
                QueryResult::Messages(raft_messages::messages(world, *count, *heartbeats))
            }
            Query::Axis { prefix, selected } => QueryResult::Axis(
                world.with_store(|s| revision_axis::axis(s, prefix, selected.as_deref())).unwrap_or_default(),
            ),
            Query::Metrics { tab, range } => QueryResult::Metrics(self.metrics.query(world, *tab, *range)),
            Query::Files { dir } => QueryResult::Files(files::list(world.files(), &home_path(dir))),
            Query::File { path } => match world.files().read(&home_path(path)) {
                Ok(data) => QueryResult::File(File { path: path.clone(), data: data.to_vec() }),
                Err(_) => QueryResult::FileNotFound(path.clone()),
            },
            Query::Database { member } => self.analysis(*member).map_or_else(not_found, |file| {
                QueryResult::Database(Box::new(storage::database(world, &file)))
            }),
            Query::PageMap { member, first, pages } => self
                .analysis(*member)
                .map_or_else(not_found, |file| QueryResult::PageMap(file.model.map(*first, *pages))),
            Query::Page { member, page } => self
                .analysis(*member)
                .and_then(|file| file.model.selected_page(page))
                .map(Box::new)
                .map_or_else(not_found, QueryResult::Page),
            Query::SnapshotFile { member } => storage::snapshot_file(world, *member),
            Query::Guarantees => QueryResult::Guarantees(self.workload.query(world).map(Box::new)),
            Query::Lesson { .. } => not_found(),
        }
    }

    fn analysis(&self, member: usize) -> Option<Rc<storage::Analysis>> {
        self.analyses.get(self.world, member, self.requests.mode == Mode::Paused)
    }

    fn value(&self, source: &Source, slice: (u32, u32)) -> QueryResult {
        let world = self.world;
        let value = match source {
            Source::Stored { key, revision } => match world.with_store(|s| store::get(s, key, *revision)) {
                Some(Ok(kv)) => kv
                    .map(|kv| value::stored_value(world, self.server, &kv, self.tamperer.effect(&kv), slice)),
                Some(Err(reason)) => return QueryResult::NotFound { reason },
                None => None,
            },
            Source::Text { text } => Some(decode_manifest(text)),
            Source::DecoderInput { key, config, .. } => {
                let transformers =
                    self.server.and_then(|server| server.with_server(|s| s.transformers().clone()));
                decode_input(self.decoder_input, key, config, transformers, slice)
            }
            Source::Request { trace, span } => {
                let trace = trace.map(TraceId).or(self.requests.followed);
                trace.and_then(|trace| value::request_value(world, trace, *span, slice))
            }
        };
        value.map(Box::new).map_or_else(not_found, QueryResult::Value)
    }
}
