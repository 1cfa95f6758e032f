//! Shows a text layer (YAML, JSON or an HTTP message) line by line, with its fields underlined.

use std::rc::Rc;

use i18n::{msg, say};
use protocol::query::{Field, Layer, Origin, Role};
use yew::prelude::*;

use super::hex::LayerRef;
use super::scroll_to_field::use_scroll_to_field;
use crate::highlight::use_highlight;
use crate::state::Ptr;
use crate::state::highlight::{FieldHighlight, HighlightAction};
use crate::ui::Ui;

/// Longer texts are truncated, with a note.
const LINES: usize = 400;
const BYTES: usize = 32 * 1024;
/// The number of lines in the first render, and the delay in ms before the rest.
const FIRST: (usize, u32) = (32, 200);

#[derive(Properties)]
pub struct Props<W: 'static> {
    pub ui: Ui,
    pub at: LayerRef<W>,
    pub label: AttrValue,
    pub numbers: bool,
}

impl<W> PartialEq for Props<W> {
    fn eq(&self, other: &Self) -> bool {
        self.ui == other.ui
            && self.at == other.at
            && self.label == other.label
            && self.numbers == other.numbers
    }
}

/// A segment of a line, and the field that it belongs to.
struct Piece {
    text: AttrValue,
    field: Option<(Rc<str>, Origin)>,
    tag: bool,
}

/// Returns the length of a text after truncation.
fn shown(data: &[u8]) -> usize {
    let mut ends = data.iter().enumerate().filter(|(_, b)| **b == b'\n');
    ends.nth(LINES - 1).map_or(data.len(), |(i, _)| i + 1).min(BYTES)
}

/// Splits a layer's text into lines of segments. Inner fields take precedence over their parents.
fn lines(layer: &Layer, fields: &[Field]) -> Vec<Ptr<Vec<Piece>>> {
    let base = layer.at as usize;
    let data = &layer.data[..shown(&layer.data)];
    let mut owner: Vec<Option<(&Field, bool)>> = vec![None; data.len()];
    for mark in layer.marks.iter().filter(|m| matches!(m.role, Role::Value | Role::Tag)) {
        let Some(field) = fields.get(mark.field as usize).filter(|f| f.leaf) else { continue };
        let start = (mark.start as usize).clamp(base, base + owner.len()) - base;
        let end = (mark.end as usize).clamp(base, base + owner.len()) - base;
        for slot in owner.get_mut(start..end).unwrap_or_default() {
            *slot = Some((field, mark.role == Role::Tag));
        }
    }
    let mut lines = vec![Vec::new()];
    let mut from = 0;
    for i in 0..=data.len() {
        let ends = i == data.len() || data[i] == b'\n';
        let changes = i > from
            && i < data.len()
            && owner[i].map(|(f, t)| (&f.path, t)) != owner[from].map(|(f, t)| (&f.path, t));
        if (ends || changes) && i > from {
            let (field, tag) =
                owner[from].map_or((None, false), |(f, t)| (Some((f.path.as_str().into(), f.origin)), t));
            let text = String::from_utf8_lossy(&data[from..i]).into_owned().into();
            lines.last_mut().expect("never empty").push(Piece { text, field, tag });
            from = i;
        }
        if ends && i < data.len() {
            lines.push(Vec::new());
            from = i + 1;
        }
    }
    if lines.last().is_some_and(Vec::is_empty) {
        lines.pop();
    }
    lines.into_iter().map(Ptr::new).collect()
}

/// Scrolls a pane to its first highlighted line, without scrolling its ancestors.
fn reveal(pane: &web_sys::Element) {
    let Some(element) = pane.query_selector(".yl.highlighted").ok().flatten() else { return };
    let (outer, inner) = (pane.get_bounding_client_rect(), element.get_bounding_client_rect());
    let by = (inner.top() - outer.top()).min((inner.bottom() - outer.bottom()).max(0.0));
    pane.set_scroll_top(pane.scroll_top() + by as i32);
}

#[component(Text)]
pub fn text<W: 'static>(props: &Props<W>) -> Html {
    let highlight = use_highlight();
    // The text that contains the highlighted field may arrive after the highlight.
    let node = use_node_ref();
    let has = (props.at.fields)(&props.at.result).iter().any(|f| highlight.is(&f.path));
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
            class={classes!("yaml", "scroll", props.numbers.then_some("numbered"))}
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
                        number={props.numbers.then_some(n + 1)}
                        only_line={lines.len() == 1}
                    />
                }
            }) }
            if more > 0 {
                <div class="lab">{ say!(props.ui.t, msg::TEXT_MORE, n = i18n::num(more as u64)) }</div>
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
    let cut = pieces
        .first()
        .is_some_and(|piece| piece.text.to_ascii_lowercase().starts_with("authorization: bearer "));
    html! {
        <div
            class={classes!("yl", highlighted.is_some().then_some("highlighted"), cut.then_some("cut"))}
            data-h={(hue > 0).then(|| hue.to_string())}
            style={format!("--in:{indent}ch")}
        >
            if let Some(number) = props.number { <span class="g" aria-hidden="true">{ number }</span> }
            { for pieces.iter().map(|piece| self::piece(props, highlight, piece)) }
        </div>
    }
}

fn piece(props: &LineProps, highlight: &FieldHighlight, piece: &Piece) -> Html {
    let Some((field, origin)) = piece.field.as_ref().filter(|_| !piece.tag) else {
        return html! { <span class="k">{ &piece.text }</span> };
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
    let origin = (hue == 0).then(|| super::tree::origin_class(*origin));
    let class = classes!(
        if hue > 0 { "u" } else { "u0" },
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
            { &piece.text }
        </span>
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use protocol::query::Mark;

    #[test]
    fn a_text_is_cut_at_its_fields_and_lines() {
        let fields = [Field { path: "kind".into(), leaf: true, ..Field::default() }];
        let data = b"kind: Pod\nspec:\n".to_vec();
        let marks = vec![
            Mark { field: 0, start: 0, end: 4, role: Role::Tag },
            Mark { field: 0, start: 6, end: 9, role: Role::Value },
        ];
        let layer = Layer { total: 16, data, marks, ..Layer::default() };
        let lines = lines(&layer, &fields);
        assert_eq!(lines.len(), 2);
        let texts: Vec<&str> = lines[0].iter().map(|p| p.text.as_str()).collect();
        assert_eq!(texts, ["kind", ": ", "Pod"]);
        assert!(lines[0][2].field.is_some() && !lines[0][2].tag);
    }
}
