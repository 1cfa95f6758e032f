//! Unary gRPC calls to a plugin.
//!
//! Like upstream's, a call waits for the socket to appear until its timeout. Each call has its own connection, so
//! gRPC's reconnection backoff is not modelled.

use crate::{ENDPOINT, Plugin, Request, server};
use bytes::Bytes;
use prost::Message;
use sim::{Conn, Duration, Process};
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;
use wire::grpc::{self, Frame};
use wire::rpc::{Code, Status};

const DIAL_INTERVAL: Duration = Duration::from_millis(500);
const STREAM: u32 = 1;

/// A client of the plugin at one endpoint.
#[derive(Clone)]
pub struct Client {
    /// The calling process.
    pub process: Process,
    /// The socket, as `unix:///PATH`.
    pub endpoint: String,
    /// The time limit of each call.
    pub timeout: Duration,
    /// Receives the socket's path, once for each call that does not find it.
    pub on_dial_error: Rc<dyn Fn(&str)>,
}

/// Maps a path in a container to the path of the same file on the host.
type HostPath = Box<dyn Fn(&str) -> String>;

/// The volumes of each process that runs in a container, by its name.
#[derive(Default)]
struct Mounts(RefCell<BTreeMap<String, HostPath>>);

/// Makes the clients in `process` find their sockets through `host_path`, which maps a container's path to the host's.
pub fn set_mounts(process: &Process, host_path: impl Fn(&str) -> String + 'static) {
    process.sim().extension::<Mounts>().0.borrow_mut().insert(process.name().to_owned(), Box::new(host_path));
}

impl Client {
    fn path(&self) -> &str {
        self.endpoint.strip_prefix("unix://").unwrap_or(&self.endpoint)
    }

    /// Returns the endpoint as the host sees it.
    fn host_endpoint(&self) -> String {
        let mounts = self.process.sim().extension::<Mounts>();
        match (mounts.0.borrow().get(self.process.name()), self.endpoint.strip_prefix("unix://")) {
            (Some(host_path), Some(path)) => format!("unix://{}", host_path(path)),
            _ => self.endpoint.clone(),
        }
    }

    /// Sends a request and waits for the response.
    ///
    /// # Errors
    /// The plugin's error; `DeadlineExceeded` if it is missing or too slow; `Unavailable` if it stops during the call.
    pub async fn call<R: Request>(&self, request: &R) -> Result<R::Response, Status> {
        let sim = self.process.sim();
        let mut connected = false;
        let call = async {
            let mut reported = false;
            let conn = loop {
                match sim.net().connect(&self.process, &self.host_endpoint()).await {
                    Ok(conn) => break conn,
                    Err(_) => {
                        if !std::mem::replace(&mut reported, true) {
                            (self.on_dial_error)(self.path());
                        }
                        sim.sleep(DIAL_INTERVAL).await;
                    }
                }
            };
            connected = true;
            self.exchange(&conn, R::METHOD, grpc::encode_message(request)).await
        };
        let response = sim.timeout(self.timeout, call).await;
        grpc::decode(response.unwrap_or_else(|_| Err(self.deadline_exceeded(connected)))?)
    }

    /// Returns what a Decrypt call would return now, without sending it. For views, which must not affect the cluster.
    ///
    /// # Errors
    /// As for [`Client::call`].
    pub fn preview<R: Request>(&self, request: &R) -> Result<R::Response, Status> {
        let plugin = Plugin::new(self.process.sim());
        let listening = self.host_endpoint() == ENDPOINT && plugin.process().alive();
        if !listening || plugin.process().paused() || plugin.delay() >= self.timeout {
            return Err(self.deadline_exceeded(listening));
        }
        let response = server::handle(&plugin, R::METHOD, request.encode_to_vec().into())?;
        R::Response::decode(response.slice(grpc::PREFIX_LEN..))
            .map_err(|e| Status::new(Code::Internal, e.to_string()))
    }

    /// Sends a length-prefixed request, and returns the response without its prefix.
    async fn exchange(&self, conn: &Conn, method: &str, message: Bytes) -> Result<Bytes, Status> {
        let closed = || Status::new(Code::Unavailable, "error reading from server: EOF");
        let headers = grpc::request_headers(method, "localhost", Some(self.timeout), &[]);
        for frame in [
            Frame::Headers { stream: STREAM, headers, end_stream: false },
            Frame::Data { stream: STREAM, data: message, end_stream: true },
        ] {
            conn.send_now(frame.encode(), None).map_err(|_| closed())?;
        }
        let (trailers, message) = server::read_stream(conn).await.ok_or_else(closed)?;
        grpc::trailers_status(&trailers).ok_or_else(closed)??;
        Ok(message)
    }

    fn deadline_exceeded(&self, connected: bool) -> Status {
        let path = self.path();
        let message = match connected {
            true => "context deadline exceeded".to_owned(),
            false => format!(
                "latest balancer error: connection error: desc = \"transport: Error while dialing: dial unix {path}: \
                 connect: no such file or directory\""
            ),
        };
        Status::new(Code::DeadlineExceeded, message)
    }
}
