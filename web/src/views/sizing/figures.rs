//! The three kinds of figure, and the wording of quantities.
//!
//! A kind is marked by its name, a sign and a line style: `=` and solid, `≈` and dashed, `“` and double.

use crate::state::components::chart::Unit;
use i18n::{T, msg, num, say};
use protocol::lesson::SizingTab;
use protocol::sizing::Tier;
use yew::prelude::*;

pub const KINDS: [SizingTab; 3] = [SizingTab::Measured, SizingTab::Projected, SizingTab::Quoted];

/// Returns the CSS class that gives a box the line style of a kind.
pub fn class(kind: SizingTab) -> &'static str {
    ["sizing-measured", "sizing-projected", "sizing-quoted"][kind as usize]
}

/// Returns the translated name of a kind of figure.
pub fn name(t: T, kind: SizingTab) -> &'static str {
    t.s([msg::SIZING_MEASURED, msg::SIZING_PROJECTED, msg::SIZING_QUOTED][kind as usize])
}

/// Renders what a kind of figure is.
pub fn definition(t: T, kind: SizingTab) -> Html {
    let text =
        [msg::SIZING_MEASURED_ABOUT, msg::SIZING_PROJECTED_ABOUT, msg::SIZING_QUOTED_ABOUT][kind as usize];
    html! { <p class="sizing-definition">{ tag(t, kind) }<span>{ t.s(text) }</span></p> }
}

/// Renders the label of a kind of figure.
pub fn tag(t: T, kind: SizingTab) -> Html {
    html! {
        <span class={classes!("sizing-tag", class(kind))}>
            <span aria-hidden="true">{ ["= ", "≈ ", "“ "][kind as usize] }</span>
            { name(t, kind) }
        </span>
    }
}

/// Renders the definitions of all three kinds.
pub fn legend(t: T) -> Html {
    html! { <div class="sizing-legend">{ for KINDS.map(|kind| definition(t, kind)) }</div> }
}

/// Returns the translated name of a tier.
pub fn tier_name(t: T, tier: Tier) -> &'static str {
    t.s([msg::SIZING_TIER_SMALL, msg::SIZING_TIER_MEDIUM, msg::SIZING_TIER_LARGE][tier as usize])
}

/// Returns the label of the run with this number.
pub fn run_name(t: T, number: u32) -> String {
    say!(t, msg::SIZING_RUN_NAME, n = number)
}

/// Describes a cluster's size.
pub fn cluster(t: T, nodes: u32, pods: u32) -> String {
    say!(t, msg::SIZING_CLUSTER, nodes = num(nodes), pods = num(pods))
}

/// Formats a number with three significant digits, or all of its whole part.
pub fn decimal(value: f64) -> String {
    Unit::Count.format(T::default(), value)
}

/// Formats a data rate as the charts do.
pub fn bytes_per_second(t: T, value: f64) -> String {
    Unit::BytesPerSecond.format(t, value)
}

/// Renders a table of row names and numbers. `current` is the index of a row to mark.
pub fn table(label: &str, head: &[&str], rows: Vec<Vec<String>>, current: Option<usize>) -> Html {
    html! {
        <div class="sizing-table" tabindex="0" role="group" aria-label={label.to_owned()}>
            <table class="table">
                <thead>
                    <tr>{ for head.iter().map(|title| html! { <th scope="col">{ *title }</th> }) }</tr>
                </thead>
                <tbody>
                    { for rows.iter().enumerate().map(|(index, row)| html! {
                    <tr aria-current={(current == Some(index)).then_some("true")}>
                        <th scope="row">{ &row[0] }</th>{ for row[1..].iter().map(|cell| html! { <td>{ cell }</td> }) }
                    </tr>
                }) }
                </tbody>
            </table>
        </div>
    }
}
