//! Assignments to variables, arrays and their elements.

use super::{Flow, Shell};
use crate::ast::{Assign, AssignValue, Part, Word};
use crate::io::Io;
use crate::state::{Elements, Var};
use std::collections::BTreeMap;

impl Shell {
    pub(super) async fn assign_one(&self, a: &Assign, io: &Io) -> Result<(), Flow> {
        if self.state().readonly(&a.name) {
            self.report_error(io, &format!("{}: readonly variable", a.name)).await;
            return Err(if self.state().interactive { Flow::Fail(1) } else { Flow::Exit(1) });
        }
        match (&a.value, &a.index) {
            (AssignValue::Word(w), None) => {
                let mut v = self.value(w, io).await?;
                if self.state().xtrace {
                    self.trace(&[(a.name.clone(), v.clone())], &[], io).await;
                }
                let number = self.state().vars.get(&a.name).is_some_and(|x| x.integer);
                if number {
                    let text = if a.append {
                        format!("{}+({v})", self.state().get(&a.name).unwrap_or("0"))
                    } else {
                        v
                    };
                    v = self.arith(&Word(vec![Part::Text(text)]), io).await?.to_string();
                } else if a.append {
                    v.insert_str(0, self.state().get(&a.name).unwrap_or(""));
                }
                self.state().set(&a.name, v);
            }
            (AssignValue::Word(w), Some(index)) => {
                let v = self.string(w, io).await?;
                let key = self.key(&a.name, index, io).await?;
                self.set_element(&a.name, &key, v, a.append);
            }
            (AssignValue::Array(items), _) => {
                let named = matches!(
                    self.state().vars.get(&a.name),
                    Some(Var { array: Some(Elements::Named(_)), .. })
                );
                let mut next = 0u64;
                let mut values = Vec::new();
                for (key, w) in items {
                    match key {
                        Some(k) => {
                            let key = self.key(&a.name, k, io).await?;
                            next = key.parse::<u64>().map_or(next, |n| n + 1);
                            values.push((key, self.string(w, io).await?));
                        }
                        None => {
                            for f in self.fields(std::slice::from_ref(w), io).await? {
                                values.push((next.to_string(), f));
                                next += 1;
                            }
                        }
                    }
                }
                let offset = {
                    let mut s = self.state();
                    let v = s.vars.entry(a.name.clone()).or_default();
                    match (&mut v.array, a.append) {
                        (Some(Elements::Indexed(m)), true) => m.keys().next_back().map_or(0, |k| k + 1),
                        (Some(Elements::Named(_)), true) => 0,
                        (None, true) if !v.value.is_empty() => 1,
                        (array, _) => {
                            *array = Some(if named {
                                Elements::Named(Default::default())
                            } else {
                                Elements::Indexed(Default::default())
                            });
                            v.value.clear();
                            0
                        }
                    }
                };
                for (k, v) in values {
                    let k = match k.parse::<u64>() {
                        Ok(n) if !named => (n + offset).to_string(),
                        _ => k,
                    };
                    self.set_element(&a.name, &k, v, false);
                }
            }
        }
        Ok(())
    }

    /// Evaluates a subscript: as a string for associative arrays, otherwise as a number.
    async fn key(&self, name: &str, index: &Word, io: &Io) -> Result<String, Flow> {
        let named = matches!(self.state().vars.get(name), Some(Var { array: Some(Elements::Named(_)), .. }));
        if named {
            return self.string(index, io).await;
        }
        Ok(self.arith(index, io).await?.to_string())
    }

    /// Sets an element, creating the array if needed.
    pub(crate) fn set_element(&self, name: &str, key: &str, value: String, append: bool) {
        let mut s = self.state();
        let v = s.vars.entry(name.to_owned()).or_default();
        if v.array.is_none() {
            let mut first = BTreeMap::new();
            if !v.value.is_empty() {
                first.insert(0, core::mem::take(&mut v.value));
            }
            v.array = Some(Elements::Indexed(first));
        }
        let old = match v.array.as_mut() {
            Some(Elements::Named(m)) => m.entry(key.to_owned()).or_default(),
            Some(Elements::Indexed(m)) => {
                let n = key.trim().parse::<i64>().unwrap_or(0);
                let last = m.keys().next_back().map_or(0, |k| *k as i64 + 1);
                m.entry(if n < 0 { last + n } else { n }.max(0) as u64).or_default()
            }
            None => return,
        };
        if append { old.push_str(&value) } else { *old = value }
    }
}
