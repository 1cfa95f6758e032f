//! Integration tests for playing and grading lessons.

mod aliases;
mod lessons;
mod results;
mod tabs;
