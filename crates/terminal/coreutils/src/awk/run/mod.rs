//! The machine that runs a compiled program: stack, variables, fields, streams.

mod builtins;
mod input;
mod instructions;
mod output;
mod record;
mod vars;

use super::bytecode::Program;
use super::value::{Array, Bytes, Value};
use collect::CollectTree;
use indexmap::IndexMap;
use regex::bytes::Regex;
use shell::regexp::{self, Flags, Syntax};
use shell::{Cmd, Exit, Input, Output};
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;

const NR: usize = 0;
const NF: usize = 1;
const FNR: usize = 2;
const FS: usize = 3;
const OFS: usize = 4;
const ORS: usize = 5;
const RS: usize = 6;
const FILENAME: usize = 7;
const SUBSEP: usize = 8;
const RSTART: usize = 9;
const RLENGTH: usize = 10;
const CONVFMT: usize = 11;
const OFMT: usize = 12;
const ENVIRON: usize = 13;
const ARGC: usize = 14;
const ARGV: usize = 15;

#[derive(Clone, Default)]
enum Cell {
    #[default]
    Unset,
    Value(Value),
    Array(Array),
}

#[derive(Clone)]
enum Item {
    Value(Value),
    Regex(Rc<Regex>),
    Array(Array),
}

struct Frame {
    back: usize,
    locals: Vec<Cell>,
}

/// Why the program stops.
pub(super) enum Stop {
    /// A message after `awk: `; the status is 2.
    Error(String),
    Broken(Exit),
}

impl From<Exit> for Stop {
    fn from(e: Exit) -> Stop {
        Stop::Broken(e)
    }
}

type R<T> = Result<T, Stop>;

struct Stream {
    out: Output,
    task: Option<sim::Task<i32>>,
}

pub(super) struct Machine<'a> {
    cmd: &'a Cmd,
    p: &'a Program,
    stack: Vec<Item>,
    frames: Vec<Frame>,
    globals: Vec<Cell>,
    iterators: Vec<std::vec::IntoIter<Vec<u8>>>,
    record: Bytes,
    fields: Vec<Value>,
    /// Whether `fields` and NF are those of `record`.
    split: bool,
    /// Whether `record` must be joined again from the fields.
    stale: bool,
    active: Vec<bool>,
    count: f64,
    regexes: IndexMap<Vec<u8>, Rc<Regex>>,
    out: Vec<u8>,
    writers: BTreeMap<Vec<u8>, Stream>,
    readers: BTreeMap<Vec<u8>, Input>,
    main: Option<Input>,
    argument: usize,
    any_file: bool,
    turns: u32,
    status: i32,
    exiting: bool,
    seed: f64,
    random: sim::Rng,
}

impl<'a> Machine<'a> {
    pub(super) fn new(cmd: &'a Cmd, p: &'a Program, args: Vec<String>) -> Machine<'a> {
        let mut m = Machine {
            cmd,
            p,
            stack: Vec::new(),
            frames: Vec::new(),
            globals: vec![Cell::Unset; p.globals.len()],
            iterators: Vec::new(),
            record: Bytes::default(),
            fields: Vec::new(),
            split: true,
            stale: false,
            active: vec![false; p.ranges],
            count: 0.0,
            regexes: IndexMap::new(),
            out: Vec::new(),
            writers: BTreeMap::new(),
            readers: BTreeMap::new(),
            main: None,
            argument: 1,
            any_file: false,
            turns: 0,
            status: 0,
            exiting: false,
            seed: 0.0,
            random: cmd.sim().rng("awk"),
        };
        for (i, v) in [
            (FS, " "),
            (OFS, " "),
            (ORS, "\n"),
            (RS, "\n"),
            (SUBSEP, "\x1c"),
            (CONVFMT, "%.6g"),
            (OFMT, "%.6g"),
        ] {
            m.globals[i] = Cell::Value(Value::text(v));
        }
        for i in [NR, NF, FNR, RSTART] {
            m.globals[i] = Cell::Value(Value::Number(0.0));
        }
        m.globals[RLENGTH] = Cell::Value(Value::Number(-1.0));
        let environ =
            cmd.env.iter().map(|(k, v)| (k.clone().into_bytes(), Value::input(v.as_bytes()))).collect_tree();
        m.globals[ENVIRON] = Cell::Array(Rc::new(RefCell::new(environ)));
        let argv: BTreeMap<Vec<u8>, Value> = core::iter::once("awk".to_owned())
            .chain(args)
            .enumerate()
            .map(|(i, a)| (i.to_string().into_bytes(), Value::input(a.into_bytes())))
            .collect_tree();
        m.globals[ARGC] = Cell::Value(Value::Number(argv.len() as f64));
        m.globals[ARGV] = Cell::Array(Rc::new(RefCell::new(argv)));
        m
    }

    /// `-v name=value`, and operands of that form.
    pub(super) fn assign(&mut self, name: &str, value: &str) {
        if let Some(i) = self.p.globals.get(name) {
            let text = shell::printf::escapes(value);
            self.set_global(*i, Value::input(text.into_bytes()));
        }
    }

    fn convfmt(&self) -> Bytes {
        self.global(CONVFMT).bytes(b"%.6g")
    }

    fn text(&self, v: &Value) -> Bytes {
        match v {
            Value::Number(_) => v.bytes(&self.convfmt()),
            v => v.bytes(b""),
        }
    }

    fn pop(&mut self) -> Value {
        match self.stack.pop() {
            Some(Item::Value(v)) => v,
            _ => Value::Unset,
        }
    }

    fn push(&mut self, v: Value) {
        self.stack.push(Item::Value(v));
    }

    fn push_number(&mut self, n: f64) {
        self.push(Value::Number(n));
    }

    fn regex(&mut self, source: &[u8]) -> R<Rc<Regex>> {
        if let Some(re) = self.regexes.get(source) {
            return Ok(re.clone());
        }
        let text = String::from_utf8_lossy(source);
        let re = regexp::compile(&text, Syntax::Extended, Flags::default())
            .map_err(|e| Stop::Error(format!("regular expression compile failed ({e})\n{text}")))?;
        let re = Rc::new(re);
        self.regexes.insert(source.to_vec(), re.clone());
        Ok(re)
    }

    fn pop_regex(&mut self) -> R<Rc<Regex>> {
        match self.stack.pop() {
            Some(Item::Regex(re)) => Ok(re),
            Some(Item::Value(v)) => {
                let s = self.text(&v);
                self.regex(&s)
            }
            _ => self.regex(b""),
        }
    }

    /// Runs the program and returns its exit status.
    pub(super) async fn run(&mut self) -> R<i32> {
        self.code(self.p.begin).await?;
        if !self.exiting && (self.p.main.is_some() || self.p.end.is_some()) {
            while !self.exiting {
                let Some(r) = self.next_record().await? else { break };
                self.set_record(r);
                if let Some(main) = self.p.main {
                    self.code(main).await?;
                }
            }
        }
        // `exit` in END stops; elsewhere END still runs.
        if let Some(end) = self.p.end {
            self.exiting = false;
            self.code(end).await?;
        }
        self.finish().await.map_err(Stop::Broken)?;
        Ok(self.status)
    }

    /// Flushes output and waits for piped commands.
    pub(super) async fn finish(&mut self) -> Result<(), Exit> {
        let out = core::mem::take(&mut self.out);
        if !out.is_empty() {
            self.cmd.out(out).await?;
        }
        let names: Vec<Vec<u8>> = self.writers.keys().cloned().collect();
        for n in names {
            self.close(&n).await;
        }
        Ok(())
    }

    fn arguments(&mut self, n: usize) -> Vec<Value> {
        let mut all: Vec<Value> = (0..n).map(|_| self.pop()).collect();
        all.reverse();
        all
    }
}
