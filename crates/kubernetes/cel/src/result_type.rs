//! Static inference of an expression's result type.

use crate::Program;
use cel_parser::common::ast::{Expr, IdedExpr, LiteralValue, operators as op};

/// Functions with a fixed result type.
const RESULTS: [(&str, &[&str]); 3] = [
    (
        "bool",
        &["contains", "endsWith", "isURL", "matches", "startsWith", "isQuantity", "isIP", "isSorted", "bool"],
    ),
    ("int", &["indexOf", "int", "lastIndexOf", "size"]),
    ("string", &["join", "lowerAscii", "replace", "string", "substring", "trim", "upperAscii"]),
];

impl Program {
    /// Returns the CEL type of the result, or `None` if it depends on the input.
    pub fn kind(&self) -> Option<&'static str> {
        kind(&self.expr)
    }
}

fn kind(e: &IdedExpr) -> Option<&'static str> {
    match &e.expr {
        Expr::Literal(l) => Some(match l {
            LiteralValue::Boolean(_) => "bool",
            LiteralValue::Bytes(_) => "bytes",
            LiteralValue::Double(_) => "double",
            LiteralValue::Int(_) => "int",
            LiteralValue::Null => "null_type",
            LiteralValue::String(_) => "string",
            LiteralValue::UInt(_) => "uint",
        }),
        Expr::Select(s) if s.test => Some("bool"),
        Expr::Comprehension(c) => kind(&c.accu_init).filter(|k| *k == "bool"),
        Expr::Call(c) => match c.func_name.as_str() {
            op::LOGICAL_AND
            | op::LOGICAL_OR
            | op::LOGICAL_NOT
            | op::EQUALS
            | op::NOT_EQUALS
            | op::LESS
            | op::LESS_EQUALS
            | op::GREATER
            | op::GREATER_EQUALS
            | op::IN => Some("bool"),
            op::ADD | op::SUBSTRACT | op::MULTIPLY | op::DIVIDE | op::MODULO | op::NEGATE => {
                c.args.iter().find_map(kind)
            }
            op::CONDITIONAL => c.args.iter().skip(1).find_map(kind),
            name => RESULTS.iter().find(|r| r.1.contains(&name)).map(|r| r.0),
        },
        _ => None,
    }
}
