//! Shows a value as text, as a tree of fields or as bytes, above the description of the highlighted field.

use protocol::query::{DataSource, Field, Form, Layer, StoredRow, Value};
use yew::prelude::*;

use super::field_footer::FieldFooter;
use super::hex::{Hex, LayerRef};
use super::size::{Size, use_size};
use super::text::Text;
use super::tree::Tree;
use crate::state::Ptr;
use crate::state::view::{ValueFormat, ViewAction};
use crate::ui::{Seg, Ui};
use i18n::{Msg, T, msg, num, say};

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub value: Ptr<Value>,
    /// The formats on offer. The first is the default.
    pub formats: &'static [ValueFormat],
    pub selected: Option<ValueFormat>,
}

/// Returns a value's fields, as the accessor of a [`LayerRef`].
pub fn fields(value: &Value) -> &[Field] {
    &value.fields
}

/// Returns a value's layer, as the accessor of a [`LayerRef`].
pub fn layer(value: &Value, index: usize) -> Option<&Layer> {
    value.layers.get(index)
}

/// Returns the index of the value's YAML or JSON layer.
pub fn readable(value: &Value) -> Option<usize> {
    [Form::Yaml, Form::Json].into_iter().find_map(|form| value.layers.iter().position(|l| l.form == form))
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

#[component(Inspector)]
pub fn inspector(props: &Props) -> Html {
    let Props { ui, value, .. } = props;
    let t = ui.t;
    let body = use_node_ref();
    let size = use_size(&body).unwrap_or_default();
    let selected_layer = use_state(|| None::<usize>);
    let text = readable(value);
    let available = |format: &ValueFormat| match format {
        ValueFormat::Text => text.is_some(),
        ValueFormat::Tree => !value.fields.is_empty(),
        ValueFormat::Bytes => !value.layers.is_empty(),
    };
    let formats: Vec<ValueFormat> = props.formats.iter().copied().filter(available).collect();
    let chosen = formats.iter().position(|format| Some(*format) == props.selected).unwrap_or(0);
    let format = formats.get(chosen).copied();
    let options: Vec<AttrValue> = formats.iter().map(|format| t.s(format.key()).into()).collect();
    let view = ui.view.clone();
    let choose = Callback::from(move |i: usize| view.dispatch(ViewAction::ValueFormat(formats[i])));
    let binary = value.layers.iter().position(|l| matches!(l.form, Form::Protobuf | Form::Cbor));
    let index = selected_layer.filter(|i| *i < value.layers.len()).or(binary).unwrap_or(0);
    // Of the layers, only the ciphertext and the row around it are shown as they are stored.
    let is_decoded = match (format, &value.row) {
        (Some(ValueFormat::Bytes), Some(StoredRow::Value { prefix: Some(_), .. })) => {
            !matches!(value.layers[index].form, Form::Stored | Form::Message)
        }
        (format, _) => matches!(format, Some(ValueFormat::Text | ValueFormat::Tree)),
    };
    let note = i18n::headline::decoded(t, value).filter(|_| is_decoded);
    let no_fields = if value.error.is_some() { msg::INSPECTOR_UNREADABLE } else { msg::INSPECTOR_NO_OBJECT };
    let at = |index| LayerRef { result: value.clone(), fields, layer, index };
    html! {
        <div class="inspector">
            <div class="toolbar">
                if format.is_some() { <Seg label={t.s(msg::INSPECTOR_FORMAT)} {options} {chosen} {choose} /> }
                <span class="spacer" />
                if format == Some(ValueFormat::Bytes) {
                    { layer_select(t, value, index, selected_layer.setter()) }
                } else if let Some(revision) = value.revision {
                    <span class="label cut">
                        { say!(t, msg::INSPECTOR_REVISION, n = num(revision.unsigned_abs())) }
                    </span>
                }
            </div>
            if let Some(note) = note { <p class="label pad-sides" data-cell="decoded">{ note }</p> }
            <div class="inspector-body" ref={body}>
                if let Some(error) = &value.error { <p class="err"><code lang="en">{ error }</code></p> }
                { match (format, text) {
                        (Some(ValueFormat::Text), Some(text)) => html! {
                            <Text<Value> ui={ui.clone()} at={at(text)} label={value.title.clone()} is_listing=true />
                        },
                        (Some(ValueFormat::Tree), _) => html! {
                            <Tree ui={ui.clone()} rows={(size.height / 20) as usize} value={value.clone()} />
                        },
                        (Some(ValueFormat::Bytes), _) => bytes(ui, at(index), size),
                        _ => html! { <p class="pad ink2">{ t.s(no_fields) }</p> },
                    } }
            </div>
            <FieldFooter ui={ui.clone()} value={Some(value.clone())} />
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

fn layer_select(t: T, value: &Value, selected: usize, select: UseStateSetter<Option<usize>>) -> Html {
    let onchange = move |e: Event| {
        select.set(e.target_unchecked_into::<web_sys::HtmlSelectElement>().value().parse().ok())
    };
    // YAML is only a rendering, unless it is the value's only layer.
    let layers = value.layers.iter().enumerate().filter(|(i, l)| l.form != Form::Yaml || *i == selected);
    html! {
        <select autocomplete="off" class="pick" aria-label={t.s(msg::INSPECTOR_LAYER)} {onchange}>
            for (i, l) in layers {
                <option value={i.to_string()} selected={i == selected}>{ t.s(layer_key(l.form)) }</option>
            }
        </select>
    }
}

fn bytes(ui: &Ui, at: LayerRef<Value>, size: Size) -> Html {
    let t = ui.t;
    let value = at.result.clone();
    let layer = &value.layers[at.index];
    let label = format!("{}, {}", t.s(layer_key(layer.form)), layer.name);
    let (wide, row_height) = if size.columns() >= 76 { (16, 20) } else { (8, 24) };
    let rows = ((size.height - 28) / row_height).max(4) as usize;
    html! {
        <div class="pad-sides scroll">
            <div class="label">
                <span class="mono" lang="en">{ &layer.name }</span>
                { " " }
                { say!(t, msg::BYTES, n = num(layer.total)) }
            </div>
            <Hex<Value> ui={ui.clone()} {at} {label} {rows} {wide} />
            <ul class="plain parts">
                for p in &layer.parts {
                    <li>
                        <span lang="en">{ &p.name }</span>
                        { " " }
                        <span class="mono dim-text">
                            { format!("{:x}–{:x}", p.start, p.end.saturating_sub(1)) }
                        </span>
                    </li>
                }
            </ul>
        </div>
    }
}

/// Renders the warning for a value whose decoded object lacks some of its protobuf fields.
pub fn unknown_fields(t: T, value: &Value) -> Option<Html> {
    (!value.unknown_fields.is_empty()).then(|| {
        html! {
            <p class="warn" data-cell="unknown-fields">
                { say!(t, msg::BYTES_UNKNOWN_FIELDS, kubernetes = protocol::KUBERNETES.series()) }
                { " " }
                <code lang="en">{ value.unknown_fields.join(", ") }</code>
            </p>
        }
    })
}
