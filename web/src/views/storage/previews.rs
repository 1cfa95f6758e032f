//! The file as compaction and defragmentation would leave it, with the buttons that run them.

use protocol::lesson::Part;
use protocol::query::storage::{Database, Layout};
use yew::prelude::*;

use super::etcdctl;
use super::page_map::draw;
use crate::actions::command;
use crate::state::views::storage::page_map::Grid;
use crate::state::views::storage::page_scale::{Extent, ScaledMap};
use crate::ui::Ui;
use i18n::{T, msg, num, say, size};

/// The size of a miniature page map, in px.
const MINIATURE: (usize, usize) = (160, 56);
const MINIATURE_CELLS: usize = 560;

/// Renders the previews of compaction and defragmentation.
pub fn panels(ui: &Ui, database: &Database, paused: bool) -> Html {
    let (t, owner) = (ui.t, database.owner.as_ref().filter(|_| !ui.in_challenge()));
    let button = |name: &'static str, title, arguments: &str, enabled: bool| {
        owner.map(|owner| etcdctl(owner, arguments)).map(|command| {
            html! {
                <button
                    class="button small"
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
    let largest = file.map.pages.max(database.after_compaction.map.pages);
    let revision = num(database.revision.unsigned_abs());
    let defragment = match owner {
        Some(owner) => say!(t, msg::STORAGE_DEFRAGMENT_MEMBER, name = owner.name),
        None => t.s(msg::STORAGE_DEFRAGMENT_FILE).into(),
    };
    // The two previews differ noticeably only while there are old revisions to drop.
    let defragmented = database.after_defragmentation.size;
    let defragment_note = match defragmented > database.after_both.size + database.after_both.size / 20 {
        true => say!(t, msg::STORAGE_DEFRAGMENT_ALONE, size = size(defragmented)),
        false => t.s(msg::STORAGE_DEFRAGMENT_EFFECT).into(),
    };
    let compact_command = format!("compaction {} --physical", database.revision);
    let effect_key = if database.after_compaction.size > file.size {
        msg::STORAGE_COMPACT_GROWS
    } else {
        msg::STORAGE_COMPACT_EFFECT
    };
    html! {
        <div class="previews">
            <section data-cell="after-compaction">
                <div class="section-head">
                    <h4>{ say!(t, msg::STORAGE_COMPACT_TITLE, revision) }</h4>
                    { button("compact", t.s(msg::STORAGE_COMPACT), &compact_command, compactable) }
                </div>
                { outcome(t, file, &database.after_compaction, largest) }
                <p class="ink2">{ t.s(effect_key) }</p>
            </section>
            <section data-cell="after-both">
                <div class="section-head">
                    <h4>{ defragment }</h4>
                    { button("defragment", t.s(msg::STORAGE_DEFRAGMENT), "defrag", true) }
                </div>
                { outcome(t, &database.after_compaction, &database.after_both, largest) }
                <p class="ink2">{ defragment_note }</p>
            </section>
        </div>
    }
}

/// Renders the pages and sizes after an operation. The miniature has the scale of a file of `largest` pages.
fn outcome(t: T, before: &Layout, after: &Layout, largest: u64) -> Html {
    let map = ScaledMap::new(&after.map, Extent { earlier: before.map.pages, largest }, MINIATURE_CELLS);
    let grid = Grid::fit(map.capacity, MINIATURE, 8);
    let change = |title: &'static str, from: u64, to: u64| {
        html! {
            <div>
                <dt>{ title }</dt>
                <dd data-bytes={to.to_string()}>
                    if from == to {
                        { say!(t, msg::STORAGE_UNCHANGED, size = size(to)) }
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
                { draw(grid, &map) }
            </svg>
            <dl class="facts" data-part={Part::Previews.name()}>
                { change(t.s(msg::STORAGE_IN_USE), before.size_in_use, after.size_in_use) }
                { change(t.s(msg::STORAGE_SIZE), before.size, after.size) }
            </dl>
        </div>
    }
}
