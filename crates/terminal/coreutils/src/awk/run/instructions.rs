//! The interpreter loop.

use super::{Cell, FS, Frame, Item, Machine, NF, OFMT, OFS, ORS, R, SUBSEP, Stop};
use crate::awk::bytecode::{Cmp, Function, I, Op, Sink, Target, Var};
use crate::awk::value::{Value, sprintf};
use collect::CollectTree;

/// Instructions executed before virtual time advances.
const SLICE: u32 = 2_000;
/// Maximum call depth.
const CALLS: usize = 2_000;

impl<'a> Machine<'a> {
    fn math(op: Op, a: f64, b: f64) -> R<f64> {
        Ok(match op {
            Op::Add => a + b,
            Op::Sub => a - b,
            Op::Mul => a * b,
            Op::Div if b == 0.0 => return Err(Stop::Error("division by zero".to_owned())),
            Op::Mod if b == 0.0 => return Err(Stop::Error("division by zero in %".to_owned())),
            Op::Div => a / b,
            Op::Mod => a % b,
            Op::Pow => libm::pow(a, b),
        })
    }

    pub(super) async fn code(&mut self, start: usize) -> R<()> {
        let p = self.p;
        let mut at = start;
        let base = self.frames.len();
        loop {
            self.turns += 1;
            if self.turns.is_multiple_of(SLICE) {
                self.cmd.sim().sleep(shell::TURN).await;
            }
            let i = &p.code[at];
            at += 1;
            match i {
                I::Push(v) => self.push(v.clone()),
                I::MatchRecord(re) => {
                    let r = self.record();
                    self.push_number(f64::from(re.is_match(&r)));
                }
                I::PushRegex(re) => self.stack.push(Item::Regex(re.clone())),
                I::Load(t) => {
                    let v = self.load(*t)?;
                    self.push(v);
                }
                I::Store(t) => {
                    let v = self.pop();
                    self.store(*t, v.clone())?;
                    self.push(v);
                }
                I::Update(op, t) => {
                    let b = self.pop().number();
                    let key = if matches!(t, Target::Var(_)) { None } else { self.stack.last().cloned() };
                    let a = self.load(*t)?.number();
                    let v = Value::Number(Self::math(*op, a, b)?);
                    self.stack.extend(key);
                    self.store(*t, v.clone())?;
                    self.push(v);
                }
                I::Step { target, by, old } => {
                    let key =
                        if matches!(target, Target::Var(_)) { None } else { self.stack.last().cloned() };
                    let a = self.load(*target)?.number();
                    self.stack.extend(key);
                    self.store(*target, Value::Number(a + by))?;
                    self.push_number(if *old { a } else { a + by });
                }
                I::Dup => {
                    let top = self.stack.last().cloned();
                    self.stack.extend(top);
                }
                I::Pop => drop(self.stack.pop()),
                I::Join(n) => {
                    let keys = self.arguments(*n);
                    let sep = self.text(&self.global(SUBSEP));
                    let parts: Vec<Vec<u8>> = keys.iter().map(|k| self.text(k).to_vec()).collect();
                    self.push(Value::text(parts.join(sep.as_slice())));
                }
                I::In(v) => {
                    let key = self.pop();
                    let key = self.text(&key);
                    let yes = self.array(*v)?.borrow().contains_key(key.as_slice());
                    self.push_number(f64::from(yes));
                }
                I::Delete(v) => {
                    let key = self.pop();
                    let key = self.text(&key);
                    self.array(*v)?.borrow_mut().remove(key.as_slice());
                }
                I::DeleteAll(v) => self.array(*v)?.borrow_mut().clear(),
                I::Math(op) => {
                    let b = self.pop().number();
                    let a = self.pop().number();
                    let v = Self::math(*op, a, b)?;
                    self.push_number(v);
                }
                I::Compare(cmp) => {
                    let b = self.pop();
                    let a = self.pop();
                    let o = a.compare(&b, &self.convfmt());
                    let yes = match cmp {
                        Cmp::Lt => o.is_some_and(core::cmp::Ordering::is_lt),
                        Cmp::Le => o.is_some_and(core::cmp::Ordering::is_le),
                        Cmp::Eq => o.is_some_and(core::cmp::Ordering::is_eq),
                        Cmp::Ne => !o.is_some_and(core::cmp::Ordering::is_eq),
                        Cmp::Gt => o.is_some_and(core::cmp::Ordering::is_gt),
                        Cmp::Ge => o.is_some_and(core::cmp::Ordering::is_ge),
                    };
                    self.push_number(f64::from(yes));
                }
                I::Match(negated) => {
                    let re = self.pop_regex()?;
                    let s = self.pop();
                    let s = self.text(&s);
                    self.push_number(f64::from(re.is_match(&s) != *negated));
                }
                I::Concat => {
                    let b = self.pop();
                    let a = self.pop();
                    let (a, b) = (self.text(&a), self.text(&b));
                    self.push(Value::text([a.as_slice(), b.as_slice()].concat()));
                }
                I::Not => {
                    let v = self.pop().truth();
                    self.push_number(f64::from(!v));
                }
                I::Negate => {
                    let v = -self.pop().number();
                    self.push_number(v);
                }
                I::Number => {
                    let v = self.pop().number();
                    self.push_number(v);
                }
                I::Truth => {
                    let v = self.pop().truth();
                    self.push_number(f64::from(v));
                }
                I::Jump(to) => at = *to,
                I::JumpFalse(to) => {
                    if !self.pop().truth() {
                        at = *to;
                    }
                }
                I::JumpTrue(to) => {
                    if self.pop().truth() {
                        at = *to;
                    }
                }
                I::Argument(v) => {
                    let item = match self.cell(*v).clone() {
                        Cell::Array(a) => Item::Array(a),
                        Cell::Value(v) => Item::Value(v),
                        Cell::Unset => {
                            // It becomes an array if the function expects one.
                            let wants = self.wants_array(at, &p.functions);
                            if wants { Item::Array(self.array(*v)?) } else { Item::Value(Value::Unset) }
                        }
                    };
                    if *v == Var::Global(NF) {
                        let v = self.load(Target::Var(*v))?;
                        self.push(v);
                    } else {
                        self.stack.push(item);
                    }
                }
                I::Call(f, n) => {
                    let f = &p.functions[*f];
                    if *n > f.params {
                        return Err(Stop::Error("a function is called with too many arguments".to_owned()));
                    }
                    if self.frames.len() >= CALLS {
                        return Err(Stop::Error("function call nesting too deep".to_owned()));
                    }
                    let from = self.stack.len().saturating_sub(*n);
                    let mut locals: Vec<Cell> = self
                        .stack
                        .split_off(from)
                        .into_iter()
                        .map(|i| match i {
                            Item::Array(a) => Cell::Array(a),
                            Item::Value(Value::Unset) => Cell::Unset,
                            Item::Value(v) => Cell::Value(v),
                            Item::Regex(_) => Cell::Unset,
                        })
                        .collect();
                    locals.resize(f.locals, Cell::Unset);
                    self.frames.push(Frame { back: at, locals });
                    at = f.start;
                }
                I::Return => match self.frames.pop() {
                    Some(f) => at = f.back,
                    None => return Ok(()),
                },
                I::Builtin(name, n) => self.builtin(name, *n).await?,
                I::Split(a, by) => {
                    let re = match (*by, self.stack.last()) {
                        (true, Some(Item::Regex(re))) => Some(re.clone()),
                        _ => None,
                    };
                    let fs = if *by {
                        let v = self.pop();
                        self.text(&v)
                    } else {
                        self.text(&self.global(FS))
                    };
                    let s = self.pop();
                    let s = self.text(&s);
                    let parts = self.pieces(&s, &fs, re.as_deref(), false);
                    let a = self.array(*a)?;
                    let n = parts.len();
                    *a.borrow_mut() = parts
                        .into_iter()
                        .enumerate()
                        .map(|(i, p)| ((i + 1).to_string().into_bytes(), Value::input(p)))
                        .collect_tree();
                    self.push_number(n as f64);
                }
                I::Substitute(global) => {
                    let with = self.pop();
                    let with = self.text(&with);
                    let re = self.pop_regex()?;
                    let s = self.pop();
                    let text = self.text(&s);
                    let mut out = Vec::new();
                    let (mut last, mut count) = (0, 0u32);
                    for m in re.find_iter(&text) {
                        out.extend_from_slice(&text[last..m.start()]);
                        replacement(&with, m.as_bytes(), &mut out);
                        last = m.end();
                        count += 1;
                        if !global {
                            break;
                        }
                    }
                    out.extend_from_slice(&text[last..]);
                    self.count = f64::from(count);
                    self.push(if count == 0 { s } else { Value::text(out) });
                }
                I::PushCount => self.push_number(self.count),
                I::Getline(source, target) => self.getline(*source, *target).await?,
                I::Print(n, sink) => {
                    let name = if *sink == Sink::Stdout { None } else { Some(self.pop()) };
                    let values = self.arguments(*n);
                    let mut text = Vec::new();
                    if *n == 0 {
                        text.extend_from_slice(&self.record());
                    } else {
                        let ofs = self.text(&self.global(OFS));
                        let ofmt = self.global(OFMT).bytes(b"");
                        for (i, v) in values.iter().enumerate() {
                            if i > 0 {
                                text.extend_from_slice(&ofs);
                            }
                            text.extend_from_slice(&v.bytes(&ofmt));
                        }
                    }
                    text.extend_from_slice(&self.text(&self.global(ORS)));
                    self.put(text, *sink, name).await?;
                }
                I::Printf(n, sink) => {
                    let name = if *sink == Sink::Stdout { None } else { Some(self.pop()) };
                    let values = self.arguments(*n);
                    let format = values.first().map(|v| self.text(v)).unwrap_or_default();
                    let text = sprintf(&format, &values[1.min(values.len())..], &self.convfmt());
                    self.put(text, *sink, name).await?;
                }
                I::IterStart(v) => {
                    let keys: Vec<Vec<u8>> = self.array(*v)?.borrow().keys().cloned().collect();
                    self.iterators.push(keys.into_iter());
                }
                I::IterNext(t, out) => match self.iterators.last_mut().and_then(Iterator::next) {
                    Some(k) => self.store(*t, Value::input(k))?,
                    None => at = *out,
                },
                I::IterPop => drop(self.iterators.pop()),
                I::Next | I::NextFile => {
                    if matches!(i, I::NextFile) {
                        self.main = None;
                    }
                    self.frames.truncate(base);
                    self.stack.clear();
                    self.iterators.clear();
                    return Ok(());
                }
                I::Exit(value) => {
                    if *value {
                        self.status = self.pop().number() as i64 as i32 & 0xff;
                    }
                    self.frames.truncate(base);
                    self.stack.clear();
                    self.iterators.clear();
                    self.exiting = true;
                    return Ok(());
                }
                I::RangeIs(r) => {
                    let begins = self.pop().truth();
                    let active = self.active[*r];
                    self.push_number(f64::from(active || begins));
                }
                I::RangeSet(r, on) => self.active[*r] = *on,
                I::End => {
                    self.stack.clear();
                    return Ok(());
                }
            }
        }
    }

    /// Whether the argument pushed before `at` goes to a parameter that is an array.
    fn wants_array(&self, at: usize, functions: &[Function]) -> bool {
        // Arguments are counted forwards to the call they belong to; nested calls close before it.
        let mut after = 0usize;
        let mut i = at;
        let mut depth = 0usize;
        while let Some(code) = self.p.code.get(i) {
            match code {
                I::Call(f, n) => {
                    if depth + 1 >= *n || after < *n {
                        let position = n.saturating_sub(after + 1);
                        return functions[*f].arrays.get(position).copied().unwrap_or(false);
                    }
                    depth = 0;
                }
                I::Builtin("length", _) => return false,
                I::Argument(_) | I::Push(_) | I::Load(_) => after += 1,
                I::Math(_) | I::Concat | I::Compare(_) => after = after.saturating_sub(1),
                I::End => return false,
                _ => {}
            }
            i += 1;
        }
        false
    }
}

/// `&` is what matched, `\&` an ampersand.
fn replacement(with: &[u8], matched: &[u8], out: &mut Vec<u8>) {
    let mut it = with.iter().peekable();
    while let Some(b) = it.next() {
        match b {
            b'\\' if it.peek() == Some(&&b'&') => {
                it.next();
                out.push(b'&');
            }
            b'\\' if it.peek() == Some(&&b'\\') => {
                it.next();
                out.push(b'\\');
            }
            b'&' => out.extend_from_slice(matched),
            b => out.push(*b),
        }
    }
}
