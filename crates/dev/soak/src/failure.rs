//! Runs one plan, treating a panic as a failure, and explains and reduces failures.

use crate::workload::{Describe, Plan, Report};
use etcd_soak::Verdict;
use std::cell::Cell;
use std::fmt;
use std::panic::{self, AssertUnwindSafe};

thread_local! {
    /// The message and location of this thread's last panic.
    static PANIC: Cell<String> = Cell::default();
    static IN_RUN: Cell<bool> = Cell::default();
}

/// The report of a run, or the message of its panic.
pub type Outcome = Result<Report, String>;

/// A reason why a run failed.
pub struct Failure {
    /// The guarantee that is violated, or `None` for a panic.
    guarantee: Option<String>,
    message: String,
}

impl Failure {
    /// Returns the first reason.
    pub fn of(outcome: &Outcome) -> Option<Failure> {
        Failure::all(outcome).into_iter().next()
    }

    fn all(outcome: &Outcome) -> Vec<Failure> {
        let report = match outcome {
            Ok(report) => report,
            Err(message) => return vec![Failure { guarantee: None, message: message.clone() }],
        };
        let failures = report.verdicts.iter().filter_map(|(guarantee, verdict)| {
            let Verdict::Violated(violation) = verdict else { return None };
            Some(Failure { guarantee: Some(guarantee.clone()), message: violation.message.clone() })
        });
        failures.collect()
    }

    /// Returns whether `outcome` violates the same guarantee, or also panics.
    fn recurs_in(&self, outcome: &Outcome) -> bool {
        Failure::all(outcome).iter().any(|other| other.guarantee == self.guarantee)
    }
}

impl fmt::Display for Failure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.guarantee {
            Some(guarantee) => write!(f, "{guarantee}: {}", self.message),
            None => f.write_str(&self.message),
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

/// Runs a valid plan.
pub fn run(plan: &impl Plan) -> Outcome {
    IN_RUN.set(true);
    let result = panic::catch_unwind(AssertUnwindSafe(|| plan.run().expect("a valid plan")));
    IN_RUN.set(false);
    result.map_err(|_| PANIC.take())
}

/// Reduces the faults of a seed's plan, and prints the result with the command that reproduces it.
pub fn print_reduced<S: Plan>(seed: u64, plan: &S, failure: &Failure) {
    let faults = plan.faults();
    let kept = etcd_soak::reduce(faults, |some| failure.recurs_in(&run(&plan.with_faults(some.to_vec()))));
    let mut reduced = plan.with_faults(kept.iter().map(|index| faults[*index].clone()).collect());
    print_details(&reduced, &run(&reduced));
    let disabled: String = reduced
        .safeguards()
        .iter()
        .flat_map(|all| &all.disabled)
        .map(|s| format!(" --disable {}", s.name()))
        .collect();
    let kept: Vec<String> = kept.iter().map(usize::to_string).collect();
    let command = format!("cargo xtask soak{} --seed {seed}{disabled} --faults {}", S::FLAG, kept.join(","));
    println!("\nTo reproduce:\n  {}", command.trim_end());
}

/// Prints the cluster, the faults as they were injected, and the verdicts.
pub fn print_details(plan: &impl Plan, outcome: &Outcome) {
    println!("{}", plan.cluster());
    for (index, fault) in plan.faults().iter().enumerate() {
        let injected =
            outcome.iter().flat_map(|report| &report.faults).find(|injected| injected.fault == index);
        println!("  {}", fault.describe(injected));
    }
    let report = match outcome {
        Ok(report) => report,
        Err(message) => return println!("{message}"),
    };
    for (guarantee, verdict) in &report.verdicts {
        match verdict {
            Verdict::Passed => println!("{guarantee}: passed"),
            Verdict::Unknown => println!("{guarantee}: unknown"),
            Verdict::Violated(violation) => {
                println!("{guarantee}: violated: {}", violation.message);
                violation.operations.iter().for_each(|line| println!("  {line}"));
            }
        }
    }
}
