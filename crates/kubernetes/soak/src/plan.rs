//! The description of a run: a control plane, a workload and a list of faults.

use etcd_server::ClusterConfig;
use etcd_soak::{PlanError, Workload, in_range};
use serde::{Deserialize, Serialize};
use trace::Safeguards;

/// Everything that determines a run. [`Plan::from_seed`] draws one; the default has no faults.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Plan {
    /// Seeds the simulation.
    pub seed: u64,
    /// The initial number of etcd members.
    pub members: u32,
    /// The etcd flags of every member.
    pub flags: String,
    /// The number of API servers.
    pub api_servers: u32,
    /// The provider that encrypts Secrets.
    pub provider: Provider,
    /// Whether the API servers reload the EncryptionConfiguration. Otherwise a change needs a rolling restart.
    pub automatic_reload: bool,
    /// The safeguards that are switched off.
    pub safeguards: Safeguards,
    /// The clients. Each of its keys is a Secret.
    pub workload: Workload,
    /// The faults, in any order. They may overlap.
    pub faults: Vec<Fault>,
    /// The linearizability checker's budget for each Secret. Beyond it, the verdict is unknown.
    pub max_search_steps: u32,
    /// The budget of simulation events. Beyond it the run ends, and every guarantee without a violation is unknown.
    pub max_events: u32,
}

/// An encryption provider, by its name in an EncryptionConfiguration.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
#[allow(missing_docs)]
pub enum Provider {
    AesCbc,
    AesGcm,
    Secretbox,
    /// KMS v2.
    Kms,
}

/// A fault and its place in the schedule.
pub type Fault = etcd_soak::Fault<FaultKind>;

/// What a fault does. API servers are numbered from 0.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case", deny_unknown_fields)]
pub enum FaultKind {
    /// A fault of the etcd cluster.
    Etcd(etcd_soak::FaultKind),
    /// Kills an API server, and restarts it afterwards.
    CrashApiServer(u32),
    /// Cuts the links between an API server and every etcd member, so that its watch caches fall behind.
    IsolateApiServer(u32),
    /// Kills the KMS plugin, and restarts it afterwards.
    KmsOutage,
    /// Makes every API server encrypt with a new key, and rewrites the Secrets. This takes as long as it needs. The old
    /// key is removed at the end of the run.
    RotateKey,
}

impl Default for Plan {
    fn default() -> Plan {
        let etcd = etcd_soak::Plan::default();
        Plan {
            seed: etcd.seed,
            members: etcd.members,
            flags: etcd.flags,
            api_servers: 2,
            provider: Provider::AesGcm,
            automatic_reload: false,
            safeguards: etcd.safeguards,
            workload: Workload { operations: 300, ..etcd.workload },
            faults: Vec::new(),
            max_search_steps: etcd.max_search_steps,
            max_events: etcd.max_events,
        }
    }
}

impl Plan {
    /// Checks the plan and returns the configuration of its etcd cluster.
    ///
    /// # Errors
    /// A number is outside its range, or a flag is invalid.
    pub fn validate(&self) -> Result<ClusterConfig, PlanError> {
        in_range("api_servers", self.api_servers, 1, 5)?;
        etcd_soak::Fault::validate_schedule(&self.faults)?;
        for fault in &self.faults {
            if let FaultKind::CrashApiServer(server) | FaultKind::IsolateApiServer(server) = fault.kind {
                in_range("the API server of a fault", server, 0, self.api_servers - 1)?;
            }
        }
        let etcd = etcd_soak::Plan {
            members: self.members,
            flags: self.flags.clone(),
            workload: self.workload.clone(),
            faults: self.etcd_faults().map(|(_, fault)| fault).collect(),
            max_search_steps: self.max_search_steps,
            ..etcd_soak::Plan::default()
        };
        etcd.validate()
    }

    /// Returns the faults of the etcd cluster, each with its index in [`Plan::faults`].
    pub(crate) fn etcd_faults(&self) -> impl Iterator<Item = (usize, etcd_soak::Fault)> {
        self.faults.iter().enumerate().filter_map(|(index, Fault { at_ms, duration_ms, kind })| {
            let FaultKind::Etcd(kind) = kind.clone() else { return None };
            Some((index, etcd_soak::Fault { at_ms: *at_ms, duration_ms: *duration_ms, kind }))
        })
    }
}
