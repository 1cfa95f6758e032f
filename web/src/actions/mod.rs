//! One file per thing a person can do.

pub mod apply;
pub mod ask;
pub mod edit;
pub mod encrypt;
pub mod files;
pub mod hold;
pub mod lesson;
pub mod open;
pub mod step;
pub mod world;
