//! Compiles calls of built-in functions.

use super::{Compiler, R};
use crate::awk::bytecode::{I, Target};
use crate::awk::lex::Tok;
use crate::awk::value::Value;

impl Compiler {
    pub(super) fn builtin(&mut self, name: &'static str) -> R<()> {
        if !self.is("(") {
            if name == "length" {
                self.emit(I::Builtin(name, 0));
                return Ok(());
            }
            return self.error();
        }
        self.at += 1;
        let gt = core::mem::take(&mut self.no_gt);
        match name {
            "split" => {
                self.expr()?;
                self.expect(",")?;
                self.lines();
                let Some(Tok::Name(n)) = self.peek().cloned() else { return self.error() };
                self.at += 1;
                let a = self.array(&n);
                let by = self.eat(",");
                if by {
                    self.lines();
                    self.pattern(Compiler::expr)?;
                }
                self.expect(")")?;
                self.emit(I::Split(a, by));
            }
            "sub" | "gsub" => {
                // The target's key first, then its value, pattern and replacement.
                let from = self.at;
                let mut depth = 0;
                let mut commas = Vec::new();
                let mut i = self.at;
                loop {
                    match self.toks.get(i).map(|t| &t.0) {
                        Some(Tok::Op("(" | "[" | "{")) => depth += 1,
                        Some(Tok::Op(")")) if depth == 0 => break,
                        Some(Tok::Op(")" | "]" | "}")) => depth -= 1,
                        Some(Tok::Op(",")) if depth == 0 => commas.push(i),
                        None => return self.error(),
                        _ => {}
                    }
                    i += 1;
                }
                let target = if let Some(third) = commas.get(1) {
                    self.at = third + 1;
                    let start = self.here();
                    self.expr()?;
                    match self.target(start) {
                        Some(t) => t,
                        None => return self.error(),
                    }
                } else {
                    self.emit(I::Push(Value::Number(0.0)));
                    Target::Field
                };
                let end = i;
                if !matches!(target, Target::Var(_)) {
                    self.emit(I::Dup);
                }
                self.emit(I::Load(target));
                self.at = from;
                self.pattern(Compiler::expr)?;
                self.expect(",")?;
                self.lines();
                self.expr()?;
                self.emit(I::Substitute(name == "gsub"));
                self.emit(I::Store(target));
                self.emit(I::Pop);
                self.emit(I::PushCount);
                self.at = end;
                self.expect(")")?;
            }
            _ => {
                let mut n = 0;
                let arrays = name == "length";
                while !self.is(")") {
                    let start = self.here();
                    self.pattern(Compiler::expr)?;
                    if arrays
                        && self.here() == start + 1
                        && let Some(I::Load(Target::Var(v))) = self.p.code.last().cloned()
                    {
                        self.p.code.pop();
                        self.emit(I::Argument(v));
                    }
                    n += 1;
                    if !self.eat(",") {
                        break;
                    }
                    self.lines();
                }
                self.expect(")")?;
                // A bare regular expression means a match, except where a pattern is wanted.
                self.emit(I::Builtin(name, n));
            }
        }
        self.no_gt = gt;
        Ok(())
    }
}
