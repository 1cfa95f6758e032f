//! JSON values with jq's semantics and error messages.
//!
//! Objects keep insertion order. Integers are exact; larger numbers keep their digits until used in
//! arithmetic, as in jq 1.7.

mod arith;
mod children;
mod jaq;

use super::write::Style;
use children::{Children, Container};
use core::cmp::Ordering;
use core::fmt;
use indexmap::IndexMap;
use jaq_core::val::Range;
use jaq_core::{Error, Exn};
use std::rc::Rc;

/// An unseeded hasher, for determinism.
type Hash = core::hash::BuildHasherDefault<std::hash::DefaultHasher>;
pub(super) type Object = IndexMap<Rc<str>, Val, Hash>;

/// Maximum length of an array or string.
const LIMIT: usize = 1 << 26;

#[derive(Clone, Debug, Default)]
pub(super) enum Val {
    #[default]
    Null,
    Bool(bool),
    Int(i64),
    Float(f64),
    Str(Rc<str>),
    Arr(Rc<Children<Vec<Val>>>),
    Obj(Rc<Children<Object>>),
}

type R<T = Val> = Result<T, Error<Val>>;
type X<'a, T = Val> = Result<T, Exn<'a, Val>>;

fn fail<T>(text: String) -> R<T> {
    Err(Error::new(Val::from(text)))
}

impl Val {
    pub(super) fn type_name(&self) -> &'static str {
        match self {
            Val::Null => "null",
            Val::Bool(_) => "boolean",
            Val::Int(_) | Val::Float(_) => "number",
            Val::Str(_) => "string",
            Val::Arr(_) => "array",
            Val::Obj(_) => "object",
        }
    }

    /// Abbreviates the value to 14 bytes for error messages.
    fn short(&self) -> String {
        let text = Style::compact().text(self);
        if text.len() <= 14 {
            return text;
        }
        let mut end = 11;
        while !text.is_char_boundary(end) {
            end -= 1;
        }
        format!("{}...", &text[..end])
    }

    /// `TYPE (VALUE) WHY`
    pub(super) fn bad(&self, why: &str) -> String {
        format!("{} ({}) {why}", self.type_name(), self.short())
    }

    pub(super) fn number(&self) -> Option<f64> {
        match self {
            Val::Int(i) => Some(*i as f64),
            Val::Float(f) => Some(*f),
            _ => None,
        }
    }

    pub(super) fn text(&self) -> Option<&str> {
        match self {
            Val::Str(s) => Some(s),
            _ => None,
        }
    }

    fn rank(&self) -> u8 {
        match self {
            Val::Null => 0,
            Val::Bool(false) => 1,
            Val::Bool(true) => 2,
            Val::Int(_) | Val::Float(_) => 3,
            Val::Str(_) => 4,
            Val::Arr(_) => 5,
            Val::Obj(_) => 6,
        }
    }

    pub(super) fn object(entries: impl IntoIterator<Item = (Rc<str>, Val)>) -> Val {
        Val::Obj(Rc::new(Children(entries.into_iter().collect())))
    }

    /// `length`
    pub(super) fn length(&self) -> R {
        Ok(match self {
            Val::Null => Val::Int(0),
            Val::Bool(_) => return fail(self.bad("has no length")),
            Val::Int(i) => Val::Int(i.saturating_abs()),
            n @ Val::Float(_) => Val::from(n.number().unwrap_or(0.0).abs()),
            Val::Str(s) => Val::Int(s.chars().count() as i64),
            Val::Arr(a) => Val::Int(a.len() as i64),
            Val::Obj(o) => Val::Int(o.len() as i64),
        })
    }

    /// `contains`
    pub(super) fn contains(&self, other: &Val) -> R<bool> {
        match (self, other) {
            (Val::Obj(a), Val::Obj(b)) => {
                for (k, v) in b.iter() {
                    match a.get(k) {
                        Some(x) if x.type_name() == v.type_name() && x.contains(v)? => {}
                        _ => return Ok(false),
                    }
                }
                Ok(true)
            }
            (Val::Arr(a), Val::Arr(b)) => {
                for v in b.iter() {
                    let mut any = false;
                    for x in a.iter().filter(|x| x.type_name() == v.type_name()) {
                        any = any || x.contains(v)?;
                    }
                    if !any {
                        return Ok(false);
                    }
                }
                Ok(true)
            }
            (Val::Str(a), Val::Str(b)) => Ok(a.contains(&**b)),
            (a, b) if a.type_name() == b.type_name() => Ok(a == b),
            (a, b) => fail(format!(
                "{} ({}) and {} ({}) cannot have their containment checked",
                a.type_name(),
                a.short(),
                b.type_name(),
                b.short()
            )),
        }
    }

    /// `has`
    pub(super) fn has(&self, key: &Val) -> R<bool> {
        match (self, key) {
            (Val::Obj(o), Val::Str(k)) => Ok(o.contains_key(k)),
            (Val::Arr(a), k) if k.number().is_some() => {
                Ok(k.number().is_some_and(|n| n >= 0.0 && (n as usize) < a.len()))
            }
            (v, k) => fail(format!("Cannot check whether {} has a {} key", v.type_name(), k.type_name())),
        }
    }

    /// `indices`
    pub(super) fn indices(&self, of: &Val) -> R {
        let at = |i: usize| Val::Int(i as i64);
        Ok(match (self, of) {
            (Val::Null, _) => Val::Null,
            (Val::Str(_), Val::Str(t)) if t.is_empty() => Val::Null,
            // jq counts bytes here.
            (Val::Str(s), Val::Str(t)) => {
                let (s, t) = (s.as_bytes(), t.as_bytes());
                (0..s.len()).filter(|i| s[*i..].starts_with(t)).map(at).collect()
            }
            (Val::Arr(_), Val::Arr(b)) if b.is_empty() => Val::Null,
            (Val::Arr(a), Val::Arr(b)) => (0..a.len()).filter(|i| a[*i..].starts_with(b)).map(at).collect(),
            (Val::Arr(a), v) => (0..a.len()).filter(|i| a[*i] == *v).map(at).collect(),
            (v, k) => return v.clone().index_by(k),
        })
    }

    fn index_by(self, key: &Val) -> R {
        match (&self, key) {
            (Val::Null, Val::Str(_) | Val::Null) => Ok(Val::Null),
            (Val::Obj(o), Val::Str(k)) => Ok(o.get(k).cloned().unwrap_or_default()),
            (Val::Null | Val::Arr(_) | Val::Str(_), Val::Obj(o))
                if o.contains_key("start") || o.contains_key("end") =>
            {
                let (a, b) = (o.get("start").cloned(), o.get("end").cloned());
                self.slice(a.as_ref(), b.as_ref())
            }
            (Val::Arr(a), k) if k.number().is_some() => {
                let n = k.number().unwrap_or(f64::NAN);
                if n.is_nan() {
                    return Ok(Val::Null);
                }
                let i = n.floor() as i64;
                let i = if i < 0 { i + a.len() as i64 } else { i };
                Ok(usize::try_from(i).ok().and_then(|i| a.get(i).cloned()).unwrap_or_default())
            }
            (Val::Null, k) if k.number().is_some() => Ok(Val::Null),
            (Val::Arr(_), Val::Arr(_)) => self.indices(key),
            (v, Val::Str(k)) => fail(format!(
                "Cannot index {} with string {}",
                v.type_name(),
                Style::compact().text(&Val::Str(k.clone()))
            )),
            (v, k) => fail(format!("Cannot index {} with {}", v.type_name(), k.type_name())),
        }
    }

    /// Resolves slice bounds against `len`.
    fn bounds(len: usize, from: Option<&Val>, to: Option<&Val>) -> R<(usize, usize)> {
        let bound = |v: Option<&Val>, default: usize, up: bool| -> R<usize> {
            match v {
                None | Some(Val::Null) => Ok(default),
                Some(v) => match v.number() {
                    None => fail("Start and end indices of an array slice must be numbers".to_owned()),
                    Some(n) => {
                        let n = if up { n.ceil() } else { n.floor() };
                        let n = if n < 0.0 { n + len as f64 } else { n };
                        Ok(n.clamp(0.0, len as f64) as usize)
                    }
                },
            }
        };
        let (a, b) = (bound(from, 0, false)?, bound(to, len, true)?);
        Ok((a, b.max(a)))
    }

    fn slice(&self, from: Option<&Val>, to: Option<&Val>) -> R {
        match self {
            Val::Null => Ok(Val::Null),
            Val::Arr(a) => {
                let (x, y) = Val::bounds(a.len(), from, to)?;
                Ok(a[x..y].iter().cloned().collect())
            }
            Val::Str(s) => {
                let (x, y) = Val::bounds(s.chars().count(), from, to)?;
                Ok(Val::from(s.chars().skip(x).take(y - x).collect::<String>()))
            }
            v => fail(format!("Cannot index {} with object", v.type_name())),
        }
    }

    fn array(self) -> Result<Vec<Val>, Val> {
        match self {
            Val::Arr(a) => Ok(Rc::unwrap_or_clone(a).take_values()),
            v => Err(v),
        }
    }

    /// Implements `delpaths`, in reverse order so that indices remain valid.
    pub(super) fn delete_paths(self, paths: Val) -> R {
        let Ok(paths) = paths.array() else {
            return fail("Paths must be specified as an array".to_owned());
        };
        let mut paths: Vec<Val> =
            paths.into_iter().flat_map(|path| self.elements_at(&path).unwrap_or(vec![path])).collect();
        paths.sort();
        paths.dedup();
        let mut v = self;
        for p in paths.into_iter().rev() {
            match p.array() {
                Ok(p) if p.len() > 1000 => {
                    return fail("not modelled here: a path of more than 1000 keys".to_owned());
                }
                Ok(p) => v = v.delete(&p)?,
                Err(_) => return fail("Path must be specified as an array".to_owned()),
            }
        }
        Ok(v)
    }

    /// Returns a path for each array element that `path` selects, which resolves a negative index or a slice.
    fn elements_at(&self, path: &Val) -> Option<Vec<Val>> {
        let Val::Arr(path) = path else { return None };
        let (last, parent) = path.split_last()?;
        let Val::Arr(array) = parent.iter().try_fold(self.clone(), Val::index_by).ok()? else { return None };
        let (from, to) = match last {
            Val::Obj(slice) => Val::bounds(array.len(), slice.get("start"), slice.get("end")).ok()?,
            Val::Int(index @ ..0) => usize::try_from(array.len() as i64 + index).map(|i| (i, i + 1)).ok()?,
            _ => return None,
        };
        Some((from..to).map(|i| parent.iter().cloned().chain([Val::Int(i as i64)]).collect()).collect())
    }

    fn delete(self, path: &[Val]) -> R {
        let (key, rest) = match path {
            [] => return Ok(Val::Null),
            [key, rest @ ..] => (key, rest),
        };
        if !rest.is_empty() {
            let below = self.clone().index_by(key)?;
            if matches!(below, Val::Null) {
                return Ok(self);
            }
            let below = below.delete(rest)?;
            return match (self, key) {
                (Val::Obj(mut o), Val::Str(k)) => {
                    Rc::make_mut(&mut o).insert(k.clone(), below);
                    Ok(Val::Obj(o))
                }
                (Val::Arr(mut a), k) => {
                    let n = k.number().unwrap_or(0.0).floor() as i64;
                    let i = usize::try_from(if n < 0 { n + a.len() as i64 } else { n }).unwrap_or(usize::MAX);
                    if let Some(slot) = Rc::make_mut(&mut a).get_mut(i) {
                        *slot = below;
                    }
                    Ok(Val::Arr(a))
                }
                (v, _) => Ok(v),
            };
        }
        match (self, key) {
            (Val::Null, _) => Ok(Val::Null),
            (Val::Obj(mut o), Val::Str(k)) => {
                Rc::make_mut(&mut o).shift_remove(k);
                Ok(Val::Obj(o))
            }
            (Val::Arr(mut a), Val::Obj(slice)) => {
                let (x, y) = Val::bounds(a.len(), slice.get("start"), slice.get("end"))?;
                Rc::make_mut(&mut a).drain(x..y);
                Ok(Val::Arr(a))
            }
            (Val::Arr(mut a), k) if k.number().is_some() => {
                let n = k.number().unwrap_or(0.0).floor() as i64;
                let i = usize::try_from(if n < 0 { n + a.len() as i64 } else { n }).unwrap_or(usize::MAX);
                if i < a.len() {
                    Rc::make_mut(&mut a).remove(i);
                }
                Ok(Val::Arr(a))
            }
            (v, Val::Str(_)) => fail(format!("Cannot delete field at object index of {}", v.type_name())),
            (v, k) => fail(format!("Cannot delete field at {} index of {}", k.type_name(), v.type_name())),
        }
    }

    fn iterate(&self) -> String {
        format!("Cannot iterate over {} ({})", self.type_name(), self.short())
    }
}

impl fmt::Display for Val {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        f.write_str(&Style::compact().text(self))
    }
}

impl From<bool> for Val {
    fn from(b: bool) -> Val {
        Val::Bool(b)
    }
}

impl From<isize> for Val {
    fn from(i: isize) -> Val {
        Val::Int(i as i64)
    }
}

impl From<usize> for Val {
    fn from(i: usize) -> Val {
        Val::Int(i as i64)
    }
}

impl From<f64> for Val {
    fn from(f: f64) -> Val {
        // Normalize integral floats to integers.
        if f == f.trunc() && f.abs() < 9_007_199_254_740_992.0 && !(f == 0.0 && f.is_sign_negative()) {
            Val::Int(f as i64)
        } else {
            Val::Float(f)
        }
    }
}

impl From<String> for Val {
    fn from(s: String) -> Val {
        Val::Str(s.into())
    }
}

impl From<&str> for Val {
    fn from(s: &str) -> Val {
        Val::Str(s.into())
    }
}

impl From<Range<Val>> for Val {
    fn from(r: Range<Val>) -> Val {
        Val::object([
            ("start".into(), r.start.unwrap_or_default()),
            ("end".into(), r.end.unwrap_or_default()),
        ])
    }
}

impl FromIterator<Val> for Val {
    fn from_iter<I: IntoIterator<Item = Val>>(iter: I) -> Val {
        Val::Arr(Rc::new(Children(iter.into_iter().collect())))
    }
}

impl Ord for Val {
    fn cmp(&self, other: &Val) -> Ordering {
        match (self, other) {
            (Val::Int(a), Val::Int(b)) => a.cmp(b),
            (Val::Str(a), Val::Str(b)) => a.cmp(b),
            (Val::Arr(a), Val::Arr(b)) => a.cmp(b),
            (Val::Obj(a), Val::Obj(b)) => {
                let keys = |o: &Object| {
                    let mut k: Vec<Rc<str>> = o.keys().cloned().collect();
                    k.sort();
                    k
                };
                let (ka, kb) = (keys(a), keys(b));
                ka.cmp(&kb).then_with(|| {
                    ka.iter().map(|k| a[k].cmp(&b[k])).find(|o| o.is_ne()).unwrap_or(Ordering::Equal)
                })
            }
            (a, b) if a.rank() == b.rank() && a.rank() == 3 => {
                let (x, y) = (a.number().unwrap_or(f64::NAN), b.number().unwrap_or(f64::NAN));
                // jq: nan is less than any number.
                x.partial_cmp(&y).unwrap_or(if x.is_nan() { Ordering::Less } else { Ordering::Greater })
            }
            (a, b) => a.rank().cmp(&b.rank()),
        }
    }
}

impl PartialOrd for Val {
    fn partial_cmp(&self, other: &Val) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl PartialEq for Val {
    fn eq(&self, other: &Val) -> bool {
        self.cmp(other) == Ordering::Equal
    }
}

impl Eq for Val {}
