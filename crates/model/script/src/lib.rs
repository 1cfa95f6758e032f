//! The file format of everything that is scripted: exercises, answers, the illustrated article, examples and Raft's
//! scenarios. `docs/reference/LESSONS.md` describes it for authors.
//!
//! A [`Script`] is a cluster and steps, each with a note and [`Move`]s. An [`Exercise`] has a learner, so its steps
//! have [`Action`]s and [`Goal`]s instead. These types are the only declaration of the format: [`read()`] fills them
//! from a document, the exercise editor's recorder writes them, and `lesson.schema.json` is derived from them.
//!
//! They check only shape. Rules that relate two fields are in the crate `lesson`.
//!
//! The parameter `E` is an [`Expression`]. The engine's type parses it as CEL; elsewhere it is a `String`.

mod action;
mod exercise;
mod markup;
mod moves;
mod read;
#[cfg(test)]
mod schema;
mod script;
mod text;
mod value;
mod view;

pub use action::{Action, Goal, Mistake, Request, Shortcut};
pub use exercise::{
    Advice, Branch, Exercise, ExerciseStep, Keep, Predict, Recap, Stop, Variable, VariableKind,
};
pub use markup::{Expression, Markup, Template};
pub use moves::{Fault, Move};
pub use read::{ShapeError, read};
pub use script::{Script, Step, Until, World};
pub use text::Text;
pub use value::{Duration, Metric, Name, Number, OneOrMore, Scalar};
pub use view::{ByteRange, Evidence, Page, Sizing, Target, View, WriteFilter, tab_named};
