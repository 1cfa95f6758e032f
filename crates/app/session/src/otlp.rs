//! Traces in OTLP's file format: one `TracesData` object in JSON a line (opentelemetry.io/docs/specs/otel/protocol/file-exporter).
//!
//! Ids are the world's own numbers, zero-padded; times are virtual, as nanoseconds since the Unix epoch.

use apimachinery::json::append_string;
use sim::{Sim, SpanRecord, Time, TraceRecord};
use std::io::{Result, Write};

fn string_value(out: &mut Vec<u8>, value: &str) {
    out.extend_from_slice(br#"{"stringValue":"#);
    append_string(value, out);
    out.push(b'}');
}

/// What was noted several times under one name is a list.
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

/// A comma, unless a list has just begun.
fn separate(out: &mut Vec<u8>) {
    if out.last() != Some(&b'[') {
        out.push(b',');
    }
}

/// One span. Payloads are given by their lengths and, up to 4 KiB, as base64. A span that has not ended ends `now`, as the format
/// wants it.
fn span(out: &mut Vec<u8>, t: &TraceRecord, s: &SpanRecord, now: Time) -> Result<()> {
    separate(out);
    write!(out, r#"{{"traceId":"{:032x}","spanId":"{:016x}","#, t.id.0, s.id.0)?;
    if let Some(parent) = s.parent {
        write!(out, r#""parentSpanId":"{:016x}","#, parent.0)?;
    }
    let (start, end) = (s.start.unix_nanos(), s.end.unwrap_or(now).unix_nanos());
    write!(out, r#""kind":1,"startTimeUnixNano":"{start}","endTimeUnixNano":"{end}","name":"#)?;
    append_string(s.name, out);
    write!(out, r#","attributes":["#)?;
    attribute(out, "process", &[&s.process]);
    for (i, (key, _)) in s.attributes.iter().enumerate() {
        let (earlier, rest) = s.attributes.split_at(i);
        if earlier.iter().all(|(k, _)| k != key) {
            let values: Vec<&str> = rest.iter().filter(|(k, _)| k == key).map(|(_, v)| &**v).collect();
            attribute(out, key, &values);
        }
    }
    for (name, payload) in [("before", s.before()), ("after", s.after())] {
        let Some(payload) = payload else { continue };
        write!(out, r#",{{"key":"{name}.bytes","value":{{"intValue":"{}"}}}}"#, payload.len())?;
        if payload.len() <= 4096 {
            let text = apimachinery::codec::base64_encode(payload);
            write!(out, r#",{{"key":"{name}","value":{{"stringValue":"{text}"}}}}"#)?;
        }
    }
    write!(out, "]}}")
}

fn line(out: &mut Vec<u8>, t: &TraceRecord, now: Time) -> Result<()> {
    write!(out, r#"{{"resourceSpans":[{{"resource":{{"attributes":["#)?;
    attribute(out, "service.name", &[&t.client]);
    attribute(out, "request", &[&t.title]);
    write!(out, r#"]}},"scopeSpans":[{{"scope":{{"name":"etcdscope"}},"spans":["#)?;
    t.spans.iter().try_for_each(|s| span(out, t, s, now))?;
    writeln!(out, "]}}]}}]}}")
}

/// Every trace that the machine still holds, a line each, oldest first. A cluster's start alone is megabytes, so the text is
/// written as it goes.
pub fn traces_data(sim: &Sim) -> String {
    let mut out = Vec::new();
    sim.trace().for_each(|t| line(&mut out, t, sim.now()).expect("a vector grows"));
    String::from_utf8(out).expect("JSON is UTF-8")
}
