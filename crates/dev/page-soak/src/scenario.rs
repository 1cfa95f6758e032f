//! A cluster and the steps taken in it. Any subset of the steps is a valid scenario, so that a failure can be reduced.

use page_state::views::raft::faults::Action;
use protocol::query::encryption::Rotation;
use protocol::{Config, Fault};
use serde::{Deserialize, Serialize};
use std::fmt;

/// Everything that determines a walk.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Scenario {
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
    /// Flips a bit in the last byte of a key's value.
    Tamper(String),
    /// Does what the page describes, and compares the result with its prediction.
    Follow(Advice),
}

/// A prediction of the page.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub enum Advice {
    /// "If you isolate m1, …".
    Member(#[serde(with = "ActionName")] Action, String),
    /// Raft's answer to whether writes can be committed.
    RaftAnswer,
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
}

#[derive(Serialize, Deserialize)]
#[serde(remote = "Action")]
enum ActionName {
    Isolate,
    Reconnect,
    Crash,
    Restart,
    Pause,
    Resume,
    Lead,
}

impl Scenario {
    /// Describes the cluster in one line.
    pub fn cluster(&self) -> String {
        let Config { seed, members, kube, apiservers, controllers, etcd_flags, .. } = &self.config;
        let kubernetes = match (kube, controllers) {
            (false, _) => "no Kubernetes".to_owned(),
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
            Step::EnableKms => f.write_str("In Encryption, turn on KMS"),
            Step::Tamper(key) => write!(f, "In Bytes, flip the last byte of {key}"),
            Step::Follow(Advice::Member(action, name)) => {
                write!(f, "In Raft, read the preview and press {action:?} on {name}")
            }
            Step::Follow(Advice::RaftAnswer) => {
                f.write_str("Read Raft's answer, wait, and send a write to the leader")
            }
            Step::Follow(Advice::Rotate(step)) => write!(f, "In Key rotation, run {step:?} on every server"),
            Step::Follow(Advice::Maintain) => f.write_str("In Storage, press Compact and then Defragment"),
            Step::Follow(Advice::RestartMembers) => f.write_str("In Keys, press Restart the members"),
            Step::Follow(Advice::OtherEndpoint) => f.write_str("Use the endpoint that the terminal suggests"),
            Step::Follow(Advice::RestartAfterRestore) => {
                f.write_str("Run the command in the notice about the restore")
            }
        }
    }
}
