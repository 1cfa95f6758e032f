//! Bytes: where the marked value is in a stored value, a request's payload or pasted bytes.

mod blocks;
mod explained;
mod layer_bar;
mod node_panel;
mod paste;
mod selectors;
mod tamper;

use std::rc::Rc;

use i18n::headline::{self, Headline, Tone};
use i18n::{T, key_text, msg, num, say};
use protocol::lesson::BytesTab;
use protocol::query::{Cluster, DecodeStage, DecodeStep, DecryptHint, Form, Key, KeyQuery, Path, Value};
use protocol::{SpanId, ViewKind};
use yew::prelude::*;

use self::blocks::Blocks;
use self::explained::{Explained, Outline, use_outline};
use self::node_panel::node_panel;
use self::paste::DecoderForm;
use self::tamper::TamperPanel;
use crate::components::hex::{Hex, LayerRef};
use crate::components::inspector::{absent, fields, layer, unknown_fields};
use crate::components::size::Size;
use crate::components::view_layout::{MIN_DETAIL_HEIGHT, MenuItem, ViewLayout};
use crate::effects::query::{self, use_query};
use crate::highlight::use_highlight;
use crate::state::components::cells::first_byte;
use crate::state::frame::parts::{Tool, Tools};
use crate::state::highlight::Highlight;
use crate::state::ptr::Ptr;
use crate::state::view::ViewAction;
use crate::state::views::bytes::layers::{self, Level};
use crate::state::views::bytes::{BytesAction, DecoderInput, Subject};
use crate::state::views::keys::KeysAction;
use crate::ui::{Seg, Ui};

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
    #[prop_or_default]
    pub read_only: bool,
}

impl Props {
    /// Reports whether the bytes are those of a request's stage, and not a row of the store.
    fn is_stage(&self, value: &Value) -> bool {
        self.subject == Subject::Request && value.row.is_none()
    }

    /// Returns the level that *Explained* shows, and the index of its layer.
    fn explained(&self) -> Option<(Level, usize)> {
        let value = self.value.as_ref().filter(|_| !self.hex)?;
        layers::shown(value, if self.is_stage(value) { Level::Value } else { self.level })
    }

    /// Returns the key and its value if that is the current one, which alone can be tampered with.
    fn current(&self, history: Option<&Key>) -> Option<(Rc<[u8]>, Ptr<Value>)> {
        let newest = history.and_then(Key::newest).map(|row| row.mod_revision);
        let is_newest = self.revision.is_none() || self.revision == newest;
        let is_current = self.subject == Subject::Stored && is_newest && !self.read_only;
        self.key_name.clone().zip(self.value.clone()).filter(|_| is_current)
    }
}

#[component(BytesView)]
pub fn bytes_view(props: &Props) -> Html {
    let (ui, t, highlight) = (&props.ui, props.ui.t, use_highlight());
    let key = props.key_name.as_deref().filter(|_| props.subject == Subject::Stored);
    let history =
        use_query(key.map(|key| KeyQuery { key: key.to_vec(), around: props.revision, with_fields: false }))
            .found();
    let suggestions =
        use_query(props.typing.as_deref().map(|search| query::key_suggestions(search, props.at)));
    let (has_stages, is_tampering) = (use_state(|| false), use_state(|| false));
    let (level, index) = props.explained().unzip();
    let index = index.or_else(|| Some(layers::dumped(props.value.as_ref().filter(|_| props.hex)?)?.0));
    let flipped =
        props.value.as_ref().and_then(|value| value.flipped).filter(|_| level == Some(Level::Value));
    let outline = use_outline(ui, props.value.clone().zip(index), flipped);

    let selectors = match (props.subject, ui.parts.offers(Tool::Chooser)) {
        (Subject::Stored, true) => {
            selectors::stored(props, history.as_deref(), suggestions.found().as_deref())
        }
        (Subject::Request, true) if *has_stages || props.span.is_some() => selectors::request(props),
        _ => selectors::fixed(props),
    };
    let current = props.current(history.as_deref());
    let can_tamper = current.as_ref().is_some_and(|(_, value)| value.tampered.is_none());
    let tamper = current.map(|(key_name, value)| {
        let (key, open) = (key_text(&key_name), is_tampering.setter());
        let (ui, close) = (ui.clone(), move |()| open.set(false));
        html! { <TamperPanel {key} {ui} {key_name} {value} hex={props.hex} {close} /> }
    });
    let (effect, form) = match props.value.as_ref().and_then(|value| value.tampered) {
        Some(_) => (tamper.filter(|_| ui.parts.headline), None),
        None => (None, tamper.filter(|_| *is_tampering && ui.parts.offers(Tool::Operations))),
    };
    let invites = !props.hex && ui.parts.tools != Tools::None;
    let explains = |outline: &&Outline| outline.selected().is_some() || invites && outline.layer().total > 0;
    let detail = outline.as_ref().filter(explains).map(|outline| node_panel(ui, outline, &highlight));
    let view = ui.dispatcher.clone();
    let choose = move |i: usize| {
        view.dispatch(ViewAction::Bytes(BytesAction::Tab([BytesTab::Explained, BytesTab::Hex][i])))
    };
    let options: Vec<AttrValue> = vec![t.s(msg::BYTES_EXPLAINED).into(), t.s(msg::BYTES_HEX).into()];
    let tabs = html! {
        <Seg label={t.s(msg::INSPECTOR_FORMAT)} {options} chosen={usize::from(props.hex)} {choose} />
    };
    html! {
        <div class="by">
            <ViewLayout
                ui={ui.clone()}
                headline={headline(props, outline.as_ref(), &highlight)}
                cluster={props.cluster.clone()}
                tools={vec![(Tool::Tabs, tabs)]}
                menu={menu(props, &has_stages, can_tamper.then_some(&is_tampering))}
                notes={effect.unwrap_or_default()}
                figure={figure(props, selectors, outline, history.as_deref())}
                detail={form.or(detail)}
            />
        </div>
    }
}

/// Says what the bytes are, and where among them the marked value is.
fn headline(props: &Props, outline: Option<&Outline>, highlight: &Highlight) -> Option<Headline> {
    let (t, cluster) = (props.ui.t, &props.cluster);
    let source = (!props.read_only).then_some(&cluster.source);
    let request = (props.subject == Subject::Request).then_some(&props.path.explanation);
    let no_bytes = || Headline::new(Tone::Plain, t.s(msg::LINE_BYTES_NONE), "");
    let line = match (props.subject, &props.value) {
        (Subject::Pasted, value) => headline::pasted(t, value.as_deref()),
        (Subject::Stored, Some(value)) => headline::bytes(t, source, value, None),
        (Subject::Stored, None) if props.read_only || !cluster.is_loading() => {
            let gone = |_| Headline::new(Tone::Warning, absent(t, source, props.revision), "");
            let doubt = source.and_then(|source| headline::doubt(t, source));
            doubt
                .or_else(|| props.key_name.is_none().then(no_bytes))
                .or_else(|| props.not_found.as_ref().filter(|why| why.is_empty()).map(gone))
        }
        (Subject::Request, _) if props.path.request.trace == 0 && !cluster.is_loading() => Some(no_bytes()),
        (Subject::Request, Some(value)) if props.path.request.trace > 0 => {
            headline::bytes(t, Some(&cluster.source), value, request)
        }
        (Subject::Stored | Subject::Request, _) => None,
    }?;
    // It does not follow the pointer, which would move the rows beneath it.
    let followed = highlight.default.as_deref().filter(|_| highlight.bytes.is_none());
    let has_failed = request.is_some_and(|e| e.outcome.is_failure());
    if let Some(outline) = outline.filter(|outline| outline.selected().is_some())
        && !(has_failed || props.is_stage(&outline.value))
        && let Some(path) = highlight.pinned.as_deref().or(followed)
        && let Some((name, place)) = layers::place(&outline.value, outline.layer(), path)
    {
        return Some(line.locating(t, name, place));
    }
    Some(line)
}

fn menu(
    props: &Props,
    has_stages: &UseStateHandle<bool>,
    is_tampering: Option<&UseStateHandle<bool>>,
) -> Vec<MenuItem> {
    let source = |subject: Subject| {
        let view = props.ui.dispatcher.clone();
        let choose =
            Callback::from(move |()| view.dispatch(ViewAction::Bytes(BytesAction::Subject(subject))));
        let is_on = Some(subject == props.subject);
        MenuItem { tool: Tool::Chooser, name: subject.name(), label: subject.key(), is_on, choose }
    };
    let toggle = |tool, name, label, state: &UseStateHandle<bool>| {
        let (is_on, state) = (**state, state.setter());
        MenuItem {
            tool,
            name,
            label,
            is_on: Some(is_on),
            choose: Callback::from(move |()| state.set(!is_on)),
        }
    };
    if props.read_only {
        return Vec::new();
    }
    let mut items = Vec::from(Subject::ALL.map(source));
    if props.subject == Subject::Request && props.span.is_none() {
        items.push(toggle(Tool::Chooser, "stages", msg::BYTES_STAGES, has_stages));
    }
    if let Some((key, _)) = props.value.as_ref().and_then(|value| value.newer.clone()) {
        let (view, stored) = (props.ui.dispatcher.clone(), source(Subject::Stored));
        let choose = stored.choose.reform(move |()| {
            view.dispatch(KeysAction::Select(Some(key.as_slice().into())));
        });
        items.push(MenuItem { name: "newer", label: msg::BYTES_NEWER, is_on: None, choose, ..stored });
    }
    if let Some(is_tampering) = is_tampering {
        items.push(toggle(Tool::Operations, "tamper", msg::TAMPER_OPEN, is_tampering));
    }
    items
}

fn figure(
    props: &Props,
    selectors: Html,
    outline: Option<Outline>,
    history: Option<&Key>,
) -> Callback<Size, Html> {
    let (ui, value, level) = (&props.ui, props.value.as_ref(), props.explained().map(|(level, _)| level));
    let layers = value.zip(level).map(|(value, level)| layers(props, value, level));
    let above = html! {
        <>
            if props.subject == Subject::Pasted && ui.parts.offers(Tool::Chooser) {
                <DecoderForm ui={ui.clone()} own={props.own.clone()} small={value.is_some()} />
            }
            <div
                class="bytes-caption"
            >
                { selectors }
                { layers }
            </div>
            <div class="bytes-notes">
                if let Some(value) = value {
                    { level.map(|level| layer_bar::note(ui, &props.cluster, value, level)) }
                    { unknown_fields(ui.t, value) }
                    if props.subject == Subject::Pasted && value.steps.iter().any(|step| step.error.is_some()) {
                        { steps(ui.t, value) }
                    } else if let Some(error) = &value.error {
                        <p class="err"><code lang="en">{ error }</code></p>
                    }
                    if outline.as_ref().is_some_and(|outline| outline.layer().total == 0) {
                        <p class="ink2">{ ui.t.s(msg::BYTES_EMPTY) }</p>
                    }
                } else {
                    { nothing(props, history) }
                }
            </div>
        </>
    };
    let (ui, subject, is_hex) = (ui.clone(), props.subject, props.hex);
    Callback::from(move |size: Size| {
        // Ciphertext is a single row, so its blocks show where the marked value is.
        let has_blocks = |outline: &&Outline| {
            let is_decrypted = outline.layer().form == Form::Stored && outline.value.error.is_none();
            is_hex || is_decrypted && blocks::columns(8, true) <= size.columns()
        };
        let outline = outline.as_ref().filter(|outline| outline.layer().total > 0);
        let dump = outline.filter(has_blocks).map(|outline| hex(&ui, subject, &outline.value, size));
        let rows = outline
            .filter(|_| !is_hex)
            .cloned()
            .map(|outline| html! { <Explained ui={ui.clone()} {outline} /> });
        // The form keeps its place among the children, and so its focus, when a value appears.
        html! { <>{ above.clone() }{ rows.unwrap_or_default() }{ dump.unwrap_or_default() }</> }
    })
}

/// Renders the layers to choose from. Those of an encrypted value are no tool, since they say which bytes are shown.
fn layers(props: &Props, value: &Value, shown: Level) -> Html {
    let (ui, levels) = (&props.ui, layers::levels(value));
    let is_encrypted = levels.iter().any(|(level, _)| *level == Level::Decrypted);
    if props.is_stage(value) {
        layer_bar::of_request(ui, &props.path, props.span.or(layers::default_span(&props.path)))
    } else if is_encrypted || levels.len() > 1 && ui.parts.offers(Tool::Tabs) {
        layer_bar::of_value(ui, &props.cluster, value, shown)
    } else {
        Html::default()
    }
}

/// Says why there are no bytes, unless the headline does.
fn nothing(props: &Props, history: Option<&Key>) -> Html {
    let (t, source) = (props.ui.t, (!props.read_only).then_some(&props.cluster.source));
    match (props.subject, &props.not_found) {
        (_, Some(why)) if !why.is_empty() => html! { <p class="err"><code lang="en">{ why }</code></p> },
        (Subject::Pasted, _) => Html::default(),
        (Subject::Request, _) => html! { <p class="ink2">{ t.s(msg::BYTES_FOLLOW) }</p> },
        (Subject::Stored, Some(_)) => html! {
            <p class="ink2">
                if !props.ui.parts.headline { { absent(t, source, props.revision) }{ " " } }
                { history.and_then(|key| tombstone_link(props, key)) }
            </p>
        },
        _ if props.key_name.is_some() || source.is_some_and(|source| source.copy().is_none()) => {
            Html::default()
        }
        (Subject::Stored, None) => {
            let onclick = props.ui.on(ViewAction::Show(ViewKind::Keys));
            html! {
                <p class="ink2">
                    { t.s(msg::BYTES_CHOOSE) }
                    { " " }
                    <button class="link" {onclick}>{ t.s(msg::VIEW_KEYS) }</button>
                </p>
            }
        }
    }
}

/// Renders a link to the tombstone that makes a key absent.
fn tombstone_link(props: &Props, key: &Key) -> Option<Html> {
    let row = key.history.iter().rfind(|row| props.revision.is_none_or(|at| row.mod_revision <= at))?;
    let revision = (row.version == 0).then_some(row.mod_revision)?;
    let onclick = props.ui.on(KeysAction::Revision(Some(revision)));
    Some(html! {
        <button class="link" {onclick}>{ say!(props.ui.t, msg::BYTES_SHOW_TOMBSTONE, revision) }</button>
    })
}

/// Renders the result of each decoding stage, and the error of the one that failed.
fn steps(t: T, value: &Value) -> Html {
    let one = |s: &DecodeStep| {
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
        _ if s.is_compressed => Some(t.s(msg::HINT_COMPRESSED).into()),
        _ if s.missing > 0 => Some(say!(t, msg::HINT_CUT, n = num(s.missing))),
        DecodeStage::Transformer => Some(
            t.s(match s.hint {
                DecryptHint::Malformed => msg::HINT_MALFORMED,
                DecryptHint::BothKeys => msg::HINT_BOTH_KEYS,
                DecryptHint::EncryptionKey => msg::HINT_TRANSFORMER,
            })
            .into(),
        ),
        DecodeStage::Codec => Some(say!(t, msg::HINT_CODEC, kubernetes = protocol::KUBERNETES.series())),
        DecodeStage::Input => Some(t.s(msg::HINT_INPUT).into()),
        DecodeStage::Decode => None,
    });
    html! {
        <>
            <ol class="decode-steps" aria-label={t.s(msg::BYTES_STEPS)} aria-live="polite">
                { for value.steps.iter().map(one) }
            </ol>
            if let Some(hint) = hint { <p class="ink2">{ hint }</p> }
        </>
    }
}

fn hex(ui: &Ui, subject: Subject, value: &Ptr<Value>, size: Size) -> Html {
    let t = ui.t;
    let Some((plain, encrypted)) = layers::dumped(value) else { return Html::default() };
    let [cipher_heading, plain_heading] = match subject {
        _ if value.row.is_some() && value.layers[plain].form == Form::Message => [msg::BYTES_STORED_ROW; 2],
        _ if value.row.is_some() => [msg::BYTES_ENCRYPTED, msg::BYTES_STORED],
        Subject::Request => [msg::BYTES_REQUEST_ENCRYPTED, msg::BYTES_REQUEST],
        Subject::Stored | Subject::Pasted => [msg::ENCRYPTION_VALUE_ENCRYPTED, msg::INSPECTOR_BYTES],
    };
    let followed = value.written.as_deref().or(value.followed.as_deref()).filter(|_| !ui.in_lesson());
    let single_layer = |index: usize, head| {
        html! {
            <div class="pad-sides">
                <p class="label">{ t.s(head) }</p>
                <Hex<Value>
                    ui={ui.clone()}
                    at={LayerRef { result: value.clone(), fields, layer, index }}
                    label={t.s(head)}
                    rows={if encrypted.is_some() { 5 } else { 10 }}
                    wide=8
                    open_at={followed.and_then(|path| first_byte(&value.layers[index], &value.fields, path))}
                />
            </div>
        }
    };
    let columns = size.columns();
    match [16, 8].into_iter().find(|&n| blocks::columns(n, encrypted.is_some()) <= columns) {
        Some(row_bytes) => html! {
            <Blocks
                ui={ui.clone()}
                value={value.clone()}
                {plain}
                {encrypted}
                headings={[cipher_heading, plain_heading]}
                rows={((size.height + MIN_DETAIL_HEIGHT) / 20) as usize}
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
