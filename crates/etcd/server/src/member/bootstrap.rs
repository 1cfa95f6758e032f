//! Recovers a member from its disk, or creates or joins a cluster (etcd `server/etcdserver/bootstrap.go`).
//!
//! | WAL | `--initial-cluster-state` | Member and cluster IDs | First entries of the log |
//! |---|---|---|---|
//! | none | new | hashes of `--initial-cluster` and its token | one configuration change per member |
//! | none | existing | from `/members` of a running member | from the leader, or its snapshot |
//! | present | ignored | from the WAL's metadata | from the WAL |
//!
//! After a restart, Raft's configuration is that of the members in the database. `.snap` files are not read.

use super::{CLUSTER_VERSION, Shared, Slot};
use crate::backend::DiskBackend;
use crate::initial_cluster::{InitialCluster, compare_urls};
use crate::membership::{MemberInfo, Membership};
use crate::transport::{CLUSTER_ID, PeerError, round_trip};
use crate::wal::{Contents, Wal};
use crate::{ExitReason, MemberConfig, id};
use collect::CollectTree;
use core::time::Duration;
use mvcc::Bucket;
use mvcc::backend::meta;
use prost::Message as _;
use raft::MemoryStorage;
use std::collections::BTreeSet;
use wire::etcdserverpb::Metadata;
use wire::http::Request;
use wire::raftpb::{
    CONF_CHANGE_ADD_NODE, CONF_CHANGE_REMOVE_NODE, CONF_CHANGE_UPDATE_NODE, ConfChange, ConfState,
    ENTRY_CONF_CHANGE, Entry, Snapshot, SnapshotMetadata,
};

/// How long a new member waits for each peer to report whether it has run before.
const BOOTSTRAP_TIMEOUT: Duration = Duration::from_secs(1);
/// How long a joining member waits for each peer's member list.
const JOIN_TIMEOUT: Duration = Duration::from_secs(10);

/// The highest `--max-request-bytes` that starts without a warning.
const RECOMMENDED_REQUEST_BYTES: u64 = 10 << 20;
/// The highest `--quota-backend-bytes` that starts without a warning.
const RECOMMENDED_QUOTA_BYTES: u64 = 8 << 30;

/// How a member came by its identity.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Origin {
    NewCluster,
    Joined,
    Restarted,
}

/// The durable state that a member starts with.
pub(super) struct Bootstrapped {
    pub origin: Origin,
    pub ids: Metadata,
    pub wal: Wal,
    pub storage: MemoryStorage,
    pub backend: DiskBackend,
    pub membership: Membership,
    /// The members of the cluster that was created or joined, by ID. Empty after a restart.
    pub initial_members: Vec<MemberInfo>,
}

/// Opens the backend and the WAL of the slot's disk, creating them if necessary.
pub(super) async fn bootstrap(
    shared: &Shared,
    slot: &Slot,
    config: &MemberConfig,
) -> Result<Bootstrapped, ExitReason> {
    warn_of_high_limits(slot, config);
    let disk = shared.sim.disk(slot.process.name());
    let mut backend = DiskBackend::open(&disk).map_err(|e| ExitReason::Backend(e.to_string()))?;
    backend.create_file();
    check_storage_version(backend.rows())?;
    let threshold = config.flags.number("bootstrap-defrag-threshold-megabytes").saturating_mul(1 << 20);
    if threshold > 0 && backend.rows().size() - backend.rows().size_in_use() >= threshold {
        backend.defragment();
    }
    let consistent_index = meta_number(backend.rows(), meta::CONSISTENT_INDEX);
    let mut membership = Membership::restore(backend.rows());
    if let Some((mut wal, mut contents)) = Wal::open(&disk)? {
        if consistent_index < contents.snapshot.index {
            return Err(ExitReason::DatabaseMissing);
        }
        let ids = wal.metadata();
        let mut text = "restarting local member";
        if config.flags.on("force-new-cluster") {
            force_new_cluster(&mut wal, &mut contents, consistent_index).await?;
            text = "forcing restart member";
        }
        log_ids(slot, text, ids);
        if membership.cluster_version.as_deref().is_some_and(is_later) {
            return Err(ExitReason::InvalidDowngrade);
        }
        check_learners(config, membership.members.values())?;
        let storage = memory_storage(&contents, &membership);
        return Ok(Bootstrapped {
            origin: Origin::Restarted,
            ids,
            wal,
            storage,
            backend,
            membership,
            initial_members: Vec::new(),
        });
    }
    let cluster = InitialCluster::parse(&config.initial_cluster, &config.name)?;
    let members = cluster.members(config.flags.get("initial-cluster-token"));
    let (origin, ids, initial_members) = if config.flags.get("initial-cluster-state") == "existing" {
        let (ids, members) = join(shared, slot, config, &members).await?;
        (Origin::Joined, ids, members)
    } else {
        cluster.check_advertised(&shared.sim.net(), &config.name, &config.advertise_peer_urls)?;
        let ids = id::of_new_cluster(&members, &config.name);
        let running = fetch_members(shared, slot, config, &members, BOOTSTRAP_TIMEOUT).await;
        let has_run = |info: &MemberInfo| info.id == ids.node_id && !info.client_urls.is_empty();
        if running.is_some_and(|(_, known)| known.iter().any(has_run)) {
            return Err(ExitReason::AlreadyBootstrapped(ids.node_id));
        }
        // A new cluster ignores the members in an existing database. The entries that add its own are skipped up to
        // the consistent index.
        let skipped = members.iter().zip(0..consistent_index);
        membership.members = skipped.map(|(info, _)| (info.id, info.clone())).collect_tree();
        (Origin::NewCluster, ids, members)
    };
    log_ids(slot, "starting local member", ids);
    let wal = Wal::create(&disk, ids).await;
    Ok(Bootstrapped { origin, ids, wal, storage: MemoryStorage::new(), backend, membership, initial_members })
}

/// Logs the limits that are above etcd's recommendations. They apply nevertheless.
fn warn_of_high_limits(slot: &Slot, config: &MemberConfig) {
    let (request, quota) = (config.max_request_bytes, config.quota_backend_bytes);
    if request > RECOMMENDED_REQUEST_BYTES {
        slot.log(
            "warn",
            "exceeded recommended request limit",
            vec![("max-request-bytes", request.to_string())],
        );
    }
    // `u64::MAX` stands for no quota.
    if quota > RECOMMENDED_QUOTA_BYTES && quota != u64::MAX {
        slot.log("warn", "quota exceeds the maximum value", vec![("quota-size-bytes", quota.to_string())]);
    }
}

/// Reports whether a version is of a later minor release than this one.
fn is_later(version: &str) -> bool {
    let mut numbers = version.split('.').map(|part| part.parse::<u64>().ok());
    numbers.next().flatten().zip(numbers.next().flatten())
        > Some((CLUSTER_VERSION.major, CLUSTER_VERSION.minor))
}

/// Rejects the database of a later version (etcd `schema.Validate`).
fn check_storage_version(backend: &mvcc::Backend) -> Result<(), ExitReason> {
    let stored =
        backend.get(Bucket::Meta, meta::STORAGE_VERSION).map(|v| String::from_utf8_lossy(v).into_owned());
    stored
        .filter(|version| is_later(version))
        .map_or(Ok(()), |version| Err(ExitReason::StorageVersion(version)))
}

fn check_learners<'a>(
    config: &MemberConfig,
    members: impl Iterator<Item = &'a MemberInfo>,
) -> Result<(), ExitReason> {
    let learners = members.filter(|member| member.is_learner).count() as u64;
    if learners > config.flags.number("max-learners") { Err(ExitReason::TooManyLearners) } else { Ok(()) }
}

fn log_ids(slot: &Slot, text: &str, ids: Metadata) {
    slot.ids.set(ids);
    let fields = vec![
        ("cluster-id", format!("{:x}", ids.cluster_id)),
        ("local-member-id", format!("{:x}", ids.node_id)),
    ];
    slot.log("info", text, fields);
}

/// Reads a big-endian number of the `meta` bucket, or 0 if it is missing.
pub(crate) fn meta_number(backend: &mvcc::Backend, key: &[u8]) -> u64 {
    backend.get(Bucket::Meta, key).and_then(|value| value[..].try_into().ok()).map_or(0, u64::from_be_bytes)
}

fn memory_storage(contents: &Contents, membership: &Membership) -> MemoryStorage {
    let storage = MemoryStorage::new();
    let ids =
        |learners| membership.members.values().filter(|m| m.is_learner == learners).map(|m| m.id).collect();
    let conf_state = ConfState { voters: ids(false), learners: ids(true), ..ConfState::default() };
    let (index, term) = (contents.snapshot.index, contents.snapshot.term);
    storage.apply_snapshot(Snapshot { data: None, metadata: SnapshotMetadata { conf_state, index, term } });
    storage.set_hard_state(contents.hard_state);
    storage.append(&contents.entries);
    storage
}

/// Requests the cluster ID and the members from the first of the other `members` that responds.
async fn fetch_members(
    shared: &Shared,
    slot: &Slot,
    config: &MemberConfig,
    members: &[MemberInfo],
    timeout: Duration,
) -> Option<(u64, Vec<MemberInfo>)> {
    let urls = members.iter().filter(|info| info.name != config.name).flat_map(|info| &info.peer_urls);
    // Members that start together would only wait for each other.
    let is_joining = timeout == JOIN_TIMEOUT;
    for url in urls.filter(|url| is_joining || !shared.is_starting(url)).collect_tree::<BTreeSet<_>>() {
        let exchange = round_trip(slot, url, Request::new("GET", "/members"));
        let timed_out = |_| Err(PeerError::Timeout);
        match shared.sim.timeout(timeout, exchange).await.unwrap_or_else(timed_out) {
            Ok((_, response)) => {
                let id = response.header(CLUSTER_ID).and_then(|id| u64::from_str_radix(id, 16).ok());
                if let Some(cluster) = id.zip(serde_json::from_slice(&response.body).ok()) {
                    return Some(cluster);
                }
            }
            Err(error) if is_joining => {
                let fields = vec![("address", format!("{url}/members")), ("error", error.to_string())];
                slot.log("warn", "failed to get cluster response", fields);
            }
            Err(_) => {}
        }
    }
    None
}

/// Matches the `listed` members with those of the running cluster, and returns this member's IDs and the latter
/// (etcd `bootstrapExistingClusterNoWAL`).
async fn join(
    shared: &Shared,
    slot: &Slot,
    config: &MemberConfig,
    listed: &[MemberInfo],
) -> Result<(Metadata, Vec<MemberInfo>), ExitReason> {
    let fetched = fetch_members(shared, slot, config, listed, JOIN_TIMEOUT).await;
    let (cluster_id, existing) = fetched.ok_or(ExitReason::CannotFetchCluster)?;
    let mismatch =
        |problem| ExitReason::PeerUrlMismatch { cluster: describe(cluster_id, &existing), problem };
    if existing.len() != listed.len() {
        return Err(mismatch("member count is unequal".to_owned()));
    }
    let mut node_id = None;
    for member in &existing {
        let compare = |info: &MemberInfo| compare_urls(&shared.sim.net(), &member.peer_urls, &info.peer_urls);
        let Some(same) = listed.iter().find(|info| compare(info).is_ok()) else {
            let (id, urls) = (member.id, member.peer_urls.join(" "));
            let cause = listed.last().and_then(|info| compare(info).err()).unwrap_or_default();
            return Err(mismatch(format!(
                "PeerURLs: no match found for existing member ({id:x}, [{urls}]), last resolver error ({cause})"
            )));
        };
        node_id = node_id.or((same.name == config.name).then_some(member.id));
    }
    let node_id = node_id.ok_or_else(|| mismatch("member count is unequal".to_owned()))?;
    check_learners(config, existing.iter())?;
    Ok((Metadata { node_id, cluster_id }, existing))
}

/// Formats a cluster as Go's `%+v` does.
fn describe(cluster_id: u64, members: &[MemberInfo]) -> String {
    let member = |m: &MemberInfo| {
        let (peers, clients) = (m.peer_urls.join(" "), m.client_urls.join(" "));
        let raft = format!("RaftAttributes:{{PeerURLs:[{peers}] IsLearner:{}}}", m.is_learner);
        format!("&{{ID:{:x} {raft} Attributes:{{Name:{} ClientURLs:[{clients}]}}}}", m.id, m.name)
    };
    let members: Vec<String> = members.iter().map(member).collect();
    format!("{{ClusterID:{cluster_id:x} Members:[{}] RemovedMemberIDs:[]}}", members.join(" "))
}

/// Discards the uncommitted entries, and appends committed entries that remove every other member (etcd
/// `bootstrapWALFromSnapshot`).
async fn force_new_cluster(
    wal: &mut Wal,
    contents: &mut Contents,
    consistent_index: u64,
) -> Result<(), ExitReason> {
    let own_id = wal.metadata().node_id;
    let commit = contents.hard_state.commit.max(consistent_index);
    let last_index = contents.entries.last().map_or(contents.snapshot.index, |entry| entry.index);
    if commit > last_index {
        return Err(ExitReason::CommitBeyondWal { commit, last_index });
    }
    contents.entries.retain(|entry| entry.index <= commit);
    let conf_state =
        ConfState::decode(contents.snapshot.conf_state.clone().unwrap_or_default()).unwrap_or_default();
    let mut ids: BTreeSet<u64> = conf_state.voters.into_iter().chain(conf_state.learners).collect_tree();
    let changes = contents.entries.iter().filter(|entry| entry.r#type == ENTRY_CONF_CHANGE);
    for change in changes.filter_map(|entry| ConfChange::decode(entry.payload()).ok()) {
        match change.r#type {
            CONF_CHANGE_REMOVE_NODE => drop(ids.remove(&change.node_id)),
            CONF_CHANGE_UPDATE_NODE => {}
            _ => drop(ids.insert(change.node_id)),
        }
    }
    let add_self = (!ids.remove(&own_id)).then(|| {
        let info = MemberInfo {
            id: own_id,
            peer_urls: vec!["http://localhost:2380".into()],
            ..MemberInfo::default()
        };
        ConfChange { r#type: CONF_CHANGE_ADD_NODE, node_id: own_id, context: Some(info.to_json()), id: 0 }
    });
    let remove = |node_id| ConfChange { r#type: CONF_CHANGE_REMOVE_NODE, node_id, ..ConfChange::default() };
    let term = contents.hard_state.term;
    let entry = |(change, index): (ConfChange, u64)| Entry {
        r#type: ENTRY_CONF_CHANGE,
        term,
        index,
        data: Some(change.encode_to_vec().into()),
    };
    let forced: Vec<Entry> =
        add_self.into_iter().chain(ids.into_iter().map(remove)).zip(commit + 1..).map(entry).collect();
    contents.hard_state.commit = commit + forced.len() as u64;
    wal.save(Some(contents.hard_state), &forced);
    wal.sync().await;
    contents.entries.extend(forced);
    Ok(())
}
