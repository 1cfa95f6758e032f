//! Parses recorded scripts. `tests/golden/README.md` describes the format.

use std::collections::BTreeMap;

/// A command line and its recorded output.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Step {
    /// Line number in the file, from 1.
    pub line: usize,
    /// Its lines, joined by newlines.
    pub command: String,
    /// Standard output and standard error, merged.
    pub output: String,
    /// The exit status.
    pub status: i32,
}

/// A recorded shell session.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Script {
    /// The leading `#! key: value` lines, which configure the cluster.
    pub directives: BTreeMap<String, String>,
    /// Its commands, in order.
    pub steps: Vec<Step>,
}

const DIRECTIVES: [(&str, &str); 9] = [
    ("world", ""),
    ("members", "1"),
    ("nodes", "0"),
    ("controllers", "off"),
    ("leader-elect", "off"),
    ("apiserver-flags", ""),
    ("etcd-flags", ""),
    ("encryption-config", ""),
    ("certificates", "off"),
];

impl Script {
    /// A directive's value or its default.
    pub fn get(&self, key: &str) -> &str {
        let default = || DIRECTIVES.iter().find(|(k, _)| *k == key).map_or("", |(_, v)| v);
        self.directives.get(key).map_or_else(default, String::as_str)
    }
}

/// Parses a script. The error names the invalid line.
pub fn parse(text: &str) -> Result<Script, String> {
    let mut script = Script::default();
    let lines: Vec<&str> = text.strip_suffix('\n').unwrap_or(text).split('\n').collect();
    let mut at = 0;
    let mut last = String::new();
    while let Some(rest) = lines.get(at).and_then(|l| l.strip_prefix("#!")) {
        if let Some(more) = rest.strip_prefix('>').filter(|_| !last.is_empty()) {
            let value = script.directives.entry(last.clone()).or_default();
            value.push_str(more.strip_prefix(' ').unwrap_or(more));
            value.push('\n');
        } else {
            let (key, value) = rest.split_once(':').unwrap_or((rest, ""));
            last = key.trim().to_owned();
            if !rest.contains(':') || !DIRECTIVES.iter().any(|(k, _)| *k == last) {
                return Err(format!("line {}: not a directive: {}", at + 1, lines[at]));
            }
            script.directives.insert(last.clone(), value.trim().to_owned());
        }
        at += 1;
    }
    if !["etcd", "kube"].contains(&script.get("world")) {
        return Err(format!("world is {:?}, not etcd or kube", script.get("world")));
    }
    let mut open: Option<(Step, Vec<&str>)> = None;
    let close = |open: &mut Option<(Step, Vec<&str>)>, before_narration: bool, steps: &mut Vec<Step>| {
        if let Some((mut step, mut out)) = open.take() {
            if before_narration && out.last() == Some(&"") {
                out.pop();
            }
            step.output = join(&out);
            steps.push(step);
        }
    };
    let mut status_given = false;
    while at < lines.len() {
        let line = lines[at];
        if line.starts_with("# ") {
            close(&mut open, true, &mut script.steps);
            status_given = false;
        } else if let Some(first) = line.strip_prefix("$ ") {
            close(&mut open, false, &mut script.steps);
            status_given = false;
            let mut step = Step { line: at + 1, command: first.to_owned(), ..Step::default() };
            while let Some(more) = lines.get(at + 1).filter(|l| l.starts_with("> ") || **l == ">") {
                at += 1;
                step.command.push('\n');
                step.command.push_str(more.strip_prefix("> ").unwrap_or(""));
            }
            open = Some((step, Vec::new()));
        } else if let Some(n) = line.strip_prefix("? ") {
            let wrong = || format!("line {}: a status belongs under a command's output: {line}", at + 1);
            let (step, _) = open.as_mut().ok_or_else(wrong)?;
            step.status = n.parse().map_err(|_| wrong())?;
            close(&mut open, false, &mut script.steps);
            status_given = true;
        } else if let Some((_, out)) = open.as_mut() {
            out.push(line);
        } else if !line.is_empty() {
            let after = if status_given { "after its status" } else { "without a command" };
            return Err(format!("line {}: output {after}: {line}", at + 1));
        }
        at += 1;
    }
    close(&mut open, false, &mut script.steps);
    Ok(script)
}

/// A last line `\c` means that the output did not end with a newline.
fn join(lines: &[&str]) -> String {
    let mut out = String::new();
    for (i, line) in lines.iter().enumerate() {
        if *line == "\\c" && i == lines.len() - 1 {
            out.pop();
            return out;
        }
        out.push_str(line.strip_prefix('\\').unwrap_or(line));
        out.push('\n');
    }
    out
}
