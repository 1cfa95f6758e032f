//! Breakpoints, which stop the simulation after a stage, and holds, which block requests before one.

use super::{Ctx, Span, SpanId, Trace, TraceId};
use crate::{Sim, latency};
use core::task::{Poll, Waker};
use trace::{Request, Stage};

/// Selects a stage of a request. A field that is `None` matches everything.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Hold {
    /// The request.
    pub trace: Option<TraceId>,
    /// The stage.
    pub stage: Option<Stage>,
    /// The process that runs the stage. Breakpoints ignore it.
    pub process: Option<String>,
}

impl Hold {
    fn matches(&self, trace: TraceId, stage: Stage) -> bool {
        self.trace.is_none_or(|t| t == trace) && self.stage.is_none_or(|s| s == stage)
    }

    fn blocks(&self, waiter: &Waiter) -> bool {
        self.matches(waiter.trace, waiter.stage) && self.process.as_ref().is_none_or(|p| *p == waiter.process)
    }
}

/// A request that a hold blocks.
pub(super) struct Waiter {
    trace: TraceId,
    pub span: SpanId,
    stage: Stage,
    process: String,
    waker: Waker,
}

/// Stops the simulation when a matching request passes a stage. An empty string matches everything.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Breakpoint {
    /// The request and stage.
    pub at: Hold,
    /// The request's [verb](Request::verb), such as `PUT`.
    pub verb: String,
    /// A segment of the request's [target](Request::target), such as `configmaps`.
    pub resource: String,
}

impl Breakpoint {
    pub(super) fn matches(&self, trace: TraceId, request: Option<&Request>, stage: Stage) -> bool {
        let (verb, target) = request.map_or(("", ""), |r| (r.verb(), r.target()));
        self.at.matches(trace, stage)
            && (self.verb.is_empty() || self.verb == verb)
            && (self.resource.is_empty() || target.split([' ', '/', '?']).any(|s| s == self.resource))
    }
}

impl From<Hold> for Breakpoint {
    fn from(at: Hold) -> Breakpoint {
        Breakpoint { at, ..Breakpoint::default() }
    }
}

impl Trace {
    /// Replaces all breakpoints.
    pub fn set_breakpoints(&self, breakpoints: Vec<Breakpoint>) {
        self.with(|t| t.breakpoints = breakpoints);
    }

    /// Blocks matching requests before the stage while the rest of the simulation continues.
    pub fn hold(&self, hold: Hold) {
        self.with(|t| t.holds.push(hold));
    }

    /// Removes a hold and wakes the requests that no other hold blocks.
    pub fn release(&self, hold: &Hold) {
        let released: Vec<_> = self.with(|t| {
            t.holds.retain(|h| h != hold);
            t.waiting.extract_if(.., |waiter| !t.holds.iter().any(|h| h.blocks(waiter))).collect()
        });
        released.into_iter().for_each(|waiter| waiter.waker.wake());
    }

    /// Returns the active holds.
    pub fn holds(&self) -> Vec<Hold> {
        self.with(|t| t.holds.clone())
    }

    /// Returns the blocked requests and the stage before which each one waits.
    pub fn waiting(&self) -> Vec<(TraceId, Stage)> {
        self.with(|t| t.waiting.iter().map(|waiter| (waiter.trace, waiter.stage)).collect())
    }
}

impl Sim {
    /// Enters a stage: opens its span, sleeps for its latency, then waits while a hold matches.
    pub async fn stage(&self, ctx: &Ctx, stage: Stage, process: &str) -> Span {
        let trace = self.trace();
        let mut span = trace.stage_span(ctx, stage, process);
        span.entered = false;
        self.sleep(latency::of_stage(stage)).await;
        core::future::poll_fn(|cx| {
            trace.with(|t| {
                let waiter = || Waiter {
                    trace: ctx.trace,
                    span: span.ctx.span,
                    stage,
                    process: process.to_owned(),
                    waker: cx.waker().clone(),
                };
                if !t.holds.iter().any(|h| h.blocks(&waiter())) {
                    return Poll::Ready(());
                }
                t.waiting.retain(|w| (w.trace, w.stage, &*w.process) != (ctx.trace, stage, process));
                t.waiting.push(waiter());
                Poll::Pending
            })
        })
        .await;
        span.entered = true;
        span
    }
}
