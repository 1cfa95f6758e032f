//! The quoted figures: published hardware recommendations.

use i18n::{T, msg, num, say};
use protocol::lesson::SizingTab;
use protocol::sizing::{Quoted, Recommendation};
use yew::prelude::*;

use super::figures::{self, tier_name};

/// Renders the recommendations, and marks the tier that the cluster fits.
pub fn render(t: T, quoted: &Quoted) -> Html {
    let head = [
        msg::SIZING_TIER,
        msg::SIZING_PARAMETER_NODES,
        msg::SIZING_PARAMETER_PODS,
        msg::SIZING_PARAMETER_MEMBERS,
        msg::SIZING_QUOTED_CPUS,
        msg::SIZING_QUOTED_MEMORY,
        msg::SIZING_QUOTED_DISK,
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
        Some(tier) => say!(t, msg::SIZING_QUOTED_TIER, tier = tier_name(t, tier)),
        None => t.s(msg::SIZING_QUOTED_BEYOND).into(),
    };
    let rows = quoted.rows.iter().map(row).collect();
    let table = figures::table(t.s(msg::SIZING_QUOTED), &head.map(|key| t.s(key)), rows, current);
    figures::explained(t, SizingTab::Quoted, fit, table)
}
