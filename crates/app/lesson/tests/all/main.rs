//! Lessons played, and their results graded.

mod aliases;
mod lessons;
mod results;
