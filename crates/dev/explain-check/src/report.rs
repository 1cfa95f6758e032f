//! The result of checking many requests.

use crate::Sentences;
use serde::{Deserialize, Serialize};
use std::io::Write;

/// The number of requests that were checked, and what was false about them.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Report {
    /// The number of requests.
    pub requests: usize,
    /// The number of revisions whose writer was looked up.
    pub revisions: usize,
    /// The number of causes that were looked up among the watch events that had been sent.
    pub deliveries: usize,
    /// One line for each violation, with its request.
    pub violations: Vec<String>,
    /// Empty unless there is a [`Sentences::file`].
    pub sentences: Sentences,
}

impl Report {
    /// Adds the report of the script or seed called `name`.
    pub fn add(&mut self, name: &str, other: &Report) {
        self.requests += other.requests;
        self.revisions += other.revisions;
        self.deliveries += other.deliveries;
        self.sentences.add(name, &other.sentences);
        self.violations.extend(other.violations.iter().map(|violation| format!("{violation} | {name}")));
    }

    /// Prints the number of requests in `source`.
    ///
    /// # Panics
    /// If there is a violation, or there are fewer than `minimum` requests.
    pub fn conclude(&self, source: &str, minimum: usize) {
        // Unlike `println!`, this is not captured by the test harness.
        let Report { requests, revisions, deliveries, .. } = self;
        let causes =
            format!(", the writers of {revisions} revisions and {deliveries} watch events as causes");
        let causes = if *revisions > 0 { &causes } else { "" };
        writeln!(std::io::stdout(), "\nchecked the explanations of {requests} requests{causes} in {source}")
            .expect("standard output is open");
        assert!(self.violations.is_empty(), "false explanations:\n{}", self.violations.join("\n"));
        assert!(self.requests >= minimum, "expected at least {minimum} requests");
    }
}
