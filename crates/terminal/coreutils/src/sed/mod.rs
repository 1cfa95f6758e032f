//! `sed`.

mod lines;
mod parse;
mod run;
mod script;

use crate::getopt::{Opt, OptError, opts};
use crate::{open, report_error};
use lines::Lines;
use parse::Reader;
use run::{End, Run};
use script::{Action, Script};
use shell::regexp::Syntax;
use shell::{Cmd, CommandResult, Input, Output};

const OPTIONS: &[Opt] = &[
    Opt::flag('n', "quiet"),
    Opt::flag('n', "silent"),
    Opt::value('e', "expression"),
    Opt::value('f', "file"),
    Opt::flag('E', "regexp-extended"),
    Opt::flag('r', ""),
    Opt::optional('i', "in-place"),
    Opt::flag('s', "separate"),
    Opt::flag('u', "unbuffered"),
    Opt::flag('z', "null-data"),
];

/// Inputs read as one, and the file they are written back to.
type Group = (Vec<(String, Input)>, Option<String>);

pub(crate) async fn sed(mut cmd: Cmd) -> CommandResult {
    let mut o = opts!(cmd, OPTIONS, 1);
    if o.has('u') {
        cmd.io.stdout = cmd.io.stdout.unbuffered();
    }
    let mut sources: Vec<String> = Vec::new();
    for (letter, _, value) in &o.given {
        match letter {
            'e' => sources.push(value.clone()),
            'f' => match cmd.read_file(value).await {
                Ok(data) => sources.push(String::from_utf8_lossy(&data).into_owned()),
                Err(error) => {
                    let (file, why) = error.split_once(": ").unwrap_or((value, &error));
                    return cmd.fail(1, &format!("couldn't open file {file}: {why}")).await;
                }
            },
            _ => {}
        }
    }
    if sources.is_empty() {
        if o.operands.is_empty() {
            cmd.err("Usage: sed [OPTION]... {script-only-if-no-other-script} [input-file]...\n").await?;
            return OptError("no script".into()).report(&cmd, 1).await;
        }
        sources.push(o.operands.remove(0));
    }
    let syntax = if o.has('E') || o.has('r') { Syntax::Extended } else { Syntax::Basic };
    let parse = || -> Result<Script, String> {
        let mut script = Script { steps: Vec::new(), labels: Vec::new() };
        let mut open = Vec::new();
        let mut first = true;
        let mut source = String::new();
        // `-e 'a\' -e text` is one command: expressions are joined by newlines
        for text in &sources {
            if !first {
                source.push('\n');
            }
            source.push_str(text);
            first = false;
        }
        let chars: Vec<char> = source.chars().collect();
        let mut reader = Reader { chars: &chars, at: 0, syntax, expression: 1 };
        reader.parse(&mut script, &mut open)?;
        if !open.is_empty() {
            return Err("-e expression #1, char 0: unmatched `{'".into());
        }
        for step in &script.steps {
            if let Action::Branch(l) | Action::BranchIf(l) | Action::BranchIfNot(l) = &step.action
                && !l.is_empty()
                && !script.labels.iter().any(|(known, _)| known == l)
            {
                return Err(format!("can't find label for jump to `{l}'"));
            }
        }
        Ok(script)
    };
    let script = match parse() {
        Ok(script) => script,
        Err(message) => return cmd.fail(1, &message).await,
    };
    for step in &script.steps {
        let file = match &step.action {
            Action::Write(f) => Some(f),
            Action::Substitute(s) => s.file.as_ref(),
            _ => None,
        };
        if let Some(f) = file.filter(|f| !f.starts_with("/dev/"))
            && let Err(e) = cmd.fs().write(&cmd.path(f), b"")
        {
            return cmd.fail(4, &format!("couldn't open file {f}: {e}")).await;
        }
    }
    let end = if o.has('z') { 0 } else { b'\n' };
    let mut status = 0;
    let mut script = script;
    let files = o.files();
    let mut groups: Vec<Group> = Vec::new();
    let mut all = Vec::new();
    for file in files {
        if file != "-" && cmd.fs().is_dir(&cmd.path(&file)) {
            let text = if o.has('i') {
                format!("couldn't edit {file}: not a regular file")
            } else {
                format!("read error on {file}: Is a directory")
            };
            report_error(&cmd, &text).await?;
            status = if o.has('i') { 4 } else { 2 };
            continue;
        }
        match open(&cmd, &file) {
            Ok(input) if o.has('i') => {
                let path = cmd.path(&file);
                groups.push((vec![(file, input)], Some(path)));
            }
            Ok(input) if o.has('s') => groups.push((vec![(file, input)], None)),
            Ok(input) => all.push((file, input)),
            Err(error) => {
                report_error(&cmd, &format!("can't read {file}: {error}")).await?;
                status = 2;
            }
        }
    }
    if !all.is_empty() {
        groups.push((all, None));
    }
    let mut hold = Vec::new();
    for (inputs, edited) in groups {
        let buffer = std::rc::Rc::new(core::cell::RefCell::new(Vec::new()));
        let out = match &edited {
            Some(_) => {
                let buffer = buffer.clone();
                Output::sink(move |bytes| buffer.borrow_mut().extend_from_slice(bytes))
            }
            None => cmd.io.stdout.clone(),
        };
        let mut lines =
            Lines { inputs: inputs.into_iter().map(|i| i.1).collect(), ahead: None, end, number: 0 };
        let mut run = Run {
            cmd: &cmd,
            out,
            quiet: o.has('n'),
            hold: core::mem::take(&mut hold),
            space: Vec::new(),
            ended: true,
            after: Vec::new(),
            last_regex: None,
            substituted: false,
            end,
        };
        let mut quit = None;
        let mut keep = false;
        loop {
            if !keep {
                match lines.next().await {
                    Some((line, ended)) => (run.space, run.ended) = (line, ended),
                    None => break,
                }
                run.substituted = false;
            }
            match run.cycle(&mut script, &mut lines).await? {
                End::Cycle => keep = false,
                End::Restart => keep = true,
                End::Quit(code) => {
                    quit = Some(code);
                    break;
                }
            }
        }
        hold = run.hold;
        if let Some(path) = edited {
            if quit.is_some() {
                while let Some((mut line, ended)) = lines.next().await {
                    if ended {
                        line.push(end);
                    }
                    buffer.borrow_mut().extend(line);
                }
            }
            let suffix = o.get('i').unwrap_or("");
            if !suffix.is_empty() {
                let old = cmd.fs().read(&path).unwrap_or_default();
                let backup = if suffix.contains('*') {
                    let name = path.rsplit('/').next().unwrap_or("");
                    shell::Fs::resolve(&path, &format!("../{}", suffix.replace('*', name)))
                } else {
                    format!("{path}{suffix}")
                };
                let _ = cmd.fs().write(&backup, &old); // its directory exists
            }
            if let Err(error) = cmd.fs().write(&path, &buffer.take()) {
                return cmd.fail(4, &format!("couldn't open file {path}: {error}")).await;
            }
        }
        if let Some(code) = quit {
            return Ok(code);
        }
    }
    Ok(status)
}
