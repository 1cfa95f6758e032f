//! Compares a restarted member's data with that of its peers (etcd `server/etcdserver/corrupt.go`).

use super::Member;
use crate::ExitReason;
use crate::transport::{CLUSTER_ID, round_trip};
use serde::{Deserialize, Serialize};
use wire::http::Request;

/// The peer endpoint that hashes the store up to a revision.
pub(crate) const HASH_KV: &str = "/members/hashkv";

/// The body of a request for [`HASH_KV`], which sets only the revision, or of its response.
#[derive(Default, Serialize, Deserialize)]
#[serde(default)]
struct PeerHash {
    revision: i64,
    hash: u32,
    compact_revision: i64,
}

impl Member {
    fn peer_hash(&self, revision: i64) -> Result<PeerHash, wire::rpc::Status> {
        let (hash, _) = self.store.borrow().hash_by_rev(revision)?;
        Ok(PeerHash { revision: hash.revision, hash: hash.hash, compact_revision: hash.compact_revision })
    }

    /// Serves [`HASH_KV`]. The error is an HTTP status and its text.
    pub(crate) fn serve_peer_hash(&self, request: &Request) -> Result<Vec<u8>, (u16, String)> {
        if request.header(CLUSTER_ID).is_some_and(|id| id != format!("{:x}", self.cluster_id)) {
            return Err((412, "cluster ID mismatch".into()));
        }
        let malformed = |_| (400, "error unmarshalling request".into());
        let PeerHash { revision, .. } = serde_json::from_slice(&request.body).map_err(malformed)?;
        let hash = self.peer_hash(revision).map_err(|status| (400, status.message))?;
        Ok(serde_json::to_vec(&hash).unwrap_or_default())
    }

    /// Fails if a peer has another hash for the same range of revisions. Peers that cannot tell are skipped.
    pub(super) async fn initial_corrupt_check(&self) -> Result<(), ExitReason> {
        let Ok(own) = self.peer_hash(0) else { return Ok(()) };
        let body = format!("{{\"revision\":{}}}", own.revision);
        for (id, urls) in self.peer_urls() {
            let Some(url) = urls.first().filter(|url| !self.shared.is_starting(url)) else { continue };
            let request =
                Request::new("GET", HASH_KV).with_header(CLUSTER_ID, format!("{:x}", self.cluster_id));
            let exchange = round_trip(&self.slot, url, request.with_body(body.clone()));
            let Ok(Ok((_, response))) = self.sim.timeout(self.config.request_timeout(), exchange).await
            else {
                continue;
            };
            if let Ok(peer) = serde_json::from_slice::<PeerHash>(&response.body)
                && peer.compact_revision == own.compact_revision
                && peer.hash != own.hash
            {
                let fields = vec![("remote-peer-id", format!("{id:x}"))];
                self.slot.log("warn", "found different hash values from remote peer", fields);
                return Err(ExitReason::Inconsistent(self.id));
            }
        }
        self.log("info", "initial corruption checking passed; no corruption".into());
        Ok(())
    }
}
