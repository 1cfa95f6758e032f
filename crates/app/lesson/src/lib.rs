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

mod action;
mod advice;
mod attempt;
pub mod check;
mod check_offer;
mod check_slips;
mod diagnostics;
mod evidence;
mod expression;
mod format;
mod goal_changes;
mod goal_context;
mod goal_names;
mod goal_raft;
mod goal_requests;
mod goal_scope;
pub mod grade;
mod input_history;
pub mod job;
mod keep;
mod lesson_session;
pub mod live_scenario;
pub mod moves;
mod pace;
mod player;
mod progress;
mod render;
mod replay;
pub mod result;
pub mod scenario;
mod sent_requests;
pub mod slides;
mod step_request;
mod target;
mod variables;
mod view;
pub mod vocabulary;
mod worksheet;

pub use attempt::Attempt;
pub use diagnostics::Rules;
pub use expression::{Expression, Move};
pub use format::Lesson;
pub use lesson_session::{LessonSession, summary};
pub use player::Player;
pub use variables::Variant;
