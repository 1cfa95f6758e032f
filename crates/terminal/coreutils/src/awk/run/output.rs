//! Output to files and commands.

use super::{Machine, R, Stop, Stream};
use crate::awk::bytecode::Sink;
use crate::awk::value::Value;
use shell::{Fs, Io, Output, pipe};

impl<'a> Machine<'a> {
    pub(super) async fn flush(&mut self) -> R<()> {
        if !self.out.is_empty() {
            let out = core::mem::take(&mut self.out);
            self.cmd.out(out).await?;
        }
        Ok(())
    }

    pub(super) async fn close(&mut self, name: &[u8]) -> i32 {
        let mut status = -1;
        if self.readers.remove(name).is_some() {
            status = 0;
        }
        if let Some(s) = self.writers.remove(name) {
            drop(s.out);
            status = 0;
            if let Some(task) = s.task {
                status = task.await.unwrap_or(0);
            }
        }
        status
    }

    pub(super) fn spawn(&self, line: &[u8], mut io: Io) -> sim::Task<i32> {
        io.stdout = io.stdout.unbuffered();
        let shell = self.cmd.shell.fork();
        let line = String::from_utf8_lossy(line).into_owned();
        self.cmd.process().spawn(async move { shell.run_text(&line, "sh", Vec::new(), &io).await })
    }

    /// Like [`Machine::flush`], but also flushes the underlying stream.
    pub(super) async fn flush_all(&mut self) -> R<()> {
        self.flush().await?;
        Ok(self.cmd.io.stdout.flush().await?)
    }

    async fn writer(&mut self, name: &[u8], sink: Sink) -> R<Output> {
        if let Some(s) = self.writers.get(name) {
            return Ok(s.out.clone());
        }
        let stream = if sink == Sink::Pipe {
            self.flush_all().await?;
            let (w, r) = pipe();
            let task = self.spawn(name, Io { stdin: r, ..self.cmd.io.clone() });
            Stream { out: w, task: Some(task) }
        } else {
            let shown = String::from_utf8_lossy(name).into_owned();
            let path = self.cmd.path(&shown);
            let out = match path.as_str() {
                "/dev/stdout" => self.cmd.io.stdout.clone(),
                "/dev/stderr" => self.cmd.io.stderr.clone(),
                "/dev/null" => Output::null(),
                path => {
                    let fs: &Fs = self.cmd.fs();
                    if sink == Sink::File || fs.stat(path).is_err() {
                        fs.write(path, b"")
                            .map_err(|e| Stop::Error(format!("cannot open \"{shown}\" for output ({e})")))?;
                    }
                    Output::file(fs, path)
                }
            };
            Stream { out, task: None }
        };
        let out = stream.out.clone();
        self.writers.insert(name.to_vec(), stream);
        Ok(out)
    }

    pub(super) async fn put(&mut self, text: Vec<u8>, sink: Sink, name: Option<Value>) -> R<()> {
        let Some(name) = name else {
            self.out.extend(text);
            if self.out.len() > 4096 {
                self.flush().await?;
            }
            return Ok(());
        };
        let name = self.text(&name);
        if matches!(name.as_slice(), b"/dev/stdout" | b"/dev/stderr") {
            self.flush().await?;
        }
        self.writer(&name, sink).await?.write(text).await?;
        Ok(())
    }
}
