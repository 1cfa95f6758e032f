//! A parsed script: addresses and actions.

use regex::bytes::Regex;

pub(super) enum Address {
    Line(u64),
    /// `first~step`
    Step(u64, u64),
    Last,
    Match(Option<Regex>),
    /// `addr,+N`
    Plus(u64),
    /// `addr,~N`
    Multiple(u64),
}

/// One side of a replacement.
pub(super) enum Part {
    Text(Vec<u8>),
    Group(usize),
    /// `\U`, `\L`, `\u`, `\l`, `\E`
    Case(u8),
}

pub(super) struct Substitute {
    pub(super) regex: Option<Regex>,
    pub(super) with: Vec<Part>,
    pub(super) global: bool,
    pub(super) print: bool,
    pub(super) number: usize,
    pub(super) file: Option<String>,
}

pub(super) enum Action {
    Substitute(Substitute),
    Delete,
    DeleteFirst,
    Print,
    PrintFirst,
    Quit(i32, bool),
    Append(Vec<u8>),
    Insert(Vec<u8>),
    Change(Vec<u8>),
    Translate(Vec<(char, char)>),
    Next,
    NextAppend,
    Hold,
    HoldAppend,
    Get,
    GetAppend,
    Exchange,
    Number,
    List,
    Block(usize),
    EndBlock,
    Label,
    Branch(String),
    BranchIf(String),
    BranchIfNot(String),
    Read(String),
    Write(String),
    Zap,
}

pub(super) struct Step {
    pub(super) from: Option<Address>,
    pub(super) to: Option<Address>,
    pub(super) negated: bool,
    pub(super) action: Action,
    /// In the middle of a range: the line it ends at, if known.
    pub(super) active: bool,
    pub(super) until: Option<u64>,
}

pub(super) struct Script {
    pub(super) steps: Vec<Step>,
    pub(super) labels: Vec<(String, usize)>,
}
