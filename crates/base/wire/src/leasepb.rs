//! A lease as stored in bucket `lease` (etcd `server/lease/leasepb/lease.proto`).

/// A stored lease. Its attached keys are recovered from their `lease` fields.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub struct Lease {
    #[prost(int64, tag = "1")]
    pub id: i64,
    /// The granted TTL in seconds.
    #[prost(int64, tag = "2")]
    pub ttl: i64,
    /// Remaining seconds at the last checkpoint, or 0 without one.
    #[prost(int64, tag = "3")]
    pub remaining_ttl: i64,
}

/// A `LeaseTimeToLive` request that a follower forwards to the leader's peer port.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub struct LeaseInternalRequest {
    #[prost(message, optional, tag = "1")]
    pub lease_time_to_live_request: Option<crate::etcdserverpb::LeaseTimeToLiveRequest>,
}

/// The leader's response to a [`LeaseInternalRequest`].
#[derive(Clone, PartialEq, prost::Message)]
pub struct LeaseInternalResponse {
    #[prost(message, optional, tag = "1")]
    pub lease_time_to_live_response: Option<crate::etcdserverpb::LeaseTimeToLiveResponse>,
}
