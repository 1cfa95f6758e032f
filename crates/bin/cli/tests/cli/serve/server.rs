//! Starts `etcdscope serve`, and connects to it as a real client does.

use bytes::Bytes;
use http_body_util::Full;
use hyper::body::Incoming;
use hyper::client::conn::http2;
use hyper::{Request, Response};
use hyper_util::rt::{TokioExecutor, TokioIo};
use std::io::{BufRead, BufReader};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::sync::Arc;
use tokio::io::{AsyncRead, AsyncReadExt, AsyncWrite, AsyncWriteExt};
use tokio::net::TcpStream;
use tokio_rustls::TlsConnector;
use tokio_rustls::client::TlsStream;
use tokio_rustls::rustls::pki_types::pem::PemObject;
use tokio_rustls::rustls::pki_types::{CertificateDer, PrivateKeyDer};
use tokio_rustls::rustls::{ClientConfig, RootCertStore, crypto};

pub fn empty_dir(name: &str) -> PathBuf {
    let dir = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("serve-{name}"));
    let _ = std::fs::remove_dir_all(&dir);
    std::fs::create_dir_all(&dir).unwrap();
    dir
}

pub fn command(dir: &Path, arguments: &str) -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_etcdscope"));
    command.current_dir(dir).args(arguments.split(' '));
    command
}

pub struct Server {
    pub process: Child,
    pub dir: PathBuf,
    /// The `host:port` of the first API server, or of the first member if there is none.
    pub address: String,
    /// The link to the page, with `--page`.
    pub link: Option<String>,
}

impl Server {
    pub fn start(dir: PathBuf, flags: &str) -> Server {
        let mut command = command(&dir, &format!("serve --dir . --members 1 {flags}"));
        let mut process = command.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().unwrap();
        let line = BufReader::new(process.stdout.take().unwrap()).lines().next().unwrap().unwrap();
        let ready: serde_json::Value = serde_json::from_str(&line).unwrap();
        let url = ready["apiservers"][0].as_str().or(ready["members"][0].as_str()).unwrap();
        Server {
            process,
            dir,
            link: ready["page"].as_str().map(Into::into),
            address: url.split_once("://").unwrap().1.to_owned(),
        }
    }

    /// Connects with the client certificate of `identity`, and offers one application protocol.
    pub async fn tls(&self, identity: Option<&Server>, protocol: &str) -> TlsStream<TcpStream> {
        let mut roots = RootCertStore::empty();
        roots.add(CertificateDer::from_pem_file(self.dir.join("ca.crt")).unwrap()).unwrap();
        #[expect(deprecated, reason = "it is the provider of the relay")]
        let builder = ClientConfig::builder_with_provider(crypto::ring::default_provider().into());
        let builder = builder.with_safe_default_protocol_versions().unwrap().with_root_certificates(roots);
        let mut config = match identity {
            None => builder.with_no_client_auth(),
            Some(Server { dir, .. }) => {
                let certificate = CertificateDer::from_pem_file(dir.join("client.crt")).unwrap();
                let key = PrivateKeyDer::from_pem_file(dir.join("client.key")).unwrap();
                builder.with_client_auth_cert(vec![certificate], key).unwrap()
            }
        };
        config.alpn_protocols = vec![protocol.into()];
        let stream = TcpStream::connect(&self.address).await.unwrap();
        TlsConnector::from(Arc::new(config)).connect("127.0.0.1".try_into().unwrap(), stream).await.unwrap()
    }

    pub async fn http2(&self) -> Client {
        let io = TokioIo::new(self.tls(Some(self), "h2").await);
        let (sender, connection) = http2::handshake(TokioExecutor::new(), io).await.unwrap();
        tokio::spawn(connection);
        Client(sender)
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        let _ = self.process.kill();
        let _ = self.process.wait();
    }
}

pub struct Client(http2::SendRequest<Full<Bytes>>);

impl Client {
    /// Sends a request as the administrator.
    pub async fn rest(&mut self, method: &str, target: &str, body: impl Into<Bytes>) -> Response<Incoming> {
        let request = Request::builder()
            .method(method)
            .uri(format!("https://127.0.0.1{target}"))
            .header("authorization", "Bearer etcdscope-admin")
            .header("user-agent", "my-operator/1.0")
            .header("content-type", "application/json");
        self.0.send_request(request.body(Full::new(body.into())).unwrap()).await.unwrap()
    }

    pub async fn grpc(&mut self, method: &str, body: Bytes) -> Response<Incoming> {
        let request = Request::post(format!("https://127.0.0.1/etcdserverpb.{method}"))
            .header("content-type", "application/grpc");
        self.0.send_request(request.body(Full::new(body)).unwrap()).await.unwrap()
    }
}

/// Sends bytes, and returns what arrives until the connection ends, followed by its error if it has one.
pub async fn exchange(mut stream: impl AsyncRead + AsyncWrite + Unpin, request: &str) -> String {
    // A server that refuses the client may have closed the connection already.
    let _ = stream.write_all(request.as_bytes()).await;
    let mut response = Vec::new();
    let error = stream.read_to_end(&mut response).await.err().map(|error| error.to_string());
    String::from_utf8_lossy(&response).into_owned() + &error.unwrap_or_default()
}
