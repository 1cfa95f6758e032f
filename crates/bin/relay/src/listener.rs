//! Accepts connections, and keeps each one open only while its simulated server is reachable.

use crate::router::Router;
use crate::service;
use hyper::server::conn::{http1, http2};
use hyper::service::service_fn;
use hyper_util::rt::{TokioExecutor, TokioIo};
use protocol::external::{Message, Reply, Server};
use std::net::{Ipv4Addr, SocketAddr};
use std::sync::Arc;
use std::time::Duration;
use tokio::io::{AsyncRead, AsyncWrite};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::Semaphore;
use tokio_rustls::TlsAcceptor;

/// Further connections to a port are closed at once.
pub const MAX_CONNECTIONS: usize = 4096;
/// The most concurrent calls on one HTTP/2 connection.
const MAX_STREAMS: u32 = 2048;
/// The most bytes that hyper buffers for one response, and the largest request head.
const BUFFER: u32 = 64 << 10;
/// How long a client has to identify itself.
pub const HANDSHAKE_TIMEOUT: Duration = Duration::from_secs(10);
/// The pause after `accept` fails, which it does while there is no free file descriptor.
const ACCEPT_BACKOFF: Duration = Duration::from_millis(100);

/// Listens on a loopback port. With 0, the system chooses one.
pub async fn bind(port: u32) -> std::io::Result<(TcpListener, SocketAddr)> {
    let port = u16::try_from(port).map_err(|_| std::io::Error::other("the highest port is 65535"))?;
    let socket = TcpListener::bind((Ipv4Addr::LOCALHOST, port)).await?;
    let address = socket.local_addr()?;
    Ok((socket, address))
}

/// Serves a port forever.
pub async fn accept<F: Future<Output = ()> + Send + 'static>(
    socket: TcpListener,
    serve: impl Fn(TcpStream) -> F,
) {
    let slots = Arc::new(Semaphore::new(MAX_CONNECTIONS));
    loop {
        let Ok((stream, _)) = socket.accept().await else {
            tokio::time::sleep(ACCEPT_BACKOFF).await;
            continue;
        };
        let Ok(slot) = slots.clone().try_acquire_owned() else { continue };
        let _ = stream.set_nodelay(true); // This only affects latency.
        let connection = serve(stream);
        tokio::spawn(async move {
            connection.await;
            drop(slot);
        });
    }
}

/// Serves a client's connection to a server.
pub async fn negotiate(stream: TcpStream, tls: Option<TlsAcceptor>, server: Server, router: Arc<Router>) {
    // Browsers do not use HTTP/2 without TLS, so no web page can reach a plaintext port.
    let Some(tls) = tls else { return serve(stream, true, server, router).await };
    if let Ok(Ok(stream)) = tokio::time::timeout(HANDSHAKE_TIMEOUT, tls.accept(stream)).await {
        let is_http2 = stream.get_ref().1.alpn_protocol() == Some(b"h2");
        serve(stream, is_http2, server, router).await;
    }
}

async fn serve(
    stream: impl AsyncRead + AsyncWrite + Unpin,
    is_http2: bool,
    server: Server,
    router: Arc<Router>,
) {
    // A gRPC client uses every endpoint that completes the HTTP/2 handshake, so a stopped member must not.
    let mut simulated = router.call(Message::Connect(server)).await;
    if simulated.next().await != Reply::Connected {
        return;
    }
    let (io, id) = (TokioIo::new(stream), simulated.id);
    let service = service_fn(move |request| service::handle(router.clone(), server, id, request));
    let connection = async {
        if is_http2 {
            let mut builder = http2::Builder::new(TokioExecutor::new());
            builder.max_concurrent_streams(MAX_STREAMS).max_header_list_size(BUFFER).auto_date_header(false);
            // Clients cancel many calls at once when they stop, which the default limit takes for an attack.
            builder.max_pending_accept_reset_streams(MAX_STREAMS as usize);
            builder.max_send_buf_size(BUFFER as usize).serve_connection(io, service).await
        } else {
            http1::Builder::new().max_buf_size(BUFFER as usize).serve_connection(io, service).await
        }
    };
    // A protocol error concerns only this client, to which hyper reports it.
    tokio::select! {
        biased;
        _ = simulated.next() => {}
        _ = connection => {}
    }
}
