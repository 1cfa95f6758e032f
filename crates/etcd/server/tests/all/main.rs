//! Clusters through their client API.

mod auth;
mod basics;
mod common;
mod faults;
mod members;
