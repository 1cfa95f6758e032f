//! String, list and IP address functions from the Kubernetes CEL libraries.

use super::{EvalError, Result, Value, order};

/// Calls a library function, or returns `None` if no overload matches.
pub(super) fn apply(name: &str, v: &[Value]) -> Option<Result<Value>> {
    let out_of_range = |i: i64| Err(EvalError::Failed(format!("index out of range: {i}")));
    Some(Ok(match (name, v) {
        ("lowerAscii", [Value::Text(t)]) => t.to_ascii_lowercase().as_str().into(),
        ("upperAscii", [Value::Text(t)]) => t.to_ascii_uppercase().as_str().into(),
        ("trim", [Value::Text(t)]) => t.trim().into(),
        ("replace", [Value::Text(t), Value::Text(a), Value::Text(b)]) => t.replace(&**a, b).as_str().into(),
        ("split", [Value::Text(t), Value::Text(by)]) => Value::list(t.split(&**by).map(Value::from)),
        ("indexOf", [Value::Text(t), Value::Text(part)]) => {
            Value::Int(t.find(&**part).map_or(-1, |at| t[..at].chars().count() as i64))
        }
        ("substring", [Value::Text(t), Value::Int(from), rest @ ..]) => {
            let length = t.chars().count() as i64;
            let to = match rest {
                [] => length,
                [Value::Int(to)] => *to,
                _ => return None,
            };
            if *from < 0 || *from > to || to > length {
                return Some(out_of_range(if *from < 0 || *from > length { *from } else { to }));
            }
            let part: String = t.chars().skip(*from as usize).take((to - from) as usize).collect();
            part.as_str().into()
        }
        ("join", [Value::List(l), rest @ ..]) => {
            let by = match rest {
                [] => "",
                [Value::Text(by)] => by,
                _ => return None,
            };
            l.iter().map(Value::shown).collect::<Vec<_>>().join(by).as_str().into()
        }
        ("format", [Value::Text(t), Value::List(l)]) => format(t, l).as_str().into(),
        ("sum", [Value::List(l)]) => {
            let mut sum = 0i64;
            for item in l.iter() {
                let Value::Int(i) = item else { return None };
                sum = sum.saturating_add(*i);
            }
            Value::Int(sum)
        }
        ("min" | "max", [Value::List(l)]) => {
            let mut best = match l.first() {
                Some(first) => first,
                None => return Some(Err(EvalError::Failed(format!("{name} called on empty list")))),
            };
            for item in l.iter() {
                match order(item, best) {
                    Ok(o) if (name == "min" && o.is_lt()) || (name == "max" && o.is_gt()) => best = item,
                    Ok(_) => {}
                    Err(e) => return Some(Err(e)),
                }
            }
            best.clone()
        }
        ("isSorted", [Value::List(l)]) => {
            Value::Bool(l.windows(2).all(|w| order(&w[0], &w[1]).is_ok_and(|o| o.is_le())))
        }
        ("isIP", [Value::Text(t)]) => Value::Bool(is_ip(t)),
        ("dyn", [any]) => any.clone(),
        _ => return None,
    }))
}

/// Returns whether `text` is an IP address without a zone, leading zeros or an IPv4 address mapped into IPv6.
fn is_ip(text: &str) -> bool {
    text.parse::<std::net::IpAddr>().is_ok_and(|address| address.to_canonical() == address)
}

/// Substitutes the arguments for `%s`, `%d` and similar verbs.
fn format(text: &str, values: &[Value]) -> String {
    let (mut out, mut next) = (String::new(), values.iter());
    let mut chars = text.chars();
    while let Some(c) = chars.next() {
        match (c, c == '%') {
            (_, true) => match chars.next() {
                Some('%') => out.push('%'),
                Some(_) => out.push_str(&next.next().map(Value::shown).unwrap_or_default()),
                None => out.push('%'),
            },
            (c, _) => out.push(c),
        }
    }
    out
}
