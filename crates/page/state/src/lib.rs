//! The page's state, and the function that changes it. Nothing here uses Yew, the browser or the engine.
//!
//! The modules form layers. Each uses only its own layer and those above it, and there are no cycles.
//!
//! | Layer | Modules |
//! |---|---|
//! | Plain values | [`ptr`], [`shell`], [`stepper`], [`scenario`], [`highlight`] |
//! | Parts of the state, and calculations on them | [`components`], [`learn`], [`teach`] |
//! | What the worker has reported | [`session`] |
//! | What is open and selected | [`views`] has each view's state and layout; [`view`] combines them |
//! | What follows from both | [`following`], [`query`], [`inspected`], [`address`], [`share`], [`frame`] |
//! | The owner | [`page`] turns each message into a new state and effects |
//!
//! Only the few query results that decisions depend on are part of the session. Any other belongs to the
//! component that subscribed to it.
//!
//! # What belongs here
//!
//! State, the actions that change it, and the decisions that follow from it, such as which request is shown
//! ([`following`]). So does any calculation of a component that has a unit test, such as a layout or a scale, because
//! `web` is compiled only for the browser. What is true of the cluster belongs in `explain`, wording in `i18n`, and
//! markup in `web`.
//!
//! [`views`], [`components`], [`frame`], [`learn`] and [`teach`] match the folders of `web/src`. Each view has a struct
//! and an action of its own.

#![warn(missing_docs)]

pub mod address;
pub mod components;
#[cfg(test)]
mod fixtures;
pub mod following;
pub mod frame;
pub mod highlight;
pub mod inspected;
pub mod learn;
pub mod page;
pub mod ptr;
pub mod query;
pub mod scenario;
pub mod session;
pub mod share;
pub mod shell;
pub mod stepper;
pub mod teach;
pub mod view;
pub mod views;
