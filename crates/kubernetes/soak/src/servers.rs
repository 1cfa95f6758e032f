//! Starts, stops and observes the API servers.

use crate::findings::Findings;
use crate::{Plan, Reached, Violation, keys};
use apiserver::{ApiServer, Files, Flags};
use etcd_server::{ClusterConfig, MemberConfig};
use sim::{Duration, Process, Sim};
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::ops::Range;
use std::rc::Rc;

/// `--request-timeout`: how long a server works on a request that its client has given up on.
pub(crate) const REQUEST_TIMEOUT: Duration = Duration::from_secs(5);
const SAMPLE_INTERVAL: Duration = Duration::from_millis(500);
const CONFIG_PATH: &str = "/etc/kubernetes/enc/encryption.yaml";

pub(crate) struct Servers {
    pub sim: Sim,
    /// The contents of the EncryptionConfiguration file.
    pub config: Rc<RefCell<String>>,
    count: u32,
    args: Vec<String>,
    /// The etcd members, including those that the plan may add.
    members: Vec<MemberConfig>,
    /// The last start of each server, which may have crashed since.
    started: RefCell<BTreeMap<u32, Rc<ApiServer>>>,
}

struct Host {
    name: String,
    config: Rc<RefCell<String>>,
}

impl Files for Host {
    fn read(&self, path: &str) -> Option<Vec<u8>> {
        (path == CONFIG_PATH).then(|| self.config.borrow().clone().into_bytes())
    }

    fn hostname(&self) -> String {
        self.name.clone()
    }
}

/// Returns the `host:port` of a server.
pub(crate) fn address(server: u32) -> String {
    format!("127.0.0.{}:6443", server + 1)
}

impl Servers {
    /// Prepares the servers of a plan, without starting them.
    pub fn new(sim: &Sim, plan: &Plan, etcd: &ClusterConfig) -> Servers {
        let adds = |(_, fault): &(usize, etcd_soak::Fault)| {
            matches!(fault.kind, etcd_soak::FaultKind::AddMember { .. })
        };
        let slots = plan.members + plan.etcd_faults().filter(adds).count() as u32;
        let members: Vec<_> = (0..slots).filter_map(|slot| etcd.member(slot).ok()).collect();
        let urls: Vec<_> = members.iter().map(|member| member.advertise_client_urls[0].as_str()).collect();
        let args = vec![
            format!("--etcd-servers={}", urls.join(",")),
            format!("--encryption-provider-config={CONFIG_PATH}"),
            format!("--encryption-provider-config-automatic-reload={}", plan.automatic_reload),
            format!("--request-timeout={}s", REQUEST_TIMEOUT.as_secs()),
            "--etcd-compaction-interval=10s".to_owned(),
            "--service-cluster-ip-range=10.96.0.0/12".to_owned(),
        ];
        Servers {
            sim: sim.clone(),
            config: Rc::new(RefCell::new(keys::configuration(plan.provider, &[1]))),
            count: plan.api_servers,
            args,
            members,
            started: RefCell::default(),
        }
    }

    pub fn all(&self) -> Range<u32> {
        0..self.count
    }

    pub fn process(&self, server: u32) -> Process {
        self.sim.process(&format!("kube-apiserver-{server}"))
    }

    /// Returns a server that has been started, even if it has crashed since.
    pub fn get(&self, server: u32) -> Rc<ApiServer> {
        self.started.borrow()[&server].clone()
    }

    /// Starts a server with the current configuration, after killing it if it runs.
    pub fn start(&self, server: u32) {
        let process = self.process(server);
        process.crash();
        process.restart();
        let own = [
            format!("--bind-address=127.0.0.{}", server + 1),
            format!("--advertise-address=192.168.0.{}", server + 10),
        ];
        let flags = Flags::parse(&[&self.args[..], &own].concat()).expect("valid flags");
        let host = Rc::new(Host { name: process.name().to_owned(), config: self.config.clone() });
        let started = ApiServer::start(&self.sim, process, flags, host).expect("a valid configuration");
        self.started.borrow_mut().insert(server, started);
    }

    /// Checks that a server runs and that `/readyz` succeeds.
    pub fn check_ready(&self, server: u32) -> Result<(), Violation> {
        let checks = self.get(server).not_ready();
        if self.process(server).alive() && checks.is_empty() {
            Ok(())
        } else {
            Err(Violation::NotReady { server, checks })
        }
    }

    /// Cuts or heals the links between a server and etcd.
    pub fn set_isolated(&self, server: u32, isolated: bool) {
        let (net, process) = (self.sim.net(), self.process(server));
        for member in &self.members {
            if isolated {
                net.cut(process.name(), &member.name)
            } else {
                net.heal(process.name(), &member.name)
            }
        }
    }

    pub fn is_isolated(&self, server: u32) -> bool {
        self.sim.net().link(self.process(server).name(), &self.members[0].name).cut
    }

    /// Counts the recovery paths that a running server takes without a client noticing.
    pub async fn observe(self: Rc<Self>, server: u32, findings: Rc<Findings>) {
        let (mut last_list, mut last_check) = ((0, 0), None);
        loop {
            self.sim.sleep(SAMPLE_INTERVAL).await;
            let (api, starts) = (self.get(server), self.process(server).starts());
            let listed = api.watch_cache("", "secrets", 0, 0).map_or(0, |cache| cache.list_resource_version);
            if last_list.0 == starts && (1..listed).contains(&last_list.1) {
                findings.count(Reached::CacheRelisted);
            }
            let check = api.transformers().kms_providers().first().and_then(|kms| kms.last_check());
            if check != last_check && matches!(check, Some((_, Err(_)))) {
                findings.count(Reached::KmsOutage);
            }
            (last_list, last_check) = ((starts, listed), check);
        }
    }
}
