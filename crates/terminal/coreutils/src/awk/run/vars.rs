//! Loads and stores variables, array elements and fields.

use super::{Cell, Machine, NF, R, Stop};
use crate::awk::bytecode::{Target, Var};
use crate::awk::value::{Array, Value, number_text};

/// The highest field.
const FIELDS: usize = 1_000_000;

impl<'a> Machine<'a> {
    pub(super) fn set_global(&mut self, i: usize, v: Value) {
        self.globals[i] = Cell::Value(v);
        if i == NF {
            let n = (self.global(NF).number().max(0.0) as usize).min(FIELDS);
            self.split_now();
            self.globals[NF] = Cell::Value(Value::Number(n as f64));
            self.fields.resize(n, Value::Unset);
            self.stale = true;
        }
    }

    pub(super) fn global(&self, i: usize) -> Value {
        match &self.globals[i] {
            Cell::Value(v) => v.clone(),
            _ => Value::Unset,
        }
    }

    pub(super) fn cell(&mut self, v: Var) -> &mut Cell {
        match v {
            Var::Global(i) => &mut self.globals[i],
            Var::Local(i) => {
                let f = self.frames.last_mut().expect("locals stand in functions");
                &mut f.locals[i]
            }
        }
    }

    pub(super) fn array(&mut self, v: Var) -> R<Array> {
        let cell = self.cell(v);
        match cell {
            Cell::Array(a) => Ok(a.clone()),
            Cell::Unset => {
                let a = Array::default();
                *cell = Cell::Array(a.clone());
                Ok(a)
            }
            Cell::Value(_) => Err(Stop::Error("type error: a scalar is used as an array".to_owned())),
        }
    }

    fn field_index(v: &Value) -> R<usize> {
        let n = v.number();
        if n < 0.0 || n.is_nan() {
            return Err(Stop::Error(format!("negative field index ${}", n as i64)));
        }
        if n >= FIELDS as f64 {
            return Err(Stop::Error(format!("field index {n} exceeds {FIELDS}")));
        }
        Ok(n as usize)
    }

    /// Reads; the key or index comes from the stack.
    pub(super) fn load(&mut self, t: Target) -> R<Value> {
        match t {
            Target::Var(v) => {
                if v == Var::Global(NF) {
                    self.split_now();
                }
                match self.cell(v) {
                    Cell::Value(v) => Ok(v.clone()),
                    Cell::Unset => Ok(Value::Unset),
                    Cell::Array(_) => Err(Stop::Error("type error: an array is used as a scalar".to_owned())),
                }
            }
            Target::Field => {
                let i = Self::field_index(&self.pop())?;
                if i == 0 {
                    let r = self.record();
                    return Ok(Value::Input(r));
                }
                self.split_now();
                Ok(self.fields.get(i - 1).cloned().unwrap_or_default())
            }
            Target::Element(v) => {
                let key = self.pop();
                let key = self.text(&key).to_vec();
                let a = self.array(v)?;
                let value = a.borrow_mut().entry(key).or_default().clone();
                Ok(value)
            }
        }
    }

    /// Writes; the key or index comes from the stack.
    pub(super) fn store(&mut self, t: Target, value: Value) -> R<()> {
        match t {
            Target::Var(Var::Global(i)) => {
                if matches!(self.globals[i], Cell::Array(_)) {
                    return Err(Stop::Error("type error: an array is used as a scalar".to_owned()));
                }
                self.set_global(i, value);
            }
            Target::Var(v) => *self.cell(v) = Cell::Value(value),
            Target::Field => {
                let i = Self::field_index(&self.pop())?;
                if i == 0 {
                    let s = self.text(&value).to_vec();
                    self.set_record(s);
                } else {
                    self.split_now();
                    if self.fields.len() < i {
                        self.fields.resize(i, Value::Unset);
                        self.globals[NF] = Cell::Value(Value::Number(i as f64));
                    }
                    self.fields[i - 1] = match value {
                        Value::Number(n) => Value::input(number_text(n, &self.convfmt())),
                        v => v,
                    };
                    self.stale = true;
                }
            }
            Target::Element(v) => {
                let key = self.pop();
                let key = self.text(&key).to_vec();
                self.array(v)?.borrow_mut().insert(key, value);
            }
        }
        Ok(())
    }
}
