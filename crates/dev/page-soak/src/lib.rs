//! Random walks through what a person can do in the page, without a browser.
//!
//! ```text
//!   seed ─▶ Plan: a cluster and about 40 steps
//!             each step ─▶ Page: inputs and virtual time ─▶ every view's queries ─▶ explain-check
//!                 └─ a step that follows the page's advice also compares the result with the prediction
//! ```
//!
//! `cargo xtask soak --workload page` runs many seeds, and reduces a failure to a few steps.

#![warn(missing_docs)]

mod advice;
mod coverage;
mod generate;
mod page;
mod plan;
mod run;
mod scripts;

pub use coverage::Reached;
pub use plan::{Advice, Plan, Step};
pub use run::{Report, Violation, run};

#[cfg(test)]
mod tests;
