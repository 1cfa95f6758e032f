//! `bc`: sums that the shell's own arithmetic cannot do, with decimals (`scale=2; 1/3`).

use crate::open_or_complain;
use shell::{Cmd, CommandResult};
use std::collections::BTreeMap;

/// A decimal number: `digits` / 10^`scale`.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
struct Number {
    digits: i128,
    scale: u32,
}

/// What an expression could not be.
#[derive(Debug, PartialEq)]
enum Wrong {
    Syntax,
    Zero,
    Big,
}

fn power(n: u32) -> Result<i128, Wrong> {
    10i128.checked_pow(n).ok_or(Wrong::Big)
}

impl Number {
    /// The same number with another scale; digits beyond it are cut.
    fn at(self, scale: u32) -> Result<i128, Wrong> {
        if scale >= self.scale {
            self.digits.checked_mul(power(scale - self.scale)?).ok_or(Wrong::Big)
        } else {
            Ok(self.digits / power(self.scale - scale)?)
        }
    }

    fn show(self) -> String {
        let sign = if self.digits < 0 { "-" } else { "" };
        let text = self.digits.unsigned_abs().to_string();
        if self.scale == 0 || self.digits == 0 {
            return format!("{sign}{text}");
        }
        let scale = self.scale as usize;
        let text = format!("{text:0>scale$}");
        let (whole, part) = text.split_at(text.len() - scale);
        format!("{sign}{whole}.{part}") // bc writes .33, without a zero
    }
}

struct Bc<'a> {
    text: &'a [u8],
    at: usize,
    vars: &'a mut BTreeMap<String, Number>,
}

impl Bc<'_> {
    fn blanks(&mut self) {
        while self.text.get(self.at).is_some_and(u8::is_ascii_whitespace) {
            self.at += 1;
        }
    }

    fn eat(&mut self, token: &str) -> bool {
        self.blanks();
        let hit = self.text[self.at..].starts_with(token.as_bytes());
        self.at += if hit { token.len() } else { 0 };
        hit
    }

    fn scale(&self) -> u32 {
        self.vars.get("scale").map_or(0, |n| u32::try_from(n.digits).unwrap_or(0).min(30))
    }

    fn compare(&mut self) -> Result<Number, Wrong> {
        let left = self.sum()?;
        for token in ["==", "!=", "<=", ">=", "<", ">"] {
            if self.eat(token) {
                let right = self.sum()?;
                let scale = left.scale.max(right.scale);
                let order = left.at(scale)?.cmp(&right.at(scale)?);
                let yes = match token {
                    "==" => order.is_eq(),
                    "!=" => order.is_ne(),
                    "<=" => order.is_le(),
                    ">=" => order.is_ge(),
                    "<" => order.is_lt(),
                    _ => order.is_gt(),
                };
                return Ok(Number { digits: i128::from(yes), scale: 0 });
            }
        }
        Ok(left)
    }

    fn sum(&mut self) -> Result<Number, Wrong> {
        let mut left = self.product()?;
        loop {
            let minus = if self.eat("+") {
                false
            } else if self.eat("-") {
                true
            } else {
                return Ok(left);
            };
            let right = self.product()?;
            let scale = left.scale.max(right.scale);
            let (a, b) = (left.at(scale)?, right.at(scale)?);
            let digits = if minus { a.checked_sub(b) } else { a.checked_add(b) };
            left = Number { digits: digits.ok_or(Wrong::Big)?, scale };
        }
    }

    fn product(&mut self) -> Result<Number, Wrong> {
        let mut left = self.raised()?;
        loop {
            self.blanks();
            let Some(sign @ (b'*' | b'/' | b'%')) = self.text.get(self.at).copied() else { return Ok(left) };
            self.at += 1;
            let right = self.raised()?;
            if sign == b'*' {
                let full = left.scale + right.scale;
                let digits = left.digits.checked_mul(right.digits).ok_or(Wrong::Big)?;
                let scale = full.min(self.scale().max(left.scale).max(right.scale));
                left = Number { digits: Number { digits, scale: full }.at(scale)?, scale };
                continue;
            }
            if right.digits == 0 {
                return Err(Wrong::Zero);
            }
            let scale = self.scale();
            let quotient = Number { digits: left.at(scale + right.scale)? / right.digits, scale };
            left = if sign == b'/' {
                quotient
            } else {
                // a % b = a - (a / b) * b, with the scale of a division
                let scale = (scale + right.scale).max(left.scale);
                let whole = Number {
                    digits: quotient.digits.checked_mul(right.digits).ok_or(Wrong::Big)?,
                    scale: quotient.scale + right.scale,
                };
                Number { digits: left.at(scale)? - whole.at(scale)?, scale }
            };
        }
    }

    fn raised(&mut self) -> Result<Number, Wrong> {
        if self.eat("-") {
            let n = self.raised()?;
            return Ok(Number { digits: -n.digits, ..n });
        }
        let base = self.atom()?;
        if !self.eat("^") {
            return Ok(base);
        }
        let times = self.raised()?.at(0)?;
        let mut n = Number { digits: 1, scale: 0 };
        for _ in 0..times.unsigned_abs().min(200) {
            n.digits = n.digits.checked_mul(base.digits).ok_or(Wrong::Big)?;
            n.scale += base.scale;
        }
        let scale = n.scale.min(self.scale().max(base.scale));
        Ok(Number { digits: n.at(scale)?, scale })
    }

    fn atom(&mut self) -> Result<Number, Wrong> {
        if self.eat("(") {
            let n = self.compare()?;
            return if self.eat(")") { Ok(n) } else { Err(Wrong::Syntax) };
        }
        self.blanks();
        let from = self.at;
        let part = |b: &u8| b.is_ascii_alphanumeric() || matches!(b, b'.' | b'_');
        while self.text.get(self.at).is_some_and(part) {
            self.at += 1;
        }
        let word = String::from_utf8_lossy(&self.text[from..self.at]).into_owned();
        if word.starts_with(|c: char| c.is_ascii_lowercase()) {
            if word == "sqrt" && self.eat("(") {
                let n = self.compare()?;
                let scale = self.scale().max(n.scale);
                let digits = u128::try_from(n.at(scale * 2)?).map_err(|_| Wrong::Syntax)?.isqrt();
                let root = Number { digits: i128::try_from(digits).map_err(|_| Wrong::Big)?, scale };
                return if self.eat(")") { Ok(root) } else { Err(Wrong::Syntax) };
            }
            return Ok(self.vars.get(&word).copied().unwrap_or_default());
        }
        let (whole, part) = word.split_once('.').unwrap_or((&word, ""));
        if word.is_empty() || !format!("{whole}{part}").bytes().all(|b| b.is_ascii_digit()) {
            return Err(Wrong::Syntax);
        }
        let digits = format!("0{whole}{part}").parse().map_err(|_| Wrong::Big)?;
        Ok(Number { digits, scale: u32::try_from(part.len()).map_err(|_| Wrong::Big)? })
    }
}

/// The value of a statement; `None` for an assignment, which prints nothing.
fn statement(text: &str, vars: &mut BTreeMap<String, Number>) -> Result<Option<Number>, Wrong> {
    if let Some((name, value)) = text.split_once('=')
        && !name.trim().is_empty()
        && name.trim().bytes().all(|b| b.is_ascii_lowercase() || b == b'_')
        && !value.starts_with('=')
    {
        let value = statement(value, vars)?.ok_or(Wrong::Syntax)?;
        vars.insert(name.trim().to_owned(), value);
        return Ok(None);
    }
    let mut bc = Bc { text: text.as_bytes(), at: 0, vars };
    let value = bc.compare()?;
    bc.blanks();
    if bc.at == text.len() { Ok(Some(value)) } else { Err(Wrong::Syntax) }
}

pub(crate) async fn bc(cmd: Cmd) -> CommandResult {
    let mut vars = BTreeMap::new();
    if cmd.args.iter().any(|a| a == "-l" || a == "--mathlib") {
        vars.insert("scale".to_owned(), Number { digits: 20, scale: 0 });
    }
    let mut files: Vec<&str> = cmd.args.iter().filter(|a| !a.starts_with('-')).map(String::as_str).collect();
    files.push("-");
    for file in files {
        let Some(input) = open_or_complain(&cmd, file, "").await? else { return Ok(1) };
        let mut number = 0;
        while let Some(line) = input.record(b'\n').await {
            number += 1;
            let line = String::from_utf8_lossy(&line).into_owned();
            for text in line.split('#').next().unwrap_or("").split(';').map(str::trim) {
                match text {
                    "" => continue,
                    "quit" => return Ok(0),
                    _ => {}
                }
                match statement(text, &mut vars) {
                    Ok(Some(value)) => cmd.io.stdout.line(&value.show()).await?,
                    Ok(None) => {}
                    Err(Wrong::Syntax) => cmd.err(format!("(standard_in) {number}: syntax error\n")).await?,
                    Err(Wrong::Zero) => {
                        cmd.err(format!("Runtime error (func=(main), adr={}): Divide by zero\n", text.len()))
                            .await?;
                    }
                    Err(Wrong::Big) => {
                        cmd.err("bc: not modelled here: numbers of more than 38 digits\n").await?;
                    }
                }
            }
        }
    }
    Ok(0)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sums_have_the_scale_of_bc() {
        let mut vars = BTreeMap::new();
        let mut value = |text: &str| statement(text, &mut vars).map(|v| v.map(Number::show));
        for (text, expected) in
            [("1+2*3", "7"), ("10/3", "3"), ("2^10", "1024"), ("1.5*2", "3.0"), ("7%4", "3"), ("3>2", "1")]
        {
            assert_eq!(value(text), Ok(Some(expected.to_owned())), "{text}");
        }
        assert_eq!(value("scale=2"), Ok(None));
        for (text, expected) in [("1/3", ".33"), ("100*(2-1)/8", "12.50"), ("-1/4", "-.25"), ("7%4", "0")] {
            assert_eq!(value(text), Ok(Some(expected.to_owned())), "{text}");
        }
        assert_eq!(value("1/0"), Err(Wrong::Zero));
        assert_eq!(value("1+"), Err(Wrong::Syntax));
    }
}
