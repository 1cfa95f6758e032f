//! The size of the file by what it holds: now, and as compaction and defragmentation would leave it.

use i18n::{Msg, T, msg, num, percent, say, size, vars};
use protocol::lesson::Part;
use protocol::query::storage::{Database, Layout};
use yew::prelude::*;

use super::etcdctl;
use crate::state::frame::parts::Tool;
use crate::state::page::CommandIntent;
use crate::ui::Ui;

/// Renders the sizes that etcd reports, and a member's quota or a snapshot's number of keys.
pub fn caption(t: T, database: &Database) -> Html {
    let file = &database.file;
    let bytes = |cell: &'static str, name, bytes: u64| {
        html! {
            <span>
                { t.s(name) }
                { " " }
                <b data-cell={cell} data-bytes={bytes.to_string()}>{ size(bytes) }</b>
            </span>
        }
    };
    html! {
        <p class="file-sizes" data-part={Part::Sizes.name()}>
            { bytes("in-use", msg::STORAGE_IN_USE, file.size_in_use) }
            { bytes("size", msg::STORAGE_SIZE, file.size) }
            if let Some(owner) = &database.owner {
                { owner.quota.map(|quota| bytes("quota", msg::STORAGE_QUOTA, quota)) }
            } else {
                <span>
                    { t.s(msg::STORAGE_REVISION) }
                    { " " }
                    <b>{ num(database.revision.unsigned_abs()) }</b>
                </span>
                <span>{ t.s(msg::STORAGE_KEYS) }{ " " }<b data-cell="keys">{ num(database.keys) }</b></span>
            }
        </p>
    }
}

/// Renders one segment of a bar.
pub fn segment(class: &'static str, part: u64, whole: u64) -> Html {
    html! {
        if part > 0 {
            <i {class} style={format!("width:{:.2}%", 100.0 * part as f64 / whole.max(part) as f64)} />
        }
    }
}

/// Divides a file that has `old` bytes of old revisions. Each part has its CSS class and its label.
fn parts(database: &Database, file: &Layout, old: u64) -> [(&'static str, Msg<vars::Size>, u64); 4] {
    let current = database.total.current_bytes;
    [
        ("current", msg::STORAGE_PART_CURRENT, current),
        ("old", msg::STORAGE_PART_OLD, old),
        ("overhead", msg::STORAGE_PART_OVERHEAD, file.size_in_use.saturating_sub(current + old)),
        ("free", msg::STORAGE_PART_FREE, file.free()),
    ]
}

/// Renders the parts of a file as a bar, whose full width is `largest` bytes.
fn bar(database: &Database, file: &Layout, old: u64, largest: u64) -> Html {
    html! {
        <div class="space-bar" aria-hidden="true">
            { for parts(database, file, old).map(|(class, _, bytes)| segment(class, bytes, largest)) }
        </div>
    }
}

fn legend(t: T, database: &Database) -> Html {
    let parts = parts(database, &database.file, database.total.old_bytes);
    html! {
        <ul class="space-legend label">
            for (class, text, bytes) in parts.into_iter().filter(|(.., bytes)| *bytes > 0) {
                <li title={(class == "overhead").then(|| t.s(msg::STORAGE_OVERHEAD))}>
                    <i {class} />
                    { say!(t, text, size = size(bytes)) }
                </li>
            }
        </ul>
    }
}

/// Returns the heading and the body of the detail about the whole file.
pub fn file(t: T, database: &Database) -> (Html, Html) {
    let file = &database.file;
    let quota = database.owner.as_ref().map(|owner| match owner.quota {
        Some(quota) => say!(t, msg::STORAGE_QUOTA_SHARE, percent = percent(file.size, quota)),
        None => t.s(msg::STORAGE_QUOTA_NONE).into(),
    });
    let body = html! {
        <>
            { bar(database, file, database.total.old_bytes, file.size) }
            { legend(t, database) }
            <p>{ quota }</p>
            <p class="ink2">{ t.s(msg::STORAGE_PAGE_SELECT) }</p>
        </>
    };
    let path =
        database.owner.as_ref().map(|_| html! { <code class="label" lang="en">{ "member/snap/db" }</code> });
    (html! { <>{ t.s(msg::STORAGE_TITLE) }{ " " }{ path }</> }, body)
}

/// Returns the heading and the body of the detail that previews compaction and defragmentation, and runs them.
pub fn previews(ui: &Ui, database: &Database) -> (Html, Html) {
    let Database { file, after_compaction, after_both, revision, .. } = database;
    let (t, largest) = (ui.t, file.size.max(after_compaction.size));
    let owner = database.owner.as_ref().filter(|_| ui.parts.offers(Tool::Operations) && !ui.in_challenge());
    let button = |name: &'static str, label, arguments: &str, disabled: bool| {
        let title = etcdctl(owner?, arguments);
        let onclick = ui.on(CommandIntent::Run(title.clone()));
        Some(html! {
            <button class="button small" data-do={name} {disabled} {title} {onclick}>{ t.s(label) }</button>
        })
    };
    let row = |name: Msg, file: &Layout, old, note: Html, button: Option<Html>| {
        html! {
            <tbody>
                <tr>
                    <th scope="row">{ t.s(name) }</th>
                    <td>{ bar(database, file, old, largest) }</td>
                    <td class="numeric">{ size(file.size_in_use) }</td>
                    <td class="numeric"><b>{ size(file.size) }</b></td>
                    if owner.is_some() { <td rowspan="2">{ button }</td> }
                </tr>
                <tr class="label"><td /><td colspan="3">{ note }</td></tr>
            </tbody>
        }
    };
    let compact = format!("compaction {revision} --physical");
    let compact = button("compact", msg::STORAGE_COMPACT, &compact, database.compacted >= *revision);
    let compaction = t.s(if after_compaction.size > file.size {
        msg::STORAGE_COMPACT_GROWS
    } else {
        msg::STORAGE_COMPACT_EFFECT
    });
    let defragment = button("defragment", msg::STORAGE_DEFRAGMENT, "defrag", false);
    // The order makes a noticeable difference only while there are old revisions to drop.
    let defragmentation = match database.after_defragmentation.size {
        alone if alone > after_both.size + after_both.size / 20 => {
            say!(t, msg::STORAGE_DEFRAGMENT_ALONE, size = size(alone))
        }
        _ => t.s(msg::STORAGE_DEFRAGMENT_EFFECT).into(),
    };
    let body = html! {
        <table class="size-previews" data-part={Part::Previews.name()}>
            <thead>
                <tr class="label">
                    <td />
                    <td />
                    <th class="numeric">{ t.s(msg::STORAGE_IN_USE) }</th>
                    <th class="numeric">{ t.s(msg::STORAGE_SIZE) }</th>
                </tr>
            </thead>
            { row(msg::STORAGE_NOW, file, database.total.old_bytes, legend(t, database), None) }
            { row(msg::STORAGE_COMPACTED, after_compaction, 0, compaction.into(), compact) }
            { row(msg::STORAGE_DEFRAGMENTED, after_both, 0, defragmentation.into(), defragment) }
        </table>
    };
    (t.s(msg::STORAGE_PREVIEWS).into(), body)
}
