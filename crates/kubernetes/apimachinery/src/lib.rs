//! API machinery: the catalogue of kinds, their schema, the codecs, defaulting, validation and patch.
//!
//! Everything is driven by one table made from the released Go types (`schema`): a typed object is a `Struct` of
//! field ids, read and written by paths such as `spec.containers[0].image`.

#![warn(missing_docs)]

pub mod about;
pub mod catalog;
pub mod codec;
pub mod cron;
pub mod defaults;
pub mod diff;
pub mod field;
pub mod hash;
pub mod image;
pub mod internal;
pub mod json;
pub mod jsonpath;
pub mod klog;
pub mod meta;
pub mod object;
pub mod patch;
pub mod quantity;
pub mod quota;
pub mod resources;
pub mod schema;
pub mod selector;
pub mod status;
pub mod strategy;
pub mod time;
pub mod validation;
pub mod yaml;
