//! The state and the calculations of the components that belong to no single view.

pub mod api_server;
pub mod cells;
pub mod chart;
pub mod diff;
pub mod documents;
pub mod field_footer;
pub mod files;
pub mod glossary;
pub mod hex;
pub mod icon;
pub mod member;
pub mod motion;
pub mod notice;
pub mod text;
