//! Draws a plan from a seed.

use crate::{Fault, FaultKind, Plan, Provider};
use etcd_soak::{Workload, between, pick};
use sim::Rng;

impl Plan {
    /// Takes the etcd cluster and the faults that [`etcd_soak::Plan::from_seed`] draws, and adds API servers and
    /// their faults. Every safeguard is enabled.
    pub fn from_seed(seed: u64) -> Plan {
        let (etcd, rng) = (etcd_soak::Plan::from_seed(seed), &Rng::new(seed, "soak/kubernetes"));
        let api_servers = between(rng, 2, 3);
        let local = pick(rng, &[Provider::AesCbc, Provider::AesGcm, Provider::Secretbox]);
        let provider = pick(rng, &[local, Provider::Kms]);
        let last_ms = etcd.faults.last().map_or(0, |fault| fault.at_ms);
        let wrap = |etcd_soak::Fault { at_ms, duration_ms, kind }| Fault {
            at_ms,
            duration_ms,
            kind: FaultKind::Etcd(kind),
        };
        let mut faults: Vec<Fault> = etcd.faults.into_iter().map(wrap).collect();
        for _ in 0..between(rng, 2, 4) {
            let (at_ms, server) = (between(rng, 0, last_ms), between(rng, 0, api_servers - 1));
            let kind = pick(rng, &[FaultKind::CrashApiServer(server), FaultKind::IsolateApiServer(server)]);
            let duration_ms = between(rng, 10, pick(rng, &[500, 4000]));
            // A running server has its seeds in memory, so an outage matters most around a restart.
            if provider == Provider::Kms && kind == FaultKind::CrashApiServer(server) && rng.below(3) > 0 {
                let at_ms = at_ms + duration_ms + between(rng, 0, 1) * between(rng, 0, 100);
                faults.push(Fault {
                    at_ms,
                    duration_ms: between(rng, 500, 4000),
                    kind: FaultKind::KmsOutage,
                });
            }
            faults.push(Fault { at_ms, duration_ms, kind });
        }
        if rng.below(2) == 0 {
            faults.push(Fault {
                at_ms: between(rng, 0, last_ms),
                duration_ms: 0,
                kind: FaultKind::RotateKey,
            });
        }
        faults.sort_by_key(|fault| fault.at_ms);
        let default = Plan::default();
        Plan {
            seed,
            members: etcd.members,
            flags: etcd.flags,
            api_servers,
            provider,
            automatic_reload: rng.below(4) == 0,
            workload: Workload { operations: default.workload.operations, ..etcd.workload },
            faults,
            ..default
        }
    }
}
