//! The views, one module per tab. Each has content for the main area and for a detail panel.

pub mod bytes;
pub mod encryption;
pub mod keys;
pub mod metrics;
pub mod overview;
pub mod raft;
pub mod sizing;
pub mod storage;
pub mod watch_cache;

use protocol::lesson::{EncryptionTab, StorageTab};
use protocol::query::Value;
use yew::prelude::*;

use self::bytes::BytesView;
use self::encryption::{Configuration, EncryptionView};
use self::keys::KeysView;
use self::metrics::{Definition, MetricsView};
use self::overview::{Overview, Scene};
use self::raft::{MemberDetail, RaftView};
use self::sizing::SizingView;
use self::storage::{PageDetail, StorageView};
use self::watch_cache::{CacheView, ReadDetail};
use crate::components::inspector::{Inspector, absent};
use crate::components::size::Size;
use crate::state::Ptr;
use crate::state::session::Session;
use crate::state::view::{ValueFormat, View, ViewKind};
use crate::ui::Ui;

/// Renders the current view for a main area of the given size.
pub fn main(ui: &Ui, session: &Session, view: &View, size: Size) -> Html {
    let (ui, table, paused) = (ui.clone(), view.table, !session.in_real_time());
    let file = view.shown_file().is_some();
    match view.view_kind {
        ViewKind::Overview => {
            let live = session.trace().is_some() && !session.path.steps.finished && !session.looking_back();
            let scene = Scene {
                ui,
                path: session.path.clone(),
                cluster: session.cluster.clone(),
                stepper: view.stepper.clone(),
                live,
                speed: view.speed,
            };
            html! {
                <Overview {scene} detail={session.stage.clone()} user_requests={session.requests.clone()} component_writes={session.component_writes.clone()} holds={session.now.holds.clone()} {size} />
            }
        }
        ViewKind::Bytes => html! {
            <BytesView {ui} subject={view.bytes.subject} own={view.bytes.input.clone()} key_name={view.keys.key.clone()} typing={view.keys.typing.clone()} suggestions={session.offered.clone()} revision={view.keys.revision} history={session.key.clone()}
                value={session.value.clone()} not_found={session.value_gone.clone()} path={session.path.clone()} requests={session.requests.clone()} carried={view.bytes.request} read_only={file} {paused} stride={view.stepper.stride} {size} />
        },
        ViewKind::Keys => html! {
            <KeysView {ui} keys={session.keys.clone()} history={session.key.clone()} selected={view.keys.key.clone()}
                revision={view.keys.revision} search={view.keys.list.search.clone()} groups={view.keys.list.groups()} value={session.value.clone()} axis={session.axis.clone()} at={view.keys.at}
                read_only={file} latest={if file { 0 } else { session.latest as i64 }} now={(session.looking_back() && !file).then_some(session.newest)} {table} rows={(size.height / 24).max(8) as u32} />
        },
        ViewKind::Raft => html! {
            <RaftView key={session.began} {ui} replication={session.replication.clone()} tab={view.selection.raft_tab} workload={session.workload.clone()} speed={view.speed} {paused} cluster={session.cluster.clone()} messages={session.messages.clone()} election={session.election()} heartbeats={view.selection.heartbeats}
                message={raft::messages::pending(session).into_iter().find(|m| Some(m.id) == view.selection.message).cloned()}
                scenario={view.scenario.as_ref().and_then(|progress| progress.at(session.ran.event))} event={session.ran.event} looking_back={session.looking_back()}
                selected={view.selection.member.clone()} busy_terminals={session.terms.iter().map(|term| term.id).filter(|id| session.busy(*id)).collect::<Vec<_>>()} {table} {size} />
        },
        ViewKind::Cache => html! {
            <CacheView held={watch_cache::hold(&session.now, &ui.server.name)} ui={ui.clone()} now={session.ran.now} cache={session.cache.clone()} name={view.selection.cache.clone()} {table} {paused} />
        },
        ViewKind::Encryption => {
            html! { <EncryptionView {ui} encryption={session.encryption.clone()} selection={view.selection.clone()} values={session.compared.clone()} suggestions={session.offered.clone()} {paused} {size} /> }
        }
        ViewKind::Sizing => html! { <SizingView {ui} sizing={view.sizing.clone()} {table} /> },
        ViewKind::Storage => html! {
            <StorageView {ui} read_only={file} cluster={session.cluster.clone()} database={session.database.clone()} zoomed_map={session.page_map.clone()}
                page={session.page.clone().filter(|_| view.storage.page.is_some())} selection={view.storage.clone()} {paused} {size} />
        },
        ViewKind::Metrics => {
            html! { <MetricsView {ui} metrics={session.metrics.clone()} selection={view.selection.metrics} {table} /> }
        }
    }
}

/// Whether the view is incomplete without its detail panel, which must then stay visible beside the terminal.
pub fn needs_detail(session: &Session, view: &View) -> bool {
    match view.view_kind {
        ViewKind::Bytes | ViewKind::Cache => true,
        // Once there is a configuration, the stored values take the full width.
        ViewKind::Encryption => {
            view.selection.encryption_tab != EncryptionTab::Values
                || session.encryption.as_ref().is_none_or(|e| e.text.is_empty())
        }
        ViewKind::Storage => view.storage.page.is_some() && view.storage.tab == StorageTab::Pages,
        _ => false,
    }
}

/// Returns the locale key of the title of a view's detail panel.
pub fn detail_title(kind: ViewKind) -> &'static str {
    match kind {
        ViewKind::Overview | ViewKind::Bytes => "detail.fields",
        ViewKind::Keys => "detail.value",
        ViewKind::Raft => "detail.member",
        ViewKind::Cache => "detail.read",
        ViewKind::Encryption => "detail.configuration",
        ViewKind::Storage => "detail.page",
        ViewKind::Metrics => "detail.metric",
        ViewKind::Sizing => "detail.load",
    }
}

/// Renders the current view's detail panel.
pub fn detail(ui: &Ui, session: &Session, view: &View) -> Html {
    use ValueFormat::{Bytes, Text, Tree};
    let (t, ui) = (ui.t, ui.clone());
    let inspector = |value: Option<Ptr<Value>>, formats: &'static [ValueFormat]| {
        value.map(
            |value| html! { <Inspector ui={ui.clone()} {value} {formats} selected={view.selection.value_format} /> },
        )
    };
    let message = |text: &str| html! { <p class="pad ink2">{ text }</p> };
    let empty = || message(t.s("inspector.empty"));
    match view.view_kind {
        ViewKind::Overview => inspector(
            if session.trace().is_some() { session.value.clone() } else { session.text.clone() },
            if is_other_object(session) { &[Text, Tree, Bytes] } else { &[Tree, Text, Bytes] },
        )
        .unwrap_or_else(empty),
        ViewKind::Bytes => inspector(session.value.clone(), &[Tree, Text]).unwrap_or_else(empty),
        ViewKind::Keys if view.keys.key.is_none() => message(t.s("detail.value.none")),
        ViewKind::Keys => inspector(session.value.clone(), &[Text, Tree, Bytes]).unwrap_or_else(|| {
            match session.value_gone.as_deref() {
                Some("") => message(&absent(t, view.keys.revision)),
                Some(error) => html! { <p class="err"><code lang="en">{ error }</code></p> },
                None => Html::default(),
            }
        }),
        ViewKind::Raft => {
            html! { <MemberDetail {ui} cluster={session.cluster.clone()} messages={session.messages.clone()} selected={view.selection.member.clone()} /> }
        }
        ViewKind::Cache => {
            html! { <ReadDetail {ui} cache={session.cache.clone()} selected={view.selection.read} /> }
        }
        ViewKind::Encryption => {
            html! { <Configuration {ui} encryption={session.encryption.clone()} draft={view.selection.encryption_draft.clone()} paused={!session.in_real_time()} /> }
        }
        ViewKind::Sizing => sizing::detail(t),
        ViewKind::Storage => {
            html! { <PageDetail {ui} page={session.page.clone()} selected={view.storage.page.clone()} /> }
        }
        ViewKind::Metrics => {
            let window = session.metrics.as_ref().map(|metrics| metrics.window);
            html! { if let Some(window) = window { <Definition {ui} profile={session.cluster.profile} {window} selection={view.selection.metrics} /> } }
        }
    }
}

/// Whether the current value and the editor's text are different objects, judging by kind and name.
pub fn is_other_object(session: &Session) -> bool {
    let field = |value: &Value, path: &str| {
        value.fields.iter().find(|f| f.path == path).map(|f| f.value.trim_matches('"').to_string())
    };
    let Some((value, text)) = session.value.as_ref().zip(session.text.as_ref()) else { return false };
    ["kind", "metadata.name"]
        .iter()
        .any(|path| field(value, path).zip(field(text, path)).is_some_and(|(a, b)| a != b))
}
