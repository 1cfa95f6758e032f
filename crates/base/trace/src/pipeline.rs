//! The order of the phases of each type of request.

use crate::phase::Phase;
use serde::{Deserialize, Serialize};

/// The fixed sequence of phases of a type of request.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Pipeline {
    /// A POST to an API server, which creates an object.
    #[default]
    Write,
    /// A write that starts from a stored object: a PUT, a PATCH, a DELETE, a binding or an eviction.
    Update,
    /// A get, list or watch on an API server.
    Read,
    /// A request from etcdctl that becomes a log entry.
    EtcdWrite,
    /// A request from etcdctl that does not.
    EtcdRead,
    /// etcdctl's request for a watcher.
    EtcdWatch,
}

impl Pipeline {
    /// Returns the phases in order.
    pub fn phases(self) -> &'static [Phase] {
        use Phase::*;
        match self {
            Pipeline::Write => &[Request, Admission, Key, Encode, Encrypt, Replicate, Store, Respond, Notify],
            Pipeline::Update => {
                &[Request, Read, Admission, Encode, Encrypt, Replicate, Store, Respond, Notify]
            }
            Pipeline::Read => &[Request, Route, ReadIndex, Range, Decrypt, Decode, Cache, Respond],
            Pipeline::EtcdWrite => &[Request, Replicate, Store, Respond, Notify],
            Pipeline::EtcdRead => &[Request, ReadIndex, Range, Respond],
            Pipeline::EtcdWatch => &[Request, Notify, Respond],
        }
    }

    /// Returns the position of a phase, from 0.
    pub fn position(self, phase: Phase) -> Option<usize> {
        self.phases().iter().position(|other| *other == phase)
    }

    /// Returns the phase that a lesson or a link means by `phase`. An update shows its key in Read.
    pub fn counterpart(self, phase: Phase) -> Option<Phase> {
        match (self, phase) {
            (Pipeline::Update, Phase::Key) => Some(Phase::Read),
            (_, Phase::Client) => Some(Phase::Client),
            _ => self.position(phase).map(|_| phase),
        }
    }

    /// Reports whether the client talks to etcd without an API server.
    pub fn is_direct(self) -> bool {
        !matches!(self, Pipeline::Write | Pipeline::Update | Pipeline::Read)
    }

    /// Reports whether the request can create a revision.
    pub fn is_write(self) -> bool {
        matches!(self, Pipeline::Write | Pipeline::Update | Pipeline::EtcdWrite)
    }
}
