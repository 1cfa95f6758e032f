//! The members' logs, aligned by index and labelled by term. The column of the user's write stays in view.

use protocol::lesson::Part;
use protocol::query::network::Network;
use protocol::query::raft::{Replica, Replication};
use protocol::query::{Entry, EntryState, Member};
use yew::prelude::*;

use super::term_color;
use crate::state::view::ViewAction;
use crate::state::views::raft::RaftAction;
use crate::state::views::raft::logs::{Column, columns, label};
use crate::ui::Ui;
use i18n::{T, msg, num, say};

fn entry_class(state: EntryState) -> &'static str {
    match state {
        EntryState::Committed => "log-entry",
        EntryState::CommitPending => "log-entry commit-pending",
        EntryState::Uncommitted => "log-entry uncommitted",
    }
}

fn cell(
    t: T,
    replication: &Replication,
    m: &Member,
    replica: &Replica,
    column: Column,
    class: Classes,
) -> Html {
    let (first, last) = column;
    let overlapping: Vec<_> = replica.terms.iter().filter(|r| r.first <= last && r.last >= first).collect();
    let Some((oldest, newest)) = overlapping.first().zip(overlapping.last()) else {
        let compacted = replica.terms.first().is_some_and(|range| range.first > last);
        return html! {
            <td {class}>
                <span class="label">
                    { if compacted { t.s(msg::RAFT_LOG_COMPACTED) } else { t.s(msg::CLUSTER_ABSENT) } }
                </span>
            </td>
        };
    };
    let (from, to) = (oldest.first.max(first), newest.last.min(last));
    let write = replication.write.as_ref().map(|write| &write.entry);
    let is_this = |entry: &&Entry| first == last && (entry.index, entry.term) == (first, newest.term);
    let user_entry = write.filter(is_this);
    let entry = user_entry.or_else(|| m.log.iter().chain(&replica.entry_at_write).find(is_this));
    let text = match entry {
        Some(Entry { value: Some(value), .. }) => value.clone(),
        _ if user_entry.is_some() => t.s(msg::RAFT_LOG_YOURS).to_string(),
        Some(entry) if entry.size == 0 => t.s(msg::RAFT_LOG_NO_OP).to_string(),
        Some(entry) => label(entry).to_string(),
        None => say!(t, msg::RAFT_LOG_ENTRIES, n = num(to - from + 1)),
    };
    let terms = if oldest.term == newest.term {
        num(newest.term)
    } else {
        format!("{}–{}", oldest.term, newest.term)
    };
    let state = EntryState::of(replication, m, to, newest.term);
    html! {
        <td {class}>
            <div
                class={entry_class(state)}
                style={(oldest.term == newest.term).then(|| term_color(newest.term))}
                title={entry.map(|entry| entry.summary.clone())}
            >
                <b>{ say!(t, msg::RAFT_TERM, n = terms) }</b>
                <span class="cut">{ text }</span>
                if state != EntryState::Committed {
                    <span class="visually-hidden">{ t.s(i18n::raft::entry_state(state)) }</span>
                }
            </div>
        </td>
    }
}

/// Renders the logs in at most `limit` columns, with the rows grouped by partition. Clicking a row selects its
/// member, like its button in the topology.
pub fn logs(ui: &Ui, network: Network, replication: &Replication, limit: usize) -> Html {
    let t = ui.t;
    let pinned = replication.write.as_ref().map(|write| write.entry.index).filter(|index| *index > 0);
    let columns = columns(&network.cluster.members, pinned, limit);
    // Entries have the colour of their term, so the legend takes that of the newest.
    let newest_term = replication.members.iter().filter_map(|replica| Some(replica.terms.last()?.term)).max();
    let is_pinned = |column: &Column| Some(column.0) == pinned;
    let class = |column: &Column| classes!(is_pinned(column).then_some("pinned"));
    let heading = |column: &Column| {
        let range =
            if column.0 == column.1 { column.0.to_string() } else { format!("{}–{}", column.0, column.1) };
        html! {
            <th scope="col" class={class(column)}>
                if is_pinned(column) { <span class="pin">{ t.s(msg::RAFT_LOG_PINNED) }</span> }
                { range }
            </th>
        }
    };
    let row = |m: &&Member| {
        let replica = replication.members.iter().find(|replica| replica.name == m.name)?;
        let cells = columns.iter().map(|column| cell(t, replication, m, replica, *column, class(column)));
        let (view, name) = (ui.view.clone(), m.name.clone());
        let onclick = move |_| view.dispatch(ViewAction::Raft(RaftAction::Member(name.clone())));
        Some(html! {
            <tr data-log={m.name.clone()} {onclick}>
                <th scope="row" lang="en">{ &m.name }</th>
                { for cells }
            </tr>
        })
    };
    html! {
        <section class="raft-logs">
            <h3 data-part={Part::Logs.name()}>{ t.s(msg::RAFT_LOGS) }</h3>
            <table data-part={Part::Logs.name()} aria-label={t.s(msg::RAFT_LOGS)}>
                <thead>
                    <tr>
                        <th scope="col" class="label">{ t.s(msg::RAFT_LOG_INDEX) }</th>
                        { for columns.iter().map(heading) }
                    </tr>
                </thead>
                for group in network.groups().iter() { <tbody>{ for group.iter().filter_map(row) }</tbody> }
            </table>
            for write in &replication.overwritten {
                <p class="overwritten" data-part={Part::Logs.name()}>
                    <s lang="en">{ label(&write.entry) }{ " " }{ write.entry.value.clone() }</s>
                    { " " }
                    { say!(t, msg::RAFT_LOG_OVERWRITTEN, index = write.entry.index, term = write.entry.term,
                        leader = write.leader.as_deref().unwrap_or_default()) }
                </p>
            }
            <p class="raft-legend label" aria-hidden="true" style={newest_term.map(term_color)}>
                for state in [EntryState::Committed, EntryState::Uncommitted, EntryState::CommitPending] {
                    <span><i class={entry_class(state)} />{ t.s(i18n::raft::entry_state(state)) }</span>
                }
                <span>{ t.s(msg::RAFT_LOG_COLOR) }</span>
            </p>
        </section>
    }
}
