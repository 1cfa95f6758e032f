//! Statements: blocks, conditions, loops, `print`, `delete`.

use super::{Compiler, Loop, R};
use crate::awk::bytecode::{I, Sink, Target};
use crate::awk::lex::Tok;
use crate::awk::value::Value;

impl Compiler {
    pub(super) fn block(&mut self) -> R<()> {
        self.deeper(|c| {
            c.expect("{")?;
            loop {
                c.newlines();
                if c.eat("}") {
                    return Ok(());
                }
                if c.peek().is_none() {
                    return c.error();
                }
                c.statement()?;
            }
        })
    }

    fn terminator(&mut self) -> R<()> {
        if self.is("}") || self.peek().is_none() || self.eat(";") || self.eat("\n") {
            Ok(())
        } else {
            self.error()
        }
    }

    fn body(&mut self) -> R<()> {
        self.lines();
        if self.eat(";") {
            return Ok(());
        }
        self.statement()
    }

    fn statement(&mut self) -> R<()> {
        self.deeper(Compiler::statement_inner)
    }

    fn begin_loop(&mut self) {
        self.loops.push(Loop { breaks: Vec::new(), continues: Vec::new(), iterators: self.iterators });
    }

    fn end_loop(&mut self, next: usize) {
        let l = self.loops.pop().unwrap_or(Loop { breaks: vec![], continues: vec![], iterators: 0 });
        l.breaks.iter().for_each(|b| self.patch(*b));
        for c in l.continues {
            self.p.code[c] = I::Jump(next);
        }
    }

    fn statement_inner(&mut self) -> R<()> {
        let Some(Tok::Op(op)) = self.peek() else {
            return self.simple();
        };
        match *op {
            "{" => {
                self.block()?;
                self.eat(";");
                Ok(())
            }
            ";" => {
                self.at += 1;
                Ok(())
            }
            "if" => {
                self.at += 1;
                self.expect("(")?;
                self.expr()?;
                self.expect(")")?;
                let no = self.emit(I::JumpFalse(0));
                self.body()?;
                let back = self.at;
                self.newlines();
                if self.eat("else") {
                    let end = self.emit(I::Jump(0));
                    self.patch(no);
                    self.body()?;
                    self.patch(end);
                } else {
                    self.at = back;
                    self.patch(no);
                }
                Ok(())
            }
            "while" => {
                self.at += 1;
                self.expect("(")?;
                let top = self.here();
                self.expr()?;
                self.expect(")")?;
                let out = self.emit(I::JumpFalse(0));
                self.begin_loop();
                self.body()?;
                self.emit(I::Jump(top));
                self.patch(out);
                self.end_loop(top);
                Ok(())
            }
            "do" => {
                self.at += 1;
                let top = self.here();
                self.begin_loop();
                self.body()?;
                self.newlines();
                self.expect("while")?;
                let next = self.here();
                self.expect("(")?;
                self.expr()?;
                self.expect(")")?;
                self.emit(I::JumpTrue(top));
                self.end_loop(next);
                self.terminator()
            }
            "for" => self.for_statement(),
            "break" | "continue" => {
                let is_break = *op == "break";
                self.at += 1;
                let Some(depth) = self.loops.last().map(|l| l.iterators) else {
                    return Err("line 1: break or continue outside a loop".to_owned());
                };
                // Iterators begun within the loop are dropped; a for-in's own is popped at its end.
                for _ in depth..self.iterators {
                    self.emit(I::IterPop);
                }
                let j = self.emit(I::Jump(0));
                if let Some(l) = self.loops.last_mut() {
                    if is_break { l.breaks.push(j) } else { l.continues.push(j) }
                }
                self.terminator()
            }
            "next" => {
                self.at += 1;
                self.emit(I::Next);
                self.terminator()
            }
            "nextfile" => {
                self.at += 1;
                self.emit(I::NextFile);
                self.terminator()
            }
            "exit" => {
                self.at += 1;
                let value = !(self.is(";") || self.is("\n") || self.is("}") || self.peek().is_none());
                if value {
                    self.expr()?;
                }
                self.emit(I::Exit(value));
                self.terminator()
            }
            "return" => {
                self.at += 1;
                if self.locals.is_none() {
                    return Err("line 1: return outside function body".to_owned());
                }
                for _ in 0..self.iterators {
                    self.emit(I::IterPop);
                }
                if self.is(";") || self.is("\n") || self.is("}") {
                    self.emit(I::Push(Value::Unset));
                } else {
                    self.expr()?;
                }
                self.emit(I::Return);
                self.terminator()
            }
            _ => self.simple(),
        }
    }

    fn for_statement(&mut self) -> R<()> {
        self.at += 1;
        self.expect("(")?;
        if let (
            Some(Tok::Name(key)),
            Some((Tok::Op("in"), _)),
            Some((Tok::Name(array), _)),
            Some((Tok::Op(")"), _)),
        ) = (
            self.peek().cloned(),
            self.toks.get(self.at + 1).cloned(),
            self.toks.get(self.at + 2).cloned(),
            self.toks.get(self.at + 3).cloned(),
        ) {
            self.at += 4;
            let (key, array) = (self.var(&key), self.array(&array));
            self.emit(I::IterStart(array));
            self.iterators += 1;
            let next = self.here();
            let done = self.emit(I::IterNext(Target::Var(key), 0));
            self.begin_loop();
            self.body()?;
            self.emit(I::Jump(next));
            self.end_loop(next);
            self.patch(done);
            self.iterators -= 1;
            self.emit(I::IterPop);
            return Ok(());
        }
        if !self.is(";") {
            self.simple_plain()?;
        }
        self.expect(";")?;
        self.lines();
        let top = self.here();
        let mut out = None;
        if !self.is(";") {
            self.expr()?;
            out = Some(self.emit(I::JumpFalse(0)));
        }
        self.expect(";")?;
        self.lines();
        let over = self.emit(I::Jump(0));
        let next = self.here();
        if !self.is(")") {
            self.simple_plain()?;
        }
        self.emit(I::Jump(top));
        self.expect(")")?;
        self.patch(over);
        self.begin_loop();
        self.body()?;
        self.emit(I::Jump(next));
        if let Some(o) = out {
            self.patch(o);
        }
        self.end_loop(next);
        Ok(())
    }

    fn simple(&mut self) -> R<()> {
        self.simple_plain()?;
        self.terminator()
    }

    fn simple_plain(&mut self) -> R<()> {
        if self.is("print") || self.is("printf") {
            let formatted = self.is("printf");
            self.at += 1;
            return self.print(formatted);
        }
        if self.eat("delete") {
            let Some(Tok::Name(n)) = self.peek().cloned() else { return self.error() };
            self.at += 1;
            let a = self.array(&n);
            if self.eat("[") {
                self.keys("]")?;
                self.emit(I::Delete(a));
            } else {
                self.emit(I::DeleteAll(a));
            }
            return Ok(());
        }
        self.expr()?;
        self.emit(I::Pop);
        Ok(())
    }

    fn print(&mut self, formatted: bool) -> R<()> {
        let mut n = 0;
        let ends =
            |c: &Compiler| matches!(c.peek(), None | Some(Tok::Op(";" | "\n" | "}" | ">" | ">>" | "|")));
        let outer = core::mem::replace(&mut self.no_gt, true);
        // In `print (a, b) > f`, the parentheses enclose the whole argument list.
        let grouped = self.is("(") && {
            let mut depth = 0;
            let mut i = self.at;
            loop {
                match self.toks.get(i).map(|t| &t.0) {
                    Some(Tok::Op("(")) => depth += 1,
                    Some(Tok::Op(")")) => {
                        depth -= 1;
                        if depth == 0 {
                            break;
                        }
                    }
                    None => break,
                    _ => {}
                }
                i += 1;
            }
            matches!(
                self.toks.get(i + 1).map(|t| &t.0),
                None | Some(Tok::Op(";" | "\n" | "}" | ">" | ">>" | "|"))
            )
        };
        if grouped {
            self.at += 1;
            self.no_gt = false;
        }
        if !(ends(self) || (grouped && self.is(")"))) {
            loop {
                self.expr()?;
                n += 1;
                if !self.eat(",") {
                    break;
                }
                self.lines();
            }
        }
        if grouped {
            self.expect(")")?;
            self.no_gt = true;
        }
        let sink = if self.eat(">") {
            Sink::File
        } else if self.eat(">>") {
            Sink::Append
        } else if self.eat("|") {
            Sink::Pipe
        } else {
            Sink::Stdout
        };
        if sink != Sink::Stdout {
            self.concat()?;
        }
        self.no_gt = outer;
        if formatted && n == 0 {
            return self.error();
        }
        self.emit(if formatted { I::Printf(n, sink) } else { I::Print(n, sink) });
        Ok(())
    }
}
