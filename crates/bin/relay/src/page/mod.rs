//! Serves the page, and admits one tab to run the cluster. [`protocol::socket`] describes what the tab exchanges.
//!
//! A browser has no client certificate, so this port has three checks of its own:
//!
//! | check | excludes |
//! |---|---|
//! | the exact `Host`, for every request | a site whose name was rebound to 127.0.0.1 |
//! | the exact `Origin`, for the socket | any other site, since the same-origin policy does not cover WebSockets |
//! | the token of the link | other local users |

mod files;
mod tab;

pub use tab::Tab;

use crate::listener::{self, HANDSHAKE_TIMEOUT};
use crate::{Error, Relay};
use bytes::Bytes;
use http_body_util::Full;
use hyper::body::Incoming;
use hyper::header::{HOST, HeaderName, ORIGIN};
use hyper::server::conn::http1;
use hyper::service::service_fn;
use hyper::{Request, StatusCode};
use hyper_util::rt::{TokioIo, TokioTimer};
use protocol::external::Reply;
use std::convert::Infallible;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use tab::Admission;
use tokio::net::TcpStream;
use tokio::sync::mpsc;
use tokio_tungstenite::tungstenite::handshake::server::create_response_with_body;

type Response = hyper::Response<Full<Bytes>>;

/// The page's port. Its tasks run on the current Tokio runtime until it ends.
pub struct Page {
    /// The URL to open. The token is in its fragment, which a browser never sends.
    pub link: String,
    tabs: mpsc::Receiver<Tab>,
}

struct Site {
    dir: PathBuf,
    /// The address, as a browser writes it in `Host`.
    host: String,
    admission: Admission,
}

impl Page {
    /// Serves the built site in `dir` on a port, or on any free one if `port` is 0.
    ///
    /// # Errors
    /// The directory has no `index.html` or has the clients' files, or the port is in use.
    pub async fn start(dir: &Path, port: u16) -> Result<Page, Error> {
        let index = dir.join(files::INDEX);
        files::read(&index).map_err(|error| Error::File(index, error))?;
        let (socket, address) =
            listener::bind(port.into()).await.map_err(|error| Error::Listen(port.into(), error))?;
        let host = address.to_string().trim_end_matches(":80").to_owned();
        let (admission, tabs) = Admission::new().map_err(Error::Token)?;
        let link = format!("http://{host}/#connect={}", admission.token);
        let site = Arc::new(Site { dir: dir.to_owned(), host, admission });
        tokio::spawn(listener::accept(socket, move |stream| site.clone().serve(stream)));
        Ok(Page { link, tabs })
    }

    /// Waits for a tab that has the token. There is no cluster until then, so the relay's calls are aborted.
    pub async fn next_tab(&mut self, relay: &mut Relay) -> Tab {
        loop {
            tokio::select! {
                // What is left of the previous tab's calls must not reach the next cluster.
                biased;
                Some((id, _)) = relay.messages.recv() => relay.router.deliver(id, Reply::Aborted),
                Some(tab) = self.tabs.recv() => return tab,
            }
        }
    }
}

impl Site {
    async fn serve(self: Arc<Site>, stream: TcpStream) {
        let service =
            service_fn(|request| std::future::ready(Ok::<_, Infallible>(self.clone().respond(request))));
        let mut builder = http1::Builder::new();
        builder.timer(TokioTimer::new()).header_read_timeout(HANDSHAKE_TIMEOUT);
        // A protocol error concerns only this client, to which hyper reports it.
        let _ = builder.serve_connection(TokioIo::new(stream), service).with_upgrades().await;
    }

    fn respond(self: Arc<Site>, request: Request<Incoming>) -> Response {
        let has = |name: HeaderName, value: &str| request.headers().get_all(name).iter().eq([value]);
        if !has(HOST, &self.host) {
            return error(StatusCode::FORBIDDEN, "wrong Host: open the link that etcdscope has printed");
        } else if request.uri().path() != protocol::socket::PATH {
            return files::respond(&self.dir, request.method(), request.uri().path());
        } else if !has(ORIGIN, &format!("http://{}", self.host)) {
            return error(StatusCode::FORBIDDEN, "wrong Origin");
        }
        let Ok(response) = create_response_with_body(&request, Full::default) else {
            return error(StatusCode::BAD_REQUEST, "not a WebSocket handshake");
        };
        tokio::spawn(async move { self.admission.admit(hyper::upgrade::on(request)).await });
        response
    }
}

fn error(status: StatusCode, reason: &str) -> Response {
    let mut response = Response::new(format!("{reason}\n").into());
    *response.status_mut() = status;
    response
}
