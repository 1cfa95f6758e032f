//! The syntax tree, before expansion.

use std::cell::RefCell;
use std::rc::Rc;

/// A piece of a word.
#[derive(Clone, Debug, PartialEq)]
pub enum Part {
    /// Plain text; may hold glob characters.
    Text(String),
    /// Quoted text: never split, never a pattern.
    Quoted(String),
    /// `"…"`.
    Double(Vec<Part>),
    /// `$name` and `${name…}`.
    Param(Param),
    /// `$(…)`.
    Command(List),
    /// `$((…))`.
    Arith(Vec<Part>),
    /// `{a,b}` and `{1..3}`: alternatives.
    Brace(Vec<Word>),
    /// `<(…)`, or `>(…)` if it is written to.
    Process(List, bool),
}

/// `${name op word}`.
#[derive(Clone, Debug, PartialEq)]
pub struct Param {
    /// Variable, or one of `? # @ * $ ! 0…9`.
    pub name: String,
    /// `${name[index]}`; `@` and `*` are all elements.
    pub index: Option<Word>,
    /// `${#name}`.
    pub length: bool,
    /// `${!name}`: the variable that it names, or the indices of an array.
    pub indirect: bool,
    /// `:-`, `-`, `:=`, `:+`, `+`, `:?`, `%`, `%%`, `#`, `##`, `/`, `//`, `/#`, `/%`, `:`, `^`, `^^`, `,`, `,,`,
    /// `@Q` and its like; empty for none.
    pub op: String,
    /// The operator's word.
    pub word: Word,
    /// The replacement of `/`.
    pub with: Word,
}

/// A word: its pieces, joined.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Word(pub Vec<Part>);

/// A redirection.
#[derive(Clone, Debug, PartialEq)]
pub struct Redirect {
    /// File descriptor, 0 to 9; -1 for `&>`.
    pub fd: i32,
    /// One-line description.
    pub kind: RedirectKind,
}

/// See [`Redirect`].
#[derive(Clone, Debug, PartialEq)]
pub enum RedirectKind {
    /// `< file`
    Read(Word),
    /// `> file`
    Write(Word),
    /// `>> file`
    Append(Word),
    /// `2>&1`, `3>&-`
    Duplicate(Word),
    /// `<<END`; the body is read after the line that holds it.
    Here(Rc<RefCell<Word>>),
    /// `<<< word`
    HereString(Word),
}

/// A command with its redirections.
#[derive(Clone, Debug, PartialEq)]
pub struct Command {
    /// The 1-based script line; 0 for interactive input and `eval`.
    pub line: u32,
    /// The command itself.
    pub kind: CommandKind,
    /// In the order written.
    pub redirects: Vec<Redirect>,
}

/// See [`Command`].
#[derive(Clone, Debug, PartialEq)]
pub enum CommandKind {
    /// `A=1 name words…`
    Simple { assigns: Vec<Assign>, words: Vec<Word> },
    /// `{ … }`
    Group(List),
    /// `( … )`
    Subshell(List),
    /// `if … then … elif … else … fi`: conditions with bodies, and the last body.
    If { arms: Vec<(List, List)>, otherwise: Option<List> },
    /// `while`, `until`.
    While { until: bool, condition: List, body: List },
    /// `for name in words; do … done`; without `in`, the arguments. `head` is the source before `do`, for `set -x`.
    For { name: String, words: Option<Vec<Word>>, head: String, body: List },
    /// `select name in words; do … done`
    Select { name: String, words: Option<Vec<Word>>, body: List },
    /// `for ((first; condition; step)); do … done`
    ForArith { first: Word, condition: Word, step: Word, body: List },
    /// `case word in pattern) … ;; esac`; `head` is the source before the first pattern, for `set -x`.
    Case { word: Word, head: String, arms: Vec<CaseArm> },
    /// `name() { … }`; `text` is the body as it was written.
    Function { name: String, body: Rc<Command>, text: Rc<str> },
    /// `[[ … ]]`
    Test(Vec<Word>),
    /// `(( … ))`
    Arith(Word),
}

/// One arm of `case`.
#[derive(Clone, Debug, PartialEq)]
pub struct CaseArm {
    /// Any of these.
    pub patterns: Vec<Word>,
    /// The command itself.
    pub body: List,
    /// The arm's terminator.
    pub end: ArmEnd,
}

/// See [`CaseArm`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ArmEnd {
    /// `;;`
    Leave,
    /// `;&`: falls through to the next arm.
    Fall,
    /// `;;&`: the next arms are tried.
    Try,
}

/// `name=value`
#[derive(Clone, Debug, PartialEq)]
pub struct Assign {
    /// The variable.
    pub name: String,
    /// `name[index]=`
    pub index: Option<Word>,
    /// `name+=`
    pub append: bool,
    /// One word, or an array's elements.
    pub value: AssignValue,
}

/// See [`Assign`].
#[derive(Clone, Debug, PartialEq)]
pub enum AssignValue {
    /// `name=word`
    Word(Word),
    /// `(a b [k]=v)`: elements with their indices.
    Array(Vec<(Option<Word>, Word)>),
}

/// The output format of `time`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Timed {
    /// `real`, a tab, `0m0.000s`
    Bash,
    /// `time -p`: `real 0.00`
    Posix,
}

/// Commands joined by `|`.
#[derive(Clone, Debug, PartialEq)]
pub struct Pipeline {
    /// `! …`
    pub negate: bool,
    /// `time …`
    pub timed: Option<Timed>,
    /// At least one.
    pub commands: Vec<Command>,
}

/// Pipelines joined by `&&` (true) and `||` (false).
#[derive(Clone, Debug, PartialEq)]
pub struct AndOr {
    /// The first pipeline, which always runs.
    pub first: Pipeline,
    /// The remaining pipelines, each with its preceding operator.
    pub rest: Vec<(bool, Pipeline)>,
    /// `… &`
    pub background: bool,
    /// Source text for `jobs`; set only with `background`.
    pub text: String,
}

/// A sequence of commands.
pub type List = Vec<AndOr>;
