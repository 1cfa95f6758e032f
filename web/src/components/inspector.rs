//! Shows a value as text, above the description of the highlighted field. The arrow keys select each field in turn.

use protocol::ViewKind;
use protocol::query::{DataSource, Field, Form, Layer, Value};
use yew::prelude::*;

use super::field_footer::FieldFooter;
use super::hex::LayerRef;
use super::text::Text;
use crate::highlight::use_highlight;
use crate::state::components::field_footer::paths_in;
use crate::state::highlight::HighlightAction;
use crate::state::ptr::Ptr;
use crate::state::query::QueryState;
use crate::state::view::ViewAction;
use crate::state::views::bytes::{BytesAction, Subject};
use crate::ui::Ui;
use i18n::{Msg, T, msg, num, say};

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub value: Ptr<Value>,
    /// The source under which Bytes has this value, to be offered if it has no text.
    pub in_bytes: Option<Subject>,
}

/// Returns a value's fields, as the accessor of a [`LayerRef`].
pub fn fields(value: &Value) -> &[Field] {
    &value.fields
}

/// Returns a value's layer, as the accessor of a [`LayerRef`].
pub fn layer(value: &Value, index: usize) -> Option<&Layer> {
    value.layers.get(index)
}

/// Returns the index of the layer that can be read as text.
fn readable(value: &Value) -> Option<usize> {
    let position = |form| value.layers.iter().position(|l| l.form == form);
    [Form::Yaml, Form::Json, Form::Text].into_iter().find_map(position)
}

/// Says that a key does not exist, now or at a revision. A stale copy speaks only for itself.
pub fn absent(t: T, source: Option<&DataSource>, revision: Option<i64>) -> String {
    match revision {
        _ if let Some(DataSource::Stale(copy, _)) = source => {
            say!(t, msg::KEYS_ABSENT_MEMBER, member = copy.member)
        }
        Some(at) => say!(t, msg::KEYS_ABSENT_AT, n = num(at.unsigned_abs())),
        None => t.s(msg::KEYS_ABSENT).to_string(),
    }
}

/// Renders the value that a key has at a revision, or says why there is none.
pub fn stored(
    ui: &Ui,
    value: &QueryState<Ptr<Value>>,
    source: Option<&DataSource>,
    revision: Option<i64>,
) -> Html {
    match value {
        QueryState::Found(value) => {
            html! { <Inspector ui={ui.clone()} value={value.clone()} in_bytes={Subject::Stored} /> }
        }
        QueryState::NotFound(error) if error.is_empty() => {
            html! { <p class="pad ink2">{ absent(ui.t, source, revision) }</p> }
        }
        QueryState::NotFound(error) => html! { <p class="err"><code lang="en">{ error }</code></p> },
        QueryState::Loading | QueryState::Unavailable => Html::default(),
    }
}

#[component(Inspector)]
pub fn inspector(props: &Props) -> Html {
    let Props { ui, value, .. } = props;
    let (t, pinned) = (ui.t, use_highlight().pinned.clone());
    let error =
        value.error.as_ref().map(|error| html! { <p class="err"><code lang="en">{ error }</code></p> });
    let Some(index) = readable(value) else {
        return html! { <div class="inspector">{ error }{ without_text(props) }</div> };
    };
    let onkeydown = {
        let (highlight, value) = (ui.dispatcher.clone(), value.clone());
        move |e: KeyboardEvent| {
            let paths = paths_in(&value.layers[index], &value.fields);
            let at = paths.iter().position(|path| Some(*path) == pinned.as_deref());
            let next = match e.key().as_str() {
                _ if e.alt_key() || e.ctrl_key() || e.meta_key() => None,
                "ArrowDown" => paths.get(at.map_or(0, |at| at + 1)),
                "ArrowUp" => at.and_then(|at| paths.get(at.checked_sub(1)?)),
                "Home" => paths.first(),
                "End" => paths.last(),
                _ => None,
            };
            if let Some(&path) = next {
                e.prevent_default();
                highlight.dispatch(HighlightAction::Pin(Some(path.into())));
            }
        }
    };
    let at = LayerRef { result: value.clone(), fields, layer, index };
    let decoded = i18n::headline::decoded(t, value);
    html! {
        <div class="inspector" {onkeydown}>
            if decoded.is_some() || value.revision.is_some() {
                <p class="label inspector-note">
                    if let Some(note) = decoded { <span data-cell="decoded">{ note }</span> }
                    if let Some(revision) = value.revision {
                        <span class="nowrap">
                            { say!(t, msg::INSPECTOR_REVISION, n = num(revision.unsigned_abs())) }
                        </span>
                    }
                </p>
            }
            { error }
            <Text<Value>
                ui={ui.clone()}
                {at}
                label={value.title.clone()}
                is_listing=true
            />
            if !value.fields.is_empty() { <FieldFooter ui={ui.clone()} value={Some(value.clone())} /> }
        </div>
    }
}

/// Says why a value has no text, and leads to its bytes.
fn without_text(Props { ui, value, in_bytes }: &Props) -> Html {
    let reason = if value.error.is_some() { msg::INSPECTOR_UNREADABLE } else { msg::INSPECTOR_NO_OBJECT };
    let open = |subject| {
        ui.on_each([ViewAction::Bytes(BytesAction::Subject(subject)), ViewAction::Show(ViewKind::Bytes)])
    };
    html! {
        <div class="pad">
            <p class="ink2">{ ui.t.s(reason) }</p>
            if let Some(subject) = in_bytes.filter(|_| !value.layers.is_empty()) {
                <p class="row gap">
                    <button class="button small" data-do="details-bytes" onclick={open(subject)}>
                        { ui.t.s(msg::PAYLOAD_BYTES) }
                    </button>
                </p>
            }
        </div>
    }
}

/// Returns the locale key of a form's name.
pub fn layer_key(form: Form) -> Msg {
    match form {
        Form::Yaml => msg::LAYER_YAML,
        Form::Json => msg::LAYER_JSON,
        Form::Http => msg::LAYER_HTTP,
        Form::Protobuf => msg::LAYER_PROTOBUF,
        Form::Cbor => msg::LAYER_CBOR,
        Form::Stored => msg::LAYER_STORED,
        Form::Message => msg::LAYER_MESSAGE,
        Form::Text => msg::LAYER_TEXT,
    }
}

/// Renders the warning for a value whose decoded object lacks some of its protobuf fields.
pub fn unknown_fields(t: T, value: &Value) -> Option<Html> {
    let kubernetes = protocol::KUBERNETES.series();
    let warning = |text: String, fields: &[String]| {
        (!fields.is_empty()).then(|| {
            html! {
                <p class="warn" data-cell="unknown-fields">
                    { text }
                    { " " }
                    <code lang="en">{ fields.join(", ") }</code>
                </p>
            }
        })
    };
    let removed = warning(say!(t, msg::BYTES_REMOVED_FIELDS, kubernetes = kubernetes), &value.removed_fields);
    let unknown = warning(say!(t, msg::BYTES_UNKNOWN_FIELDS, kubernetes = kubernetes), &value.unknown_fields);
    (removed.is_some() || unknown.is_some()).then(|| removed.into_iter().chain(unknown).collect())
}
