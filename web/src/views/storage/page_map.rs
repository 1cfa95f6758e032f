//! The pages of a file as a grid of cells, in file order.
//!
//! The grid is one slider for keyboards and screen readers. Each use of a page is drawn as one SVG path, so the number
//! of elements does not grow with the file.

use protocol::query::storage::{Database, MAX_CELLS, Page, PageMap, PageRef, PageUse};
use yew::prelude::*;

use crate::components::size::use_size;
use crate::evidence::Item;
use crate::state::ptr::Ptr;
use crate::state::views::storage::StorageAction;
use crate::state::views::storage::page_map::{Grid, moved};
use crate::state::views::storage::page_scale::{Extent, ScaledMap};
use crate::ui::Ui;
use i18n::{T, msg, num, say, terms};

/// Each use of a page: its CSS class, and the letter on its cells.
const USES: [(PageUse, &str, &str); 9] = [
    (PageUse::Meta, "meta", "M"),
    (PageUse::Freelist, "freelist", "F"),
    (PageUse::Branch, "branch", "B"),
    (PageUse::Bookkeeping, "bookkeeping", "R"),
    (PageUse::Current, "current", ""),
    (PageUse::Mixed, "mixed", ""),
    (PageUse::Old, "old", ""),
    (PageUse::Pending, "pending", ""),
    (PageUse::Free, "free", ""),
];
/// The smallest pitch at which letters are drawn, in px.
const LETTER_PITCH: usize = 14;
/// The largest pitch, in em.
const MAX_PITCH: usize = 6;

/// Draws the cells of a map, inside an outline of its earlier size. Their patterns are in [`patterns`].
fn draw(grid: Grid, map: &ScaledMap) -> Html {
    let cells = &map.cells;
    let of = |usage| (0..cells.len()).filter(move |cell| cells[*cell] == usage);
    let letters = USES.into_iter().filter(|(.., letter)| !letter.is_empty() && grid.pitch >= LETTER_PITCH);
    html! {
        <>
            if let Some(count) = map.earlier_cells { <path class="released" d={grid.boundary(count)} /> }
            { for USES.map(|(usage, class, _)| html! { <path {class} d={grid.squares(of(usage), false)} /> }) }
            <path class="current" d={grid.squares(of(PageUse::Mixed), true)} />
            { for letters.flat_map(|(usage, class, letter)| of(usage).map(move |cell| {
            let ((x, y), middle) = (grid.corner(cell), grid.pitch / 2 - 1);
            html! { <text {class} x={(x + middle).to_string()} y={(y + middle).to_string()}>{ letter }</text> }
        })) }
        </>
    }
}

/// Explains each use of a page.
pub fn page_uses(t: T) -> Html {
    html! {
        <div class="scroll pad" tabindex="0" role="group" aria-label={t.s(msg::STORAGE_MAP)}>
            <h3>{ t.s(msg::STORAGE_MAP) }</h3>
            <dl class="facts">
                for (usage, ..) in USES {
                    <div>
                        <dt>{ t.s(terms::page_use(usage)) }</dt>
                        <dd>{ t.s(terms::page_use_about(usage)) }</dd>
                    </div>
                }
            </dl>
        </div>
    }
}

/// Defines the hatching of pages with old revisions.
fn patterns() -> Html {
    html! {
        <pattern
            id="old-pages"
            width="4"
            height="4"
            patternUnits="userSpaceOnUse"
            patternTransform="rotate(45)"
        >
            <rect width="4" height="4" />
            <path d="M2 0v4" />
        </pattern>
    }
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub database: Ptr<Database>,
    pub extent: Extent,
    pub zoomed_map: Option<Ptr<PageMap>>,
    pub page: Option<Ptr<Page>>,
}

#[component(PageMapPanel)]
pub fn page_map_panel(Props { ui, database, extent, zoomed_map, page }: &Props) -> Html {
    let (t, node) = (ui.t, use_node_ref());
    let size = use_size(&node).unwrap_or_default();
    let (pages, first) = (database.file.map.pages, zoomed_map.as_ref().map_or(0, |map| map.first));
    let map = match zoomed_map {
        Some(map) => ScaledMap::new(map, Extent::default(), MAX_CELLS),
        None => ScaledMap::new(&database.file.map, *extent, MAX_CELLS),
    };
    let grid =
        Grid::fit(map.capacity, (size.width as usize, size.height as usize), size.font as usize * MAX_PITCH);
    let (step, count) = (map.pages_per_cell, map.cells.len());
    let onclick = {
        let (ui, node) = (ui.clone(), node.clone());
        move |e: MouseEvent| {
            let Some(area) = node.cast::<web_sys::Element>() else { return };
            // The ratio undoes the magnification of presenter mode.
            let bounds = area.get_bounding_client_rect();
            let pitch = grid.pitch as f64 * bounds.width() / f64::from(area.client_width());
            let column = ((f64::from(e.client_x()) - bounds.left()) / pitch) as usize;
            let cell = ((f64::from(e.client_y()) - bounds.top()) / pitch) as usize * grid.columns + column;
            let page =
                (column < grid.columns && cell < count).then(|| PageRef::Id(first + cell as u64 * step));
            ui.dispatch(StorageAction::Page(page));
        }
    };
    let onkeydown = {
        let (ui, page) = (ui.clone(), page.clone());
        move |e: KeyboardEvent| {
            if let Some(id) = moved(&e.key(), page.as_deref(), step, grid.columns as u64, pages) {
                e.prevent_default();
                e.stop_propagation();
                ui.dispatch(StorageAction::Page(Some(PageRef::Id(id))));
            }
        }
    };
    let outline = page.as_ref().and_then(|page| {
        let cell = |id: u64| (id.saturating_sub(first) / step) as usize;
        let last = page.id + u64::from(page.overflow);
        (last >= first && cell(page.id) < count)
            .then(|| grid.outline(cell(page.id), cell(last).min(count - 1)))
    });
    let caption = match zoomed_map {
        Some(map) => say!(
            t,
            msg::STORAGE_MAP_RANGE,
            from = num(first),
            to = num((first + map.pages).saturating_sub(1))
        ),
        None if step > 1 => say!(t, msg::STORAGE_MAP_GROUPED, n = num(step), size = num(database.page_size)),
        None => say!(t, msg::STORAGE_MAP_PAGES, size = num(database.page_size)),
    };
    let earlier_size = i18n::size(extent.earlier * u64::from(database.page_size));
    let zoomed = zoomed_map.is_some();
    let value = page
        .as_ref()
        .map_or_else(|| t.s(msg::STORAGE_PAGE_NONE).into(), |page| super::page_detail::title(t, page));
    html! {
        <>
            <div
                class="page-grid"
                ref={node}
                tabindex="0"
                role="slider"
                aria-label={t.s(msg::STORAGE_MAP)}
                aria-valuemin="0"
                aria-valuemax={pages.saturating_sub(1).to_string()}
                aria-valuenow={page.as_ref().map_or(0, |page| page.id).to_string()}
                aria-valuetext={value}
                {onclick}
                {onkeydown}
            >
                <svg class="page-cells" aria-hidden="true" font-size={(grid.pitch / 3).max(12).to_string()}>
                    { patterns() }
                    { draw(grid, &map) }
                    <path class="selected" data-part={Item::Page.name()} d={outline} />
                </svg>
            </div>
            <ul class="space-legend label">
                { for USES.iter().filter(|(usage, ..)| map.cells.contains(usage)).map(|(usage, name, letter)| html! {
                <li><i class={*name} aria-hidden="true">{ *letter }</i>{ t.s(terms::page_use(*usage)) }</li>
            }) }
                if map.earlier_cells.is_some() {
                    <li data-cell="earlier-size">
                        <i class="released" aria-hidden="true" />
                        { say!(t, msg::STORAGE_MAP_EARLIER, size = earlier_size) }
                    </li>
                }
                <li>
                    { caption }
                    if zoomed || step > 1 && page.is_some() {
                        <button class="link" data-do="zoom" onclick={ui.on(StorageAction::Zoom(!zoomed))}>
                            { t.s(if zoomed { msg::STORAGE_ZOOM_OUT } else { msg::STORAGE_ZOOM_IN }) }
                        </button>
                    }
                </li>
            </ul>
        </>
    }
}
