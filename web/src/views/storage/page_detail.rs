//! The contents of the selected page.

use protocol::ViewKind;
use protocol::query::storage::{Page, PageRef, PageUse, RevisionRow, RowState};
use yew::prelude::*;

use super::listing::open_key;
use crate::effects::query::QueryState;
use crate::state::frame::parts::Tool;
use crate::state::ptr::Ptr;
use crate::state::views::storage::StorageAction;
use crate::ui::Ui;
use i18n::{Msg, T, key_text, msg, num, say, size, terms};

/// Returns a page's number and use, such as "Page 7: leaf, current data".
pub fn title(t: T, page: &Page) -> String {
    say!(t, msg::STORAGE_PAGE_TITLE, id = num(page.id), usage = t.s(terms::page_use(page.usage)))
}

/// Returns the heading and the body of a page's detail. If it was `selected` by a key, that row is listed first.
pub fn page(ui: &Ui, selected: &PageRef, page: &QueryState<Ptr<Page>>) -> (Html, Html) {
    let t = ui.t;
    let absent = |text| (t.s(msg::STORAGE_PAGE_NONE).into(), html! { <p>{ t.s(text) }</p> });
    let page = match (page, selected) {
        (QueryState::Found(page), _) => page,
        (QueryState::Loading, _) => return (t.s(msg::STORAGE_TAB_PAGES).into(), Html::default()),
        (_, PageRef::Row { .. }) => return absent(msg::STORAGE_PAGE_NO_ROW),
        (_, PageRef::Id(_)) => return absent(msg::STORAGE_PAGE_GONE),
    };
    let link = |id: u64| {
        html! {
            <button class="link" onclick={ui.on(StorageAction::Page(Some(PageRef::Id(id))))}>
                { num(id) }
            </button>
        }
    };
    let fact = |name: Msg, value: Html| html! { <div><dt>{ t.s(name) }</dt><dd>{ value }</dd></div> };
    let capacity = u64::from(page.page_size) * (1 + u64::from(page.overflow));
    let is_selected = |row: &RevisionRow| match selected {
        PageRef::Row { key, revision } => {
            *key == row.key && revision.map_or(row.state == RowState::Current, |r| r == row.revision)
        }
        PageRef::Id(_) => false,
    };
    let mut rows: Vec<_> = page.rows.iter().collect();
    rows.sort_by_key(|row| !is_selected(row));
    let other_keys: Vec<_> = page.other_keys.iter().map(|key| key_text(key)).collect();
    let offset = page.id * u64::from(page.page_size);
    let overflow = say!(t, msg::STORAGE_PAGE_PAGES, n = num(page.overflow));
    let fill = say!(t, msg::STORAGE_PAGE_FILL, capacity = num(capacity), used = num(page.used_bytes));
    let children = page.children.iter().copied().map(link);
    let body = html! {
        <div class="page-detail" data-page={page.id.to_string()}>
            <div>
                <ul class="page-rows">{ for rows.iter().map(|r| row(ui, r, is_selected(r))) }</ul>
                <p class="ink2">{ t.s(terms::page_use_about(page.usage)) }</p>
            </div>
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
                    { fact(msg::STORAGE_PAGE_CHILDREN, html! { <span class="row wrap">{ for children }</span> }) }
                }
                if !other_keys.is_empty() {
                    { fact(msg::STORAGE_KEYS, html! { <code lang="en">{ other_keys.join(" ") }</code> }) }
                }
            </dl>
        </div>
    };
    (title(t, page).into(), body)
}

fn row(ui: &Ui, row: &RevisionRow, selected: bool) -> Html {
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
            if ui.parts.offers(Tool::Suggestions) {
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
            }
        </li>
    }
}
