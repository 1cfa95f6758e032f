use protocol::query::availability::{Availability, NodePods, NodeState};
use protocol::query::encryption::EncryptionRule;
use protocol::query::{ApiServer, Process, RaftRole};

use super::*;
use crate::Ptr;
use crate::session::Lifecycle;
use RaftRole::{Follower, Leader, Stopped};

const NAMES: [&str; 3] = ["m1", "m2", "m3"];

/// A cluster in which an example runs.
struct Fixture {
    session: Session,
    encryption: Encryption,
    keys: Vec<KeyRow>,
    progress: Option<Progress>,
}

impl Fixture {
    fn new(example: Example) -> Fixture {
        let session = Session { lifecycle: Lifecycle::Ready, ..Session::default() };
        let progress = Some(Progress::new(example, 1));
        let mut fixture = Fixture { session, encryption: Encryption::default(), keys: Vec::new(), progress };
        fixture.set_cluster([Leader, Follower, Follower], ProcessState::Ready);
        fixture
    }

    fn set_cluster(&mut self, roles: [RaftRole; 3], server: ProcessState) {
        let all = || NAMES.map(String::from).into_iter().zip(roles);
        let process = Process { state: server, ..Process::default() };
        self.session.cluster = Ptr::new(Cluster {
            members: all()
                .map(|(name, role)| Member {
                    client_url: format!("http://{name}"),
                    name,
                    role,
                    ..Member::default()
                })
                .collect(),
            processes: all()
                .map(|(name, role)| Process { name, alive: role != Stopped, ..Process::default() })
                .collect(),
            apiservers: vec![ApiServer { process, ..ApiServer::default() }],
            ..Cluster::default()
        });
    }

    fn next(&self) -> Next {
        let Fixture { session, encryption, keys, progress } = self;
        progress.as_ref().expect("it is running").next(Observed { session, server: 0, encryption, keys })
    }

    fn perform(&mut self) -> Action {
        let Next::Perform(action, after) = self.next() else { panic!("{:?}", self.next()) };
        self.progress = after;
        action
    }
}

fn typed(line: &str) -> Action {
    Action::Type(line.into())
}

#[test]
fn the_leader_crashes_only_if_a_quorum_remains() {
    let mut f = Fixture::new(Example::LeaderCrash);
    f.set_cluster([Leader, Follower, Stopped], ProcessState::Stopped);
    assert_eq!((f.perform(), f.next()), (Action::Recover, Next::Wait));
    f.set_cluster([Leader, Follower, Follower], ProcessState::Stopped);
    assert_eq!(f.perform(), typed("etcdctl --endpoints=http://m1 put /demo/message before"));
    assert_eq!(f.next(), Next::Wait, "the command has not ended");
    f.session.terminals.ended.insert(1, 1);
    assert_eq!((f.perform(), f.next()), (Action::Crash(vec!["m1".into()]), Next::Wait));
    f.set_cluster([Stopped, Follower, Leader], ProcessState::Stopped);
    assert_eq!(f.perform(), typed("etcdctl --endpoints=http://m3 put /demo/message after --prev-kv"));
    assert_eq!(f.progress, None);
}

#[test]
fn the_outage_writes_without_waiting_for_a_quorum() {
    let mut f = Fixture::new(Example::Outage);
    for ended in 0..3 {
        f.perform();
        f.session.terminals.ended.insert(1, ended);
    }
    assert_eq!(f.perform(), Action::Crash(vec!["m2".into(), "m3".into()]));
    f.set_cluster([Follower, Stopped, Stopped], ProcessState::Ready);
    assert_eq!(f.perform(), typed("kubectl create configmap survivor --request-timeout=10s"));
}

#[test]
fn a_pod_is_created_once_the_back_offs_of_an_earlier_outage_have_ended() {
    let mut f = Fixture::new(Example::Outage);
    let (healthy, state) = (f.session.cluster.clone(), NodeState::NotWatching(40));
    let nodes = vec![NodePods { name: "node-1".into(), state, count: 0, names: Vec::new() }];
    let availability = Availability { nodes, ..Availability::default() };
    f.session.cluster = Ptr::new(Cluster { availability, ..Cluster::clone(&healthy) });
    assert_eq!(f.perform(), Action::Recover);
    assert!(f.progress.as_ref().unwrap().status(&f.session.cluster) == msg::EXAMPLE_STATUS_BACK_OFF);
    f.session.progress.now = RECOVERY_TIMEOUT + 1;
    assert_eq!(f.next(), Next::Fail);
    f.session.progress.now = 2 * TIMEOUT;
    assert_eq!(f.next(), Next::Wait);
    f.session.cluster = healthy;
    assert_eq!(f.perform(), typed("kubectl run survivor --image=nginx"));
}

#[test]
fn the_secret_waits_until_the_restarted_server_encrypts() {
    let mut f = Fixture::new(Example::EncryptedSecret);
    assert_eq!(
        (f.perform(), f.perform(), f.next()),
        (Action::Recover, Action::Encrypt("secrets"), Next::Wait)
    );
    f.encryption.rules =
        vec![EncryptionRule { resource: "secrets".into(), prefixes: vec!["k8s:enc:".into()] }];
    f.set_cluster([Leader, Follower, Follower], ProcessState::Starting);
    assert_eq!(f.next(), Next::Wait);
    f.set_cluster([Leader, Follower, Follower], ProcessState::Ready);
    assert_eq!(f.perform(), typed("kubectl create secret generic login --from-literal=password=hunter2"));
}

#[test]
fn a_later_run_keeps_to_an_object_of_its_own() {
    let mut f = Fixture::new(Example::Conflict);
    let row =
        |name| KeyRow { key: format!("/registry/configmaps/default/{name}").into(), ..KeyRow::default() };
    f.keys = vec![row("settings"), row("my-settings-2")];
    f.perform();
    assert_eq!(f.perform(), typed("kubectl create configmap settings-2 --from-literal=color=teal"));
    f.keys.push(row("settings-2"));
    f.session.terminals.ended.insert(1, 1);
    assert_eq!(f.perform(), typed("kubectl get configmap settings-2 -o yaml > /tmp/settings-2.yaml"));
}

#[test]
fn an_example_does_not_wait_forever() {
    let mut f = Fixture::new(Example::Deployment);
    f.set_cluster([Leader, Follower, Follower], ProcessState::Stopped);
    f.perform();
    f.session.progress.now = TIMEOUT;
    assert_eq!(f.next(), Next::Wait);
    f.session.progress.now += 1;
    assert_eq!(f.next(), Next::Fail);
}

#[test]
fn an_example_starts_in_the_present_and_a_rewind_ends_it() {
    let mut f = Fixture::new(Example::Deployment);
    f.session.timeline.newest = 9;
    assert_eq!(f.next(), Next::Wait);
    f.session.progress.event = 9;
    f.perform();
    f.session.progress.event = 8;
    assert_eq!(f.next(), Next::Cancel);
}

#[test]
fn etcd_alone_has_only_the_leader_crash() {
    let mut f = Fixture::new(Example::Deployment);
    let available =
        |f: &Fixture| Example::ALL.into_iter().filter(|e| e.is_available(&f.session)).collect::<Vec<_>>();
    assert_eq!(available(&f), Example::ALL);
    f.session.cluster = Ptr::new(Cluster { apiservers: Vec::new(), ..(*f.session.cluster).clone() });
    assert_eq!(available(&f), [Example::LeaderCrash]);
    let members = f.session.cluster.members[..1].to_vec();
    f.session.cluster = Ptr::new(Cluster { members, ..(*f.session.cluster).clone() });
    assert_eq!(available(&f), []);
}
