//! An HTTP client on the simulated network: what kubectl, the controllers and curl send their requests with.
//!
//! Every call opens a connection of its own, as a client without a connection pool does; the request travels as text. Of TLS
//! only the version is modelled that both sides agree on.

use bytes::Bytes;
use sim::{Conn, ConnectError, Ctx, Process, Sim};
use std::collections::VecDeque;
use wire::http::{Event, Limits, ParseError, Parser, Request, Response, ResponseHead, Version};

/// Stands for the subject of the client's certificate. No real client sends it.
pub const CERTIFICATE_SUBJECT: &str = "X-Etcdscope-Client-Certificate-Subject";

/// Stands for a connection over TLS that speaks HTTP/1.1 all the same. No real client sends it.
pub const OVER_TLS: &str = "X-Etcdscope-Over-Tls";

/// Why there is no answer.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ClientError {
    /// Nobody listens, or the link is cut.
    #[error("dial tcp {addr}: {}", connect_text(*.error))]
    Connect {
        /// Where to.
        addr: String,
        /// Why.
        error: ConnectError,
    },
    /// No machine has this name: there is no other network than the world's own.
    #[error("dial tcp: lookup {0} on 127.0.0.53:53: no such host")]
    Unknown(String),
    /// The client does not believe the server's certificate, for this reason.
    #[error("{0}")]
    Untrusted(&'static str),
    /// The server closed the connection before it answered.
    #[error("EOF")]
    Closed,
    /// The answer is no HTTP.
    #[error("{0}")]
    Parse(#[from] ParseError),
}

fn connect_text(e: ConnectError) -> &'static str {
    match e {
        ConnectError::Refused => "connect: connection refused",
        ConnectError::Timeout => "i/o timeout",
    }
}

/// A client that runs in a process and talks to one address.
#[derive(Clone)]
pub struct HttpClient {
    sim: Sim,
    process: Process,
    addr: String,
    version: Version,
    headers: Vec<(String, String)>,
}

impl HttpClient {
    /// A client for `addr` (`127.0.0.1:6443`) that does without TLS.
    pub fn new(sim: &Sim, process: &Process, addr: &str) -> HttpClient {
        let (sim, process, addr) = (sim.clone(), process.clone(), addr.to_owned());
        HttpClient { sim, process, addr, version: Version::Http1, headers: Vec::new() }
    }

    /// The same client over TLS, where it offers HTTP/2; every server here takes that.
    #[must_use]
    pub fn with_tls(self) -> HttpClient {
        HttpClient { version: Version::Http2, ..self }
    }

    /// What its connections speak.
    pub fn version(&self) -> Version {
        self.version
    }

    /// The same client, which adds a header to every request that does not have it.
    #[must_use]
    pub fn with_header(mut self, name: &str, value: &str) -> HttpClient {
        self.headers.push((name.to_owned(), value.to_owned()));
        self
    }

    /// The same client, with the subject of its certificate: `CN=kubernetes-admin,O=system:masters`.
    #[must_use]
    pub fn with_certificate(self, subject: &str) -> HttpClient {
        self.with_header(CERTIFICATE_SUBJECT, subject)
    }

    /// The process that it runs in.
    pub fn process(&self) -> &Process {
        &self.process
    }

    /// The address it talks to.
    pub fn addr(&self) -> &str {
        &self.addr
    }

    fn unreached(&self, error: ConnectError) -> ClientError {
        let host = self.addr.rsplit_once(':').map_or(self.addr.as_str(), |a| a.0);
        let ip = host.trim_matches(['[', ']']).parse::<core::net::IpAddr>().is_ok();
        if ip || host == "localhost" || error != ConnectError::Refused {
            return ClientError::Connect { addr: self.addr.clone(), error };
        }
        ClientError::Unknown(host.to_owned())
    }

    async fn send(&self, ctx: Option<Ctx>, mut req: Request) -> Result<Conn, ClientError> {
        if req.header("host").is_none() {
            req.headers.insert(0, ("Host".to_owned(), self.addr.clone()));
        }
        // A field may stand there several times; what the request has itself counts.
        let common = self.headers.iter().filter(|(n, _)| req.header(n).is_none()).cloned();
        let common: Vec<_> = common.collect();
        req.headers.extend(common);
        req.version = self.version;
        let conn =
            self.sim.net().connect(&self.process, &self.addr).await.map_err(|error| self.unreached(error))?;
        conn.send(req.encode(), ctx).await.map_err(|_| ClientError::Closed)?;
        Ok(conn)
    }

    /// Sends a request and reads the whole answer.
    pub async fn request(&self, ctx: Option<Ctx>, req: Request) -> Result<Response, ClientError> {
        let mut stream = self.stream(ctx, req).await?;
        let mut body = Vec::new();
        while let Some(part) = stream.next().await? {
            body.extend_from_slice(&part);
        }
        Ok(stream.head.with_body(body))
    }

    /// Sends a request and reads the head of the answer; the body comes in parts as it arrives.
    pub async fn stream(&self, ctx: Option<Ctx>, req: Request) -> Result<ResponseStream, ClientError> {
        let head_only = req.method == "HEAD";
        let conn = self.send(ctx, req).await?;
        let mut parser = Parser::responses(Limits::default());
        if head_only {
            parser.expect_no_body();
        }
        let mut parts = VecDeque::new();
        let mut ended = false;
        loop {
            while let Some(e) = parser.next_event()? {
                match e {
                    Event::Response(head) => {
                        return ResponseStream { conn, parser, head, parts, ended, last: None }.settled();
                    }
                    Event::Body(b) => parts.push_back(b),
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

/// An answer whose body is still coming.
pub struct ResponseStream {
    conn: Conn,
    parser: Parser,
    /// Status and header fields.
    pub head: ResponseHead,
    parts: VecDeque<Bytes>,
    ended: bool,
    last: Option<Ctx>,
}

impl ResponseStream {
    fn settled(self) -> Result<ResponseStream, ClientError> {
        Ok(self)
    }

    /// The context of the frame that came last: for a watch, the write that caused the event.
    pub fn last_ctx(&self) -> Option<Ctx> {
        self.last
    }

    /// The next part of the body; `None` at its end.
    pub async fn next(&mut self) -> Result<Option<Bytes>, ClientError> {
        loop {
            if let Some(b) = self.parts.pop_front() {
                return Ok(Some(b));
            }
            if self.ended {
                return Ok(None);
            }
            while let Some(e) = self.parser.next_event()? {
                match e {
                    Event::Body(b) => self.parts.push_back(b),
                    Event::End => self.ended = true,
                    Event::Request(_) | Event::Response(_) => {}
                }
            }
            if !self.parts.is_empty() || self.ended {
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
                            self.parts.push_back(b);
                        }
                    }
                    self.ended = true;
                }
            }
        }
    }

    /// Ends it.
    pub fn close(&self) {
        self.conn.close();
    }
}
