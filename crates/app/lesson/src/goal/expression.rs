//! The engine's expressions, and the types of the file format with them.

use super::names::undefined_name;
use cel::Program;
use serde::de::Error;
use serde::{Deserialize, Deserializer, Serialize, Serializer};

/// One scripted input, or a wait.
pub type Move = script::Move<Expression>;
pub type Text = script::Text<Expression>;
pub type Markup = script::Markup<Expression>;
pub type Template = script::Template<Expression>;
pub type View = script::View<Expression>;
pub type Predict = script::Predict<Expression>;
pub type Keep = script::Keep<Expression>;
pub type Advice = script::Advice<Expression>;

/// Shown for a placeholder that has no value.
pub const UNKNOWN: &str = "?";

/// A parsed CEL expression that uses only the names that a goal can read.
#[derive(Clone, Debug, PartialEq)]
pub struct Expression(Program);

impl std::ops::Deref for Expression {
    type Target = Program;

    fn deref(&self) -> &Program {
        &self.0
    }
}

impl script::Expression for Expression {
    fn parse(source: &str) -> Result<Expression, String> {
        let program = Program::new(source).map_err(|error| error.to_string())?;
        undefined_name(&program)
            .map_or(Ok(Expression(program)), |name| Err(format!("undefined name: {name}")))
    }

    fn source(&self) -> &str {
        self.0.source()
    }
}

impl Default for Expression {
    fn default() -> Expression {
        Expression(Program::new("null").expect("null is an expression"))
    }
}

impl Serialize for Expression {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(self.source())
    }
}

impl<'de> Deserialize<'de> for Expression {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Expression, D::Error> {
        script::Expression::parse(&script::Scalar::deserialize(deserializer)?.0).map_err(Error::custom)
    }
}
