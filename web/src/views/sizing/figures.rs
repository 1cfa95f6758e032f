//! The three kinds of figure, and the wording of quantities.
//!
//! A kind is marked by its name, a sign and a line style: `=` and solid, `≈` and dashed, `“` and double.

use crate::state::components::chart::Unit;
use i18n::{T, msg, num, say, size};
use protocol::lesson::SizingTab;
use protocol::sizing::{Parameters, Tier};
use yew::prelude::*;

pub const KINDS: [SizingTab; 3] = [SizingTab::Measured, SizingTab::Projected, SizingTab::Quoted];

/// Returns the translated name of a kind of figure.
pub fn name(t: T, kind: SizingTab) -> &'static str {
    t.s([msg::SIZING_MEASURED, msg::SIZING_PROJECTED, msg::SIZING_QUOTED][kind as usize])
}

/// Renders a table beside what it means, and what its kind of figure is.
pub fn explained(t: T, kind: SizingTab, text: String, table: Html) -> Html {
    let about =
        [msg::SIZING_MEASURED_ABOUT, msg::SIZING_PROJECTED_ABOUT, msg::SIZING_QUOTED_ABOUT][kind as usize];
    html! {
        <div class="sizing-columns">
            <div><p>{ text }</p><p class="label">{ tag(t, kind) }{ " " }{ t.s(about) }</p></div>
            { table }
        </div>
    }
}

/// Renders the label of a kind of figure.
pub fn tag(t: T, kind: SizingTab) -> Html {
    let line = [None, Some("sizing-projected"), Some("sizing-quoted")][kind as usize];
    html! {
        <span class={classes!("sizing-tag", line)}>
            <span aria-hidden="true">{ ["= ", "≈ ", "“ "][kind as usize] }</span>
            { name(t, kind) }
        </span>
    }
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

/// Describes a cluster's size, and the settings that limit its database.
pub fn setup(t: T, parameters: Parameters) -> String {
    let (cluster, quota) = (cluster(t, parameters.nodes, parameters.pods), size(parameters.quota_bytes()));
    match parameters.compaction_minutes {
        0 => say!(t, msg::SIZING_SETUP_UNCOMPACTED, cluster, quota),
        n => say!(t, msg::SIZING_SETUP, cluster, n, quota),
    }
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
