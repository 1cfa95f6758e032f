//! `lock` and `elect`: keys below a name, each tied to the lease of its session; the oldest holds the lock or leads
//! (clientv3 `concurrency`, etcdctl `lock_command.go`, `elect_command.go`).

use super::get;
use crate::{BAD_ARGS, Call, ExitError, GENERIC, RunResult, error_text};
use bytes::Bytes;
use etcd_client::WatchOptions;
use gocompat::strconv::quote_bytes;
use shell::Signals;
use wire::etcdserverpb::compare::{CompareResult, CompareTarget, TargetUnion};
use wire::etcdserverpb::range_request::{SortOrder, SortTarget};
use wire::etcdserverpb::*;
use wire::mvccpb::KeyValue;
use wire::rpc::Status;

/// TTL of a candidate's lease, in seconds.
const ELECT_TTL: i64 = 60;
const DELETE: i32 = 1;

/// A key under the lock or election prefix, attached to the session's lease.
struct QueuedKey<'a> {
    call: &'a Call,
    key: Bytes,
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

impl<'a> QueuedKey<'a> {
    /// Joins the queue under `prefix` and waits until this key is first. Leaves the queue on a signal.
    async fn acquire(
        call: &'a Call,
        signals: &Signals,
        lease: i64,
        prefix: &Bytes,
        value: &str,
    ) -> Result<QueuedKey<'a>, ExitError> {
        let key: Bytes = [prefix, format!("{lease:x}").as_bytes()].concat().into();
        let op = |request| RequestOp { request: Some(request) };
        let get = RangeRequest { key: key.clone(), ..RangeRequest::default() };
        let put =
            PutRequest { key: key.clone(), value: value.to_owned().into(), lease, ..Default::default() };
        let new = Compare {
            result: CompareResult::Equal as i32,
            target: CompareTarget::Create as i32,
            key: key.clone(),
            target_union: Some(TargetUnion::CreateRevision(0)),
            ..Compare::default()
        };
        let txn = TxnRequest {
            compare: vec![new],
            success: vec![op(request_op::Request::RequestPut(put))],
            failure: vec![op(request_op::Request::RequestRange(get))],
        };
        let r = call.client.txn(call.ctx, txn).await?;
        let created = r.header.map_or(0, |h| h.revision);
        let held = QueuedKey { call, key, created };
        let first = async {
            while let Some((last, revision)) = held.before(prefix).await? {
                held.wait_for_deletion(last, revision).await;
            }
            Ok::<(), Status>(())
        };
        let Some(first) = signals.or(first).await else {
            held.release().await?;
            return Err(ExitError(GENERIC, "context canceled".to_owned()));
        };
        first?;
        Ok(held)
    }

    /// Returns the preceding key in the queue and the revision of the read.
    async fn before(&self, prefix: &Bytes) -> Result<Option<(Bytes, i64)>, Status> {
        let newest = by_age(prefix, SortOrder::Descend, self.created - 1);
        let r = self.call.client.range(self.call.ctx, newest).await?;
        let revision = r.header.map_or(0, |h| h.revision);
        Ok(r.kvs.first().map(|kv| (kv.key.clone(), revision)))
    }

    async fn wait_for_deletion(&self, key: Bytes, revision: i64) {
        let options = WatchOptions { key, start_revision: revision, ..WatchOptions::default() };
        let mut watcher = self.call.client.watcher(self.call.ctx, options);
        while let Some(Ok(r)) = watcher.recv().await {
            if r.events.iter().any(|e| e.r#type == DELETE) {
                return;
            }
        }
    }

    async fn release(self) -> Result<(), Status> {
        let del = DeleteRangeRequest { key: self.key, ..Default::default() };
        self.call.client.delete_range(self.call.ctx, del).await.map(drop)
    }

    /// Prints the key as `get` does.
    async fn show(&self) -> Result<(), ExitError> {
        let get = RangeRequest { key: self.key.clone(), ..RangeRequest::default() };
        let r = self.call.client.range(self.call.ctx, get).await?;
        if r.kvs.is_empty() {
            return Err(ExitError(GENERIC, "lock lost on init".to_owned()));
        }
        self.call.print(get::get_text(self.call, &r, false)?).await
    }
}

/// Grants a lease. The returned future keeps it alive and completes when it expires.
async fn session(call: &Call, ttl: i64) -> Result<(i64, impl Future<Output = ()>), ExitError> {
    let r = call.client.lease_grant(call.ctx, LeaseGrantRequest { ttl, id: 0 }).await?;
    let mut beats = call.client.lease_keep_alive(call.ctx, r.id);
    Ok((r.id, async move { while beats.recv().await.is_some() {} }))
}

fn prefix(name: &str) -> Bytes {
    format!("{name}/").into()
}

pub(crate) async fn lock(call: &Call) -> RunResult {
    let Some((name, command)) = call.args().split_first() else {
        let text = "lock takes a lock name argument and an optional command to execute";
        return Err(ExitError(BAD_ARGS, text.to_owned()));
    };
    let (lease, alive) = session(call, call.flags.int("ttl")).await?;
    let signals = call.cmd.signals();
    let work = async {
        let held = QueuedKey::acquire(call, &signals, lease, &prefix(name), "").await?;
        let Some((program, args)) = command.split_first() else {
            held.show().await?;
            signals.arrive().await;
            held.release().await?;
            return Ok(0);
        };
        if !call.cmd.exists(program) {
            held.release().await?;
            let program = quote_bytes(program.as_bytes());
            return Err(ExitError(GENERIC, format!("exec: {program}: executable file not found in $PATH")));
        }
        let shell = &call.cmd.shell;
        shell.export("ETCD_LOCK_KEY", &String::from_utf8_lossy(&held.key));
        shell.export("ETCD_LOCK_REV", &held.created.to_string());
        let io = shell::Io { stdin: shell::Input::empty(), ..call.cmd.io.clone() };
        let status = signals.or(call.cmd.run(program, args.to_vec(), &io)).await;
        held.release().await?;
        match status {
            Some(0) => Ok(0),
            Some(status) => Err(ExitError(status, format!("exit status {status}"))),
            None => Err(ExitError(255, "signal: terminated".to_owned())),
        }
    };
    race(work, alive, "session expired").await
}

/// Runs `work` until it finishes or the session ends.
async fn race(
    work: impl Future<Output = RunResult>,
    session: impl Future<Output = ()>,
    lost: &str,
) -> RunResult {
    futures::pin_mut!(work, session);
    match futures::future::select(work, session).await {
        futures::future::Either::Left((r, _)) => r,
        futures::future::Either::Right(_) => Err(ExitError(GENERIC, lost.to_owned())),
    }
}

pub(crate) async fn elect(call: &Call) -> RunResult {
    let listen = call.flags.on("listen");
    let bad = |text: &str| Err(ExitError(BAD_ARGS, text.to_owned()));
    match call.args() {
        [_] if !listen => bad("no proposal argument but -l not set"),
        [_, _] if listen => bad("proposal given but -l is set"),
        [name] => observe(call, &prefix(name)).await,
        [name, proposal] => {
            let (lease, alive) = session(call, ELECT_TTL).await?;
            let signals = call.cmd.signals();
            let work = async {
                let held = QueuedKey::acquire(call, &signals, lease, &prefix(name), proposal).await?;
                held.show().await?;
                signals.arrive().await;
                held.release().await?;
                Ok(0)
            };
            race(work, alive, "elect: session expired").await
        }
        _ => bad("elect takes one election name argument and an optional proposal argument"),
    }
}

/// Prints each leader and its proposals.
async fn observe(call: &Call, prefix: &Bytes) -> RunResult {
    let lost = || ExitError(GENERIC, "elect: observer lost".to_owned());
    loop {
        let r = call.client.range(call.ctx, by_age(prefix, SortOrder::Ascend, 0)).await;
        let r = r.map_err(|_| lost())?;
        let header = r.header;
        let revision = header.map_or(0, |h| h.revision);
        let leader = match r.kvs.into_iter().next() {
            Some(kv) => (kv, revision + 1),
            None => {
                let range_end = wire::prefix_end(prefix);
                let first = first_put(call, prefix.clone(), range_end, revision).await.ok_or_else(lost)?;
                let from = first.mod_revision + 1;
                (first, from)
            }
        };
        let show = |kv: KeyValue| {
            let r = RangeResponse { header, kvs: vec![kv], ..RangeResponse::default() };
            get::get_text(call, &r, false)
        };
        let options =
            WatchOptions { key: leader.0.key.clone(), start_revision: leader.1, ..WatchOptions::default() };
        call.print(show(leader.0)?).await?;
        let mut watcher = call.client.watcher(call.ctx, options);
        'leads: loop {
            let r = watcher.recv().await.ok_or_else(lost)?;
            let r = r.map_err(|e| ExitError(GENERIC, error_text(&e)))?;
            for e in r.events {
                if e.r#type == DELETE {
                    break 'leads;
                }
                call.print(show(e.kv.unwrap_or_default())?).await?;
            }
        }
    }
}

/// Waits for the first put in the range, starting at `revision`.
async fn first_put(call: &Call, key: Bytes, range_end: Bytes, revision: i64) -> Option<KeyValue> {
    let options = WatchOptions { key, range_end, start_revision: revision, ..WatchOptions::default() };
    let mut watcher = call.client.watcher(call.ctx, options);
    while let Some(Ok(r)) = watcher.recv().await {
        if let Some(e) = r.events.into_iter().find(|e| e.r#type != DELETE) {
            return e.kv;
        }
    }
    None
}
