//! Takes the census of a file in parts, so that the seconds that a large one needs do not delay other requests.

use super::Mailbox;
use backup::Backup;
use futures::FutureExt;
use futures::future::{LocalBoxFuture, MaybeDone, maybe_done, poll_fn};
use inspect::snapshot::Decrypter;
use protocol::backup::Census;
use std::ops::Range;
use std::pin::Pin;
use std::rc::Rc;
use std::task::Poll;

/// A part ends once it has read this many bytes.
const PART: u64 = 256 << 10;
/// A smaller read counts as this many, because each takes a while.
const MIN_READ: u64 = 16 << 10;

/// A census that can pause before any of its reads.
pub(super) struct Check {
    census: MaybeDone<LocalBoxFuture<'static, Census>>,
    /// The read that it waits for. Other requests use the mailbox meanwhile.
    paused_at: Option<(u8, Range<u64>)>,
    pub mailbox: Rc<Mailbox>,
}

impl Check {
    pub(super) fn new(backup: &Rc<Backup>, decrypter: &Rc<Decrypter>, mailbox: &Rc<Mailbox>) -> Check {
        let (backup, decrypter) = (backup.clone(), decrypter.clone());
        let census = maybe_done(async move { backup::census(&backup, &decrypter).await }.boxed_local());
        Check { census, paused_at: None, mailbox: mailbox.clone() }
    }

    /// Checks the next part. Returns the census if none is left.
    pub(super) async fn advance(&mut self) -> Option<&Census> {
        self.run(PART).await
    }

    /// Checks all that is left.
    pub(super) async fn finish(&mut self) -> &Census {
        self.run(u64::MAX).await.expect("nothing makes it pause")
    }

    async fn run(&mut self, limit: u64) -> Option<&Census> {
        let mut read = 0;
        poll_fn(|cx| {
            let (file, range) = match self.paused_at.take() {
                Some(wanted) => wanted,
                None if self.census.poll_unpin(cx).is_ready() => return Poll::Ready(()),
                None => self.mailbox.wanted.take(),
            };
            if read >= limit {
                self.paused_at = Some((file, range));
                return Poll::Ready(());
            }
            read += MIN_READ.max(range.end - range.start);
            self.mailbox.wanted.set((file, range));
            Poll::Pending
        })
        .await;
        Pin::new(&mut self.census).output_mut().map(|census| &*census)
    }
}
