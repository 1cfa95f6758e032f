//! The replication of the followed request's log entry: when each member appended it to its WAL and applied it.

use protocol::query::{Cluster, Path, StageSpan};
use trace::Stage;
use yew::prelude::*;

use i18n::{T, duration, msg};

/// Reports whether an append stage ended without an entry, because the proposal never reached the member.
fn is_unused(span: &StageSpan) -> bool {
    span.stage == Stage::Append && i18n::explain::entry_index(span).is_none()
}

/// Returns when a member last completed one of `stages`, in ns since the request began.
fn passed(path: &Path, member: &str, stages: &[Stage]) -> Option<u64> {
    let mine = |s: &&StageSpan| s.process == member && s.passed && stages.contains(&s.stage) && !is_unused(s);
    path.spans.iter().rev().find(mine).map(|s| s.end.unwrap_or(s.start).saturating_sub(path.request.start))
}

/// Renders one row per member.
pub fn members(t: T, path: &Path, cluster: &Cluster) -> Html {
    let time = |at: Option<u64>| match at {
        Some(ns) => html! { <td class="r">{ "+" }{ duration(ns) }</td> },
        None => html! { <td class="r dimtext">{ t.s(msg::MEMBERS_NOT) }</td> },
    };
    html! {
        <div class="sec">
            <table class="tbl">
                <thead>
                    <tr>
                        <th>{ t.s(msg::MEMBERS_MEMBER) }</th>
                        <th class="r">{ t.s(msg::MEMBERS_WAL) }</th>
                        <th class="r">{ t.s(msg::MEMBERS_APPLIED) }</th>
                    </tr>
                </thead>
                <tbody>
                    for m in &cluster.members {
                        <tr>
                            <td lang="en"><b>{ &m.name }</b></td>
                            { time(passed(path, &m.name, &[Stage::Append])) }
                            { time(passed(path, &m.name, &[Stage::Apply, Stage::Mvcc])) }
                        </tr>
                    }
                </tbody>
            </table>
        </div>
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use protocol::query::Request;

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
            request: Request { start: 100, ..Request::default() },
            spans: vec![span(Stage::Append, "m1", Some(350), true), span(Stage::Append, "m2", None, false)],
            ..Path::default()
        };
        assert_eq!(passed(&path, "m1", &[Stage::Append]), Some(250));
        assert_eq!(passed(&path, "m2", &[Stage::Append]), None);
        assert_eq!(passed(&path, "m1", &[Stage::Apply, Stage::Mvcc]), None);
    }
}
