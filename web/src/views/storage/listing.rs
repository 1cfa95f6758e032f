//! What fills the file, by resource, namespace or key, and the values that need attention.

use protocol::ViewKind;
use protocol::lesson::Part;
use protocol::query::storage::{Database, PageRef, UndecodableRow, UnusedSpace, Usage};
use web_sys::HtmlSelectElement;
use yew::prelude::*;

use super::sizes::segment;
use crate::components::snapshot::StoredVersions;
use crate::state::frame::parts::Tool;
use crate::state::view::ViewAction;
use crate::state::views::bytes::BytesAction;
use crate::state::views::keys::KeysAction;
use crate::state::views::storage::{Listing, StorageAction};
use crate::ui::Ui;
use i18n::{Msg, key_text, msg, num, say, size};

/// The last is only for an opened file.
const LISTINGS: [(Listing, Msg); 7] = [
    (Listing::Resources, msg::STORAGE_BY_RESOURCE),
    (Listing::Namespaces, msg::STORAGE_BY_NAMESPACE),
    (Listing::LargestKeys, msg::STORAGE_BY_LARGEST),
    (Listing::MostRewrittenKeys, msg::STORAGE_BY_REWRITTEN),
    (Listing::UnencryptedSecrets, msg::STORAGE_BY_SECRETS),
    (Listing::Undecodable, msg::STORAGE_BY_UNDECODABLE),
    (Listing::Versions, msg::SNAPSHOT_VERSIONS),
];

/// Opens a key's history, with a revision of it selected.
pub fn open_key(ui: &Ui, key: &[u8], revision: Option<i64>, view: ViewKind) {
    ui.dispatch(KeysAction::Select(Some(key.into())));
    ui.dispatch(KeysAction::Revision(revision));
    ui.dispatch(ViewAction::Bytes(BytesAction::Subject(crate::state::views::bytes::Subject::Stored)));
    ui.dispatch(ViewAction::Show(view));
}

/// Returns the heading of the selected list, which chooses among the others, and the list.
pub fn listing(ui: &Ui, database: &Database, listing: Listing) -> (Html, Html) {
    let t = ui.t;
    let onchange = {
        let ui = ui.clone();
        move |e: Event| {
            let index = e.target_unchecked_into::<HtmlSelectElement>().selected_index() as usize;
            LISTINGS
                .get(index)
                .into_iter()
                .for_each(|(listing, _)| ui.dispatch(StorageAction::Listing(*listing)));
        }
    };
    let (items, count): (&[Usage], u64) = match listing {
        Listing::Resources => (&database.resources.items, database.resources.count),
        Listing::Namespaces => (&database.namespaces.items, database.namespaces.count),
        Listing::LargestKeys => (&database.largest_keys, 0),
        Listing::MostRewrittenKeys => (&database.most_rewritten_keys, 0),
        Listing::UnencryptedSecrets => {
            (&database.unencrypted_secrets.items, database.unencrypted_secrets.count)
        }
        Listing::Undecodable => (&[], database.undecodable.count),
        Listing::Versions => (&[], 0),
    };
    // The largest keys are ranked by their current value, so their old revisions are left out.
    let counted = |item: &Usage| Usage {
        old_bytes: if listing == Listing::LargestKeys { 0 } else { item.old_bytes },
        ..item.clone()
    };
    let items: Vec<Usage> = items.iter().map(counted).collect();
    let undecodable = if listing == Listing::Undecodable { &database.undecodable.items[..] } else { &[] };
    let is_secrets = listing == Listing::UnencryptedSecrets;
    let none = if is_secrets { msg::STORAGE_BY_NO_ROW } else { msg::STORAGE_BY_NONE };
    let (largest, shown) =
        (items.iter().map(Usage::bytes).max().unwrap_or(0), items.len() + undecodable.len());
    let offered = &LISTINGS[..LISTINGS.len() - usize::from(database.owner.is_some())];
    let heading = html! {
        if ui.parts.offers(Tool::Chooser) {
            <select autocomplete="off" data-do="listing" aria-label={t.s(msg::STORAGE_BY)} {onchange}>
                for &(option, title) in offered {
                    <option key={format!("{option:?}{}", option == listing)} selected={option == listing}>
                        { t.s(title) }
                    </option>
                }
            </select>
        } else {
            { offered.iter().find(|(option, _)| *option == listing).map(|(_, title)| t.s(*title)) }
        }
    };
    let list = html! {
        <ol class="listing" data-part={Part::Listing.name()} data-part-rows="2">
            { for items.iter().map(|item| usage(ui, item, largest, listing)) }
            { for undecodable.iter().map(|row| undecodable_row(ui, row)) }
            if listing == Listing::Versions {
                <li class="stored-versions"><StoredVersions ui={ui.clone()} /></li>
            } else if shown == 0 {
                <li class="ink2">{ t.s(none) }</li>
            }
            if count > shown as u64 {
                <li class="ink2">{ say!(t, msg::STORAGE_BY_MORE, n = num(count - shown as u64)) }</li>
            }
            if is_secrets {
                { unused_space(ui, database.unused_space.as_ref()) }
            }
        </ol>
    };
    (heading, list)
}

fn key_link(ui: &Ui, key: &[u8], revision: Option<i64>) -> Html {
    let (ui, text, key) = (ui.clone(), key_text(key), key.to_vec());
    html! {
        <button class="link name" lang="en" onclick={move |_| open_key(&ui, &key, revision, ViewKind::Keys)}>
            { text }
        </button>
    }
}

fn page_link(ui: &Ui, page: u64) -> Html {
    let t = ui.t;
    let onclick = ui.on(StorageAction::Page(Some(PageRef::Id(page))));
    html! { <button class="link" {onclick}>{ say!(t, msg::STORAGE_PAGE_NUMBER, id = num(page)) }</button> }
}

/// Renders what the search for Secrets outside the rows has found, and what it has examined.
fn unused_space(ui: &Ui, space: Option<&UnusedSpace>) -> Html {
    let t = ui.t;
    let Some(UnusedSpace { bytes, free_pages, copies, secrets }) = space else {
        return html! { <li class="unused-space ink2">{ t.s(msg::STORAGE_UNUSED_NOT_MODELLED) }</li> };
    };
    let searched = say!(t, msg::STORAGE_UNUSED_SEARCHED, n = num(*free_pages), size = size(*bytes));
    let more = secrets.count - secrets.items.len() as u64;
    html! {
        <>
            <li class="unused-space">
                if *copies == 0 {
                    <span>{ t.s(msg::STORAGE_UNUSED_NONE) }</span>
                } else {
                    <b>{ say!(t, msg::STORAGE_UNUSED_FOUND, n = num(*copies)) }</b>
                }
                <span
                    class="label"
                >
                    { searched }
                </span>
            </li>
            for secret in &secrets.items {
                <li>
                    if let Some(key) = &secret.key {
                        <span class="name" lang="en">{ key_text(key) }</span>
                    } else {
                        <span class="name">{ t.s(msg::STORAGE_UNUSED_NO_KEY) }</span>
                    }
                    <span class="label">{ say!(t, msg::STORAGE_UNUSED_COPIES, n = num(secret.copies)) }</span>
                    { page_link(ui, secret.page) }
                </li>
            }
            if more > 0 { <li class="ink2">{ say!(t, msg::STORAGE_BY_MORE, n = num(more)) }</li> }
        </>
    }
}

fn usage(ui: &Ui, item: &Usage, largest: u64, listing: Listing) -> Html {
    let t = ui.t;
    let is_group = matches!(listing, Listing::Resources | Listing::Namespaces);
    let count = match is_group {
        true => say!(t, msg::STORAGE_BY_KEYS, n = num(item.keys)),
        false if item.keys == 0 && listing == Listing::UnencryptedSecrets => t.s(msg::STORAGE_BY_OLD).into(),
        false if item.keys == 0 => t.s(msg::STORAGE_BY_DELETED).into(),
        false => say!(t, msg::STORAGE_BY_REVISIONS, n = num(item.rows)),
    };
    let split =
        say!(t, msg::STORAGE_BY_SPLIT, current = size(item.current_bytes), old = size(item.old_bytes));
    html! {
        <li>
            if !is_group {
                { key_link(ui, &item.name, item.last_value) }
            } else if item.name.is_empty() {
                <span class="name">{ t.s(msg::STORAGE_BY_UNNAMED) }</span>
            } else {
                <span class="name" lang="en">{ key_text(&item.name) }</span>
            }
            <span class="label">{ count }</span>
            <span>{ size(item.bytes()) }</span>
            <div class="space-bar" role="img" aria-label={split.clone()} title={split}>
                { segment("current", item.current_bytes, largest) }
                { segment("old", item.old_bytes, largest) }
            </div>
        </li>
    }
}

fn undecodable_row(ui: &Ui, row: &UndecodableRow) -> Html {
    let t = ui.t;
    html! {
        <li>
            if row.key.is_empty() {
                <span class="name" />
            } else {
                { key_link(ui, &row.key, Some(row.revision)) }
            }
            <span
                class="label"
            >
                { say!(t, msg::STORAGE_ROW_REVISION, revision = num(row.revision.unsigned_abs())) }
            </span>
            { page_link(ui, row.page) }
            <code class="label reason" lang="en">{ &row.error }</code>
        </li>
    }
}
