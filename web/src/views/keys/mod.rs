//! Keys: the history of one key with the selected version's difference, or the versions of a folder's keys. The tree of
//! keys chooses between them, and is the figure while nothing is selected.

mod cursor;
mod detail;
mod diagram;
mod difference;
mod history;
mod old_object;
mod tree;

use i18n::headline::{self, Headline};
use i18n::{key_text, msg, say};
use protocol::ViewKind;
use protocol::query::{Cluster, DataSource, Key, KeyQuery, Keys, Value, VersionsQuery};
use yew::prelude::*;

use self::diagram::Marks;
use self::difference::Difference;
use self::history::History;
use self::tree::KeyGrid;
use crate::components::size::Size;
use crate::components::snapshot::SearchResults;
use crate::components::text_field::TextField;
use crate::components::view_layout::{MenuItem, ViewLayout};
use crate::effects::query::{self, use_query};
use crate::state::frame::parts::Tool;
use crate::state::page::{CommandIntent, SteppingIntent};
use crate::state::ptr::Ptr;
use crate::state::shell::quoted;
use crate::state::view::ViewAction;
use crate::state::view::snapshot::Snapshot;
use crate::state::views::bytes::{BytesAction, Subject};
use crate::state::views::changes::ChangesAction;
use crate::state::views::keys::list::KeyListAction;
use crate::state::views::keys::{Figure, KeySelection, KeysAction};
use crate::ui::{Ui, typed};
use protocol::query::versions::Versions;

/// etcd's error for a read before the last compaction.
const COMPACTED: &str = "etcdserver: mvcc: required revision has been compacted";
/// Below this width in px, a folder is only listed.
const MIN_FOLDER_WIDTH: i32 = 600;

#[derive(Clone, Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub cluster: Ptr<Cluster>,
    pub selection: KeySelection,
    /// The selected version.
    pub value: Option<Ptr<Value>>,
    /// Set if the keys come from a database file, which commands do not reach.
    #[prop_or_default]
    pub file: Option<Snapshot>,
    pub table: bool,
    pub size: Size,
}

impl Props {
    /// Returns whose keys are shown, unless they are a file's.
    fn source(&self) -> Option<&DataSource> {
        self.file.is_none().then_some(&self.cluster.source)
    }

    /// Returns a callback that runs etcdctl on the member that is shown, if its copy is current.
    fn etcdctl(&self, arguments: &str) -> Option<Callback<()>> {
        let DataSource::Current(copy) = self.source()? else { return None };
        // etcdctl's default endpoint is the first member.
        let other = self.cluster.members.iter().skip(1).find(|member| member.name == copy.member);
        let endpoint = other.map(|member| format!(" --endpoints={}", member.client_url));
        Some(self.ui.on(CommandIntent::Run(format!("etcdctl {arguments}{}", endpoint.unwrap_or_default()))))
    }
}

#[component(KeysView)]
pub fn keys_view(props: &Props) -> Html {
    let Props { ui, selection, size, table, .. } = props;
    let (t, source, is_search) = (ui.t, props.source(), !selection.list.search.is_empty());
    let shown = selection.figure(*table || size.width < MIN_FOLDER_WIDTH);
    let has_tree = shown == Figure::List || ui.parts.offers(Tool::Chooser);
    let (rows, columns) = diagram::capacity(*size, has_tree, shown);
    let keys = use_query(Some(query::key_list(selection, tree::COUNT))).found();
    let (folder, around) = (selection.shown_folder(), selection.revision);
    let query = VersionsQuery { folder, at: selection.at, around, first: selection.first_row, rows, columns };
    let versions = use_query(Some(query)).found();
    let query = |key: &std::rc::Rc<[u8]>| KeyQuery { key: key.to_vec(), around, with_fields: *table };
    let history = use_query(selection.key.as_ref().map(query)).found();
    let history = history.filter(|key| selection.key.as_deref() == Some(&key.key));
    let follower = ui.clone();
    use_effect_with(history.as_ref().is_some_and(|key| selection.has_lost_its_write(key)), move |is_lost| {
        if *is_lost {
            follower.dispatch(KeysAction::Revision(None));
        }
    });
    let Some((keys, versions)) = keys.zip(versions) else {
        let headline =
            source.filter(|_| !props.cluster.is_loading()).and_then(|source| headline::doubt(t, source));
        let figure = |_| Html::default();
        return html! { <ViewLayout ui={ui.clone()} cluster={props.cluster.clone()} {headline} {figure} /> };
    };
    let compact = props
        .etcdctl(&format!("compaction {}", versions.cursor))
        .filter(|_| versions.cursor > versions.compacted && shown != Figure::List && !ui.in_lesson());
    let previews = selection.previews_compaction && compact.is_some();
    let headline = match shown {
        Figure::List => Some(headline::keys(t, source, &keys, is_search)),
        Figure::History if !previews => history.as_ref().map(|key| selection.headline(t, source, key)),
        Figure::History | Figure::Folder => Some(headline::folder(t, source, &versions, previews)),
    };
    // Each of these names its revision already.
    let headline = headline.map(|line| Headline { source: String::new(), ..line });
    let menu = menu(props, &versions, history.as_deref(), compact.is_some());
    let ends_preview = ui.clone();
    let compact = compact.filter(|_| previews).map(|run| {
        let onclick = run.reform(move |_| ends_preview.dispatch(KeysAction::PreviewCompaction(false)));
        let label = say!(t, msg::VERSIONS_COMPACT, revision = versions.cursor);
        (
            Tool::Operations,
            html! { <button class="button small" data-do="compact" {onclick}>{ label }</button> },
        )
    });
    let detail = history.as_ref().and_then(|key| detail::detail(props, key));
    let figure = {
        let (props, versions) = (props.clone(), versions.clone());
        move |_| match shown {
            Figure::List => Html::default(),
            Figure::Folder | Figure::History => figure(&props, &versions, history.as_ref(), previews, rows),
        }
    };
    // Exercises ask for a key by its last write.
    let list_columns = (shown == Figure::List)
        .then_some("only-list")
        .or((*table || is_search || ui.in_lesson()).then_some("with-mod"));
    html! {
        <div class={classes!("keys-view", list_columns)}>
            if has_tree { { key_tree(props, &keys, &versions) } }
            <ViewLayout
                ui={ui.clone()}
                cluster={props.cluster.clone()}
                {headline}
                tools={Vec::from_iter(compact)}
                {menu}
                {figure}
                {detail}
            />
        </div>
    }
}

fn figure(props: &Props, versions: &Versions, history: Option<&Ptr<Key>>, previews: bool, rows: u16) -> Html {
    let Props { ui, selection, .. } = props;
    let row = history.and_then(|key| selection.shown_entry(key)).map(|(row, _)| row.clone());
    let selected = row.as_ref().map(|row| row.mod_revision);
    let folder = selection.shown_folder();
    let has_cursor = selection.key.is_none() || selection.at.is_some() || previews;
    let marks = Marks { history: history.map(|key| &**key), selected, has_cursor, previews };
    html! {
        <>
            if !props.table && versions.prefix == folder.prefix() && !versions.rows.is_empty() {
                { diagram::diagram(ui, versions, selection.key.is_some(), marks, rows) }
            } else {
                <p class="key-caption">{ diagram::key_name(folder.prefix()) }</p>
            }
            if let Some(history) = history.cloned().filter(|_| props.table) {
                <History ui={ui.clone()} {history} {selected} />
            }
            if let Some((history, row)) = history.cloned().zip(row) {
                <Difference view={props.clone()} {history} {row} />
            } else if history.is_some_and(|key| selection.is_compacted(key)) {
                <p class="err"><code lang="en">{ COMPACTED }</code></p>
            }
        </>
    }
}

fn menu(props: &Props, versions: &Versions, history: Option<&Key>, can_compact: bool) -> Vec<MenuItem> {
    let Props { ui, selection, .. } = props;
    let on = |action: Box<dyn Fn(&Ui)>| {
        let ui = ui.clone();
        Callback::from(move |()| action(&ui))
    };
    let mut items = vec![MenuItem::table(ui, props.table)];
    let mut add =
        |tool, name, label, is_on, choose| items.push(MenuItem { tool, name, label, is_on, choose });
    if let Some((row, write)) = history.and_then(|key| selection.shown_entry(key)) {
        let tombstone = (row.version == 0).then_some(row.mod_revision);
        add(
            Tool::Suggestions,
            "open-bytes",
            msg::VERSIONS_BYTES,
            None,
            on(Box::new(move |ui| open_in_bytes(ui, tombstone))),
        );
        if let Some(write) = write {
            let open = ui.on(SteppingIntent::OpenChanges(ChangesAction::Reveal(write.id)));
            add(Tool::Suggestions, "open-changes", msg::CHANGES_OPEN, None, open);
        }
    }
    // In a lesson, writing the command can be the task.
    if let Some(read) = history.filter(|_| !ui.in_lesson()).and_then(|key| read_command(props, key)) {
        add(Tool::Suggestions, "read-version", msg::VERSIONS_READ_COMMAND, None, read);
    }
    if can_compact {
        let is_on = selection.previews_compaction;
        let toggle = on(Box::new(move |ui| ui.dispatch(KeysAction::PreviewCompaction(!is_on))));
        add(Tool::Operations, "preview-compaction", msg::VERSIONS_PREVIEW, Some(is_on), toggle);
    }
    if selection.at.is_some() && props.file.is_none() {
        let cursor = versions.cursor;
        add(
            Tool::Operations,
            "rewind",
            msg::VERSIONS_REWIND,
            None,
            ui.on(SteppingIntent::RewindToRevision(cursor)),
        );
    }
    items
}

fn open_in_bytes(ui: &Ui, tombstone: Option<i64>) {
    crate::dom::focus("#region-main");
    if tombstone.is_some() {
        ui.dispatch(KeysAction::Revision(tombstone));
    }
    ui.dispatch(ViewAction::Bytes(BytesAction::Subject(Subject::Stored)));
    ui.dispatch(ViewAction::Show(ViewKind::Bytes));
}

/// Returns a callback that makes the selected read in a terminal, if the key can be typed there.
fn read_command(props: &Props, key: &Key) -> Option<Callback<()>> {
    let name =
        Some(key_text(&key.key)).filter(|name| name.as_bytes() == key.key && !name.starts_with('-'))?;
    // A row that the compaction has kept is read at the compaction's revision.
    let is_kept = props.selection.shown_entry(key).is_some();
    let at =
        props.selection.revision.map(|at| if is_kept { at.max(key.compacted).min(key.revision) } else { at });
    props.etcdctl(&format!(
        "get {}{}",
        quoted(&name),
        at.map(|at| format!(" --rev={at}")).unwrap_or_default()
    ))
}

/// Renders the search, the tree or its matches, and the revision at which they are read.
fn key_tree(Props { ui, selection, size, file, .. }: &Props, keys: &Ptr<Keys>, versions: &Versions) -> Html {
    let (t, list, searcher) = (ui.t, &selection.list, ui.clone());
    html! {
        <section
            class={classes!("key-tree", (keys.total == 0).then_some("empty"))}
            style={format!("--digits:{};--keys:{}", keys.revision.to_string().len(), keys.keys)}
            aria-label={t.s(msg::KEYS_LABEL)}
        >
            <TextField>
                <input
                    data-do="search-keys"
                    aria-label={t.s(msg::KEYS_SEARCH)}
                    placeholder={t.s(msg::KEYS_SEARCH)}
                    value={list.search.clone()}
                    oninput={move |e| searcher.dispatch(KeysAction::List(KeyListAction::Search(typed(&e))))}
                />
            </TextField>
            <div class="key-row head" aria-hidden="true">
                <span>{ t.s(msg::KEYS_KEY) }</span>
                <span class="numeric" lang="en">{ "create" }</span>
                <span class="numeric" lang="en">{ "mod" }</span>
                <span class="numeric" lang="en">{ "version" }</span>
                <span class="numeric">{ t.s(msg::TREE_BYTES) }</span>
            </div>
            if keys.is_compacted() {
                <p class="pad err" role="status"><code lang="en">{ COMPACTED }</code></p>
            }
            <KeyGrid
                search={list.search.clone()}
                ui={ui.clone()}
                keys={keys.clone()}
                selected={selection.key.clone()}
                groups={list.groups()}
                rows={(size.height / tree::ROW).max(8) as u32}
            />
            if !list.search.is_empty() && !keys.is_compacted() {
                <SearchResults
                    ui={ui.clone()}
                    file={file.clone()}
                    search={list.search.clone()}
                    at={selection.at}
                    live={u64::from(keys.keys)}
                />
            }
            if ui.parts.offers(Tool::Chooser) {
                { cursor::handle(ui, versions) }
            }
        </section>
    }
}
