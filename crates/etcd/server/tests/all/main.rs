//! Integration tests that use the client API.

mod auth;
mod basics;
mod common;
mod faults;
mod leases;
mod members;
mod recovery;
mod shutdown;
mod startup;
mod storage;
mod watches;
