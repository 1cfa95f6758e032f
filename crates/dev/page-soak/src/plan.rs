//! A cluster and the steps taken in it. Any subset of the steps is a valid plan, so that a failure can be reduced.

use page_state::views::raft::faults::MemberAction;
use protocol::query::availability::Capability;
use protocol::query::encryption::Rotation;
use protocol::{Config, Fault};
use serde::{Deserialize, Serialize};
use std::fmt;

/// Watches with a selector while an object enters it, changes and leaves it.
pub const WATCH_WRITES: &str = "kubectl get --raw '/api/v1/configmaps?watch=1&labelSelector=tick&timeoutSeconds=3' \
    | jq -Mc '[.type, .object.metadata.resourceVersion]' & sleep 1; kubectl create cm tick; \
    for l in tick=a tick=b tick-; do kubectl label cm tick --overwrite $l; done; kubectl delete cm tick; sleep 3";

/// Everything that determines a walk.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Plan {
    /// The cluster.
    pub config: Config,
    /// What the person does, in order.
    pub steps: Vec<Step>,
}

/// Something that a person does. If the page does not offer it at that moment, nothing happens.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub enum Step {
    /// Types a command, and waits for it for at most this many seconds. The next command interrupts it.
    Command(String, u64),
    /// Types a command into another terminal, and does not wait for it.
    Elsewhere(String),
    /// Types a command, and presses Next this many times, by stage.
    StepThrough(String, u64),
    /// Runs commands that start etcd from other data, and so may discard acknowledged writes.
    Restore(String),
    /// Injects or clears a fault. No time passes.
    Fault(Fault),
    /// Lets this many milliseconds pass.
    Wait(u64),
    /// Restores every host, process and link, and waits for five seconds.
    Recover,
    /// Turns on the suggested encryption.
    Encrypt,
    /// Puts a KMS provider first.
    EnableKms,
    /// Pauses or resumes the reflectors.
    PauseReflectors(bool),
    /// Flips a bit in a key's value, at this offset or else in its last byte.
    Tamper(String, u32),
    /// Does what the page describes, and compares the result with its prediction.
    Follow(Advice),
}

/// A prediction of the page.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub enum Advice {
    /// "If you isolate m1, …".
    Member(#[serde(with = "ActionName")] MemberAction, String),
    /// "If you cut this link, …", from one member to another.
    Link(String, String),
    /// What stopping this host does to etcd.
    Host(String),
    /// What this one of the lists and watches in *Try a request* would return, for Secrets.
    CacheRequest(usize),
    /// Which events Watch cache marks as sent to a watcher with a selector.
    CacheTicks,
    /// Whether Bytes calls a Secret readable.
    ReadSecret,
    /// Raft's answer to whether writes can be committed.
    RaftHeadline,
    /// A step of the key rotation, and how many values it makes unreadable.
    Rotate(Rotation),
    /// The size of the first member's file after a compaction and a defragmentation.
    Maintain,
    /// The button of a view whose data is unavailable.
    RestartMembers,
    /// The endpoint that the terminal suggests.
    OtherEndpoint,
    /// The command in the notice about caches that have missed a restore.
    RestartAfterRestore,
    /// A row of "What works now".
    Try(Capability),
    /// Its Pods.
    RunningPods,
    /// That the scheduler and the controllers return by themselves.
    Recovery,
}

impl Advice {
    /// The kinds of advice, in the words of the summary.
    pub const KINDS: [&str; 15] = [
        "followed: a member's preview",
        "followed: a link's preview",
        "followed: a host's preview",
        "followed: a request in Watch cache",
        "followed: reading a Secret",
        "followed: Raft's headline",
        "followed: a step of a key rotation",
        "followed: compaction and defragmentation",
        "followed: restarting the members",
        "followed: another endpoint",
        "followed: the restart after a restore",
        "tried: a write or a read",
        "tried: scheduling or a controller",
        "tried: listing the running Pods",
        "tried: waiting for the recovery",
    ];

    /// Returns its position in [`Advice::KINDS`].
    pub(crate) fn kind(&self) -> usize {
        match self {
            Advice::Member(..) => 0,
            Advice::Link(..) => 1,
            Advice::Host(_) => 2,
            Advice::CacheRequest(_) | Advice::CacheTicks => 3,
            Advice::ReadSecret => 4,
            Advice::RaftHeadline => 5,
            Advice::Rotate(_) => 6,
            Advice::Maintain => 7,
            Advice::RestartMembers => 8,
            Advice::OtherEndpoint => 9,
            Advice::RestartAfterRestore => 10,
            Advice::Try(Capability::Writes | Capability::ConsistentReads | Capability::CachedReads) => 11,
            Advice::Try(Capability::Scheduling | Capability::Controllers) => 12,
            Advice::RunningPods => 13,
            Advice::Recovery => 14,
        }
    }
}

#[derive(Serialize, Deserialize)]
#[serde(remote = "MemberAction")]
enum ActionName {
    Isolate,
    Reconnect,
    Crash,
    Stop,
    Restart,
    Pause,
    Resume,
    Lead,
}

impl Plan {
    /// Describes the cluster in one line.
    pub fn cluster(&self) -> String {
        let Config { seed, members, kube, apiservers, controllers, etcd_flags, .. } = &self.config;
        let kubernetes = match (kube, controllers) {
            (false, _) => "no Kubernetes".to_owned(),
            _ if self.config.elects_leaders() => {
                format!("{apiservers} API servers, a node and leader election")
            }
            (_, true) => format!("{apiservers} API servers and a node"),
            (_, false) => format!("{apiservers} API servers, no node and no controllers"),
        };
        format!("kubeadm, seed {seed}, {members} members, {kubernetes} {etcd_flags}").trim_end().to_owned()
    }
}

/// Words a step as an instruction.
impl fmt::Display for Step {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Step::Command(line, seconds) => write!(f, "Run for up to {seconds} s: {line}"),
            Step::Elsewhere(line) => write!(f, "Start in another terminal: {line}"),
            Step::StepThrough(line, stages) => write!(f, "Pause, type this and step {stages} stages: {line}"),
            Step::Restore(line) => write!(f, "Run: {line}"),
            Step::Fault(Fault::Crash { process }) => write!(f, "Crash {process}"),
            Step::Fault(Fault::Restart { process }) => write!(f, "Restart {process}"),
            Step::Fault(fault) => write!(f, "Inject {fault:?}"),
            Step::Wait(ms) => write!(f, "Wait for {} s", *ms as f64 / 1e3),
            Step::Recover => {
                f.write_str("Restore all members and links, start all hosts and processes, and wait for 5 s")
            }
            Step::Encrypt => f.write_str("In Encryption, press Turn on"),
            Step::PauseReflectors(on) => {
                write!(f, "In Watch cache, {} the reflectors", if *on { "pause" } else { "resume" })
            }
            Step::EnableKms => f.write_str("In Encryption, turn on KMS"),
            Step::Tamper(key, offset) => write!(f, "In Bytes, flip byte {offset} of {key}, or else its last"),
            Step::Follow(Advice::Member(action, name)) => {
                write!(f, "In Raft, read the preview and press {action:?} on {name}")
            }
            Step::Follow(Advice::Link(from, to)) => {
                write!(f, "In Raft, read the preview and cut or heal {from} → {to}")
            }
            Step::Follow(Advice::Host(name)) => write!(f, "In Cluster, read the preview and stop {name}"),
            Step::Follow(Advice::CacheTicks) => {
                write!(f, "Run `{WATCH_WRITES}`, and read its ticks in Watch cache")
            }
            Step::Follow(Advice::CacheRequest(row)) => {
                write!(f, "In Watch cache, select secrets and send request {}", row + 1)
            }
            Step::Follow(Advice::ReadSecret) => {
                f.write_str("Open the Secret a in Bytes, and get it with kubectl")
            }
            Step::Follow(Advice::RaftHeadline) => {
                f.write_str("Read Raft's headline, wait, and send a write to the leader")
            }
            Step::Follow(Advice::Rotate(step)) => write!(f, "In Key rotation, run {step:?} on every server"),
            Step::Follow(Advice::Try(capability)) => {
                write!(f, "In Cluster, read the row {capability:?}, and try it")
            }
            Step::Follow(Advice::RunningPods) => {
                f.write_str("In Cluster, read the running Pods, and list them")
            }
            Step::Follow(Advice::Recovery) => {
                f.write_str("Wait until the scheduler and the controllers are back")
            }
            Step::Follow(Advice::Maintain) => f.write_str("In Storage, press Compact and then Defragment"),
            Step::Follow(Advice::RestartMembers) => f.write_str("In Keys, press Restart the members"),
            Step::Follow(Advice::OtherEndpoint) => f.write_str("Use the endpoint that the terminal suggests"),
            Step::Follow(Advice::RestartAfterRestore) => {
                f.write_str("Run the command in the notice about the restore")
            }
        }
    }
}
