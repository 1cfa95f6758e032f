//! The parts of the frame that assemble the views or show their content.

mod availability;
pub mod dock;
mod hosts;
pub mod main_area;
pub mod palette;
pub mod panels;
pub mod transport;
