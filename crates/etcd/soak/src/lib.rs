//! Runs a workload and a list of faults against a simulated etcd cluster, and checks etcd's guarantees.
//!
//! ```text
//!   seed ─▶ Plan ─▶ Run ─┬─ clients and watchers ──▶ history, watch responses ─┐
//!                            ├─ Injector: faults ──▶ cluster                       ├─▶ Report
//!                            └─ Monitor ◀── member events, Raft status ────────────┘
//! ```
//!
//! A run is a function of its [`Plan`]. The [`Monitor`] and the [`Injector`] are tasks of the simulation and
//! know nothing of the workload, so they also work on a cluster with other clients. A [`LiveRun`] runs the workload and
//! the checks on a cluster that is already in use.
//!
//! ```
//! use etcd_soak::{Fault, FaultKind, Plan, Target};
//! let crash = FaultKind::Crash { target: Target::Leader, after_append_us: None };
//! let faults = vec![Fault { at_ms: 500, duration_ms: 2000, kind: crash }];
//! let report = etcd_soak::run(&Plan { faults, ..Plan::default() })?;
//! assert_eq!(report.violations().count(), 0);
//! # Ok::<(), etcd_soak::PlanError>(())
//! ```

#![warn(missing_docs)]

mod coverage;
mod generate;
mod injector;
mod live;
mod monitor;
mod operations;
mod plan;
mod reduce;
mod report;
mod run;
mod verify;
mod watchers;
mod workload;

pub use coverage::{Coverage, Reached};
pub use generate::{between, pick};
pub use injector::Injector;
pub use live::{LiveError, LiveReport, LiveRun};
pub use monitor::Monitor;
pub use plan::{Fault, FaultKind, Plan, PlanError, Target, Workload, in_range};
pub use reduce::reduce;
pub use report::{Guarantee, InjectedFault, KvRequest, Operation, Outcome, Report, Verdict, Violation};
pub use run::{Run, run};
pub use verify::current_keys;
