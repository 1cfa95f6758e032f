//! `$(( … ))`: integer arithmetic of 64 bits that wraps, with bash's operators and messages.

use std::collections::{BTreeMap, BTreeSet};

struct Eval<'a> {
    text: &'a [u8],
    at: usize,
    /// Offset of the last token, for error messages.
    last: usize,
    /// Nonzero inside a short-circuited operand, which is parsed but not evaluated.
    unused: u32,
    vars: &'a mut BTreeMap<String, i64>,
    named: &'a BTreeSet<String>,
    depth: u32,
}

type Value = Result<i64, String>;

/// Evaluates `text`; names are looked up in `vars`, and assignments are put there. Arrays in `named` have texts as
/// keys.
///
/// # Errors
/// bash's message, which begins with the expression.
pub(crate) fn eval(text: &str, vars: &mut BTreeMap<String, i64>, named: &BTreeSet<String>) -> Value {
    let text = text.trim_start().as_bytes();
    let mut e = Eval { text, at: 0, last: 0, unused: 0, vars, named, depth: 0 };
    if e.next().is_none() {
        return Ok(0);
    }
    let v = e.list()?;
    match e.next() {
        None => Ok(v),
        Some(b'=') => Err(e.wrong("attempted assignment to non-variable")),
        Some(c) if c.is_ascii_alphanumeric() || b"_()[]!~:?,".contains(&c) => {
            Err(e.wrong("syntax error in expression"))
        }
        Some(_) => Err(e.wrong("syntax error: invalid arithmetic operator")),
    }
}

/// Binary operators by precedence, loosest first; longer ones before their beginnings.
const LEVELS: [&[&str]; 11] = [
    &["||"],
    &["&&"],
    &["|"],
    &["^"],
    &["&"],
    &["==", "!="],
    &["<=", ">=", "<", ">"],
    &["<<", ">>"],
    &["+", "-"],
    &["*", "/", "%"],
    &["**"],
];

impl Eval<'_> {
    /// Peeks past whitespace.
    fn next(&mut self) -> Option<u8> {
        while self.text.get(self.at).is_some_and(u8::is_ascii_whitespace) {
            self.at += 1;
        }
        self.text.get(self.at).copied()
    }

    fn take(&mut self, n: usize) {
        self.last = self.at;
        self.at += n;
    }

    /// Formats an error at the next token, or at the last one if the input has ended.
    fn wrong(&mut self, what: &str) -> String {
        let from = if self.next().is_none() { self.last } else { self.at };
        self.about(from, what)
    }

    /// Formats an error at offset `from`.
    fn about(&self, from: usize, what: &str) -> String {
        let (text, token) = (String::from_utf8_lossy(self.text), String::from_utf8_lossy(&self.text[from..]));
        format!("{text}: {what} (error token is \"{token}\")")
    }

    /// Parses an operand, evaluating it only if `used`.
    fn only(&mut self, used: bool, read: impl FnOnce(&mut Self) -> Value) -> Value {
        self.unused += u32::from(!used);
        let v = read(self);
        self.unused -= u32::from(!used);
        v
    }

    fn set(&mut self, name: String, value: i64) {
        if self.unused == 0 {
            self.vars.insert(name, value);
        }
    }

    /// Evaluates the comma operator.
    fn list(&mut self) -> Value {
        let mut v = self.ternary()?;
        while self.next() == Some(b',') {
            self.take(1);
            v = self.ternary()?;
        }
        Ok(v)
    }

    fn ternary(&mut self) -> Value {
        self.deeper(|e| {
            let c = e.binary(0)?;
            if e.next() != Some(b'?') {
                return Ok(c);
            }
            e.take(1);
            let yes = e.only(c != 0, Self::list)?;
            if e.next() != Some(b':') {
                return Err(e.wrong("`:' expected for conditional expression"));
            }
            e.take(1);
            let no = e.only(c == 0, Self::ternary)?;
            Ok(if c != 0 { yes } else { no })
        })
    }

    fn deeper(&mut self, read: impl FnOnce(&mut Self) -> Value) -> Value {
        if self.depth >= 100 {
            return Err(self.wrong("expression recursion level exceeded"));
        }
        self.depth += 1;
        let v = read(self);
        self.depth -= 1;
        v
    }

    fn operator(&mut self, level: usize) -> Option<&'static str> {
        self.next();
        let rest = &self.text[self.at..];
        let op = *LEVELS[level].iter().find(|op| rest.starts_with(op.as_bytes()))?;
        let next = rest.get(op.len()).copied();
        // `&` is not the beginning of `&&`, nor `<` of `<<`.
        if op.len() == 1
            && (next == Some(op.as_bytes()[0]) && "|&<>*".contains(op)
                || next == Some(b'=') && "|&^+-*/%".contains(op))
        {
            return None;
        }
        self.take(op.len());
        Some(op)
    }

    fn binary(&mut self, level: usize) -> Value {
        if level == LEVELS.len() {
            return self.unary();
        }
        let mut a = self.binary(level + 1)?;
        while let Some(op) = self.operator(level) {
            self.next();
            let right = self.at;
            let b = match op {
                "&&" => self.only(a != 0, |e| e.binary(level + 1))?,
                "||" => self.only(a == 0, |e| e.binary(level + 1))?,
                // Only `**` is right-associative.
                "**" => self.deeper(|e| e.binary(level))?,
                _ => self.binary(level + 1)?,
            };
            a = self.apply(op, a, b, right)?;
        }
        Ok(a)
    }

    /// A binary operator; `right` is where its second operand begins.
    fn apply(&mut self, op: &str, a: i64, b: i64, right: usize) -> Value {
        Ok(match op {
            "**" if b < 0 && self.unused == 0 => return Err(self.wrong("exponent less than 0")),
            "**" => a.wrapping_pow(b.clamp(0, i64::from(u32::MAX)) as u32),
            "||" => i64::from(a != 0 || b != 0),
            "&&" => i64::from(a != 0 && b != 0),
            "|" => a | b,
            "^" => a ^ b,
            "&" => a & b,
            "==" => i64::from(a == b),
            "!=" => i64::from(a != b),
            "<=" => i64::from(a <= b),
            ">=" => i64::from(a >= b),
            "<" => i64::from(a < b),
            ">" => i64::from(a > b),
            "<<" => a.wrapping_shl(b as u32),
            ">>" => a.wrapping_shr(b as u32),
            "+" => a.wrapping_add(b),
            "-" => a.wrapping_sub(b),
            "*" => a.wrapping_mul(b),
            _ if b == 0 && self.unused > 0 => 0,
            _ if b == 0 => return Err(self.about(right, "division by 0")),
            "/" => a.wrapping_div(b),
            _ => a.wrapping_rem(b),
        })
    }

    fn unary(&mut self) -> Value {
        self.deeper(|e| {
            let Some(c) = e.next() else { return Err(e.wrong("syntax error: operand expected")) };
            match c {
                b'+' | b'-' if e.steps(c) => {
                    e.take(2);
                    e.next();
                    let name = e.place()?;
                    let by = if c == b'+' { 1 } else { -1 };
                    let new = e.vars.get(&name).copied().unwrap_or(0).wrapping_add(by);
                    e.set(name, new);
                    Ok(new)
                }
                b'-' | b'+' | b'!' | b'~' => {
                    e.take(1);
                    let v = e.unary()?;
                    Ok(match c {
                        b'-' => v.wrapping_neg(),
                        b'!' => i64::from(v == 0),
                        b'~' => !v,
                        _ => v,
                    })
                }
                b'(' => {
                    e.take(1);
                    let v = e.list()?;
                    if e.next() != Some(b')') {
                        return Err(e.wrong("missing `)'"));
                    }
                    e.take(1);
                    Ok(v)
                }
                c if c.is_ascii_digit() => e.number(),
                c if c.is_ascii_alphabetic() || c == b'_' => e.variable(),
                _ => Err(e.wrong("syntax error: operand expected")),
            }
        })
    }

    /// Reports whether a prefix `++` or `--` is next.
    fn steps(&self, sign: u8) -> bool {
        let rest = &self.text[self.at + 1..];
        let name = |n: &u8| n.is_ascii_alphabetic() || *n == b'_';
        rest.first() == Some(&sign) && rest[1..].trim_ascii_start().first().is_some_and(name)
    }

    /// Consumes bytes while `belongs` accepts them.
    fn word(&mut self, belongs: fn(u8) -> bool) -> String {
        self.last = self.at;
        while self.text.get(self.at).is_some_and(|c| belongs(*c)) {
            self.at += 1;
        }
        String::from_utf8_lossy(&self.text[self.last..self.at]).into_owned()
    }

    /// `10`, `010`, `0x10`, `2#10`; too large ones wrap.
    fn number(&mut self) -> Value {
        let number = self.word(|c| c.is_ascii_alphanumeric() || b"#@_".contains(&c));
        let wrong = |what: &str| {
            let text = String::from_utf8_lossy(&self.text[..self.at]);
            Err(format!("{text}: {what} (error token is \"{number}\")"))
        };
        let (base, digits) = match number.split_once('#') {
            Some((base, digits)) => match base.parse::<i64>() {
                Ok(_) if digits.is_empty() => return wrong("invalid integer constant"),
                Ok(base @ 2..=64) => (base, digits),
                _ => return wrong("invalid arithmetic base"),
            },
            None => match number.strip_prefix('0') {
                Some(rest) if rest.starts_with(['x', 'X']) => (16, &rest[1..]),
                Some(rest) => (8, rest),
                None => (10, number.as_str()),
            },
        };
        let mut value = 0i64;
        for c in digits.bytes() {
            let digit = match c {
                b'0'..=b'9' => c - b'0',
                b'a'..=b'z' => c - b'a' + 10,
                b'A'..=b'Z' if base <= 36 => c - b'A' + 10,
                b'A'..=b'Z' => c - b'A' + 36,
                b'@' => 62,
                b'_' => 63,
                _ => return wrong("invalid number"),
            };
            if i64::from(digit) >= base {
                return wrong("value too great for base");
            }
            value = value.wrapping_mul(base).wrapping_add(i64::from(digit));
        }
        Ok(value)
    }

    /// A variable, or the element of an array: `a`, `a[1]`.
    fn place(&mut self) -> Result<String, String> {
        let name = self.word(|c| c.is_ascii_alphanumeric() || c == b'_');
        let begin = self.last;
        if self.text.get(self.at) != Some(&b'[') {
            return Ok(name);
        }
        self.at += 1;
        let index = if self.named.contains(&name) {
            let rest = &self.text[self.at..];
            let end = rest.iter().position(|c| *c == b']').unwrap_or(rest.len());
            self.at += end;
            String::from_utf8_lossy(&rest[..end]).trim_matches(['"', '\'']).to_owned()
        } else if self.text[self.at..].contains(&b']') {
            self.list()?.to_string()
        } else {
            return Err(self.about(begin, "bad array subscript"));
        };
        if self.next() != Some(b']') {
            return Err(self.about(begin, "bad array subscript"));
        }
        self.at += 1;
        Ok(format!("{name}[{index}]"))
    }

    fn variable(&mut self) -> Value {
        let name = self.place()?;
        let old = self.vars.get(&name).copied().unwrap_or(0);
        self.next();
        let rest = &self.text[self.at..];
        for (step, new) in [("++", old.wrapping_add(1)), ("--", old.wrapping_sub(1))] {
            if rest.starts_with(step.as_bytes()) {
                self.take(2);
                self.set(name, new);
                return Ok(old);
            }
        }
        for op in ["<<=", ">>=", "+=", "-=", "*=", "/=", "%=", "&=", "|=", "^=", "="] {
            if rest.starts_with(op.as_bytes()) && (op.len() >= 2 || rest.get(1) != Some(&b'=')) {
                self.take(op.len());
                self.next();
                let right = self.at;
                let v = self.ternary()?;
                let new = match op.strip_suffix('=') {
                    Some("") | None => v,
                    Some(op) => self.apply(op, old, v, right)?,
                };
                self.set(name, new);
                return Ok(new);
            }
        }
        Ok(old)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn expressions_match_bash() {
        for line in include_str!("arith.tsv").lines().filter(|l| !l.starts_with('#')) {
            let (text, expected) = line.split_once('\t').expect("two columns");
            let message = match eval(text, &mut BTreeMap::new(), &BTreeSet::new()) {
                Ok(n) => n.to_string(),
                Err(e) => e,
            };
            assert_eq!(message, expected, "{text}");
        }
    }

    #[test]
    fn short_circuits_have_no_side_effects() {
        let mut vars = BTreeMap::from([("x".to_owned(), 1)]);
        eval("0 && x++, 1 || (x = 5), 1 ? 2 : x--", &mut vars, &BTreeSet::new()).expect("it is well formed");
        assert_eq!(vars["x"], 1);
    }
}
