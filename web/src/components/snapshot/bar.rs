//! The bar above the view while a database file is being read or is open. It says what the view shows.

use i18n::{msg, say};
use protocol::ViewKind;
use protocol::query::{DecodeStage, Value};
use yew::prelude::*;

use super::compare_form::CompareForm;
use super::work;
use crate::components::text_field::TextField;
use crate::components::upload;
use crate::state::components::files::upload::UploadTarget;
use crate::state::ptr::Ptr;
use crate::state::view::snapshot::{FileStatus, SnapshotAction, Work};
use crate::state::view::{View, ViewAction};
use crate::store::Handle;
use crate::ui::{Icon, Ui, icon, typed};

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub view: Handle<View>,
    /// The value of the selected key.
    pub value: Option<Ptr<Value>>,
}

/// What the bar can ask for.
#[derive(Clone, Copy, PartialEq)]
enum Form {
    Decrypt,
    Compare,
}

#[component(SnapshotBar)]
pub fn snapshot_bar(props: &Props) -> Html {
    let Props { ui, view, .. } = props;
    let t = ui.t;
    let form = use_state_eq(|| None);
    // A comparison or a request takes the place of the form that led to it.
    let state = &view.cluster.snapshot;
    use_effect_with(
        (state.comparison.as_ref().map(|comparison| comparison.baseline), state.work.is_some()),
        {
            let form = form.setter();
            move |_| form.set(None)
        },
    );
    // A configuration that is dropped on the view opens the form.
    use_effect_with(view.cluster.snapshot.config.clone(), {
        let form = form.setter();
        move |config| {
            if !config.is_empty() {
                form.set(Some(Form::Decrypt));
            }
        }
    });
    let close = |label: &'static str| {
        let (ui, form) = (ui.clone(), form.setter());
        let onclick = move |_| {
            form.set(None);
            ui.dispatch(SnapshotAction::Close);
        };
        html! { <button class="button small" data-do="snapshot-close" {onclick}>{ label }</button> }
    };
    let name = |name: &str| html! { <code class="name">{ name }</code> };
    let (status, content) = match &state.status {
        FileStatus::Closed => return Html::default(),
        FileStatus::Reading { name: file, percent } => (
            "reading",
            html! {
                <>
                    <span class="about" role="status">{ name(file) }{ t.s(msg::SNAPSHOT_READING) }</span>
                    <progress max="100" value={percent.to_string()} aria-label={t.s(msg::SNAPSHOT_PROGRESS)} />
                    { close(t.s(msg::SNAPSHOT_CANCEL)) }
                </>
            },
        ),
        FileStatus::Failed { name: file, error } => (
            "failed",
            html! {
                <>
                    <span class="about" role="alert">
                        { name(file) }
                        { t.s(msg::SNAPSHOT_FAILED) }
                        { " " }
                        <code lang="en">{ error }</code>
                    </span>
                    <button class="button small" onclick={upload::on_click(ui, UploadTarget::Snapshot)}>
                        { t.s(msg::SNAPSHOT_ANOTHER) }
                    </button>
                    { close(t.s(msg::PANEL_CLOSE)) }
                </>
            },
        ),
        FileStatus::Open(file) if view.shown_file().is_none() => (
            "hidden",
            html! {
                <>
                    <span class="about" role="status">
                        { say!(t, msg::SNAPSHOT_SIMULATED, name = file.name) }
                    </span>
                    <button
                        class="button small"
                        data-do="snapshot-show"
                        onclick={ui.on(ViewAction::Show(ViewKind::Storage))}
                    >
                        { t.s(msg::SNAPSHOT_SHOW) }
                    </button>
                    { close(t.s(msg::SNAPSHOT_CLOSE)) }
                </>
            },
        ),
        FileStatus::Open(file) => {
            let toggle = |own: Form, id: &'static str, label| {
                let (form, is_open) = (form.setter(), *form == Some(own));
                let onclick = move |_| form.set((!is_open).then_some(own));
                html! {
                    <button class="button small" data-do={id} aria-expanded={is_open.to_string()} {onclick}>
                        { t.s(label) }
                    </button>
                }
            };
            let is_busy = matches!(state.work, Some(Work::Busy | Work::ReadingOther(..)));
            let at = view.cluster.keys.at;
            let open = ui.on(protocol::snapshot::Request::Copy { revision: at, namespace: None });
            (
                "shown",
                html! {
                    <>
                        <span class="about" role="status">
                            { icon(Icon::Lock) }
                            { name(&file.name) }
                            { t.s(msg::SNAPSHOT_READ_ONLY) }
                        </span>
                        { export_button(props) }
                        { toggle(Form::Decrypt, "snapshot-decrypt", msg::SNAPSHOT_DECRYPT) }
                        { toggle(Form::Compare, "snapshot-compare", msg::SNAPSHOT_COMPARE) }
                        <button
                            class="button small"
                            data-do="snapshot-kubectl"
                            disabled={is_busy}
                            onclick={open}
                        >
                            if let Some(revision) = at {
                                { say!(t, msg::SNAPSHOT_KUBECTL_AT, revision) }
                            } else {
                                { t.s(msg::SNAPSHOT_KUBECTL) }
                            }
                        </button>
                        { close(t.s(msg::SNAPSHOT_CLOSE)) }
                        if *form == Some(Form::Decrypt) { { configuration(props) } }
                        if *form == Some(Form::Compare) && !is_busy {
                            <CompareForm ui={ui.clone()} info={file.info.clone()} />
                        }
                        { warnings(props) }
                        { for state.work.iter().map(|work| work::panel(ui, state, file, at, work)) }
                    </>
                },
            )
        }
    };
    html! {
        <section class="snapshot-bar" data-state={status} aria-label={t.s(msg::SNAPSHOT_LABEL)}>
            { content }
        </section>
    }
}

/// Returns the value that Keys or Bytes shows.
fn selected(props: &Props) -> Option<&Value> {
    props.value.as_deref().filter(|_| {
        matches!(props.view.view_kind, ViewKind::Keys | ViewKind::Bytes)
            && props.view.cluster.keys.key.is_some()
    })
}

fn export_button(props: &Props) -> Html {
    let revision = selected(props).filter(|value| value.error.is_none()).and_then(|value| value.revision);
    let Some((key, revision)) = props.view.cluster.keys.key.clone().zip(revision) else {
        return Html::default();
    };
    html! {
        <button
            class="button small"
            data-do="snapshot-export"
            onclick={props.ui.on(protocol::snapshot::Request::Export { key: key.to_vec(), revision })}
        >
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
                <TextField>
                    <textarea
                        class="mono area"
                        data-do="snapshot-config"
                        lang="en"
                        rows="4"
                        placeholder="kind: EncryptionConfiguration"
                        value={view.cluster.snapshot.config.to_string()}
                        oninput={move |e| input_ui.dispatch(SnapshotAction::Config(typed(&e).into()))}
                    />
                </TextField>
            </label>
            <button class="button small" onclick={upload::on_click(ui, UploadTarget::SnapshotConfig)}>
                { t.s(msg::OWN_OPEN) }
            </button>
        </div>
    }
}

/// Reports a wrong checksum or an invalid configuration, and explains why the selected value is not decrypted.
fn warnings(props: &Props) -> Html {
    let (t, state) = (props.ui.t, &props.view.cluster.snapshot);
    let steps = selected(props).into_iter().flat_map(|value| &value.steps);
    let encrypted =
        steps.filter(|step| step.stage == DecodeStage::Transformer).find(|step| step.error.is_some());
    html! {
        <>
            for file in state.altered_files() {
                <p class="bad" role="alert">
                    <code class="name">{ &file.name }</code>
                    { t.s(msg::SNAPSHOT_CHECKSUM) }
                </p>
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
