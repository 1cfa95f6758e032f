//! Storage: a database file's sizes and pages, what fills them, and what maintenance would free.

mod listing;
mod page_detail;
mod page_map;
mod previews;
mod sizes;

use std::cell::RefCell;

use i18n::{Msg, headline, msg};
use protocol::lesson::StorageTab;
use protocol::query::storage::Owner;
use protocol::query::{Cluster, DatabaseQuery};
use yew::prelude::*;

use self::page_detail::PageDetail;
use self::page_map::PageMapPanel;
pub use self::page_map::page_uses;
use crate::actions::upload;
use crate::components::headline_bar::headline_bar;
use crate::components::size::Size;
use crate::query::{self, QueryState, use_query};
use crate::state::Ptr;
use crate::state::components::files::upload::Target;
use crate::state::components::files::{Download, FilesAction};
use crate::state::view::ViewAction;
use crate::state::views::storage::page_scale::PeakSizes;
use crate::state::views::storage::{StorageAction, StorageSelection};
use crate::ui::{Seg, Ui};

/// Below this height, in px, a wide view shows one section at a time.
const MIN_FULL_HEIGHT: i32 = 480;
const TABS: [(StorageTab, Msg); 3] = [
    (StorageTab::Pages, msg::STORAGE_TAB_PAGES),
    (StorageTab::Space, msg::STORAGE_TAB_SPACE),
    (StorageTab::Maintenance, msg::STORAGE_TAB_MAINTENANCE),
];

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub cluster: Ptr<Cluster>,
    pub selection: StorageSelection,
    /// Whether the database is that of a file which the user opened, and not a member's.
    pub read_only: bool,
    /// Changes with each rewind and new cluster, after which earlier file sizes no longer apply.
    pub epoch: u32,
    pub paused: bool,
    pub size: Size,
}

fn select(ui: &Ui, action: StorageAction) {
    ui.view.dispatch(ViewAction::Storage(action));
}

/// Returns an etcdctl command line that is addressed to a member.
fn etcdctl(owner: &Owner, arguments: &str) -> String {
    format!("etcdctl {arguments} --endpoints={}", owner.client_url)
}

#[component(StorageView)]
pub fn storage_view(props: &Props) -> Html {
    let Props { ui, selection, size, .. } = props;
    let t = ui.t;
    let result = use_query(Some(DatabaseQuery { member: selection.member }));
    let database = result.found();
    let page = use_query(query::page(selection)).found();
    let zoomed =
        page.as_ref().filter(|_| selection.zoomed).map(|page| query::page_map(selection.member, page.id));
    let zoomed_map = use_query(zoomed).found();
    let peaks = use_memo(props.epoch, |_| RefCell::new(PeakSizes::default()));
    let extent = database.as_ref().and_then(|database| {
        Some(peaks.borrow_mut().record(&database.owner.as_ref()?.name, database.file.map.pages))
    });
    // In a lesson, the other sections can give away an answer.
    let tabbed = size.height < MIN_FULL_HEIGHT || ui.in_lesson();
    let shows = |tab| !tabbed || selection.tab == tab;
    // Its place is kept, or is the listing's, so that selecting a page does not move the map.
    let shows_page = if tabbed { selection.tab == StorageTab::Pages } else { selection.page.is_some() };
    let member = props.cluster.members.get(selection.member).filter(|_| !props.read_only);
    let line = match &result {
        QueryState::Found(database) => {
            Some(headline::storage(t, member.map(|m| props.cluster.source_of(m)).as_ref(), database))
        }
        QueryState::Unavailable => Some(headline::storage_unavailable(t, &props.cluster.source)),
        QueryState::Loading | QueryState::NotFound(_) => None,
    };
    html! {
        <div class={classes!("storage", tabbed.then_some("tabbed"))}>
            { page_map::patterns() }
            { header(props, tabbed, database.is_some()) }
            { headline_bar(ui, &props.cluster, line) }
            if let Some(database) = &database {
                <div
                    class="storage-body scroll"
                    tabindex="0"
                    role="group"
                    aria-label={t.s(msg::STORAGE_TITLE)}
                >
                    { sizes::file(ui, database) }
                    { sizes::limits(ui, database, &props.cluster.members, props.paused) }
                    if shows(StorageTab::Pages) {
                        <PageMapPanel
                            ui={ui.clone()}
                            database={database.clone()}
                            extent={extent.unwrap_or_default()}
                            {page}
                            {zoomed_map}
                        />
                    }
                    if shows_page {
                        <PageDetail ui={ui.clone()} selection={selection.clone()} />
                    } else if shows(StorageTab::Space) {
                        { listing::panel(ui, database, selection.listing) }
                    }
                    if shows(StorageTab::Maintenance) { { previews::panels(ui, database, props.paused) } }
                </div>
            }
        </div>
    }
}

fn header(props: &Props, tabbed: bool, loaded: bool) -> Html {
    let Props { ui, selection, .. } = props;
    let t = ui.t;
    let members: Vec<AttrValue> =
        props.cluster.members.iter().map(|member| member.name.clone().into()).collect();
    let choose_member = {
        let ui = ui.clone();
        move |index| select(&ui, StorageAction::Member(index))
    };
    let choose_tab = {
        let ui = ui.clone();
        move |index: usize| select(&ui, StorageAction::Tab(TABS[index].0))
    };
    let (view, member) = (ui.view.clone(), selection.member);
    let save =
        move |_| view.dispatch(ViewAction::Files(FilesAction::Download(Some(Download::Snapshot(member)))));
    html! {
        <div class="panel-head">
            <h3>{ t.s(msg::STORAGE_TITLE) }</h3>
            if !members.is_empty() && !props.read_only {
                <Seg
                    label={t.s(msg::STORAGE_MEMBER)}
                    options={members}
                    chosen={selection.member}
                    choose={choose_member}
                />
            }
            if !props.read_only {
                <code class="path dim-text" lang="en">{ "member/snap/db" }</code>
            }
            if tabbed {
                <Seg
                    label={t.s(msg::VIEW_SECTION)}
                    options={TABS.map(|(_, title)| AttrValue::from(t.s(title))).to_vec()}
                    chosen={TABS.iter().position(|(tab, _)| *tab == selection.tab).unwrap_or(0)}
                    choose={choose_tab}
                />
            }
            <span
                class="spacer"
            />
            if !props.read_only {
                <button class="button small" data-do="save-snapshot" disabled={!loaded} onclick={save}>
                    { t.s(msg::STORAGE_SAVE) }
                </button>
            }
            <button
                class="button small"
                data-do="open-snapshot"
                onclick={upload::on_click(ui, Target::Snapshot)}
            >
                { t.s(msg::SNAPSHOT_OPEN) }
            </button>
        </div>
    }
}
