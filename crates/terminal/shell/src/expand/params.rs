//! Parameter expansion: `$name` and `${…}`.

use crate::ast::{Param, Part, Word};
use crate::exec::{Flow, Shell};
use crate::io::Io;
use crate::pattern::{self, Char};
use crate::state::{Elements, Var};

impl Shell {
    /// Expands a multi-valued parameter such as `$@`.
    pub(super) async fn elements(&self, p: &Param, io: &Io) -> Result<Vec<String>, Flow> {
        let all: Vec<String> = {
            let s = self.state();
            match (&p.index, s.vars.get(&p.name)) {
                (None, _) => s.args.clone(),
                (Some(_), Some(Var { array: Some(a), .. })) => {
                    if p.indirect {
                        a.keys()
                    } else {
                        a.values()
                    }
                }
                (Some(_), Some(v)) => vec![if p.indirect { "0".to_owned() } else { v.value.clone() }],
                (Some(_), None) => Vec::new(),
            }
        };
        if p.op.is_empty() {
            return Ok(all);
        }
        if p.op != ":" {
            let mut out = Vec::new();
            for value in all {
                out.push(self.changed(value, p, io).await?);
            }
            return Ok(out);
        }
        let word = self.string(&p.word, io).await?;
        let mut nums = word.split(':').map(|n| n.trim().parse::<i64>().unwrap_or(0));
        // `${@:1}` counts from the first argument; arrays from 0.
        let base = i64::from(p.index.is_none());
        let first = nums.next().unwrap_or(0);
        let start = if first < 0 { all.len() as i64 + first } else { first - base };
        let start = usize::try_from(start).unwrap_or(0);
        let count = nums.next().map_or(usize::MAX, |n| usize::try_from(n).unwrap_or(0));
        Ok(all.into_iter().skip(start).take(count).collect())
    }

    /// Looks up `${name[index]}`.
    async fn element(&self, name: &str, index: &Word, io: &Io) -> Result<Option<String>, Flow> {
        let named = matches!(self.state().vars.get(name), Some(Var { array: Some(Elements::Named(_)), .. }));
        let text = self.string(index, io).await?;
        if text == "@" || text == "*" {
            let s = self.state();
            let all = match s.vars.get(name) {
                Some(Var { array: Some(a), .. }) => a.values(),
                Some(v) => vec![v.value.clone()],
                None => return Ok(None),
            };
            let first = s.get("IFS").map_or(Some(' '), |i| i.chars().next());
            return Ok(Some(all.join(&first.map(String::from).unwrap_or_default())));
        }
        if named {
            let s = self.state();
            return Ok(match s.vars.get(name) {
                Some(Var { array: Some(Elements::Named(m)), .. }) => m.get(&text).cloned(),
                _ => None,
            });
        }
        let n = self.arith(index, io).await?;
        let s = self.state();
        if name == "FUNCNAME" {
            // The call stack, innermost first.
            return Ok(usize::try_from(n)
                .ok()
                .and_then(|n| s.functions_running.iter().rev().nth(n).cloned()));
        }
        Ok(match s.vars.get(name) {
            Some(Var { array: Some(Elements::Indexed(m)), .. }) => {
                let last = m.keys().next_back().map_or(0, |k| *k as i64 + 1);
                u64::try_from(if n < 0 { last + n } else { n }).ok().and_then(|k| m.get(&k).cloned())
            }
            Some(v) if n == 0 => Some(v.value.clone()),
            None if n == 0 => {
                drop(s);
                self.lookup(name)
            }
            _ => None,
        })
    }

    fn lookup(&self, name: &str) -> Option<String> {
        let s = self.state();
        match name {
            "?" => Some(s.status.to_string()),
            "#" => Some(s.args.len().to_string()),
            "*" | "@" => {
                let first = s.get("IFS").map_or(Some(' '), |i| i.chars().next());
                Some(s.args.join(&first.map(String::from).unwrap_or_default()))
            }
            "$" => Some(self.pid().to_string()),
            "!" => Some(s.last_background).filter(|p| *p > 0).map(|p| p.to_string()),
            "-" => Some(format!(
                "{}h{}{}B",
                if s.errexit { "e" } else { "" },
                if s.nounset { "u" } else { "" },
                if s.xtrace { "x" } else { "" }
            )),
            "UID" | "EUID" => Some("0".to_owned()),
            "PPID" => Some("1".to_owned()),
            "HOSTNAME" if s.get("HOSTNAME").is_none() => Some("etcdscope".to_owned()),
            "SHELL" if s.get("SHELL").is_none() => Some("/bin/bash".to_owned()),
            "BASH_VERSION" => Some("5.2.15(1)-release".to_owned()),
            "EPOCHSECONDS" => Some((self.shared.sim.unix_nanos() / 1_000_000_000).to_string()),
            "BASH_SOURCE" => Some(s.name.clone()),
            "OSTYPE" if s.get("OSTYPE").is_none() => Some("linux-gnu".to_owned()),
            "HOSTTYPE" if s.get("HOSTTYPE").is_none() => Some("x86_64".to_owned()),
            "FUNCNAME" => s.functions_running.last().cloned(),
            "0" => Some(s.name.clone()),
            "RANDOM" => Some((self.shared.sim.rng("shell/random").next_u32() & 0x7fff).to_string()),
            "SECONDS" => Some((self.shared.sim.now().0 / 1_000_000_000).to_string()),
            n if n.starts_with(|c: char| c.is_ascii_digit()) => {
                n.parse::<usize>().ok().and_then(|n| s.args.get(n - 1).cloned())
            }
            n => s.get(n).map(str::to_owned),
        }
    }

    pub(super) async fn param(&self, p: &Param, io: &Io) -> Result<String, Flow> {
        let all = p.index.as_ref().is_some_and(|i| matches!(i.literal().as_str(), "@" | "*"));
        let value = match &p.index {
            Some(i) => self.element(&p.name, i, io).await?,
            None if p.indirect => {
                let name = self.lookup(&p.name).unwrap_or_default();
                match name.split_once('[') {
                    Some((n, i)) => {
                        let index = Word(vec![Part::Text(i.trim_end_matches(']').to_owned())]);
                        self.element(n, &index, io).await?
                    }
                    None => self.lookup(&name),
                }
            }
            None => self.lookup(&p.name),
        };
        if p.length {
            let n = if all {
                match self.state().vars.get(&p.name) {
                    Some(Var { array: Some(a), .. }) => a.keys().len(),
                    Some(_) => 1,
                    None => 0,
                }
            } else if p.name == "@" || p.name == "*" {
                self.state().args.len()
            } else {
                value.unwrap_or_default().chars().count()
            };
            return Ok(n.to_string());
        }
        let colon = p.op.starts_with(':') && p.op.len() == 2;
        let absent = value.is_none() || (colon && value.as_deref() == Some(""));
        match p.op.trim_start_matches(':') {
            "" if p.op.is_empty() => match value {
                None if self.state().nounset && !all && p.name != "@" && p.name != "*" => {
                    let dollar = if p.name.starts_with(|c: char| c.is_ascii_digit()) { "$" } else { "" };
                    self.report_error(io, &format!("{dollar}{}: unbound variable", p.name)).await;
                    Err(Flow::Exit(1))
                }
                v => Ok(v.unwrap_or_default()),
            },
            "" if p.index.is_none() && ["*", "@"].contains(&p.name.as_str()) => {
                Ok(self.elements(p, io).await?.join(" "))
            }
            "" => {
                // ${name:offset:length}
                let word = self.string(&p.word, io).await?;
                let mut bounds = Vec::new();
                for part in word.split(':') {
                    bounds.push(match part.trim().parse::<i64>() {
                        Ok(n) => n,
                        Err(_) => self.arith(&Word(vec![Part::Text(part.to_owned())]), io).await?,
                    });
                }
                let mut nums = bounds.into_iter();
                let chars: Vec<char> = value.unwrap_or_default().chars().collect();
                let len = chars.len() as i64;
                let clamp = |n: i64| (if n < 0 { (len + n).max(0) } else { n.min(len) }) as usize;
                let start = clamp(nums.next().unwrap_or(0));
                let end = nums.next().map_or(chars.len(), |n| {
                    if n < 0 { clamp(n) } else { (start + n as usize).min(chars.len()) }
                });
                Ok(chars[start..end.max(start)].iter().collect())
            }
            "-" => {
                if absent {
                    self.string(&p.word, io).await
                } else {
                    Ok(value.unwrap_or_default())
                }
            }
            "+" => {
                if absent {
                    Ok(String::new())
                } else {
                    self.string(&p.word, io).await
                }
            }
            "=" => {
                if absent {
                    let v = self.string(&p.word, io).await?;
                    self.state().set(&p.name, v.clone());
                    return Ok(v);
                }
                Ok(value.unwrap_or_default())
            }
            "?" => {
                if absent {
                    let word = self.string(&p.word, io).await?;
                    let why = if word.is_empty() { "parameter null or not set".to_owned() } else { word };
                    self.report_error(io, &format!("{}: {why}", p.name)).await;
                    return Err(Flow::Exit(1));
                }
                Ok(value.unwrap_or_default())
            }
            _ => self.changed(value.unwrap_or_default(), p, io).await,
        }
    }

    /// Applies the operator `#`, `%`, `/`, `^`, `,` or `@…`.
    async fn changed(&self, value: String, p: &Param, io: &Io) -> Result<String, Flow> {
        let text: Vec<char> = value.chars().collect();
        let pat = self.chars(&p.word, io).await?;
        let s = |c: &[char]| c.iter().collect::<String>();
        Ok(match p.op.as_str() {
            "@Q" | "@K" | "@k" => format!("'{}'", value.replace('\'', "'\\''")),
            "@A" => format!("{}='{}'", p.name, value.replace('\'', "'\\''")),
            "@U" => value.to_uppercase(),
            "@L" => value.to_lowercase(),
            "@u" => {
                let mut c = value.chars();
                c.next().map_or_else(String::new, |f| f.to_uppercase().chain(c).collect())
            }
            "@E" | "@P" => crate::printf::escapes(&value),
            "@a" => match self.state().vars.get(&p.name) {
                Some(Var { array: Some(Elements::Named(_)), .. }) => "A".to_owned(),
                Some(Var { array: Some(_), .. }) => "a".to_owned(),
                Some(v) => [("i", v.integer), ("r", v.readonly), ("x", v.exported)]
                    .iter()
                    .filter(|f| f.1)
                    .map(|f| f.0)
                    .collect(),
                None => String::new(),
            },
            op @ ("#" | "##") => s(&text[pattern::prefix(&pat, &text, op == "##").unwrap_or(0)..]),
            op @ ("^" | "^^" | "," | ",,") => {
                let up = op.starts_with('^');
                let case = |c: char| -> String {
                    if up { c.to_uppercase().collect() } else { c.to_lowercase().collect() }
                };
                let hit = |c: char| pat.is_empty() || pattern::matches(&pat, &[c]);
                let each = text.iter().enumerate().map(|(i, c)| {
                    if (i == 0 || op.len() == 2) && hit(*c) { case(*c) } else { c.to_string() }
                });
                each.collect()
            }
            op @ ("/#" | "/%") => {
                let with = self.string(&p.with, io).await?;
                if op == "/#" {
                    match pattern::prefix(&pat, &text, true) {
                        Some(n) => with + &s(&text[n..]),
                        None => s(&text),
                    }
                } else {
                    match pattern::suffix(&pat, &text, true) {
                        Some(n) => s(&text[..n]) + &with,
                        None => s(&text),
                    }
                }
            }
            op @ ("%" | "%%") => s(&text[..pattern::suffix(&pat, &text, op == "%%").unwrap_or(text.len())]),
            op => replace(&text, &pat, &self.string(&p.with, io).await?, op == "//"),
        })
    }
}

fn replace(text: &[char], pat: &[Char], with: &str, all: bool) -> String {
    let mut out = String::new();
    let mut i = 0;
    let mut again = true;
    while i < text.len() {
        let hit = if again { pattern::prefix(pat, &text[i..], true).filter(|n| *n > 0) } else { None };
        match hit {
            Some(n) => {
                out.push_str(with);
                i += n;
                again = all;
            }
            None => {
                out.push(text[i]);
                i += 1;
            }
        }
    }
    out
}
