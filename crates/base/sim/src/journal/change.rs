//! One entry of the journal.

use super::Refusal;
use crate::{Cause, Ctx, Time, Writer};
use bytes::Bytes;
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use trace::Request;

/// A Kubernetes object, as the API server last stored it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ObjectName {
    /// Such as `Pod`.
    pub kind: String,
    /// Empty for a cluster-scoped object.
    pub namespace: String,
    /// `metadata.name`.
    pub name: String,
    /// The kind and the name in its controller reference, or else in its first owner reference.
    pub owner: Option<(String, String)>,
}

/// An etcd key. All changes of the key share it.
#[derive(Debug, Default)]
pub struct Subject {
    /// The key.
    pub key: Bytes,
    /// `None` unless an API server has written the key.
    pub object: RefCell<Option<ObjectName>>,
    /// The IDs of its latest put and of its latest deletion; 0 for none.
    pub(super) written: Cell<u64>,
    pub(super) deleted: Cell<u64>,
}

/// What happened to a key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Effect {
    /// A value was stored.
    Put {
        /// The key's version; 1 if this created it.
        version: i64,
        /// The length of the value, in bytes.
        size: u32,
    },
    /// The key was deleted.
    Delete,
    /// Nothing was written, because another write of the key came first.
    Conflict {
        /// Whether the API server tried again. If not, it responded with 409.
        retried: bool,
    },
    /// Nothing was written, because the API server refused a component's request.
    Refused(Rc<Refusal>),
}

/// The request during which a change was made.
#[derive(Debug)]
pub struct TracedRequest {
    /// The request.
    pub request: Request,
    /// A span of its trace.
    pub ctx: Ctx,
    /// Whether the writer sent it. If not, the server made the change in addition to the requested one.
    pub is_writers: bool,
    /// Whether the change passed an update strategy. That tells an eviction's write of the status from its deletion.
    pub is_update: bool,
}

/// A change of one key, or an attempt that wrote nothing.
#[derive(Clone, Debug)]
pub struct Change {
    /// Increases from 1.
    pub id: u64,
    /// The revision that holds it. For an attempt, the newest revision at that time.
    pub revision: i64,
    /// When the first member applied it.
    pub time: Time,
    /// The key.
    pub subject: Rc<Subject>,
    /// What happened to the key.
    pub effect: Effect,
    /// Who wrote.
    pub writer: Rc<Writer>,
    /// Why. The triggers of a write are earlier revisions.
    pub cause: Cause,
    /// The IDs of the newest commands that its causes lead back to, in ascending order.
    pub commands: Rc<[u64]>,
    /// `None` for a server's own work, which is not traced.
    pub request: Option<Rc<TracedRequest>>,
}

impl Change {
    /// Reports whether it changed the key.
    pub fn is_write(&self) -> bool {
        matches!(self.effect, Effect::Put { .. } | Effect::Delete)
    }

    /// Returns the attempts that it stands for, if the API server refused them.
    pub fn refusal(&self) -> Option<&Rc<Refusal>> {
        if let Effect::Refused(refusal) = &self.effect { Some(refusal) } else { None }
    }

    /// Returns a span of the request's trace, which may have been evicted.
    pub fn ctx(&self) -> Option<Ctx> {
        self.request.as_ref().map(|request| request.ctx)
    }
}
