//! The position of a row in its database page: the offsets in words, and the page drawn to scale.

use protocol::ViewKind;
use protocol::query::Cluster;
use protocol::query::storage::PageRef;
use trace::RowLocation;
use yew::prelude::*;

use crate::state::view::ViewAction;
use crate::state::views::storage::StorageAction;
use crate::ui::Ui;
use i18n::{msg, num, say};

/// Renders `row`. `member` owns the file, unless it is a snapshot file.
pub fn placement(ui: &Ui, cluster: &Cluster, member: Option<&str>, row: &RowLocation) -> Html {
    let t = ui.t;
    let capacity = (row.overflow + 1) * row.page_size;
    let part = |class: &'static str, name: &str, size: u32| {
        let label = format!("{name} {}", num(size));
        html! {
            if size > 0 {
                <i {class} style={format!("flex-grow:{size}")} title={label.clone()}>
                    <span>{ label }</span>
                </i>
            }
        }
    };
    let onclick = open_in_storage(ui, cluster, member, row);
    let path: Vec<_> = row.ancestors.iter().chain([&row.page]).map(u64::to_string).collect();
    let size = say!(t, msg::BYTES, n = num(row.value.len() as u32));
    html! {
        <div
            class="placement full"
            data-page={row.page.to_string()}
            data-offset={row.value.start.to_string()}
        >
            <div class="row wrap">
                <b>
                    { member.map(|name| format!("{name} · ")) }
                    { say!(t, msg::STORAGE_PAGE_NUMBER, id = row.page) }
                </b>
                <span>{ say!(t, msg::STORAGE_ROW_POSITION, offset = num(row.value.start), size) }</span>
                <span class="label">{ t.s(msg::STORAGE_PAGE_OFFSET) }{ " " }{ num(row.file_offset()) }</span>
                if row.overflow > 0 {
                    <span class="label">
                        { t.s(msg::STORAGE_PAGE_OVERFLOW) }
                        { ": " }
                        { say!(t, msg::STORAGE_PAGE_PAGES, n = row.overflow) }
                    </span>
                }
                <span
                    class="label"
                >
                    { say!(t, msg::PLACEMENT_PATH, pages = path.join(" → ")) }
                </span>
                <span class="spacer" />
                <button
                    class="button small"
                    data-do="open-page"
                    title={member.map(|_| t.s(msg::PLACEMENT_MOVES))}
                    {onclick}
                >
                    { t.s(msg::PLACEMENT_OPEN) }
                </button>
            </div>
            <div class="page-bar" aria-hidden="true">
                { part("", t.s(msg::PLACEMENT_BEFORE), row.key.start) }
                { part("this-row", t.s(msg::PLACEMENT_KEY), row.key.len() as u32) }
                { part("this-row", "mvccpb.KeyValue", row.value.len() as u32) }
                { part("", t.s(msg::PLACEMENT_AFTER), row.used - row.value.end) }
                { part("unused", t.s(msg::PLACEMENT_UNUSED), capacity - row.used) }
            </div>
        </div>
    }
}

/// Returns a click handler that shows the page of `row` in Storage.
pub fn open_in_storage(
    ui: &Ui,
    cluster: &Cluster,
    member: Option<&str>,
    row: &RowLocation,
) -> Callback<MouseEvent> {
    let (view, key, revision) = (ui.dispatcher.clone(), row.etcd_key.clone(), Some(row.revision));
    let index = member.and_then(|name| cluster.members.iter().position(|m| m.name == name));
    Callback::from(move |_| {
        index.into_iter().for_each(|index| view.dispatch(StorageAction::Member(index)));
        view.dispatch(StorageAction::Page(Some(PageRef::Row { key: key.clone(), revision })));
        view.dispatch(ViewAction::Show(ViewKind::Storage));
    })
}
