//! The file as compaction and defragmentation would leave it, with the buttons that run them.

use protocol::query::storage::{Database, Layout, PageUse};
use yew::prelude::*;

use super::etcdctl;
use super::page_map::Grid;
use crate::actions::command;
use crate::ui::Ui;
use i18n::{T, num, size};

/// The size of a miniature page map, in px.
const MINIATURE: (usize, usize) = (160, 56);

/// Renders the previews of compaction and defragmentation.
pub fn panels(ui: &Ui, database: &Database, paused: bool) -> Html {
    let (t, owner) = (ui.t, database.owner.as_ref());
    let button = |name: &'static str, title, arguments: &str, enabled: bool| {
        owner.map(|owner| etcdctl(owner, arguments)).map(|command| {
            html! {
                <button
                    class="btn sm"
                    data-do={name}
                    disabled={!enabled}
                    title={command.clone()}
                    onclick={move |_| command::run(&command, paused)}
                >
                    { title }
                </button>
            }
        })
    };
    let (file, compactable) = (&database.file, database.compacted < database.revision);
    let revision = [("revision", num(database.revision.unsigned_abs()))];
    let defragment = match owner {
        Some(owner) => t.f("storage.defragment.member", &[("name", owner.name.clone())]),
        None => t.s("storage.defragment.file").into(),
    };
    // The two previews differ noticeably only while there are old revisions to drop.
    let defragmented = database.after_defragmentation.size;
    let defragment_note = match defragmented > database.after_both.size + database.after_both.size / 20 {
        true => t.f("storage.defragment.alone", &[("size", size(defragmented))]),
        false => t.s("storage.defragment.effect").into(),
    };
    let compact_command = format!("compaction {} --physical", database.revision);
    let effect_key = if database.after_compaction.size > file.size {
        "storage.compact.grows"
    } else {
        "storage.compact.effect"
    };
    html! {
        <div class="previews">
            <section data-cell="after-compaction">
                <div class="section-head">
                    <h4>{ t.f("storage.compact.title", &revision) }</h4>
                    { button("compact", t.s("storage.compact"), &compact_command, compactable) }
                </div>
                { outcome(t, file, &database.after_compaction) }
                <p class="ink2">{ t.s(effect_key) }</p>
            </section>
            <section data-cell="after-both">
                <div class="section-head">
                    <h4>{ defragment }</h4>
                    { button("defragment", t.s("storage.defragment"), "defrag", true) }
                </div>
                { outcome(t, &database.after_compaction, &database.after_both) }
                <p class="ink2">{ defragment_note }</p>
            </section>
        </div>
    }
}

/// Renders the pages and sizes after an operation. The miniature has the scale of the file before it.
fn outcome(t: T, before: &Layout, after: &Layout) -> Html {
    let pages = before.map.pages.max(after.map.pages);
    let pages_per_cell = pages.div_ceil(560).max(1);
    let grid = Grid::fit(pages.div_ceil(pages_per_cell) as usize, MINIATURE, 8);
    let sample = |page: u64| after.map.cells.get((page / after.map.pages_per_cell.max(1)) as usize).copied();
    let cells: Vec<PageUse> =
        (0..after.map.pages).step_by(pages_per_cell as usize).filter_map(sample).collect();
    let change = |title: &'static str, from: u64, to: u64| {
        html! {
            <div>
                <dt>{ title }</dt>
                <dd data-bytes={to.to_string()}>
                    if from == to {
                        { t.f("storage.unchanged", &[("size", size(to))]) }
                    } else {
                        { size(from) }
                        { " → " }
                        <b>{ size(to) }</b>
                    }
                </dd>
            </div>
        }
    };
    html! {
        <div class="outcome">
            <svg
                class="page-cells miniature"
                width={MINIATURE.0.to_string()}
                height={MINIATURE.1.to_string()}
                aria-hidden="true"
            >
                if after.size < before.size {
                    <rect
                        class="released"
                        x="0.5"
                        y="0.5"
                        width={(grid.columns * grid.pitch - 1).to_string()}
                        height={(grid.rows * grid.pitch - 1).to_string()}
                    />
                }
                { grid.draw(&cells) }
            </svg>
            <dl class="facts">
                { change(t.s("storage.in-use"), before.size_in_use, after.size_in_use) }
                { change(t.s("storage.size"), before.size, after.size) }
            </dl>
        </div>
    }
}
