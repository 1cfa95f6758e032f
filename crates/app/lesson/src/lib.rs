//! Lessons: their files, goals over the running world, and grading by replay.
//!
//! ```text
//!   file ─▶ Lesson ─▶ Desk { session::Session, Session } ─▶ window of the page
//!                        ▲                        └─▶ result ─▶ replay ─▶ verdict
//!                     inputs (a page, a Player's moves, a result's log)
//! ```

#![warn(missing_docs)]

mod attempt;
pub mod check;
mod engine_session;
mod format;
pub mod grade;
mod goal_context;
mod moves;
mod player;
mod markup;
mod reader;
pub mod result;

pub use attempt::Session;
pub use engine_session::Desk;
pub use format::Lesson;
pub use moves::Move;
pub use player::Player;
pub use reader::Fault;
