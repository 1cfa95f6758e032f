//! The timeline's spans as a table, newest first. Selecting one goes to its stage.

use protocol::query::{Strip, StripSpan};
use yew::prelude::*;

use crate::actions::step;
use crate::state::Ptr;
use crate::state::view::ViewAction;
use crate::ui::Ui;
use i18n::{duration, msg, num, say};

/// The maximum number of rows. A busy cluster has thousands of spans.
const ROWS: usize = 100;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub strip: Ptr<Strip>,
    /// Spans are stages of one request, not whole requests.
    pub following: bool,
    /// The span of the current stage.
    pub current: Option<u64>,
}

#[component(SpanTable)]
pub fn span_table(props: &Props) -> Html {
    let (t, strip) = (props.ui.t, &props.strip);
    // As in the drawing, times count from the start of the request or of the cluster.
    let begins = |s: &StripSpan| match props.following {
        true => format!("+{}\u{a0}µs", num(s.start.saturating_sub(strip.start) / 1_000)),
        false => duration(s.start),
    };
    let mut spans: Vec<&StripSpan> = strip.spans.iter().filter(|s| !s.waiting).collect();
    spans.sort_by_key(|s| core::cmp::Reverse(s.start));
    // Not every view has the switch.
    let view = props.ui.view.clone();
    let drawing = Callback::from(move |_: MouseEvent| view.dispatch(ViewAction::Table(false)));
    html! {
        <>
            <table class="table spans">
                <thead>
                    <tr>
                        <th>{ t.s(msg::START_PROCESS) }</th>
                        <th>{ t.s(if props.following { msg::STRIP_STAGE } else { msg::STRIP_REQUEST }) }</th>
                        <th class="numeric">{ t.s(msg::STRIP_BEGINS) }</th>
                        <th class="numeric">{ t.s(msg::STRIP_TOOK) }</th>
                        <th class="numeric">
                            <button class="link" onclick={drawing}>{ t.s(msg::TWIN_DRAWING) }</button>
                        </th>
                    </tr>
                </thead>
                <tbody>
                    { for spans.iter().take(ROWS).map(|s| {
                    let (event, ui) = (s.event, props.ui.clone());
                    let name = s.label.clone();
                    let now = props.current == Some(s.span);
                    let onclick = Callback::from(move |_: MouseEvent| step::to(&ui, event));
                    let elapsed = s.end.map(|end| duration(end.saturating_sub(s.start)));
                    html! {
                        <tr key={s.span.to_string()} aria-current={now.then_some("step")}>
                            <td lang="en">{ &s.process }</td>
                            <td lang="en"><button class="link" {onclick}>{ name }</button></td>
                            <td class="numeric">{ begins(s) }</td>
                            <td class="numeric">{ elapsed.unwrap_or_else(|| t.s(msg::STRIP_LASTS).into()) }</td>
                            <td />
                        </tr>
                    }
                }) }
                </tbody>
            </table>
            if spans.len() > ROWS {
                <p class="label pad-sides">
                    { say!(t, msg::CACHE_MORE, n = num((spans.len() - ROWS) as u64)) }
                </p>
            }
        </>
    }
}
