//! Tests of the configuration, the providers and the layout of stored values.

mod envelope;
mod providers;
