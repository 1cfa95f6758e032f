//! The faults that are requests to etcd: leader transfers, membership changes and maintenance.

use crate::generate::pick;
use crate::plan::MAX_MEMBERS;
use crate::{FaultKind, Injector, Reached};
use bytes::Bytes;
use etcd_client::Client;
use sim::{Duration, Process, Time};
use wire::etcdserverpb::*;
use wire::rpc::Status;

const REQUEST_TIMEOUT: Duration = Duration::from_secs(1);
const RETRY_INTERVAL: Duration = Duration::from_millis(200);
/// A burst of writes has this many batches, of this many puts. A member compacts its log about every 100 entries.
const BURST: (u32, u32) = (5, 35);

impl Injector {
    /// Creates a client in `process` that connects to one member.
    pub fn client_of(&self, process: &Process, slot: usize) -> Client {
        self.cluster.client_of(process, slot)
    }

    /// Creates a client in `process` that connects to a random member.
    pub fn random_client(&self, process: &Process) -> Client {
        let slots: Vec<usize> = self.members().into_keys().collect();
        if slots.is_empty() {
            return self.cluster.client(process);
        }
        self.client_of(process, pick(&self.sim.rng(&format!("soak/{}", process.name())), &slots))
    }

    /// Sends the requests of a fault that targets `members`, and retries them until `end`.
    pub(crate) async fn request(&self, kind: &FaultKind, members: &[usize], end: Time) {
        let first = members.first().and_then(|slot| Some((*slot, self.members().get(slot)?.id)));
        match (kind, first) {
            (FaultKind::TransferLeader { .. }, Some((slot, id))) => self.transfer_leader(slot, id, end).await,
            (FaultKind::AddMember { learner }, _) => self.add_member(*learner, end).await,
            (FaultKind::RemoveMember { .. }, Some((slot, id))) => self.remove_member(slot, id, end).await,
            (FaultKind::SnapshotCatchUp { value_bytes, .. }, _) => self.write_burst(*value_bytes, end).await,
            (FaultKind::Compact { keep }, _) => self.compact(*keep, end).await,
            (FaultKind::Defragment { .. }, _) => {
                for slot in members {
                    let client = self.client_of(&self.process, *slot).with_timeout(REQUEST_TIMEOUT);
                    let _ = client.defragment(None, DefragmentRequest {}).await; // the member may be down
                }
            }
            _ => {}
        }
    }

    /// Calls `attempt` with a client of the leader, or of any member, until it succeeds or the time is past `end`.
    async fn retry<T>(&self, end: Time, attempt: impl AsyncFn(Client) -> Result<T, Status>) -> Option<T> {
        loop {
            let client = match self.cluster.leader() {
                Some(leader) => self.client_of(&self.process, leader),
                None => self.random_client(&self.process),
            };
            match attempt(client.with_timeout(REQUEST_TIMEOUT)).await {
                Ok(response) => return Some(response),
                Err(_) if self.sim.now() >= end => return None,
                Err(_) => self.sim.sleep(RETRY_INTERVAL).await,
            }
        }
    }

    async fn transfer_leader(&self, slot: usize, target_id: u64, end: Time) {
        let attempt = async |client: Client| {
            let is_needed = self.cluster.leader() != Some(slot);
            client.move_leader(None, MoveLeaderRequest { target_id }).await.map(|_| is_needed)
        };
        if self.retry(end, attempt).await == Some(true) {
            self.monitor.count(Reached::LeaderTransfer);
        }
    }

    /// Requests the addition. The member is started once it appears in the membership, even if the request fails.
    async fn add_member(&self, is_learner: bool, end: Time) {
        let slot = self.cluster.len();
        if slot == MAX_MEMBERS {
            return;
        }
        let config = self.config.member(slot as u32).expect("the cluster was started with these flags");
        self.cluster.add_slot(&config.name);
        self.peer_urls.borrow_mut().push(config.advertise_peer_urls[0].clone());
        let request = MemberAddRequest { peer_urls: config.advertise_peer_urls, is_learner };
        self.retry(end, async |client| client.member_add(None, request.clone()).await).await;
        if let Some(id) = self.members().get(&slot).filter(|member| member.is_learner).map(|member| member.id)
        {
            self.retry(end, async |client| client.member_promote(None, MemberPromoteRequest { id }).await)
                .await;
        }
    }

    /// Leaves at least two voters: Raft can lose its quorum for good while it goes from two to one.
    async fn remove_member(&self, slot: usize, id: u64, end: Time) {
        let stays = |other: &usize| *other != slot && !self.leaving.borrow().contains(other);
        if self.members().iter().filter(|(other, member)| stays(other) && !member.is_learner).count() >= 2 {
            self.leaving.borrow_mut().insert(slot);
            self.retry(end, async |client| client.member_remove(None, MemberRemoveRequest { id }).await)
                .await;
        }
    }

    async fn write_burst(&self, value_bytes: u32, end: Time) {
        let ((batches, puts), value) = (BURST, Bytes::from(vec![b'x'; value_bytes as usize]));
        let put =
            |i| PutRequest { key: format!("burst/{i}").into(), value: value.clone(), ..Default::default() };
        let batch = async |client: Client| {
            futures::future::try_join_all((0..puts).step_by(5).map(async |first| {
                for i in first..first + 5 {
                    client.put(None, put(i)).await?;
                }
                Ok(())
            }))
            .await
        };
        for _ in 0..batches {
            if self.retry(end, &batch).await.is_none() {
                return;
            }
        }
    }

    async fn compact(&self, keep: u32, end: Time) {
        let attempt = async |client: Client| {
            let current =
                client.status(None, StatusRequest {}).await?.header.map_or(0, |header| header.revision);
            client
                .compact(None, CompactionRequest { revision: current - i64::from(keep), physical: false })
                .await
        };
        self.retry(end, attempt).await;
    }
}
