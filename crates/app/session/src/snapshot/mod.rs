//! Opens a database file for the page and evaluates its requests (see [`protocol::snapshot`]).
//!
//! A request is a future. When it needs bytes of the file, it leaves their range in the [`Mailbox`] and waits. The
//! worker reads them, and the future is polled again.

mod check;
mod keys;
mod objects;

use backup::{Backup, OpenError};
use bytes::Bytes;
use futures::FutureExt;
use futures::future::{LocalBoxFuture, poll_fn};
use inspect::snapshot::Decrypter;
use protocol::query::{AnyQuery, Query};
use protocol::snapshot::{FileResponse, Reply, Request};
use std::cell::Cell;
use std::ops::Range;
use std::rc::Rc;
use std::task::Poll;

/// A request in progress. It has the open file, and gives it back with its result.
type Task = LocalBoxFuture<'static, (Option<Box<OpenFile>>, Result<FileResponse, String>)>;

/// A database file, from its first byte until it is closed.
#[derive(Default)]
pub struct SnapshotSession {
    file: Option<Box<OpenFile>>,
    task: Option<Task>,
    mailbox: Rc<Mailbox>,
}

/// What a task and the worker leave for each other.
#[derive(Default)]
struct Mailbox {
    /// The number of a file, and a range of it.
    wanted: Cell<(u8, Range<u64>)>,
    supplied: Cell<Option<Bytes>>,
    percent: Cell<u8>,
}

/// The file with a number, which the worker reads.
struct WorkerFile(u8, Rc<Mailbox>);

impl backup::Source for WorkerFile {
    fn read(&self, range: Range<u64>) -> LocalBoxFuture<'_, Result<Bytes, String>> {
        let WorkerFile(number, mailbox) = self;
        mailbox.wanted.set((*number, range));
        poll_fn(|_| mailbox.supplied.take().map_or(Poll::Pending, |data| Poll::Ready(Ok(data)))).boxed_local()
    }
}

impl SnapshotSession {
    /// Starts to read a file of `size` bytes, in place of any other.
    pub fn open(&mut self, size: u64) -> Result<FileResponse, String> {
        *self = SnapshotSession::default();
        let (opening, mailbox) = (self.read(0, size), self.mailbox.clone());
        self.start(async move {
            let backup = match opening.await {
                Ok(backup) => Rc::new(backup),
                Err(error) if !error.is_damage() => {
                    return (None, Err(error.to_string()));
                }
                Err(error) => return (None, Ok(FileResponse::Done(Reply::Damaged(error.to_string())))),
            };
            let reply = Reply::Opened(backup.snapshot.info.clone());
            let (other, decrypter, config, compared) = Default::default();
            let check = check::Check::new(&backup, &decrypter, &mailbox);
            let file = OpenFile { backup, other, decrypter, config, check, compared };
            (Some(Box::new(file)), Ok(FileResponse::Done(reply)))
        })
    }

    /// Starts to read a file to compare the open one with. That stays open if this fails.
    pub fn open_other(&mut self, size: u64) -> Result<FileResponse, String> {
        let (mut file, opening) = (self.file.take().ok_or("no file is open")?, self.read(1, size));
        (file.other, file.compared) = (None, None);
        self.start(async move {
            let other = opening.await.map_err(|e| e.to_string());
            let reply = other.map(|other| Reply::OpenedOther(file.other.insert(other).snapshot.info.clone()));
            (Some(file), reply.map(FileResponse::Done))
        })
    }

    /// Starts to evaluate a request.
    ///
    /// # Errors
    /// If no file is open, or another request is in progress.
    pub fn request(&mut self, request: Request) -> Result<FileResponse, String> {
        let mut file = self.file.take().ok_or("no file is open")?;
        self.start(async move {
            let step = file.respond(request).await;
            (Some(file), Ok(step))
        })
    }

    /// Takes the bytes that the last step wanted.
    ///
    /// # Errors
    /// If the file that is being opened has another format, or the second file is invalid.
    pub fn supply(&mut self, data: Bytes) -> Result<FileResponse, String> {
        let task = self.task.take().ok_or("no bytes are wanted")?;
        self.mailbox.supplied.set(Some(data));
        self.poll(task)
    }

    fn read(&self, number: u8, size: u64) -> impl Future<Output = Result<Backup, OpenError>> + use<> {
        let (mailbox, source) = (self.mailbox.clone(), Box::new(WorkerFile(number, self.mailbox.clone())));
        Backup::open(source, size, move |percent| mailbox.percent.set(percent))
    }

    fn start(
        &mut self,
        task: impl Future<Output = (Option<Box<OpenFile>>, Result<FileResponse, String>)> + 'static,
    ) -> Result<FileResponse, String> {
        self.poll(task.boxed_local())
    }

    fn poll(&mut self, mut task: Task) -> Result<FileResponse, String> {
        if let Some((file, step)) = task.as_mut().now_or_never() {
            self.file = file;
            return step;
        }
        self.task = Some(task);
        let (file, range) = self.mailbox.wanted.take();
        Ok(FileResponse::Read { file, range, percent: self.mailbox.percent.get() })
    }
}

struct OpenFile {
    backup: Rc<Backup>,
    /// The file that it is compared with.
    other: Option<Backup>,
    decrypter: Rc<Decrypter>,
    /// The text that `decrypter` was made from, unless it has no keys.
    config: Option<String>,
    /// The results that take a pass over the whole file, for the present `decrypter`.
    check: check::Check,
    compared: Option<objects::Compared>,
}

impl OpenFile {
    async fn respond(&mut self, request: Request) -> FileResponse {
        FileResponse::Done(match request {
            Request::Query { id, query } => {
                let result = match &query {
                    AnyQuery::Census(q) => q.found(self.check.finish().await.clone()),
                    AnyQuery::Differences(q) => match self.differences(q).await {
                        Ok(compared) => q.found(compared.differences.clone()),
                        Err(error) => protocol::QueryResult::not_found(error),
                    },
                    AnyQuery::DeletedKeys(q) => q.found_if_some(self.deleted_keys(q)),
                    _ => self.evaluate(&query).await,
                };
                Reply::Query { id, result }
            }
            Request::Configure(text) => Reply::Configure(Decrypter::new(&text).map(|decrypter| {
                (self.decrypter, self.compared) = (decrypter.into(), None);
                self.check = check::Check::new(&self.backup, &self.decrypter, &self.check.mailbox);
                self.config = Some(text).filter(|text| !text.trim().is_empty());
                self.config.is_some()
            })),
            Request::Verify => {
                Reply::Verify(self.check.advance().await.map(|census| backup::verify(&self.backup, census)))
            }
            Request::Export { key, revision } => Reply::Export(self.export(&key, revision).await),
            Request::ExportObjects { objects, as_stored } => {
                Reply::ExportObjects(self.export_objects(&objects, as_stored).await)
            }
            Request::Copy { revision, namespace } => match self.copy(revision, namespace).await {
                Ok(copy) => return FileResponse::Copied(copy),
                Err(refusal) => Reply::NotCopied(refusal),
            },
        })
    }
}
