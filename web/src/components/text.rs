//! Shows a text layer (YAML, JSON or an HTTP message) line by line, with its values linked to their fields.

use std::rc::Rc;

use i18n::{msg, say};
use protocol::query::Origin;
use yew::prelude::*;

use super::hex::LayerRef;
use super::scroll_to_field::use_scroll_to_field;
use crate::highlight::use_highlight;
use crate::state::components::text::{LINES, Piece, lines, shown};
use crate::state::highlight::{Highlight, HighlightAction, related};
use crate::state::ptr::Ptr;
use crate::ui::Ui;

/// The number of lines in the first render, and the delay in ms before the rest.
const FIRST: (usize, u32) = (32, 200);
/// The height of a line, in px. A pane scrolls by whole lines.
const LINE_HEIGHT: f64 = 20.0;

#[derive(Properties)]
pub struct Props<W: 'static> {
    pub ui: Ui,
    pub at: LayerRef<W>,
    pub label: AttrValue,
    /// Whether it is an object for reading: its lines are numbered, and kubectl's annotation is shortened to one.
    pub is_listing: bool,
    /// Whether it starts at the value that has the mark, instead of at its first line.
    #[prop_or_default]
    pub opens_at_mark: bool,
}

impl<W> PartialEq for Props<W> {
    fn eq(&self, other: &Self) -> bool {
        self.ui == other.ui
            && self.at == other.at
            && self.label == other.label
            && self.is_listing == other.is_listing
            && self.opens_at_mark == other.opens_at_mark
    }
}

/// Scrolls a pane until the marked value is in its middle, unless it is visible. Its ancestors stay where they are.
fn reveal(pane: &web_sys::Element) {
    let Some(element) = pane.query_selector(".highlighted").ok().flatten() else { return };
    let (outer, inner) = (pane.get_bounding_client_rect(), element.get_bounding_client_rect());
    if inner.top() < outer.top() || inner.bottom() > outer.bottom() {
        let above = (outer.height() - inner.height()).max(0.0) / 2.0;
        let top = f64::from(pane.scroll_top()) + inner.top() - outer.top() - above;
        pane.set_scroll_top(((top / LINE_HEIGHT).round() * LINE_HEIGHT) as i32);
    }
}

#[component(Text)]
pub fn text<W: 'static>(props: &Props<W>) -> Html {
    let highlight = use_highlight();
    // The text that contains the highlighted field may arrive after the highlight.
    let node = use_node_ref();
    let (fields, target) = ((props.at.fields)(&props.at.result), highlight.scroll_target());
    let has = target.is_some_and(|target| fields.iter().any(|f| related(target, &f.path)));
    use_scroll_to_field(&node, has.then_some(()), |pane, ()| reveal(pane));
    let opens_at_mark = props.opens_at_mark && fields.iter().any(|f| highlight.is(&f.path));
    use_effect_with((node.clone(), highlight.default.clone()), move |(node, _)| {
        node.cast().filter(|_| opens_at_mark).iter().for_each(reveal);
    });
    let all = use_state_eq(|| has || opens_at_mark);
    let rest = all.setter();
    use_effect_with((), move |()| {
        let later = crate::host::timeout(FIRST.1, move || rest.set(true));
        move || drop(later)
    });
    let result = &props.at.result;
    let lines = use_memo(props.at.clone(), |at| {
        (at.layer)(&at.result, at.index).map_or_else(Vec::new, |layer| lines(layer, (at.fields)(&at.result)))
    });
    let Some(layer) = (props.at.layer)(result, props.at.index) else { return Html::default() };
    let count = if *all || has || opens_at_mark { LINES } else { FIRST.0 };
    let more = layer.data.len() - shown(&layer.data);
    html! {
        <div
            ref={node}
            class={classes!("yaml", "scroll", props.is_listing.then_some("numbered"))}
            role="region"
            tabindex="0"
            aria-label={props.label.clone()}
            lang="en"
        >
            { for lines.iter().take(count).enumerate().map(|(n, pieces)| {
                let highlight = highlight.among(pieces.iter().flat_map(|p| &p.field).map(|(path, _)| &**path));
                html! {
                    <Line
                        ui={props.ui.clone()}
                        pieces={pieces.clone()}
                        {highlight}
                        number={props.is_listing.then_some(n + 1)}
                        only_line={lines.len() == 1}
                    />
                }
            }) }
            if more > 0 {
                <div class="label">{ say!(props.ui.t, msg::TEXT_MORE, n = i18n::num(more as u64)) }</div>
            }
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct LineProps {
    ui: Ui,
    pieces: Ptr<Vec<Piece>>,
    highlight: Highlight,
    number: Option<usize>,
    only_line: bool,
}

#[component(Line)]
fn line(props: &LineProps) -> Html {
    let LineProps { pieces, highlight, .. } = props;
    // A text's only line contains every field, so it is linked to none.
    let is_linked =
        pieces.iter().flat_map(|p| &p.field).any(|(path, _)| !props.only_line && highlight.is(path));
    let indent = pieces.first().map_or(0, |p| p.text.len() - p.text.trim_start_matches([' ', '-']).len()) + 2;
    // A token would take twenty lines, and hide the headers after it.
    let is_token = pieces
        .first()
        .is_some_and(|piece| piece.text.to_ascii_lowercase().starts_with("authorization: bearer "));
    // Likewise the annotation, which repeats the manifest. Selecting it shows all of it.
    let is_copy = |(path, origin): &(Rc<str>, Origin)| {
        *origin == Origin::Annotation && highlight.pinned.as_ref() != Some(path)
    };
    let is_in_listing = props.number.is_some() && !props.only_line;
    let cut =
        is_token || is_in_listing && pieces.iter().filter(|p| !p.tag).flat_map(|p| &p.field).any(is_copy);
    html! {
        <div
            class={classes!("yaml-line", is_linked.then_some("linked"), cut.then_some("cut"))}
            style={format!("--in:{indent}ch")}
        >
            if let Some(number) = props.number {
                <span class="line-number" aria-hidden="true">{ number }</span>
            }
            { for pieces.iter().map(|piece| self::piece(props, highlight, piece)) }
        </div>
    }
}

fn piece(props: &LineProps, highlight: &Highlight, piece: &Piece) -> Html {
    let Some((field, _)) = piece.field.as_ref().filter(|_| !piece.tag) else {
        return html! { <span class="yaml-key">{ piece.text.clone() }</span> };
    };
    let path = field.clone();
    let enter = props.ui.on(HighlightAction::Hover(Some(path.clone())));
    let leave = props.ui.on(HighlightAction::Hover(None));
    let click = props.ui.on(HighlightAction::Toggle(path));
    // A certificate or a token is one very long word. It starts on the line of its name and wraps anywhere.
    let long = piece.text.len() > 64 && !piece.text.contains(' ');
    let class = classes!(long.then_some("long"), highlight.is(field).then_some("highlighted"));
    html! {
        <span {class} data-f={field.clone()} onmouseenter={enter} onmouseleave={leave} onclick={click}>
            { piece.text.clone() }
        </span>
    }
}
