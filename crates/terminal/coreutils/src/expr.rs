//! `expr`: integers, texts and comparisons from words.

use shell::regexp::{self, Syntax};
use shell::{Cmd, CommandResult};

struct Words<'a> {
    all: &'a [String],
    at: usize,
    depth: u32,
}

type R = Result<String, String>;

fn truth(s: &str) -> bool {
    !(s.is_empty() || s.trim_start_matches('-').chars().all(|c| c == '0'))
}

fn number(s: &str) -> Result<i128, String> {
    s.parse::<i64>().map(i128::from).map_err(|_| "non-integer argument".to_owned())
}

impl Words<'_> {
    fn peek(&self) -> Option<&str> {
        self.all.get(self.at).map(String::as_str)
    }

    fn next(&mut self) -> R {
        let w = self.peek().map(str::to_owned);
        self.at += 1;
        w.ok_or_else(|| match self.all.last() {
            Some(last) => format!("syntax error: missing argument after ‘{last}’"),
            None => "missing operand\nTry 'expr --help' for more information.".to_owned(),
        })
    }

    /// Operators by precedence, loosest first.
    fn level(&mut self, level: usize) -> R {
        const LEVELS: [&[&str]; 6] =
            [&["|"], &["&"], &["<", "<=", "=", "==", "!=", ">=", ">"], &["+", "-"], &["*", "/", "%"], &[":"]];
        if level == LEVELS.len() {
            return self.primary();
        }
        let mut a = self.level(level + 1)?;
        while let Some(op) = self.peek().and_then(|w| LEVELS[level].iter().find(|o| **o == w)) {
            self.at += 1;
            let b = self.level(level + 1)?;
            a = match *op {
                "|" => {
                    if truth(&a) {
                        a
                    } else if truth(&b) {
                        b
                    } else {
                        "0".to_owned()
                    }
                }
                "&" => {
                    if truth(&a) && truth(&b) {
                        a
                    } else {
                        "0".to_owned()
                    }
                }
                "+" => (number(&a)? + number(&b)?).to_string(),
                "-" => (number(&a)? - number(&b)?).to_string(),
                "*" => (number(&a)? * number(&b)?).to_string(),
                "/" | "%" => {
                    let (x, y) = (number(&a)?, number(&b)?);
                    if y == 0 {
                        return Err("division by zero".to_owned());
                    }
                    (if *op == "/" { x / y } else { x % y }).to_string()
                }
                ":" => matched(&a, &b)?,
                op => {
                    let o = match (number(&a), number(&b)) {
                        (Ok(x), Ok(y)) => x.cmp(&y),
                        _ => a.cmp(&b),
                    };
                    let yes = match op {
                        "<" => o.is_lt(),
                        "<=" => o.is_le(),
                        "!=" => o.is_ne(),
                        ">=" => o.is_ge(),
                        ">" => o.is_gt(),
                        _ => o.is_eq(),
                    };
                    u32::from(yes).to_string()
                }
            };
        }
        Ok(a)
    }

    fn primary(&mut self) -> R {
        self.depth += 1;
        if self.depth > 60 {
            return Err("not modelled here: an expression nested deeper than 60".to_owned());
        }
        let w = self.next()?;
        let v = match w.as_str() {
            "(" => {
                let v = self.level(0)?;
                if self.next()? != ")" {
                    return Err(format!("syntax error: expecting ')' after ‘{v}’"));
                }
                v
            }
            "+" => self.next()?,
            "length" if self.peek().is_some() => self.next()?.chars().count().to_string(),
            "match" if self.peek().is_some() => {
                let s = self.next()?;
                let p = self.next()?;
                matched(&s, &p)?
            }
            "index" if self.peek().is_some() => {
                let s = self.next()?;
                let set = self.next()?;
                s.chars().position(|c| set.contains(c)).map_or(0, |i| i + 1).to_string()
            }
            "substr" if self.peek().is_some() => {
                let s = self.next()?;
                let from = number(&self.next()?)?;
                let len = number(&self.next()?)?;
                if from < 1 || len < 1 {
                    String::new()
                } else {
                    s.chars().skip(from as usize - 1).take(len as usize).collect()
                }
            }
            _ => w,
        };
        self.depth -= 1;
        Ok(v)
    }
}

/// `text : pattern`: the first group, or the length of the match; the pattern is tied to the beginning.
fn matched(text: &str, pattern: &str) -> R {
    let re = regexp::compile(
        &format!("^{}", pattern.strip_prefix('^').unwrap_or(pattern)),
        Syntax::Basic,
        Default::default(),
    )?;
    let found = re.captures(text.as_bytes());
    if re.captures_len() > 1 {
        let group = found.and_then(|c| c.get(1).map(|m| String::from_utf8_lossy(m.as_bytes()).into_owned()));
        return Ok(group.unwrap_or_default());
    }
    let len = found.and_then(|c| c.get(0).map(|m| String::from_utf8_lossy(m.as_bytes()).chars().count()));
    Ok(len.unwrap_or(0).to_string())
}

pub(crate) async fn expr(cmd: Cmd) -> CommandResult {
    let mut w = Words { all: &cmd.args, at: 0, depth: 0 };
    let v = match w.level(0) {
        Ok(_) if w.at < w.all.len() => Err(format!("syntax error: unexpected argument ‘{}’", w.all[w.at])),
        r => r,
    };
    match v {
        Ok(v) => {
            cmd.io.stdout.line(&v).await?;
            Ok(i32::from(!truth(&v)))
        }
        Err(e) => cmd.fail(2, &e).await,
    }
}
