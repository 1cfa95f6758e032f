//! The name or description of each value of the engine's enums.
//!
//! The matches are exhaustive, so a new variant does not compile until it has its text.

use protocol::explanation::PhaseState;
use protocol::lesson::Track;
use protocol::query::ProcessState;
use protocol::query::guarantees::{Condition, Guarantee, UnknownReason};
use protocol::query::storage::PageUse;
use protocol::sizing::Parameter;
use protocol::{ViewKind, WorkloadAction};
use trace::{Phase, Safeguard, Stage};

use crate::{Msg, msg};

/// The label of the choice of a profile, and those of its options in the order of `Profile::NAMES`.
pub const PROFILES: (Msg, [Msg; 2]) = (msg::PROFILE_TITLE, [msg::PROFILE_BASIC, msg::PROFILE_KUBEADM]);

/// The label of the choice of a topology, and those of its options in the order of `Topology::NAMES`.
pub const TOPOLOGIES: (Msg, [Msg; 2]) =
    (msg::TOPOLOGY_TITLE, [msg::TOPOLOGY_STACKED, msg::TOPOLOGY_EXTERNAL]);

/// Returns the title of a view.
pub fn view(view: ViewKind) -> Msg {
    match view {
        ViewKind::Overview => msg::VIEW_OVERVIEW,
        ViewKind::Changes => msg::VIEW_CHANGES,
        ViewKind::Keys => msg::VIEW_KEYS,
        ViewKind::Bytes => msg::VIEW_BYTES,
        ViewKind::Raft => msg::VIEW_RAFT,
        ViewKind::Cache => msg::VIEW_CACHE,
        ViewKind::Encryption => msg::VIEW_ENCRYPTION,
        ViewKind::Storage => msg::VIEW_STORAGE,
        ViewKind::Metrics => msg::VIEW_METRICS,
        ViewKind::Sizing => msg::VIEW_SIZING,
    }
}

/// Returns the name of a phase.
pub fn phase(phase: Phase) -> Msg {
    match phase {
        Phase::Request => msg::PHASE_REQUEST,
        Phase::Route => msg::PHASE_ROUTE,
        Phase::Cache => msg::PHASE_CACHE,
        Phase::ReadIndex => msg::PHASE_READ_INDEX,
        Phase::Range => msg::PHASE_RANGE,
        Phase::Decrypt => msg::PHASE_DECRYPT,
        Phase::Decode => msg::PHASE_DECODE,
        Phase::Admission => msg::PHASE_ADMISSION,
        Phase::Key => msg::PHASE_KEY,
        Phase::Encode => msg::PHASE_ENCODE,
        Phase::Encrypt => msg::PHASE_ENCRYPT,
        Phase::Replicate => msg::PHASE_REPLICATE,
        Phase::Store => msg::PHASE_STORE,
        Phase::Respond => msg::PHASE_RESPOND,
        Phase::Notify => msg::PHASE_NOTIFY,
        Phase::Read => msg::PHASE_READ,
        Phase::Client => msg::PHASE_CLIENT,
    }
}

/// Returns what a phase's stop says before it has a result.
pub fn phase_purpose(phase: Phase) -> Msg {
    match phase {
        Phase::Request => msg::PURPOSE_REQUEST,
        Phase::Route => msg::PURPOSE_ROUTE,
        Phase::Cache => msg::PURPOSE_CACHE,
        Phase::ReadIndex => msg::PURPOSE_READ_INDEX,
        Phase::Range => msg::PURPOSE_RANGE,
        Phase::Decrypt => msg::PURPOSE_DECRYPT,
        Phase::Decode => msg::PURPOSE_DECODE,
        Phase::Admission => msg::PURPOSE_ADMISSION,
        Phase::Key => msg::PURPOSE_KEY,
        Phase::Encode => msg::PURPOSE_ENCODE,
        Phase::Encrypt => msg::PURPOSE_ENCRYPT,
        Phase::Replicate => msg::PURPOSE_REPLICATE,
        Phase::Store => msg::PURPOSE_STORE,
        Phase::Respond => msg::PURPOSE_RESPOND,
        Phase::Notify => msg::PURPOSE_NOTIFY,
        Phase::Read => msg::PURPOSE_READ,
        Phase::Client => msg::PHASE_CLIENT,
    }
}

/// Returns the question that a phase's panel answers.
pub fn phase_question(phase: Phase) -> Msg {
    match phase {
        Phase::Request => msg::QUESTION_REQUEST,
        Phase::Route => msg::QUESTION_ROUTE,
        Phase::Cache => msg::QUESTION_CACHE,
        Phase::ReadIndex => msg::QUESTION_READ_INDEX,
        Phase::Range => msg::QUESTION_RANGE,
        Phase::Decrypt => msg::QUESTION_DECRYPT,
        Phase::Decode => msg::QUESTION_DECODE,
        Phase::Admission => msg::QUESTION_ADMISSION,
        Phase::Key => msg::QUESTION_KEY,
        Phase::Encode => msg::QUESTION_ENCODE,
        Phase::Encrypt => msg::QUESTION_ENCRYPT,
        Phase::Replicate => msg::QUESTION_REPLICATE,
        Phase::Store => msg::QUESTION_STORE,
        Phase::Respond => msg::QUESTION_RESPOND,
        Phase::Notify => msg::QUESTION_NOTIFY,
        Phase::Read => msg::QUESTION_READ,
        Phase::Client => msg::QUESTION_CLIENT,
    }
}

/// Returns how far a phase or stage has come.
pub fn phase_state(state: PhaseState) -> Msg {
    match state {
        PhaseState::Pending => msg::STATE_PENDING,
        PhaseState::Undecided => msg::STATE_UNDECIDED,
        PhaseState::Done => msg::STATE_DONE,
        PhaseState::Failed => msg::STATE_FAILED,
        PhaseState::Unused => msg::STATE_UNUSED,
    }
}

/// Returns what a stage does in general.
pub fn stage_about(stage: Stage) -> Msg {
    match stage {
        Stage::Kubectl => msg::ABOUT_KUBECTL,
        Stage::Etcdctl => msg::ABOUT_ETCDCTL,
        Stage::Http => msg::ABOUT_HTTP,
        Stage::Authn => msg::ABOUT_AUTHN,
        Stage::Authz => msg::ABOUT_AUTHZ,
        Stage::Route => msg::ABOUT_ROUTE,
        Stage::CacheWait => msg::ABOUT_CACHE_WAIT,
        Stage::CacheRead => msg::ABOUT_CACHE_READ,
        Stage::ReadIndex => msg::ABOUT_READ_INDEX,
        Stage::Range => msg::ABOUT_RANGE,
        Stage::Decrypt => msg::ABOUT_DECRYPT,
        Stage::Deserialize => msg::ABOUT_DESERIALIZE,
        Stage::Decode => msg::ABOUT_DECODE,
        Stage::Default => msg::ABOUT_DEFAULT,
        Stage::Mutate => msg::ABOUT_MUTATE,
        Stage::Strategy => msg::ABOUT_STRATEGY,
        Stage::Validate => msg::ABOUT_VALIDATE,
        Stage::Admit => msg::ABOUT_ADMIT,
        Stage::Storage => msg::ABOUT_STORAGE,
        Stage::Convert => msg::ABOUT_CONVERT,
        Stage::Codec => msg::ABOUT_CODEC,
        Stage::Transformer => msg::ABOUT_TRANSFORMER,
        Stage::ClientTxn => msg::ABOUT_CLIENT_TXN,
        Stage::Propose => msg::ABOUT_PROPOSE,
        Stage::Append => msg::ABOUT_APPEND,
        Stage::Quorum => msg::ABOUT_QUORUM,
        Stage::Commit => msg::ABOUT_COMMIT,
        Stage::Apply => msg::ABOUT_APPLY,
        Stage::Mvcc => msg::ABOUT_MVCC,
        Stage::DbPage => msg::ABOUT_DB_PAGE,
        Stage::TxnResponse => msg::ABOUT_TXN_RESPONSE,
        Stage::Response => msg::ABOUT_RESPONSE,
        Stage::EtcdWatch => msg::ABOUT_ETCD_WATCH,
        Stage::Reflector => msg::ABOUT_REFLECTOR,
        Stage::WatchCache => msg::ABOUT_WATCH_CACHE,
        Stage::Watcher => msg::ABOUT_WATCHER,
    }
}

/// Returns the state of a process in a word.
pub fn process_state(state: ProcessState) -> Msg {
    match state {
        ProcessState::Stopped => msg::PROCESS_STOPPED,
        ProcessState::Crashed => msg::PROCESS_CRASHED,
        ProcessState::Paused => msg::PROCESS_PAUSED,
        ProcessState::Starting => msg::PROCESS_STARTING,
        ProcessState::Stopping => msg::ROLE_STOPPING,
        ProcessState::Ready => msg::PROCESS_READY,
    }
}

/// Returns the name of a safeguard.
pub fn safeguard(safeguard: Safeguard) -> Msg {
    match safeguard {
        Safeguard::WalFsync => msg::SAFEGUARD_WAL_FSYNC,
        Safeguard::ReadIndex => msg::SAFEGUARD_READ_INDEX,
        Safeguard::VoteLogComparison => msg::SAFEGUARD_VOTE_LOG_COMPARISON,
        Safeguard::ModRevisionComparison => msg::SAFEGUARD_MOD_REVISION_COMPARISON,
        Safeguard::WatchCompactionError => msg::SAFEGUARD_WATCH_COMPACTION_ERROR,
    }
}

/// Returns the description of a safeguard.
pub fn safeguard_about(safeguard: Safeguard) -> Msg {
    match safeguard {
        Safeguard::WalFsync => msg::SAFEGUARD_WAL_FSYNC_ABOUT,
        Safeguard::ReadIndex => msg::SAFEGUARD_READ_INDEX_ABOUT,
        Safeguard::VoteLogComparison => msg::SAFEGUARD_VOTE_LOG_COMPARISON_ABOUT,
        Safeguard::ModRevisionComparison => msg::SAFEGUARD_MOD_REVISION_COMPARISON_ABOUT,
        Safeguard::WatchCompactionError => msg::SAFEGUARD_WATCH_COMPACTION_ERROR_ABOUT,
    }
}

/// Returns the name of a guarantee.
pub fn guarantee(guarantee: Guarantee) -> Msg {
    match guarantee {
        Guarantee::Linearizability => msg::GUARANTEE_LINEARIZABILITY,
        Guarantee::Durability => msg::GUARANTEE_DURABILITY,
        Guarantee::Watch => msg::GUARANTEE_WATCH,
        Guarantee::RaftSafety => msg::GUARANTEE_RAFT_SAFETY,
        Guarantee::ReplicaEquality => msg::GUARANTEE_REPLICA_EQUALITY,
        Guarantee::Progress => msg::GUARANTEE_PROGRESS,
    }
}

/// Returns what a guarantee promises.
pub fn guarantee_about(guarantee: Guarantee) -> Msg {
    match guarantee {
        Guarantee::Linearizability => msg::GUARANTEE_LINEARIZABILITY_ABOUT,
        Guarantee::Durability => msg::GUARANTEE_DURABILITY_ABOUT,
        Guarantee::Watch => msg::GUARANTEE_WATCH_ABOUT,
        Guarantee::RaftSafety => msg::GUARANTEE_RAFT_SAFETY_ABOUT,
        Guarantee::ReplicaEquality => msg::GUARANTEE_REPLICA_EQUALITY_ABOUT,
        Guarantee::Progress => msg::GUARANTEE_PROGRESS_ABOUT,
    }
}

/// Returns what it means that a guarantee was violated.
pub fn guarantee_violated(guarantee: Guarantee) -> Msg {
    match guarantee {
        Guarantee::Linearizability => msg::GUARANTEE_LINEARIZABILITY_VIOLATED,
        Guarantee::Durability => msg::GUARANTEE_DURABILITY_VIOLATED,
        Guarantee::Watch => msg::GUARANTEE_WATCH_VIOLATED,
        Guarantee::RaftSafety => msg::GUARANTEE_RAFT_SAFETY_VIOLATED,
        Guarantee::ReplicaEquality => msg::GUARANTEE_REPLICA_EQUALITY_VIOLATED,
        Guarantee::Progress => msg::GUARANTEE_PROGRESS_VIOLATED,
    }
}

/// Returns why a guarantee could not be checked.
pub fn unknown_reason(reason: UnknownReason) -> Msg {
    match reason {
        UnknownReason::Incomplete => msg::VERDICT_UNKNOWN_INCOMPLETE,
        UnknownReason::OtherWriter => msg::VERDICT_UNKNOWN_OTHER_WRITER,
        UnknownReason::Restricted => msg::VERDICT_UNKNOWN_RESTRICTED,
        UnknownReason::MemberDown => msg::VERDICT_UNKNOWN_MEMBER_DOWN,
    }
}

/// Returns the name of a fault during a workload.
pub fn condition(condition: Condition) -> Msg {
    match condition {
        Condition::Stopped => msg::PROCESS_DOWN,
        Condition::Paused => msg::CONDITION_PAUSED,
        Condition::Partitioned => msg::CONDITION_PARTITIONED,
        Condition::SlowDisk => msg::CONDITION_SLOW_DISK,
        Condition::BadLink => msg::CONDITION_BAD_LINK,
    }
}

/// Returns the label of a button that controls the workload.
pub fn workload_action(action: WorkloadAction) -> Msg {
    match action {
        WorkloadAction::Start => msg::WORKLOAD_START,
        WorkloadAction::StartWithFaults => msg::WORKLOAD_START_WITH_FAULTS,
        WorkloadAction::Stop => msg::WORKLOAD_STOP,
    }
}

/// Returns what a database page is used for, in a few words.
pub fn page_use(usage: PageUse) -> Msg {
    match usage {
        PageUse::Meta => msg::STORAGE_USE_META,
        PageUse::Freelist => msg::STORAGE_USE_FREELIST,
        PageUse::Branch => msg::STORAGE_USE_BRANCH,
        PageUse::Bookkeeping => msg::STORAGE_USE_BOOKKEEPING,
        PageUse::Current => msg::STORAGE_USE_CURRENT,
        PageUse::Mixed => msg::STORAGE_USE_MIXED,
        PageUse::Old => msg::STORAGE_USE_OLD,
        PageUse::Pending => msg::STORAGE_USE_PENDING,
        PageUse::Free => msg::STORAGE_USE_FREE,
    }
}

/// Returns the description of a kind of database page.
pub fn page_use_about(usage: PageUse) -> Msg {
    match usage {
        PageUse::Meta => msg::STORAGE_ABOUT_META,
        PageUse::Freelist => msg::STORAGE_ABOUT_FREELIST,
        PageUse::Branch => msg::STORAGE_ABOUT_BRANCH,
        PageUse::Bookkeeping => msg::STORAGE_ABOUT_BOOKKEEPING,
        PageUse::Current => msg::STORAGE_ABOUT_CURRENT,
        PageUse::Mixed => msg::STORAGE_ABOUT_MIXED,
        PageUse::Old => msg::STORAGE_ABOUT_OLD,
        PageUse::Pending => msg::STORAGE_ABOUT_PENDING,
        PageUse::Free => msg::STORAGE_ABOUT_FREE,
    }
}

/// Returns the label of a sizing parameter.
pub fn sizing_parameter(parameter: Parameter) -> Msg {
    match parameter {
        Parameter::Nodes => msg::SIZING_PARAMETER_NODES,
        Parameter::Pods => msg::SIZING_PARAMETER_PODS,
        Parameter::PodChurnPercent => msg::SIZING_PARAMETER_POD_CHURN_PERCENT,
        Parameter::ConfigMapUpdates => msg::SIZING_PARAMETER_CONFIGMAP_UPDATES,
        Parameter::SecretUpdates => msg::SIZING_PARAMETER_SECRET_UPDATES,
        Parameter::Watchers => msg::SIZING_PARAMETER_WATCHERS,
        Parameter::CustomResources => msg::SIZING_PARAMETER_CUSTOM_RESOURCES,
        Parameter::CustomResourceBytes => msg::SIZING_PARAMETER_CUSTOM_RESOURCE_BYTES,
        Parameter::Members => msg::SIZING_PARAMETER_MEMBERS,
        Parameter::DiskLatencyMs => msg::SIZING_PARAMETER_DISK_LATENCY_MS,
        Parameter::CompactionMinutes => msg::SIZING_PARAMETER_COMPACTION_MINUTES,
        Parameter::QuotaMib => msg::SIZING_PARAMETER_QUOTA_MIB,
        Parameter::DurationMinutes => msg::SIZING_PARAMETER_DURATION_MINUTES,
    }
}

/// Returns the title of a track of the course.
pub fn track(track: Track) -> Msg {
    match track {
        Track::Tour => msg::COURSE_TRACK_TOUR,
        Track::Storage => msg::COURSE_TRACK_STORAGE,
        Track::Versions => msg::COURSE_TRACK_VERSIONS,
        Track::Encryption => msg::COURSE_TRACK_ENCRYPTION,
        Track::Replication => msg::COURSE_TRACK_REPLICATION,
        Track::Reads => msg::COURSE_TRACK_READS,
        Track::Operations => msg::COURSE_TRACK_OPERATIONS,
        Track::Incidents => msg::COURSE_TRACK_INCIDENTS,
    }
}
