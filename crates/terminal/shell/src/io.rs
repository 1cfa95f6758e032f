//! Pipes, files and terminals as streams of byte chunks.
//!
//! A pipe holds at most [`PIPE_BYTES`]. A writer waits while it is full and gets [`Exit`] 141 (SIGPIPE) once
//! the reader closes, so `yes | head -1` terminates.

use crate::fs::Fs;
use bytes::Bytes;
use core::task::{Poll, Waker};
use std::cell::RefCell;
use std::collections::VecDeque;
use std::rc::Rc;

/// The stdio buffer size for files and pipes.
pub(crate) const BLOCK: usize = 4096;

/// The default pipe capacity on Linux.
pub const PIPE_BYTES: usize = 65_536;

/// An early exit with this status, after a reported error or a broken pipe.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Exit(pub i32);

#[derive(Default)]
struct Pipe {
    chunks: VecDeque<Bytes>,
    size: usize,
    writers: usize,
    reader_gone: bool,
    read_waker: Option<Waker>,
    write_wakers: Vec<Waker>,
}

impl Pipe {
    fn wake_reader(&mut self) {
        if let Some(w) = self.read_waker.take() {
            w.wake();
        }
    }
    fn wake_writers(&mut self) {
        self.write_wakers.drain(..).for_each(Waker::wake);
    }
}

struct PipeReader(Rc<RefCell<Pipe>>);
struct PipeWriter(Rc<RefCell<Pipe>>);

impl Drop for PipeReader {
    fn drop(&mut self) {
        let mut p = self.0.borrow_mut();
        p.reader_gone = true;
        p.chunks.clear();
        p.wake_writers();
    }
}

impl Drop for PipeWriter {
    fn drop(&mut self) {
        let mut p = self.0.borrow_mut();
        p.writers -= 1;
        if p.writers == 0 {
            p.wake_reader();
        }
    }
}

/// Creates a pipe.
pub fn pipe() -> (Output, Input) {
    let p = Rc::new(RefCell::new(Pipe { writers: 1, ..Pipe::default() }));
    let writer = Output(Rc::new(Target::Pipe(PipeWriter(p.clone()))));
    (writer, Input::from(Source::Pipe(PipeReader(p))))
}

enum Source {
    Empty,
    Data(Bytes),
    /// Zeros or random bytes.
    Endless(sim::Sim, Option<sim::Rng>),
    Pipe(PipeReader),
    Function(Box<dyn FnMut() -> Vec<u8>>),
}

struct Reading {
    source: Source,
    /// Buffered bytes not yet consumed.
    rest: Bytes,
    /// Whether this is a regular file, with a known size.
    file: bool,
}

/// Where a command reads from. Clones share the position.
#[derive(Clone)]
pub struct Input(Rc<RefCell<Reading>>);

impl From<Source> for Input {
    fn from(source: Source) -> Input {
        Input(Rc::new(RefCell::new(Reading { source, rest: Bytes::new(), file: false })))
    }
}

impl Input {
    /// Creates an empty input.
    pub fn empty() -> Input {
        Source::Empty.into()
    }

    /// Creates an input that behaves as a regular file.
    pub fn file(data: impl Into<Bytes>) -> Input {
        let input = Input::data(data);
        input.0.borrow_mut().file = true;
        input
    }

    /// Reports whether the input is a regular file.
    pub fn is_file(&self) -> bool {
        self.0.borrow().file
    }

    /// Creates an input from bytes.
    pub fn data(data: impl Into<Bytes>) -> Input {
        Source::Data(data.into()).into()
    }

    /// Creates an input that calls `read` whenever a command needs more data. An empty result is the end of input.
    pub fn from_fn(read: impl FnMut() -> Vec<u8> + 'static) -> Input {
        Source::Function(Box::new(read)).into()
    }

    /// Opens `/dev/zero`. Each chunk takes [`crate::TURN`], so readers can be interrupted.
    pub fn zero(sim: &sim::Sim) -> Input {
        Source::Endless(sim.clone(), None).into()
    }

    /// Opens `/dev/urandom`, paced like [`Input::zero`].
    pub fn random(sim: &sim::Sim) -> Input {
        Source::Endless(sim.clone(), Some(sim.rng("urandom"))).into()
    }

    /// Opens an endless device by path.
    pub fn device(sim: &sim::Sim, path: &str) -> Option<Input> {
        match path {
            "/dev/zero" => Some(Input::zero(sim)),
            "/dev/random" | "/dev/urandom" => Some(Input::random(sim)),
            _ => None,
        }
    }

    /// Reports whether both handles share a source.
    pub fn same(&self, other: &Input) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }

    /// Reads the next chunk, or `None` at end of input.
    pub async fn read(&self) -> Option<Bytes> {
        let clock = match &*self.0.borrow() {
            Reading { source: Source::Endless(sim, _), rest, .. } if rest.is_empty() => Some(sim.clone()),
            _ => None,
        };
        if let Some(sim) = clock {
            sim.sleep(crate::TURN).await;
        }
        core::future::poll_fn(|cx| {
            let mut r = self.0.borrow_mut();
            if !r.rest.is_empty() {
                return Poll::Ready(Some(core::mem::take(&mut r.rest)));
            }
            match &mut r.source {
                Source::Empty => Poll::Ready(None),
                Source::Data(d) if d.is_empty() => Poll::Ready(None),
                Source::Data(d) => Poll::Ready(Some(core::mem::take(d))),
                Source::Function(read) => Poll::Ready(Some(Bytes::from(read())).filter(|d| !d.is_empty())),
                Source::Endless(_, None) => Poll::Ready(Some(Bytes::from_static(&[0; 4096]))),
                Source::Endless(_, Some(rng)) => {
                    let mut bytes = vec![0; 4096];
                    rng.fill(&mut bytes);
                    Poll::Ready(Some(bytes.into()))
                }
                Source::Pipe(p) => {
                    let mut p = p.0.borrow_mut();
                    if let Some(c) = p.chunks.pop_front() {
                        p.size -= c.len();
                        p.wake_writers();
                        return Poll::Ready(Some(c));
                    }
                    if p.writers == 0 {
                        return Poll::Ready(None);
                    }
                    p.read_waker = Some(cx.waker().clone());
                    Poll::Pending
                }
            }
        })
        .await
    }

    /// Waits until a full block is buffered or the input ends.
    pub async fn block(&self) {
        if !self.0.borrow().rest.is_empty() {
            return;
        }
        let mut block = Vec::new();
        while block.len() < BLOCK
            && let Some(c) = self.read().await
        {
            block.extend_from_slice(&c);
        }
        self.unread(block.into());
    }

    /// Pushes bytes back, to be read next.
    pub fn unread(&self, data: Bytes) {
        let mut r = self.0.borrow_mut();
        r.rest = if r.rest.is_empty() { data } else { [data, core::mem::take(&mut r.rest)].concat().into() };
    }

    /// Reads to the end of input.
    pub async fn read_all(&self) -> Vec<u8> {
        let mut all = Vec::new();
        while let Some(c) = self.read().await {
            all.extend_from_slice(&c);
        }
        all
    }

    /// Reads up to and including the next `end` byte, which the last record may lack.
    pub async fn record(&self, end: u8) -> Option<Vec<u8>> {
        let mut record = Vec::new();
        while let Some(c) = self.read().await {
            if let Some(at) = c.iter().position(|b| *b == end) {
                record.extend_from_slice(&c[..=at]);
                self.unread(c.slice(at + 1..));
                return Some(record);
            }
            record.extend_from_slice(&c);
        }
        (!record.is_empty()).then_some(record)
    }

    /// Reads a line without its newline, or `None` at end of input.
    pub async fn line(&self) -> Option<Vec<u8>> {
        let mut line = Vec::new();
        while let Some(c) = self.read().await {
            if let Some(at) = c.iter().position(|b| *b == b'\n') {
                line.extend_from_slice(&c[..at]);
                self.unread(c.slice(at + 1..));
                return Some(line);
            }
            line.extend_from_slice(&c);
        }
        (!line.is_empty()).then_some(line)
    }
}

/// Maximum file size in bytes. Exceeding it raises SIGXFSZ, as under `ulimit -f`.
pub(crate) const FILE_LIMIT: u64 = 32 << 20;
/// The status of a writer that SIGXFSZ has ended.
pub(crate) const FILE_TOO_LARGE: i32 = 153;

type Sink = Box<dyn Fn(&[u8])>;

enum Target {
    Terminal(Sink),
    Sink(Sink),
    Pipe(PipeWriter),
    File { fs: Fs, path: String },
    Null,
    Held(Output, RefCell<Vec<u8>>),
}

/// Where a command writes. Clones write to the same place.
#[derive(Clone)]
pub struct Output(Rc<Target>);

impl Output {
    /// Reports whether this is a pipe whose reader is waiting for data.
    pub(crate) fn is_awaited(&self) -> bool {
        matches!(&*self.0, Target::Pipe(writer) if writer.0.borrow().read_waker.is_some())
    }

    /// Reports whether both handles share a destination.
    pub fn same(&self, other: &Output) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }

    /// Creates an output that passes each chunk to `f`.
    pub fn sink(f: impl Fn(&[u8]) + 'static) -> Output {
        Output(Rc::new(Target::Sink(Box::new(f))))
    }

    /// Like [`Output::sink`], but programs see a terminal.
    pub fn terminal(f: impl Fn(&[u8]) + 'static) -> Output {
        Output(Rc::new(Target::Terminal(Box::new(f))))
    }

    /// Appends to a file.
    pub fn file(fs: &Fs, path: &str) -> Output {
        Output(Rc::new(Target::File { fs: fs.clone(), path: path.to_owned() }))
    }

    /// Discards all output.
    pub fn null() -> Output {
        Output(Rc::new(Target::Null))
    }

    /// Returns a block-buffered handle. A terminal stays unbuffered.
    pub fn buffered(&self) -> Output {
        match &*self.0 {
            Target::Terminal(_) | Target::Held(..) => self.clone(),
            _ => Output(Rc::new(Target::Held(self.clone(), RefCell::default()))),
        }
    }

    /// Returns the underlying unbuffered output.
    pub fn unbuffered(&self) -> Output {
        match &*self.0 {
            Target::Held(to, _) => to.clone(),
            _ => self.clone(),
        }
    }

    /// Writes buffered data.
    pub async fn flush(&self) -> Result<(), Exit> {
        let Target::Held(to, buffered) = &*self.0 else { return Ok(()) };
        let data = buffered.take();
        if data.is_empty() { Ok(()) } else { to.send(data.into()).await }
    }

    /// Reports whether the output is a terminal.
    pub fn is_terminal(&self) -> bool {
        matches!(*self.0, Target::Terminal(_))
    }

    /// Writes `data`; waits while a pipe is full.
    pub async fn write(&self, data: impl Into<Bytes>) -> Result<(), Exit> {
        let data = data.into();
        let Target::Held(to, buffered) = &*self.0 else { return self.send(data).await };
        let full = {
            let mut buffered = buffered.borrow_mut();
            buffered.extend_from_slice(&data);
            let whole = buffered.len() / BLOCK * BLOCK;
            buffered.drain(..whole).collect::<Vec<u8>>()
        };
        if full.is_empty() { Ok(()) } else { to.send(full.into()).await }
    }

    async fn send(&self, data: Bytes) -> Result<(), Exit> {
        match &*self.0 {
            Target::Held(_, buffered) => buffered.borrow_mut().extend_from_slice(&data),
            Target::Terminal(f) | Target::Sink(f) => f(&data),
            Target::Null => {}
            Target::File { fs, path } if fs.stat(path).is_ok_and(|s| s.size >= FILE_LIMIT) => {
                return Err(Exit(FILE_TOO_LARGE));
            }
            Target::File { fs, path } => fs.append(path, &data),
            Target::Pipe(w) => {
                core::future::poll_fn(|cx| {
                    let mut p = w.0.borrow_mut();
                    if p.reader_gone {
                        return Poll::Ready(Err(Exit(141)));
                    }
                    if p.size >= PIPE_BYTES {
                        p.write_wakers.push(cx.waker().clone());
                        return Poll::Pending;
                    }
                    Poll::Ready(Ok(()))
                })
                .await?;
                let mut p = w.0.borrow_mut();
                if !data.is_empty() {
                    p.size += data.len();
                    p.chunks.push_back(data);
                    p.wake_reader();
                }
            }
        }
        Ok(())
    }

    /// Writes text followed by a newline.
    pub async fn line(&self, text: &str) -> Result<(), Exit> {
        self.write(format!("{text}\n")).await
    }
}

/// The three streams of a command.
#[derive(Clone)]
pub struct Io {
    /// Standard input.
    pub stdin: Input,
    /// Standard output.
    pub stdout: Output,
    /// Standard error.
    pub stderr: Output,
}
