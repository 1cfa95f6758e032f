//! The handle through which a component records an open span.

use super::{Completion, Ctx, Detail, Payload, Trace};
use trace::{Attribute, Stage};

/// An open span. It ends when it is dropped.
pub struct Span {
    pub(super) trace: Trace,
    pub(super) ctx: Ctx,
    pub(super) stage: Option<Stage>,
    /// False while [`crate::Sim::stage`] waits. A span that ends then has not passed its stage.
    pub(super) entered: bool,
}

impl Span {
    /// Returns the context for child spans.
    pub fn ctx(&self) -> Ctx {
        self.ctx
    }

    /// Records an attribute. The closure is not called if tracing is off.
    pub fn record(&self, attribute: impl FnOnce() -> Attribute) {
        if self.trace.detail() != Detail::Off {
            self.trace.record(self.ctx, attribute());
        }
    }

    /// Records [`super::SpanRecord::position`].
    pub fn record_position(&self, position: crate::history::Position) {
        self.trace
            .with(|t| t.charge(self.ctx, 0).into_iter().for_each(|span| span.position = Some(position)));
    }

    /// Records the stage's input. The closure is called only if payloads are kept.
    pub fn record_input<P: Into<Payload>>(&self, payload: impl FnOnce() -> P) {
        if self.trace.detail() == Detail::Full {
            self.set_payload(payload().into(), true);
        }
    }

    /// Records the stage's output. The closure is called only if payloads are kept.
    pub fn record_output<P: Into<Payload>>(&self, payload: impl FnOnce() -> P) {
        if self.trace.detail() == Detail::Full {
            self.set_payload(payload().into(), false);
        }
    }

    fn set_payload(&self, payload: Payload, is_input: bool) {
        self.trace.with(|t| {
            if let Some(span) = t.charge(self.ctx, payload.cost()) {
                *(if is_input { &mut span.input } else { &mut span.output }) = Some(payload);
            }
        });
    }

    /// Ends the span.
    pub fn end(self) {}

    /// Marks the stage as passed but keeps the span open, for a stage that waits for the result of later ones.
    pub fn pass(&self) {
        let event = self.trace.0.event();
        let newly_passed = self.trace.with(|t| {
            let span = t.get_mut(self.ctx.trace).and_then(|trace| trace.span_mut(self.ctx.span));
            span.is_some_and(|span| span.pass(event))
        });
        if newly_passed {
            self.complete();
        }
    }

    /// Counts the completed stage and stops the simulation if a breakpoint matches.
    fn complete(&self) {
        let Some(stage) = self.stage else { return };
        let Ctx { trace, span } = self.ctx;
        let stop = self.trace.with(|t| {
            t.completions += 1;
            t.last_completion = Some(Completion { trace, span, stage });
            t.breakpoints.iter().any(|b| b.matches(trace, t.get(trace).map(|r| &r.request), stage))
        });
        if stop {
            self.trace.0.request_stop();
        }
    }
}

impl Drop for Span {
    fn drop(&mut self) {
        let (now, event) = (self.trace.0.now(), self.trace.0.event());
        let newly_passed = self.trace.with(|t| {
            if !self.entered {
                t.waiting.retain(|waiter| waiter.span != self.ctx.span);
            }
            let crashing = t.crashing.clone();
            let Some(trace) = t.get_mut(self.ctx.trace) else { return true };
            trace.open_spans -= 1;
            trace.last_end = now;
            let Some(span) = trace.span_mut(self.ctx.span) else { return true };
            span.end = Some(now);
            self.entered && crashing.as_deref() != Some(&*span.process) && span.pass(event)
        });
        if newly_passed {
            self.complete();
        }
    }
}
