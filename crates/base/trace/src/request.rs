//! The subject of a trace: a request and the client that sent it.

use serde::{Deserialize, Serialize};

/// The request that started a trace.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[allow(missing_docs, reason = "each variant documents its fields")]
pub enum Request {
    /// A request to the API server. `target` is the path, with or without the query.
    Http { method: String, target: String },
    /// One of the calls of an etcdctl command. `operands` are separated by spaces and include the subcommand, if any.
    Etcdctl { command: String, operands: String },
    /// An external program's call to etcd. `method` is a name such as `Put`, and `key` is empty if it has none.
    Grpc { method: String, key: String },
}

impl Request {
    /// Describes a request to the API server.
    pub fn http(method: &str, target: &str) -> Request {
        Request::Http { method: method.to_owned(), target: target.to_owned() }
    }

    /// Describes an etcdctl command.
    pub fn etcdctl(command: &str, operands: &str) -> Request {
        Request::Etcdctl { command: command.to_owned(), operands: operands.to_owned() }
    }

    /// Returns the HTTP method, the etcdctl command or the gRPC method.
    pub fn verb(&self) -> &str {
        let (Request::Http { method: verb, .. }
        | Request::Etcdctl { command: verb, .. }
        | Request::Grpc { method: verb, .. }) = self;
        verb
    }

    /// Returns the HTTP request target, the etcdctl operands or the key.
    pub fn target(&self) -> &str {
        let (Request::Http { target, .. }
        | Request::Etcdctl { operands: target, .. }
        | Request::Grpc { key: target, .. }) = self;
        target
    }

    /// Returns the target without its query.
    pub fn path(&self) -> &str {
        self.target().split('?').next().unwrap_or_default()
    }

    /// Reports whether the client calls etcd itself, without an API server.
    pub fn is_direct(&self) -> bool {
        !matches!(self, Request::Http { .. })
    }
}

/// The sender of a request.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Client {
    /// kubectl, in any terminal.
    #[default]
    Kubectl,
    /// etcdctl, in any terminal.
    Etcdctl,
    /// curl, in the named terminal process.
    Terminal(String),
    /// The named cluster component, such as `kube-scheduler`.
    Component(String),
    /// The named program outside the simulation, such as `Helm`.
    External(String),
}

impl Client {
    /// Identifies the peer of a connection by its process name. Terminals are named `terminal` or `terminal N`.
    pub fn from_process(name: &str) -> Client {
        if name.starts_with("terminal") {
            Client::Terminal(name.into())
        } else {
            Client::Component(name.into())
        }
    }

    /// Returns the name of the program or process.
    pub fn name(&self) -> &str {
        match self {
            Client::Kubectl => "kubectl",
            Client::Etcdctl => "etcdctl",
            Client::Terminal(name) | Client::Component(name) | Client::External(name) => name,
        }
    }

    /// Reports whether the client is a command or a program that the user ran.
    pub fn is_user(&self) -> bool {
        !matches!(self, Client::Component(_))
    }
}
