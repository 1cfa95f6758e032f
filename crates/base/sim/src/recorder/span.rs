//! An open span, as whoever does the work holds it.

use super::{Ctx, Detail, Passing, Payload, Stage, Trace};
use bytes::Bytes;
use std::cell::Cell;

/// An open span. It ends when it is dropped, or by [`Span::end`].
pub struct Span {
    trace: Trace,
    ctx: Ctx,
    stage: Option<Stage>,
    ended: Cell<bool>,
}

impl Span {
    pub(super) fn new(trace: Trace, ctx: Ctx, stage: Option<Stage>) -> Span {
        Span { trace, ctx, stage, ended: Cell::new(false) }
    }

    /// The context for what this span causes.
    pub fn ctx(&self) -> Ctx {
        self.ctx
    }

    /// Notes what was decided. The same name may be noted several times.
    pub fn set(&self, name: &'static str, value: impl Into<String>) {
        self.trace.note(self.ctx, name, value);
    }

    /// [`Span::set`] for one of a few known words.
    pub fn set_word(&self, name: &'static str, value: &'static str) {
        self.trace.attribute(self.ctx, name, value.into());
    }

    /// Notes the payload that came in.
    pub fn before(&self, payload: Bytes) {
        self.payload(payload.into(), true);
    }

    /// Notes the payload that went out.
    pub fn after(&self, payload: Bytes) {
        self.payload(payload.into(), false);
    }

    /// [`Span::before`] for a payload that is made when somebody looks.
    pub fn before_later(&self, payload: impl FnOnce() -> Bytes + 'static) {
        self.payload(Payload::later(payload), true);
    }

    /// [`Span::after`] for a payload that is made when somebody looks.
    pub fn after_later(&self, payload: impl FnOnce() -> Bytes + 'static) {
        self.payload(Payload::later(payload), false);
    }

    /// Whether payloads are kept at all.
    pub fn keeps_payloads(&self) -> bool {
        self.trace.detail() == Detail::Full
    }

    /// [`Span::before`] for a payload that is only made if it will be kept.
    pub fn before_with(&self, payload: impl FnOnce() -> Bytes) {
        if self.keeps_payloads() {
            self.payload(payload().into(), true);
        }
    }

    /// [`Span::after`] for a payload that is only made if it will be kept.
    pub fn after_with(&self, payload: impl FnOnce() -> Bytes) {
        if self.keeps_payloads() {
            self.payload(payload().into(), false);
        }
    }

    fn payload(&self, payload: Payload, before: bool) {
        self.trace.with(|t| {
            if t.detail != Detail::Full {
                return;
            }
            let cost = payload.cost();
            let Some(trace) = t.get_mut(self.ctx.trace) else { return };
            let Some(r) = trace.span(self.ctx.span) else { return };
            *(if before { &mut r.before } else { &mut r.after }) = Some(payload);
            trace.cost += cost;
            t.cost += cost;
        });
    }

    /// Ends the span now.
    pub fn end(self) {
        drop(self);
    }

    /// The stage is passed: what it decided and gave is noted, and the next one begins. The span goes on until it ends.
    pub fn pass(&self) {
        let event = self.trace.0.event();
        let stop = self.trace.with(|t| {
            let record = t.get_mut(self.ctx.trace)?.span(self.ctx.span)?;
            if core::mem::replace(&mut record.passed, true) {
                return None;
            }
            record.end_event = event;
            Some(())
        });
        if stop.is_some() {
            self.record_completion(event);
        }
    }

    fn finish(&self) {
        if self.ended.replace(true) {
            return;
        }
        let (now, event) = (self.trace.0.now(), self.trace.0.event());
        let passed = self.trace.with(|t| {
            let dying = t.dying.clone();
            let Some(trace) = t.get_mut(self.ctx.trace) else { return false };
            trace.open -= 1;
            trace.ended = now;
            let Some(r) = trace.span(self.ctx.span) else { return false };
            r.end = Some(now);
            // What a crash cut short was not passed.
            if r.passed || dying.is_some_and(|p| *p == *r.process) {
                return true;
            }
            r.passed = true;
            r.end_event = event;
            false
        });
        if !passed {
            self.record_completion(event);
        }
    }

    /// Counts the stage as passed, and stops the world if a breakpoint says so.
    fn record_completion(&self, event: u64) {
        let stop = self.trace.with(|t| {
            let Some(stage) = self.stage else { return false };
            t.passings += 1;
            t.last = Some(Passing { event, trace: self.ctx.trace, span: self.ctx.span, stage });
            let title = t.get(self.ctx.trace).map_or("", |r| r.title.as_str());
            t.breakpoints.iter().any(|b| b.matches(self.ctx.trace, title, stage))
        });
        if stop {
            self.trace.0.request_stop();
        }
    }
}

impl Drop for Span {
    fn drop(&mut self) {
        self.finish();
    }
}
