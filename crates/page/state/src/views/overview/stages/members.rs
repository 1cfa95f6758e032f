//! When each member appended and applied the followed request's log entry.

use protocol::query::{Path, StageSpan};
use trace::Stage;

/// Reports whether an append stage ended without an entry, because the proposal never reached the member.
fn is_unused(span: &StageSpan) -> bool {
    span.stage == Stage::Append && i18n::explain::entry_index(span).is_none()
}

/// Returns when a member last completed one of `stages`, in ns since the request began.
pub fn passed(path: &Path, member: &str, stages: &[Stage]) -> Option<u64> {
    let mine = |s: &&StageSpan| s.process == member && s.passed && stages.contains(&s.stage) && !is_unused(s);
    path.spans.iter().rev().find(mine).map(|s| s.end.unwrap_or(s.start).saturating_sub(path.request.start))
}

#[cfg(test)]
mod tests {
    use super::*;
    use protocol::query::TracedRequest;

    #[test]
    fn times_count_from_the_request() {
        let span = |stage: Stage, process: &str, end, passed| StageSpan {
            stage,
            process: process.into(),
            end,
            passed,
            attributes: trace::Attributes(vec![trace::Attribute::Append { leader: true, term: 2, index: 7 }]),
            ..StageSpan::default()
        };
        let path = Path {
            request: TracedRequest { start: 100, ..TracedRequest::default() },
            spans: vec![span(Stage::Append, "m1", Some(350), true), span(Stage::Append, "m2", None, false)],
            ..Path::default()
        };
        assert_eq!(passed(&path, "m1", &[Stage::Append]), Some(250));
        assert_eq!(passed(&path, "m2", &[Stage::Append]), None);
        assert_eq!(passed(&path, "m1", &[Stage::Apply, Stage::Mvcc]), None);
    }
}
