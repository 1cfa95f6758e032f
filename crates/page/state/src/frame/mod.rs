//! What the frame around the views shows, calculated from the session and the view.

pub mod connection;
pub mod layout;
pub mod palette;
pub mod parts;
pub mod place;
pub mod rewind;
pub mod status;
pub mod step;
pub mod teaching;
pub mod transport;
