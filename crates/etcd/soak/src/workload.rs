//! The clients of the workload.

use crate::{Injector, Workload};
use bytes::Bytes;
use checker::history::History;
use etcd_client::Client;
use sim::{Duration, Process, Rng};
use std::cell::Cell;
use std::rc::Rc;
use wire::etcdserverpb::*;
use wire::rpc::Status;

/// The prefix of every key that the clients write and the watchers watch.
pub(crate) const PREFIX: &str = "soak/";
/// The clients' deadline for a request.
pub(crate) const TIMEOUT: Duration = Duration::from_secs(1);

/// Returns one of the keys whose operations are recorded.
pub(crate) fn key(number: u64) -> Bytes {
    format!("{PREFIX}k{number}").into()
}

/// The state that the clients share.
pub(crate) struct Clients {
    pub injector: Rc<Injector>,
    pub workload: Workload,
    pub history: History,
    /// The number of recorded operations that have succeeded.
    pub succeeded: Cell<u32>,
    pub stopped: Cell<bool>,
}

impl Clients {
    /// Sends requests until the clients are stopped. Client 0 balances them over the members. The others use one
    /// member, and may switch after an error.
    pub async fn run(self: Rc<Self>, number: u32, process: Process) {
        let (sim, injector) = (process.sim(), &self.injector);
        let rng = sim.rng(&format!("soak/requests/{number}"));
        let connect = || match number {
            0 => injector.cluster.client(&process).with_timeout(TIMEOUT),
            _ => injector.random_client(&process).with_timeout(TIMEOUT),
        };
        let mut client = connect();
        for sequence in (0u64..).take_while(|_| !self.stopped.get()) {
            let value = format!("{number}-{sequence}").into();
            let result = match rng.below(20) {
                0 => put_with_lease(&client, value).await,
                1 => put_pair(&client, value).await,
                _ => self.send_recorded(number, &client, &rng, value).await,
            };
            if result.is_err() && rng.below(2) == 0 {
                client = connect();
            }
            sim.sleep(Duration::from_micros(rng.below(2000 * u64::from(self.workload.pause_ms)))).await;
        }
    }

    async fn send_recorded(
        &self,
        number: u32,
        client: &Client,
        rng: &Rng,
        value: Bytes,
    ) -> Result<(), Status> {
        let client = self.history.client(number, client.clone());
        let key = key(rng.below(self.workload.keys.into()));
        match rng.below(10) {
            0..=2 => client.write(&key, value).await?,
            3 => client.delete(&key).await?,
            4..=5 => {
                let seen = client.read(&key).await?;
                self.succeeded.set(self.succeeded.get() + 1);
                client.compare_and_swap(&key, seen, value).await?;
            }
            _ => drop(client.read(&key).await?),
        }
        self.succeeded.set(self.succeeded.get() + 1);
        Ok(())
    }
}

/// Writes a key that expires. Only the watchers and the comparison of the stores check it.
async fn put_with_lease(client: &Client, value: Bytes) -> Result<(), Status> {
    let lease = client.lease_grant(None, LeaseGrantRequest { id: 0, ttl: 2 }).await?.id;
    let key = format!("{PREFIX}leased/{lease:x}").into();
    client.put(None, PutRequest { key, value, lease, ..Default::default() }).await.map(drop)
}

/// Writes two keys in one revision, which a watcher must receive in one response.
async fn put_pair(client: &Client, value: Bytes) -> Result<(), Status> {
    let put = |name| {
        let put = PutRequest {
            key: format!("{PREFIX}pair/{name}").into(),
            value: value.clone(),
            ..Default::default()
        };
        RequestOp { request: Some(request_op::Request::RequestPut(put)) }
    };
    client.txn(None, TxnRequest { success: vec![put("a"), put("b")], ..Default::default() }).await.map(drop)
}
