//! A stage's input and output, as text or as bytes.

use protocol::explanation::Share;
use protocol::query::{Form, Layer, StageDetail};
use trace::Stage;
use yew::prelude::*;

use crate::components::hex::{Hex, LayerRef};
use crate::components::size::Size;
use crate::components::size_bar::shares;
use crate::components::text::Text;
use crate::state::components::cells::first_byte;
use crate::state::highlight::Highlight;
use crate::state::ptr::Ptr;
use crate::ui::Ui;
use i18n::{T, msg, num, say};

/// The width of a pane with 16 bytes per row, in px.
const WIDE_PANE: i32 = 620;
/// The height of a pane's title, in px.
const TITLE: i32 = 26;

fn side(detail: &StageDetail, index: usize) -> Option<&Layer> {
    [&detail.before, &detail.after, &detail.body][index].as_ref()
}

fn is_text(layer: &Layer) -> bool {
    matches!(layer.form, Form::Yaml | Form::Json | Form::Http | Form::Text)
}

fn is_unchanged(detail: &StageDetail) -> bool {
    detail
        .before
        .as_ref()
        .zip(detail.after.as_ref())
        .is_some_and(|(a, b)| a.data == b.data && a.total == b.total)
}

/// Returns the input, the output and the body with their indexes, without an input that equals the output.
pub fn shown(detail: &StageDetail) -> Vec<(usize, &Layer)> {
    (usize::from(is_unchanged(detail))..3).filter_map(|index| Some((index, side(detail, index)?))).collect()
}

/// Renders a pane for each of the [`shown`] layers, which opens at the followed value. `size` is the space for all.
pub fn layers(ui: &Ui, highlight: &Highlight, detail: &Ptr<StageDetail>, size: Size) -> Html {
    let (t, same, shown) = (ui.t, is_unchanged(detail), shown(detail));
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
        let rows = ((size.height - TITLE) / crate::components::hex::row_height(wide)).clamp(2, 40) as usize;
        let followed = highlight.default.as_ref().and_then(|path| first_byte(layer, &detail.fields, path));
        let end = layer.at as usize + layer.data.len();
        html! {
            <section class="pane" style={format!("--height:{}px", (size.height - TITLE).max(60))}>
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
                    <Text<StageDetail>
                        ui={ui.clone()}
                        {at}
                        {label}
                        is_listing=false
                        opens_at_mark={detail.span.stage != Stage::Http}
                    />
                } else {
                    <Hex<StageDetail>
                        ui={ui.clone()}
                        {at}
                        {label}
                        {rows}
                        {wide}
                        open_at={followed.filter(|byte| *byte < end)}
                    />
                    if end < layer.total as usize {
                        <p class="label">{ say!(t, msg::TEXT_MORE, n = num(layer.total - end as u32)) }</p>
                    }
                }
            </section>
        }
    };
    shown.iter().map(pane).collect()
}

/// Renders the output's size by the origin of its bytes. An object in memory is measured as JSON.
pub fn size_breakdown(t: T, detail: &StageDetail) -> Html {
    let is_in_memory = detail.after.as_ref().is_some_and(|layer| layer.form == Form::Yaml);
    let totals = Share::totals(&detail.size_breakdown);
    html! {
        if !totals.is_empty() {
            <div class="size-breakdown">
                <h3>{ t.s(if is_in_memory { msg::PAYLOAD_SIZES_JSON } else { msg::PAYLOAD_SIZES }) }</h3>
                { shares(t, &totals) }
            </div>
        }
    }
}
