//! The panel of one stage. One template: what it decided, in a sentence; what is special about its kind (a transaction, the
//! members, the fields it changed); what it was given and what it gave. Where a stage was passed several times (attempts,
//! members), each span can be chosen.

use protocol::query::{Cluster, Field, Form, Layer, Path, StageDetail, StageSpan};
use yew::prelude::*;

use super::changes::changes;
use super::members::members;
use super::ruler::ruler;
use super::story::story;
use crate::components::glossary::Prose;
use crate::components::hex::{Hex, LayerRef};
use crate::components::text::Text;
use crate::decision;
use crate::i18n::{duration, num};
use crate::path;
use crate::sentence;
use crate::state::Ptr;
use crate::state::link::{FieldHighlight, use_highlight};
use crate::state::view::ViewAction;
use crate::ui::{Seg, Ui};

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub stage: Ptr<StageDetail>,
    pub path: Ptr<Path>,
    pub cluster: Ptr<Cluster>,
    pub wide: usize,
    /// Width and height that the panel has, px.
    pub room: (i32, i32),
    /// What can be done here: hold the request, break something.
    pub children: Html,
}

fn fields(s: &StageDetail) -> &[Field] {
    &s.fields
}

fn side(s: &StageDetail, index: usize) -> Option<&Layer> {
    if index == 0 { s.before.as_ref() } else { s.after.as_ref() }
}

fn is_text(layer: &Layer) -> bool {
    matches!(layer.form, Form::Yaml | Form::Json | Form::Http | Form::Text)
}

/// Whether both sides are the same bytes.
fn unchanged(s: &StageDetail) -> bool {
    match (&s.before, &s.after) {
        (Some(a), Some(b)) => a.data == b.data && a.total == b.total && a.at == b.at,
        _ => false,
    }
}

/// Rows of bytes that each side may take so that the panel is filled and not scrolled.
fn rows(s: &StageDetail, height: i32) -> usize {
    let bytes = |l: &Option<Layer>| l.as_ref().is_some_and(|l| !is_text(l));
    let sides = match (bytes(&s.before), bytes(&s.after), unchanged(s)) {
        (true, true, false) => 2,
        _ => 1,
    };
    let said = decision::details(&s.span).len() as i32 * 20;
    let lines: usize = [&s.before, &s.after].into_iter().flatten().map(|l| l.rows.len()).sum();
    let ruler = if sides == 2 { 96 } else { 0 };
    let taken = 44 + 48 + said + 44 + ruler + sides * 40 + lines as i32 * 20;
    ((height - taken) / 20 / sides).clamp(4, 40) as usize
}

#[component(StagePanel)]
pub fn stage_panel(props: &Props) -> Html {
    let t = props.ui.t;
    let hot = use_highlight();
    let s = &props.stage;
    let stop = &s.span;
    let took = match stop.end {
        Some(end) => t.f("station.took", &[("time", duration(end.saturating_sub(stop.start)))]),
        None => t.s("station.running").to_string(),
    };
    let place = sentence::place(t, stop.stage);
    let in_etcd = path::WRITE.contains(&(stop.stage, path::Group::Etcd));
    let status = trace::find!(stop.attributes, trace::Attribute::ErrorResponse { message, .. } => &**message);
    html! {
        <div class="station">
            <div class="head">
                <h2 lang="en">{ stop.stage.name() }</h2>
                <span class="ink2 cut">{ t.f(&format!("gloss.{}", stop.stage.id()), &[]) }</span>
                <span class="sp" />
                { passings(props, stop) }
                <span class="lab">{ place.map(|p| format!("{p} · ")).unwrap_or_default() }{ took }</span>
            </div>
            <div class="scroll fill" tabindex="0" role="group" aria-label={t.s("station.label")}>
                <p class="decided"><Prose ui={props.ui.clone()} text={decision::sentence(t, stop)} /></p>
                if let Some(error) = stop.attributes.error().or(status) {
                    <div class="err" role="alert"><code lang="en">{ error }</code></div>
                }
                { story(t, &props.path) }
                <dl class="facts">
                    { for decision::details(stop).into_iter().map(|(name, value)| html! {
                        <div><dt lang="en">{ name }</dt><dd lang="en">{ value }</dd></div>
                    }) }
                </dl>
                if in_etcd { { members(t, &props.path, &props.cluster) } }
                if !s.changes.is_empty() { { changes(&props.ui, &hot, &s.changes) } }
                { super::sample::list(t, stop) }
                if unchanged(s) {
                    { layer(props, 1, t.s("station.same")) }
                } else {
                    { layer(props, 0, t.s("station.before")) }
                    { ruler_section(props, &hot) }
                    { layer(props, 1, t.s("station.after")) }
                }
            </div>
            { props.children.clone() }
        </div>
    }
}

/// Which span of this stage is shown: each attempt, each member, or each notified client.
fn passings(props: &Props, shown: &StageSpan) -> Html {
    let t = props.ui.t;
    let all: Vec<&StageSpan> = props.path.spans.iter().filter(|s| s.stage == shown.stage).collect();
    if all.len() < 2 || all.len() > 6 {
        return Html::default();
    }
    let attempts = all.iter().any(|s| s.attributes.attempt() > 1);
    let members = all.iter().any(|s| s.process != shown.process);
    let name = |s: &&StageSpan| -> AttrValue {
        if attempts {
            t.f("path.attempt", &[("n", s.attributes.attempt().to_string())]).into()
        } else {
            s.attributes.watcher().filter(|_| !members).unwrap_or(&s.process).to_owned().into()
        }
    };
    let options: Vec<AttrValue> = all.iter().map(name).collect();
    let chosen = all.iter().position(|s| s.span == shown.span).unwrap_or(0);
    let spans: Vec<u64> = all.iter().map(|s| s.span).collect();
    let view = props.ui.view.clone();
    let choose = Callback::from(move |i: usize| view.dispatch(ViewAction::Span(Some(spans[i]))));
    html! { <Seg label={t.s("station.passings")} {options} {chosen} {choose} /> }
}

fn ruler_section(props: &Props, hot: &FieldHighlight) -> Html {
    let s = &props.stage;
    let bytes = |l: &Option<Layer>| {
        l.as_ref().is_some_and(|l| matches!(l.form, Form::Protobuf | Form::Stored | Form::Message))
    };
    if !bytes(&s.after) || s.before.is_none() {
        return Html::default();
    }
    let width = f64::from((props.room.0 - 8).clamp(200, 640));
    html! { <div class="sec">{ ruler(props.ui.t, hot, &s.fields, s.before.as_ref(), s.after.as_ref(), width) }</div> }
}

fn layer(props: &Props, index: usize, title: &str) -> Html {
    let t = props.ui.t;
    let Some(layer) = side(&props.stage, index) else { return Html::default() };
    let at = LayerRef { window: props.stage.clone(), fields, layer: side, index };
    let label = format!("{title}, {}", layer.name);
    html! {
        <div class="sec">
            <div class="row under">
                <h3>{ title }</h3><span class="sp" />
                <span class="lab"><span class="mono" lang="en">{ &layer.name }</span>{ " " }{ t.f("bytes", &[("n", num(layer.total))]) }</span>
            </div>
            if !layer.rows.is_empty() {
                <dl class="message" lang="en">
                    { for layer.rows.iter().map(|(name, value)| html! { <div><dt>{ name }</dt><dd>{ value }</dd></div> }) }
                </dl>
            }
            if is_text(layer) {
                <Text<StageDetail> ui={props.ui.clone()} {at} {label} numbers={false} />
            } else {
                <Hex<StageDetail> ui={props.ui.clone()} {at} {label} rows={rows(&props.stage, props.room.1)} wide={props.wide}
                    text={props.room.0 >= 480 || props.wide == 8} />
            }
        </div>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn bytes_take_the_height_that_is_there() {
        let layer = |n: u8| Some(Layer { form: Form::Protobuf, data: vec![n], total: 1, ..Layer::default() });
        let two = StageDetail { before: layer(1), after: layer(2), ..StageDetail::default() };
        let same = StageDetail { before: layer(1), after: layer(1), ..StageDetail::default() };
        assert!(unchanged(&same) && !unchanged(&two));
        assert_eq!(rows(&two, 100), 4);
        assert!(rows(&same, 616) > 2 * rows(&two, 616));
    }
}
