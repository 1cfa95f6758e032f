//! The bar above the view while a database file is being read or is open. It says what the view shows.

use i18n::{msg, say};
use protocol::ViewKind;
use protocol::query::{DecodeStage, Value};
use protocol::snapshot::Checksum;
use yew::prelude::*;

use crate::actions::snapshot::{self, dispatch};
use crate::actions::upload;
use crate::state::Ptr;
use crate::state::components::files::upload::Target;
use crate::state::components::snapshot::{OpenFile, SnapshotAction, Status};
use crate::state::view::{View, ViewAction};
use crate::store::Handle;
use crate::ui::{Ui, icon, typed};

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub view: Handle<View>,
    /// The value of the selected key.
    pub value: Option<Ptr<Value>>,
}

#[component(SnapshotBar)]
pub fn snapshot_bar(props: &Props) -> Html {
    let Props { ui, view, .. } = props;
    let t = ui.t;
    let editing = use_state_eq(|| false);
    // A configuration that is dropped on the view opens the form.
    use_effect_with(view.cluster.snapshot.config.clone(), {
        let editing = editing.setter();
        move |config| {
            if !config.is_empty() {
                editing.set(true);
            }
        }
    });
    let close = |label: &'static str| {
        let (ui, editing) = (ui.clone(), editing.setter());
        let onclick = move |_| {
            editing.set(false);
            dispatch(&ui, SnapshotAction::Close);
        };
        html! { <button class="btn sm" data-do="snapshot-close" {onclick}>{ label }</button> }
    };
    let name = |name: &str| html! { <code class="name">{ name }</code> };
    let (state, content) = match &view.cluster.snapshot.status {
        Status::Closed => return Html::default(),
        Status::Reading { name: file, percent } => (
            "reading",
            html! {
                <>
                    <span class="about" role="status">{ name(file) }{ t.s(msg::SNAPSHOT_READING) }</span>
                    <progress max="100" value={percent.to_string()} aria-label={t.s(msg::SNAPSHOT_PROGRESS)} />
                    { close(t.s(msg::SNAPSHOT_CANCEL)) }
                </>
            },
        ),
        Status::Failed { name: file, error } => (
            "failed",
            html! {
                <>
                    <span class="about" role="alert">
                        { name(file) }
                        { t.s(msg::SNAPSHOT_FAILED) }
                        { " " }
                        <code lang="en">{ error }</code>
                    </span>
                    <button class="btn sm" onclick={upload::on_click(ui, Target::Snapshot)}>
                        { t.s(msg::SNAPSHOT_ANOTHER) }
                    </button>
                    { close(t.s(msg::PANEL_CLOSE)) }
                </>
            },
        ),
        Status::Open(file) if view.shown_file().is_none() => {
            let dispatcher = ui.view.clone();
            (
                "hidden",
                html! {
                    <>
                        <span class="about" role="status">
                            { say!(t, msg::SNAPSHOT_SIMULATED, name = file.name) }
                        </span>
                        <button
                            class="btn sm"
                            data-do="snapshot-show"
                            onclick={move |_| dispatcher.dispatch(ViewAction::Show(ViewKind::Storage))}
                        >
                            { t.s(msg::SNAPSHOT_SHOW) }
                        </button>
                        { close(t.s(msg::SNAPSHOT_CLOSE)) }
                    </>
                },
            )
        }
        Status::Open(file) => {
            let toggle = editing.clone();
            (
                "shown",
                html! {
                    <>
                        <span class="about" role="status">
                            { icon("lock") }
                            { name(&file.name) }
                            { t.s(msg::SNAPSHOT_READ_ONLY) }
                        </span>
                        { export_button(props) }
                        <button
                            class="btn sm"
                            data-do="snapshot-decrypt"
                            aria-expanded={editing.to_string()}
                            onclick={move |_| toggle.set(!*toggle)}
                        >
                            { t.s(msg::SNAPSHOT_DECRYPT) }
                        </button>
                        { close(t.s(msg::SNAPSHOT_CLOSE)) }
                        if *editing { { configuration(props) } }
                        { warnings(props, file) }
                    </>
                },
            )
        }
    };
    html! {
        <section class="snapshot-bar" data-state={state} aria-label={t.s(msg::SNAPSHOT_LABEL)}>
            { content }
        </section>
    }
}

/// Returns the value that Keys or Bytes shows.
fn selected(props: &Props) -> Option<&Value> {
    props
        .value
        .as_deref()
        .filter(|_| props.view.view_kind != ViewKind::Storage && props.view.cluster.keys.key.is_some())
}

fn export_button(props: &Props) -> Html {
    let revision = selected(props).filter(|value| value.error.is_none()).and_then(|value| value.revision);
    let Some((key, revision)) = props.view.cluster.keys.key.clone().zip(revision) else {
        return Html::default();
    };
    html! {
        <button class="btn sm" data-do="snapshot-export" onclick={move |_| snapshot::export(&key, revision)}>
            { props.ui.t.s(msg::SNAPSHOT_EXPORT) }
        </button>
    }
}

/// Renders the form for the EncryptionConfiguration.
fn configuration(Props { ui, view, .. }: &Props) -> Html {
    let (t, input_ui) = (ui.t, ui.clone());
    html! {
        <div class="snapshot-config">
            <label>
                <span class="label">{ t.s(msg::SNAPSHOT_CONFIG) }</span>
                <textarea
                    class="mono area"
                    data-do="snapshot-config"
                    lang="en"
                    rows="4"
                    spellcheck="false"
                    autocomplete="off"
                    placeholder="kind: EncryptionConfiguration"
                    value={view.cluster.snapshot.config.to_string()}
                    oninput={move |e| dispatch(&input_ui, SnapshotAction::Config(typed(&e).into()))}
                />
            </label>
            <button class="btn sm" onclick={upload::on_click(ui, Target::SnapshotConfig)}>
                { t.s(msg::OWN_OPEN) }
            </button>
        </div>
    }
}

/// Reports a wrong checksum or an invalid configuration, and explains why the selected value is not decrypted.
fn warnings(props: &Props, file: &OpenFile) -> Html {
    let (t, state) = (props.ui.t, &props.view.cluster.snapshot);
    let steps = selected(props).into_iter().flat_map(|value| &value.steps);
    let encrypted =
        steps.filter(|step| step.stage == DecodeStage::Transformer).find(|step| step.error.is_some());
    html! {
        <>
            if file.info.checksum == Checksum::Mismatch {
                <p class="bad" role="alert">{ t.s(msg::SNAPSHOT_CHECKSUM) }</p>
            }
            if let Some(error) = &state.config_error {
                <p class="bad" role="alert"><code lang="en">{ error }</code></p>
            } else if let Some(step) = encrypted {
                <p data-cell="snapshot-encrypted">
                    { match () {
                () if step.found.starts_with("k8s:enc:kms:") => t.s(msg::SNAPSHOT_KMS),
                () if state.config.trim().is_empty() => t.s(msg::SNAPSHOT_ENCRYPTED),
                () => t.s(msg::SNAPSHOT_WRONG_KEY),
            } }
                </p>
            }
        </>
    }
}
