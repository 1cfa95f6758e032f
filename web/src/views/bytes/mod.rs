//! Bytes: a stored value, a request's payload or pasted bytes, explained field by field or as a dump.

mod blocks;
mod explained;
pub mod icicle;
mod layer_bar;
mod node_panel;
mod paste;
mod selectors;
mod tamper;

use std::rc::Rc;

use protocol::lesson::BytesTab;
use protocol::query::{
    Cluster, DecodeStage, DecryptHint, Form, Key, KeyQuery, Path, Step, StoredRow, Stride, Value,
};
use protocol::{SpanId, ViewKind};
use yew::prelude::*;

use self::blocks::Blocks;
use self::explained::Explained;
use self::icicle::Icicle;
use self::paste::DecoderForm;
use self::tamper::TamperPanel;
use crate::actions::changes;
use crate::components::headline_bar::headline_bar;
use crate::components::hex::{Hex, LayerRef};
use crate::components::inspector::{absent, fields, layer, unknown_fields};
use crate::components::size::Size;
use crate::query::{self, use_query};
use crate::state::Ptr;
use crate::state::view::{DecoderInput, KeysAction, Subject, ViewAction};
use crate::state::views::bytes::BytesAction;
use crate::state::views::bytes::layers::{self, Level};
use crate::ui::{Seg, Ui};
use i18n::{headline, key_text, msg, num, say};

/// Below this height in px, the layers and the hex do not fit together.
const SHORT: i32 = 440;
/// The same under a lesson, whose steps are about the hex.
const SHORT_IN_LESSON: i32 = 700;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub cluster: Ptr<Cluster>,
    pub subject: Subject,
    /// Whether the Hex tab is selected.
    pub hex: bool,
    pub level: Level,
    pub own: Rc<DecoderInput>,
    pub key_name: Option<Rc<[u8]>>,
    /// An incomplete key.
    pub typing: Option<String>,
    /// The revision at which keys are suggested.
    pub at: Option<i64>,
    pub revision: Option<i64>,
    pub value: Option<Ptr<Value>>,
    pub not_found: Option<String>,
    /// The stages of the selected request.
    pub path: Ptr<Path>,
    pub span: Option<SpanId>,
    /// Whether stored values come from a database file.
    pub read_only: bool,
    pub paused: bool,
    pub stride: Stride,
    pub size: Size,
}

#[component(BytesView)]
pub fn bytes_view(props: &Props) -> Html {
    let t = props.ui.t;
    let view = props.ui.view.clone();
    let choose = move |i: usize| {
        view.dispatch(ViewAction::Bytes(BytesAction::Tab([BytesTab::Explained, BytesTab::Hex][i])))
    };
    let options: Vec<AttrValue> = vec![t.s(msg::BYTES_EXPLAINED).into(), t.s(msg::BYTES_HEX).into()];
    let other_source = |subject: Subject| {
        let view = props.ui.view.clone();
        let onclick = move |_| view.dispatch(ViewAction::Bytes(BytesAction::Subject(subject)));
        html! {
            <button class="button quiet" data-source={subject.name()} {onclick}>
                { t.s(subject.key()) }
            </button>
        }
    };
    let key = props.key_name.as_deref().filter(|_| props.subject == Subject::Stored);
    let history =
        use_query(key.map(|key| KeyQuery { key: key.to_vec(), around: props.revision, with_fields: false }))
            .found();
    let suggestions =
        use_query(props.typing.as_deref().map(|search| query::key_suggestions(search, props.at)));
    // A short main area shows either the hex or the layers.
    let short = props.size.height < if props.ui.in_lesson() { SHORT_IN_LESSON } else { SHORT };
    let show_layers = use_state(|| false);
    let failed =
        props.value.as_ref().is_some_and(|value| value.steps.iter().any(|step| step.error.is_some()));
    let sections: Vec<AttrValue> = vec![t.s(msg::TREE_BYTES).into(), t.s(msg::BYTES_LAYERS).into()];
    let choose_section = {
        let show_layers = show_layers.setter();
        Callback::from(move |i| show_layers.set(i == 1))
    };
    // Only the current value of a key can be tampered with.
    let current = props
        .key_name
        .clone()
        .zip(props.value.clone())
        .filter(|_| props.subject == Subject::Stored && props.revision.is_none() && !props.read_only);
    let tamper_open = use_state(|| false);
    let tampered = current.as_ref().is_some_and(|(_, value)| value.tampered.is_some());
    let source = (!props.read_only).then_some(&props.cluster.source);
    let line = match (props.subject, &props.value) {
        (Subject::Stored, Some(value)) => headline::bytes(t, source, value, None),
        (Subject::Stored, None) => source.and_then(|source| headline::doubt(t, source)),
        (Subject::Request, Some(value)) if props.path.request.trace > 0 => {
            headline::bytes(t, Some(&props.cluster.source), value, Some(&props.path.explanation))
        }
        (Subject::Pasted, Some(value)) if !props.hex && !props.ui.in_lesson() => headline::pasted(t, value),
        (Subject::Request | Subject::Pasted, _) => None,
    };
    let needs_steps = props.subject == Subject::Pasted && line.is_none();
    let is_unavailable =
        props.subject == Subject::Stored && source.is_some_and(|source| source.copy().is_none());
    let selectors = match props.subject {
        Subject::Stored => selectors::stored(props, history.as_deref(), suggestions.found().as_deref()),
        Subject::Request => selectors::request(props),
        Subject::Pasted => html! { <span class="label cut">{ t.s(msg::OWN_PRIVATE) }</span> },
    };
    let toggle_tamper = tamper_open.clone();
    html! {
        <div class="by">
            <div class="panel-head">
                { selectors }
                <span class="spacer" />
                if current.is_some() && !tampered {
                    <button
                        class="button quiet"
                        data-do="tamper"
                        aria-expanded={tamper_open.to_string()}
                        onclick={move |_| toggle_tamper.set(!*toggle_tamper)}
                    >
                        { t.s(msg::TAMPER_OPEN) }
                    </button>
                }
                <span
                    class="row other-sources"
                    role="group"
                    aria-label={t.s(msg::BYTES_SOURCE)}
                >
                    { for Subject::ALL.into_iter().filter(|subject| *subject != props.subject).map(other_source) }
                </span>
                <Seg label={t.s(msg::INSPECTOR_FORMAT)} {options} chosen={usize::from(props.hex)} {choose} />
                if props.hex && short && props.value.is_some() {
                    <Seg
                        label={t.s(msg::VIEW_SECTION)}
                        options={sections}
                        chosen={usize::from(*show_layers)}
                        choose={choose_section}
                    />
                }
            </div>
            { headline_bar(&props.ui, &props.cluster, line) }
            if let Some((key_name, value)) = current.filter(|_| *tamper_open || tampered) {
                <TamperPanel
                    key={key_text(&key_name)}
                    ui={props.ui.clone()}
                    key_name={key_name.clone()}
                    {value}
                    hex={props.hex}
                    paused={props.paused}
                    stride={props.stride}
                />
            }
            if props.subject == Subject::Pasted {
                <DecoderForm ui={props.ui.clone()} own={props.own.clone()} small={props.value.is_some()} />
            }
            if let Some(warning) = props.value.as_ref().and_then(|value| unknown_fields(props.ui.t, value)) {
                <div class="pad-sides">{ warning }</div>
            }
            if let Some(value) = props.value.as_ref().filter(|_| !props.hex) {
                if needs_steps {
                    { steps(props, value) }
                } else if let Some(error) = &value.error {
                    <p class="err"><code lang="en">{ error }</code></p>
                }
                { explained(props, value) }
            } else if let Some(value) = &props.value {
                if props.size.height >= SHORT || *show_layers || failed { { steps(props, value) } }
                if (!short || *show_layers) && !matches!(value.row, Some(StoredRow::Tombstone { .. })) {
                    <Icicle ui={props.ui.clone()} value={value.clone()} size={props.size} />
                }
                if !short || !*show_layers {
                    { hex(props, value) }
                }
            } else if let Some(why) = props.not_found.as_ref().filter(|why| !why.is_empty()) {
                <p class="err"><code lang="en">{ why }</code></p>
            } else if props.not_found.is_some() && props.subject == Subject::Stored {
                <p class="pad ink2">
                    { absent(t, source, props.revision) }
                    { " " }
                    { history.and_then(|key| tombstone_link(props, &key)) }
                </p>
            } else if props.subject != Subject::Pasted && !is_unavailable {
                { empty_state(props) }
            }
        </div>
    }
}

/// Renders a link to the tombstone that makes a key absent.
fn tombstone_link(props: &Props, key: &Key) -> Option<Html> {
    let row = key.history.iter().rfind(|row| props.revision.is_none_or(|at| row.mod_revision <= at))?;
    let (view, revision) = (props.ui.view.clone(), (row.version == 0).then_some(row.mod_revision)?);
    let onclick = move |_| view.dispatch(ViewAction::Keys(KeysAction::Revision(Some(revision))));
    Some(html! {
        <button class="link" {onclick}>{ say!(props.ui.t, msg::BYTES_SHOW_TOMBSTONE, revision) }</button>
    })
}

/// Renders the layers, and the rows of the selected one.
fn explained(props: &Props, value: &Ptr<Value>) -> Html {
    let ui = &props.ui;
    let by_stage = props.subject == Subject::Request && value.row.is_none();
    let Some((level, layer)) = layers::shown(value, if by_stage { Level::Value } else { props.level }) else {
        return Html::default();
    };
    let action = value.trace.filter(|_| !ui.in_lesson()).map(|trace| {
        let (ui, label) = (ui.clone(), ui.t.s(msg::CHANGES_STEP));
        html! {
            <button
                class="button small"
                data-do="step-write"
                onclick={move |_| changes::step_through(&ui, trace)}
            >
                { label }
            </button>
        }
    });
    html! {
        <>
            if by_stage {
                { layer_bar::of_request(ui, &props.path, props.span.or(layers::default_span(&props.path))) }
            } else if layers::levels(value).len() > 1 {
                { layer_bar::of_value(ui, &props.cluster, value, level) }
            }
            <Explained
                key={format!("{} {layer}", value.title)}
                ui={ui.clone()}
                value={value.clone()}
                {layer}
                flipped={value.flipped.filter(|_| level == Level::Value)}
                action={action.unwrap_or_default()}
            />
        </>
    }
}

/// Explains how to select a value, with shortcuts.
fn empty_state(props: &Props) -> Html {
    let t = props.ui.t;
    if props.subject == Subject::Request {
        return html! { <p class="pad ink2">{ t.s(msg::BYTES_FOLLOW) }</p> };
    }
    let written = props
        .path
        .spans
        .iter()
        .find_map(|s| s.attributes.key())
        .filter(|key| key.starts_with('/') && !props.read_only);
    let view = props.ui.view.clone();
    let open = Callback::from(move |_: MouseEvent| view.dispatch(ViewAction::Show(ViewKind::Keys)));
    html! {
        <div class="pad ink2">
            <p>{ t.s(msg::BYTES_CHOOSE) }</p>
            <div class="row gap wrap">
                { for written.map(|key| {
                    let (view, chosen) = (props.ui.view.clone(), Rc::<[u8]>::from(key.as_bytes()));
                    let choose = Callback::from(move |_: MouseEvent| {
                        view.dispatch(ViewAction::Keys(KeysAction::Select(Some(chosen.clone()))))
                    });
                    html! {
                        <button class="button small mono" lang="en" data-do="written" onclick={choose}>
                            { key.to_string() }
                        </button>
                    }
                }) }
                <button class="button small" onclick={open}>{ t.s(msg::VIEW_KEYS) }</button>
            </div>
        </div>
    }
}

/// Renders the result of each decoding stage, and the error of the one that failed.
fn steps(props: &Props, value: &Value) -> Html {
    let t = props.ui.t;
    let one = |s: &Step| {
        let (id, name) = match s.stage {
            DecodeStage::Input => ("input", t.s(msg::STEP_INPUT)),
            DecodeStage::Transformer => ("transformer", t.s(msg::STEP_TRANSFORMER)),
            DecodeStage::Codec => ("codec", t.s(msg::STEP_CODEC)),
            DecodeStage::Decode => ("decode", t.s(msg::STEP_DECODE)),
        };
        let size = if s.stage == DecodeStage::Decode { msg::STEP_AS_JSON } else { msg::BYTES };
        html! {
            <li class={s.error.as_ref().map(|_| "bad")} data-step={id}>
                <span class="label">{ if s.error.is_some() { "✕ " } else { "✓ " } }{ name }</span>
                <b class="mono" lang="en">{ &s.found }</b>
                if let Some(why) = &s.error {
                    <code lang="en">{ why }</code>
                } else {
                    <span class="label">{ say!(t, size, n = num(s.after)) }</span>
                }
            </li>
        }
    };
    let failed = value.steps.iter().find(|s| s.error.is_some());
    let hint = failed.and_then(|s| match s.stage {
        _ if value.tampered.is_some() => None,
        _ if s.is_compressed => Some(t.s(msg::HINT_COMPRESSED).into()),
        _ if s.missing > 0 => Some(say!(t, msg::HINT_CUT, n = num(s.missing))),
        DecodeStage::Transformer => match (s.hint, props.subject == Subject::Pasted) {
            (DecryptHint::Malformed, is_pasted) => is_pasted.then(|| t.s(msg::HINT_MALFORMED).into()),
            (DecryptHint::BothKeys, true) => Some(t.s(msg::HINT_BOTH_KEYS).into()),
            _ => Some(t.s(msg::HINT_TRANSFORMER).into()),
        },
        DecodeStage::Codec => Some(say!(t, msg::HINT_CODEC, kubernetes = protocol::KUBERNETES.series())),
        DecodeStage::Input => Some(t.s(msg::HINT_INPUT).into()),
        DecodeStage::Decode => None,
    });
    html! {
        <>
            <ol class="plain crumbs" aria-label={t.s(msg::BYTES_STEPS)} aria-live="polite">
                { for value.steps.iter().map(one) }
            </ol>
            if let Some(hint) = hint { <p class="pad-sides ink2">{ hint }</p> }
        </>
    }
}

fn hex(props: &Props, value: &Ptr<Value>) -> Html {
    let t = props.ui.t;
    let at = |form: Form| value.layers.iter().position(|l| l.form == form);
    let encrypted = at(Form::Stored);
    let plain = [Form::Protobuf, Form::Cbor, Form::Json, Form::Http, Form::Text].into_iter().find_map(at);
    // If the value cannot be decrypted, only the stored bytes are shown.
    let (plain, encrypted) = match (plain, encrypted) {
        (Some(plain), encrypted) => (plain, encrypted),
        (None, Some(encrypted)) => (encrypted, None),
        (None, None) => match value.layers.len() {
            0 => return Html::default(),
            n => (n - 1, None),
        },
    };
    let [cipher_heading, plain_heading] = match props.subject {
        _ if value.row.is_some() && value.layers[plain].form == Form::Message => [msg::BYTES_STORED_ROW; 2],
        _ if value.row.is_some() => [msg::BYTES_ENCRYPTED, msg::BYTES_STORED],
        Subject::Request => [msg::BYTES_REQUEST_ENCRYPTED, msg::BYTES_REQUEST],
        Subject::Stored | Subject::Pasted => [msg::ENCRYPTION_VALUE_ENCRYPTED, msg::INSPECTOR_BYTES],
    };
    let single_layer = |index, head| {
        html! {
            <div class="pad-sides">
                <p class="label">{ t.s(head) }</p>
                <Hex<Value>
                    ui={props.ui.clone()}
                    at={LayerRef { result: value.clone(), fields, layer, index }}
                    label={t.s(head)}
                    rows={if encrypted.is_some() { 5 } else { 10 }}
                    wide=8
                />
            </div>
        }
    };
    let columns = props.size.columns();
    match [16, 8].into_iter().find(|&n| blocks::columns(n, encrypted.is_some()) <= columns) {
        Some(row_bytes) => html! {
            <Blocks
                ui={props.ui.clone()}
                value={value.clone()}
                {plain}
                {encrypted}
                headings={[cipher_heading, plain_heading]}
                rows={(props.size.height / 20) as usize}
                {row_bytes}
            />
        },
        None => {
            html! {
                <>
                    { for encrypted.map(|index| single_layer(index, cipher_heading)) }
                    { single_layer(plain, if encrypted.is_some() { msg::BYTES_PLAIN } else { plain_heading }) }
                </>
            }
        }
    }
}
