//! Values for the tests of this crate.

use protocol::query::{
    Cluster, Link, Member, Path, Process, RaftRole, RequestStep, StageSpan, Steps, TracedRequest,
};
use trace::{Phase, Pipeline, Stage};

/// Returns request 7, whose span IDs are ten times the step numbers, from 1.
pub fn path(steps: &[(Stage, Phase)], next: Option<(Stage, Phase)>) -> Path {
    let step = |(&(stage, phase), n): (&(Stage, Phase), u64)| RequestStep {
        span: n * 10,
        stage,
        phase,
        event: n,
        failed: false,
    };
    let passed: Vec<_> = steps.iter().zip(1..).map(step).collect();
    let span = |step: &RequestStep| StageSpan {
        span: step.span,
        stage: step.stage,
        passed: true,
        ..StageSpan::default()
    };
    Path {
        request: TracedRequest { trace: 7, ..TracedRequest::default() },
        spans: passed.iter().map(span).collect(),
        steps: Steps { pipeline: Pipeline::Read, passed, next, finished: next.is_none(), ..Steps::default() },
        ..Path::default()
    }
}

pub const GET: [(Stage, Phase); 5] = [
    (Stage::Kubectl, Phase::Request),
    (Stage::Http, Phase::Request),
    (Stage::Authz, Phase::Request),
    (Stage::Route, Phase::Route),
    (Stage::Response, Phase::Respond),
];

/// Builds members `m1`, `m2`, … from their roles and terms. `cut` lists the pairs that are disconnected.
pub fn cluster(members: &[(RaftRole, u64)], cut: &[(u8, u8)]) -> Cluster {
    let name = |n: u8| format!("m{n}");
    let mut cluster = Cluster::default();
    for (n, &(role, term)) in (1..).zip(members) {
        cluster.members.push(Member { name: name(n), role, term, ..Member::default() });
        cluster.processes.push(Process { name: name(n), ..Process::default() });
        for peer in (1..=members.len() as u8).filter(|peer| *peer != n) {
            let cut = cut.contains(&(n, peer)) || cut.contains(&(peer, n));
            cluster.links.push(Link { from: name(n), to: name(peer), cut, ..Link::default() });
        }
    }
    cluster
}
