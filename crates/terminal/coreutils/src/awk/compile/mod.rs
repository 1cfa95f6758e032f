//! Compiles awk source to bytecode, so that execution never recurses and can be interrupted anywhere.

mod builtins;
mod expressions;
mod statements;

use super::bytecode::{Function, I, Program, SPECIAL, Sink, Var};
use super::lex::{Tok, lex};
use super::value::Value;
use std::collections::BTreeMap;

/// Maximum nesting depth of expressions and statements.
const DEPTH: u32 = 100;

struct Loop {
    breaks: Vec<usize>,
    continues: Vec<usize>,
    iterators: usize,
}

struct Compiler {
    toks: Vec<(Tok, u32)>,
    at: usize,
    p: Program,
    names: BTreeMap<String, usize>,
    locals: Option<Vec<String>>,
    current: usize,
    loops: Vec<Loop>,
    iterators: usize,
    depth: u32,
    /// `>` and `|` belong to `print`.
    no_gt: bool,
    /// `in` belongs to `for`.
    no_in: bool,
    defined: Vec<bool>,
    /// Calls that pass a parameter on: (function, its parameter, callee, position).
    passed: Vec<(usize, usize, usize, usize)>,
}

type R<T> = Result<T, String>;

/// Compiles a program; the error is a text after `awk: `.
pub(super) fn compile(text: &str) -> R<Program> {
    let mut c = Compiler {
        toks: lex(text)?,
        at: 0,
        p: Program::default(),
        names: BTreeMap::new(),
        locals: None,
        current: 0,
        loops: Vec::new(),
        iterators: 0,
        depth: 0,
        no_gt: false,
        no_in: false,
        defined: Vec::new(),
        passed: Vec::new(),
    };
    for n in SPECIAL {
        c.global(n);
    }
    c.program()?;
    Ok(c.p)
}

impl Compiler {
    fn peek(&self) -> Option<&Tok> {
        self.toks.get(self.at).map(|t| &t.0)
    }

    fn is(&self, op: &str) -> bool {
        matches!(self.peek(), Some(Tok::Op(o)) if *o == op)
    }

    fn eat(&mut self, op: &str) -> bool {
        let yes = self.is(op);
        self.at += usize::from(yes);
        yes
    }

    fn error<T>(&self) -> R<T> {
        let line = self.toks.get(self.at).or(self.toks.last()).map_or(1, |t| t.1);
        let near = match self.peek() {
            None if self.depth > 0 => return Err(format!("line {}: missing }} near end of file", line + 1)),
            None => "unexpected end of file".to_owned(),
            Some(Tok::Op("\n")) => "unexpected newline".to_owned(),
            Some(Tok::Op(o)) => o.to_string(),
            Some(Tok::Name(n) | Tok::Call(n)) => n.clone(),
            Some(Tok::Number(n)) => n.to_string(),
            Some(Tok::Text(s)) => format!("\"{}\"", String::from_utf8_lossy(s)),
            Some(Tok::Regex(r)) => format!("/{r}/"),
        };
        let near = near
            .strip_prefix("unexpected ")
            .map_or(format!("at or near {near}"), |n| format!("at or near {n}"));
        Err(format!("line {line}: syntax error {near}"))
    }

    fn expect(&mut self, op: &str) -> R<()> {
        if self.eat(op) { Ok(()) } else { self.error() }
    }

    fn emit(&mut self, i: I) -> usize {
        self.p.code.push(i);
        self.p.code.len() - 1
    }

    fn here(&self) -> usize {
        self.p.code.len()
    }

    fn patch(&mut self, at: usize) {
        let to = self.here();
        match &mut self.p.code[at] {
            I::Jump(t) | I::JumpFalse(t) | I::JumpTrue(t) | I::IterNext(_, t) => *t = to,
            _ => {}
        }
    }

    fn deeper<T>(&mut self, f: impl FnOnce(&mut Compiler) -> R<T>) -> R<T> {
        if self.depth >= DEPTH {
            return Err("not modelled here: a program nested deeper than 100".to_owned());
        }
        self.depth += 1;
        let r = f(self);
        self.depth -= 1;
        r
    }

    fn global(&mut self, name: &str) -> usize {
        let n = self.p.globals.len();
        *self.p.globals.entry(name.to_owned()).or_insert(n)
    }

    fn var(&mut self, name: &str) -> Var {
        if let Some(i) = self.locals.as_ref().and_then(|l| l.iter().position(|n| n == name)) {
            return Var::Local(i);
        }
        Var::Global(self.global(name))
    }

    fn array(&mut self, name: &str) -> Var {
        let v = self.var(name);
        if let Var::Local(i) = v
            && let Some(a) = self.p.functions[self.current].arrays.get_mut(i)
        {
            *a = true;
        }
        v
    }

    fn function(&mut self, name: &str) -> usize {
        let n = self.names.len();
        let i = *self.names.entry(name.to_owned()).or_insert(n);
        if i == self.p.functions.len() {
            self.p.functions.push(Function::default());
            self.defined.push(false);
        }
        i
    }

    fn newlines(&mut self) {
        while self.is("\n") || self.is(";") {
            self.at += 1;
        }
    }

    fn lines(&mut self) {
        while self.eat("\n") {}
    }

    fn program(&mut self) -> R<()> {
        let (mut begin, mut main, mut end) = (Vec::new(), Vec::new(), Vec::new());
        self.newlines();
        while self.peek().is_some() {
            let start = self.here();
            if self.eat("BEGIN") {
                self.lines();
                self.block()?;
                begin.push((start, self.here()));
            } else if self.eat("END") {
                self.lines();
                self.block()?;
                end.push((start, self.here()));
            } else if self.eat("function") {
                self.definition()?;
            } else {
                self.rule()?;
                main.push((start, self.here()));
            }
            // Parts are joined below by jumps.
            self.emit(I::End);
            if !matches!(self.peek(), None | Some(Tok::Op("\n" | ";" | "BEGIN" | "END" | "function")))
                && !self.closed()
            {
                return self.error();
            }
            self.newlines();
        }
        if let Some((name, _)) = self.names.iter().find(|(_, i)| !self.defined[**i]) {
            return Err(format!(
                "line {}: function {name} never defined",
                self.toks.last().map_or(1, |t| t.1)
            ));
        }
        // A parameter passed on to an array parameter is an array too.
        for _ in 0..self.passed.len() {
            for (f, param, callee, position) in self.passed.clone() {
                if self.p.functions[callee].arrays.get(position).copied().unwrap_or(false) {
                    self.p.functions[f].arrays[param] = true;
                }
            }
        }
        self.p.begin = self.chain(&begin).unwrap_or_else(|| self.here_end());
        self.p.main = self.chain(&main);
        self.p.end = self.chain(&end);
        Ok(())
    }

    /// After `}` another item may follow on the same line.
    fn closed(&self) -> bool {
        matches!(self.toks.get(self.at.wrapping_sub(1)), Some((Tok::Op("}"), _)))
    }

    fn here_end(&mut self) -> usize {
        self.emit(I::End)
    }

    /// Links the parts by turning each `End` into a jump. Returns the entry point.
    fn chain(&mut self, parts: &[(usize, usize)]) -> Option<usize> {
        for pair in parts.windows(2) {
            self.p.code[pair[0].1] = I::Jump(pair[1].0);
        }
        parts.first().map(|p| p.0)
    }

    fn definition(&mut self) -> R<()> {
        let name = match self.peek().cloned() {
            Some(Tok::Name(n) | Tok::Call(n)) => n,
            _ => return self.error(),
        };
        self.at += 1;
        let f = self.function(&name);
        self.defined[f] = true;
        self.expect("(")?;
        let mut params = Vec::new();
        while let Some(Tok::Name(p)) = self.peek().cloned() {
            self.at += 1;
            params.push(p);
            self.lines();
            if !self.eat(",") {
                break;
            }
            self.lines();
        }
        self.expect(")")?;
        self.lines();
        let n = params.len();
        self.p.functions[f] = Function { start: self.here(), params: n, locals: n, arrays: vec![false; n] };
        self.locals = Some(params);
        self.current = f;
        self.block()?;
        self.emit(I::Push(Value::Unset));
        self.emit(I::Return);
        self.locals = None;
        Ok(())
    }

    fn rule(&mut self) -> R<()> {
        if !self.is("{") {
            self.expr()?;
            if self.eat(",") {
                // First condition's code stays before the check of the state.
                let r = self.p.ranges;
                self.p.ranges += 1;
                self.lines();
                // Stack: whether the first matches. Active: look at the end; inactive and no match: skip.
                self.emit(I::RangeIs(r));
                let inactive = self.emit(I::JumpFalse(0));
                // Active or just begun.
                self.emit(I::RangeSet(r, true));
                self.expr()?;
                let stay = self.emit(I::JumpFalse(0));
                self.emit(I::RangeSet(r, false));
                self.patch(stay);
                self.action()?;
                self.patch(inactive);
                return Ok(());
            }
            let no = self.emit(I::JumpFalse(0));
            self.action()?;
            self.patch(no);
            return Ok(());
        }
        self.block()
    }

    fn action(&mut self) -> R<()> {
        if self.is("{") {
            return self.block();
        }
        self.emit(I::Print(0, Sink::Stdout));
        Ok(())
    }
}
