//! The hardware table of the articles that this project is based on.

use protocol::sizing::{Parameters, Quoted, Recommendation, Tier};

/// Returns the table, and the row that covers a cluster.
pub fn quoted(parameters: &Parameters) -> Quoted {
    let row = |tier: Tier, min_nodes, cpus, memory_gb, ssd_gb| {
        let Parameters { nodes: max_nodes, pods: max_pods, members, .. } = tier.parameters();
        Recommendation { tier, min_nodes, max_nodes, max_pods, members, cpus, memory_gb, ssd_gb }
    };
    let rows = vec![
        row(Tier::Small, 10, 2, 8, 50),
        row(Tier::Medium, 50, 4, 16, 100),
        row(Tier::Large, 200, 8, 32, 200),
    ];
    let covering =
        rows.iter().find(|row| parameters.nodes <= row.max_nodes && parameters.pods <= row.max_pods);
    Quoted { tier: covering.map(|row| row.tier), rows }
}
