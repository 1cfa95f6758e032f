//! Admits a tab, and carries the relay's messages to it and its replies back. It can do nothing but answer calls.

use crate::Relay;
use crate::listener::HANDSHAKE_TIMEOUT;
use crate::router::MAX_BACKLOG;
use futures::{SinkExt, StreamExt};
use hyper::upgrade::{OnUpgrade, Upgraded};
use hyper_util::rt::TokioIo;
use protocol::external::{CallId, Reply};
use protocol::socket::{OTHER_TAB, RESET, WRONG_TOKEN, Welcome};
use protocol::{Command, Input};
use std::sync::Arc;
use std::time::Duration;
use subtle::ConstantTimeEq;
use tokio::sync::{OwnedSemaphorePermit, Semaphore, mpsc};
use tokio::time::timeout;
use tokio_tungstenite::WebSocketStream;
use tokio_tungstenite::tungstenite::protocol::{CloseFrame, Message, Role, WebSocketConfig};

/// How long a tab waits for the previous one, whose socket may still be closing after a reload.
const HANDOVER: Duration = Duration::from_secs(1);
/// The largest message from a peer that has not sent the token yet, in bytes.
const MAX_FIRST_MESSAGE: usize = 1024;

type Socket = WebSocketStream<TokioIo<Upgraded>>;

pub struct Admission {
    /// 128 random bits, in hexadecimal.
    pub token: String,
    /// Has one permit, which the connected tab holds.
    seat: Arc<Semaphore>,
    tabs: mpsc::Sender<Tab>,
}

impl Admission {
    /// Creates a token. The receiver gets each admitted tab.
    pub fn new() -> Result<(Admission, mpsc::Receiver<Tab>), getrandom::Error> {
        let token = format!("{:016x}{:016x}", getrandom::u64()?, getrandom::u64()?);
        let (tabs, receiver) = mpsc::channel(1);
        Ok((Admission { token, seat: Arc::new(Semaphore::new(1)), tabs }, receiver))
    }

    /// Reads a new socket's token, and passes the tab on or closes the socket.
    pub async fn admit(&self, upgrade: OnUpgrade) -> Option<()> {
        let mut socket = open(TokioIo::new(upgrade.await.ok()?), MAX_FIRST_MESSAGE).await;
        let first = timeout(HANDSHAKE_TIMEOUT, socket.next()).await.ok()??.ok()?;
        let refusal = |code: u16, reason: &str| Some(CloseFrame { code: code.into(), reason: reason.into() });
        if !bool::from(first.into_data().ct_eq(self.token.as_bytes())) {
            return socket.close(refusal(WRONG_TOKEN, "wrong token")).await.ok();
        }
        let Ok(Ok(_seat)) = timeout(HANDOVER, self.seat.clone().acquire_owned()).await else {
            return socket.close(refusal(OTHER_TAB, "another tab is connected")).await.ok();
        };
        // The tab sends nothing more until it is welcomed, so no buffered message is lost.
        self.tabs.send(Tab { socket: open(socket.into_inner(), MAX_BACKLOG).await, _seat }).await.ok()
    }
}

/// Reads and writes WebSocket frames on `io`. It accepts messages of up to `limit` bytes.
async fn open(io: TokioIo<Upgraded>, limit: usize) -> Socket {
    let config = WebSocketConfig::default().max_message_size(Some(limit)).max_frame_size(Some(limit));
    let config = config.read_buffer_size(limit.min(config.read_buffer_size));
    WebSocketStream::from_raw_socket(io, Role::Server, Some(config)).await
}

/// The browser tab that runs the cluster. No other is admitted until it is dropped.
pub struct Tab {
    socket: Socket,
    _seat: OwnedSemaphorePermit,
}

impl Tab {
    /// Makes the tab start a cluster, and leads the relay's ports to it until the tab closes or breaks the protocol.
    /// Then closes every client's connection.
    pub async fn serve(self, welcome: &Welcome, Relay { messages, router, .. }: &mut Relay) {
        let (mut sink, mut stream) = self.socket.split();
        let forward = async {
            sink.send(Message::text(serde_json::to_string(welcome).ok()?)).await.ok()?;
            while let Some((id, message)) = messages.recv().await {
                let command = Command::Input(Input::External(id, message));
                sink.send(Message::binary(protocol::encode(&command))).await.ok()?;
            }
            Some(())
        };
        let deliver = async {
            while let Some(message) = stream.next().await {
                match message.ok()? {
                    Message::Binary(bytes) => {
                        let replies: Vec<(CallId, Reply)> = protocol::decode(&bytes).ok()?;
                        replies.into_iter().for_each(|(id, reply)| router.deliver(id, reply));
                    }
                    Message::Text(text) if text == RESET => router.abort_all(),
                    Message::Ping(_) | Message::Pong(_) => {}
                    _ => break,
                }
            }
            Some(())
        };
        tokio::select! {
            _ = forward => {}
            _ = deliver => {}
        }
        router.abort_all();
    }
}
