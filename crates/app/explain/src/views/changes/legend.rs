//! Gives each writer a letter and a colour. The common ones always have the same.

use protocol::explanation::changes::Legend;
use sim::journal::Change;

const COMMON: [(&str, char, u8); 9] = [
    ("kubectl", 'K', 0),
    ("etcdctl", 'E', 0),
    ("curl", 'C', 0),
    ("deployment-controller", 'D', 1),
    ("replicaset-controller", 'R', 2),
    ("kube-scheduler", 'S', 3),
    ("kubelet", 'L', 4),
    ("generic-garbage-collector", 'G', 5),
    ("kube-apiserver", 'A', 6),
];

/// Returns the writers of `page` in the order of their first writes.
pub(super) fn of(page: &[&Change]) -> Vec<Legend> {
    let mut legend: Vec<Legend> = Vec::new();
    for Change { writer, .. } in page {
        if legend.iter().all(|entry| *entry.writer != *writer.name) {
            let common = COMMON.iter().find(|(name, ..)| **name == *writer.name);
            let (letter, colour) = common.map_or((' ', 0), |(_, letter, colour)| (*letter, *colour));
            legend.push(Legend { writer: writer.name.to_string(), letter, colour });
        }
    }
    while let Some(i) = legend.iter().position(|entry| entry.letter == ' ') {
        let initials =
            legend[i].writer.chars().filter(char::is_ascii_alphabetic).map(|c| c.to_ascii_uppercase());
        let letter =
            initials.chain('A'..='Z').find(|letter| legend.iter().all(|entry| entry.letter != *letter));
        let uses = |colour: &u8| legend.iter().filter(|entry| entry.colour == *colour).count();
        let colour = (1..=7).rev().min_by_key(uses).unwrap_or(7);
        (legend[i].letter, legend[i].colour) = (letter.unwrap_or('?'), colour);
    }
    legend
}
