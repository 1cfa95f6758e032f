//! The Storage view: what takes the space in a database file, page by page, and what would give it back.

mod listing;
mod notes;
mod page_detail;
mod page_map;
mod sizes;

use std::cell::RefCell;

use i18n::{Msg, headline, msg};
use protocol::lesson::StorageTab;
use protocol::query::storage::{Database, Owner, Page};
use protocol::query::{Cluster, DatabaseQuery};
use yew::prelude::*;

use self::page_map::PageMapPanel;
pub use self::page_map::page_uses;
use crate::components::size::Size;
use crate::components::tabbed_detail::tabbed_detail;
use crate::components::upload;
use crate::components::view_layout::{MenuItem, ViewLayout};
use crate::effects::query::{self, QueryState, use_query};
use crate::state::components::files::upload::UploadTarget;
use crate::state::components::files::{Download, FilesAction};
use crate::state::frame::parts::Tool;
use crate::state::ptr::Ptr;
use crate::state::views::storage::page_scale::PeakSizes;
use crate::state::views::storage::{StorageAction, StorageSelection};
use crate::ui::{Seg, Ui};

const TABS: [(StorageTab, Msg); 3] = [
    (StorageTab::Maintenance, msg::STORAGE_TAB_MAINTENANCE),
    (StorageTab::Space, msg::STORAGE_TAB_SPACE),
    (StorageTab::Pages, msg::STORAGE_TAB_PAGES),
];
/// In a tall view, the figure leaves the detail enough for the previews. It takes this part, but at least 16 em.
const FIGURE_SHARE: f64 = 0.72;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub cluster: Ptr<Cluster>,
    pub selection: StorageSelection,
    /// Whether the database is that of a file which the user opened, and not a member's.
    #[prop_or_default]
    pub read_only: bool,
    /// Changes with each rewind and new cluster, after which earlier file sizes no longer apply.
    pub epoch: u32,
}

/// Returns an etcdctl command line that is addressed to a member.
fn etcdctl(owner: &Owner, arguments: &str) -> String {
    format!("etcdctl {arguments} --endpoints={}", owner.client_url)
}

#[component(StorageView)]
pub fn storage_view(props: &Props) -> Html {
    let Props { ui, selection, cluster, .. } = props;
    let result = use_query(Some(DatabaseQuery { member: selection.member }));
    let database = result.found();
    let page = use_query(query::page(selection));
    let zoomed =
        page.found().filter(|_| selection.zoomed).map(|page| query::page_map(selection.member, page.id));
    let zoomed_map = use_query(zoomed).found();
    let peaks = use_memo(props.epoch, |_| RefCell::new(PeakSizes::default()));
    let extent = database.as_ref().and_then(|database| {
        Some(peaks.borrow_mut().record(&database.owner.as_ref()?.name, database.file.map.pages))
    });
    let member = cluster.members.get(selection.member).filter(|_| !props.read_only);
    let mut headline = match &result {
        QueryState::Found(database) => Some(headline::storage(
            ui.t,
            member.map(|m| predict::network::source_of(cluster, m)).as_ref(),
            database,
        )),
        QueryState::Unavailable => {
            cluster.members.first().map(|_| headline::storage_unavailable(ui.t, &cluster.source))
        }
        QueryState::Loading | QueryState::NotFound(_) => None,
    };
    let source = headline.as_mut().map(|line| std::mem::take(&mut line.source));
    let figure = {
        let (ui, database, page, chooser) =
            (ui.clone(), database.clone(), page.found(), member_chooser(props));
        move |size: Size| {
            let (most, least) = (f64::from(size.height), f64::from(16 * size.font));
            let height = if ui.parts.detail { (most * FIGURE_SHARE).max(least).min(most) } else { most };
            html! {
                <div class="storage-figure" style={format!("--height:{height:.0}px")}>
                    <div class="storage-caption">
                        { chooser.clone() }
                        <span class="label">{ source.clone() }</span>
                        { database.as_ref().map(|database| sizes::caption(ui.t, database)) }
                    </div>
                    if let Some(database) = database.clone() {
                        <PageMapPanel
                            ui={ui.clone()}
                            {database}
                            extent={extent.unwrap_or_default()}
                            page={page.clone()}
                            zoomed_map={zoomed_map.clone()}
                        />
                    }
                </div>
            }
        }
    };
    html! {
        <div class="storage">
            <ViewLayout
                ui={ui.clone()}
                {headline}
                cluster={cluster.clone()}
                menu={menu(props, database.is_some())}
                notes={database.as_ref().map(|database| notes::notes(props, database)).unwrap_or_default()}
                {figure}
                detail={database.as_ref().map(|database| detail(props, database, &page))}
            />
        </div>
    }
}

/// Renders the choice of the member whose file is shown, if there is one.
fn member_chooser(Props { ui, cluster, selection, read_only, .. }: &Props) -> Html {
    let options: Vec<AttrValue> = cluster.members.iter().map(|member| member.name.clone().into()).collect();
    let choose = {
        let ui = ui.clone();
        move |index| ui.dispatch(StorageAction::Member(index))
    };
    html! {
        if ui.parts.offers(Tool::Chooser) && !read_only && (options.len() > 1 || selection.member > 0) {
            <Seg label={ui.t.s(msg::STORAGE_MEMBER)} {options} chosen={selection.member} {choose} />
        }
    }
}

fn menu(Props { ui, selection, read_only, .. }: &Props, is_loaded: bool) -> Vec<MenuItem> {
    let item = |name, label, choose| MenuItem { tool: Tool::Operations, name, label, is_on: None, choose };
    let mut items =
        vec![item("open-snapshot", msg::SNAPSHOT_OPEN, upload::on_click(ui, UploadTarget::Snapshot))];
    if is_loaded && !read_only {
        let (view, member) = (ui.dispatcher.clone(), selection.member);
        let save = move |()| view.dispatch(FilesAction::Download(Some(Download::Snapshot(member))));
        items.push(item("save-snapshot", msg::STORAGE_SAVE, save.into()));
    }
    items
}

fn detail(props: &Props, database: &Database, page: &QueryState<Ptr<Page>>) -> Html {
    let Props { ui, selection, .. } = props;
    let content = match selection.tab {
        StorageTab::Maintenance => sizes::previews(ui, database),
        StorageTab::Space => listing::listing(ui, database, selection.listing),
        StorageTab::Pages => match &selection.page {
            Some(selected) => page_detail::page(ui, selected, page),
            None => sizes::file(ui.t, database),
        },
    };
    let owner = ui.clone();
    tabbed_detail(ui, TABS.into(), selection.tab, move |tab| owner.dispatch(StorageAction::Tab(tab)), content)
}
