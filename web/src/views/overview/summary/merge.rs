//! Apply's decision for each field: the three-way comparison, and the owners. The fields are linked to the editor.

use i18n::{Msg, T, msg, num, say, vars};
use protocol::explanation::merge::{
    FieldName, Merge, MergeAction, MergeRow, Owner, OwnerResult, OwnerRow, Ownership,
};
use yew::prelude::*;

use super::parts::head;
use crate::state::highlight::{Highlight, HighlightAction};
use crate::ui::Ui;

/// Renders the three versions of each field, and what the patch does with it.
pub fn three_way(ui: &Ui, highlight: &Highlight, merge: &Merge) -> Html {
    let t = ui.t;
    let row = |row: &&MergeRow| {
        let (action, reason) = i18n::merge::action(merge, row);
        let tone = match row.action {
            MergeAction::Deletes | MergeAction::Clears | MergeAction::Drops => Some("removes"),
            MergeAction::Sets | MergeAction::Restores | MergeAction::Reorders => Some("sets"),
            MergeAction::Leaves | MergeAction::Equal => None,
        };
        html! {
            <tr>
                { name(ui, highlight, &row.field) }
                { value(t, msg::MERGE_LAST, row.last_applied.as_deref()) }
                { value(t, msg::MERGE_FILE, row.file.as_deref()) }
                { value(t, msg::MERGE_LIVE, row.live.as_deref()) }
                <td class="decision">
                    <span class={tone}>{ t.s(action) }</span>
                    if let Some(reason) = reason { <span class="label">{ " · " }{ t.s(reason) }</span> }
                </td>
            </tr>
        }
    };
    let columns = [msg::MERGE_FIELD, msg::MERGE_LAST, msg::MERGE_FILE, msg::MERGE_LIVE, msg::MERGE_PATCH];
    let draw = |rows: &[&MergeRow]| table(t, &columns, rows.iter().map(row).collect());
    let (shown, folded) = merge.rows.split_at(merge.prominent);
    let of = |action| folded.iter().filter(|row| row.action == action).collect::<Vec<_>>();
    let (others, equal) = (of(MergeAction::Leaves), of(MergeAction::Equal));
    html! {
        <div data-cell="merge">
            { draw(&shown.iter().collect::<Vec<_>>()) }
            { fold(t, msg::MERGE_FOLD_OTHERS, others.len(), draw(&others)) }
            { fold(t, msg::MERGE_FOLD_EQUAL, equal.len(), draw(&equal)) }
            { omitted(t, merge.omitted) }
        </div>
    }
}

/// Renders each field with its owners. `is_applied` is false if one of them conflicts.
pub fn owners(ui: &Ui, highlight: &Highlight, ownership: &Ownership, is_applied: bool) -> Html {
    let t = ui.t;
    let owner = |owner: &Owner| i18n::merge::owner(t, owner, &ownership.manager);
    let row = |row: &&OwnerRow| {
        let owners: Vec<_> = row.owners.iter().map(owner).collect();
        let tone = match row.result {
            OwnerResult::Conflict => Some("bad"),
            OwnerResult::Removes if is_applied => Some("removes"),
            OwnerResult::Takes | OwnerResult::Sets if is_applied => Some("sets"),
            _ => None,
        };
        html! {
            <tr>
                { name(ui, highlight, &row.field) }
                { value(t, msg::MERGE_FILE, row.file.as_deref()) }
                { value(t, msg::OWNER_STORED, row.stored.as_deref()) }
                <td data-label={t.s(msg::OWNER_OWNER)}>
                    if owners.is_empty() {
                        <span class="label">{ t.s(msg::OWNER_NOBODY) }</span>
                    } else {
                        { t.list(&owners) }
                    }
                </td>
                <td class="decision">
                    <span class={tone}>{ t.s(i18n::merge::result(row.result, is_applied)) }</span>
                </td>
            </tr>
        }
    };
    let columns =
        [msg::MERGE_FIELD, msg::MERGE_FILE, msg::OWNER_STORED, msg::OWNER_OWNER, msg::UPDATE_RESULT];
    let draw = |rows: &[&OwnerRow]| table(t, &columns, rows.iter().map(row).collect());
    let (equal, changed): (Vec<_>, Vec<_>) =
        ownership.rows.iter().partition(|row| row.result == OwnerResult::Equal);
    html! {
        <div data-cell="owners">
            { draw(&changed) }
            { fold(t, msg::MERGE_FOLD_EQUAL, equal.len(), draw(&equal)) }
            { omitted(t, ownership.omitted) }
        </div>
    }
}

fn table(t: T, columns: &[Msg], rows: Vec<Html>) -> Html {
    html! {
        if !rows.is_empty() {
            <table class="summary-table field-table">{ head(t, columns) }<tbody>{ for rows }</tbody></table>
        }
    }
}

fn fold(t: T, title: Msg<vars::N>, count: usize, content: Html) -> Html {
    html! {
        if count > 0 {
            <details class="fold">
                <summary>{ say!(t, title, n = num(count as u64)) }</summary>
                { content }
            </details>
        }
    }
}

fn omitted(t: T, count: usize) -> Html {
    html! { if count > 0 { <p class="label">{ say!(t, msg::MERGE_OMITTED, n = num(count as u64)) }</p> } }
}

/// Renders a field's path. If the manifest has the field, it is a button that highlights it there.
fn name(ui: &Ui, highlight: &Highlight, field: &FieldName) -> Html {
    let parts = field.keyed.split_inclusive('.').map(|part| html! { <>{ part }<wbr /></> });
    let text = html! { <code lang="en">{ for parts }</code> };
    let Some(path) = field.in_file.as_deref().map(std::rc::Rc::<str>::from) else {
        return html! { <th scope="row">{ text }</th> };
    };
    let act = |action: fn(std::rc::Rc<str>) -> HighlightAction| {
        let (link, path) = (ui.dispatcher.clone(), path.clone());
        move |_: MouseEvent| link.dispatch(action(path.clone()))
    };
    html! {
        <th scope="row">
            <button
                class={highlight.is(&path).then_some("linked")}
                data-f={path.to_string()}
                onmouseenter={act(|path| HighlightAction::Hover(Some(path)))}
                onmouseleave={act(|_| HighlightAction::Hover(None))}
                onclick={act(HighlightAction::Toggle)}
            >
                { text }
            </button>
        </th>
    }
}

/// Renders a value. On a phone, `column` is shown above it.
fn value(t: T, column: Msg, value: Option<&str>) -> Html {
    html! {
        <td data-label={t.s(column)}>
            if let Some(value) = value {
                <code lang="en" title={value.to_owned()}>{ value.to_owned() }</code>
            } else {
                <span class="label">{ t.s(msg::MERGE_ABSENT) }</span>
            }
        </td>
    }
}
