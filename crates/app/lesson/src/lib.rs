//! Lessons: the file format, goals as CEL expressions over the running cluster, and grading by replay.
//!
//! ```text
//!   YAML ─▶ Lesson ─▶ LessonSession { Session, Attempt } ─▶ the page's lesson panel
//!                           ▲                            └─▶ ResultFile ─▶ replay ─▶ Grade
//!             inputs from the page, a Player or a result file
//! ```
//!
//! The engine judges every action, and the page judges none, so replaying a learner's inputs is enough to grade them.
//! Even a selection in a view becomes an input when the learner confirms it. Answers and evidence stay in the engine
//! until they are due.

#![warn(missing_docs)]

mod attempt;
pub mod check;
mod format;
mod goal;
pub mod grade;
pub mod job;
mod lesson_session;
pub mod live_scenario;
pub mod moves;
mod player;
pub mod scenario;
pub mod slides;
mod worksheet;

pub use attempt::Attempt;
pub use format::Lesson;
pub use format::diagnostics::Rules;
pub use format::variables::Variant;
pub use goal::expression::{Expression, Move};
pub use lesson_session::{LessonSession, summary};
pub use player::Player;
