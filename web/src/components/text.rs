//! Shows a text layer (YAML, JSON or an HTTP message) line by line, with its fields underlined.

use std::rc::Rc;

use i18n::{msg, say};
use protocol::query::Origin;
use yew::prelude::*;

use super::hex::LayerRef;
use super::scroll_to_field::use_scroll_to_field;
use crate::highlight::use_highlight;
use crate::state::Ptr;
use crate::state::components::text::{LINES, Piece, lines, shown};
use crate::state::highlight::{FieldHighlight, HighlightAction, related};
use crate::ui::Ui;

/// The number of lines in the first render, and the delay in ms before the rest.
const FIRST: (usize, u32) = (32, 200);

#[derive(Properties)]
pub struct Props<W: 'static> {
    pub ui: Ui,
    pub at: LayerRef<W>,
    pub label: AttrValue,
    /// Whether it is an object for reading: its lines are numbered, and kubectl's annotation is shortened to one.
    pub is_listing: bool,
}

impl<W> PartialEq for Props<W> {
    fn eq(&self, other: &Self) -> bool {
        self.ui == other.ui
            && self.at == other.at
            && self.label == other.label
            && self.is_listing == other.is_listing
    }
}

/// Scrolls a pane to its first highlighted line, without scrolling its ancestors.
fn reveal(pane: &web_sys::Element) {
    let Some(element) = pane.query_selector(".yaml-line.highlighted").ok().flatten() else { return };
    let (outer, inner) = (pane.get_bounding_client_rect(), element.get_bounding_client_rect());
    let by = (inner.top() - outer.top()).min((inner.bottom() - outer.bottom()).max(0.0));
    pane.set_scroll_top(pane.scroll_top() + by as i32);
}

#[component(Text)]
pub fn text<W: 'static>(props: &Props<W>) -> Html {
    let highlight = use_highlight();
    // The text that contains the highlighted field may arrive after the highlight.
    let node = use_node_ref();
    let (fields, target) = ((props.at.fields)(&props.at.result), highlight.state.scroll_target());
    let has = target.is_some_and(|target| fields.iter().any(|f| related(target, &f.path)));
    use_scroll_to_field(&node, has.then_some(()), |pane, ()| reveal(pane));
    let all = use_state_eq(|| has);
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
            { for lines.iter().take(if *all || has { LINES } else { FIRST.0 }).enumerate().map(|(n, pieces)| {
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
    highlight: FieldHighlight,
    number: Option<usize>,
    only_line: bool,
}

#[component(Line)]
fn line(props: &LineProps) -> Html {
    let LineProps { pieces, highlight, .. } = props;
    // A text's only line contains every field, so it is not highlighted.
    let highlighted =
        pieces.iter().flat_map(|p| &p.field).find(|(path, _)| !props.only_line && highlight.is(path));
    let hue = highlighted.map_or(0, |(path, _)| highlight.style(path).0);
    let indent = pieces.first().map_or(0, |p| p.text.len() - p.text.trim_start_matches([' ', '-']).len()) + 2;
    // A token would take twenty lines, and hide the headers after it.
    let is_token = pieces
        .first()
        .is_some_and(|piece| piece.text.to_ascii_lowercase().starts_with("authorization: bearer "));
    // Likewise the annotation, which repeats the manifest. Selecting it shows all of it.
    let is_copy = |(path, origin): &(Rc<str>, Origin)| {
        *origin == Origin::Annotation && highlight.state.pinned.as_ref() != Some(path)
    };
    let is_in_listing = props.number.is_some() && !props.only_line;
    let cut =
        is_token || is_in_listing && pieces.iter().filter(|p| !p.tag).flat_map(|p| &p.field).any(is_copy);
    html! {
        <div
            class={classes!("yaml-line", highlighted.is_some().then_some("highlighted"), cut.then_some("cut"))}
            data-h={(hue > 0).then(|| hue.to_string())}
            style={format!("--in:{indent}ch")}
        >
            if let Some(number) = props.number {
                <span class="line-number" aria-hidden="true">{ number }</span>
            }
            { for pieces.iter().map(|piece| self::piece(props, highlight, piece)) }
        </div>
    }
}

fn piece(props: &LineProps, highlight: &FieldHighlight, piece: &Piece) -> Html {
    let Some((field, origin)) = piece.field.as_ref().filter(|_| !piece.tag) else {
        return html! { <span class="yaml-key">{ piece.text.clone() }</span> };
    };
    let (hue, pattern) = highlight.style(field);
    let path = field.clone();
    let (link, over) = (props.ui.highlight.clone(), path.clone());
    let enter =
        Callback::from(move |_: MouseEvent| link.dispatch(HighlightAction::Hover(Some(over.clone()))));
    let link = props.ui.highlight.clone();
    let leave = Callback::from(move |_: MouseEvent| link.dispatch(HighlightAction::Hover(None)));
    let link = props.ui.highlight.clone();
    let click = Callback::from(move |_: MouseEvent| link.dispatch(HighlightAction::Toggle(path.clone())));
    // A certificate or a token is one very long word. It starts on the line of its name and wraps anywhere.
    let long = piece.text.len() > 64 && !piece.text.contains(' ');
    let origin = (hue == 0).then(|| super::origin::origin_class(*origin));
    let class = classes!(
        if hue > 0 { "underlined" } else { "uncoloured" },
        origin,
        long.then_some("long"),
        highlight.is(field).then_some("highlighted")
    );
    html! {
        <span
            {class}
            data-f={field.clone()}
            data-h={(hue > 0).then(|| hue.to_string())}
            data-p={(hue > 0).then(|| pattern.to_string())}
            onmouseenter={enter}
            onmouseleave={leave}
            onclick={click}
        >
            { piece.text.clone() }
        </span>
    }
}
