//! Executes a script on the pattern and hold spaces.

use super::lines::Lines;
use super::script::{Action, Address, Part, Script, Step, Substitute};
use regex::bytes::{Captures, Regex};
use shell::{Cmd, Exit, Output};

fn expand(parts: &[Part], found: &Captures<'_>, out: &mut Vec<u8>) {
    let (mut mode, mut once) = (b'E', 0u8);
    for part in parts {
        let text: &[u8] = match part {
            Part::Text(t) => t,
            Part::Group(n) => found.get(*n).map(|m| m.as_bytes()).unwrap_or_default(),
            Part::Case(k @ (b'u' | b'l')) => {
                once = *k;
                continue;
            }
            Part::Case(k) => {
                mode = *k;
                continue;
            }
        };
        if mode == b'E' && once == 0 {
            out.extend_from_slice(text);
            continue;
        }
        for c in String::from_utf8_lossy(text).chars() {
            let kind = if once != 0 { core::mem::take(&mut once).to_ascii_uppercase() } else { mode };
            match kind {
                b'U' => out.extend(c.to_uppercase().collect::<String>().bytes()),
                b'L' => out.extend(c.to_lowercase().collect::<String>().bytes()),
                _ => out.extend_from_slice(c.encode_utf8(&mut [0; 4]).as_bytes()),
            }
        }
    }
}

pub(super) struct Run<'a> {
    pub(super) cmd: &'a Cmd,
    pub(super) out: Output,
    pub(super) quiet: bool,
    pub(super) hold: Vec<u8>,
    pub(super) space: Vec<u8>,
    pub(super) ended: bool,
    pub(super) after: Vec<Vec<u8>>,
    pub(super) last_regex: Option<Regex>,
    pub(super) substituted: bool,
    pub(super) end: u8,
}

pub(super) enum End {
    Cycle,
    Restart,
    Quit(i32),
}

impl Run<'_> {
    async fn print(&self, text: &[u8], ended: bool) -> Result<(), Exit> {
        let mut line = text.to_vec();
        if ended && self.ended {
            line.push(self.end);
        }
        self.out.write(line).await
    }

    async fn finish_cycle(&mut self, print: bool) -> Result<(), Exit> {
        if print && !self.quiet {
            self.print(&self.space, true).await?;
            if !self.ended && !self.after.is_empty() {
                self.out.write(vec![self.end]).await?;
            }
        }
        for text in core::mem::take(&mut self.after) {
            self.out.write(text).await?;
        }
        Ok(())
    }

    fn regex<'r>(&'r mut self, regex: &'r Option<Regex>) -> Option<Regex> {
        match regex {
            Some(regex) => {
                self.last_regex = Some(regex.clone());
                Some(regex.clone())
            }
            None => self.last_regex.clone(),
        }
    }

    async fn hits(&mut self, address: &Address, lines: &mut Lines) -> bool {
        match address {
            Address::Line(n) => lines.number == *n,
            Address::Step(first, 0) => lines.number == *first,
            Address::Step(first, step) => {
                lines.number >= *first && (lines.number - first).is_multiple_of(*step)
            }
            Address::Last => lines.is_last().await,
            Address::Match(regex) => self.regex(regex).is_some_and(|r| r.is_match(&self.space)),
            Address::Plus(_) | Address::Multiple(_) => false,
        }
    }

    async fn selected(&mut self, step: &mut Step, lines: &mut Lines) -> bool {
        let Some(from) = &step.from else { return true };
        let Some(to) = &step.to else { return self.hits(from, lines).await };
        let n = lines.number;
        if step.active {
            let over = match (to, step.until) {
                (_, Some(until)) => n >= until,
                (Address::Line(last), _) => n >= *last,
                (to, None) => self.hits(to, lines).await,
            };
            // a range whose last line is already past is over before this line
            if let (Address::Line(last), None) = (to, step.until)
                && n > *last
            {
                step.active = false;
                return self.starts(step, lines).await;
            }
            step.active = !over;
            return true;
        }
        self.starts(step, lines).await
    }

    async fn starts(&mut self, step: &mut Step, lines: &mut Lines) -> bool {
        let n = lines.number;
        let Some(from) = &step.from else { return true };
        if matches!(from, Address::Line(0)) && n == 1 && !step.active && step.until.is_none() {
            // `0,/re/` may end on the first line
            step.until = None;
            let over = match &step.to {
                Some(to) => self.hits(to, lines).await,
                None => true,
            };
            step.active = !over;
            return true;
        }
        if !self.hits(from, lines).await {
            return false;
        }
        step.until = match &step.to {
            Some(Address::Plus(more)) => Some(n + more),
            Some(Address::Multiple(0)) => Some(n),
            Some(Address::Multiple(of)) => Some(n.div_ceil(*of) * of),
            _ => None,
        };
        step.active = match (&step.to, step.until) {
            (_, Some(until)) => until > n,
            (Some(Address::Line(last)), _) => *last > n,
            (Some(Address::Last), _) => !lines.is_last().await,
            _ => true,
        };
        true
    }

    pub(super) async fn cycle(&mut self, script: &mut Script, lines: &mut Lines) -> Result<End, Exit> {
        let mut at = 0;
        let mut jumps = 0u32;
        while at < script.steps.len() {
            let hit = {
                let step = &mut script.steps[at];
                self.selected(step, lines).await != step.negated
            };
            if !hit {
                at = match script.steps[at].action {
                    Action::Block(end) => end + 1,
                    _ => at + 1,
                };
                continue;
            }
            let step = &script.steps[at];
            at += 1;
            match &step.action {
                Action::Substitute(s) => self.substitute(s).await?,
                Action::Delete => {
                    self.finish_cycle(false).await?;
                    return Ok(End::Cycle);
                }
                Action::DeleteFirst => match self.space.iter().position(|b| *b == b'\n') {
                    Some(p) => {
                        self.space.drain(..=p);
                        self.finish_cycle(false).await?;
                        return Ok(End::Restart);
                    }
                    None => {
                        self.finish_cycle(false).await?;
                        return Ok(End::Cycle);
                    }
                },
                Action::Print => self.print(&self.space, true).await?,
                Action::PrintFirst => {
                    let end = self.space.iter().position(|b| *b == b'\n').unwrap_or(self.space.len());
                    self.print(&self.space[..end], true).await?;
                }
                Action::Quit(code, print) => {
                    self.finish_cycle(*print).await?;
                    return Ok(End::Quit(*code));
                }
                Action::Append(text) => self.after.push(text.clone()),
                Action::Insert(text) => self.out.write(text.clone()).await?,
                Action::Change(text) => {
                    let in_range = step.to.is_some() && step.active && !step.negated;
                    if !in_range {
                        self.out.write(text.clone()).await?;
                    }
                    self.finish_cycle(false).await?;
                    return Ok(End::Cycle);
                }
                Action::Translate(pairs) => {
                    let text = String::from_utf8_lossy(&self.space).into_owned();
                    let map = |c: char| pairs.iter().find(|(f, _)| *f == c).map_or(c, |(_, t)| *t);
                    self.space = text.chars().map(map).collect::<String>().into_bytes();
                }
                Action::Next => {
                    if lines.is_last().await {
                        self.finish_cycle(true).await?;
                        return Ok(End::Quit(0));
                    }
                    self.finish_cycle(true).await?;
                    if let Some((line, ended)) = lines.next().await {
                        (self.space, self.ended) = (line, ended);
                    }
                }
                Action::NextAppend => match lines.next().await {
                    Some((line, ended)) => {
                        self.space.push(b'\n');
                        self.space.extend(line);
                        self.ended = ended;
                    }
                    None => {
                        self.finish_cycle(true).await?;
                        return Ok(End::Quit(0));
                    }
                },
                Action::Hold => self.hold = self.space.clone(),
                Action::HoldAppend => {
                    self.hold.push(b'\n');
                    self.hold.extend_from_slice(&self.space);
                }
                Action::Get => self.space = self.hold.clone(),
                Action::GetAppend => {
                    self.space.push(b'\n');
                    self.space.extend_from_slice(&self.hold);
                }
                Action::Exchange => core::mem::swap(&mut self.space, &mut self.hold),
                Action::Zap => self.space.clear(),
                Action::Number => self.out.write(format!("{}\n", lines.number)).await?,
                Action::List => self.out.write(listed(&self.space)).await?,
                Action::Branch(label) => at = target(script, label),
                Action::BranchIf(label) => {
                    if core::mem::take(&mut self.substituted) {
                        at = target(script, label);
                    }
                }
                Action::BranchIfNot(label) => {
                    if !core::mem::take(&mut self.substituted) {
                        at = target(script, label);
                    }
                }
                Action::Read(file) => {
                    if let Ok(data) = self.cmd.read_file(file).await {
                        self.after.push(data.to_vec());
                    }
                }
                Action::Write(file) => self.write_file(file, &self.space).await?,
                Action::Block(_) | Action::EndBlock | Action::Label => {}
            }
            jumps += 1;
            if jumps.is_multiple_of(1000) {
                self.cmd.sim().sleep(sim::Duration::from_micros(1)).await;
            }
        }
        self.finish_cycle(true).await?;
        Ok(End::Cycle)
    }

    async fn write_file(&self, file: &str, text: &[u8]) -> Result<(), Exit> {
        let line = [text, b"\n"].concat();
        match file {
            "/dev/stdout" => self.out.write(line).await,
            "/dev/stderr" => self.cmd.err(line).await,
            file => {
                self.cmd.fs().append(&self.cmd.path(file), &line);
                Ok(())
            }
        }
    }

    async fn substitute(&mut self, s: &Substitute) -> Result<(), Exit> {
        let Some(regex) = self.regex(&s.regex) else { return Ok(()) };
        let mut out = Vec::new();
        let (mut last, mut count, mut done) = (0, 0usize, false);
        let space = core::mem::take(&mut self.space);
        for found in regex.captures_iter(&space) {
            let Some(whole) = found.get(0) else { continue };
            count += 1;
            if count < s.number.max(1) {
                continue;
            }
            out.extend_from_slice(&space[last..whole.start()]);
            expand(&s.with, &found, &mut out);
            last = whole.end();
            done = true;
            if !s.global {
                break;
            }
        }
        out.extend_from_slice(&space[last..]);
        self.space = out;
        self.substituted |= done;
        if done && s.print {
            self.print(&self.space, true).await?;
        }
        if let Some(file) = s.file.as_deref().filter(|_| done) {
            self.write_file(file, &self.space).await?;
        }
        Ok(())
    }
}

fn target(script: &Script, label: &str) -> usize {
    if label.is_empty() {
        return script.steps.len();
    }
    script.labels.iter().find(|(l, _)| l == label).map_or(script.steps.len(), |(_, at)| *at)
}

/// Formats a line for `l`: escapes non-printing bytes and wraps at 70 columns.
fn listed(line: &[u8]) -> String {
    let mut out = String::new();
    let mut width = 0;
    for b in line {
        let piece = match b {
            b'\\' => "\\\\".to_owned(),
            7 => "\\a".into(),
            8 => "\\b".into(),
            9 => "\\t".into(),
            10 => "\\n".into(),
            11 => "\\v".into(),
            12 => "\\f".into(),
            13 => "\\r".into(),
            32..=126 => char::from(*b).to_string(),
            b => format!("\\{b:03o}"),
        };
        if width + piece.len() > 69 {
            out.push_str("\\\n");
            width = 0;
        }
        width += piece.len();
        out.push_str(&piece);
    }
    out + "$\n"
}
