//! `etcdscope serve --page`, with the test in the place of the tab.

use super::server::{Server, command, empty_dir, exchange};
use super::{ETCD, VERSION, assert_has};
use futures::{SinkExt, StreamExt};
use protocol::external::Reply;
use protocol::socket::{OTHER_TAB, RESET, WRONG_TOKEN, Welcome};
use protocol::{Command, Input, external};
use tokio::net::TcpStream;
use tokio_tungstenite::tungstenite::client::IntoClientRequest;
use tokio_tungstenite::tungstenite::{Error, Message};
use tokio_tungstenite::{WebSocketStream, client_async};

type Socket = WebSocketStream<TcpStream>;

struct Site {
    server: Server,
    host: String,
    token: String,
}

impl Site {
    fn start(name: &str) -> Site {
        let dir = empty_dir(name);
        std::fs::create_dir_all(dir.join("site/learn/en")).unwrap();
        std::fs::write(dir.join("site/learn/en/index.html"), "<p>the answers").unwrap();
        std::fs::write(dir.join("site/index.html"), "<p>the page").unwrap();
        Site::of(Server::start(dir, &format!("{ETCD} --page site")))
    }

    fn of(server: Server) -> Site {
        let link = server.link.clone().unwrap();
        let (host, token) = link.strip_prefix("http://").unwrap().split_once("/#connect=").unwrap();
        Site { server, host: host.into(), token: token.into() }
    }

    async fn get(&self, host: &str, path: &str) -> String {
        let request = format!("GET {path} HTTP/1.1\r\nHost: {host}\r\nConnection: close\r\n\r\n");
        exchange(TcpStream::connect(&self.host).await.unwrap(), &request).await
    }

    /// Opens the socket, or returns the status of the refusal.
    async fn socket(&self, host: &str, origin: Option<&str>) -> Result<Socket, u16> {
        let mut request = format!("ws://{host}/connect").into_client_request().unwrap();
        request.headers_mut().extend(origin.map(|origin| (hyper::header::ORIGIN, origin.parse().unwrap())));
        match client_async(request, TcpStream::connect(&self.host).await.unwrap()).await {
            Err(Error::Http(response)) => Err(response.status().as_u16()),
            result => Ok(result.unwrap().0),
        }
    }

    /// Connects as a tab does, or returns the close code.
    async fn tab(&self, token: &str) -> Result<(Socket, Welcome), u16> {
        let mut socket = self.socket(&self.host, Some(&format!("http://{}", self.host))).await.unwrap();
        socket.send(Message::text(token)).await.unwrap();
        match socket.next().await.unwrap().unwrap() {
            Message::Close(frame) => Err(frame.unwrap().code.into()),
            welcome => Ok((socket, serde_json::from_slice(&welcome.into_data()).unwrap())),
        }
    }

    /// Sends a request as a real program does.
    async fn request(&self) -> String {
        exchange(self.server.tls(Some(&self.server), "http/1.1").await, VERSION).await
    }
}

/// Accepts connections until a request arrives, and then sends the message that `respond` returns for its call.
async fn serve(tab: &mut Socket, respond: impl Fn(u64) -> Message) {
    loop {
        match protocol::decode(&tab.next().await.unwrap().unwrap().into_data()).unwrap() {
            Command::Input(Input::External(id, external::Message::Connect(_))) => {
                tab.send(reply(id, Reply::Connected)).await.unwrap()
            }
            Command::Input(Input::External(id, external::Message::Http { .. })) => {
                return tab.send(respond(id)).await.unwrap();
            }
            _ => {}
        }
    }
}

fn reply(id: u64, reply: Reply) -> Message {
    Message::binary(protocol::encode(&vec![(id, reply)]))
}

#[tokio::test]
async fn a_wrong_host_is_refused() {
    let site = Site::start("host");
    assert_has(&site.get(&site.host, "/").await, "<p>the page");
    for host in ["rebound.example", "localhost"].map(|name| site.host.replace("127.0.0.1", name)) {
        assert_has(&site.get(&host, "/").await, "403 Forbidden");
        for origin in [&host, &site.host] {
            assert_eq!(site.socket(&host, Some(&format!("http://{origin}"))).await.err(), Some(403));
        }
    }
}

#[tokio::test]
async fn a_wrong_origin_is_refused() {
    let site = Site::start("origin");
    let (secure, longer) = (format!("https://{}", site.host), format!("http://{}.example", site.host));
    for origin in [None, Some("null"), Some("http://127.0.0.1:1"), Some(&secure), Some(&longer)] {
        assert_eq!(site.socket(&site.host, origin).await.err(), Some(403), "{origin:?}");
    }
}

#[tokio::test]
async fn only_one_tab_with_this_starts_token_is_admitted() {
    let (site, other) = (Site::start("token"), Site::start("other-token"));
    for token in ["", &site.token[..31], &other.token] {
        assert_eq!(site.tab(token).await.err(), Some(WRONG_TOKEN));
    }
    let (_first, welcome) = site.tab(&site.token).await.unwrap();
    assert_has(&welcome.info.setup, "etcd.env'");
    assert_eq!(site.tab(&site.token).await.err(), Some(OTHER_TAB));
}

#[tokio::test]
async fn the_clients_files_cannot_be_downloaded() {
    let site = Site::start("files");
    let absolute = format!("/{}/client.key", site.server.dir.display());
    assert_has(&site.get(&site.host, "/learn/en/").await, "<p>the answers");
    for path in
        ["/client.key", "/learn/../../client.key", "/../client.key", "/%2e%2e%2fclient.key", &absolute]
    {
        assert_has(&site.get(&site.host, path).await, "404 Not Found");
    }
    let output = command(&site.server.dir, "serve --dir ./site --page site").output().unwrap();
    assert_has(&String::from_utf8_lossy(&output.stderr), "--dir must differ from --page");
}

#[tokio::test]
async fn the_files_of_a_directory_below_the_site_are_not_served() {
    let dir = empty_dir("below-the-site");
    std::fs::create_dir_all(dir.join("learn/cluster")).unwrap();
    std::fs::write(dir.join("index.html"), "<p>the page").unwrap();
    let site = Site::of(Server::start(dir.join("learn/cluster"), &format!("{ETCD} --page ../..")));
    #[cfg(unix)]
    std::os::unix::fs::symlink("learn/cluster/client.key", dir.join("link")).unwrap();
    assert_has(&site.get(&site.host, "/").await, "<p>the page");
    for path in ["/learn/cluster/client.key", "/learn/cluster/etcd.env", "/link"] {
        assert_has(&site.get(&site.host, path).await, "404 Not Found");
    }
}

#[tokio::test]
async fn the_ports_lead_to_the_tab_only_while_it_is_connected() {
    let site = Site::start("tab");
    for last in [Message::Close(None), Message::binary(vec![255])] {
        assert!(!site.request().await.contains("HTTP"));
        let (mut tab, _) = site.tab(&site.token).await.unwrap();
        for ending in [Message::text(RESET), last] {
            let teapot = |id| reply(id, Reply::Head { status: 418, headers: Vec::new(), end: true });
            assert_has(&tokio::join!(site.request(), serve(&mut tab, teapot)).0, "HTTP/1.1 418");
            assert!(!tokio::join!(site.request(), serve(&mut tab, |_| ending.clone())).0.contains("HTTP"));
        }
    }
}
