use protocol::explanation::{MemberReport, Message};
use protocol::query::Member;

use super::*;
use crate::fixtures::path;
use crate::stepper::{Stepper, StepperAction, StepperPosition};

const WRITE: [(Stage, Phase); 6] = [
    (Stage::Http, Phase::Request),
    (Stage::Storage, Phase::Key),
    (Stage::Propose, Phase::Replicate),
    (Stage::Commit, Phase::Replicate),
    (Stage::Mvcc, Phase::Store),
    (Stage::Response, Phase::Respond),
];

/// A finished write that m2 forwarded to m1, and that m1 sent to both followers.
fn forwarded_write() -> Path {
    let mut path = path(&WRITE, None);
    path.steps.pipeline = Pipeline::Write;
    let member = |name: &str| Endpoint::Member(name.into());
    let message = |kind, from, to, step| Message { kind, from, to, step };
    let append = MessageKind::Append { term: 2 };
    path.explanation.messages = vec![
        message(MessageKind::Request, Endpoint::ApiServer("a".into()), member("m2"), 2),
        message(MessageKind::Proposal, member("m2"), member("m1"), 2),
        message(append, member("m1"), member("m2"), 3),
        message(append, member("m1"), member("m3"), 3),
    ];
    let report = |name: &str| MemberReport { name: name.into(), appended: Some(3), revision: Some((4, 258)) };
    path.explanation.members = ["m1", "m2", "m3"].map(report).into();
    path
}

fn cluster(roles: [RaftRole; 3]) -> Cluster {
    let member = |(role, n): (RaftRole, u8)| Member { name: format!("m{n}"), role, ..Member::default() };
    Cluster { members: roles.into_iter().zip(1..).map(member).collect(), ..Cluster::default() }
}

fn at(path: &Path, cluster: &Cluster, phase: Phase) -> Diagram {
    let mut stepper = Stepper::default();
    stepper.apply(StepperAction::Go(None, StepperPosition::Phase(phase)));
    Diagram::of(path, cluster, stepper.cursor(path), false)
}

fn acks(diagram: &Diagram) -> Vec<Ack> {
    diagram.rows.iter().map(|row| row.ack).collect()
}

const STEADY: [RaftRole; 3] = [RaftRole::Leader, RaftRole::Follower, RaftRole::Follower];

#[test]
fn rows_show_only_what_has_happened_by_the_current_step() {
    let marks = |phase| {
        let row = &at(&forwarded_write(), &cluster(STEADY), phase).rows[1];
        (row.ack, row.revision)
    };
    assert_eq!(marks(Phase::Key), (Ack::Pending, None));
    assert_eq!(marks(Phase::Replicate), (Ack::Given, None));
    assert_eq!(marks(Phase::Store), (Ack::Given, Some(258)));
}

#[test]
fn a_lost_entry_is_marked_from_replicate_on_unless_it_was_sent_again() {
    let mut path = forwarded_write();
    path.lost = ["m2", "m3"].map(|to| ("m1".into(), to.into())).into();
    path.explanation.members[2].appended = None;
    assert_eq!(acks(&at(&path, &cluster(STEADY), Phase::Key)), [Ack::Pending; 3]);
    assert_eq!(acks(&at(&path, &cluster(STEADY), Phase::Replicate)), [Ack::Given, Ack::Given, Ack::Lost]);
}

#[test]
fn a_rejected_request_returns_without_reaching_etcd() {
    let mut path = path(&[WRITE[0], (Stage::Validate, Phase::Admission), WRITE[5]], None);
    path.steps.pipeline = Pipeline::Write;
    path.explanation.phases = vec![PhaseReport::new(Phase::Admission, PhaseState::Failed)];
    assert_eq!(at(&path, &cluster(STEADY), Phase::Request).stops[1].state, PhaseState::Failed);
    let wires = at(&path, &cluster(STEADY), Phase::Respond).wires;
    let travelled: Vec<_> =
        wires.into_iter().filter_map(|(wire, travelled)| travelled.then_some(wire)).collect();
    assert_eq!(
        travelled,
        [Wire::Enter, Wire::Next(Phase::Request, Phase::Admission), Wire::Return(Phase::Admission)]
    );
}

#[test]
fn a_request_to_another_etcd_is_not_drawn_on_the_cluster() {
    let mut path = forwarded_write();
    assert!(!at(&path, &cluster(STEADY), Phase::Store).is_elsewhere);
    path.explanation.members.truncate(1);
    path.explanation.members[0].name = "default@1".into();
    let Diagram { rows, is_elsewhere, .. } = at(&path, &cluster(STEADY), Phase::Store);
    assert!(is_elsewhere);
    assert_eq!(
        rows.iter().map(|row| (&*row.look.name, row.revision)).collect::<Vec<_>>(),
        [("default@1", Some(258))]
    );
}
