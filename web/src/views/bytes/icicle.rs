//! An icicle chart of a value: its nested layers on one byte scale, from the backend row to individual fields.

use protocol::query::Value;
use yew::prelude::*;

use crate::components::size::Size;
use crate::highlight::use_highlight;
use crate::state::Ptr;
use crate::state::highlight::{Highlight, HighlightAction};
use crate::state::views::bytes::icicle::{Block, rows};
use crate::ui::Ui;
use i18n::num;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub value: Ptr<Value>,
    /// The size of the main area.
    pub size: Size,
}

#[component(Icicle)]
pub fn icicle(props: &Props) -> Html {
    let Props { ui, value, size } = props;
    let label_width = (size.width / 6).min(150);
    // The rest is padding, the gap after the label and a scrollbar.
    let width = size.width - label_width - 52;
    let layout = use_memo(value.clone(), |value| rows(value));
    let highlight = use_highlight();
    let (total @ 1.., rows) = &*layout else { return Html::default() };
    let scale = f64::from(width) / f64::from(*total);
    // Blocks narrower than 1.5 px are too small to see or click.
    let visible = |b: &&Block| f64::from(b.end - b.start) * scale >= 1.5;
    let link = ui.highlight.clone();
    html! {
        <div
            class="icicle"
            aria-hidden="true"
            onmouseleave={move |_| link.dispatch(HighlightAction::Hover(None))}
        >
            for row in rows.iter() {
                <div class="icicle-row">
                    <span
                        class="label cut"
                        lang="en"
                        title={row.name.clone()}
                        style={format!("width:{label_width}px")}
                    >
                        { &row.name }
                    </span>
                    <span class="icicle-bar" style={format!("width:{width}px")}>
                        { for row.blocks.iter().filter(visible).map(|b| {
                        let highlight = highlight.among(b.field.iter().map(|i| &*value.fields[*i as usize].path));
                        html! {
                            <BlockView
                                ui={ui.clone()}
                                {highlight}
                                value={value.clone()}
                                block={b.clone()}
                                {scale}
                                font={size.font}
                            />
                        }
                    }) }
                    </span>
                </div>
            }
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct BlockProps {
    ui: Ui,
    highlight: Highlight,
    value: Ptr<Value>,
    block: Block,
    /// Pixels per byte.
    scale: f64,
    font: i32,
}

#[component(BlockView)]
fn block_view(BlockProps { ui, highlight, value, block: b, scale, font }: &BlockProps) -> Html {
    let width = f64::from(b.end - b.start) * scale;
    let style = format!("left:{:.1}px;width:{:.1}px", f64::from(b.start) * scale, width);
    let size = num(b.end - b.start);
    let label = [format!("{} {size}", b.name), b.name.clone()]
        .into_iter()
        .find(|l| l.len() as f64 * f64::from(*font) * 0.5 + 8.0 < width);
    let title = format!("{} {:x}–{:x}, {size}", b.name, b.start, b.end.saturating_sub(1));
    let Some(field) = b.field.and_then(|i| value.fields.get(i as usize)).filter(|f| !f.path.is_empty())
    else {
        return html! { <i style={style} title={title}>{ label }</i> };
    };
    let path: std::rc::Rc<str> = field.path.as_str().into();
    let (link, over) = (ui.highlight.clone(), path.clone());
    let enter =
        Callback::from(move |_: MouseEvent| link.dispatch(HighlightAction::Hover(Some(over.clone()))));
    let link = ui.highlight.clone();
    let click = Callback::from(move |_: MouseEvent| link.dispatch(HighlightAction::Toggle(path.clone())));
    html! {
        <i
            class={classes!("field-span", highlight.is(&field.path).then_some("highlighted"))}
            style={style}
            title={title}
            onmouseenter={enter}
            onclick={click}
        >
            { label }
        </i>
    }
}
