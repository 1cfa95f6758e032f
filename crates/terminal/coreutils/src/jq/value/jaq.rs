//! Implements jaq's value traits.

use super::{Children, LIMIT, Object, R, Val, X, fail};
use jaq_core::box_iter::BoxIter;
use jaq_core::path::Opt;
use jaq_core::val::Range;
use jaq_core::{Error, Exn};
use std::rc::Rc;

impl jaq_core::ValT for Val {
    fn from_num(n: &str) -> R {
        match n.parse::<f64>() {
            Ok(f) => Ok(Val::from(f.clamp(f64::MIN, f64::MAX))),
            Err(_) => fail(format!("Invalid numeric literal ({n})")),
        }
    }

    fn from_map<I: IntoIterator<Item = (Val, Val)>>(iter: I) -> R {
        let mut o = Object::default();
        for (k, v) in iter {
            match k {
                Val::Str(k) => drop(o.insert(k, v)),
                k => return fail(format!("Object keys must be strings, not {}", k.type_name())),
            }
        }
        Ok(Val::Obj(Rc::new(Children(o))))
    }

    fn key_values(self) -> BoxIter<'static, Result<(Val, Val), Error<Val>>> {
        match self {
            Val::Arr(_) => {
                let all = self.array().unwrap_or_default();
                Box::new(all.into_iter().enumerate().map(|(i, v)| Ok((Val::Int(i as i64), v))))
            }
            Val::Obj(o) => {
                let all: Vec<(Rc<str>, Val)> = o.iter().map(|(k, v)| (k.clone(), v.clone())).collect();
                Box::new(all.into_iter().map(|(k, v)| Ok((Val::Str(k), v))))
            }
            v => Box::new(core::iter::once(fail(v.iterate()))),
        }
    }

    fn values(self) -> Box<dyn Iterator<Item = R>> {
        match self {
            Val::Arr(_) => Box::new(self.array().unwrap_or_default().into_iter().map(Ok)),
            Val::Obj(o) => {
                let all: Vec<Val> = o.values().cloned().collect();
                Box::new(all.into_iter().map(Ok))
            }
            v => Box::new(core::iter::once(fail(v.iterate()))),
        }
    }

    fn index(self, index: &Val) -> R {
        self.index_by(index)
    }

    fn range(self, r: Range<&Val>) -> R {
        self.slice(r.start, r.end)
    }

    fn map_values<'a, I: Iterator<Item = X<'a>>>(self, opt: Opt, f: impl Fn(Val) -> I) -> X<'a> {
        match self {
            Val::Arr(_) => {
                let mut out = Vec::new();
                for v in self.array().unwrap_or_default() {
                    // jq takes the first output; none deletes the element.
                    if let Some(v) = f(v).next() {
                        out.push(v?);
                    }
                }
                Ok(out.into_iter().collect())
            }
            Val::Obj(o) => {
                let mut out = Object::default();
                for (k, v) in o.iter() {
                    if let Some(v) = f(v.clone()).next() {
                        out.insert(k.clone(), v?);
                    }
                }
                Ok(Val::Obj(Rc::new(Children(out))))
            }
            v => opt.fail(v, |v| Exn::from(Error::new(Val::from(v.iterate())))),
        }
    }

    fn map_index<'a, I: Iterator<Item = X<'a>>>(self, index: &Val, opt: Opt, f: impl Fn(Val) -> I) -> X<'a> {
        match (self, index) {
            (Val::Arr(a), Val::Obj(o)) => {
                let (x, y) = (o.get("start").cloned(), o.get("end").cloned());
                Val::Arr(a).map_range(x.as_ref()..y.as_ref(), opt, f)
            }
            (v @ (Val::Null | Val::Obj(_)), Val::Str(k)) => {
                let mut o = match v {
                    Val::Obj(o) => o,
                    _ => Rc::default(),
                };
                let old = o.get(k).cloned().unwrap_or_default();
                let new = f(old).next().transpose()?;
                let m = Rc::make_mut(&mut o);
                match new {
                    Some(v) => drop(m.insert(k.clone(), v)),
                    None => drop(m.shift_remove(k)),
                }
                Ok(Val::Obj(o))
            }
            (v @ (Val::Null | Val::Arr(_)), k) if k.number().is_some() => {
                let mut a = match v {
                    Val::Arr(a) => a,
                    _ => Rc::default(),
                };
                let n = k.number().unwrap_or(0.0).floor() as i64;
                let i = if n < 0 { n + a.len() as i64 } else { n };
                let Ok(i) = usize::try_from(i) else {
                    return opt.fail(Val::Arr(a), |_| {
                        Exn::from(Error::new(Val::from("Out of bounds negative array index")))
                    });
                };
                if i > LIMIT {
                    return Err(Exn::from(Error::new(Val::from("Array index too large"))));
                }
                let old = a.get(i).cloned().unwrap_or_default();
                let new = f(old).next().transpose()?;
                let m = Rc::make_mut(&mut a);
                match new {
                    Some(v) => {
                        if i >= m.len() {
                            m.resize(i + 1, Val::Null);
                        }
                        m[i] = v;
                    }
                    None if i < m.len() => drop(m.remove(i)),
                    None => {}
                }
                Ok(Val::Arr(a))
            }
            (v, k) => {
                let text = match v.clone().index_by(k) {
                    Err(e) => e.into_val(),
                    Ok(_) => Val::from(format!("Cannot update field at object index of {}", v.type_name())),
                };
                opt.fail(v, |_| Exn::from(Error::new(text)))
            }
        }
    }

    fn map_range<'a, I: Iterator<Item = X<'a>>>(
        self,
        r: Range<&Val>,
        opt: Opt,
        f: impl Fn(Val) -> I,
    ) -> X<'a> {
        match self {
            Val::Null => Val::Arr(Rc::default()).map_range(r, opt, f),
            Val::Arr(mut a) => {
                let (x, y) = Val::bounds(a.len(), r.start, r.end)?;
                let part: Val = a[x..y].iter().cloned().collect();
                let new = match f(part).next().transpose()? {
                    None => Vec::new(),
                    Some(v) => match v.array() {
                        Ok(v) => v,
                        Err(_) => {
                            let text = "A slice of an array can only be assigned another array";
                            return Err(Exn::from(Error::new(Val::from(text))));
                        }
                    },
                };
                Rc::make_mut(&mut a).splice(x..y, new);
                Ok(Val::Arr(a))
            }
            v => {
                let text = format!("Cannot update field at object index of {}", v.type_name());
                opt.fail(v, |_| Exn::from(Error::new(Val::from(text))))
            }
        }
    }

    fn as_bool(&self) -> bool {
        !matches!(self, Val::Null | Val::Bool(false))
    }

    fn into_string(self) -> Val {
        match self {
            s @ Val::Str(_) => s,
            v => Val::from(v.to_string()),
        }
    }
}

impl jaq_std::ValT for Val {
    fn into_seq<S: FromIterator<Val>>(self) -> Result<S, Val> {
        self.array().map(|a| a.into_iter().collect())
    }

    fn is_int(&self) -> bool {
        matches!(self, Val::Int(_))
    }

    fn as_isize(&self) -> Option<isize> {
        match self {
            Val::Int(i) => isize::try_from(*i).ok(),
            v => v.number().filter(|n| *n == n.trunc() && n.abs() < 2e9).map(|n| n as isize),
        }
    }

    fn as_f64(&self) -> Option<f64> {
        self.number()
    }

    fn is_utf8_str(&self) -> bool {
        matches!(self, Val::Str(_))
    }

    fn as_bytes(&self) -> Option<&[u8]> {
        self.text().map(str::as_bytes)
    }

    fn as_sub_str(&self, sub: &[u8]) -> Val {
        Val::from(String::from_utf8_lossy(sub).into_owned())
    }

    fn from_utf8_bytes(b: impl AsRef<[u8]> + Send + 'static) -> Val {
        Val::from(String::from_utf8_lossy(b.as_ref()).into_owned())
    }
}
