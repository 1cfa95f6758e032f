//! The stack-machine instructions that awk programs compile to.

use super::value::Value;
use regex::bytes::Regex;
use std::collections::BTreeMap;
use std::rc::Rc;

#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Var {
    Global(usize),
    Local(usize),
}

/// An assignment target. Fields and elements take their index or key from the stack.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Target {
    Var(Var),
    Field,
    Element(Var),
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Op {
    Add,
    Sub,
    Mul,
    Div,
    Mod,
    Pow,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Cmp {
    Lt,
    Le,
    Eq,
    Ne,
    Gt,
    Ge,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Source {
    Main,
    File,
    Command,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Sink {
    Stdout,
    File,
    Append,
    Pipe,
}

#[derive(Clone, Debug)]
pub(super) enum I {
    Push(Value),
    /// A bare regular expression: whether the record matches.
    MatchRecord(Rc<Regex>),
    /// A regular expression as an argument.
    PushRegex(Rc<Regex>),
    Load(Target),
    Store(Target),
    Update(Op, Target),
    /// Increments or decrements, pushing the new or old value.
    Step {
        target: Target,
        by: f64,
        old: bool,
    },
    /// Duplicates the top of the stack.
    Dup,
    Pop,
    /// Joins keys with SUBSEP.
    Join(usize),
    In(Var),
    Delete(Var),
    DeleteAll(Var),
    Math(Op),
    Compare(Cmp),
    Match(bool),
    Concat,
    Not,
    Negate,
    Number,
    Truth,
    Jump(usize),
    JumpFalse(usize),
    JumpTrue(usize),
    /// A bare name as an argument: its value or its array.
    Argument(Var),
    Call(usize, usize),
    Return,
    Builtin(&'static str, usize),
    Split(Var, bool),
    /// Pattern, replacement, text → new text; the count is kept for `PushCount`.
    Substitute(bool),
    PushCount,
    Getline(Source, Option<Target>),
    Print(usize, Sink),
    Printf(usize, Sink),
    IterStart(Var),
    IterNext(Target, usize),
    IterPop,
    Next,
    NextFile,
    Exit(bool),
    /// Range pattern number: state machine over two conditions.
    RangeIs(usize),
    RangeSet(usize, bool),
    End,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Function {
    pub(super) start: usize,
    pub(super) params: usize,
    pub(super) locals: usize,
    /// Parameters that are used as arrays.
    pub(super) arrays: Vec<bool>,
}

#[derive(Debug, Default)]
pub(super) struct Program {
    pub(super) code: Vec<I>,
    pub(super) begin: usize,
    pub(super) main: Option<usize>,
    pub(super) end: Option<usize>,
    pub(super) functions: Vec<Function>,
    pub(super) globals: BTreeMap<String, usize>,
    pub(super) ranges: usize,
}

/// Names with fixed slots.
pub(super) const SPECIAL: [&str; 17] = [
    "NR", "NF", "FNR", "FS", "OFS", "ORS", "RS", "FILENAME", "SUBSEP", "RSTART", "RLENGTH", "CONVFMT",
    "OFMT", "ENVIRON", "ARGC", "ARGV", "NOTHING",
];
