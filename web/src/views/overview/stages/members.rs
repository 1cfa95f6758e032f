//! The replication of the followed request's log entry: when each member appended it to its WAL and applied it.

use protocol::query::{Cluster, Path, StageSpan};
use trace::Stage;
use yew::prelude::*;

use crate::components::processes::role_key;
use i18n::{T, duration};

/// Returns when a member last completed one of `stages`, in ns since the request began.
fn passed(path: &Path, member: &str, stages: &[Stage]) -> Option<u64> {
    let mine = |s: &&StageSpan| s.process == member && s.passed && stages.contains(&s.stage);
    path.spans.iter().rev().find(mine).map(|s| s.end.unwrap_or(s.start).saturating_sub(path.request.start))
}

/// Returns the log entry's index, once it has been assigned.
fn index(path: &Path) -> Option<u64> {
    path.spans.iter().find_map(i18n::explain::entry_index)
}

/// Renders one row per member.
pub fn members(t: T, path: &Path, cluster: &Cluster) -> Html {
    let index = index(path);
    // A no-op transaction is traced on only one member, so the others are judged by their reported indexes.
    let time = |at: Option<u64>, reached: u64| match at {
        Some(ns) => html! { <td class="r">{ "+" }{ duration(ns) }</td> },
        None if index.is_some_and(|index| index <= reached) => {
            html! { <td class="r">{ t.s("members.yes") }</td> }
        }
        None => html! { <td class="r dimtext">{ t.s("members.not") }</td> },
    };
    html! {
        <div class="sec">
            <table class="tbl">
                <thead>
                    <tr>
                        <th>{ t.s("members.member") }</th>
                        <th>{ t.s("start.state") }</th>
                        <th class="r">{ t.s("members.wal") }</th>
                        <th class="r">{ t.s("members.applied") }</th>
                    </tr>
                </thead>
                <tbody>
                    for m in &cluster.members {
                        <tr>
                            <td lang="en"><b>{ &m.name }</b></td>
                            <td>{ t.s(role_key(m.role)) }</td>
                            { time(passed(path, &m.name, &[Stage::Append]), m.last_index) }
                            { time(passed(path, &m.name, &[Stage::Apply, Stage::Mvcc]), m.applied) }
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
