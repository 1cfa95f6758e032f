//! Describes the highlighted field's path, type, byte range and origin, with buttons that step through the fields.

use i18n::{msg, say};
use protocol::query::{Role, Value};
use yew::prelude::*;

use super::origin::origin_key;
use crate::highlight::use_highlight;
use crate::state::components::field_footer::{neighbour, range};
use crate::state::highlight::{HighlightAction, related};
use crate::state::ptr::Ptr;
use crate::ui::{Icon, Ui, icon};

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub value: Option<Ptr<Value>>,
}

#[component(FieldFooter)]
pub fn field_footer(props: &Props) -> Html {
    let t = props.ui.t;
    let highlight = use_highlight();
    let path = highlight.chosen().cloned();
    let step = |by: i32| {
        let (link, value, path) = (props.ui.dispatcher.clone(), props.value.clone(), path.clone());
        Callback::from(move |_: MouseEvent| {
            if let Some(next) = value.as_ref().and_then(|v| neighbour(v, path.as_deref(), by)) {
                link.dispatch(HighlightAction::Pin(Some(next.into())));
            }
        })
    };
    // The fields of a very large value are not known.
    let value = props.value.as_ref().filter(|value| !value.fields.is_empty());
    let description = value.zip(path.as_ref()).and_then(|(value, path)| {
        let mut inside = value.fields.iter().enumerate().filter(|(_, f)| related(path, &f.path)).peekable();
        if inside.peek().is_none() {
            return Some(t.s(msg::FOOTER_ABSENT).to_owned());
        }
        inside.find(|(_, f)| related(&f.path, path)).map(|(index, _)| describe(props, value, index))
    });
    html! {
        <div class="foot" aria-live="polite">
            <div class="row">
                if let Some(path) = &path {
                    <span class="mono cut strong" lang="en">{ path.to_string() }</span>
                } else {
                    <span class="ink2 key-hint">{ t.s(msg::FOOTER_NONE) }</span>
                    <span class="ink2 touch-hint">{ t.s(msg::FOOTER_TOUCH) }</span>
                }
                <span class="spacer" />
                if path.is_some() && path == highlight.pinned {
                    <span class="label key-hint">{ t.s(msg::FOOTER_PINNED) }</span>
                    <span class="label touch-hint">{ t.s(msg::FOOTER_PINNED_TOUCH) }</span>
                }
                <button
                    class="button quiet small"
                    aria-label={t.s(msg::FOOTER_PREVIOUS)}
                    onclick={step(-1)}
                    data-do="field-back"
                >
                    { icon(Icon::ChevronLeft) }
                </button>
                <button
                    class="button quiet small"
                    aria-label={t.s(msg::FOOTER_NEXT)}
                    onclick={step(1)}
                    data-do="field-next"
                >
                    { icon(Icon::ChevronRight) }
                </button>
            </div>
            <div class="label cut" data-cell="field">{ description.unwrap_or_else(|| "\u{a0}".into()) }</div>
        </div>
    }
}

/// Describes a field in one line.
fn describe(props: &Props, value: &Value, index: usize) -> String {
    let t = props.ui.t;
    let field = &value.fields[index];
    // The parts of the envelope have no path, so their ranges cannot be looked up.
    if field.path.is_empty() {
        return t.s(origin_key(field.origin)).to_string();
    }
    let mut parts = Vec::new();
    if field.number > 0 {
        parts.push(say!(t, msg::FOOTER_NUMBER, kind = field.kind, n = field.number));
    } else if !field.kind.is_empty() {
        parts.push(field.kind.clone());
    }
    if let Some((a, b)) = range(value, index) {
        parts.push(say!(t, msg::FOOTER_RANGE, n = b - a, from = format!("{a:#x}")));
    }
    if let Some(stored) = value.layers.iter().find(|l| l.block > 0) {
        let covering = || stored.marks.iter().filter(|m| m.field as usize == index && m.role == Role::Covers);
        if let (Some(a), Some(b)) = (covering().map(|m| m.start).min(), covering().map(|m| m.end).max()) {
            let block =
                |byte: u32| (byte.saturating_sub(stored.block_start) / u32::from(stored.block)).to_string();
            parts.push(say!(t, msg::FOOTER_BLOCKS, from = block(a), to = block(b.saturating_sub(1))));
        }
    }
    parts.push(t.s(origin_key(field.origin)).to_string());
    parts.join(" · ")
}
