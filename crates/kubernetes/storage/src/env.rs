//! The runtime environment of an API server process: clock, randomness, tracing and metrics.

use crate::object::Object;
use api::hash::SAFE_LETTERS;
use bytes::Bytes;
use sim::{Ctx, Process, Rng, Sim, Span, Stage};

/// Handles shared by all components of one API server. Cloning is cheap.
#[derive(Clone)]
pub struct Env {
    /// The simulation.
    pub sim: Sim,
    /// The API server's process.
    pub process: Process,
    /// The registry behind `/metrics`.
    pub metrics: metrics::Registry,
}

impl Env {
    /// Returns the process name used in spans.
    pub fn name(&self) -> &str {
        self.process.name()
    }

    /// Enters `stage` and opens its span. Returns `None` if the work is not traced.
    pub async fn stage(&self, ctx: Option<Ctx>, stage: Stage) -> Option<Span> {
        match ctx {
            Some(ctx) => Some(self.sim.stage(&ctx, stage, self.name()).await),
            None => None,
        }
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
        let mut b = [0u8; 16];
        self.rng("uuid").fill(&mut b);
        b[6] = b[6] & 0x0f | 0x40;
        b[8] = b[8] & 0x3f | 0x80;
        let hex = format!("{:032x}", u128::from_be_bytes(b));
        format!("{}-{}-{}-{}-{}", &hex[..8], &hex[8..12], &hex[12..16], &hex[16..20], &hex[20..])
    }

    /// Generates the five-character suffix for `generateName`.
    pub fn name_suffix(&self) -> String {
        let rng = self.rng("names");
        (0..5).map(|_| SAFE_LETTERS[rng.below(SAFE_LETTERS.len() as u64) as usize] as char).collect()
    }
}

/// Notes on an open span, if there is one.
pub trait Note {
    /// Notes what was decided.
    fn note(&self, name: &'static str, value: impl Into<String>);
    /// [`Note::note`] for one of a few known words.
    fn word(&self, name: &'static str, value: &'static str);
    /// Notes the payload that came in.
    fn came(&self, payload: impl FnOnce() -> Bytes);
    /// Notes the payload that went out.
    fn went(&self, payload: impl FnOnce() -> Bytes);
    /// Notes the object that came in: its text is made when somebody looks.
    fn came_as(&self, obj: &Object);
    /// Notes the object that went out.
    fn went_as(&self, obj: &Object);
    /// The stage has decided, though its span goes on.
    fn pass(&self);
    /// The context for what the span causes; `outer` without a span.
    fn inside(&self, outer: Option<Ctx>) -> Option<Ctx>;
}

impl Note for Option<Span> {
    fn note(&self, name: &'static str, value: impl Into<String>) {
        if let Some(s) = self {
            s.set(name, value);
        }
    }

    fn word(&self, name: &'static str, value: &'static str) {
        if let Some(s) = self {
            s.set_word(name, value);
        }
    }

    fn came(&self, payload: impl FnOnce() -> Bytes) {
        if let Some(s) = self {
            s.before_with(payload);
        }
    }

    fn went(&self, payload: impl FnOnce() -> Bytes) {
        if let Some(s) = self {
            s.after_with(payload);
        }
    }

    fn came_as(&self, obj: &Object) {
        if let Some(s) = self.as_ref().filter(|s| s.keeps_payloads()) {
            let obj = obj.clone();
            s.before_later(move || obj.to_text().into());
        }
    }

    fn went_as(&self, obj: &Object) {
        if let Some(s) = self.as_ref().filter(|s| s.keeps_payloads()) {
            let obj = obj.clone();
            s.after_later(move || obj.to_text().into());
        }
    }

    fn pass(&self) {
        if let Some(s) = self {
            s.pass();
        }
    }

    fn inside(&self, outer: Option<Ctx>) -> Option<Ctx> {
        self.as_ref().map(Span::ctx).or(outer)
    }
}
