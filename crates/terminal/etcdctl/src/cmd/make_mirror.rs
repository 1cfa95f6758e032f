//! `etcdctl make-mirror`: copies a prefix to another cluster, then replicates its changes (clientv3
//! `mirror`).

use crate::log::LIBRARY;
use crate::{BAD_ARGS, Call, ExitError, GENERIC, RunResult};
use bytes::Bytes;
use etcd_client::WatchOptions;
use sim::Duration;
use std::cell::Cell;
use wire::etcdserverpb::range_request::{SortOrder, SortTarget};
use wire::etcdserverpb::*;

/// Keys per response during the initial copy.
const BATCH: i64 = 1000;
const DELETE: i32 = 1;

struct Mirror<'a> {
    call: &'a Call,
    to: etcd_client::Client,
    prefix: &'a str,
    dest_prefix: &'a str,
    /// Number of changes replicated.
    total: Cell<u64>,
}

pub(crate) async fn make(call: &Call) -> RunResult {
    let [destination] = call.args() else {
        return Err(ExitError(BAD_ARGS, "make-mirror takes one destination argument".to_owned()));
    };
    let (prefix, dest_prefix) = (call.flags.get("prefix"), call.flags.get("dest-prefix"));
    let nowhere = call.flags.on("no-dest-prefix");
    if nowhere && !dest_prefix.is_empty() {
        let text = "`--dest-prefix` and `--no-dest-prefix` cannot be set at the same time, choose one";
        return Err(ExitError(BAD_ARGS, text.to_owned()));
    }
    let (user, password) = (call.flags.get("dest-user"), call.flags.get("dest-password"));
    let user = super::auth::credentials(&call.cmd, user, password, "Destination Password: ").await?;
    let connector = call.connector.with_prefix(&call.cmd, &call.flags, "dest-", user)?;
    let start = call.flags.int("rev") - 1;
    let to = connector.dial(&call.cmd, &call.log, LIBRARY, vec![destination.clone()]);
    let mirror = Mirror {
        call,
        to: connector.login(&to).await?,
        prefix,
        dest_prefix: if start <= 0 && !nowhere && dest_prefix.is_empty() { prefix } else { dest_prefix },
        total: Cell::new(0),
    };
    call.note(trace::Finding::Mirrors(destination.clone()));
    let reporting = mirror.report_progress();
    let copying = async {
        let from = if start > 0 { start } else { mirror.base().await? };
        mirror.updates(from).await
    };
    futures::pin_mut!(reporting, copying);
    futures::future::select(copying, reporting).await.factor_first().0
}

impl Mirror<'_> {
    /// Prints the number of mirrored keys every 30 s.
    async fn report_progress(&self) -> Result<i32, ExitError> {
        loop {
            self.call.cmd.sim().sleep(Duration::from_secs(30)).await;
            self.call.print(format!("{}\n", self.total.get())).await?;
        }
    }

    fn renamed(&self, key: &Bytes) -> Bytes {
        let (from, to) = (self.prefix.as_bytes(), self.dest_prefix.as_bytes());
        key.strip_prefix(from).map_or_else(|| key.clone(), |rest| [to, rest].concat().into())
    }

    fn put(&self, kv: &wire::mvccpb::KeyValue) -> PutRequest {
        PutRequest { key: self.renamed(&kv.key), value: kv.value.clone(), ..PutRequest::default() }
    }

    /// Copies the existing keys and returns their revision.
    async fn base(&self) -> Result<i64, ExitError> {
        let client = &self.call.client;
        let look = if self.prefix.is_empty() { "foo" } else { self.prefix };
        let look = RangeRequest { key: look.to_owned().into(), ..RangeRequest::default() };
        let revision = client.range(None, look).await?.header.map_or(0, |h| h.revision);
        let mut key =
            Bytes::from(if self.prefix.is_empty() { "\0".to_owned() } else { self.prefix.to_owned() });
        loop {
            let request = RangeRequest {
                key,
                range_end: wire::prefix_end(self.prefix.as_bytes()),
                limit: BATCH,
                revision,
                sort_order: SortOrder::Ascend as i32,
                sort_target: SortTarget::Key as i32,
                ..RangeRequest::default()
            };
            let page = client.range(None, request).await?;
            for kv in &page.kvs {
                self.to.put(None, self.put(kv)).await?;
                self.total.set(self.total.get() + 1);
            }
            match page.kvs.last() {
                Some(last) if page.more => key = [&last.key[..], &[0]].concat().into(),
                _ => return Ok(revision),
            }
        }
    }

    /// Mirrors changes after a revision, one transaction per revision.
    async fn updates(&self, after: i64) -> RunResult {
        let key = if self.prefix.is_empty() { "\0" } else { self.prefix };
        let mut watcher = self.call.client.watcher(
            None,
            WatchOptions {
                key: key.to_owned().into(),
                range_end: wire::prefix_end(self.prefix.as_bytes()),
                start_revision: after + 1,
                ..WatchOptions::default()
            },
        );
        while let Some(response) = watcher.recv().await {
            let response = response?;
            if response.compact_revision != 0 {
                let text = "etcdserver: mvcc: required revision has been compacted";
                return Err(ExitError(GENERIC, text.to_owned()));
            }
            let revision = |e: &wire::mvccpb::Event| e.kv.as_ref().map_or(0, |kv| kv.mod_revision);
            let most = usize::try_from(self.call.flags.int("max-txn-ops")).unwrap_or(0).max(1);
            for same in response.events.chunk_by(|a, b| revision(a) == revision(b)) {
                for part in same.chunks(most) {
                    let op = |e: &wire::mvccpb::Event| {
                        let kv = e.kv.clone().unwrap_or_default();
                        let request = if e.r#type == DELETE {
                            let key = self.renamed(&kv.key);
                            request_op::Request::RequestDeleteRange(DeleteRangeRequest {
                                key,
                                ..Default::default()
                            })
                        } else {
                            request_op::Request::RequestPut(self.put(&kv))
                        };
                        RequestOp { request: Some(request) }
                    };
                    let txn = TxnRequest { success: part.iter().map(op).collect(), ..TxnRequest::default() };
                    self.to.txn(None, txn).await?;
                    self.total.set(self.total.get() + part.len() as u64);
                }
            }
        }
        Ok(GENERIC)
    }
}
