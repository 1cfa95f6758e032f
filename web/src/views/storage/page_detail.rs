//! The contents of the selected page.

use protocol::ViewKind;
use protocol::query::storage::{Page, PageRef, PageUse, Row, RowState};
use yew::prelude::*;

use super::listing::open_key;
use super::select;
use crate::dom;
use crate::query::{self, QueryState, use_query};
use crate::state::views::storage::{StorageAction, StorageSelection};
use crate::ui::{Icon, Ui, icon};
use i18n::{Msg, T, key_text, msg, num, say, size, terms};

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    /// If the page was selected by a key, that row is listed first.
    pub selection: StorageSelection,
}

/// Returns a page's number and use, such as "Page 7: leaf, current data".
pub fn title(t: T, page: &Page) -> String {
    say!(t, msg::STORAGE_PAGE_TITLE, id = num(page.id), usage = t.s(terms::page_use(page.usage)))
}

#[component(PageDetail)]
pub fn page_detail(Props { ui, selection }: &Props) -> Html {
    let (t, selected) = (ui.t, &selection.page);
    let page = use_query(query::page(selection));
    if selected.is_some() && page == QueryState::Loading {
        return Html::default();
    }
    let Some(page) = &page.found() else {
        let text = if page == QueryState::Unavailable {
            msg::LINE_STORAGE_STOPPED
        } else if matches!(selected, Some(PageRef::Row { .. })) {
            msg::STORAGE_PAGE_NO_ROW
        } else {
            msg::STORAGE_PAGE_SELECT
        };
        return html! { <p class="page-detail ink2">{ t.s(text) }</p> };
    };
    let link = |id: u64| {
        let ui = ui.clone();
        html! {
            <button class="link" onclick={move |_| select(&ui, StorageAction::Page(Some(PageRef::Id(id))))}>
                { num(id) }
            </button>
        }
    };
    let fact = |name: Msg, value: Html| html! { <div><dt>{ t.s(name) }</dt><dd>{ value }</dd></div> };
    let capacity = u64::from(page.page_size) * (1 + u64::from(page.overflow));
    let is_selected = |row: &Row| match selected {
        Some(PageRef::Row { key, revision }) => {
            *key == row.key && revision.map_or(row.state == RowState::Current, |r| r == row.revision)
        }
        _ => false,
    };
    // One row comes before the page's other facts, so that a key is visible without scrolling.
    let mut rows: Vec<_> = page.rows.iter().collect();
    rows.sort_by_key(|row| !is_selected(row));
    let (first, rest) = rows.split_at(rows.len().min(1));
    let other_keys: Vec<_> = page.other_keys.iter().map(|key| key_text(key)).collect();
    let offset = page.id * u64::from(page.page_size);
    let overflow = say!(t, msg::STORAGE_PAGE_PAGES, n = num(page.overflow));
    let fill = say!(t, msg::STORAGE_PAGE_FILL, capacity = num(capacity), used = num(page.used_bytes));
    let close = {
        let ui = ui.clone();
        move |_| {
            select(&ui, StorageAction::Page(None));
            dom::focus(".page-grid");
        }
    };
    let children = page.children.iter().copied().map(link);
    html! {
        <div
            class="page-detail scroll"
            tabindex="0"
            role="group"
            aria-label={title(t, page)}
            data-page={page.id.to_string()}
        >
            <div class="section-head">
                <h4>{ title(t, page) }</h4>
                <button
                    class="button quiet small"
                    data-do="close-page"
                    aria-label={t.s(msg::PANEL_CLOSE)}
                    onclick={close}
                >
                    { icon(Icon::X) }
                </button>
            </div>
            <ul class="page-rows">{ for first.iter().map(|r| row(ui, r, is_selected(r))) }</ul>
            <dl class="facts">
                { fact(msg::STORAGE_PAGE_OFFSET, html! { <code>{ format!("{offset:#x}") }</code> }) }
                if page.overflow > 0 { { fact(msg::STORAGE_PAGE_OVERFLOW, overflow.into()) } }
                if !matches!(page.usage, PageUse::Free | PageUse::Pending) {
                    { fact(msg::STORAGE_PAGE_USED, fill.into()) }
                }
                if !page.bucket.is_empty() {
                    { fact(msg::STORAGE_PAGE_BUCKET, html! { <code lang="en">{ &page.bucket }</code> }) }
                }
                if let Some((transaction, root)) = page.meta {
                    { fact(msg::STORAGE_PAGE_TRANSACTION, num(transaction).into()) }
                    { fact(msg::STORAGE_PAGE_ROOT, link(root)) }
                }
                if !page.children.is_empty() {
                    { fact(msg::STORAGE_PAGE_CHILDREN, html! { <span class="children">{ for children }</span> }) }
                }
                if !other_keys.is_empty() {
                    { fact(msg::STORAGE_KEYS, html! { <code lang="en">{ other_keys.join(" ") }</code> }) }
                }
            </dl>
            <p class="label">{ t.s(terms::page_use_about(page.usage)) }</p>
            <ul class="page-rows">{ for rest.iter().map(|r| row(ui, r, false)) }</ul>
        </div>
    }
}

fn row(ui: &Ui, row: &Row, selected: bool) -> Html {
    let t = ui.t;
    let revision = num(row.revision.unsigned_abs());
    let (class, state) = match row.state {
        RowState::Current => ("current", say!(t, msg::STORAGE_ROW_CURRENT, revision)),
        RowState::Superseded(by) => {
            ("old", say!(t, msg::STORAGE_ROW_SUPERSEDED, by = num(by.unsigned_abs()), revision))
        }
        RowState::Tombstone => ("old", say!(t, msg::STORAGE_ROW_TOMBSTONE, revision)),
    };
    let open = |view| {
        let (ui, key, revision) = (ui.clone(), row.key.clone(), row.revision);
        move |_| open_key(&ui, &key, Some(revision), view)
    };
    html! {
        <li aria-current={selected.then_some("true")}>
            <code lang="en">{ key_text(&row.key) }</code>
            <span><i {class} />{ state }</span>
            <span class="label">
                { say!(t, msg::STORAGE_ROW_POSITION, size = size(row.size.into()), offset = num(row.offset)) }
            </span>
            <span class="row wrap">
                if row.state != RowState::Tombstone {
                    <button class="link" data-do="open-bytes" onclick={open(ViewKind::Bytes)}>
                        { t.s(msg::STORAGE_ROW_BYTES) }
                    </button>
                }
                <button
                    class="link"
                    data-do="open-keys"
                    onclick={open(ViewKind::Keys)}
                >
                    { t.s(msg::STORAGE_ROW_HISTORY) }
                </button>
            </span>
        </li>
    }
}
