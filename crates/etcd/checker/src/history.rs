//! Records the operations of concurrent clients and checks them against etcd's consistency guarantees.

use crate::linearizability::{self, Operation, Verdict};
use crate::register::{Register, RegisterInput, RegisterOutput};
use bytes::Bytes;
use etcd_client::Client;
use indexmap::IndexMap;
use serde::{Deserialize, Serialize};
use sim::{Ctx, Detail, Sim, Time, TraceId};
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;
use wire::etcdserverpb::compare::{CompareResult, CompareTarget, TargetUnion};
use wire::etcdserverpb::*;
use wire::rpc::{Code, Status};

/// A recorded operation on a single key.
#[derive(Clone, Debug, PartialEq)]
pub struct RecordedOp {
    /// The key. Each key is checked independently.
    pub key: Bytes,
    /// The operation. Its timestamps come from a logical clock, so they are unique within the history.
    pub op: Operation<RegisterInput, RegisterOutput>,
    /// The revision in the response header, or 0 if there was no response.
    pub revision: i64,
    /// Whether the operation changed the store.
    pub wrote: bool,
    /// The virtual time of the call.
    pub called: Time,
    /// The virtual time of the response or the error.
    pub returned: Option<Time>,
    /// The error, if the operation failed.
    pub error: Option<Status>,
    /// The trace of the request, if traces are recorded.
    pub trace: Option<TraceId>,
}

impl RecordedOp {
    /// Returns whether the operation failed with an error that proves that it had no effect.
    pub fn rejected(&self) -> bool {
        let ambiguous = [Code::Unavailable, Code::DeadlineExceeded, Code::Canceled, Code::Unknown];
        self.error.as_ref().is_some_and(|status| !ambiguous.contains(&status.code))
    }
}

/// The operations of all clients, in call order. Clones share the same history.
#[derive(Clone)]
pub struct History(Rc<RefCell<Recorder>>);

struct Recorder {
    sim: Sim,
    all: Vec<RecordedOp>,
    clock: u64,
}

impl Recorder {
    fn tick(&mut self) -> u64 {
        self.clock += 1;
        self.clock
    }
}

/// A violation of etcd's revision guarantees.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
pub enum RevisionError {
    /// Two acknowledged writes have the same revision.
    #[error("operations {0} and {1} both wrote revision {2}")]
    Duplicate(usize, usize, i64),
    /// An operation started after another had returned, but was ordered before it.
    #[error(
        "operation {later} at revision {later_revision} began after operation {earlier} had returned with revision {earlier_revision}"
    )]
    OutOfOrder {
        /// Index of the operation that returned first.
        earlier: usize,
        /// The revision of the earlier operation.
        earlier_revision: i64,
        /// Index of the operation that started later.
        later: usize,
        /// The revision of the later operation.
        later_revision: i64,
    },
}

/// No linearization was found for the operations on a key.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum LinearizabilityError {
    /// No order explains the response of the operation with this index.
    #[error("no order of the operations explains the response of operation {0}")]
    Impossible(usize),
    /// The search reached its step limit for a key, and found no violation for the others.
    #[error("the search reached its step limit")]
    Unknown,
}

impl History {
    /// Creates an empty history. Operations are traced if `sim` records traces.
    pub fn new(sim: &Sim) -> History {
        History(Rc::new(RefCell::new(Recorder { sim: sim.clone(), all: Vec::new(), clock: 0 })))
    }

    /// Wraps `client` so that its operations are recorded under the client ID `number`.
    pub fn client(&self, number: u32, client: Client) -> RecordingClient {
        RecordingClient { history: self.clone(), number, client: client.with_client_stages() }
    }

    /// Returns the recorded operations in call order.
    pub fn operations(&self) -> Vec<RecordedOp> {
        self.0.borrow().all.clone()
    }

    /// Returns the numbers of operations that have succeeded and that have failed.
    pub fn counts(&self) -> (usize, usize) {
        let all = &self.0.borrow().all;
        (
            all.iter().filter(|n| n.op.output.is_some()).count(),
            all.iter().filter(|n| n.error.is_some()).count(),
        )
    }

    /// Checks that the operations on each key are linearizable, searching at most `max_steps` steps per key.
    ///
    /// Each write without a response can double the search, so those that `may_have_applied` rules out are omitted.
    /// That cannot hide a violation.
    pub fn check_linearizable(
        &self,
        max_steps: u64,
        may_have_applied: impl Fn(&RecordedOp) -> bool,
    ) -> Result<(), LinearizabilityError> {
        let all = &self.0.borrow().all;
        let mut keys: BTreeMap<&Bytes, Vec<usize>> = BTreeMap::new();
        for (i, n) in all.iter().enumerate() {
            // A read without a response does not constrain the order.
            if n.op.output.is_some()
                || n.op.input != RegisterInput::Read && !n.rejected() && may_have_applied(n)
            {
                keys.entry(&n.key).or_default().push(i);
            }
        }
        let mut result = Ok(());
        for indexes in keys.into_values() {
            let ops: Vec<_> = indexes.iter().map(|i| all[*i].op.clone()).collect();
            match linearizability::check(&Register, &ops, max_steps) {
                Verdict::Linearizable(_) => {}
                Verdict::Violation { stuck, .. } => {
                    return Err(LinearizabilityError::Impossible(indexes[stuck]));
                }
                Verdict::Unknown(_) => result = Err(LinearizabilityError::Unknown),
            }
        }
        result
    }

    /// Checks that every write has a unique revision and that revisions respect real-time order.
    pub fn check_revisions(&self) -> Result<(), RevisionError> {
        let all = &self.0.borrow().all;
        let mut by_revision: IndexMap<i64, usize> = IndexMap::new();
        for (i, n) in all.iter().enumerate().filter(|(_, n)| n.wrote) {
            if let Some(other) = by_revision.insert(n.revision, i) {
                return Err(RevisionError::Duplicate(other, i, n.revision));
            }
        }
        let completed_by = |time: fn(&RecordedOp) -> u64| {
            let mut completed: Vec<usize> = (0..all.len()).filter(|i| all[*i].revision > 0).collect();
            completed.sort_by_key(|i| time(&all[*i]));
            completed
        };
        let (by_return, by_call) = (completed_by(|n| n.op.ret), completed_by(|n| n.op.call));
        let (mut done, mut highest) = (by_return.iter().peekable(), None::<usize>);
        for later in by_call {
            while let Some(i) = done.next_if(|i| all[**i].op.ret < all[later].op.call) {
                if highest.is_none_or(|h| all[h].revision < all[*i].revision) {
                    highest = Some(*i);
                }
            }
            if let Some(earlier) = highest
                && (all[later].revision < all[earlier].revision
                    || all[later].wrote && all[later].revision == all[earlier].revision)
            {
                return Err(RevisionError::OutOfOrder {
                    earlier,
                    earlier_revision: all[earlier].revision,
                    later,
                    later_revision: all[later].revision,
                });
            }
        }
        Ok(())
    }
}

/// An etcd client that records its operations. Created by [`History::client`].
#[derive(Clone)]
pub struct RecordingClient {
    history: History,
    number: u32,
    client: Client,
}

impl History {
    /// Records an operation on something other than an etcd key, such as a field of a Kubernetes object.
    ///
    /// `send` performs it, with the trace context of `request`. It has no revision.
    pub async fn record(
        &self,
        client: u32,
        key: &Bytes,
        input: RegisterInput,
        request: trace::Request,
        send: impl AsyncFnOnce(Option<Ctx>) -> Result<RegisterOutput, Status>,
    ) -> Result<RegisterOutput, Status> {
        let (i, ctx) = self.begin(client, key, input, || request);
        let output = send(ctx).await.inspect_err(|s| self.record_failure(i, s))?;
        self.end(i, output.clone(), None, false);
        Ok(output)
    }

    fn begin(
        &self,
        client: u32,
        key: &Bytes,
        input: RegisterInput,
        request: impl FnOnce() -> trace::Request,
    ) -> (usize, Option<Ctx>) {
        let mut recorder = self.0.borrow_mut();
        recorder.sim.set_cause(sim::Cause::from_origin(sim::Origin::Periodic));
        let (call, called, traces) = (recorder.tick(), recorder.sim.now(), recorder.sim.trace());
        let sender = || trace::Client::Component(format!("client{client}"));
        let ctx = (traces.detail() != Detail::Off).then(|| traces.begin(request(), sender()));
        recorder.all.push(RecordedOp {
            key: key.clone(),
            op: Operation { client, input, call, output: None, ret: call },
            revision: 0,
            wrote: false,
            called,
            returned: None,
            error: None,
            trace: ctx.map(|ctx| ctx.trace),
        });
        (recorder.all.len() - 1, ctx)
    }

    fn end(&self, i: usize, output: RegisterOutput, header: Option<ResponseHeader>, wrote: bool) {
        let mut recorder = self.0.borrow_mut();
        let (ret, now) = (recorder.tick(), recorder.sim.now());
        let n = &mut recorder.all[i];
        n.op.ret = ret;
        n.returned = Some(now);
        n.op.output = Some(output);
        n.revision = header.map_or(0, |h| h.revision);
        n.wrote = wrote;
    }

    fn record_failure(&self, i: usize, status: &Status) {
        let mut recorder = self.0.borrow_mut();
        recorder.all[i].returned = Some(recorder.sim.now());
        recorder.all[i].error = Some(status.clone());
    }
}

impl RecordingClient {
    fn begin(&self, verb: &'static str, key: &Bytes, input: RegisterInput) -> (usize, Option<Ctx>) {
        let request = || trace::Request::etcdctl(verb, &String::from_utf8_lossy(key));
        self.history.begin(self.number, key, input, request)
    }

    /// Reads a key with a linearizable read.
    pub async fn read(&self, key: &Bytes) -> Result<Option<Bytes>, Status> {
        self.range(key, false).await
    }

    /// Reads a key with a serializable read, which may be stale. It is checked like a linearizable read.
    pub async fn read_serializable(&self, key: &Bytes) -> Result<Option<Bytes>, Status> {
        self.range(key, true).await
    }

    async fn range(&self, key: &Bytes, serializable: bool) -> Result<Option<Bytes>, Status> {
        let (i, ctx) = self.begin("get", key, RegisterInput::Read);
        let req = RangeRequest { key: key.clone(), serializable, ..Default::default() };
        let r = self.client.range(ctx, req).await.inspect_err(|s| self.history.record_failure(i, s))?;
        let value = r.kvs.first().map(|kv| kv.value.clone());
        self.history.end(i, RegisterOutput::Value(value.clone()), r.header, false);
        Ok(value)
    }

    /// Writes a key.
    pub async fn write(&self, key: &Bytes, value: Bytes) -> Result<(), Status> {
        let (i, ctx) = self.begin("put", key, RegisterInput::Write(value.clone()));
        let req = PutRequest { key: key.clone(), value, ..Default::default() };
        let r = self.client.put(ctx, req).await.inspect_err(|s| self.history.record_failure(i, s))?;
        self.history.end(i, RegisterOutput::Done, r.header, true);
        Ok(())
    }

    /// Deletes a key.
    pub async fn delete(&self, key: &Bytes) -> Result<(), Status> {
        let (i, ctx) = self.begin("del", key, RegisterInput::Delete);
        let req = DeleteRangeRequest { key: key.clone(), ..Default::default() };
        let r =
            self.client.delete_range(ctx, req).await.inspect_err(|s| self.history.record_failure(i, s))?;
        self.history.end(i, RegisterOutput::Done, r.header, r.deleted > 0);
        Ok(())
    }

    /// Atomically writes `new` if the current value is `expected`. Returns whether the write happened.
    pub async fn compare_and_swap(
        &self,
        key: &Bytes,
        expected: Option<Bytes>,
        new: Bytes,
    ) -> Result<bool, Status> {
        let (i, ctx) =
            self.begin("txn", key, RegisterInput::Cas { expected: expected.clone(), new: new.clone() });
        let (target, operand) = match expected {
            Some(v) => (CompareTarget::Value, TargetUnion::Value(v)),
            None => (CompareTarget::Version, TargetUnion::Version(0)),
        };
        let compare = Compare {
            result: CompareResult::Equal as i32,
            target: target as i32,
            key: key.clone(),
            target_union: Some(operand),
            ..Default::default()
        };
        let put = PutRequest { key: key.clone(), value: new, ..Default::default() };
        let put = RequestOp { request: Some(request_op::Request::RequestPut(put)) };
        let txn = TxnRequest { compare: vec![compare], success: vec![put], failure: vec![] };
        let r = self.client.txn(ctx, txn).await.inspect_err(|s| self.history.record_failure(i, s))?;
        self.history.end(i, RegisterOutput::Swapped(r.succeeded), r.header, r.succeeded);
        Ok(r.succeeded)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn record(h: &History, call: u64, ret: u64, revision: i64, wrote: bool) {
        let input = if wrote { RegisterInput::Write("x".into()) } else { RegisterInput::Read };
        let output = Some(if wrote { RegisterOutput::Done } else { RegisterOutput::Value(None) });
        let op = Operation { client: 0, input, call, output, ret };
        let (called, returned, error, trace) = Default::default();
        h.0.borrow_mut().all.push(RecordedOp {
            key: "k".into(),
            op,
            revision,
            wrote,
            called,
            returned,
            error,
            trace,
        });
    }

    #[test]
    fn detects_duplicate_and_out_of_order_revisions() {
        let h = History::new(&Sim::new(0));
        record(&h, 0, 10, 2, true);
        record(&h, 5, 20, 3, true);
        record(&h, 11, 12, 2, false);
        record(&h, 21, 22, 3, false);
        assert_eq!(h.check_revisions(), Ok(()));
        record(&h, 23, 24, 2, false);
        assert!(matches!(h.check_revisions(), Err(RevisionError::OutOfOrder { later: 4, .. })));
        let h = History::new(&Sim::new(0));
        record(&h, 0, 10, 2, true);
        record(&h, 5, 20, 2, true);
        assert_eq!(h.check_revisions(), Err(RevisionError::Duplicate(0, 1, 2)));
    }
}
