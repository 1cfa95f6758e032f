//! Runs of drawn and of hand-written scenarios.

mod scenarios;
mod seeds;
