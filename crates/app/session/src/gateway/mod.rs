//! A simulated client that acts for programs outside the simulation.
//!
//! Each call is a task with a connection of its own, in a process that is named after the program. The gateway passes
//! requests and responses on unchanged. If a server fails, it aborts the call and invents no status.

mod caller;
mod grpc;
mod grpc_trace;
mod http;

use caller::{Caller, Endpoint, Replies};
use cluster::World;
use futures::FutureExt;
use futures::channel::mpsc;
use protocol::external::{CallId, Headers, Message, Reply, Server};
use std::collections::{BTreeMap, BTreeSet};

/// Processes are never removed, so the programs beyond this many share one.
const MAX_PROGRAMS: usize = 64;
const MAX_NAME: usize = 32;
/// The name of a program that gives none.
const UNNAMED: &str = "client";

#[derive(Default)]
pub struct Gateway {
    calls: BTreeMap<CallId, Call>,
    programs: BTreeSet<String>,
    replies: Replies,
}

struct Call {
    task: sim::Task<()>,
    /// Only a gRPC call receives from it.
    requests: mpsc::UnboundedSender<grpc::Data>,
}

impl Gateway {
    /// Starts, continues or closes a call. Data for an unknown call is ignored. A new call replaces one with its ID.
    pub fn handle(&mut self, id: CallId, message: Message, world: &World) {
        let (requests, incoming) = mpsc::unbounded();
        let (caller, work);
        match message {
            Message::Close => return self.close(id),
            Message::GrpcData { data, end } => {
                if let Some(call) = self.calls.get(&id) {
                    let _ = call.requests.unbounded_send((data.into(), end)); // The call may have ended.
                }
                return;
            }
            Message::Connect(server) => {
                caller = self.caller(id, server, &Headers::new(), world);
                work = hold_connection(caller.clone()).boxed_local();
            }
            Message::Http { server, method, target, headers, body } => {
                caller = self.caller(id, server, &headers, world);
                let request = wire::http::Request { method, target, headers, ..Default::default() };
                work = http::call(caller.clone(), request.with_body(body)).boxed_local();
            }
            Message::GrpcOpen { member, path, headers } => {
                caller = self.caller(id, Server::Member(member), &headers, world);
                work = grpc::call(caller.clone(), path, headers, incoming).boxed_local();
            }
        }
        self.close(id);
        let task = caller.process.clone().spawn(async move {
            if work.await.is_none() {
                caller.reply(Reply::Aborted);
            }
        });
        self.calls.insert(id, Call { task, requests });
    }

    pub fn take_replies(&mut self) -> Vec<(CallId, Reply)> {
        self.replies.take()
    }

    fn close(&mut self, id: CallId) {
        if let Some(call) = self.calls.remove(&id) {
            call.task.abort();
        }
    }

    fn caller(&mut self, id: CallId, server: Server, headers: &Headers, world: &World) -> Caller {
        let name = program_name(wire::http::header(headers, "user-agent").unwrap_or_default());
        if self.programs.len() < MAX_PROGRAMS {
            self.programs.insert(name.to_owned());
        }
        let program = if self.programs.contains(name) { name } else { UNNAMED };
        Caller {
            id,
            program: program.to_owned(),
            process: world.sim().process(&format!("external {program}")),
            endpoint: Endpoint::of(server, world),
            replies: self.replies.clone(),
        }
    }
}

/// Connects, and returns `None` once the server has closed the connection.
async fn hold_connection(caller: Caller) -> Option<()> {
    let conn = caller.dial().await?;
    caller.reply(Reply::Connected);
    while conn.recv().await.is_some() {}
    None
}

/// Returns the first word of a User-Agent, such as `Helm` for `Helm/4.2.0`.
fn program_name(user_agent: &str) -> &str {
    let is_safe = |byte: &u8| byte.is_ascii_alphanumeric() || b"-_.".contains(byte);
    match user_agent.bytes().take(MAX_NAME).take_while(is_safe).count() {
        0 => UNNAMED,
        length => &user_agent[..length],
    }
}

#[test]
fn a_program_is_named_after_its_user_agent() {
    let agents = ["kubectl/v1.36.2 (linux/amd64)", "e2e.test/v0", "my-operator", "<b>", "é", ""];
    assert_eq!(
        agents.map(program_name),
        ["kubectl", "e2e.test", "my-operator", "client", "client", "client"]
    );
    assert_eq!(program_name(&"x".repeat(99)).len(), 32);
}
