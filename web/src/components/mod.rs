//! The frame and the components that several views share.

pub mod cells;
pub mod editor;
pub mod glossary;
pub mod help;
pub mod hex;
pub mod inspector;
pub mod lesson;
pub mod notice;
pub mod nowbar;
pub mod palette;
pub mod panels;
pub mod sight;
pub mod spans;
pub mod splitter;
pub mod strip;
pub mod terminals;
pub mod text;
pub mod top;
pub mod tree;
