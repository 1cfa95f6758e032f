//! Passes each of the page's queries to [`explain::views`], and decides when its result may have changed.
//!
//! The editor's and the terminals' own questions are answered by the submodules.

pub mod diagnostics;
mod files;
pub mod manifest_completion;
pub mod shell_completion;

use crate::faults::FaultInjector;
use crate::gateway::Gateway;
use crate::guarantees::WorkloadRunner;
use crate::probe::Probe;
use crate::tamper::Tamperer;
use crate::terminals::Terminals;
use cluster::{ApiServerSupervisor, World, home_path};
use explain::compare::Values;
use explain::store;
use explain::views::keys::{self, versions};
use explain::views::overview::RequestQueries;
use explain::views::{self, bytes, changes, encryption, metrics, raft, storage, watch_cache};
use inspect::decode::{decode_input, decode_manifest};
use protocol::Mode;
use protocol::explanation::changes::Scope;
use protocol::lesson::{Lang, Lesson};
use protocol::query::{
    AnyQuery, Cluster, CommandWritesQuery, DatabaseQuery, File, PageMapQuery, PageQuery, Query, QueryResult,
    Source, StageQuery, Value, ValueQuery,
};
use protocol::scenario::{ScenarioPosition, Turn};
use sim::{RunStatus, Time, TraceId};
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
    pub censuses: &'a encryption::CensusCache,
    /// Renders the running lesson, if there is one.
    pub lesson: &'a dyn Fn(Lang) -> Option<Lesson>,
    /// Returns the next turn of a scenario, if it is due.
    pub turn: &'a dyn Fn(&ScenarioPosition) -> Option<Turn>,
}

/// A cheap summary of the inputs of an expensive query. The result is recomputed only when it changes.
#[derive(PartialEq)]
pub enum Fingerprint {
    /// The result depends only on the query itself.
    Constant,
    Store(store::Version),
    StoredValue {
        kv: Rc<wire::mvccpb::KeyValue>,
        compacted: i64,
        error: Option<String>,
        placement: Option<protocol::query::Placement>,
    },
    FinishedRequest {
        trace: TraceId,
        spans: usize,
        in_store: Option<bytes::InStore>,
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
        store: Option<store::Version>,
        unread: usize,
        second: u64,
    },
}

impl QueryContext<'_> {
    /// Returns `None` if any event may change the result of the query.
    pub fn fingerprint(&self, query: &AnyQuery) -> Option<Fingerprint> {
        let world = self.world;
        match query {
            AnyQuery::Value(ValueQuery {
                source: Source::Text { .. } | Source::DecoderInput { .. }, ..
            })
            | AnyQuery::Merge(_)
            | AnyQuery::SnapshotFile(_) => Some(Fingerprint::Constant),
            AnyQuery::Database(DatabaseQuery { member })
            | AnyQuery::PageMap(PageMapQuery { member, .. })
            | AnyQuery::Page(PageQuery { member, .. }) => {
                Some(Fingerprint::Database(self.analysis(*member)?.version))
            }
            AnyQuery::Keys(_)
            | AnyQuery::Key(_)
            | AnyQuery::Versions(_)
            | AnyQuery::DeletedKeys(_)
            | AnyQuery::NewestKeys(_)
            | AnyQuery::OldObject(_) => store::Version::of(world).map(Fingerprint::Store),
            AnyQuery::Value(ValueQuery { source: Source::Request { trace, .. }, .. })
            | AnyQuery::Stage(StageQuery { trace, .. }) => {
                let id = trace.map(TraceId).or(self.requests.followed)?;
                world.sim().trace().scan(TraceId(id.0.saturating_sub(1)), |from| {
                    let t = from.next().filter(|t| t.id == id && !t.is_open())?;
                    let in_store = bytes::InStore::of(world, &explain::fate::Write::of(world, t));
                    Some(Fingerprint::FinishedRequest { trace: id, spans: t.spans.len(), in_store })
                })
            }
            AnyQuery::Value(ValueQuery { source: Source::Stored { key, revision }, .. }) => {
                let (kv, compacted) =
                    world.with_store(|s| (bytes::find_row(s, key, *revision), s.compact_revision()))?;
                let kv = kv.ok()??;
                let error = store::decrypt(self.server, key, &kv.value).err();
                let placement = bytes::placement(
                    world,
                    key,
                    if kv.version == 0 { (*revision)? } else { kv.mod_revision },
                );
                Some(Fingerprint::StoredValue { kv, compacted, error, placement })
            }
            AnyQuery::Command(q)
                if self.requests.find_run(q.run).is_none_or(|run| {
                    matches!(run.status.get(), RunStatus::Running | RunStatus::External)
                }) =>
            {
                None
            }
            AnyQuery::Command(_)
            | AnyQuery::Changes(_)
            | AnyQuery::ChangesFigure(_)
            | AnyQuery::Compare(_)
            | AnyQuery::CommandWrites(_) => Some(Fingerprint::Journal {
                version: world.sim().journal().records().version(),
                command: if let AnyQuery::CommandWrites(CommandWritesQuery { term }) = query {
                    self.terminals.last_command(*term).map(|command| command.id)
                } else {
                    None
                },
                unread: if let AnyQuery::Changes(_) | AnyQuery::ChangesFigure(_) = query {
                    world.sim().net().unread().len()
                } else {
                    0
                },
                store: store::Version::of(world),
                second: world.sim().now().0 / 1_000_000_000,
            }),
            AnyQuery::Metrics(_) => Some(Fingerprint::Metrics {
                next_sample: self.metrics.next(),
                paused_at: (self.requests.mode == Mode::Paused).then(|| world.sim().event()),
            }),
            _ => None,
        }
    }

    pub fn evaluate(&self, query: &AnyQuery) -> QueryResult {
        let (world, server, requests) = (self.world, self.server, &self.requests);
        let decrypt = |key: &[u8], value: &_| store::decrypt(server, key, value);
        match query {
            AnyQuery::Now(q) => q.found(requests.now()),
            AnyQuery::Requests(q) => q.found(requests.requests(q.count, q.writes, q.by)),
            AnyQuery::Command(q) => q.found_if_some(requests.command(q.run, q.rows)),
            AnyQuery::Merge(q) => q.found_if_some(
                world.sim().trace().inspect(TraceId(q.trace), explain::merge::three_way).flatten(),
            ),
            AnyQuery::Commands(q) => q.found(requests.commands()),
            AnyQuery::Path(q) => q.found_if_some(requests.path(q.trace)),
            AnyQuery::Stage(q) => q.found_if_some(requests.stage(q.trace, q.span, q.at, q.len)),
            AnyQuery::Keys(q) => {
                let keys = world.with_store(|s| {
                    keys::keys(s, &q.search, (q.first, q.count), q.at, q.find.as_deref(), q.open.as_deref())
                });
                q.found_if_available(keys)
            }
            AnyQuery::Key(q) => q.found_if_available(keys::key(world, server, q)),
            AnyQuery::Compare(q) => {
                let values = Values::read(world, &decrypt, &q.key, q.from, q.to);
                q.found(values.map_or_else(|reason| reason, |v| v.comparison()))
            }
            AnyQuery::Picture(q) => q.found(views::picture::picture(world, &q.key, &q.field)),
            AnyQuery::Listing(q) => q.found_if_available(views::picture::listing(world, server, q)),
            AnyQuery::Changes(q) => q.found(changes::view(world, &decrypt, &q.selection)),
            AnyQuery::ChangesFigure(q) => q.found(changes::figure(world, &decrypt, &q.selection, q.space)),
            AnyQuery::CommandWrites(q) => {
                let totals = |id| changes::totals(&world.sim().journal().records(), Scope::Command(id));
                let totals = self.terminals.last_command(q.term).map(|command| command.id).map(totals);
                q.found_if_some(totals.filter(|totals| totals.own > 0))
            }
            AnyQuery::Value(q) => self.value(q),
            AnyQuery::Cluster(q) => q.found(Cluster {
                programs: self.gateway.watching_programs(),
                ..views::cluster::cluster(world, server, &self.faults.stopped)
            }),
            AnyQuery::Replication(q) => q.found(raft::replication(world, &self.faults.stopped, q.selected)),
            AnyQuery::Cache(_) if server.is_some_and(|server| server.with_server(|_| ()).is_none()) => {
                QueryResult::UNAVAILABLE
            }
            AnyQuery::Cache(q)
                if let Some(error) = server.and_then(|server| watch_cache::unserved(server, &q.name)) =>
            {
                QueryResult::not_found(error)
            }
            AnyQuery::Cache(q) => {
                q.found_if_some(server.and_then(|server| watch_cache::cache(world, server, q)))
            }
            AnyQuery::Encryption(q) => {
                q.found(encryption::encryption(world, self.censuses, server, q.draft.as_deref()))
            }
            AnyQuery::Messages(q) => q.found(raft::messages(world, q.count, q.heartbeats)),
            AnyQuery::Versions(q) => q.found_if_available(world.with_store(|s| versions::of_store(s, q))),
            AnyQuery::Metrics(q) => q.found(self.metrics.query(world, q.tab, q.range)),
            AnyQuery::Files(q) => q.found(files::list(world.files(), &home_path(&q.dir))),
            AnyQuery::File(q) => match world.files().read(&home_path(&q.path)) {
                Ok(data) => q.found(File { path: q.path.clone(), data: data.to_vec() }),
                Err(_) => QueryResult::not_found(&q.path),
            },
            AnyQuery::Database(q) => {
                q.found_if_available(self.analysis(q.member).map(|file| storage::database(&file)))
            }
            AnyQuery::PageMap(q) => {
                q.found_if_available(self.analysis(q.member).map(|file| file.model.map(q.first, q.pages)))
            }
            AnyQuery::Page(q) => self
                .analysis(q.member)
                .map_or(QueryResult::UNAVAILABLE, |file| q.found_if_some(file.model.selected_page(&q.page))),
            AnyQuery::SnapshotFile(q) => match storage::snapshot_file(world, q.member) {
                Some(file) => q.found(file),
                None => QueryResult::not_found("member/snap/db"),
            },
            AnyQuery::Census(_) | AnyQuery::Differences(_) => QueryResult::not_found(""),
            AnyQuery::DeletedKeys(q) => q.found_if_available(world.with_store(|s| keys::deleted(s, q))),
            AnyQuery::OldObject(q) => q.found_if_available(
                world.with_store(|s| backup::old_object(s, &decrypt, &q.key, q.revision)),
            ),
            AnyQuery::NewestKeys(q) => {
                q.found_if_available(Probe { world }.newest_keys(q.count.into(), q.resource.as_deref()))
            }
            AnyQuery::Guarantees(q) => q.found_if_some(self.workload.query(world)),
            AnyQuery::Scenario(q) => q.found_if_some((self.turn)(&q.position)),
            AnyQuery::Lesson(q) => q.found_if_some((self.lesson)(q.lang)),
        }
    }

    fn analysis(&self, member: usize) -> Option<Rc<storage::Analysis>> {
        self.analyses.get(self.world, member, self.requests.mode == Mode::Paused)
    }

    fn value(&self, query: &ValueQuery) -> QueryResult {
        let world = self.world;
        match &query.source {
            Source::Stored { key, revision } => {
                match world.with_store(|s| bytes::find_row(s, key, *revision)) {
                    Some(Ok(Some(kv))) if kv.version == 0 => bytes::respond(query, |window| {
                        let revision = (*revision)?;
                        let previous =
                            world.with_store(|s| s.key_index(key)?.put_at(revision - 1))?.map(|rev| rev.main);
                        let placement = bytes::placement(world, key, revision);
                        Some(Value { placement, ..bytes::tombstone(key, revision, previous, window) })
                    }),
                    Some(Ok(kv)) => bytes::respond(query, |window| {
                        kv.map(|kv| {
                            bytes::stored_value(world, self.server, &kv, self.tamperer.effect(&kv), window)
                        })
                    }),
                    Some(Err(reason)) => QueryResult::not_found(reason),
                    None => QueryResult::UNAVAILABLE,
                }
            }
            Source::Text { text, object } => query.found(decode_manifest(text, object.as_ref())),
            Source::DecoderInput { key, config, .. } => {
                let transformers =
                    self.server.and_then(|server| server.with_server(|s| s.transformers().clone()));
                bytes::respond(query, |window| {
                    decode_input(self.decoder_input, key, config, transformers, window)
                })
            }
            Source::Request { trace, span } => {
                let trace = trace.map(TraceId).or(self.requests.followed);
                bytes::respond(query, |window| bytes::request_value(world, trace?, *span, window))
            }
        }
    }
}
