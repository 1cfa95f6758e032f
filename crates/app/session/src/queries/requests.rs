//! Requests and their stages: what the trace knows, as the page's windows.

use super::{cluster_events, provenance};
use crate::kebab;
use cluster::World;
use inspect::layers::{self, Fields, ValueBytes};
use inspect::provenance::Provenance;
use protocol::query::{
    ClientFilter, Held, Now, Origin, Outcome, Path, QueryResult, Request, Stage, Stop, Strip, StripSpan,
};
use sim::{SpanId, SpanRecord, TraceId, TraceRecord};
use std::cell::{LazyCell, RefCell};
use std::collections::BTreeMap;

/// Spans of which is kept what was counted.
const WEIGHED: usize = 2000;

/// How long a request is spoken of after its end while the world goes on, ns.
const STALE: u64 = 30_000_000_000;

/// Spans of the strip that are sent.
const SPANS: usize = 400;

/// What is counted of a span's payloads: once when it has ended.
#[derive(Clone, Default)]
pub struct Weighed {
    sample: Vec<(Origin, u32)>,
    /// Leaves that it changed; `None` unless both sides are objects.
    fields: Option<usize>,
}

/// Whether a request changes something.
pub fn is_write(t: &TraceRecord) -> bool {
    matches!(words(t).0, "POST" | "PUT" | "PATCH" | "DELETE" | "put" | "del" | "txn" | "compaction")
}

/// Whether it was typed into a terminal, where a connection of its own is curl's.
pub fn by_person(t: &TraceRecord) -> bool {
    matches!(&*t.client, "kubectl" | "etcdctl") || t.client.starts_with("terminal")
}

/// The heartbeats of nodes and components would soon be all that a list of requests shows.
pub fn renews_lease(t: &TraceRecord) -> bool {
    let (verb, target) = words(t);
    matches!(verb, "GET" | "PUT") && target.contains("/leases/") && !by_person(t)
}

/// Verb and target of a request's title: `POST /api/…`, or `etcdctl put /a b`.
pub fn words(t: &TraceRecord) -> (&str, &str) {
    let title = t.title.strip_prefix("etcdctl ").unwrap_or(&t.title);
    title.split_once(' ').unwrap_or((title, ""))
}

pub fn attribute<'a>(s: &'a SpanRecord, name: &str) -> Option<&'a str> {
    s.attributes.iter().rev().find(|a| a.0 == name).map(|a| &*a.1)
}

/// Why the request went no further here.
fn refused(s: &SpanRecord) -> Option<&str> {
    attribute(s, "error").or_else(|| attribute(s, "refused"))
}

fn stop(t: &TraceRecord, s: &SpanRecord, weighed: Weighed) -> Stop {
    let length = |p: Option<&bytes::Bytes>| p.map(|b| b.len() as u32);
    let mut facts: Vec<(String, String)> =
        s.attributes.iter().map(|(k, v)| ((*k).to_owned(), v.to_string())).collect();
    if s.stage == Some(sim::Stage::Kubectl) {
        facts.push(("request".to_owned(), t.title.clone()));
    }
    if let Some(fields) = weighed.fields {
        facts.push(("fields".to_owned(), fields.to_string()));
    }
    Stop {
        span: s.id.0,
        stage: s.stage.map(kebab).unwrap_or_else(|| s.name.to_owned()),
        process: s.process.to_string(),
        attempt: attribute(s, "attempt").and_then(|a| a.parse().ok()).unwrap_or(1),
        event: s.end_event,
        start: s.start.0,
        end: s.end.map(|t| t.0),
        passed: s.passed,
        facts,
        before: length(s.before()),
        after: length(s.after()),
        error: refused(s).map(str::to_owned),
        sample: weighed.sample,
    }
}

fn stops(t: &TraceRecord) -> Vec<&SpanRecord> {
    t.spans.iter().filter(|s| s.stage.is_some()).collect()
}

/// The stage that comes next, where that is certain. A majority has the entry: the leader commits and applies it. From then on the
/// other members, the answer and the watch events go on beside each other; at last only the backend commits are left.
fn next(stops: &[&SpanRecord]) -> Option<sim::Stage> {
    use sim::Stage as S;
    let passed = |stage| stops.iter().any(|s| s.passed && s.stage == Some(stage));
    let open = stops.iter().rev().filter(|s| !s.passed && s.end.is_none()).filter_map(|s| s.stage);
    let open: Vec<S> = open.collect();
    if passed(S::Answer) {
        return open.first().copied();
    }
    if passed(S::Quorum) {
        return [S::Commit, S::Apply, S::Mvcc].into_iter().find(|s| !passed(*s)).filter(|_| !passed(S::Mvcc));
    }
    let last = stops.iter().filter(|s| s.passed).max_by_key(|s| s.end_event)?;
    if refused(last).is_some() {
        return Some(S::Answer);
    }
    let last = last.stage;
    let at = S::ALL.iter().position(|s| Some(*s) == last)?;
    open.first().or(S::ALL.get(at + 1)).copied()
}

/// How it ended: what the answer's stage noted. A refusal has a Status, whose reason and message are noted too.
pub fn outcome(t: &TraceRecord) -> Option<Outcome> {
    let answer = t.spans.iter().rev().find(|s| s.stage == Some(sim::Stage::Answer))?;
    let code: u16 = attribute(answer, "status")?.parse().ok()?;
    let standard = match code {
        200 => "OK",
        201 => "Created",
        202 => "Accepted",
        _ => "",
    };
    let text = |name| attribute(answer, name).unwrap_or_default().to_owned();
    let reason = attribute(answer, "reason").unwrap_or(standard).to_owned();
    Some(Outcome { code, reason, message: text("message") })
}

/// The strip's spans of a followed request. A stage works until the next one in its process begins; after that it only
/// waits for what comes back.
fn stays(t: &TraceRecord) -> Vec<StripSpan> {
    let mut out = Vec::new();
    for (i, s) in t.spans.iter().enumerate() {
        let span = StripSpan {
            span: s.id.0,
            trace: t.id.0,
            process: s.process.to_string(),
            stage: s.stage.map(kebab).unwrap_or_else(|| s.name.to_owned()),
            event: s.end_event,
            start: s.start.0,
            end: s.end.map(|e| e.0),
            waiting: s.stage.is_none(),
        };
        let next = t.spans[i + 1..].iter().find(|n| n.process == s.process).map(|n| n.start.0);
        match next.filter(|n| s.end.is_none_or(|e| *n < e.0)) {
            Some(next) => {
                out.push(StripSpan { waiting: true, start: next, ..span.clone() });
                out.push(StripSpan { end: Some(next), ..span });
            }
            None => out.push(span),
        }
    }
    // What only waits lies below.
    out.sort_by_key(|s| !s.waiting);
    out
}

/// A request as one span, for the time in which none is followed. Watches have no end and are left out, as is what ended before
/// `start`.
fn whole(t: &TraceRecord, start: u64) -> Option<StripSpan> {
    let end = t.end().filter(|e| e.0 >= start)?;
    let first = t.spans.first()?;
    let (verb, target) = words(t);
    let name = target.split('?').next().unwrap_or_default().rsplit('/').next().unwrap_or_default();
    Some(StripSpan {
        span: first.id.0,
        trace: t.id.0,
        process: "kube-apiserver".to_owned(),
        stage: format!("{verb} {name}"),
        event: first.end_event,
        start: t.start.0,
        end: Some(end.0),
        waiting: false,
    })
}

/// A line of the list of requests; `waiting` are those that a hold stops.
fn request(t: &TraceRecord, waiting: &[(TraceId, sim::Stage)]) -> Request {
    let (verb, target) = words(t);
    let open = t.spans.iter().rev().find(|s| s.end.is_none());
    Request {
        trace: t.id.0,
        client: t.client.to_string(),
        verb: verb.to_owned(),
        target: target.to_owned(),
        start: t.start.0,
        event: t.spans.first().map_or(0, |s| s.end_event),
        stage: open.map(|s| s.stage.map(kebab).unwrap_or_else(|| s.name.to_owned())),
        held: waiting.iter().any(|(id, _)| *id == t.id),
        outcome: outcome(t),
        write: is_write(t),
    }
}

/// The state that queries about requests read.
pub struct RequestQueries<'a> {
    pub world: &'a World,
    pub followed: Option<TraceId>,
    pub mode: protocol::Mode,
    pub faults: &'a [protocol::query::Happening],
    pub span_cache: &'a SpanCache,
}

/// Caches the payload statistics of finished spans.
pub type SpanCache = RefCell<BTreeMap<SpanId, Weighed>>;

impl RequestQueries<'_> {
    /// One passing of a stage, with what was counted of it.
    fn stop(
        &self,
        t: &TraceRecord,
        s: &SpanRecord,
        from: &LazyCell<Provenance, impl FnOnce() -> Provenance>,
    ) -> Stop {
        let mut known = self.span_cache.borrow_mut();
        if let Some(weighed) = known.get(&s.id) {
            return stop(t, s, weighed.clone());
        }
        let object = |b: Option<&bytes::Bytes>| b.is_some_and(|b| b.starts_with(b"{"));
        let weighed = Weighed {
            sample: s.after().map(|b| layers::size_breakdown(b, from)).unwrap_or_default(),
            fields: (object(s.before()) && object(s.after())).then(|| provenance::changes(s, from).len()),
        };
        if s.end.is_some() {
            if known.len() >= WEIGHED {
                known.clear();
            }
            known.insert(s.id, weighed.clone());
        }
        stop(t, s, weighed)
    }

    pub fn requests(&self, count: u16, writes: bool, by: ClientFilter) -> Vec<Request> {
        let trace = self.world.sim().trace();
        let waiting = trace.waiting();
        let asked = |t: &TraceRecord| match by {
            ClientFilter::All => true,
            ClientFilter::Users => by_person(t),
            ClientFilter::Components => !by_person(t),
        };
        trace.look(TraceId(0), |all| {
            let wanted = all.rev().filter(|t| asked(t) && (!writes || is_write(t)) && !renews_lease(t));
            wanted.take(usize::from(count)).map(|t| request(t, &waiting)).collect()
        })
    }

    fn wanted(&self, trace: Option<u64>) -> Option<TraceRecord> {
        let id = trace.map(TraceId).or(self.followed)?;
        self.world.sim().trace().get(id)
    }

    pub fn path(&self, trace: Option<u64>) -> QueryResult {
        match self.wanted(trace) {
            Some(t) => {
                let from = LazyCell::new(|| provenance::of_trace(&t));
                let stops = stops(&t).into_iter().map(|s| self.stop(&t, s, &from)).collect();
                let story = cluster_events::story(self.world, self.faults, &t);
                let (answered, kept) =
                    if story.is_empty() { (0, 0) } else { cluster_events::kept(self.world) };
                let request = request(&t, &self.world.sim().trace().waiting());
                QueryResult::Path(Path { request, stops, story, answered, kept })
            }
            None => QueryResult::NotFound { reason: String::new() },
        }
    }

    /// The followed request, until the world has gone on for a while after its end.
    fn still_followed(&self) -> Option<TraceRecord> {
        let t = self.wanted(None)?;
        let over = |end: sim::Time| self.world.sim().now().0 > end.0 + STALE;
        let gone = self.mode != protocol::Mode::Paused && t.end().is_some_and(over);
        (!gone).then_some(t)
    }

    pub fn now(&self) -> Now {
        let mut now = Now { revision: self.world.revision(), ..Now::default() };
        self.world.sim().trace().for_each(|t| now.open += u32::from(t.is_open()));
        now.holds = self.holds();
        let Some(t) = self.still_followed() else { return now };
        now.trace = Some(t.id.0);
        let passed = stops(&t);
        // In the order in which they were passed: of spans that overlap, the one that ended last comes last.
        let mut in_order: Vec<&&SpanRecord> = passed.iter().filter(|s| s.passed).collect();
        in_order.sort_by_key(|s| s.end_event);
        let mut ended = in_order.into_iter().rev();
        let current = ended.next();
        let from = LazyCell::new(|| provenance::of_trace(&t));
        now.now = current.map(|s| self.stop(&t, s, &from));
        let last = ended.next();
        now.last = last.map(|s| self.stop(&t, s, &from));
        now.back = last.map(|s| s.end_event);
        now.next = current.and_then(|_| next(&passed)).map(kebab);
        if passed.iter().all(|s| s.end.is_some()) {
            now.ended = outcome(&t);
        }
        now
    }

    fn holds(&self) -> Vec<Held> {
        let trace = self.world.sim().trace();
        let waiting = trace.waiting();
        let held = |h: sim::Hold| {
            let stage = h.stage?;
            let here = waiting.iter().filter(|(id, s)| *s == stage && h.trace.is_none_or(|t| t == *id));
            let titled = |id: TraceId| (id.0, trace.get(id).map(|t| t.title).unwrap_or_default());
            Some(Held {
                trace: h.trace.map(|t| t.0),
                stage: kebab(stage),
                waiting: here.map(|(id, _)| titled(*id)).collect(),
            })
        };
        trace.holds().into_iter().filter_map(held).collect()
    }

    pub fn strip(&self, span: u64) -> Strip {
        let end = self.world.sim().now().0;
        let mut strip = Strip { start: end.saturating_sub(span), now: end, spans: Vec::new() };
        match self.still_followed() {
            Some(t) => {
                strip.start = t.start.0;
                strip.spans = stays(&t);
            }
            None => {
                let newest = self.world.sim().trace().look(TraceId(0), |all| {
                    all.rev().filter_map(|t| whole(t, strip.start)).take(SPANS).collect::<Vec<_>>()
                });
                strip.spans.extend(newest.into_iter().rev());
            }
        }
        strip.spans.truncate(SPANS);
        strip
    }

    /// What is known of the value that a span's message may carry: what codec and transformer last wrote before it.
    fn known(t: &TraceRecord, span: SpanId) -> ValueBytes {
        let at = t.spans.iter().position(|s| s.id == span).unwrap_or(t.spans.len());
        let wrote = |stage: sim::Stage| {
            let is = |s: &&SpanRecord| s.stage == Some(stage) && s.after().is_some();
            let before = t.spans.iter().take(at + 1).rev().find(is);
            before.or_else(|| t.spans.iter().find(is)).and_then(|s| s.after().cloned())
        };
        ValueBytes { plain: wrote(sim::Stage::Codec), stored: wrote(sim::Stage::Transformer) }
    }

    pub fn stage(&self, trace: Option<u64>, span: u64, at: u32, len: u32) -> QueryResult {
        let found = self.wanted(trace).and_then(|t| {
            let s = t.spans.iter().find(|s| s.id == SpanId(span)).cloned()?;
            Some((t, s))
        });
        let Some((t, s)) = found else { return QueryResult::NotFound { reason: String::new() } };
        let from = LazyCell::new(|| provenance::of_trace(&t));
        let known = Self::known(&t, s.id);
        let mut fields = Fields::default();
        let mut layer = |p: Option<&bytes::Bytes>, after: bool| {
            p.filter(|b| !b.is_empty()).map(|b| {
                let manifest = s.stage == Some(sim::Stage::Kubectl) && !after;
                if manifest && !b.starts_with(b"{") {
                    return layers::text_layer(b, &mut fields, &from);
                }
                if in_memory(s.stage, after) {
                    return layers::object_layer(b, &mut fields, &from);
                }
                layers::layer(b, message(s.stage, after), &known, &mut fields, &from, (at, len))
            })
        };
        let after = layer(s.after(), true);
        let before = layer(s.before(), false);
        QueryResult::Stage(Box::new(Stage {
            stop: self.stop(&t, &s, &from),
            changes: provenance::changes(&s, &from),
            fields: fields.into_list(),
            before,
            after,
        }))
    }
}

/// What a span gave, with the name of its message, and whether it is all there is: an object in memory, or the answer's body. Of a
/// transaction it is what was asked: its response has a stage of its own.
pub fn payload(s: &SpanRecord) -> Option<(bytes::Bytes, &'static str, bool)> {
    let gave = s.after().filter(|b| !b.is_empty() && s.stage != Some(sim::Stage::ClientTxn));
    let after = gave.is_some();
    let bytes = gave.or(s.before()).filter(|b| !b.is_empty())?;
    let all = in_memory(s.stage, after) || s.stage == Some(sim::Stage::Answer);
    Some((bytes.clone(), message(s.stage, after), all))
}

/// Whether a stage's payload is an object in memory, which has no bytes of its own; the trace holds it as JSON.
fn in_memory(stage: Option<sim::Stage>, after: bool) -> bool {
    use sim::Stage as S;
    match stage {
        Some(S::Default | S::Mutate | S::Strategy | S::Validate | S::Admit | S::Convert) => true,
        Some(S::Decode | S::Reflector | S::WatchCache) => after,
        Some(S::Codec | S::Answer) => !after,
        _ => false,
    }
}

/// What a stage's message is, by its Go name; empty where the bytes tell.
pub fn message(stage: Option<sim::Stage>, after: bool) -> &'static str {
    use sim::Stage as S;
    match (stage, after) {
        (Some(S::ClientTxn), false) => "etcdserverpb.TxnRequest",
        (Some(S::ClientTxn), true) => "etcdserverpb.TxnResponse",
        (Some(S::Propose | S::Commit | S::Apply), _) | (Some(S::Append), false) => {
            "etcdserverpb.InternalRaftRequest"
        }
        (Some(S::Append), true) => "walpb.Record",
        (Some(S::Mvcc), true) => "mvccpb.KeyValue",
        (Some(S::TxnResponse), true) => "etcdserverpb.TxnResponse",
        (Some(S::EtcdWatch), true) => "mvccpb.Event",
        _ => "",
    }
}
