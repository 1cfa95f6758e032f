//! What failures do to the scheduler, the controllers and the nodes, and what the page says works.

mod availability;
mod heartbeats;
mod leader_election;
mod shutdown;

use crate::common::Page;
use crate::hosts::cluster;
use i18n::{T, availability as words};
use protocol::Fault;
use protocol::query::availability::Capability;

fn crash(page: &mut Page, processes: &[&str]) {
    processes.iter().for_each(|&name| page.fault(Fault::Crash { process: name.into() }));
}

fn restart(page: &mut Page, processes: &[&str]) {
    processes.iter().for_each(|&name| page.fault(Fault::Restart { process: name.into() }));
}

/// Returns a row of "What works now".
fn row(page: &mut Page, capability: Capability) -> String {
    let (t, model) = (T::default(), cluster(page).availability);
    let verdict = model.of(capability).unwrap();
    let wait = verdict.wait.as_ref().map(|(wait, n)| format!(" {}", words::wait(t, wait, *n)));
    format!(
        "{}: {}{}",
        t.s(words::works(verdict)),
        words::reason(t, &verdict.reason),
        wait.unwrap_or_default()
    )
}

/// Returns its line for each node.
fn nodes(page: &mut Page) -> Vec<String> {
    let nodes = cluster(page).availability.nodes;
    nodes.iter().map(|node| format!("{}: {}", node.name, words::node(T::default(), node))).collect()
}
