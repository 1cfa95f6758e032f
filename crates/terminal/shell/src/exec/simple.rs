//! Executes simple commands, with prefix assignments and `set -x` tracing.

use super::{Flow, Shell};
use crate::ast::{Assign, AssignValue, Word};
use crate::io::Io;
use crate::state::Var;

/// Builtins whose arguments are assignments.
const DECLARE: [&str; 5] = ["declare", "typeset", "local", "readonly", "export"];

impl Shell {
    pub(super) async fn simple(&self, assigns: &[Assign], words: &[Word], io: &Io) -> Result<i32, Flow> {
        self.state().substituted = None;
        let mut argv = self.arguments(words, io).await?;
        let declares = argv.first().is_some_and(|a| DECLARE.contains(&a.as_str()));
        if argv.is_empty() || declares {
            if self.state().xtrace && !argv.is_empty() {
                self.trace(&[], &argv, io).await;
            }
            let mut declared = None;
            if declares {
                let name = argv.remove(0);
                declared = Some(self.invoke(&name, argv, io).await?);
            }
            for a in assigns {
                self.assign_one(a, io).await?;
            }
            return Ok(declared.or(self.state().substituted).unwrap_or(0));
        }
        let mut values = Vec::new();
        for a in assigns {
            if let AssignValue::Word(w) = &a.value {
                let mut v = self.value(w, io).await?;
                if a.append {
                    v.insert_str(0, self.state().get(&a.name).unwrap_or(""));
                }
                values.push((a.name.clone(), v));
            }
        }
        if self.state().xtrace {
            self.trace(&values, &argv, io).await;
        }
        let name = argv.remove(0);
        // Assignments before a command hold for that command only.
        let mut hidden: Vec<(String, Option<Var>)> = Vec::new();
        for (k, v) in &values {
            let mut s = self.state();
            hidden.push((k.clone(), s.vars.get(k).cloned()));
            s.export(k, v);
        }
        let r = if name == "exec" {
            // The program replaces the shell.
            match self
                .invoke(
                    &argv.first().cloned().unwrap_or_default(),
                    argv.get(1..).unwrap_or_default().to_vec(),
                    io,
                )
                .await
            {
                Ok(s) => Err(Flow::Exit(s)),
                r => r,
            }
        } else {
            self.invoke(&name, argv, io).await
        };
        for (k, old) in hidden {
            match old {
                Some(v) => self.state().vars.insert(k, v),
                None => self.state().vars.remove(&k),
            };
        }
        r
    }

    pub(super) async fn trace(&self, values: &[(String, String)], argv: &[String], io: &Io) {
        let set = values.iter().map(|(k, v)| format!("{k}={}", quoted(v)));
        self.show(&set.chain(argv.iter().map(|a| quoted(a))).collect::<Vec<_>>().join(" "), io).await;
    }

    /// Prints a `set -x` trace line.
    pub(crate) async fn show(&self, text: &str, io: &Io) {
        if !self.state().xtrace {
            return;
        }
        let marks = "+".repeat(1 + self.state().substitution_depth);
        let _ = io.stderr.write(format!("{marks} {text}\n")).await; // the reader may have closed
    }

    /// `((…))`, and the parts of `for ((…))`.
    pub(crate) async fn arith_command(&self, word: &Word, io: &Io) -> Result<i64, Flow> {
        if !self.state().xtrace || word.0.is_empty() {
            return self.arith_of("((: ", word, io).await;
        }
        let text = self.string(word, io).await?;
        self.show(&format!("(( {text} ))"), io).await;
        self.arith_of("((: ", &Word::quoted(&text), io).await
    }
}

/// Quotes a word unless the shell would read it as it is, as `set -x` does.
pub fn quoted(word: &str) -> String {
    let plain = |c: char| c.is_alphanumeric() || "_-+=:,./@%^~#".contains(c);
    if !word.is_empty() && !word.starts_with(['~', '#']) && word.chars().all(plain) {
        word.to_owned()
    } else {
        format!("'{}'", word.replace('\'', "'\\''"))
    }
}
