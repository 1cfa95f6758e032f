//! `+`, `-`, `*`, `/` and `%` on values.

use super::{LIMIT, Object, R, Val, fail};
use core::ops::{Add, Div, Mul, Neg, Rem, Sub};
use std::rc::Rc;

fn cannot(a: &Val, b: &Val, done: &str) -> R {
    fail(format!("{} ({}) and {} ({}) cannot be {done}", a.type_name(), a.short(), b.type_name(), b.short()))
}

/// Applies `f` to two numbers as doubles, as jq does.
fn numbers(a: &Val, b: &Val, f: fn(f64, f64) -> f64) -> Option<Val> {
    Some(Val::from(f(a.number()?, b.number()?)))
}

impl Add for Val {
    type Output = R;
    fn add(self, b: Val) -> R {
        if let Some(v) = numbers(&self, &b, |x, y| x + y) {
            return Ok(v);
        }
        Ok(match (self, b) {
            (Val::Null, v) | (v, Val::Null) => v,
            (Val::Str(a), Val::Str(b)) => {
                if a.len() + b.len() > LIMIT {
                    return fail("String too long".to_owned());
                }
                Val::from([&*a, &*b].concat())
            }
            (Val::Arr(mut a), Val::Arr(b)) => {
                if a.len() + b.len() > LIMIT {
                    return fail("Array too long".to_owned());
                }
                Rc::make_mut(&mut a).extend(b.iter().cloned());
                Val::Arr(a)
            }
            (Val::Obj(mut a), Val::Obj(b)) => {
                let o = Rc::make_mut(&mut a);
                for (k, v) in b.iter() {
                    o.insert(k.clone(), v.clone());
                }
                Val::Obj(a)
            }
            (a, b) => return cannot(&a, &b, "added"),
        })
    }
}

impl Sub for Val {
    type Output = R;
    fn sub(self, b: Val) -> R {
        if let Some(v) = numbers(&self, &b, |x, y| x - y) {
            return Ok(v);
        }
        match (self, b) {
            (Val::Arr(a), Val::Arr(b)) => Ok(a.iter().filter(|x| !b.contains(x)).cloned().collect()),
            (a, b) => cannot(&a, &b, "subtracted"),
        }
    }
}

/// Merges objects recursively (`{…} * {…}`).
fn merge(a: &mut Object, b: &Object, depth: u32) {
    for (k, v) in b {
        match (a.get_mut(k), v) {
            (Some(Val::Obj(x)), Val::Obj(y)) if depth < 1000 => merge(&mut Rc::make_mut(x).0, y, depth + 1),
            _ => drop(a.insert(k.clone(), v.clone())),
        }
    }
}

impl Mul for Val {
    type Output = R;
    fn mul(self, b: Val) -> R {
        if let Some(v) = numbers(&self, &b, |x, y| x * y) {
            return Ok(v);
        }
        match (self, b) {
            (Val::Str(s), n) | (n, Val::Str(s)) if n.number().is_some() => {
                let n = n.number().unwrap_or(0.0);
                if n <= 0.0 || n.is_nan() {
                    return Ok(Val::Null);
                }
                let times = if n < 1.0 { 1 } else { n as usize };
                if s.len().saturating_mul(times) > LIMIT {
                    return fail("Repeat string result too long".to_owned());
                }
                Ok(Val::from(s.repeat(times)))
            }
            (Val::Obj(mut a), Val::Obj(b)) => {
                merge(&mut Rc::make_mut(&mut a).0, &b, 0);
                Ok(Val::Obj(a))
            }
            (a, b) => cannot(&a, &b, "multiplied"),
        }
    }
}

impl Div for Val {
    type Output = R;
    fn div(self, b: Val) -> R {
        if let (Some(x), Some(y)) = (self.number(), b.number()) {
            if y == 0.0 {
                return cannot(&self, &b, "divided because the divisor is zero");
            }
            return Ok(Val::from(x / y));
        }
        match (self, b) {
            (Val::Str(s), Val::Str(by)) => Ok(match (s.is_empty(), by.is_empty()) {
                (true, _) => core::iter::empty().collect(),
                (_, true) => s.chars().map(|c| Val::from(c.to_string())).collect(),
                _ => s.split(&*by).map(Val::from).collect(),
            }),
            (a, b) => cannot(&a, &b, "divided"),
        }
    }
}

impl Rem for Val {
    type Output = R;
    fn rem(self, b: Val) -> R {
        match (self.number(), b.number()) {
            (Some(x), Some(y)) => {
                let y = (y as i64).unsigned_abs();
                if y == 0 {
                    return cannot(&self, &b, "divided (remainder) because the divisor is zero");
                }
                let r = (x as i64).unsigned_abs() % y;
                Ok(Val::Int(if x < 0.0 { -(r as i64) } else { r as i64 }))
            }
            _ => cannot(&self, &b, "divided"),
        }
    }
}

impl Neg for Val {
    type Output = R;
    fn neg(self) -> R {
        match &self {
            Val::Int(i) if *i != 0 => Ok(i.checked_neg().map_or(Val::from(-(*i as f64)), Val::Int)),
            v => match v.number() {
                Some(n) => Ok(Val::from(-n)),
                None => fail(v.bad("cannot be negated")),
            },
        }
    }
}
