//! Integration tests for playing and grading lessons.

mod actions;
mod drafts;
mod exercises;
mod published;
mod results;
mod schema;
mod tabs;
mod variants;
mod versions;
