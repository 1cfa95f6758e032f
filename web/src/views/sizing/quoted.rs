//! The quoted figures: published hardware recommendations.

use i18n::{T, num};
use protocol::sizing::{Quoted, Recommendation};
use yew::prelude::*;

use super::figures::{self, tier_name};

/// Renders the recommendations, and marks the tier that the cluster fits.
pub fn render(t: T, quoted: &Quoted) -> Html {
    let head = [
        "sizing.tier",
        "sizing.parameter.nodes",
        "sizing.parameter.pods",
        "sizing.parameter.members",
        "sizing.quoted.cpus",
        "sizing.quoted.memory",
        "sizing.quoted.disk",
    ];
    let row = |row: &Recommendation| {
        vec![
            tier_name(t, row.tier).into(),
            format!("{}–{}", num(row.min_nodes), num(row.max_nodes)),
            format!("≤ {}", num(row.max_pods)),
            num(row.members),
            num(row.cpus),
            format!("{} GB", row.memory_gb),
            format!("{} GB", row.ssd_gb),
        ]
    };
    let current = quoted.rows.iter().position(|row| Some(row.tier) == quoted.tier);
    let fit = match quoted.tier {
        Some(tier) => t.f("sizing.quoted.tier", &[("tier", tier_name(t, tier).into())]),
        None => t.s("sizing.quoted.beyond").into(),
    };
    let rows = quoted.rows.iter().map(row).collect();
    html! {
        <>{ figures::table(t.s("sizing.quoted"), &head.map(|key| t.s(key)), rows, current) }<p>{ fit }</p></>
    }
}
