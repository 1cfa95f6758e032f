//! Checks the explanations in soak runs: under crashes, partitions and elections, with several API servers and KMS.
//!
//! These run only under `cargo xtask test --full`.

use explain::Context;
use explain_check::{Checker, Report, Scope};
use protocol::explanation::Outcome;
use sim::{Duration, Time, TraceId};

const INTERVAL: Duration = Duration::from_millis(500);
/// A request that is undecided for this long is no longer checked: its proposal has probably been lost.
const PATIENCE: Duration = Duration::from_secs(20);

/// Checks each request soon after it has begun, and then at every interval until its outcome is decided.
struct Observer {
    checker: Checker,
    next: Time,
    /// The newest trace at the last check.
    checked: TraceId,
    /// The requests that were undecided at the last check.
    open: Vec<TraceId>,
    report: Report,
}

impl Observer {
    fn start(context: Context) -> Observer {
        let checker = Checker::start(context, Scope::All);
        Observer { checker, next: Time(0), checked: TraceId(0), open: Vec::new(), report: Report::default() }
    }

    fn observe(&mut self, context: Context) {
        self.checker.observe(context);
        let (now, traces) = (context.sim.now(), context.sim.trace());
        if now < self.next {
            return;
        }
        let ids = std::mem::take(&mut self.open)
            .into_iter()
            .chain((self.checked.0 + 1..=traces.newest().0).map(TraceId));
        for t in ids.filter_map(|id| traces.get(id)).filter(|t| !t.spans.is_empty()) {
            let e = explain::request(context, &t);
            self.report.requests += usize::from(t.id > self.checked);
            self.report.violations.extend(self.checker.check(context, &t, &e));
            if matches!(e.outcome, Outcome::InProgress | Outcome::Unknown { .. }) && now < t.start + PATIENCE
            {
                self.open.push(t.id);
            }
        }
        (self.next, self.checked) = (now + INTERVAL, traces.newest());
    }
}

#[test]
#[ignore = "runs under `cargo xtask test --full`"]
fn etcd_requests_are_explained_truthfully_under_faults() {
    let mut report = Report::default();
    for seed in 0..12 {
        let mut plan = etcd_soak::Plan::from_seed(seed);
        plan.workload.traced = true;
        let mut run = etcd_soak::Run::start(&plan).unwrap();
        let mut observer = Observer::start(Context::new(run.sim(), run.cluster()));
        while run.advance(1).is_none() {
            observer.observe(Context::new(run.sim(), run.cluster()));
        }
        report.add(&format!("seed {seed}"), &observer.report);
    }
    report.conclude("etcd's soak runs", 5_000);
}

#[test]
#[ignore = "runs under `cargo xtask test --full`"]
fn kubernetes_requests_are_explained_truthfully_under_faults() {
    let mut report = Report::default();
    for seed in 0..6 {
        let mut plan = kube_soak::Plan::from_seed(seed);
        plan.workload.traced = true;
        let mut observer = None;
        kube_soak::run_observed(&plan, |sim, etcd| {
            let context = Context::new(sim, etcd);
            observer.get_or_insert_with(|| Observer::start(context)).observe(context);
        })
        .unwrap();
        report.add(&format!("seed {seed}"), &observer.expect("the run has events").report);
    }
    report.conclude("Kubernetes' soak runs", 2_000);
}
