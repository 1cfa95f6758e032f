//! Exports traces in the [OTLP file format]: one JSON `TracesData` object per line.
//!
//! IDs are the recorder's, padded with zeros. Times are virtual, in nanoseconds since the Unix epoch.
//! The first span of a request that wrote has a link to the request of each revision that caused it.
//!
//! [OTLP file format]: https://opentelemetry.io/docs/specs/otel/protocol/file-exporter/

use apimachinery::json::append_string;
use indexmap::IndexMap;
use sim::{Ctx, Sim, SpanRecord, TraceId, TraceRecord, Trigger};
use std::io::{Result, Write};

fn string_value(out: &mut Vec<u8>, value: &str) {
    out.extend_from_slice(br#"{"stringValue":"#);
    append_string(value, out);
    out.push(b'}');
}

/// Writes an attribute: a string for one value, an array for several.
fn attribute(out: &mut Vec<u8>, key: &str, values: &[&str]) {
    separate(out);
    out.extend_from_slice(br#"{"key":"#);
    append_string(key, out);
    out.extend_from_slice(br#","value":"#);
    if let [value] = values {
        string_value(out, value);
    } else {
        out.extend_from_slice(br#"{"arrayValue":{"values":["#);
        for value in values {
            separate(out);
            string_value(out, value);
        }
        out.extend_from_slice(b"]}}");
    }
    out.push(b'}');
}

/// Writes a comma, except at the start of an array.
fn separate(out: &mut Vec<u8>) {
    if out.last() != Some(&b'[') {
        out.push(b',');
    }
}

/// Writes a span with the lengths of its payloads and, up to 4 KiB, their base64 content. OTLP requires an end
/// time, so an open span ends at the present time.
fn span(
    out: &mut Vec<u8>,
    t: &TraceRecord,
    s: &SpanRecord,
    causes: &[(Trigger, Ctx)],
    sim: &Sim,
) -> Result<()> {
    separate(out);
    write!(out, r#"{{"traceId":"{:032x}","spanId":"{:016x}","#, t.id.0, s.id.0)?;
    if let Some(parent) = s.parent {
        write!(out, r#""parentSpanId":"{:016x}","#, parent.0)?;
    }
    let (start, end) = (sim.unix_nanos_at(s.start), sim.unix_nanos_at(s.end.unwrap_or(sim.now())));
    write!(out, r#""kind":1,"startTimeUnixNano":"{start}","endTimeUnixNano":"{end}","name":"#)?;
    append_string(s.name, out);
    write!(out, r#","attributes":["#)?;
    attribute(out, "process", &[&s.process]);
    for row in s.attributes.rows() {
        attribute(out, row.key, &row.values.iter().map(String::as_str).collect::<Vec<_>>());
    }
    for (name, payload) in [("before", s.input()), ("after", s.output())] {
        let Some(payload) = payload else { continue };
        write!(out, r#",{{"key":"{name}.bytes","value":{{"intValue":"{}"}}}}"#, payload.len())?;
        if payload.len() <= 4096 {
            let text = apimachinery::codec::base64_encode(payload);
            write!(out, r#",{{"key":"{name}","value":{{"stringValue":"{text}"}}}}"#)?;
        }
    }
    if !causes.is_empty() {
        write!(out, r#"],"links":["#)?;
    }
    for (trigger, ctx) in causes {
        separate(out);
        write!(out, r#"{{"traceId":"{:032x}","spanId":"{:016x}","attributes":["#, ctx.trace.0, ctx.span.0)?;
        attribute(out, "origin", &[trigger.origin.name()]);
        write!(out, r#",{{"key":"revision","value":{{"intValue":"{}"}}}}]}}"#, trigger.revision)?;
    }
    write!(out, "]}}")
}

/// Returns the traced causes of each request that wrote, lost a conflict, or was the first to be refused.
fn causes(sim: &Sim) -> IndexMap<TraceId, Vec<(Trigger, Ctx)>> {
    let journal = sim.journal().records();
    let (mut revisions, mut causes) = (IndexMap::<i64, _>::new(), IndexMap::new());
    for change in journal.replaced().iter().chain(journal.changes()) {
        let traced = |trigger: &Trigger| Some((*trigger, (*revisions.get(&trigger.revision)?)?));
        let links: Vec<_> = change.cause.triggers().iter().filter_map(traced).collect();
        causes.extend(change.ctx().map(|ctx| (ctx.trace, links)));
        revisions.extend(change.is_write().then_some((change.revision, change.ctx())));
    }
    causes
}

fn line(out: &mut Vec<u8>, t: &TraceRecord, mut causes: &[(Trigger, Ctx)], sim: &Sim) -> Result<()> {
    write!(out, r#"{{"resourceSpans":[{{"resource":{{"attributes":["#)?;
    attribute(out, "service.name", &[t.client.name()]);
    attribute(out, "request", &[&t.request.to_string()]);
    write!(out, r#"]}},"scopeSpans":[{{"scope":{{"name":"etcdscope"}},"spans":["#)?;
    t.spans.iter().try_for_each(|s| span(out, t, s, core::mem::take(&mut causes), sim))?;
    writeln!(out, "]}}]}}]}}")
}

/// Exports all retained traces, oldest first.
pub fn traces_data(sim: &Sim) -> String {
    let (mut out, causes) = (Vec::new(), causes(sim));
    sim.trace().for_each(|t| {
        let causes = causes.get(&t.id).map_or(&[][..], Vec::as_slice);
        line(&mut out, t, causes, sim).expect("writing to a Vec cannot fail");
    });
    String::from_utf8(out).expect("JSON is UTF-8")
}
