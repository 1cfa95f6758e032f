//! An HTTP client on the simulated network.
//!
//! Every request opens a new connection.

use bytes::Bytes;
use core::net::IpAddr;
use sim::{Conn, ConnectError, Ctx, Process, Sim};
use std::collections::VecDeque;
use tls::{ClientConfig, ClientIdentity, DialError, HandshakeError, Subject, Trust};
use wire::http::{Event, Limits, ParseError, Parser, Request, Response, ResponseHead, Version};

/// A failure to obtain a response. `Display` matches Go's `net/http`.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ClientError {
    /// The connection was refused or timed out.
    #[error("dial tcp {addr}: {}", connect_text(*.error))]
    Connect {
        /// The address dialed.
        addr: String,
        /// The cause.
        error: ConnectError,
    },
    /// The host name does not resolve on the simulated network.
    #[error("dial tcp: lookup {0} on 127.0.0.53:53: no such host")]
    Unknown(String),
    /// The TLS handshake failed.
    #[error("{0}")]
    Handshake(HandshakeError),
    /// The server closed the connection before responding.
    #[error("EOF")]
    Closed,
    /// The response is not valid HTTP.
    #[error("{0}")]
    Parse(#[from] ParseError),
}

fn connect_text(e: ConnectError) -> &'static str {
    match e {
        ConnectError::Refused => "connect: connection refused",
        ConnectError::Timeout => "i/o timeout",
    }
}

/// An HTTP client bound to one process and one server address.
#[derive(Clone)]
pub struct HttpClient {
    sim: Sim,
    process: Process,
    addr: String,
    tls: Option<ClientConfig>,
    version: Version,
    headers: Vec<(String, String)>,
}

impl HttpClient {
    /// Creates a plaintext client for `addr`, such as `127.0.0.1:6443`.
    pub fn new(sim: &Sim, process: &Process, addr: &str) -> HttpClient {
        let (sim, process, addr) = (sim.clone(), process.clone(), addr.to_owned());
        HttpClient { sim, process, addr, tls: None, version: Version::Http1, headers: Vec::new() }
    }

    /// Enables TLS with HTTP/2, and accepts any server certificate.
    #[must_use]
    pub fn with_tls(self) -> HttpClient {
        self.with_tls_config(ClientConfig { trust: Trust::Any, ..ClientConfig::default() }, Version::Http2)
    }

    /// Enables TLS with `config`, and negotiates the HTTP `version`.
    #[must_use]
    pub fn with_tls_config(self, config: ClientConfig, version: Version) -> HttpClient {
        HttpClient { tls: Some(config), version, ..self }
    }

    /// Returns the HTTP version in use.
    pub fn version(&self) -> Version {
        self.version
    }

    /// Adds a default header to requests that do not set it.
    #[must_use]
    pub fn with_header(mut self, name: &str, value: &str) -> HttpClient {
        self.headers.push((name.to_owned(), value.to_owned()));
        self
    }

    /// Enables TLS as a component whose certificate has `subject`, such as `CN=kubernetes-admin,O=system:masters`.
    #[must_use]
    pub fn with_certificate(self, subject: &str) -> HttpClient {
        let identity = ClientIdentity::Component(Subject::parse(subject));
        self.with_tls_config(
            ClientConfig { trust: Trust::Any, identity, ..ClientConfig::default() },
            Version::Http2,
        )
    }

    /// Returns the process that owns the client.
    pub fn process(&self) -> &Process {
        &self.process
    }

    /// Returns the address to connect to, with its host name resolved.
    pub fn addr(&self) -> String {
        self.sim.net().resolve_host(&self.addr)
    }

    async fn connect(&self) -> Result<Conn, ClientError> {
        let result = match &self.tls {
            Some(config) => tls::dial(&self.process, &self.addr, Some(config)).await,
            // An HTTPS server decides for itself how to respond to plaintext.
            None => self.sim.net().connect(&self.process, &self.addr).await.map_err(DialError::Connect),
        };
        result.map_err(|error| match error {
            DialError::Handshake(error) => ClientError::Handshake(error),
            DialError::Connect(error) => {
                let resolved = self.addr();
                let host = resolved.rsplit_once(':').map_or(resolved.as_str(), |(host, _)| host);
                if error == ConnectError::Refused && host.trim_matches(['[', ']']).parse::<IpAddr>().is_err()
                {
                    return ClientError::Unknown(host.to_owned());
                }
                ClientError::Connect { addr: self.addr.clone(), error }
            }
        })
    }

    async fn send(&self, ctx: Option<Ctx>, mut req: Request) -> Result<Conn, ClientError> {
        if req.header("host").is_none() {
            req.headers.insert(0, ("Host".to_owned(), self.addr.clone()));
        }
        // Filter before extending, because a default header may be repeated.
        let defaults = self.headers.iter().filter(|(n, _)| req.header(n).is_none()).cloned();
        let defaults: Vec<_> = defaults.collect();
        req.headers.extend(defaults);
        req.version = self.version;
        let conn = self.connect().await?;
        conn.send(req.encode(), ctx).await.map_err(|_| ClientError::Closed)?;
        Ok(conn)
    }

    /// Sends a request and reads the complete response.
    pub async fn request(&self, ctx: Option<Ctx>, req: Request) -> Result<Response, ClientError> {
        let mut stream = self.stream(ctx, req).await?;
        let mut body = Vec::new();
        while let Some(chunk) = stream.next().await? {
            body.extend_from_slice(&chunk);
        }
        Ok(stream.head.with_body(body))
    }

    /// Sends a request and returns once the response headers arrive.
    pub async fn stream(&self, ctx: Option<Ctx>, req: Request) -> Result<ResponseStream, ClientError> {
        let head_only = req.method == "HEAD";
        let conn = self.send(ctx, req).await?;
        let mut parser = Parser::responses(Limits::default());
        if head_only {
            parser.expect_no_body();
        }
        let mut chunks = VecDeque::new();
        let mut ended = false;
        loop {
            while let Some(e) = parser.next_event()? {
                match e {
                    Event::Response(head) => {
                        return Ok(ResponseStream { conn, parser, head, chunks, ended, last: None });
                    }
                    Event::Body(b) => chunks.push_back(b),
                    Event::End => ended = true,
                    Event::Request(_) => {}
                }
            }
            match conn.recv().await {
                Some(frame) => parser.push(&frame.body),
                None => return Err(ClientError::Closed),
            }
        }
    }
}

/// A response with a streaming body.
pub struct ResponseStream {
    conn: Conn,
    parser: Parser,
    /// Status and header fields.
    pub head: ResponseHead,
    chunks: VecDeque<Bytes>,
    ended: bool,
    last: Option<Ctx>,
}

impl ResponseStream {
    /// Returns the trace context of the latest frame. For a watch, this is the write that caused the event.
    pub fn last_ctx(&self) -> Option<Ctx> {
        self.last
    }

    /// Returns the history that the latest frame of a watch comes from.
    pub(crate) fn source(&self) -> sim::history::Seen {
        self.conn.peer_source()
    }

    /// Returns the next chunk of the body, or `None` at its end.
    pub async fn next(&mut self) -> Result<Option<Bytes>, ClientError> {
        loop {
            if let Some(b) = self.chunks.pop_front() {
                return Ok(Some(b));
            }
            if self.ended {
                return Ok(None);
            }
            while let Some(e) = self.parser.next_event()? {
                match e {
                    Event::Body(b) => self.chunks.push_back(b),
                    Event::End => self.ended = true,
                    Event::Request(_) | Event::Response(_) => {}
                }
            }
            if !self.chunks.is_empty() || self.ended {
                continue;
            }
            match self.conn.recv().await {
                Some(frame) => {
                    self.last = frame.ctx;
                    self.parser.push(&frame.body);
                }
                None => {
                    self.parser.push_eof();
                    while let Some(e) = self.parser.next_event()? {
                        if let Event::Body(b) = e {
                            self.chunks.push_back(b);
                        }
                    }
                    self.ended = true;
                }
            }
        }
    }

    /// Returns the connection, for the protocol that follows `101 Switching Protocols`.
    pub fn upgraded(&self) -> &Conn {
        &self.conn
    }

    /// Closes the connection.
    pub fn close(&self) {
        self.conn.close();
    }
}
