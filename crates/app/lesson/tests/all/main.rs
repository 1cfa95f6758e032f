//! Lessons played, and their results graded.

mod lessons;
mod results;
