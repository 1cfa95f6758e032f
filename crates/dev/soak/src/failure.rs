//! Runs one scenario, treating a panic as a failure, and explains and reduces failures.

use etcd_soak::{Report, Scenario, Verdict, Violation};
use std::cell::Cell;
use std::fmt;
use std::panic::{self, AssertUnwindSafe};

/// The number of earlier operations on the same key that are shown with an impossible one.
const CONTEXT: usize = 6;

thread_local! {
    /// The message and location of this thread's last panic.
    static PANIC: Cell<String> = Cell::default();
    static IN_RUN: Cell<bool> = Cell::default();
}

/// The report of a run, or the message of its panic.
pub type Outcome = Result<Report, String>;

/// The first reason why a run failed.
pub enum Failure {
    Violation(Violation),
    Panic(String),
}

impl Failure {
    pub fn of(outcome: &Outcome) -> Option<Failure> {
        match outcome {
            Ok(report) => report.violations().next().cloned().map(Failure::Violation),
            Err(message) => Some(Failure::Panic(message.clone())),
        }
    }

    /// Returns whether `outcome` violates the same guarantee, or also panics.
    fn recurs_in(&self, outcome: &Outcome) -> bool {
        match (self, outcome) {
            (Failure::Violation(v), Ok(report)) => {
                report.violations().any(|o| o.guarantee() == v.guarantee())
            }
            (Failure::Panic(_), Err(_)) => true,
            _ => false,
        }
    }
}

impl fmt::Display for Failure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Failure::Violation(violation) => write!(f, "{:?}: {violation}", violation.guarantee()),
            Failure::Panic(message) => f.write_str(message),
        }
    }
}

/// Makes [`run`] return the message of a panic, which is otherwise printed each time that reduction repeats it.
pub fn record_panics() {
    let default = panic::take_hook();
    panic::set_hook(Box::new(move |info| {
        if IN_RUN.get() { PANIC.set(info.to_string().replace('\n', " ")) } else { default(info) }
    }));
}

/// Runs a valid scenario.
pub fn run(scenario: &Scenario) -> Outcome {
    IN_RUN.set(true);
    let result =
        panic::catch_unwind(AssertUnwindSafe(|| etcd_soak::run(scenario).expect("a valid scenario")));
    IN_RUN.set(false);
    result.map_err(|_| PANIC.take())
}

/// Reduces the faults of a seed's scenario, and prints the result with the command that reproduces it.
pub fn print_reduced(scenario: &Scenario, failure: &Failure) {
    let with = |faults| Scenario { faults, ..scenario.clone() };
    let kept = etcd_soak::reduce(&scenario.faults, |faults| failure.recurs_in(&run(&with(faults.to_vec()))));
    let reduced = with(kept.iter().map(|index| scenario.faults[*index].clone()).collect());
    print_details(&reduced, &run(&reduced));
    let disabled: String =
        scenario.safeguards.disabled.iter().map(|s| format!(" --disable {}", s.name())).collect();
    let kept: Vec<String> = kept.iter().map(usize::to_string).collect();
    let command = format!("cargo xtask soak --seed {}{disabled} --faults {}", scenario.seed, kept.join(","));
    println!("\nTo reproduce:\n  {}", command.trim_end());
}

/// Prints the cluster, the faults as they were injected, and the verdicts.
pub fn print_details(scenario: &Scenario, outcome: &Outcome) {
    println!("{} members, {}", scenario.members, scenario.flags);
    let seconds = |nanos: u64| nanos as f64 / 1e9;
    for (index, fault) in scenario.faults.iter().enumerate() {
        match outcome.iter().flat_map(|report| &report.faults).find(|injected| injected.fault == index) {
            Some(at) => {
                let members: String = at.members.iter().map(|slot| format!(" m{}", slot + 1)).collect();
                println!(
                    "  {:7.3} s to {:7.3} s  {:?}{members}",
                    seconds(at.start),
                    seconds(at.end),
                    fault.kind
                );
            }
            None => println!("  {fault:?}"),
        }
    }
    let report = match outcome {
        Ok(report) => report,
        Err(message) => return println!("{message}"),
    };
    for (guarantee, verdict) in &report.verdicts {
        let Verdict::Violated(violation) = verdict else {
            println!("{guarantee:?}: {}", if *verdict == Verdict::Passed { "passed" } else { "unknown" });
            continue;
        };
        println!("{guarantee:?}: violated: {violation}");
        let Some(last) = violation.operation() else { continue };
        let same_key: Vec<_> =
            (0..=last).filter(|i| report.history[*i].key == report.history[last].key).collect();
        for index in &same_key[same_key.len().saturating_sub(CONTEXT + 1)..] {
            let op = &report.history[*index];
            let (start, end) = (seconds(op.start), seconds(op.end.unwrap_or(report.end)));
            let exchange =
                format!("{} {:?}: {:?} at revision {}", op.key, op.request, op.outcome, op.revision);
            println!("  {index:5}  {start:8.4} s to {end:8.4} s  client {}  {exchange}", op.client);
        }
    }
}
