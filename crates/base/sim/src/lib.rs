//! Deterministic simulation: virtual clock, executor, seeded randomness, network, disks and trace recorder.
//!
//! A run is a pure function of its seed, configuration and inputs, because this crate is the only source of
//! time, randomness and I/O.
//!
//! ```text
//!   step() ──▶ is a task ready? ── yes ──▶ poll the first one (FIFO)
//!                     └─────────── no ───▶ advance the clock to the earliest timer and fire it
//! ```
//!
//! Each [`Sim::step`] runs one *event*: a task poll or a timer callback. Events are numbered from 1 and
//! inputs enter between them, so the inputs and their event indexes are enough to replay a run. The clock
//! advances only when no task is ready, so sleeping takes no real time.
//!
//! Futures run on one thread and need not be `Send`. Tasks are polled in the order in which they were woken.

#![warn(missing_docs)]

mod cause;
mod command;
mod condition;
mod disk;
mod executor;
mod faults;
pub mod history;
pub mod journal;
pub mod latency;
mod net;
mod process;
mod recorder;
mod rng;
mod time;

pub use cause::{Attribution, Cause, Trigger, Writer};
pub use command::{Command, ProgramRun, RunStatus};
pub use condition::{Condition, Moment, Role};
pub use core::time::Duration;
pub use disk::{Disk, DiskEvent, DiskObserver, FileImage};
pub use executor::{Elapsed, Sim, Sleep, Yield};
pub use faults::FaultEffects;
pub use net::{
    Closed, Conn, ConnectError, Credentials, DeliveryStatus, Frame, HeldPacket, HoldRule, Inbox, LinkState,
    Listener, MessageRecord, Net, Packet,
};
pub use process::{Process, Task};
pub use recorder::{
    Breakpoint, Completion, Ctx, Detail, Hold, Payload, Span, SpanId, SpanRecord, Trace, TraceId, TraceRecord,
};
pub use rng::Rng;
pub use time::{EPOCH_UNIX_NANOS, Time};
pub use trace::Origin;

#[cfg(test)]
mod tests;
