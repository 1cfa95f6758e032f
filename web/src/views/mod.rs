//! The views, one module per tab. Each also has optional reading for the dock's *Details* tab.

pub mod bytes;
pub mod changes;
pub mod encryption;
pub mod keys;
pub mod metrics;
pub mod overview;
pub mod raft;
pub mod sizing;
pub mod storage;
pub mod watch_cache;

use i18n::msg;
use protocol::ViewKind;
use protocol::lesson::OverviewTab;
use protocol::query::Value;
use protocol::worker::ClusterKind;
use yew::prelude::*;

use self::bytes::BytesView;
use self::changes::ChangesView;
use self::encryption::{ConfigurationInForce, EncryptionView};
use self::keys::KeysView;
use self::metrics::MetricsView;
use self::overview::picture::SimplePicture;
use self::overview::start::Start;
use self::overview::{Overview, Scene};
use self::raft::Raft;
use self::sizing::SizingView;
use self::storage::StorageView;
use self::watch_cache::CacheView;
use crate::components::inspector::{Inspector, stored};
use crate::components::size::Size;
use crate::effects::query::QueryState;
use crate::state::following::command::Followed;
use crate::state::following::is_start_screen;
use crate::state::frame::parts::Tools;
use crate::state::inspected::Inspected;
use crate::state::ptr::Ptr;
use crate::state::session::Session;
use crate::state::view::View;
use crate::state::views::bytes::Subject;
use crate::state::views::watch_cache::user_write;
use crate::store::Handle;
use crate::ui::Ui;

/// Renders the current view for a main area of the given size.
pub fn main(
    ui: &Ui,
    session: &Handle<Session>,
    view: &Handle<View>,
    inspected: &Inspected,
    size: Size,
) -> Html {
    let (ui, table) = (ui.clone(), view.presentation().table);
    // The key discards a view's local state with its cluster. Input made while the first one loads is kept.
    let cluster = session.cluster_number.max(1);
    let not_found =
        if let QueryState::NotFound(reason) = &inspected.value { Some(reason.clone()) } else { None };
    let is_start = is_start_screen(session, view);
    match view.view_kind {
        ViewKind::Overview if is_start && ui.parts.tools != Tools::None => html! {
            <div class="overview">
                { for session.now.holds.iter().map(|held| overview::hold_bar(&ui, held)) }
                <Start ui={ui.clone()} session={session.clone()} view={view.clone()} />
            </div>
        },
        ViewKind::Overview if is_start || view.cluster.picture.tab != OverviewTab::Phases => html! {
            <div
                class="picture-view scroll"
                tabindex="0"
                role="group"
                aria-label={ui.t.s(msg::OVERVIEW_DIAGRAM)}
            >
                <SimplePicture
                    ui={ui.clone()}
                    session={session.clone()}
                    selection={view.cluster.picture.clone()}
                    step={view.lesson_step.as_ref().map(|(_, index)| *index)}
                />
            </div>
        },
        ViewKind::Overview => {
            let live = session.trace().is_some() && !session.path.steps.finished && !session.is_rewound();
            let scene = Scene {
                ui,
                path: session.path.clone(),
                command: session.shown_command().cloned(),
                cluster: session.cluster.clone(),
                hold_rules: session.messages.rules.clone(),
                stepper: view.stepper.clone(),
                live,
            };
            let holds = if session.in_focused_lesson() { Vec::new() } else { session.now.holds.clone() };
            html! { <Overview {scene} {holds} is_stopped={!session.in_real_time()} {size} /> }
        }
        ViewKind::Changes => html! {
            <ChangesView
                key={cluster}
                {ui}
                selection={view.cluster.changes.selection.clone()}
                connected={session.kind == ClusterKind::Connected}
                cluster={session.cluster.clone()}
                has_api_server={session.has_api_server()}
                {table}
            />
        },
        ViewKind::Bytes => html! {
            <BytesView
                key={cluster}
                {ui}
                cluster={session.cluster.clone()}
                subject={view.bytes.subject}
                hex={view.bytes.is_hex()}
                level={view.bytes.level}
                own={view.bytes.input.clone()}
                key_name={view.cluster.keys.key.clone()}
                typing={view.cluster.keys.typing.clone()}
                at={view.cluster.keys.at}
                revision={view.cluster.keys.revision}
                value={inspected.value.found()}
                {not_found}
                path={session.path.clone()}
                span={view.bytes.span}
            />
        },
        ViewKind::Keys => html! {
            <KeysView
                key={cluster}
                {ui}
                cluster={session.cluster.clone()}
                selection={view.cluster.keys.clone()}
                value={inspected.value.found()}
                {table}
                {size}
            />
        },
        ViewKind::Raft => {
            html! { <Raft key={cluster} {ui} session={session.clone()} view={view.clone()} /> }
        }
        ViewKind::Cache => html! {
            <CacheView
                key={cluster}
                held={watch_cache::hold(&session.now, &ui.server.name)}
                ui={ui.clone()}
                cluster={session.cluster.clone()}
                now={session.progress.now}
                selection={view.cluster.cache.clone()}
                write={user_write(&session.path)}
                {size}
                {table}
            />
        },
        ViewKind::Encryption => {
            html! {
                <EncryptionView
                    {ui}
                    cluster={session.cluster.clone()}
                    selection={view.cluster.encryption.clone()}
                    written={Followed::of(session, view).written}
                />
            }
        }
        ViewKind::Sizing => html! { <SizingView {ui} sizing={view.sizing.clone()} {table} /> },
        ViewKind::Storage => html! {
            <StorageView
                {ui}
                cluster={session.cluster.clone()}
                selection={view.cluster.storage.clone()}
                epoch={session.timeline.epoch}
            />
        },
        ViewKind::Metrics => html! {
            <MetricsView
                {ui}
                cluster={session.cluster.clone()}
                has_api_server={session.has_api_server()}
                selection={view.cluster.metrics}
                {table}
            />
        },
    }
}

/// Renders the current view's *Details*. They never open by themselves, so no action or lesson may depend on them.
pub fn detail(ui: &Ui, session: &Handle<Session>, view: &Handle<View>, inspected: &Inspected) -> Html {
    let (t, ui) = (ui.t, ui.clone());
    let inspector = |value: Option<Ptr<Value>>, in_bytes: Option<Subject>| {
        value.map(|value| html! { <Inspector ui={ui.clone()} {value} {in_bytes} /> })
    };
    let message = |text: &str| html! { <p class="pad ink2">{ text }</p> };
    let empty = || message(t.s(msg::INSPECTOR_EMPTY));
    match view.view_kind {
        ViewKind::Overview
        | ViewKind::Changes
        | ViewKind::Cache
        | ViewKind::Raft
        | ViewKind::Metrics
        | ViewKind::Sizing => {
            let followed = inspected.value.found().filter(|_| session.trace().is_some());
            let text = || inspector(inspected.text.clone(), None);
            inspector(followed, Some(Subject::Request)).or_else(text).unwrap_or_else(empty)
        }
        ViewKind::Bytes | ViewKind::Keys if inspected.value == QueryState::Unavailable => {
            message(t.s(msg::LINE_UNAVAILABLE))
        }
        ViewKind::Bytes => inspector(inspected.value.found(), None).unwrap_or_else(empty),
        ViewKind::Keys if view.cluster.keys.key.is_none() => message(t.s(msg::DETAIL_VALUE_NONE)),
        ViewKind::Keys => {
            stored(&ui, &inspected.value, Some(&session.cluster.source), view.cluster.keys.revision)
        }
        ViewKind::Encryption => html! { <ConfigurationInForce {ui} /> },
        ViewKind::Storage => storage::page_uses(t),
    }
}
