//! `lock` and `elect`: keys below a name, each tied to the lease of its session; the oldest holds the lock or leads
//! (clientv3 `concurrency`, etcdctl `lock_command.go`, `elect_command.go`).

use super::get;
use crate::{BAD_ARGS, Call, ExitError, GENERIC, RunResult};
use bytes::Bytes;
use etcd_client::WatchOptions;
use futures::channel::oneshot;
use futures::future::{pending, select};
use gocompat::strconv::quote_bytes;
use shell::Signals;
use std::pin::pin;
use std::rc::Rc;
use trace::{Finding, Turn};
use wire::etcdserverpb::compare::{CompareResult, CompareTarget, TargetUnion};
use wire::etcdserverpb::range_request::{SortOrder, SortTarget};
use wire::etcdserverpb::*;
use wire::mvccpb::KeyValue;
use wire::rpc::Status;

/// TTL of a session's lease, in seconds.
const DEFAULT_TTL: i64 = 60;
const CANCELED: &str = "context canceled";
const SIGINT: i32 = 2;
const DELETE: i32 = 1;

/// A key under the lock or election prefix, attached to the session's lease.
struct QueuedKey<'a> {
    call: &'a Call,
    key: Bytes,
    is_lock: bool,
    /// The key's create revision. The lowest is first in the queue.
    created: i64,
}

/// Selects the oldest or newest key with this prefix created up to revision `upto` (0: any).
fn by_age(prefix: &Bytes, order: SortOrder, upto: i64) -> RangeRequest {
    RangeRequest {
        key: prefix.clone(),
        range_end: wire::prefix_end(prefix),
        limit: 1,
        sort_order: order as i32,
        sort_target: SortTarget::Create as i32,
        max_create_revision: upto,
        ..RangeRequest::default()
    }
}

fn op(request: request_op::Request) -> RequestOp {
    RequestOp { request: Some(request) }
}

fn created_at(key: &Bytes, revision: i64) -> Compare {
    Compare {
        result: CompareResult::Equal as i32,
        target: CompareTarget::Create as i32,
        key: key.clone(),
        target_union: Some(TargetUnion::CreateRevision(revision)),
        ..Compare::default()
    }
}

fn failure(text: &str) -> ExitError {
    ExitError(GENERIC, text.to_owned())
}

impl<'a> QueuedKey<'a> {
    /// Joins the queue under `prefix`. The same transaction runs `read`, whose first key is returned.
    async fn join(
        call: &'a Call,
        lease: i64,
        prefix: &Bytes,
        value: &str,
        read: Option<RangeRequest>,
    ) -> Result<(QueuedKey<'a>, Option<KeyValue>), Status> {
        use request_op::Request::{RequestPut, RequestRange};
        let key: Bytes = [prefix, format!("{lease:x}").as_bytes()].concat().into();
        let get = RangeRequest { key: key.clone(), ..RangeRequest::default() };
        let put =
            PutRequest { key: key.clone(), value: value.to_owned().into(), lease, ..Default::default() };
        let branch = |first| [first].into_iter().chain(read.clone().map(RequestRange)).map(op).collect();
        let txn = TxnRequest {
            compare: vec![created_at(&key, 0)],
            success: branch(RequestPut(put)),
            failure: branch(RequestRange(get)),
        };
        let r = call.client.txn(None, txn).await?;
        let first_key = |i: usize| match r.responses.get(i)?.response.as_ref()? {
            response_op::Response::ResponseRange(range) => range.kvs.first().cloned(),
            _ => None,
        };
        let created = first_key(0).map_or(r.header.map_or(0, |h| h.revision), |own| own.create_revision);
        Ok((QueuedKey { call, key, is_lock: read.is_some(), created }, first_key(1)))
    }

    fn note(&self, turn: Turn) {
        let (name, key) = (self.call.args()[0].clone(), String::from_utf8_lossy(&self.key).into());
        self.call.note(Finding::Queued { is_lock: self.is_lock, name, key, turn });
    }

    /// Waits until all older keys are deleted (`waitDeletes`). This key may be gone too by then.
    async fn wait_for_turn(&self, prefix: &Bytes) -> Result<(), ExitError> {
        while let Some((last, revision)) = self.before(prefix).await? {
            self.note(Turn::Behind(String::from_utf8_lossy(&last).into()));
            self.wait_for_deletion(last, revision).await?;
        }
        Ok(())
    }

    /// Returns the preceding key in the queue and the revision of the read.
    async fn before(&self, prefix: &Bytes) -> Result<Option<(Bytes, i64)>, Status> {
        let newest = by_age(prefix, SortOrder::Descend, self.created - 1);
        let r = self.call.client.auxiliary().range(None, newest).await?;
        let revision = r.header.map_or(0, |h| h.revision);
        Ok(r.kvs.first().map(|kv| (kv.key.clone(), revision)))
    }

    async fn wait_for_deletion(&self, key: Bytes, revision: i64) -> Result<(), ExitError> {
        let options = WatchOptions { key, start_revision: revision, ..WatchOptions::default() };
        let mut watcher = self.call.client.auxiliary().watcher(None, options);
        while let Some(r) = watcher.recv().await.transpose()? {
            if r.compact_revision != 0 {
                return Err(failure(wire::rpc::errors::COMPACTED.text));
            }
            if r.events.iter().any(|e| e.r#type == DELETE) {
                return Ok(());
            }
        }
        Err(failure("lost watcher waiting for delete"))
    }

    async fn get(&self) -> Result<RangeResponse, Status> {
        self.call
            .client
            .auxiliary()
            .range(None, RangeRequest { key: self.key.clone(), ..RangeRequest::default() })
            .await
    }

    async fn unlock(&self) -> Result<(), Status> {
        let delete = DeleteRangeRequest { key: self.key.clone(), ..Default::default() };
        self.call.client.delete_range(None, delete).await.map(drop)
    }

    /// Deletes the key, unless someone has created it again.
    async fn resign(&self) -> Result<(), Status> {
        let compare = vec![created_at(&self.key, self.created)];
        let delete = DeleteRangeRequest { key: self.key.clone(), ..Default::default() };
        let success = vec![op(request_op::Request::RequestDeleteRange(delete))];
        self.call.client.txn(None, TxnRequest { compare, success, failure: vec![] }).await.map(drop)
    }
}

/// A lease that is kept alive. Its end interrupts nothing: only a holder that waits for a signal notices it.
struct Session {
    lease: i64,
    expired: oneshot::Receiver<()>,
    signals: Rc<Signals>,
}

/// Runs `work` in a new session whose lease lasts `ttl` seconds.
async fn in_session(call: &Call, ttl: i64, work: impl AsyncFnOnce(Session) -> RunResult) -> RunResult {
    let lease = call.client.auxiliary().lease_grant(None, LeaseGrantRequest { ttl, id: 0 }).await?.id;
    let (alive, expired) = oneshot::channel();
    let mut responses = call.client.auxiliary().lease_keep_alive(None, lease);
    let keep_alive = async {
        while responses.recv().await.is_some() {}
        drop(alive);
        pending().await
    };
    let work = work(Session { lease, expired, signals: call.cmd.signals() });
    select(pin!(work), pin!(keep_alive)).await.factor_first().0
}

fn prefix(name: &str) -> Bytes {
    format!("{name}/").into()
}

/// Waits for the lock, and returns the revision at which it was known to be held (`Mutex.Lock`).
async fn acquire<'a>(
    call: &'a Call,
    session: &Session,
    prefix: &Bytes,
) -> Result<(QueuedKey<'a>, i64), ExitError> {
    let oldest = by_age(prefix, SortOrder::Ascend, 0);
    let (queued, owner) = QueuedKey::join(call, session.lease, prefix, "", Some(oldest)).await?;
    let created = queued.created;
    if owner.is_none_or(|owner| owner.create_revision == created) {
        return Ok((queued, created));
    }
    let wait = async {
        queued.wait_for_turn(prefix).await?;
        Ok(queued.get().await?)
    };
    let waited = session.signals.or(wait).await.unwrap_or_else(|| Err(failure(CANCELED)));
    match waited {
        Ok(own) if own.kvs.is_empty() => Err(failure("mutex: session is expired")),
        Ok(own) => Ok((queued, own.header.map_or(0, |h| h.revision))),
        Err(error) => {
            let _ = queued.unlock().await; // The first error is reported.
            Err(error)
        }
    }
}

pub(crate) async fn lock(call: &Call) -> RunResult {
    let Some((name, command)) = call.args().split_first() else {
        let text = "lock takes a lock name argument and an optional command to execute";
        return Err(ExitError(BAD_ARGS, text.to_owned()));
    };
    let ttl = Some(call.flags.int("ttl")).filter(|ttl| *ttl > 0).unwrap_or(DEFAULT_TTL);
    let work = async |session: Session| {
        let (held, revision) = acquire(call, &session, &prefix(name)).await?;
        held.note(Turn::Held);
        if let Some((program, args)) = command.split_first() {
            call.cmd.shell.export("ETCD_LOCK_KEY", &String::from_utf8_lossy(&held.key));
            call.cmd.shell.export("ETCD_LOCK_REV", &revision.to_string());
            let ran = run(call, &session.signals, program, args).await;
            let unlocked = held.unlock().await.map(|()| held.note(Turn::Released));
            ran?;
            unlocked?;
            return Ok(0);
        }
        let own = held.get().await?;
        if own.kvs.is_empty() {
            return Err(failure("lock lost on init"));
        }
        call.print(get::get_text(call, &own, false)?).await?;
        if session.signals.or(session.expired).await.is_some() {
            return Err(failure("session expired"));
        }
        held.unlock().await?;
        held.note(Turn::Released);
        Ok(0)
    };
    in_session(call, ttl, work).await
}

/// Runs the command of `lock`. A signal ends it, because the shell signals whole process groups.
async fn run(call: &Call, signals: &Signals, program: &str, args: &[String]) -> Result<(), ExitError> {
    if !call.cmd.exists(program) {
        let program = quote_bytes(program.as_bytes());
        return Err(failure(&format!("exec: {program}: executable file not found in $PATH")));
    }
    let io = shell::Io { stdin: shell::Input::empty(), ..call.cmd.io.clone() };
    match signals.or(call.cmd.run(program, args.to_vec(), &io)).await {
        Some(0) => Ok(()),
        Some(status) => Err(ExitError(status, format!("exit status {status}"))),
        None if signals.take() == Some(SIGINT) => Err(ExitError(255, "signal: interrupt".to_owned())),
        None => Err(ExitError(255, "signal: terminated".to_owned())),
    }
}

pub(crate) async fn elect(call: &Call) -> RunResult {
    let listen = call.flags.on("listen");
    let bad = |text: &str| Err(ExitError(BAD_ARGS, text.to_owned()));
    match call.args() {
        [_] if !listen => bad("no proposal argument but -l not set"),
        [_, _] if listen => bad("proposal given but -l is set"),
        [name] => {
            let work = async |session: Session| {
                session.signals.or(observe(call, &prefix(name))).await.unwrap_or(Ok(0))
            };
            in_session(call, DEFAULT_TTL, work).await
        }
        [name, proposal] => {
            in_session(call, DEFAULT_TTL, async |session| {
                campaign(call, session, &prefix(name), proposal).await
            })
            .await
        }
        _ => bad("elect takes one election name argument and an optional proposal argument"),
    }
}

/// Waits to become the leader, and resigns on a signal. Unlike a lock, it does not check that its key still exists.
async fn campaign(call: &Call, session: Session, prefix: &Bytes, proposal: &str) -> RunResult {
    let (queued, _) = QueuedKey::join(call, session.lease, prefix, proposal, None).await?;
    if session.signals.or(queued.wait_for_turn(prefix)).await.transpose()?.is_none() {
        let _ = queued.resign().await; // The cancellation is reported.
        return Err(failure(CANCELED));
    }
    queued.note(Turn::Held);
    call.print(get::get_text(call, &queued.get().await?, false)?).await?;
    if session.signals.or(session.expired).await.is_some() {
        return Err(failure("elect: session expired"));
    }
    queued.resign().await?;
    queued.note(Turn::Released);
    Ok(0)
}

/// Prints each leader and its proposals.
async fn observe(call: &Call, prefix: &Bytes) -> RunResult {
    let lost = || failure("elect: observer lost");
    loop {
        let oldest = call
            .client
            .auxiliary()
            .range(None, by_age(prefix, SortOrder::Ascend, 0))
            .await
            .map_err(|_| lost())?;
        let mut header = oldest.header.unwrap_or_default();
        let leader = match oldest.kvs.first() {
            Some(kv) => kv.clone(),
            None => {
                let range_end = wire::prefix_end(prefix);
                let first =
                    first_put(call, prefix.clone(), range_end, header.revision).await.ok_or_else(lost)?;
                header.revision = first.mod_revision;
                first
            }
        };
        let options = WatchOptions {
            key: leader.key.clone(),
            start_revision: header.revision + 1,
            ..WatchOptions::default()
        };
        let elected = RangeResponse { header: Some(header), kvs: vec![leader], ..RangeResponse::default() };
        call.print(get::get_text(call, &elected, false)?).await?;
        let mut watcher = call.client.watcher(None, options);
        'leads: loop {
            let r = watcher.recv().await.and_then(Result::ok).ok_or_else(lost)?;
            for e in r.events {
                if e.r#type == DELETE {
                    break 'leads;
                }
                let proposed = RangeResponse {
                    header: r.header,
                    kvs: e.kv.into_iter().collect(),
                    ..RangeResponse::default()
                };
                call.print(get::get_text(call, &proposed, false)?).await?;
            }
        }
    }
}

/// Waits for the first put in the range, starting at `revision`.
async fn first_put(call: &Call, key: Bytes, range_end: Bytes, revision: i64) -> Option<KeyValue> {
    let options = WatchOptions { key, range_end, start_revision: revision, ..WatchOptions::default() };
    let mut watcher = call.client.watcher(None, options);
    while let Some(Ok(r)) = watcher.recv().await {
        if let Some(e) = r.events.into_iter().find(|e| e.r#type != DELETE) {
            return e.kv;
        }
    }
    None
}
