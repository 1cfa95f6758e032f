//! The trace strip: spans or whole requests as bars on a time axis.

use protocol::query::{Strip, StripSpan};
use sim::{Sim, TraceId, TraceRecord};

const MAX_BARS: usize = 400;

/// Returns the spans of the followed request or, without one, the requests of the last `duration` nanoseconds.
pub(super) fn strip(sim: &Sim, followed: Option<TraceRecord>, duration: u64) -> Strip {
    let now = sim.now().0;
    if let Some(t) = followed {
        return Strip { start: t.start.0, now, spans: span_bars(&t) };
    }
    let start = now.saturating_sub(duration);
    let mut spans: Vec<_> = sim
        .trace()
        .scan(TraceId(0), |all| all.rev().filter_map(|t| request_bar(t, start)).take(MAX_BARS).collect());
    spans.reverse();
    Strip { start, now, spans }
}

/// Returns a bar for each span. A span counts as waiting once the next span of its process has started.
fn span_bars(t: &TraceRecord) -> Vec<StripSpan> {
    let mut bars = Vec::new();
    for (i, span) in t.spans.iter().enumerate() {
        let mut bar = StripSpan {
            span: span.id.0,
            trace: t.id.0,
            process: span.process.to_string(),
            label: span.name.to_owned(),
            event: span.end_event,
            start: span.start.0,
            end: span.end.map(|end| end.0),
            waiting: span.stage.is_none(),
        };
        if let Some(next) = t.spans[i + 1..].iter().find(|next| next.process == span.process)
            && span.end.is_none_or(|end| next.start < end)
        {
            bars.push(StripSpan { waiting: true, start: next.start.0, ..bar.clone() });
            bar.end = Some(next.start.0);
        }
        bars.push(bar);
    }
    bars.sort_by_key(|bar| !bar.waiting);
    bars.truncate(MAX_BARS);
    bars
}

/// Returns one bar for a request, unless it is in flight or ended before `start`.
fn request_bar(t: &TraceRecord, start: u64) -> Option<StripSpan> {
    let end = t.end().filter(|end| end.0 >= start)?;
    let first = t.spans.first()?;
    Some(StripSpan {
        span: first.id.0,
        trace: t.id.0,
        process: "kube-apiserver".to_owned(),
        label: format!("{} {}", t.request.verb(), t.request.path().rsplit('/').next()?),
        event: first.end_event,
        start: t.start.0,
        end: Some(end.0),
        waiting: false,
    })
}
