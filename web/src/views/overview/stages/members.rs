//! The replication of the followed request's log entry: when each member appended it to its WAL and applied it.

use protocol::query::{Cluster, Path};
use trace::Stage;
use yew::prelude::*;

use crate::state::views::overview::stages::members::passed;
use i18n::{T, duration, msg};

/// Renders one row per member.
pub fn members(t: T, path: &Path, cluster: &Cluster) -> Html {
    let time = |at: Option<u64>| match at {
        Some(ns) => html! { <td class="numeric">{ "+" }{ duration(ns) }</td> },
        None => html! { <td class="numeric dim-text">{ t.s(msg::MEMBERS_NOT) }</td> },
    };
    html! {
        <div class="half-width">
            <table class="table">
                <thead>
                    <tr>
                        <th>{ t.s(msg::MEMBERS_MEMBER) }</th>
                        <th class="numeric">{ t.s(msg::MEMBERS_WAL) }</th>
                        <th class="numeric">{ t.s(msg::MEMBERS_APPLIED) }</th>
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
