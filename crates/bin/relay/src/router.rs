//! Matches replies to calls, and bounds the memory that slow clients can take.
//!
//! The simulated network has no backpressure, so replies queue here. A limit per call would end a healthy client's
//! large list or snapshot, and would not bound many stalled watches. Instead, all calls share one budget, and when
//! that is exceeded, the call with the largest backlog is aborted.

use protocol::external::{CallId, Message, Reply};
use std::collections::{BTreeMap, VecDeque};
use std::sync::{Arc, Mutex, MutexGuard};
use std::task::{Context, Poll, Waker};
use tokio::sync::{Semaphore, mpsc};

/// The budget for unread replies, and the same for request bodies, in bytes.
pub const MAX_BACKLOG: usize = 256 << 20;
/// Data leaves the budget in parts of at most this size.
const CHUNK: usize = 32 << 10;
/// The number of messages that can wait for the cluster.
const MAX_MESSAGES: usize = 64;

/// The calls in progress.
pub struct Router {
    state: Mutex<State>,
    messages: mpsc::Sender<(CallId, Message)>,
    budget: usize,
    /// Has a permit for each byte of request bodies that can still be buffered.
    pub(crate) uploads: Semaphore,
}

#[derive(Default)]
struct State {
    last_id: CallId,
    /// A call without a queue has been aborted.
    queues: BTreeMap<CallId, Queue>,
    bytes: usize,
}

#[derive(Default)]
struct Queue {
    replies: VecDeque<Reply>,
    bytes: usize,
    waker: Option<Waker>,
}

fn cost(reply: &Reply) -> usize {
    size_of::<Reply>() + if let Reply::Data(data) = reply { data.len() } else { 0 }
}

impl Router {
    pub(crate) fn new(budget: usize) -> (Arc<Router>, mpsc::Receiver<(CallId, Message)>) {
        let (messages, receiver) = mpsc::channel(MAX_MESSAGES);
        (
            Arc::new(Router { state: Mutex::default(), messages, budget, uploads: Semaphore::new(budget) }),
            receiver,
        )
    }

    /// Queues a reply for its client, or discards it if the call has ended. It must be called within the runtime.
    pub fn deliver(&self, id: CallId, reply: Reply) {
        if let Reply::Data(data) = &reply
            && data.len() > CHUNK
        {
            return data.chunks(CHUNK).for_each(|chunk| self.deliver(id, Reply::Data(chunk.to_vec())));
        }
        let state = &mut *self.state();
        let Some(queue) = state.queues.get_mut(&id) else { return };
        state.bytes += cost(&reply);
        queue.bytes += cost(&reply);
        queue.replies.push_back(reply);
        queue.waker.take().into_iter().for_each(Waker::wake);
        while state.bytes > self.budget
            && let Some((&slowest, _)) = state.queues.iter().max_by_key(|(_, queue)| queue.bytes)
        {
            self.close(state, slowest);
        }
    }

    /// Aborts every call, and with that closes every connection.
    pub(crate) fn abort_all(&self) {
        let state = &mut *self.state();
        while let Some(&id) = state.queues.keys().next() {
            self.close(state, id);
        }
    }

    /// Starts a call with its first message.
    pub(crate) async fn call(self: &Arc<Self>, message: Message) -> Call {
        let call = {
            let state = &mut *self.state();
            state.last_id += 1;
            state.queues.insert(state.last_id, Queue::default());
            Call { id: state.last_id, router: self.clone() }
        };
        self.send(call.id, message).await;
        call
    }

    /// Sends a message of a call. Returns false if the call or the cluster has ended.
    pub(crate) async fn send(&self, id: CallId, message: Message) -> bool {
        let is_open = self.state().queues.contains_key(&id);
        is_open && self.messages.send((id, message)).await.is_ok()
    }

    fn close(&self, state: &mut State, id: CallId) {
        let Some(queue) = state.queues.remove(&id) else { return };
        state.bytes -= queue.bytes;
        queue.waker.into_iter().for_each(Waker::wake);
        if let Err(mpsc::error::TrySendError::Full(close)) = self.messages.try_send((id, Message::Close)) {
            let messages = self.messages.clone();
            tokio::spawn(async move { messages.send(close).await });
        }
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().expect("nothing panics while it holds the lock")
    }
}

/// The receiving end of a call. Dropping it closes the call.
pub struct Call {
    pub id: CallId,
    router: Arc<Router>,
}

impl Call {
    pub fn poll_next(&mut self, cx: &mut Context<'_>) -> Poll<Reply> {
        let state = &mut *self.router.state();
        let Some(queue) = state.queues.get_mut(&self.id) else { return Poll::Ready(Reply::Aborted) };
        let Some(reply) = queue.replies.pop_front() else {
            queue.waker = Some(cx.waker().clone());
            return Poll::Pending;
        };
        state.bytes -= cost(&reply);
        queue.bytes -= cost(&reply);
        Poll::Ready(reply)
    }

    pub async fn next(&mut self) -> Reply {
        std::future::poll_fn(|cx| self.poll_next(cx)).await
    }
}

impl Drop for Call {
    fn drop(&mut self) {
        self.router.close(&mut self.router.state(), self.id);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use protocol::external::Server;

    const OPEN: Message = Message::Connect(Server::Member(0));

    #[tokio::test]
    async fn only_the_client_that_does_not_read_is_aborted() {
        let (router, mut messages) = Router::new(10_000);
        let (mut stalled, mut reading) = (router.call(OPEN).await, router.call(OPEN).await);
        for n in 0..100 {
            router.deliver(stalled.id, Reply::Data(vec![n; 1000]));
            router.deliver(reading.id, Reply::Data(vec![n; 1000]));
            assert!(router.state().bytes <= 10_000);
            assert_eq!(reading.next().await, Reply::Data(vec![n; 1000]));
        }
        assert_eq!((stalled.next().await, router.state().bytes), (Reply::Aborted, 0));
        let sent: Vec<_> = std::iter::from_fn(|| messages.try_recv().ok()).collect();
        assert_eq!(sent, [(1, OPEN), (2, OPEN), (1, Message::Close)]);
    }

    #[tokio::test]
    async fn a_call_is_closed_even_while_the_cluster_is_busy() {
        let (router, mut messages) = Router::new(10_000);
        let call = router.call(OPEN).await;
        while router.messages.try_send((0, OPEN)).is_ok() {}
        drop((call, router));
        messages.recv_many(&mut Vec::new(), MAX_MESSAGES).await;
        assert_eq!(messages.recv().await, Some((1, Message::Close)));
    }
}
