//! The store, held to a model and to recordings.

mod model;
mod recorded;
