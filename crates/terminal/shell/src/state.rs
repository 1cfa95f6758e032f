//! A shell's variables, functions and options. A subshell works on a copy.

use crate::ast::{Command, List};
use crate::io::{Input, Output};
use crate::parse::Aliases;
use crate::signal::Signals;
use collect::CollectTree;
use indexmap::IndexMap;
use std::collections::BTreeMap;
use std::rc::Rc;

/// An indexed or associative array.
#[derive(Clone, Debug)]
pub(crate) enum Elements {
    Indexed(BTreeMap<u64, String>),
    Named(BTreeMap<String, String>),
}

impl Elements {
    /// Values in the order of their keys.
    pub(crate) fn values(&self) -> Vec<String> {
        match self {
            Elements::Indexed(m) => m.values().cloned().collect(),
            Elements::Named(m) => m.values().cloned().collect(),
        }
    }

    pub(crate) fn keys(&self) -> Vec<String> {
        match self {
            Elements::Indexed(m) => m.keys().map(u64::to_string).collect(),
            Elements::Named(m) => m.keys().cloned().collect(),
        }
    }
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Var {
    pub(crate) value: String,
    pub(crate) exported: bool,
    pub(crate) readonly: bool,
    /// `declare -i`
    pub(crate) integer: bool,
    pub(crate) array: Option<Elements>,
}

/// A descriptor above 2.
#[derive(Clone)]
pub(crate) enum Fd {
    In(Input),
    Out(Output),
}

#[derive(Clone)]
pub(crate) struct Function {
    pub(crate) body: Rc<Command>,
    /// Source text of the body.
    pub(crate) text: Rc<str>,
    /// Inherited by child shells.
    pub(crate) exported: bool,
}

impl Function {
    /// Formats the definition as bash does.
    pub(crate) fn definition(&self, name: &str) -> String {
        crate::parse::definition(name, &self.text)
    }
}

#[derive(Clone)]
pub(crate) struct State {
    pub(crate) vars: BTreeMap<String, Var>,
    pub(crate) functions: BTreeMap<String, Function>,
    pub(crate) aliases: Rc<Aliases>,
    /// `shopt expand_aliases`: on at a prompt, off in a program.
    pub(crate) expand_aliases: bool,
    pub(crate) cwd: String,
    /// `$0`, then `$1` …
    pub(crate) name: String,
    pub(crate) args: Vec<String>,
    /// Current script line, for error messages; 0 at a prompt.
    pub(crate) line: u32,
    /// `$?`
    pub(crate) status: i32,
    /// The status of the last `$(…)` in the command that is being expanded.
    pub(crate) substituted: Option<i32>,
    pub(crate) errexit: bool,
    /// The current status is being tested, which suspends `set -e` at any depth.
    pub(crate) tested: bool,
    pub(crate) xtrace: bool,
    /// Nesting depth of `$(…)`.
    pub(crate) substitution_depth: usize,
    /// `set -a`: exports every variable that is assigned.
    pub(crate) allexport: bool,
    /// Commands are read, not run.
    pub(crate) noexec: bool,
    pub(crate) nounset: bool,
    pub(crate) pipefail: bool,
    /// Values that `local` hides, one map per function call.
    pub(crate) locals: Vec<IndexMap<String, Option<Var>>>,
    pub(crate) last_background: u32,
    /// Traps for EXIT, ERR and signals.
    pub(crate) traps: BTreeMap<String, String>,
    /// The signals, once there is a trap for one.
    pub(crate) signals: Option<Rc<Signals>>,
    /// Descriptors 3 to 9.
    pub(crate) fds: BTreeMap<i32, Fd>,
    /// Permanent redirections from `exec`.
    pub(crate) replaced: Vec<(Output, Output)>,
    pub(crate) stdin: Option<Input>,
    /// Open process substitutions: the file and, for `>(…)`, its reader.
    pub(crate) substitutions: Vec<(String, Option<List>)>,
    /// The function call stack, innermost last.
    pub(crate) functions_running: Vec<String>,
    pub(crate) directories: Vec<String>,
    pub(crate) nullglob: bool,
    pub(crate) noglob: bool,
    /// Offset of `getopts` within the current argument.
    pub(crate) getopts: usize,
    /// Enables job notifications.
    pub(crate) interactive: bool,
    /// Call depth of functions and scripts.
    pub(crate) calls: u32,
}

impl State {
    pub(crate) fn new() -> State {
        let mut s = State {
            vars: BTreeMap::new(),
            functions: BTreeMap::new(),
            aliases: Rc::default(),
            expand_aliases: true,
            cwd: "/root".to_owned(),
            name: "bash".to_owned(),
            args: Vec::new(),
            line: 0,
            status: 0,
            substituted: None,
            errexit: false,
            tested: false,
            xtrace: false,
            substitution_depth: 0,
            allexport: false,
            noexec: false,
            nounset: false,
            pipefail: false,
            locals: Vec::new(),
            last_background: 0,
            traps: BTreeMap::new(),
            signals: None,
            fds: BTreeMap::new(),
            replaced: Vec::new(),
            stdin: None,
            substitutions: Vec::new(),
            functions_running: Vec::new(),
            directories: Vec::new(),
            nullglob: false,
            noglob: false,
            getopts: 0,
            interactive: false,
            calls: 0,
        };
        for (k, v) in
            [("HOME", "/root"), ("PATH", "/usr/local/bin:/usr/bin:/bin"), ("PWD", "/root"), ("USER", "root")]
        {
            s.export(k, v);
        }
        s
    }

    /// Returns the aliases in effect for parsing.
    pub(crate) fn aliases_read(&self) -> Rc<Aliases> {
        if self.expand_aliases { self.aliases.clone() } else { Rc::default() }
    }

    /// A variable's value; of an array, its first element's.
    pub(crate) fn get(&self, name: &str) -> Option<&str> {
        let v = self.vars.get(name)?;
        match &v.array {
            None => Some(v.value.as_str()),
            Some(Elements::Indexed(m)) => m.get(&0).map(String::as_str),
            Some(Elements::Named(m)) => m.get("0").map(String::as_str),
        }
    }

    pub(crate) fn set(&mut self, name: &str, value: impl Into<String>) {
        let v = self.vars.entry(name.to_owned()).or_default();
        v.exported |= self.allexport;
        match &mut v.array {
            None => v.value = value.into(),
            Some(Elements::Indexed(m)) => drop(m.insert(0, value.into())),
            Some(Elements::Named(m)) => drop(m.insert("0".to_owned(), value.into())),
        }
    }

    pub(crate) fn set_array(&mut self, name: &str, values: impl IntoIterator<Item = String>) {
        let all = values.into_iter().enumerate().map(|(i, v)| (i as u64, v)).collect_tree();
        self.vars.entry(name.to_owned()).or_default().array = Some(Elements::Indexed(all));
    }

    pub(crate) fn readonly(&self, name: &str) -> bool {
        self.vars.get(name).is_some_and(|v| v.readonly)
    }

    pub(crate) fn export(&mut self, name: &str, value: &str) {
        let v = self.vars.entry(name.to_owned()).or_default();
        v.exported = true;
        v.array = None;
        v.value = value.to_owned();
    }

    pub(crate) fn environment(&self) -> BTreeMap<String, String> {
        self.vars
            .iter()
            .filter(|(_, v)| v.exported && v.array.is_none())
            .map(|(k, v)| (k.clone(), v.value.clone()))
            .collect_tree()
    }
}
