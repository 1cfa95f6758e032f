//! What the command needs from the plans and reports of each workload.

use etcd_soak::{Fault, InjectedFault, Verdict};
use serde::Serialize;
use serde::de::DeserializeOwned;
use std::collections::BTreeMap;
use std::fmt::Debug;
use trace::Safeguards;

/// The number of earlier operations on the same key that are shown with an impossible one.
const CONTEXT: usize = 6;

/// The plan of a workload.
pub trait Plan: Clone + Send + Serialize + DeserializeOwned {
    /// What a failure is reduced by: a fault, or a step of a walk.
    type Fault: Clone + Describe;
    /// The flag that selects the workload, with a leading space, unless it is the default.
    const FLAG: &str;

    fn from_seed(seed: u64) -> Self;
    /// Returns `None` if they cannot be switched off.
    fn safeguards(&mut self) -> Option<&mut Safeguards>;
    fn faults(&self) -> &[Self::Fault];
    fn with_faults(&self, faults: Vec<Self::Fault>) -> Self;
    /// Describes the cluster in one line.
    fn cluster(&self) -> String;
    fn check(&self) -> Result<(), String>;
    fn run(&self) -> Result<Report, String>;
}

/// Words a fault or a step as one line.
pub trait Describe {
    /// `injected` is when and where a fault took effect, if it did.
    fn describe(&self, injected: Option<&InjectedFault>) -> String;
}

impl<K: Debug> Describe for Fault<K> {
    fn describe(&self, injected: Option<&InjectedFault>) -> String {
        let Some(at) = injected else { return format!("{self:?}") };
        let members: String = at.members.iter().map(|slot| format!(" m{}", slot + 1)).collect();
        format!("{}  {:?}{members}", period(at.start, at.end), self.kind)
    }
}

impl Describe for page_soak::Step {
    fn describe(&self, _: Option<&InjectedFault>) -> String {
        self.to_string()
    }
}

/// The report of a run, with its findings as text.
pub struct Report {
    /// The name of each guarantee, and its verdict.
    pub verdicts: Vec<(String, Verdict<Violation>)>,
    pub faults: Vec<InjectedFault>,
    /// The description of each fault and recovery path, and how often it was reached.
    pub coverage: Vec<(&'static str, u64)>,
    pub operations: usize,
}

#[derive(PartialEq)]
pub struct Violation {
    pub message: String,
    /// The impossible operation, if there is one, after those that lead up to it.
    pub operations: Vec<String>,
}

impl Plan for etcd_soak::Plan {
    type Fault = Fault;
    const FLAG: &str = "";

    fn from_seed(seed: u64) -> Self {
        etcd_soak::Plan::from_seed(seed)
    }

    fn safeguards(&mut self) -> Option<&mut Safeguards> {
        Some(&mut self.safeguards)
    }

    fn faults(&self) -> &[Fault] {
        &self.faults
    }

    fn with_faults(&self, faults: Vec<Fault>) -> Self {
        Self { faults, ..self.clone() }
    }

    fn cluster(&self) -> String {
        format!("{} members, {}", self.members, self.flags)
    }

    fn check(&self) -> Result<(), String> {
        self.validate().map(drop).map_err(|e| e.to_string())
    }

    fn run(&self) -> Result<Report, String> {
        let etcd_soak::Report { verdicts, history, faults, coverage, end, .. } =
            etcd_soak::run(self).map_err(|e| e.to_string())?;
        let line = |op: &etcd_soak::Operation| {
            let (period, client) = (period(op.start, op.end.unwrap_or(end)), op.client);
            let exchange = format!("{} {:?}: {:?}", op.key, op.request, op.outcome);
            format!("{period}  client {client}  {exchange} at revision {}", op.revision)
        };
        let explain = |violation: etcd_soak::Violation| Violation {
            message: violation.to_string(),
            operations: context(&history, violation.operation(), |op, last| op.key == last.key, line),
        };
        Ok(Report {
            verdicts: describe(verdicts, |guarantee| format!("{guarantee:?}"), explain),
            faults,
            coverage: etcd_soak::Reached::ALL.iter().map(|r| (r.description(), coverage.count(*r))).collect(),
            operations: history.len(),
        })
    }
}

impl Plan for kube_soak::Plan {
    type Fault = kube_soak::Fault;
    const FLAG: &str = " --workload kubernetes";

    fn from_seed(seed: u64) -> Self {
        kube_soak::Plan::from_seed(seed)
    }

    fn safeguards(&mut self) -> Option<&mut Safeguards> {
        Some(&mut self.safeguards)
    }

    fn faults(&self) -> &[kube_soak::Fault] {
        &self.faults
    }

    fn with_faults(&self, faults: Vec<kube_soak::Fault>) -> Self {
        Self { faults, ..self.clone() }
    }

    fn cluster(&self) -> String {
        let Self { api_servers, provider, members, flags, .. } = self;
        let reload = if self.automatic_reload { " and automatic reload" } else { "" };
        format!("{api_servers} API servers with {provider:?}{reload}, {members} members, {flags}")
    }

    fn check(&self) -> Result<(), String> {
        self.validate().map(drop).map_err(|e| e.to_string())
    }

    fn run(&self) -> Result<Report, String> {
        use kube_soak::{Guarantee, Operation};
        let kube_soak::Report { verdicts, history, faults, coverage, end } =
            kube_soak::run(self).map_err(|e| e.to_string())?;
        let line = |op: &Operation| {
            let (period, Operation { client, server, name, .. }) =
                (period(op.start, op.end.unwrap_or(end)), op);
            format!("{period}  {client} to server {server}  {name} {:?}: {:?}", op.request, op.outcome)
        };
        let explain = |violation: kube_soak::Violation| {
            // A list has no name, and concerns every Secret.
            let is_related = |op: &Operation, last: &Operation| match &violation {
                kube_soak::Violation::NotLinearizable { name, .. } => op.name == *name || op == last,
                _ => op.name == last.name || last.name.is_empty(),
            };
            let operations = context(&history, violation.operation(), is_related, line);
            Violation { message: violation.to_string(), operations }
        };
        let name = |guarantee| match guarantee {
            Guarantee::Storage(guarantee) => format!("{guarantee:?}"),
            _ => format!("{guarantee:?}"),
        };
        Ok(Report {
            verdicts: describe(verdicts, name, explain),
            faults,
            coverage: coverage.into_iter().map(|(reached, count)| (reached.description(), count)).collect(),
            operations: history.len(),
        })
    }
}

impl Plan for page_soak::Plan {
    type Fault = page_soak::Step;
    const FLAG: &str = " --workload page";

    fn from_seed(seed: u64) -> Self {
        page_soak::Plan::from_seed(seed)
    }

    fn safeguards(&mut self) -> Option<&mut Safeguards> {
        None
    }

    fn faults(&self) -> &[page_soak::Step] {
        &self.steps
    }

    fn with_faults(&self, steps: Vec<page_soak::Step>) -> Self {
        Self { steps, config: self.config.clone() }
    }

    fn cluster(&self) -> String {
        page_soak::Plan::cluster(self)
    }

    fn check(&self) -> Result<(), String> {
        page_soak::run(&self.with_faults(Vec::new())).map(drop)
    }

    fn run(&self) -> Result<Report, String> {
        let page_soak::Report { steps, violation, reached, predictions } = page_soak::run(self)?;
        let verdict = violation.map_or(("Views".to_owned(), Verdict::Passed), |violation| {
            let message = format!("after step {steps}: {}", violation.message);
            (violation.subject.to_owned(), Verdict::Violated(Violation { message, operations: Vec::new() }))
        });
        let states = page_soak::Reached::ALL.map(|state| state.description).into_iter().zip(reached);
        let coverage = states.chain(page_soak::Advice::KINDS.into_iter().zip(predictions)).collect();
        Ok(Report { verdicts: vec![verdict], faults: Vec::new(), coverage, operations: steps })
    }
}

fn describe<G, V>(
    verdicts: BTreeMap<G, Verdict<V>>,
    name: impl Fn(G) -> String,
    explain: impl Fn(V) -> Violation,
) -> Vec<(String, Verdict<Violation>)> {
    let explained = |verdict| match verdict {
        Verdict::Passed => Verdict::Passed,
        Verdict::Violated(violation) => Verdict::Violated(explain(violation)),
        Verdict::Unknown => Verdict::Unknown,
    };
    verdicts.into_iter().map(|(guarantee, verdict)| (name(guarantee), explained(verdict))).collect()
}

/// Returns a line for operation `last`, and for each of the related ones before it.
fn context<T>(
    history: &[T],
    last: Option<usize>,
    is_related: impl Fn(&T, &T) -> bool,
    line: impl Fn(&T) -> String,
) -> Vec<String> {
    let Some(last) = last else { return Vec::new() };
    let related: Vec<usize> =
        (0..=last).filter(|index| is_related(&history[*index], &history[last])).collect();
    let shown = &related[related.len().saturating_sub(CONTEXT + 1)..];
    shown.iter().map(|index| format!("{index:5}  {}", line(&history[*index]))).collect()
}

/// Formats two times, given in nanoseconds.
fn period(start: u64, end: u64) -> String {
    format!("{:8.4} s to {:8.4} s", start as f64 / 1e9, end as f64 / 1e9)
}
