//! A simulated client that acts for programs outside the simulation.
//!
//! Each call is a task with a connection of its own, in a process that is named after the program. The gateway passes
//! requests and responses on unchanged. If a server fails, it aborts the call and invents no status.
//!
//! The `relay` crate ends TLS and HTTP/2, and turns each real request into the messages of `protocol::external`. They
//! arrive here as ordinary inputs, so a session with real clients can be replayed without them.

mod caller;
mod grpc;
mod grpc_trace;
mod http;
mod program;

use crate::faults::MAX_DELAY;
use caller::{Caller, Endpoint, Replies};
use cluster::World;
use explain::request_trace::is_lease_renewal;
use futures::FutureExt;
use futures::channel::mpsc;
use program::{Program, Run, UNNAMED, program_name};
use protocol::external::{CallId, Headers, Message, Reply, Server};
use protocol::query;
use sim::{Attribution, Cause, Command, Duration, LinkState, Origin};
use std::collections::BTreeMap;
use std::rc::Rc;
use trace::{Client, Request};

/// Processes are never removed, so the programs beyond this many share one name.
const MAX_PROGRAMS: usize = 64;
const ETCD_WATCH: &str = "/etcdserverpb.Watch/Watch";
const KEEP_ALIVE: &str = "/etcdserverpb.Lease/LeaseKeepAlive";

#[derive(Default)]
pub struct Gateway {
    calls: BTreeMap<CallId, Call>,
    programs: BTreeMap<String, Program>,
    replies: Replies,
    started: Option<Rc<Command>>,
}

struct Call {
    task: sim::Task<()>,
    /// Only a gRPC call receives from it.
    requests: mpsc::UnboundedSender<grpc::Data>,
    /// The program, if the call is a watch.
    watcher: Option<String>,
}

#[derive(Clone, Copy, PartialEq)]
enum Purpose {
    /// An idle connection or a lease renewal, which belongs to no command.
    Background,
    Watch,
    Request,
}

impl Gateway {
    /// Starts, continues or closes a call. Data for an unknown call is ignored. A new call replaces one with its ID.
    pub fn handle(&mut self, id: CallId, message: Message, world: &World) {
        let (requests, incoming) = mpsc::unbounded();
        let (purpose, run) = (Purpose::of(&message), Run::of(&message));
        let (caller, work);
        match message {
            Message::Close => return self.close(id),
            Message::CloseAll => {
                return core::mem::take(&mut self.calls).into_values().for_each(|call| call.task.abort());
            }
            Message::GrpcData { data, end } => {
                if let Some(call) = self.calls.get(&id) {
                    let _ = call.requests.unbounded_send((data.into(), end)); // The call may have ended.
                }
                return;
            }
            Message::Connect(server) => {
                caller = self.caller(id, server, &Headers::new(), purpose, run, world);
                work = hold_connection(caller.clone()).boxed_local();
            }
            Message::Http { server, method, target, headers, body, .. } => {
                caller = self.caller(id, server, &headers, purpose, run, world);
                let request = wire::http::Request { method, target, headers, ..Default::default() };
                work = http::call(caller.clone(), request.with_body(body)).boxed_local();
            }
            Message::GrpcOpen { member, path, headers } => {
                caller = self.caller(id, Server::Member(member), &headers, purpose, run, world);
                work = grpc::call(caller.clone(), path, headers, incoming).boxed_local();
            }
        }
        self.close(id);
        let watcher = (purpose == Purpose::Watch).then(|| caller.program.clone());
        let task = caller.process.clone().spawn(async move {
            if caller
                .process
                .sim()
                .attribute(caller.attribution.clone(), core::pin::pin!(work))
                .await
                .is_none()
            {
                caller.reply(Reply::Aborted);
            }
        });
        self.calls.insert(id, Call { task, requests, watcher });
    }

    pub fn take_replies(&mut self) -> Vec<(CallId, Reply)> {
        self.replies.take()
    }

    /// Returns the command that the user has run since the last call, if any.
    pub fn take_started(&mut self) -> Option<Rc<Command>> {
        self.started.take()
    }

    /// Delays what every server sends to a program's watches by `delay` ns. Returns false if it is unknown.
    pub fn delay_watches(&mut self, name: &str, delay: u64, world: &World) -> bool {
        let Some(program) = self.programs.get_mut(name) else { return false };
        program.watch_delay = Duration::from_nanos(delay.min(MAX_DELAY));
        let members = (0..world.etcd().len()).map(|index| world.etcd().process(index));
        for server in world.static_pods().map(|pod| pod.process().clone()).chain(members) {
            let state = LinkState { delay: program.watch_delay, ..LinkState::default() };
            world.sim().net().set_link(server.name(), program.watches.name(), state);
        }
        true
    }

    /// Returns the programs that have a watch or a delay.
    pub fn watching_programs(&self) -> Vec<query::Program> {
        let listed = self.programs.values().filter(|p| !p.watch_delay.is_zero() || self.is_watching(&p.name));
        listed
            .map(|p| query::Program { name: p.name.clone(), watch_delay: p.watch_delay.as_nanos() as u64 })
            .collect()
    }

    fn is_watching(&self, program: &str) -> bool {
        self.calls.values().any(|call| call.watcher.as_deref() == Some(program))
    }

    fn close(&mut self, id: CallId) {
        if let Some(call) = self.calls.remove(&id) {
            call.task.abort();
        }
    }

    fn caller(
        &mut self,
        id: CallId,
        server: Server,
        headers: &Headers,
        purpose: Purpose,
        run: Option<Run>,
        world: &World,
    ) -> Caller {
        let name = name_in(headers);
        let name = if self.programs.len() < MAX_PROGRAMS || self.programs.contains_key(name) {
            name
        } else {
            UNNAMED
        };
        let program = self.programs.entry(name.to_owned()).or_insert_with(|| Program::new(name, world.sim()));
        let is_tool = run.is_some() || matches!(server, Server::Member(_));
        let (cause, run, is_new) = match purpose {
            Purpose::Background => (Cause::from_origin(Origin::Periodic), None, false),
            Purpose::Watch | Purpose::Request => program.join_burst(headers, run),
        };
        let caller = Caller {
            id,
            program: name.to_owned(),
            process: if purpose == Purpose::Watch { &program.watches } else { &program.requests }.clone(),
            attribution: Attribution { writer: Some(program.watches.writer(name)), cause, run },
            endpoint: Endpoint::of(server, world),
            replies: self.replies.clone(),
        };
        // A program that already watches is a controller at work. A tool can run beside its own watch.
        if is_new && (is_tool || !self.is_watching(name)) {
            self.started = caller.attribution.cause.command().cloned();
        }
        caller
    }
}

impl Purpose {
    fn of(message: &Message) -> Purpose {
        match message {
            Message::Http { method, target, headers, .. } => {
                let query = target.split_once('?').unwrap_or_default().1;
                if method == "GET" && apiserver::Query::parse(query).flag("watch") {
                    Purpose::Watch
                } else if is_lease_renewal(
                    &Client::External(name_in(headers).into()),
                    &Request::http(method, target),
                ) {
                    Purpose::Background
                } else {
                    Purpose::Request
                }
            }
            Message::GrpcOpen { path, .. } if path == ETCD_WATCH => Purpose::Watch,
            Message::GrpcOpen { path, .. } if path != KEEP_ALIVE => Purpose::Request,
            _ => Purpose::Background,
        }
    }
}

fn name_in(headers: &Headers) -> &str {
    program_name(wire::http::header(headers, "user-agent").unwrap_or_default())
}

/// Connects, and returns `None` once the server has closed the connection.
async fn hold_connection(caller: Caller) -> Option<()> {
    let conn = caller.dial().await?;
    caller.reply(Reply::Connected);
    while conn.recv().await.is_some() {}
    None
}
