//! The frame and the components that several views share.

pub mod cells;
pub mod dock;
pub mod editor;
pub mod editor_pane;
pub mod field_footer;
pub mod glossary;
pub mod help;
pub mod hex;
pub mod inspector;
pub mod lesson;
pub mod main_area;
pub mod menu;
pub mod notice;
pub mod nowbar;
pub mod palette;
pub mod panels;
pub mod presenter;
pub mod sight;
pub mod size;
pub mod splitter;
pub mod tabs;
pub mod terminals;
pub mod text;
pub mod timeline;
pub mod top_bar;
pub mod tree;
