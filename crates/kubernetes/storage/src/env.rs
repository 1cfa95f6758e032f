//! The runtime environment of an API server process: clock, randomness, tracing, metrics and the log.

use crate::object::Object;
use api::hash::SAFE_LETTERS;
use apimachinery::klog;
use bytes::Bytes;
use sim::{Ctx, Process, Rng, Sim, Span};
use std::rc::Rc;
use trace::{Attribute, Stage};

/// Handles shared by all components of one API server. Cloning is cheap.
#[derive(Clone)]
pub struct Env {
    /// The simulation.
    pub sim: Sim,
    /// The API server's process.
    pub process: Process,
    /// The registry behind `/metrics`.
    pub metrics: metrics::Registry,
    /// Appends a line to the server's log.
    pub log: Rc<dyn Fn(&str)>,
}

impl Env {
    /// Returns the process name used in spans.
    pub fn name(&self) -> &str {
        self.process.name()
    }

    /// Logs a line in klog's format. `severity` is `E` or `W`, and `place` is upstream's source location.
    pub fn klog(&self, severity: char, place: &str, text: &str) {
        (self.log)(&klog::line(severity, self.sim.unix_nanos(), place, text));
    }

    /// Logs an error as `runtime.HandleError` does.
    pub fn log_unhandled(&self, place: &str, error: &str) {
        self.klog(
            'E',
            place,
            &format!("\"Unhandled Error\" err={} logger=\"UnhandledError\"", klog::value(error)),
        );
    }

    /// Enters `stage` and opens its span. Returns `None` if the work is not traced.
    pub async fn stage(&self, ctx: Option<Ctx>, stage: Stage) -> Option<Span> {
        match ctx {
            Some(ctx) => Some(self.sim.stage(&ctx, stage, self.name()).await),
            None => None,
        }
    }

    /// Runs a write that the server adds to a client's request, such as that of an allocated address.
    pub async fn own_write<F: Future>(&self, write: core::pin::Pin<&mut F>) -> F::Output {
        self.sim.write_as(self.process.writer(self.name()), write).await
    }

    /// Returns this server's random stream named `part`.
    pub fn rng(&self, part: &str) -> Rng {
        self.sim.rng(&format!("{}/{part}", self.name()))
    }

    /// Returns the simulated Unix time in seconds.
    pub fn unix_seconds(&self) -> i64 {
        self.sim.unix_nanos().div_euclid(1_000_000_000)
    }

    /// Generates a version 4 UUID.
    pub fn uuid(&self) -> String {
        self.rng("uuid").uuid()
    }

    /// Generates the five-character suffix for `generateName`.
    pub fn name_suffix(&self) -> String {
        let rng = self.rng("names");
        (0..5).map(|_| SAFE_LETTERS[rng.below(SAFE_LETTERS.len() as u64) as usize] as char).collect()
    }
}

/// The methods of [`Span`] for a request that may not be traced. Without a span they do nothing.
pub trait OptionalSpan {
    /// See [`Span::record`].
    fn record(&self, attribute: impl FnOnce() -> Attribute);
    /// See [`Span::record_input`].
    fn record_input(&self, payload: impl FnOnce() -> Bytes);
    /// See [`Span::record_output`].
    fn record_output(&self, payload: impl FnOnce() -> Bytes);
    /// Records an object as the input. It is encoded only if the payload is read.
    fn record_input_object(&self, object: &Object);
    /// Records an object as the output. It is encoded only if the payload is read.
    fn record_output_object(&self, object: &Object);
    /// See [`Span::pass`].
    fn pass(&self);
    /// Returns the context for child spans, or `outer` if there is no span.
    fn inside(&self, outer: Option<Ctx>) -> Option<Ctx>;
}

impl OptionalSpan for Option<Span> {
    fn record(&self, attribute: impl FnOnce() -> Attribute) {
        if let Some(span) = self {
            span.record(attribute);
        }
    }

    fn record_input(&self, payload: impl FnOnce() -> Bytes) {
        if let Some(span) = self {
            span.record_input(payload);
        }
    }

    fn record_output(&self, payload: impl FnOnce() -> Bytes) {
        if let Some(span) = self {
            span.record_output(payload);
        }
    }

    fn record_input_object(&self, object: &Object) {
        if let Some(span) = self {
            span.record_input(|| lazy_json(object.clone()));
        }
    }

    fn record_output_object(&self, object: &Object) {
        if let Some(span) = self {
            span.record_output(|| lazy_json(object.clone()));
        }
    }

    fn pass(&self) {
        if let Some(span) = self {
            span.pass();
        }
    }

    fn inside(&self, outer: Option<Ctx>) -> Option<Ctx> {
        self.as_ref().map(Span::ctx).or(outer)
    }
}

fn lazy_json(object: Object) -> sim::Payload {
    sim::Payload::lazy(move || object.to_text().into())
}
