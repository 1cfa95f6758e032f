//! Keys: the tree of keys, the versions of a folder's keys over revisions, and the selected version.

mod cursor;
mod diagram;
mod history;
mod tree;
mod version;

use i18n::{headline, key_text, msg, say};
use protocol::query::{Cluster, DataSource, KeyQuery, Keys, Value, VersionsQuery};
use yew::prelude::*;

use self::history::History;
use self::tree::KeyGrid;
use self::version::VersionPanel;
use crate::actions::{command, step};
use crate::components::headline_bar::headline_bar;
use crate::components::size::Size;
use crate::components::snapshot::SearchResults;
use crate::components::text_field::TextField;
use crate::query::{self, use_query};
use crate::state::Ptr;
use crate::state::components::snapshot::Snapshot;
use crate::state::view::{KeysAction, ViewAction};
use crate::state::views::keys::KeySelection;
use crate::state::views::keys::list::KeyListAction;
use crate::ui::{TableToggle, Ui, typed};

/// etcd's error for a read before the last compaction.
const COMPACTED: &str = "etcdserver: mvcc: required revision has been compacted";
/// Below this width in px, the table replaces the diagram.
const MIN_DIAGRAM_WIDTH: i32 = 720;

#[derive(Clone, Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub cluster: Ptr<Cluster>,
    pub selection: KeySelection,
    /// The selected version.
    pub value: Option<Ptr<Value>>,
    /// Set if the keys come from a database file, which commands do not reach.
    pub file: Option<Snapshot>,
    pub table: bool,
    pub paused: bool,
    pub size: Size,
}

impl Props {
    /// Returns whose keys are shown, unless they are a file's.
    fn source(&self) -> Option<&DataSource> {
        self.file.is_none().then_some(&self.cluster.source)
    }

    /// Returns an etcdctl command for the member that is shown, if its copy is current.
    fn etcdctl(&self, arguments: &str) -> Option<String> {
        let DataSource::Current(copy) = self.source()? else { return None };
        let members = &self.cluster.members;
        // etcdctl's default endpoint is the first member.
        let other = members.iter().skip(1).find(|member| member.name == copy.member);
        let endpoint = other.map(|member| format!(" --endpoints={}", member.client_url));
        Some(format!("etcdctl {arguments}{}", endpoint.unwrap_or_default()))
    }
}

fn select(ui: &Ui, action: KeysAction) {
    ui.view.dispatch(ViewAction::Keys(action));
}

#[component(KeysView)]
pub fn keys_view(props: &Props) -> Html {
    let Props { ui, selection, size, .. } = props;
    let (t, source, is_search) = (ui.t, props.source(), !selection.list.search.is_empty());
    let table = props.table || size.width < MIN_DIAGRAM_WIDTH;
    let (rows, columns) = diagram::capacity(*size, selection.key.is_some(), is_search);
    let keys = use_query(Some(query::key_list(selection, tree::COUNT))).found();
    let versions = use_query(Some(VersionsQuery {
        folder: selection.shown_folder(),
        at: selection.at,
        around: selection.revision,
        first: selection.first_row,
        rows: if table && selection.key.is_some() { 1 } else { rows },
        columns,
    }));
    let history = use_query(selection.key.as_ref().map(|key| KeyQuery {
        key: key.to_vec(),
        around: selection.revision,
        with_fields: table,
    }));
    let history = history.found().filter(|key| selection.key.as_deref() == Some(&key.key));
    let points_at_compact = use_state_eq(|| false);
    let Some((keys, versions)) = keys.zip(versions.found()) else {
        return headline_bar(ui, &props.cluster, source.and_then(|source| headline::doubt(t, source)));
    };
    let (cursor, paused) = (versions.cursor, props.paused);
    let compact = props.etcdctl(&format!("compaction {cursor}")).filter(|_| cursor > versions.compacted);
    let can_compact = compact.is_some();
    let previews = *points_at_compact && can_compact;
    let run_compaction = move |_| compact.iter().for_each(|line| command::run(line, paused));
    let line =
        match !previews && (is_search || table || versions.prefix.is_empty() && !versions.has_subfolders) {
            true => headline::keys(t, source, &keys, is_search),
            false => headline::folder(t, source, &versions, previews),
        };
    let point = |on| {
        let setter = points_at_compact.setter();
        Callback::from(move |()| setter.set(on))
    };
    let title = key_text(selection.key.as_deref().filter(|_| table).unwrap_or(&versions.prefix));
    let entry =
        history.as_ref().filter(|key| !selection.is_compacted(key)).and_then(|key| selection.entry(key));
    let selected = entry.map(|(row, _)| row.mod_revision);
    let (searcher, rewinder) = (ui.clone(), ui.clone());
    // These buttons disappear.
    let rewind = move |_| {
        crate::dom::focus("#region-main");
        step::to_revision(&rewinder, cursor);
    };
    let to_latest = cursor::move_to(ui, &versions, versions.latest)
        .reform(|_| crate::dom::focus("[data-do=cursor-left]"));
    let marks = diagram::Marks { key: selection.key.as_deref(), selected, previews };
    // The first few of a whole cluster's keys say nothing.
    let has_diagram =
        !table && (selection.key.is_some() || !versions.prefix.is_empty() || versions.hidden_rows == [0; 2]);
    let all_keys = if versions.has_subfolders { msg::VERSIONS_TOP_LEVEL } else { msg::VERSIONS_ALL };
    let is_list = (table || is_search && props.file.is_some()) && selection.key.is_none();
    // Exercises ask for a key by its last write.
    let list_columns =
        is_list.then_some("only-list").or((table || is_search || ui.in_lesson()).then_some("with-mod"));
    html! {
        <div class={classes!("keys-view", is_search.then_some("searching"), list_columns)}>
            <div class="panel-head">
                <TextField>
                    <input
                        class="prefix mono"
                        lang="en"
                        aria-label={t.s(msg::KEYS_SEARCH)}
                        placeholder={t.s(msg::KEYS_SEARCH)}
                        value={selection.list.search.clone()}
                        oninput={move |e| select(&searcher, KeysAction::List(KeyListAction::Search(typed(&e))))}
                    />
                </TextField>
                if title.is_empty() || is_list {
                    <span class="spacer folder">if has_diagram { { t.s(all_keys) } }</span>
                } else {
                    <code class="spacer folder cut" lang="en" title={title.clone()}>
                        <bdi>{ title }</bdi>
                    </code>
                }
                if !has_diagram { { cursor::handle(ui, &versions) } }
                if selection.at.is_some() {
                    <button class="button quiet" data-do="latest" onclick={to_latest}>
                        { t.s(msg::VERSIONS_LATEST) }
                    </button>
                    if props.file.is_none() {
                        <button
                            class="button quiet"
                            data-do="rewind"
                            title={t.s(msg::VERSIONS_REWIND_ABOUT)}
                            onclick={rewind}
                        >
                            { t.s(msg::VERSIONS_REWIND) }
                        </button>
                    }
                }
                if props.file.is_none() && has_diagram && !ui.in_lesson() {
                    <button
                        class="button small"
                        data-do="compact"
                        aria-disabled={(!can_compact).to_string()}
                        onmouseenter={point(true).reform(drop)}
                        onmouseleave={point(false).reform(drop)}
                        onfocus={point(true).reform(drop)}
                        onblur={point(false).reform(drop)}
                        onclick={point(false).reform(run_compaction)}
                    >
                        { say!(t, msg::VERSIONS_COMPACT, revision = cursor) }
                    </button>
                }
                if size.width >= MIN_DIAGRAM_WIDTH { <TableToggle ui={ui.clone()} {table} /> }
            </div>
            { headline_bar(ui, &props.cluster, line) }
            <div class="key-tree" style={format!("--digits:{}", keys.revision.to_string().len())}>
                { key_list(props, &keys) }
                <div class="key-column key-detail">
                    if has_diagram {
                        { diagram::diagram(ui, &versions, marks, rows) }
                    } else if let Some(history) = history.clone() {
                        <History ui={ui.clone()} {history} {selected} />
                    }
                    if let Some(history) = history {
                        <VersionPanel view={props.clone()} {history} />
                    } else if selection.key.is_none() {
                        <p class="pad ink2">{ t.s(msg::KEYS_CHOOSE) }</p>
                    }
                </div>
            </div>
        </div>
    }
}

fn key_list(Props { ui, selection, size, file, .. }: &Props, keys: &Ptr<Keys>) -> Html {
    let (t, list) = (ui.t, &selection.list);
    html! {
        <section
            class={classes!("key-column", "key-list", (keys.total == 0).then_some("empty"))}
            aria-label={t.s(msg::KEYS_LABEL)}
        >
            <div class="key-row head" aria-hidden="true">
                <span>{ t.s(msg::KEYS_KEY) }</span>
                <span class="numeric" lang="en">{ "create" }</span>
                <span class="numeric" lang="en">{ "mod" }</span>
                <span class="numeric" lang="en">{ "version" }</span>
                <span class="numeric">{ t.s(msg::TREE_BYTES) }</span>
            </div>
            if keys.is_compacted() {
                <p class="pad err" role="status"><code lang="en">{ COMPACTED }</code></p>
            } else if keys.total == 0 && !list.search.is_empty() && file.is_none() {
                <p class="pad ink2" role="status">{ t.s(msg::KEYS_UNMATCHED) }</p>
            }
            <KeyGrid
                search={list.search.clone()}
                ui={ui.clone()}
                keys={keys.clone()}
                selected={selection.key.clone()}
                groups={list.groups()}
                rows={(size.height / tree::ROW).max(8) as u32}
            />
            if let Some(state) = file.clone().filter(|_| !list.search.is_empty()) {
                <SearchResults
                    ui={ui.clone()}
                    {state}
                    search={list.search.clone()}
                    at={selection.at}
                    live={u64::from(keys.keys)}
                />
            }
        </section>
    }
}
