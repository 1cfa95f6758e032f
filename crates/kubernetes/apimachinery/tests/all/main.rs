//! Tests of each module, and comparisons with recorded upstream results.

mod catalog;
mod codec;
mod corpus;
mod diff;
mod duration;
mod errors;
mod field;
mod json;
mod klog;
mod managedfields;
mod meta;
mod patch;
mod path;
mod paths;
mod quantity;
mod selector;
mod time;
mod types;
mod yaml;
