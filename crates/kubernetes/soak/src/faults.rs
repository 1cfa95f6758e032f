//! Injects the faults of a plan. Those of etcd are left to its injector.

use crate::findings::Findings;
use crate::rotation::Operator;
use crate::servers::Servers;
use crate::{FaultKind, Plan, Reached, Violation};
use etcd_soak::{InjectedFault, Injector};
use futures::future::{join, try_join_all};
use sim::Duration;
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;

pub(crate) struct Faults {
    pub plan: Plan,
    pub etcd: Rc<Injector>,
    pub servers: Rc<Servers>,
    pub operator: Operator,
    pub findings: Rc<Findings>,
    /// The faults in effect, by their index.
    pub active: RefCell<BTreeMap<usize, FaultKind>>,
    pub ended: RefCell<Vec<InjectedFault>>,
}

impl Faults {
    /// Injects every fault, counting from now, and returns when the last has ended.
    ///
    /// # Errors
    /// A key rotation made no progress.
    pub async fn inject(&self) -> Result<(), Violation> {
        let faults = &self.plan.faults;
        let etcd: Vec<_> = self.plan.etcd_faults().map(|(_, fault)| fault).collect();
        let own = (0..faults.len()).filter(|index| !matches!(faults[*index].kind, FaultKind::Etcd(_)));
        join(self.etcd.inject(&etcd), try_join_all(own.map(|index| self.run(index)))).await.1.map(drop)
    }

    /// Returns the faults that have ended.
    pub fn injected(&self) -> Vec<InjectedFault> {
        let indexes: Vec<usize> = self.plan.etcd_faults().map(|(index, _)| index).collect();
        let etcd =
            self.etcd.injected().into_iter().map(|at| InjectedFault { fault: indexes[at.fault], ..at });
        etcd.chain(self.ended.borrow().iter().cloned()).collect()
    }

    async fn run(&self, index: usize) -> Result<(), Violation> {
        let (sim, fault) = (&self.servers.sim, &self.plan.faults[index]);
        sim.sleep(Duration::from_millis(fault.at_ms.into())).await;
        let start = sim.now().0;
        if fault.kind == FaultKind::RotateKey {
            self.operator.rotate().await?;
        } else {
            self.active.borrow_mut().insert(index, fault.kind.clone());
            self.reconcile();
            sim.sleep(Duration::from_millis(fault.duration_ms.into())).await;
            self.active.borrow_mut().remove(&index);
            self.reconcile();
        }
        self.ended.borrow_mut().push(InjectedFault {
            fault: index,
            members: Vec::new(),
            start,
            end: sim.now().0,
        });
        Ok(())
    }

    /// Brings the servers, their links and the plugin into the state that the faults in effect call for.
    fn reconcile(&self) {
        let is_active = |kind| self.active.borrow().values().any(|other| *other == kind);
        let plugin = kms::Plugin::new(&self.servers.sim);
        if is_active(FaultKind::KmsOutage) {
            plugin.process().stop()
        } else {
            plugin.start()
        }
        for server in self.servers.all() {
            self.servers.set_isolated(server, is_active(FaultKind::IsolateApiServer(server)));
            let (process, down) =
                (self.servers.process(server), is_active(FaultKind::CrashApiServer(server)));
            if down && process.alive() {
                process.crash();
                self.findings.count(Reached::ApiServerCrash);
            } else if !down && !process.alive() {
                self.servers.start(server);
            }
        }
    }
}
