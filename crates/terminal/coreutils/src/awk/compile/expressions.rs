//! Compiles expressions.

use super::{Compiler, R};
use crate::awk::bytecode::{Cmp, I, Op, Source, Target, Var};
use crate::awk::lex::{BUILTINS, Tok};
use crate::awk::value::Value;
use regex::bytes::Regex;
use shell::regexp::{self, Flags, Syntax};
use std::rc::Rc;

impl Compiler {
    /// Compiles subscripts up to `end`, joined with SUBSEP.
    pub(super) fn keys(&mut self, end: &str) -> R<()> {
        let (gt, no_in) = (core::mem::take(&mut self.no_gt), core::mem::take(&mut self.no_in));
        let mut n = 1;
        self.expr()?;
        while self.eat(",") {
            self.lines();
            self.expr()?;
            n += 1;
        }
        self.expect(end)?;
        (self.no_gt, self.no_in) = (gt, no_in);
        if n > 1 {
            self.emit(I::Join(n));
        }
        Ok(())
    }

    pub(super) fn expr(&mut self) -> R<()> {
        self.deeper(Compiler::assignment)
    }

    /// Turns the load emitted since `start` into an assignment target, removing the load.
    pub(super) fn target(&mut self, start: usize) -> Option<Target> {
        if self.here() <= start {
            return None;
        }
        match self.p.code.last() {
            Some(I::Load(t)) => {
                let t = *t;
                self.p.code.pop();
                Some(t)
            }
            _ => None,
        }
    }

    fn assignment(&mut self) -> R<()> {
        let start = self.here();
        self.ternary()?;
        for (text, op) in [
            ("=", None),
            ("+=", Some(Op::Add)),
            ("-=", Some(Op::Sub)),
            ("*=", Some(Op::Mul)),
            ("/=", Some(Op::Div)),
            ("%=", Some(Op::Mod)),
            ("^=", Some(Op::Pow)),
        ] {
            if !self.is(text) {
                continue;
            }
            let Some(t) = self.target(start) else { return self.error() };
            self.at += 1;
            self.lines();
            self.expr()?;
            self.emit(match op {
                None => I::Store(t),
                Some(op) => I::Update(op, t),
            });
            return Ok(());
        }
        Ok(())
    }

    fn ternary(&mut self) -> R<()> {
        self.or()?;
        if self.eat("?") {
            self.lines();
            let no = self.emit(I::JumpFalse(0));
            self.expr()?;
            self.lines();
            self.expect(":")?;
            self.lines();
            let end = self.emit(I::Jump(0));
            self.patch(no);
            self.expr()?;
            self.patch(end);
        }
        Ok(())
    }

    fn or(&mut self) -> R<()> {
        self.and()?;
        while self.eat("||") {
            self.lines();
            self.emit(I::Truth);
            self.emit(I::Dup);
            let yes = self.emit(I::JumpTrue(0));
            self.emit(I::Pop);
            self.and()?;
            self.emit(I::Truth);
            self.patch(yes);
        }
        Ok(())
    }

    fn and(&mut self) -> R<()> {
        self.membership()?;
        while self.eat("&&") {
            self.lines();
            self.emit(I::Truth);
            self.emit(I::Dup);
            let no = self.emit(I::JumpFalse(0));
            self.emit(I::Pop);
            self.membership()?;
            self.emit(I::Truth);
            self.patch(no);
        }
        Ok(())
    }

    fn membership(&mut self) -> R<()> {
        self.matching()?;
        while !self.no_in && self.eat("in") {
            let Some(Tok::Name(n)) = self.peek().cloned() else { return self.error() };
            self.at += 1;
            let a = self.array(&n);
            self.emit(I::In(a));
        }
        Ok(())
    }

    /// Compiles the right side of `~`, where a regex literal is not an implicit match.
    pub(super) fn pattern(&mut self, parse: fn(&mut Compiler) -> R<()>) -> R<()> {
        let start = self.here();
        parse(self)?;
        if self.here() == start + 1
            && let Some(I::MatchRecord(re)) = self.p.code.last().cloned()
        {
            self.p.code.pop();
            self.emit(I::PushRegex(re));
        }
        Ok(())
    }

    fn matching(&mut self) -> R<()> {
        self.comparison()?;
        loop {
            let negated = if self.eat("~") {
                false
            } else if self.eat("!~") {
                true
            } else {
                return Ok(());
            };
            self.pattern(Compiler::comparison)?;
            self.emit(I::Match(negated));
        }
    }

    fn comparison(&mut self) -> R<()> {
        self.concat()?;
        if self.no_gt && self.is(">=") {
            // `print a >= b` writes to a file called `= b`.
            self.toks[self.at].0 = Tok::Op("=");
            return self.error();
        }
        let found = match self.peek() {
            Some(Tok::Op(o)) => match *o {
                "<" => Some(Cmp::Lt),
                "<=" => Some(Cmp::Le),
                "==" => Some(Cmp::Eq),
                "!=" => Some(Cmp::Ne),
                ">" if !self.no_gt => Some(Cmp::Gt),
                ">=" => Some(Cmp::Ge),
                _ => None,
            },
            _ => None,
        };
        if let Some(cmp) = found {
            self.at += 1;
            self.lines();
            self.concat()?;
            self.emit(I::Compare(cmp));
        }
        // "command" | getline
        while self.is("|") && matches!(self.toks.get(self.at + 1), Some((Tok::Op("getline"), _))) {
            self.at += 2;
            let t = self.getline_target()?;
            self.emit(I::Getline(Source::Command, t));
        }
        Ok(())
    }

    fn starts_operand(&self) -> bool {
        match self.peek() {
            Some(Tok::Number(_) | Tok::Text(_) | Tok::Name(_) | Tok::Call(_) | Tok::Regex(_)) => true,
            Some(Tok::Op(o)) => matches!(*o, "$" | "!" | "(" | "-" | "+" | "++" | "--"),
            None => false,
        }
    }

    pub(super) fn concat(&mut self) -> R<()> {
        self.additive()?;
        while self.starts_operand() && !(self.is("+") || self.is("-")) {
            self.additive()?;
            self.emit(I::Concat);
        }
        Ok(())
    }

    fn additive(&mut self) -> R<()> {
        self.multiplicative()?;
        loop {
            let op = if self.eat("+") {
                Op::Add
            } else if self.eat("-") {
                Op::Sub
            } else {
                return Ok(());
            };
            self.multiplicative()?;
            self.emit(I::Math(op));
        }
    }

    fn multiplicative(&mut self) -> R<()> {
        self.unary()?;
        loop {
            let op = if self.eat("*") {
                Op::Mul
            } else if self.eat("/") {
                Op::Div
            } else if self.eat("%") {
                Op::Mod
            } else {
                return Ok(());
            };
            self.unary()?;
            self.emit(I::Math(op));
        }
    }

    fn unary(&mut self) -> R<()> {
        let i = if self.eat("!") {
            I::Not
        } else if self.eat("-") {
            I::Negate
        } else if self.eat("+") {
            I::Number
        } else {
            return self.power();
        };
        self.deeper(Compiler::unary)?;
        self.emit(i);
        Ok(())
    }

    fn power(&mut self) -> R<()> {
        self.postfix()?;
        if self.eat("^") {
            // Right associative; its right side may have a sign.
            self.deeper(Compiler::unary)?;
            self.emit(I::Math(Op::Pow));
        }
        Ok(())
    }

    fn postfix(&mut self) -> R<()> {
        let start = self.here();
        self.primary()?;
        for (op, by) in [("++", 1.0), ("--", -1.0)] {
            if self.is(op) && matches!(self.p.code.last(), Some(I::Load(_))) {
                let Some(target) = self.target(start) else { break };
                self.at += 1;
                self.emit(I::Step { target, by, old: true });
                break;
            }
        }
        Ok(())
    }

    fn regex(&self, source: &str) -> R<Rc<Regex>> {
        let re = regexp::compile(source, Syntax::Extended, Flags::default());
        re.map(Rc::new).map_err(|e| format!("regular expression compile failed ({e})\n{source}"))
    }

    fn getline_target(&mut self) -> R<Option<Target>> {
        let begins =
            matches!(self.peek(), Some(Tok::Name(n)) if !BUILTINS.contains(&n.as_str())) || self.is("$");
        if !begins {
            return Ok(None);
        }
        let start = self.here();
        self.primary()?;
        match self.target(start) {
            Some(t) => Ok(Some(t)),
            None => self.error(),
        }
    }

    fn primary(&mut self) -> R<()> {
        let Some(tok) = self.peek().cloned() else { return self.error() };
        self.at += 1;
        match tok {
            Tok::Number(n) => {
                self.emit(I::Push(Value::Number(n)));
            }
            Tok::Text(s) => {
                self.emit(I::Push(Value::text(s)));
            }
            Tok::Regex(r) => {
                let re = self.regex(&r)?;
                self.emit(I::MatchRecord(re));
            }
            Tok::Op("$") => {
                // Binds tighter than anything but ++ and --.
                if self.is("++") || self.is("--") || self.is("-") {
                    self.deeper(Compiler::unary)?;
                } else {
                    self.deeper(Compiler::primary)?;
                }
                self.emit(I::Load(Target::Field));
            }
            Tok::Op("++" | "--") => {
                let by = if tok == Tok::Op("++") { 1.0 } else { -1.0 };
                let start = self.here();
                self.deeper(Compiler::primary)?;
                let Some(target) = self.target(start) else { return self.error() };
                self.emit(I::Step { target, by, old: false });
            }
            Tok::Op("(") => {
                let (gt, no_in) = (core::mem::take(&mut self.no_gt), core::mem::take(&mut self.no_in));
                self.expr()?;
                let mut n = 1;
                while self.eat(",") {
                    self.lines();
                    self.expr()?;
                    n += 1;
                }
                self.expect(")")?;
                (self.no_gt, self.no_in) = (gt, no_in);
                if n > 1 {
                    // (i, j) in array
                    self.emit(I::Join(n));
                    if !self.is("in") {
                        return self.error();
                    }
                }
            }
            Tok::Op("getline") => {
                let t = self.getline_target()?;
                if self.eat("<") {
                    self.deeper(Compiler::postfix)?;
                    self.emit(I::Getline(Source::File, t));
                } else {
                    self.emit(I::Getline(Source::Main, t));
                }
            }
            Tok::Op("-" | "+" | "!") => {
                self.at -= 1;
                self.deeper(Compiler::unary)?;
            }
            Tok::Name(n) => {
                if let Some(b) = BUILTINS.iter().find(|b| **b == n) {
                    return self.deeper(|c| c.builtin(b));
                }
                if self.eat("[") {
                    let a = self.array(&n);
                    self.keys("]")?;
                    self.emit(I::Load(Target::Element(a)));
                } else {
                    let v = self.var(&n);
                    self.emit(I::Load(Target::Var(v)));
                }
            }
            Tok::Call(n) => {
                self.at += 1;
                let f = self.function(&n);
                let mut count = 0;
                let gt = core::mem::take(&mut self.no_gt);
                self.lines();
                while !self.is(")") {
                    let start = self.here();
                    self.expr()?;
                    if self.here() == start + 1
                        && let Some(I::Load(Target::Var(v))) = self.p.code.last().cloned()
                    {
                        self.p.code.pop();
                        self.emit(I::Argument(v));
                        if let Var::Local(i) = v {
                            self.passed.push((self.current, i, f, count));
                        }
                    }
                    count += 1;
                    self.lines();
                    if !self.eat(",") {
                        break;
                    }
                    self.lines();
                }
                self.expect(")")?;
                self.no_gt = gt;
                self.emit(I::Call(f, count));
            }
            Tok::Op(_) => {
                self.at -= 1;
                return self.error();
            }
        }
        Ok(())
    }
}
