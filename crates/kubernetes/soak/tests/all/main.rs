//! Runs of drawn and of hand-written plans.

mod plans;
mod seeds;
