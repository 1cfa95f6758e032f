//! Tampering with the selected stored value: flip a bit or swap it with another, step through the read, and restore it.

use std::rc::Rc;

use protocol::Tamper;
use protocol::query::{Layer, Role, TamperEffect, Value};
use yew::prelude::*;

use crate::components::text_field::TextField;
use crate::dom;
use crate::state::frame::parts::Tool;
use crate::state::page::{ClusterIntent, CommandIntent};
use crate::state::ptr::Ptr;
use crate::state::views::bytes::rows::node_at;
use crate::ui::{Ui, typed};
use i18n::{Msg, T, key_text, msg, say};

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub key_name: Rc<[u8]>,
    pub value: Ptr<Value>,
    /// Whether the offsets on screen are hexadecimal.
    pub hex: bool,
    pub close: Callback<()>,
}

/// Returns the offset of the first byte of the object's data, or else the middle of the value.
fn suggested_offset(value: &Value, layer: &Layer) -> u32 {
    let is_data =
        |field: u32| value.fields.get(field as usize).is_some_and(|f| f.leaf && f.path.starts_with("data"));
    let data = layer
        .marks
        .iter()
        .find(|mark| matches!(mark.role, Role::Value | Role::Covers) && is_data(mark.field));
    data.map_or(layer.total / 2, |mark| mark.start)
}

fn format_offset(offset: u32, hex: bool) -> String {
    if hex { format!("0x{offset:04x}") } else { offset.to_string() }
}

/// Parses an offset in the base of those on screen, or in hexadecimal after `0x`.
fn parse_offset(text: &str, hex: bool) -> Option<u32> {
    let digits = text.strip_prefix("0x");
    u32::from_str_radix(digits.unwrap_or(text), if hex || digits.is_some() { 16 } else { 10 }).ok()
}

/// Names the changed byte, and its block if the cipher has blocks.
fn location(t: T, layer: &Layer, offset: u32, hex: bool) -> String {
    let ciphertext =
        layer.parts.iter().find(|p| p.name == "ciphertext" && (p.start..p.end).contains(&offset));
    let at = format_offset(offset, hex);
    match ciphertext.and_then(|part| (offset - part.start).checked_div(layer.block.into())) {
        Some(block) => say!(t, msg::TAMPER_DONE_BLOCK, block, offset = at),
        None => say!(t, msg::TAMPER_DONE_BYTE, offset = at),
    }
}

fn explanation(effect: TamperEffect) -> Msg {
    match effect {
        TamperEffect::Plaintext => msg::TAMPER_EFFECT_PLAINTEXT,
        TamperEffect::Prefix => msg::TAMPER_EFFECT_PREFIX,
        TamperEffect::CbcIv => msg::TAMPER_EFFECT_CBC_IV,
        TamperEffect::CbcBlock => msg::TAMPER_EFFECT_CBC,
        TamperEffect::CbcLastBlock => msg::TAMPER_EFFECT_CBC_LAST,
        TamperEffect::Authenticated => msg::TAMPER_EFFECT_TAG,
        TamperEffect::Envelope => msg::TAMPER_EFFECT_ENVELOPE,
        TamperEffect::SwapUnbound => msg::TAMPER_EFFECT_UNBOUND,
        TamperEffect::SwapBound => msg::TAMPER_EFFECT_BOUND,
    }
}

/// Renders the form as a detail, or else what has been done to the value as a note.
#[component(TamperPanel)]
pub fn tamper_panel(props: &Props) -> Html {
    let (t, value) = (props.ui.t, &props.value);
    let (typed_offset, typed_other) = (use_state(|| None::<String>), use_state(|| None::<String>));
    // The last layer is the backend row, which contains the stored value.
    let Some(layer) = value.layers.iter().nth_back(1) else { return Html::default() };
    let send = |tamper: Option<Tamper>| {
        let ui = props.ui.clone();
        move |_| {
            // The button is about to disappear.
            dom::focus("#region-main");
            tamper.clone().into_iter().for_each(|tamper| ui.dispatch(ClusterIntent::Tamper(tamper)));
        }
    };
    if let Some(effect) = value.tampered {
        let step_read =
            value.read_command.clone().map(|command| props.ui.on(CommandIntent::StepThrough(command)));
        let done = value
            .flipped
            .map_or_else(|| t.s(msg::TAMPER_DONE).into(), |offset| location(t, layer, offset, props.hex));
        return html! {
            <div class="tampered" role="status">
                <p data-cell="tamper-effect"><b>{ done }</b>{ " " }{ t.s(explanation(effect)) }</p>
                if props.ui.parts.offers(Tool::Operations) {
                    if let Some(onclick) = step_read {
                        <button class="button small" data-do="tamper-read" {onclick}>
                            { t.s(msg::TAMPER_READ) }
                        </button>
                    }
                    <button
                        class="button small"
                        data-do="tamper-restore"
                        onclick={send(Some(Tamper::Undo))}
                    >
                        { t.s(msg::TAMPER_RESTORE) }
                    </button>
                }
            </div>
        };
    }
    let key = props.key_name.to_vec();
    let offset_text =
        (*typed_offset).clone().unwrap_or_else(|| format_offset(suggested_offset(value, layer), props.hex));
    let offset = parse_offset(offset_text.trim(), props.hex).filter(|at| *at < layer.total);
    let node = offset.and_then(|at| node_at(&layer.outline, at, at)).map(|index| &layer.outline[index]);
    let siblings = || value.siblings.iter().map(|other| key_text(other));
    let other = (*typed_other).clone().or_else(|| siblings().next()).unwrap_or_default();
    let swap =
        (!other.is_empty()).then(|| Tamper::Swap { key: key.clone(), other: other.clone().into_bytes() });
    let flip = offset.map(|offset| Tamper::Flip { key: key.clone(), offset });
    html! {
        <section class="detail-panel tamper">
            <header>
                <h2>{ t.s(msg::TAMPER_OPEN) }</h2>
                <span class="spacer" />
                <button
                    class="button quiet small"
                    onclick={props.close.reform(|_| _ = dom::focus(".tool-menu > button"))}
                >
                    { t.s(msg::PANEL_CLOSE) }
                </button>
            </header>
            <p class="ink2">{ t.s(msg::TAMPER_INTRO) }</p>
            <div class="row wrap">
                <label class="row">
                    { t.s(if props.hex { msg::TAMPER_OFFSET } else { msg::BYTES_OFFSET }) }
                    <TextField>
                        <input
                            class="mono"
                            size="7"
                            data-do="tamper-offset"
                            value={offset_text}
                            aria-invalid={offset.is_none().to_string()}
                            oninput={move |e| typed_offset.set(Some(typed(&e)))}
                        />
                    </TextField>
                </label>
                <button
                    class="button small"
                    data-do="tamper-flip"
                    disabled={flip.is_none()}
                    onclick={send(flip.clone())}
                >
                    { t.s(msg::TAMPER_FLIP) }
                </button>
                if offset.is_none() {
                    <span class="label bad">
                        { say!(t, msg::TAMPER_RANGE, last = format_offset(layer.total.saturating_sub(1), props.hex)) }
                    </span>
                }
                if let Some(node) = node {
                    <span class="label">{ i18n::outline::name(t, node) }</span>
                }
            </div>
            <div class="row wrap">
                <label class="row fill">
                    { t.s(msg::TAMPER_OTHER) }
                    <TextField>
                        <input
                            class="mono fill"
                            lang="en"
                            data-do="tamper-other"
                            list="siblings"
                            value={other}
                            oninput={move |e| typed_other.set(Some(typed(&e)))}
                        />
                    </TextField>
                </label>
                <datalist id="siblings">
                    { for siblings().map(|value| html! { <option {value} /> }) }
                </datalist>
                <button
                    class="button small"
                    data-do="tamper-swap"
                    disabled={swap.is_none()}
                    onclick={send(swap.clone())}
                >
                    { t.s(msg::TAMPER_SWAP) }
                </button>
            </div>
        </section>
    }
}
