//! The clients of the workload.

use crate::history::History;
use crate::{Data, Outcome, Request};
use etcd_soak::{Workload, between, pick};
use sim::{Duration, Process, Rng, Time};
use std::cell::Cell;
use std::rc::Rc;

/// A key rotation can outlast the other faults by minutes. Meanwhile, the clients pause this many times as long.
const SLOWDOWN: u32 = 30;

/// The state that the clients share.
pub(crate) struct Clients {
    pub workload: Workload,
    pub history: Rc<History>,
    /// When the last scheduled fault ends.
    pub faults_end: Time,
    pub stopped: Cell<bool>,
}

impl Clients {
    /// Sends requests, each to a random API server, until the clients are stopped.
    pub async fn run(self: Rc<Self>, process: Process) {
        let sim = process.sim();
        let rng = sim.rng(&format!("soak/requests/{}", process.name()));
        for sequence in (0u64..).take_while(|_| !self.stopped.get()) {
            let entry = (pick(&rng, &["a", "b", "c"]).to_owned(), format!("{}-{sequence}", process.name()));
            self.send(&process, &rng, Data::from([entry])).await;
            let is_done =
                sim.now() > self.faults_end && self.history.succeeded.get() >= self.workload.operations;
            sim.sleep(self.pause(&rng) * if is_done { SLOWDOWN } else { 1 }).await;
        }
    }

    fn pause(&self, rng: &Rng) -> Duration {
        Duration::from_micros(rng.below(2000 * u64::from(self.workload.pause_ms)))
    }

    /// Sends one request, or reads a Secret and then writes it. A write sets the `new` entries.
    async fn send(&self, process: &Process, rng: &Rng, new: Data) {
        let secret = format!("s{}", rng.below(self.workload.keys.into()));
        let call = async |name: &str, request| {
            let server = between(rng, 0, self.history.servers.all().end - 1);
            self.history.call(process, server, name, request).await
        };
        match rng.below(20) {
            0..=2 => call("", pick(rng, &[Request::List(0), Request::List(2), Request::ListCached])).await,
            3..=5 => call(&secret, Request::Get).await,
            6..=9 => call(&secret, Request::Patch(new)).await,
            10 => call(&secret, pick(rng, &[Request::Create(new), Request::Delete(None)])).await,
            choice => {
                let request = match call(&secret, Request::Get).await {
                    Outcome::Secret(seen) if choice < 13 => Request::Delete(Some(seen.revision)),
                    Outcome::Secret(mut seen) => {
                        seen.data.extend(new);
                        Request::Update(seen)
                    }
                    Outcome::NotFound => Request::Create(new),
                    _ => return,
                };
                process.sim().sleep(self.pause(rng)).await;
                call(&secret, request).await
            }
        };
    }
}
