//! The frame of an opened file, which takes the place of the cluster's: its views, and beside them the selected value.

use i18n::{msg, terms};
use protocol::ViewKind;
use protocol::query::{Cluster, DecodeStage, Value};
use protocol::snapshot::Request;
use yew::prelude::*;

use super::menu::language_select;
use super::navigation::view_button;
use crate::components::size::{Size, use_size};
use crate::components::snapshot::{CensusView, DifferencesView, SnapshotBar, verdict};
use crate::components::{inspector, upload};
use crate::effects::prefs::Prefs;
use crate::effects::query::{QueryOrigin, QueryState};
use crate::state::components::files::upload::UploadTarget;
use crate::state::ptr::Ptr;
use crate::state::view::snapshot::{Snapshot, SnapshotAction};
use crate::ui::{Icon, Ui, icon, logo};
use crate::views::bytes::BytesView;
use crate::views::keys::KeysView;
use crate::views::storage::StorageView;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub file: Snapshot,
    /// The value of the selected key.
    pub value: QueryState<Ptr<Value>>,
    pub prefs: UseReducerHandle<Prefs>,
    /// The views are listed at the bottom, and not in a rail.
    pub narrow: bool,
}

#[component(SnapshotScreen)]
pub fn snapshot_screen(props @ Props { ui, file, narrow, .. }: &Props) -> Html {
    let (t, node, no_cluster) = (ui.t, use_node_ref(), use_memo((), |()| Ptr::<Cluster>::default()));
    let size = use_size(&node);
    let target = if file.is_usable() { UploadTarget::SnapshotConfig } else { UploadTarget::Snapshot };
    let button = |&kind: &ViewKind| view_button(t, kind, file.view_kind, ui.on(SnapshotAction::Show(kind)));
    html! {
        <ContextProvider<QueryOrigin> context={QueryOrigin::File}>
            <div
                class={classes!("snapshot-screen", narrow.then_some("narrow"))}
                data-drop={upload::hint(ui, &target)}
                ondrop={upload::on_drop(ui, target)}
            >
                <header class="top" id="region-top">
                    <h1 class="brand">
                        <span>{ logo() }<span class="brand-name" lang="en">{ "etcdscope" }</span></span>
                    </h1>
                    <div class="top-end">
                        { language_select(t, &props.prefs) }
                        <button
                            class="button"
                            data-do="snapshot-close"
                            onclick={ui.on(SnapshotAction::Close)}
                        >
                            { icon(Icon::X) }
                            { t.s(msg::SNAPSHOT_CLOSE) }
                        </button>
                    </div>
                </header>
                if !file.views().is_empty() {
                    <nav
                        class={if *narrow { "bottom-bar" } else { "rail" }}
                        id="region-views"
                        aria-label={t.s(msg::VIEWS_LABEL)}
                    >
                        { for file.views().iter().map(button) }
                    </nav>
                }
                <main
                    class="card main"
                    data-shows={file.view_kind.id()}
                >
                    <SnapshotBar ui={ui.clone()} file={file.clone()} />
                    <div class="snapshot-body">
                        <section
                            class="view"
                            id="region-main"
                            ref={node}
                            tabindex="-1"
                            aria-label={t.s(terms::view(file.view_kind))}
                        >
                            if let Some(size) = size { { view(props, (*no_cluster).clone(), size) } }
                        </section>
                        if file.source().is_some() { { selected(props) } }
                    </div>
                </main>
            </div>
        </ContextProvider<QueryOrigin>>
    }
}

fn view(Props { ui, file, value, .. }: &Props, cluster: Ptr<Cluster>, size: Size) -> Html {
    let (ui, Snapshot { keys, bytes, .. }) = (ui.clone(), file);
    match file.view_kind {
        ViewKind::Keys => html! {
            <KeysView
                {ui}
                {cluster}
                selection={keys.clone()}
                value={value.found()}
                file={file.clone()}
                table={file.table}
                {size}
            />
        },
        ViewKind::Bytes => html! {
            <BytesView
                {ui}
                {cluster}
                subject={bytes.subject}
                hex={bytes.is_hex()}
                level={bytes.level}
                own={bytes.input.clone()}
                key_name={keys.key.clone()}
                typing={keys.typing.clone()}
                at={keys.at}
                revision={keys.revision}
                value={value.found()}
                not_found={if let QueryState::NotFound(reason) = value { Some(reason.clone()) } else { None }}
                path={Ptr::default()}
                span={None}
                read_only=true
            />
        },
        // Until the check has ended, this query would keep all others waiting.
        ViewKind::Encryption if file.verification.is_some() => html! { <CensusView {ui} /> },
        ViewKind::Storage => {
            html! { <StorageView {ui} {cluster} selection={file.storage.clone()} read_only=true epoch=0 /> }
        }
        ViewKind::Changes if let Some(comparison) = file.comparison.clone() => {
            html! { <DifferencesView {ui} state={file.clone()} {comparison} /> }
        }
        _ => verdict(&ui, file),
    }
}

/// Renders the selected value, or says why it is not decrypted.
fn selected(Props { ui, file, value, .. }: &Props) -> Html {
    let (t, found) = (ui.t, value.found());
    let revision = found.as_ref().filter(|value| value.error.is_none()).and_then(|value| value.revision);
    let mut steps = found.iter().flat_map(|value| &value.steps);
    let encrypted = steps.find(|step| step.stage == DecodeStage::Transformer && step.error.is_some());
    let reason = encrypted.map(|step| match file.has_keys {
        _ if step.found.starts_with("k8s:enc:kms:") => msg::SNAPSHOT_KMS,
        false => msg::SNAPSHOT_ENCRYPTED,
        true => msg::SNAPSHOT_WRONG_KEY,
    });
    let error =
        encrypted.and_then(|step| step.error.as_ref()).filter(|_| reason == Some(msg::SNAPSHOT_WRONG_KEY));
    html! {
        <section class="snapshot-value" id="region-panel" aria-labelledby="snapshot-value">
            <header class="card-head">
                <h2 id="snapshot-value">{ t.s(msg::INSPECTOR_VALUE) }</h2>
                if let Some((key, revision)) = file.keys.key.as_ref().zip(revision) {
                    <button
                        class="button small"
                        data-do="snapshot-export"
                        onclick={ui.on(Request::Export { key: key.to_vec(), revision })}
                    >
                        { icon(Icon::Download) }
                        { t.s(msg::SNAPSHOT_EXPORT) }
                    </button>
                }
            </header>
            if let Some(reason) = reason {
                <p class="pad ink2" data-cell="snapshot-encrypted">{ t.s(reason) }</p>
                if let Some(error) = error { <p class="err"><code lang="en">{ error }</code></p> }
            } else {
                { inspector::stored(ui, value, None, file.keys.revision) }
            }
        </section>
    }
}
