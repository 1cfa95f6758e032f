//! The examples of the start screen, and the progress of the one that is running.
//!
//! An example is a list of [`Step`]s. Each waits until the cluster is ready for it, and then does what a user would.
//! The example ends when its last command is typed, so Overview follows that request like any other.

use i18n::{Msg, msg};
use protocol::TermId;
use protocol::query::encryption::Encryption;
use protocol::query::{Cluster, KeyRow, Member, ProcessState};
use trace::Phase;

use crate::session::Session;
use crate::views::encryption::turn_on::TurnOn;

/// An example is abandoned if a step has waited for this long, in virtual nanoseconds.
const TIMEOUT: u64 = 30_000_000_000;
/// The same while the cluster recovers by itself: the longest back-off of a container, and a Lease.
const RECOVERY_TIMEOUT: u64 = 360_000_000_000;

/// A demonstration that runs in one click.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Example {
    /// Creates a Deployment.
    Deployment,
    /// Turns encryption on, and creates a Secret.
    EncryptedSecret,
    /// Replaces a ConfigMap with an outdated copy.
    Conflict,
    /// Deletes a ConfigMap that has a finalizer.
    Finalizer,
    /// Writes a key before and after the leader crashes.
    LeaderCrash,
    /// Runs a Pod, takes the quorum away, and tries a write.
    Outage,
}

/// A step of an example.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Step {
    /// Clears the faults and holds, and resumes the cluster.
    Recover,
    /// Turns encryption on for a resource.
    Encrypt(&'static str),
    /// Crashes the leader.
    CrashLeader,
    /// Crashes the fewest members that leave no quorum.
    LoseQuorum,
    /// Types a command. `{name}` is the name of the example's object, and `{leader}` the leader's client URL.
    Command(&'static str),
}

impl Example {
    /// Every example, in the order of the start screen.
    pub const ALL: [Example; 6] = [
        Example::Deployment,
        Example::EncryptedSecret,
        Example::Conflict,
        Example::Finalizer,
        Example::LeaderCrash,
        Example::Outage,
    ];

    /// Returns the name used in `data-example` attributes.
    pub fn name(self) -> &'static str {
        match self {
            Example::Deployment => "deployment",
            Example::EncryptedSecret => "secret",
            Example::Conflict => "conflict",
            Example::Finalizer => "finalizer",
            Example::LeaderCrash => "crash",
            Example::Outage => "outage",
        }
    }

    /// Returns the steps in order. The last is the command that the example is about.
    pub fn steps(self) -> &'static [Step] {
        use Step::{Command, CrashLeader, Encrypt, LoseQuorum, Recover};
        match self {
            Example::Deployment => {
                &[Recover, Command("kubectl create deployment {name} --image=nginx:1.29 --replicas=3")]
            }
            Example::EncryptedSecret => &[
                Recover,
                Encrypt("secrets"),
                Command("kubectl create secret generic {name} --from-literal=password=hunter2"),
            ],
            Example::Conflict => &[
                Recover,
                Command("kubectl create configmap {name} --from-literal=color=teal"),
                Command("kubectl get configmap {name} -o yaml > /tmp/{name}.yaml"),
                Command("kubectl label configmap {name} owner=alice"),
                Command("kubectl replace -f /tmp/{name}.yaml"),
            ],
            Example::Finalizer => &[
                Recover,
                Command("kubectl create configmap {name} --from-literal=color=teal"),
                Command(
                    r#"kubectl patch configmap {name} -p '{"metadata":{"finalizers":["example.com/backup"]}}'"#,
                ),
                Command("kubectl delete configmap {name} --wait=false"),
            ],
            Example::Outage => &[
                Recover,
                Command("kubectl run {name} --image=nginx"),
                Command("kubectl wait pod {name} --for=condition=Ready --timeout=25s"),
                LoseQuorum,
                Command("kubectl create configmap {name} --request-timeout=10s"),
            ],
            Example::LeaderCrash => &[
                Recover,
                Command("etcdctl --endpoints={leader} put /demo/{name} before"),
                CrashLeader,
                Command("etcdctl --endpoints={leader} put /demo/{name} after --prev-kv"),
            ],
        }
    }

    /// Returns the phase of the last command that shows the example's point.
    pub fn phase(self) -> Phase {
        match self {
            Example::Deployment => Phase::Request,
            Example::EncryptedSecret => Phase::Encrypt,
            Example::Conflict | Example::Finalizer => Phase::Admission,
            Example::LeaderCrash | Example::Outage => Phase::Replicate,
        }
    }

    /// Reports whether the example ends by showing what works now.
    pub fn shows_availability(self) -> bool {
        self == Example::Outage
    }

    /// Returns a part of the key of the example's object, and the name that the object has in the first run.
    pub fn object(self) -> (&'static str, &'static str) {
        match self {
            Example::Deployment => ("/deployments/", "nginx"),
            Example::EncryptedSecret => ("/secrets/", "login"),
            Example::Conflict => ("/configmaps/", "settings"),
            Example::Finalizer => ("/configmaps/", "protected"),
            Example::LeaderCrash => ("/demo/", "message"),
            Example::Outage => ("/default/survivor", "survivor"),
        }
    }

    /// Reports whether the cluster has the processes that the example needs. It is assumed to until they are known.
    pub fn is_available(self, session: &Session) -> bool {
        match self {
            Example::LeaderCrash => {
                session.cluster.members.is_empty() || session.cluster.voters().count() >= 3
            }
            _ => session.has_api_server(),
        }
    }

    /// Returns the first of `nginx`, `nginx-2`, … that no key ends with, so that no existing object is touched.
    fn unused_name(self, keys: &[KeyRow]) -> String {
        let base = self.object().1;
        let is_unused =
            |name: &String| !keys.iter().any(|row| row.key.ends_with(format!("/{name}").as_bytes()));
        let mut names = [base.to_owned()].into_iter().chain((2..).map(|n| format!("{base}-{n}")));
        names.find(is_unused).expect("there are more names than keys")
    }
}

/// The state that an example's next action depends on.
#[derive(Clone, Copy)]
pub struct Observed<'a> {
    /// The cluster and its terminals.
    pub session: &'a Session,
    /// The index of the API server that commands are addressed to.
    pub server: usize,
    /// That server's encryption.
    pub encryption: &'a Encryption,
    /// The keys that contain the first part of [`Example::object`]. A name is chosen only once etcd has recovered.
    pub keys: &'a [KeyRow],
}

/// A [`Step`], resolved in the cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Action {
    /// See [`Step::Recover`].
    Recover,
    /// See [`Step::Encrypt`].
    Encrypt(&'static str),
    /// Crashes these members.
    Crash(Vec<String>),
    /// Types this line.
    Type(String),
}

/// What a running example does now.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Next {
    /// Nothing, until the cluster is ready.
    Wait,
    /// Performs an action, after which this is the progress, or `None` at the end.
    Perform(Action, Option<Progress>),
    /// Ends, because the user has moved to the past.
    Cancel,
    /// Ends with a notice, because the cluster has a problem that the example cannot repair.
    Fail,
}

/// An example that is running.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Progress {
    /// Which example it is.
    pub example: Example,
    /// The terminal that runs its commands.
    pub terminal: TermId,
    /// The number of steps that have been performed.
    performed: usize,
    /// The virtual time of the last of them.
    since: u64,
    /// The value of [`crate::session::terminals::Terminals::ended`] once the commands typed so far have ended.
    commands: u32,
    /// The name of the object, from the first command on.
    name: Option<String>,
    /// The members that the example has crashed.
    crashed: Vec<String>,
}

impl Progress {
    /// Starts an example in an idle terminal.
    pub fn new(example: Example, terminal: TermId) -> Progress {
        Progress { example, terminal, performed: 0, since: 0, commands: 0, name: None, crashed: Vec::new() }
    }

    /// Returns the locale key of a sentence about what the example is waiting for.
    pub fn status(&self, cluster: &Cluster) -> Msg {
        match self.example.steps()[self.performed.saturating_sub(1)] {
            Step::Recover if cluster.availability.is_recovering() => msg::EXAMPLE_STATUS_BACK_OFF,
            Step::Recover => msg::EXAMPLE_STATUS_RECOVER,
            Step::Encrypt(_) => msg::EXAMPLE_STATUS_ENCRYPT,
            Step::CrashLeader => msg::EXAMPLE_STATUS_ELECTION,
            Step::Command(_) | Step::LoseQuorum => msg::EXAMPLE_STATUS_COMMAND,
        }
    }

    /// Decides what to do now.
    pub fn next(&self, observed: Observed) -> Next {
        let (session, steps) = (observed.session, self.example.steps());
        let started = self.performed > 0;
        if !session.is_usable() || session.is_rewound() {
            return if started { Next::Cancel } else { Next::Wait };
        }
        let name = self.name.clone().unwrap_or_else(|| self.example.unused_name(observed.keys));
        let timeout = if session.cluster.availability.is_recovering() { RECOVERY_TIMEOUT } else { TIMEOUT };
        let action = match (steps[self.performed], self.ready_leader(observed)) {
            (Step::Recover, _) => Action::Recover,
            (Step::Command(line), _) if steps[..self.performed].ends_with(&[Step::LoseQuorum]) => {
                Action::Type(line.replace("{name}", &name))
            }
            (_, None) if session.progress.now > self.since + timeout => return Next::Fail,
            (_, None) => return Next::Wait,
            (Step::Encrypt(resource), _) => match TurnOn::plan(observed.encryption, resource) {
                TurnOn::Edit => return Next::Fail,
                TurnOn::Done | TurnOn::Configure(_) => Action::Encrypt(resource),
            },
            (Step::CrashLeader, Some((leader, _))) => Action::Crash(vec![leader.to_owned()]),
            (Step::LoseQuorum, _) => Action::Crash(
                session.cluster.voters().skip(session.cluster.quorum() - 1).map(|m| m.name.clone()).collect(),
            ),
            (Step::Command(line), Some((_, url))) => {
                Action::Type(line.replace("{name}", &name).replace("{leader}", url))
            }
        };
        let (performed, since) = (self.performed + 1, session.progress.now);
        let mut after = Progress { performed, since, ..self.clone() };
        match &action {
            Action::Type(_) => {
                (after.name, after.commands) = (Some(name), session.terminals.ended(self.terminal) + 1)
            }
            Action::Crash(members) => after.crashed.clone_from(members),
            Action::Recover | Action::Encrypt(_) => {}
        }
        Next::Perform(action, (performed < steps.len()).then_some(after))
    }

    /// Returns the leader's name and client URL, once the last step has had its effect and the next can succeed.
    fn ready_leader<'a>(&self, observed: Observed<'a>) -> Option<(&'a str, &'a str)> {
        let (session, cluster) = (observed.session, &*observed.session.cluster);
        let (done, remaining) = self.example.steps().split_at(self.performed);
        let leader = cluster.leader().filter(|leader| !self.crashed.contains(&leader.name))?;
        let quorum = cluster.quorum();
        let has_quorum =
            up_to_date(cluster, leader) >= quorum + usize::from(remaining.contains(&Step::CrashLeader));
        let has_server = self.example == Example::LeaderCrash
            || cluster
                .apiservers
                .get(observed.server)
                .is_some_and(|server| server.process.state == ProcessState::Ready);
        let had_effect = match done.last() {
            Some(Step::Recover) if matches!(self.example, Example::Deployment | Example::Outage) => {
                !cluster.availability.is_recovering()
            }
            Some(Step::Encrypt(resource)) => TurnOn::plan(observed.encryption, resource) == TurnOn::Done,
            _ => session.terminals.ended(self.terminal) >= self.commands,
        };
        (has_quorum && has_server && had_effect && !session.busy(self.terminal))
            .then_some((&leader.name, &leader.client_url))
    }
}

/// Counts the running voters, including the leader, that are in its term and have every entry that it has committed.
fn up_to_date(cluster: &Cluster, leader: &Member) -> usize {
    let is_running = |m: &Member| cluster.processes.iter().any(|p| p.name == m.name && p.alive && !p.paused);
    cluster
        .voters()
        .filter(|m| is_running(m) && m.term == leader.term && m.last_index >= leader.commit)
        .count()
}

#[cfg(test)]
mod tests;
