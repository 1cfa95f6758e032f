//! Integration tests for playing and grading lessons.

mod aliases;
mod exercises;
mod lessons;
mod results;
mod tabs;
