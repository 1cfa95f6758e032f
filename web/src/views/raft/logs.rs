//! The members' logs, aligned by index. The user's write has a column of its own.

use i18n::{T, msg, num, say};
use predict::entry_state::EntryState;
use protocol::lesson::Part;
use protocol::query::Member;
use yew::prelude::*;

use super::Props;
use crate::state::views::raft::Selected;
use crate::state::views::raft::layout::{Layout, Shape};
use crate::state::views::raft::logs::{Cell, Column, Entries, cell, columns, label, written_value};

/// From this width, in px, a column says that its entries are background activity.
const WIDE: f64 = 112.0;

/// The columns that all rows share.
pub struct Logs<'a> {
    props: &'a Props,
    columns: Vec<Column>,
    is_wide: bool,
    is_one_line: bool,
}

impl<'a> Logs<'a> {
    pub fn new(props: &'a Props, layout: &Layout) -> Logs<'a> {
        let columns = columns(props.network(), &props.replication, layout.columns());
        let (width, is_one_line) = (layout.log / columns.len() as f64, layout.shape == Shape::Line);
        Logs { props, columns, is_wide: width >= if is_one_line { 1.5 * WIDE } else { WIDE }, is_one_line }
    }

    /// Returns the style that gives the columns their widths.
    pub fn style(&self) -> String {
        let share = |column: &Column| match self.props.write_index() {
            _ if self.is_background(*column) => "minmax(0,10fr) ",
            _ if self.is_one_line && column.0 == column.1 => "minmax(0,12fr) ",
            Some(index) if index == column.0 => "minmax(0,9fr) ",
            _ => "minmax(0,7.5fr) ",
        };
        format!("--columns:{}", self.columns.iter().map(share).collect::<String>())
    }

    fn is_background(&self, (first, _): Column) -> bool {
        let write = self.props.replication.write.as_ref();
        self.is_wide && write.is_some_and(|write| write.is_last && (1..first).contains(&write.entry.index))
    }

    fn heading(&self, (first, last): Column) -> String {
        let t = self.props.ui.t;
        let write = self.props.replication.write.as_ref();
        if write.is_some_and(|write| write.entry.index == first && !write.holders.is_empty()) {
            say!(t, msg::RAFT_LOG_YOUR_WRITE, n = num(first))
        } else if first == 1 {
            t.s(msg::RAFT_LOG_HEADING).into()
        } else if first == last {
            num(first)
        } else {
            format!("{}–{}", num(first), num(last))
        }
    }

    pub fn headings(&self) -> Html {
        html! {
            <div class="raft-log" data-part={Part::Logs.name()} aria-hidden="true">
                for column in &self.columns { <span><span>{ self.heading(*column) }</span></span> }
            </div>
        }
    }

    /// Renders a member's log.
    pub fn of(&self, m: &Member) -> Html {
        html! {
            <div class="raft-log" data-part={Part::Logs.name()}>
                { for self.columns.iter().map(|column| self.cell(m, *column)) }
            </div>
        }
    }

    fn cell(&self, m: &Member, column: Column) -> Html {
        let (props, t) = (self.props, self.props.ui.t);
        let heading = html! { <span class="visually-hidden">{ self.heading(column) }{ ": " }</span> };
        let note = |class, text: &str| {
            html! { <div class={classes!("log-entry", class)}>{ heading.clone() }<span>{ text }</span></div> }
        };
        let entries = match cell(props.network(), &props.replication, m, column) {
            Cell::Missing => return note("missing", t.s(msg::RAFT_LOG_MISSING)),
            Cell::Foreign => return note("missing", t.s(msg::RAFT_LOG_FOREIGN)),
            Cell::Snapshot(last) if last < column.1 => {
                return note("snapshot", &say!(t, msg::RAFT_LOG_UP_TO, n = num(last)));
            }
            Cell::Snapshot(_) => return note("snapshot", t.s(msg::RAFT_LOG_SNAPSHOT)),
            Cell::Entries(entries) => entries,
        };
        let class = classes!(
            "log-entry",
            entries.is_write.then_some("yours"),
            entries.conflicts.then_some("conflict"),
            (entries.state == EntryState::Uncommitted).then_some("uncommitted"),
            (entries.range.0 > column.0).then_some("snapshot"),
        );
        let state = t.s(if entries.conflicts {
            msg::RAFT_LOG_CONFLICTS
        } else {
            i18n::raft::entry_state(entries.state)
        });
        let title = entries.entry.map_or(state.into(), |entry| format!("{} · {state}", entry.summary));
        let content = html! {
            <>
                { heading.clone() }
                <span class="log-text">
                    if let Some(write) = entries.replaced { <s lang="en">{ label(&write.entry) }</s>{ " " } }
                    { self.text(&entries, column) }
                </span>
                { " " }
                <span class="log-term">{ terms(t, &entries) }</span>
                <span class="visually-hidden">{ " " }{ state }</span>
            </>
        };
        html! {
            if entries.is_write {
                <button {class} {title} onclick={props.select(Selected::Write)}>{ content }</button>
            } else {
                <div {class} {title}>{ content }</div>
            }
        }
    }

    /// Says what the entries are, or how much of the column they fill.
    fn text(&self, entries: &Entries, column: Column) -> String {
        let (t, (first, last)) = (self.props.ui.t, entries.range);
        let (n, request) = (num(last - first + 1), self.props.request.as_ref().filter(|_| entries.is_write));
        let is_background = self.is_background(column);
        let ends_early = last < column.1 && self.props.cluster.separate_clusters().is_empty();
        let heading_has_range = self.is_one_line && !self.is_wide;
        if let Some(value) = request.and_then(|path| written_value(&path.explanation)) {
            value
        } else if entries.entry.is_some_and(|entry| entry.size == 0) {
            t.s(msg::RAFT_LOG_NO_OP).into()
        } else if let Some(entry) = entries.entry.filter(|entry| !entry.is_lease && !is_background) {
            label(entry).into()
        } else if ends_early {
            say!(t, msg::RAFT_LOG_UP_TO, n = num(last))
        } else if first > column.0 {
            say!(t, msg::RAFT_LOG_AFTER_SNAPSHOT, n)
        } else if is_background {
            t.s(msg::RAFT_LOG_BACKGROUND).into()
        } else if heading_has_range {
            String::new()
        } else {
            say!(t, msg::RAFT_LOG_ENTRIES, n)
        }
    }
}

/// Gives the terms of entries, and marks how far they are committed.
fn terms(t: T, entries: &Entries) -> String {
    let (first, last) = entries.terms;
    let terms = if first == last {
        say!(t, msg::RAFT_TERM, n = last)
    } else {
        say!(t, msg::RAFT_LOG_TERMS, first, last)
    };
    match (entries.state, entries.committed_to) {
        (EntryState::Committed, _) => format!("{terms} ✓"),
        (EntryState::CommitPending, _) => format!("{terms} (✓)"),
        (EntryState::Uncommitted, Some(index)) => say!(t, msg::RAFT_LOG_COMMITTED_TO, n = num(index)),
        (EntryState::Uncommitted, None) if entries.conflicts => format!("{terms} ✕"),
        (EntryState::Uncommitted, None) => terms,
    }
}
