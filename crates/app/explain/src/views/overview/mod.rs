//! Queries about requests and their stages.

mod cluster_events;

use crate::payload::{self, Format};
use crate::request_trace::{
    client_name, full_target, is_discovery, outcome, read_back, renews_lease, server, written_row,
};
use crate::{command, provenance, stage_source, steps};
use cluster::World;
use indexmap::IndexMap;
use inspect::layers::{self, Fields};
use inspect::provenance::Provenance;
use inspect::{encodings, indent};
use protocol::explanation::Explanation;
use protocol::explanation::command::{CommandExplanation, CommandLine, CommandStatus};
use protocol::query::{
    ClientFilter, Held, Now, Path, ShownCommand, StageDetail, StageSpan, Steps, TracedRequest, WatchEvent,
    Writer, Written,
};
use sim::{Command, Duration, ProgramRun, RunStatus, SpanId, SpanRecord, TraceId, TraceRecord};
use std::cell::{LazyCell, RefCell};
use std::rc::Rc;
use trace::{Attribute, Phase, Stage, StorageOp, find};

const MAX_CACHED_SPANS: usize = 2000;
/// The followed request is not the only one that a view can explain.
const MAX_CACHED_EXPLANATIONS: usize = 4;
const MAX_WATCH_EVENTS: usize = 8;

/// While the simulation runs, a followed request is shown for this long after it ends.
const FOLLOW_TIMEOUT: Duration = Duration::from_secs(30);

/// Results that take parsing a request's payloads.
#[derive(Default)]
pub struct RequestCache {
    /// The number of fields that each finished span changed.
    changed_fields: RefCell<IndexMap<SpanId, u32>>,
    explanations: RefCell<IndexMap<TraceId, (crate::explanation::Progress, Explanation)>>,
    summaries: command::SummaryCache,
    headlines: RefCell<Vec<(CommandVersion, Rc<CommandExplanation>)>>,
}

/// A run's ID, the number of its notes, its status and the store.
type CommandVersion = (Option<u64>, usize, RunStatus, Option<crate::store::Version>);

impl RequestCache {
    /// Explains a command without its rows. Once it has ended, the result is kept until the store changes.
    fn headline(&self, world: &World, run: &ProgramRun) -> Rc<CommandExplanation> {
        let version = (run.id(), run.notes().len(), run.status.get(), crate::store::Version::of(world));
        let mut cached = self.headlines.borrow_mut();
        if let Some((_, e)) = cached.iter().find(|(at, e)| *at == version && e.mark != CommandStatus::Running)
        {
            return e.clone();
        }
        let e = Rc::new(command::explain(world, run, 0, &self.summaries));
        cached.retain(|((id, ..), _)| *id != run.id());
        cached.insert(0, (version, e.clone()));
        cached.truncate(MAX_CACHED_EXPLANATIONS);
        e
    }

    /// Returns the request that the page selects for a line.
    pub fn selection(&self, world: &World, line: &Command) -> Option<u64> {
        self.headline(world, &*command::shown_run(line)?).selection
    }
}

/// The state that queries about requests read.
pub struct RequestQueries<'a> {
    /// The cluster.
    pub world: &'a World,
    /// The request that the page follows.
    pub followed: Option<TraceId>,
    /// Whether the cluster is running.
    pub mode: protocol::Mode,
    /// The request at which *Step commands* last paused.
    pub stepped: Option<TraceId>,
    /// The command that the user ran last.
    pub last_command: Option<Rc<Command>>,
    /// The results for requests that have not changed.
    pub cache: &'a RequestCache,
}

impl RequestQueries<'_> {
    /// Lists requests, newest first. Lease renewals and discovery are omitted because they would crowd out
    /// everything else.
    pub fn requests(&self, count: u16, writes_only: bool, clients: ClientFilter) -> Vec<TracedRequest> {
        let recorder = self.world.sim().trace();
        let waiting = recorder.waiting();
        let matches = |t: &&TraceRecord| {
            let client_matches = match clients {
                ClientFilter::All => true,
                ClientFilter::Users => t.client.is_user(),
                ClientFilter::Components => !t.client.is_user(),
            };
            client_matches
                && (!writes_only || t.modifies.is_write())
                && !renews_lease(t)
                && !is_discovery(t)
                && !t.spans.is_empty()
        };
        recorder.scan(TraceId(0), |all| {
            all.rev().filter(matches).take(usize::from(count)).map(|t| request_row(t, &waiting)).collect()
        })
    }

    /// Explains a command, with at most `rows` of its rows.
    pub fn command(&self, run: protocol::RunId, rows: u32) -> Option<CommandExplanation> {
        Some(command::explain(self.world, &*self.find_run(run)?, rows as usize, &self.cache.summaries))
    }

    /// Returns a run that is listed, or that the followed request has outlasted.
    pub fn find_run(&self, id: protocol::RunId) -> Option<Rc<ProgramRun>> {
        let followed = || self.world.sim().trace().inspect(self.followed?, |t| t.run.clone())?;
        followed().filter(|run| run.id() == Some(id)).or_else(|| command::find(self.world, id))
    }

    /// Lists the latest lines that have run commands, newest first.
    pub fn commands(&self) -> Vec<CommandLine> {
        command::lines(self.world, &self.cache.summaries)
    }

    /// Returns the stages of a request, by default the followed one, or `None` if its trace is gone.
    pub fn path(&self, trace: Option<u64>) -> Option<Path> {
        let t = self.trace_or_followed(trace)?;
        let spans = t.spans.iter().filter_map(|span| self.stage_span(&t, span)).collect();
        let mut steps = steps::of(&t, self.world.sim().now());
        let cluster_events = cluster_events::during(self.world, &t);
        let (acknowledged_writes, retained_writes) =
            if cluster_events.is_empty() { (0, 0) } else { cluster_events::count_writes(self.world) };
        let request = request_row(&t, &self.world.sim().trace().waiting());
        let written = written(&t);
        let explanation = self.explanation(&t, &steps);
        steps.failure.take_if(|_| explanation.is_expected());
        let opening = t.run.as_ref().map(|run| {
            let failing = explanation.phases.iter().find(|report| report.failure.is_some());
            let is_cause = |_: &_| command::opens_at_failure(&self.cache.headline(self.world, run), t.id.0);
            failing.filter(is_cause).map_or(Phase::Client, |report| report.phase)
        });
        Some(Path {
            request,
            spans,
            explanation,
            opening,
            steps,
            lost: crate::views::raft::lost(self.world, &t),
            watch_events: self.watch_events(&t),
            written,
            cached_resource: self.cached_resource(&t),
            read_back: read_back(&t),
            cluster_events,
            acknowledged_writes,
            retained_writes,
        })
    }

    fn cached_resource(&self, t: &TraceRecord) -> Option<String> {
        let info = crate::request_trace::info(t)?;
        let name = apimachinery::errors::qualified(&info.group, &info.resource);
        let supervisor =
            self.world.apiservers().iter().find(|other| Some(other.process().name()) == server(t))?;
        let registries = supervisor.with_server(apiserver::ApiServer::registries)?;
        let is_own = |registry: &&Rc<apiserver::registry::Registry>| registry.info.resource == info.resource;
        let mut own = registries.iter().filter(is_own);
        own.any(|registry| registry.storage.cacher.is_some() && registry.qualified() == name).then_some(name)
    }

    fn explanation(&self, t: &TraceRecord, steps: &Steps) -> Explanation {
        let progress = crate::explanation::Progress::of(self.world, t, steps);
        let mut cached = self.cache.explanations.borrow_mut();
        let is_full = cached.len() > MAX_CACHED_EXPLANATIONS;
        cached.retain(|id, (at, _)| if *id == t.id { *at == progress } else { !is_full });
        cached.entry(t.id).or_insert_with(|| (progress, crate::request(self.world, t))).1.clone()
    }

    /// Returns the current activity.
    pub fn now(&self) -> Now {
        let mut now = Now { holds: self.holds(), ..Now::default() };
        let mut written = None;
        self.world.sim().trace().for_each(|t| {
            let command = t.command.as_ref().filter(|_| t.modifies.is_write() && !t.spans.is_empty());
            written = written.max(command.map(|command| (command.id, t.id.0)));
        });
        now.written = written.map(|(_, trace)| trace);
        if let Some(line) = &self.last_command {
            now.typed = self.cache.selection(self.world, line);
            now.command = command::shown_run(line)
                .and_then(|run| run.id())
                .map(|run| ShownCommand { line: line.id, run });
        }
        now.writer = self.writer(&now);
        now.stepped = self.stepped.map(|trace| trace.0);
        let Some(t) = self.still_followed() else { return now };
        let steps = steps::of(&t, self.world.sim().now());
        now.trace = Some(t.id.0);
        now.now = steps.passed.last().and_then(|step| self.stage_span(&t, t.span(SpanId(step.span))?));
        now
    }

    fn writer(&self, now: &Now) -> Option<Writer> {
        let line = super::changes::latest_command(&self.world.sim().journal().records())?.clone();
        let run = line.runs().into_iter().rfind(|run| run.tried_to_write.get());
        let run = run.or_else(|| command::shown_run(&line))?;
        let command = ShownCommand { line: line.id, run: run.id()? };
        let is_newest = now.command == Some(command);
        let request = if is_newest { now.typed } else { self.cache.headline(self.world, &run).selection };
        Some(Writer {
            command,
            request,
            written: request.and_then(|trace| self.world.sim().trace().inspect(TraceId(trace), written)?),
        })
    }

    /// Returns the latest events that were sent to a watch.
    fn watch_events(&self, watch: &TraceRecord) -> Vec<WatchEvent> {
        let watches = |span: &SpanRecord| {
            find!(span.attributes,
                Attribute::Storage(StorageOp::Watch { .. }) | Attribute::EtcdWatchCreated { .. } => ())
        };
        if watch.spans.iter().find_map(watches).is_none() {
            return Vec::new();
        }
        let sent_here = |span: &&SpanRecord| {
            let to = find!(span.attributes,
                Attribute::Watcher { watch_trace, .. } | Attribute::EtcdWatchSent { watch_trace, .. } => *watch_trace);
            to == Some(Some(watch.id.0))
        };
        let event = |t: &TraceRecord| {
            Some(WatchEvent { span: t.spans.iter().find(sent_here)?.id.0, request: request_row(t, &[]) })
        };
        let recorder = self.world.sim().trace();
        let mut events: Vec<_> =
            recorder.scan(TraceId(0), |all| all.rev().filter_map(event).take(MAX_WATCH_EVENTS).collect());
        events.reverse();
        events
    }

    /// Returns a span with its payloads. Binary payloads are limited to `len` bytes from offset `at`.
    pub fn stage(&self, trace: Option<u64>, span: u64, at: u32, len: u32) -> Option<StageDetail> {
        let t = self.trace_or_followed(trace)?;
        let span = t.spans.iter().find(|s| s.id == SpanId(span))?;
        let origins = LazyCell::new(|| provenance::of_trace(&t));
        let value = payload::value_at(&t, span);
        let source = payload::source(&t, span);
        let mut fields = Fields::default();
        let mut body = None;
        let mut layer = |bytes: Option<&bytes::Bytes>, is_output: bool| {
            let bytes = bytes.filter(|bytes| !bytes.is_empty())?;
            Some(match Format::of(source, is_output) {
                Format::Manifest if !bytes.starts_with(b"{") => {
                    layers::text_layer(bytes, &mut fields, &origins)
                }
                Format::Object => layers::object_layer(bytes, &mut fields, &origins),
                Format::Detect
                    if let Some((_, head)) = layers::find_head(bytes)
                        && let Some(object) = layers::sent_object(bytes) =>
                {
                    body = Some(layers::layer(&object, "", &value, &mut fields, &origins, (at, len)));
                    layers::layer(&bytes.slice(..head), "", &value, &mut fields, &origins, (at, len))
                }
                format => indent::json(layers::layer(
                    bytes,
                    format.message_type(),
                    &value,
                    &mut fields,
                    &origins,
                    (at, len),
                )),
            })
        };
        let encoded = span.input().zip(span.output()).filter(|_| span.stage == Some(Stage::Codec));
        Some(StageDetail {
            encodings: encoded.map(|(object, stored)| encodings::compare(object, stored)).unwrap_or_default(),
            after: layer(source.output(), true),
            before: layer(source.input(), false),
            body,
            span: self.stage_span(&t, span)?,
            size_breakdown: span.output().map(|b| layers::size_breakdown(b, &origins)).unwrap_or_default(),
            changes: provenance::changes(span, &origins),
            fields: fields.into_list(),
        })
    }

    fn trace_or_followed(&self, trace: Option<u64>) -> Option<TraceRecord> {
        self.world.sim().trace().get(trace.map(TraceId).or(self.followed)?)
    }

    fn still_followed(&self) -> Option<TraceRecord> {
        let t = self.trace_or_followed(None)?;
        let expired = t.end().is_some_and(|end| self.world.sim().now() > end + FOLLOW_TIMEOUT);
        (self.mode == protocol::Mode::Paused || !expired).then_some(t)
    }

    fn holds(&self) -> Vec<Held> {
        let recorder = self.world.sim().trace();
        let waiting = recorder.waiting();
        let held = |hold: sim::Hold| {
            let stage = hold.stage?;
            let blocked = waiting.iter().filter(|(id, s)| *s == stage && hold.trace.is_none_or(|t| t == *id));
            let waiting = blocked.filter_map(|(id, _)| Some(recorder.get(*id)?.request)).collect();
            Some(Held { trace: hold.trace.map(|t| t.0), stage, process: hold.process, waiting })
        };
        recorder.holds().into_iter().filter_map(held).collect()
    }

    /// Converts the span of a stage for the page.
    fn stage_span(&self, t: &TraceRecord, span: &SpanRecord) -> Option<StageSpan> {
        let stage = span.stage?;
        let mut cache = self.cache.changed_fields.borrow_mut();
        let changed_fields = cache.get(&span.id).copied().unwrap_or_else(|| {
            let count = provenance::changes(span, &Provenance::default()).len() as u32;
            if span.end.is_some() {
                if cache.len() >= MAX_CACHED_SPANS {
                    cache.clear();
                }
                cache.insert(span.id, count);
            }
            count
        });
        Some(StageSpan {
            span: span.id.0,
            stage,
            process: span.process.to_string(),
            start: span.start.0,
            end: span.end.map(|end| end.0),
            passed: span.passed,
            attributes: span.attributes.clone(),
            request: matches!(stage, Stage::Kubectl | Stage::Etcdctl).then(|| t.request.clone()),
            before: span.input().map(|bytes| bytes.len() as u32),
            after: span.output().map(|bytes| bytes.len() as u32),
            changed_fields,
            source_file: stage_source::source_file(&t.spans, stage, &span.attributes),
        })
    }
}

fn written(t: &TraceRecord) -> Option<Written> {
    let row = written_row(t)?;
    Some(Written { key: row.key.to_vec(), revision: (row.version > 0).then_some(row.mod_revision) })
}

fn request_row(t: &TraceRecord, waiting: &[(TraceId, Stage)]) -> TracedRequest {
    TracedRequest {
        trace: t.id.0,
        client: t.client.clone(),
        run: t.run.as_ref().and_then(|run| run.id()),
        terminal: t.command.as_ref().and_then(|command| command.terminal),
        sender: client_name(t).to_owned(),
        server: server(t).map(str::to_owned),
        verb: t.request.verb().to_owned(),
        target: full_target(t),
        start: t.start.0,
        held: waiting.iter().any(|(id, _)| *id == t.id),
        outcome: outcome(t),
        write: t.modifies.is_write(),
    }
}
