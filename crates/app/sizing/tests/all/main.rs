//! Tests of the sizing lab, in one binary.

mod conformance;
mod runs;
