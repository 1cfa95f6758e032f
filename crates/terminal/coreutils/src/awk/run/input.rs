//! Reads records from the ARGV files and for `getline`.

use super::{ARGC, ARGV, Cell, FILENAME, FNR, Machine, NR, R, RS, Stop};
use crate::awk::bytecode::{Source, Target};
use crate::awk::value::Value;
use shell::{Input, Io, pipe};

impl<'a> Machine<'a> {
    /// Opens the next file in ARGV, applying any assignments before it.
    async fn open_next(&mut self) -> R<bool> {
        loop {
            let argc = self.global(ARGC).number() as usize;
            if self.argument >= argc {
                if self.any_file {
                    return Ok(false);
                }
                self.any_file = true;
                self.main = Some(self.cmd.io.stdin.clone());
                return Ok(true);
            }
            let key = self.argument.to_string().into_bytes();
            self.argument += 1;
            let name = match &self.globals[ARGV] {
                Cell::Array(a) => a.borrow().get(&key).map(|v| v.bytes(b"")),
                _ => None,
            };
            let Some(name) = name.filter(|n| !n.is_empty()) else { continue };
            let name = String::from_utf8_lossy(&name).into_owned();
            let assigns = name.split_once('=').filter(|(k, _)| {
                k.starts_with(|c: char| c.is_ascii_alphabetic() || c == '_')
                    && k.chars().all(|c| c.is_ascii_alphanumeric() || c == '_')
            });
            if let Some((k, v)) = assigns {
                self.assign(k, v);
                continue;
            }
            self.any_file = true;
            self.globals[FILENAME] = Cell::Value(Value::text(name.as_bytes()));
            self.globals[FNR] = Cell::Value(Value::Number(0.0));
            match crate::open(self.cmd, &name) {
                Ok(i) => {
                    self.main = Some(i);
                    return Ok(true);
                }
                Err(e) => return Err(Stop::Error(format!("cannot open {name} ({e})"))),
            }
        }
    }

    pub(super) async fn next_record(&mut self) -> R<Option<Vec<u8>>> {
        loop {
            let Some(input) = self.main.clone() else {
                if self.open_next().await? {
                    continue;
                }
                return Ok(None);
            };
            self.flush().await?;
            if !self.cmd.io.stdout.is_terminal() {
                input.block().await; // mawk is line-buffered only on a terminal
            }
            match self.read(&input).await? {
                Some(r) => {
                    for i in [NR, FNR] {
                        let n = self.global(i).number() + 1.0;
                        self.globals[i] = Cell::Value(Value::Number(n));
                    }
                    return Ok(Some(r));
                }
                None => self.main = None,
            }
        }
    }

    /// A record by RS: one byte, blank lines, or a regular expression.
    async fn read(&mut self, input: &Input) -> R<Option<Vec<u8>>> {
        let rs = self.text(&self.global(RS));
        match rs.as_slice() {
            [c] => Ok(input.record(*c).await.map(|mut r| {
                if r.last() == Some(c) {
                    r.pop();
                }
                r
            })),
            [] => {
                let mut out: Vec<u8> = Vec::new();
                loop {
                    match input.record(b'\n').await {
                        None if out.is_empty() => return Ok(None),
                        None => break,
                        Some(l) if l == b"\n" && out.is_empty() => {}
                        Some(l) if l == b"\n" => break,
                        Some(l) => out.extend(l),
                    }
                }
                if out.last() == Some(&b'\n') {
                    out.pop();
                }
                Ok(Some(out))
            }
            rs => {
                let re = self.regex(rs)?;
                let all = input.read_all().await;
                if all.is_empty() {
                    return Ok(None);
                }
                match re.find(&all) {
                    Some(m) if m.end() > m.start() => {
                        input.unread(bytes::Bytes::copy_from_slice(&all[m.end()..]));
                        Ok(Some(all[..m.start()].to_vec()))
                    }
                    _ => Ok(Some(all.strip_suffix(b"\n").unwrap_or(&all).to_vec())),
                }
            }
        }
    }

    pub(super) async fn getline(&mut self, source: Source, target: Option<Target>) -> R<()> {
        let line = match source {
            Source::Main => self.next_record().await?,
            Source::File | Source::Command => {
                let v = self.pop();
                let name = self.text(&v);
                let known = self.readers.get(name.as_slice()).cloned();
                let input = match known {
                    Some(i) => i,
                    None if source == Source::Command => {
                        self.flush().await?;
                        let (w, r) = pipe();
                        self.spawn(
                            &name,
                            Io { stdin: self.cmd.io.stdin.clone(), stdout: w, ..self.cmd.io.clone() },
                        );
                        self.readers.insert(name.to_vec(), r.clone());
                        r
                    }
                    None => match crate::open(self.cmd, &String::from_utf8_lossy(&name)) {
                        Ok(i) => {
                            self.readers.insert(name.to_vec(), i.clone());
                            i
                        }
                        Err(_) => {
                            if target.is_some_and(|t| !matches!(t, Target::Var(_))) {
                                self.pop();
                            }
                            self.push_number(-1.0);
                            return Ok(());
                        }
                    },
                };
                let line = self.read(&input).await?;
                if line.is_some() && source == Source::Command {
                    let n = self.global(NR).number() + 1.0;
                    self.globals[NR] = Cell::Value(Value::Number(n));
                }
                line
            }
        };
        match line {
            None => {
                if target.is_some_and(|t| !matches!(t, Target::Var(_))) {
                    self.pop();
                }
                self.push_number(0.0);
            }
            Some(l) => {
                match target {
                    None => self.set_record(l),
                    Some(t) => self.store(t, Value::input(l))?,
                }
                self.push_number(1.0);
            }
        }
        Ok(())
    }
}
