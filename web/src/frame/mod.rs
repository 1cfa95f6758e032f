//! The parts of the frame that assemble the views or show their content.

mod availability;
pub mod command;
mod commands;
pub mod dock;
mod hosts;
pub mod main_area;
mod menu;
pub mod navigation;
pub mod palette;
pub mod panels;
mod rewind;
pub mod snapshot_screen;
pub mod status;
pub mod top_bar;
pub mod transport;
