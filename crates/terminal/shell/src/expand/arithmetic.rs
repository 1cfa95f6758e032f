//! Arithmetic expressions over the shell's variables.

use crate::arith;
use crate::ast::Word;
use crate::exec::{Flow, Shell};
use crate::io::Io;
use crate::state::{Elements, Var};
use collect::CollectTree;
use std::collections::{BTreeMap, BTreeSet};

impl Shell {
    pub(crate) async fn arith(&self, word: &Word, io: &Io) -> Result<i64, Flow> {
        self.arith_of("", word, io).await
    }

    /// Evaluates an expression, prefixing errors with a command name such as `let: `.
    pub(crate) async fn arith_of(&self, command: &str, word: &Word, io: &Io) -> Result<i64, Flow> {
        let text = self.string(word, io).await?;
        let mut vars: BTreeMap<String, i64> = BTreeMap::new();
        for (k, v) in &self.state().vars {
            match &v.array {
                None => drop(vars.insert(k.clone(), integer(&v.value))),
                Some(a) => {
                    for (i, e) in a.keys().into_iter().zip(a.values()) {
                        vars.insert(format!("{k}[{i}]"), integer(&e));
                    }
                }
            }
        }
        let named = |(k, v): (&String, &Var)| matches!(v.array, Some(Elements::Named(_))).then(|| k.clone());
        let named: BTreeSet<String> = self.state().vars.iter().filter_map(named).collect_tree();
        self.eval_variables(&text, &mut vars, &named, 0);
        let before = vars.clone();
        match arith::eval(&text, &mut vars, &named) {
            Ok(v) => {
                for (k, v) in vars {
                    if before.get(&k) == Some(&v) {
                        continue;
                    }
                    match k.split_once('[') {
                        None => self.state().set(&k, v.to_string()),
                        Some((name, index)) => {
                            self.set_element(name, index.trim_end_matches(']'), v.to_string(), false);
                        }
                    }
                }
                Ok(v)
            }
            Err(e) => {
                self.report_error(io, &format!("{command}{e}")).await;
                Err(Flow::Fail(1))
            }
        }
    }

    /// Evaluates variables whose values are expressions: `a=b+1; $((a*2))`. Invalid ones are 0.
    fn eval_variables(
        &self,
        text: &str,
        vars: &mut BTreeMap<String, i64>,
        named: &BTreeSet<String>,
        depth: u32,
    ) {
        let word = |c: char| c.is_ascii_alphanumeric() || c == '_';
        for name in
            text.split(|c| !word(c)).filter(|n| n.starts_with(|c: char| c == '_' || c.is_ascii_alphabetic()))
        {
            let value = match self.state().vars.get(name) {
                Some(Var { array: None, value, .. }) => value.trim().to_owned(),
                _ => continue,
            };
            let plain = value.parse::<i64>().is_ok() && (value.len() == 1 || !value.starts_with('0'));
            if plain || value.is_empty() || value.len() > 200 || depth > 8 {
                continue;
            }
            self.eval_variables(&value, vars, named, depth + 1);
            if let Ok(v) = arith::eval(&value, &mut vars.clone(), named) {
                vars.insert(name.to_owned(), v);
            }
        }
    }
}

fn integer(text: &str) -> i64 {
    let t = text.trim();
    let hex = t.strip_prefix("0x").map(|h| i64::from_str_radix(h, 16));
    hex.unwrap_or_else(|| t.parse()).unwrap_or(0)
}
