//! A stage's input and output, as text or as bytes.

use protocol::query::{Field, Form, Layer, Origin, Role, StageDetail};
use trace::Stage;
use yew::prelude::*;

use super::ruler::ruler;
use crate::components::hex::{Hex, LayerRef};
use crate::components::origin::{origin_class, origin_key};
use crate::components::size::Size;
use crate::components::text::Text;
use crate::state::Ptr;
use crate::state::highlight::FieldHighlight;
use crate::ui::Ui;
use i18n::{T, msg, num, say};

/// The width of a pane with 16 bytes per row, in px.
const WIDE_PANE: i32 = 660;

fn side(detail: &StageDetail, index: usize) -> Option<&Layer> {
    [&detail.before, &detail.after, &detail.body][index].as_ref()
}

fn is_text(layer: &Layer) -> bool {
    matches!(layer.form, Form::Yaml | Form::Json | Form::Http | Form::Text)
}

/// Returns the offset of the bytes that a learner is likely to recognize: data, or else the object's name.
fn recognizable(layer: &Layer, fields: &[Field]) -> Option<usize> {
    let rank = |field: &Field| {
        (
            field.path.starts_with("data."),
            field.path == "metadata.name",
            field.origin == Origin::User,
            field.value.len(),
        )
    };
    let values = layer.marks.iter().filter(|mark| matches!(mark.role, Role::Value | Role::Covers));
    let leaves =
        values.filter_map(|mark| Some((mark, fields.get(mark.field as usize).filter(|field| field.leaf)?)));
    let (mark, field) = leaves.max_by_key(|(_, field)| rank(field))?;
    (rank(field) >= (false, false, true, 0)).then_some(mark.start as usize)
}

/// Returns the path of the first data field, if the stage encrypts or decrypts the object.
pub fn encrypted_data(detail: &StageDetail) -> Option<String> {
    let encrypted = detail.before.iter().chain(&detail.after).any(|layer| layer.form == Form::Stored);
    let field = detail.fields.iter().find(|field| field.leaf && field.path.starts_with("data."))?;
    (encrypted && matches!(detail.span.stage, Stage::Transformer | Stage::Decrypt))
        .then(|| field.path.clone())
}

/// Renders the input and the output, or only one of them if they are equal. `size` is the space for both.
pub fn layers(ui: &Ui, highlight: &FieldHighlight, detail: &Ptr<StageDetail>, size: Size) -> Html {
    let t = ui.t;
    let same = detail
        .before
        .as_ref()
        .zip(detail.after.as_ref())
        .is_some_and(|(a, b)| a.data == b.data && a.total == b.total);
    let shown: Vec<_> =
        (usize::from(same)..3).filter_map(|index| Some((index, side(detail, index)?))).collect();
    let wide = if size.width / shown.len().max(1) as i32 >= WIDE_PANE { 16 } else { 8 };
    let pane = |&(index, layer): &(usize, &Layer)| {
        let title = t.s(if index == 2 {
            msg::PAYLOAD_BODY
        } else if same || detail.before.is_none() || detail.after.is_none() {
            msg::PAYLOAD_SINGLE
        } else if index == 0 {
            msg::PAYLOAD_BEFORE
        } else {
            msg::PAYLOAD_AFTER
        });
        let at = LayerRef { result: detail.clone(), fields: |detail| &detail.fields, layer: side, index };
        let label = format!("{title}, {}", layer.name);
        let rows = ((size.height - 24) / crate::components::hex::row_height(wide)).clamp(2, 40) as usize;
        html! {
            <section class="pane">
                <div class="row">
                    <h3>{ title }</h3>
                    if layer.form == Form::Yaml && detail.span.stage != Stage::Kubectl {
                        <span class="label cut">{ t.s(msg::PAYLOAD_OBJECT) }</span>
                    } else {
                        <span class="label mono cut" lang="en">{ &layer.name }</span>
                        <span class="label nowrap">{ say!(t, msg::BYTES, n = num(layer.total)) }</span>
                    }
                </div>
                if is_text(layer) {
                    <Text<StageDetail> ui={ui.clone()} {at} {label} is_listing=false />
                } else {
                    <Hex<StageDetail>
                        ui={ui.clone()}
                        {at}
                        {label}
                        {rows}
                        {wide}
                        open_at={recognizable(layer, &detail.fields)}
                    />
                }
            </section>
        }
    };
    let bytes = shown.len() == 2 && shown.iter().all(|(_, layer)| !is_text(layer));
    let ruler_width = f64::from(size.width.clamp(200, 640) - 16);
    html! {
        <>
            { for shown.iter().map(pane) }
            if bytes {
                <div class="full">
                    { ruler(t, highlight, &detail.fields, detail.before.as_ref(), detail.after.as_ref(), ruler_width) }
                </div>
            }
        </>
    }
}

/// Lists the fields of the etcd messages among the payloads.
pub fn message_fields(detail: &StageDetail) -> Html {
    let rows = detail.before.iter().chain(&detail.after).flat_map(|layer| &layer.rows);
    html! {
        <dl class="message" lang="en">
            { for rows.map(|(name, value)| html! { <div><dt>{ name }</dt><dd>{ value }</dd></div> }) }
        </dl>
    }
}

/// Renders the output's size by the origin of its bytes, as a bar and a list. An object in memory is measured as JSON.
pub fn size_breakdown(t: T, detail: &StageDetail) -> Html {
    let output = detail.after.as_ref();
    let parts = || detail.size_breakdown.iter().filter(|(_, n)| *n > 0);
    html! {
        if parts().next().is_some() {
            <div class="size-breakdown">
                <div class="size-bar" aria-hidden="true">
                    for (origin, n) in parts() {
                        <i class={origin_class(*origin)} style={format!("flex-grow:{n}")} />
                    }
                </div>
                <ul aria-label={t.s(msg::PAYLOAD_SIZES)}>
                    for (origin, n) in parts() {
                        <li>
                            <span class={classes!("swatch", origin_class(*origin))} aria-hidden="true" />
                            { t.s(origin_key(*origin)) }
                            { " " }
                            <span class="dim-text">{ say!(t, msg::BYTES, n = num(*n)) }</span>
                        </li>
                    }
                </ul>
                if output.is_some_and(|layer| layer.form == Form::Yaml) {
                    <p class="label">{ t.s(msg::PAYLOAD_SIZES_JSON) }</p>
                }
            </div>
        }
    }
}
