//! Draws a plan from a seed.
//!
//! Independent faults would leave the cluster dead for most of a walk. So steps come in episodes: break something, use
//! the cluster, and usually repair it.

use crate::{Advice, Plan, Step, scripts};
use page_state::views::raft::faults::MemberAction;
use protocol::query::availability::Capability;
use protocol::query::encryption::Rotation;
use protocol::{Config, Fault, Profile};
use sim::Rng;

const STEPS: usize = 40;

const ETCD_COMMANDS: [&str; 6] = [
    "etcdctl put /NAME NUMBER",
    "etcdctl put /once/NUMBER yes",
    "etcdctl put /NAME NUMBER --endpoints https://etcdMEMBER:2379",
    "etcdctl del /NAME",
    "etcdctl get /NAME --endpoints https://etcdMEMBER:2379",
    "etcdctl lease grant 600",
];

const KUBECTL_COMMANDS: [&str; 16] = [
    "kubectl create configmap NAME --from-literal=n=NUMBER",
    "kubectl create configmap once-NUMBER",
    "kubectl create secret generic NAME --from-literal=n=NUMBER",
    "kubectl label --overwrite configmap NAME n=NUMBER",
    "kubectl delete configmap NAME --wait=false",
    "kubectl delete secret NAME --wait=false",
    "kubectl create configmap Invalid_",
    "kubectl create secret generic dry --dry-run=server",
    "kubectl run NAME --image=nginx",
    "kubectl get secrets",
    "kubectl get configmaps",
    "kubectl create serviceaccount NAME; kubectl create token NAME",
    "kubectl patch configmap NAME -p 'data: {in/valid: x}'",
    "kubectl get secret NAME",
    "kubectl get --raw '/api/v1/secrets?resourceVersion=99999999'",
    "kubectl get --raw '/api/v1/configmaps?resourceVersion=9&resourceVersionMatch=Exact'",
];

/// Everyday commands. `OBJECTS` prints a manifest of three, and `SLIP` is a `sed` script that may spoil the second.
const ORDINARY_WORK: [&str; 10] = [
    "OBJECTS | sed SLIP | kubectl apply -f -",
    "OBJECTS > all.yaml; kubectl apply -f all.yaml; kubectl apply -f all.yaml",
    "OBJECTS | sed SLIP | kubectl apply --server-side -f -",
    "OBJECTS | kubectl apply --dry-run=client -f -",
    "OBJECTS | kubectl diff -f -",
    "OBJECTS | kubectl delete --ignore-not-found -f -",
    "KUBE_EDITOR='sed -i s/n:.*/n:\\ vNUMBER/' kubectl edit configmap work-NAME",
    "kubectl scale deployment work --replicas=1; kubectl rollout status deployment work --timeout=3s",
    "kubectl rollout restart deployment work",
    "kubectl describe deployment,configmap",
];
const OBJECTS: &str = "{ for n in a b; do kubectl create configmap work-$n --from-literal=n=vNUMBER --dry-run=client -o yaml; \
    echo ---; done; kubectl create deployment work --image=nginx:NUMBER --dry-run=client -o yaml; }";
const SLIPS: [&str; 5] =
    ["s/none/none/", "s/work-b/Work_b/", "s/^data/dta/", "s/^spec:/spec:\\ a:/", "s/Deployment/Deploy/"];

/// What runs in another terminal for a while.
const ELSEWHERE: [&str; 2] =
    ["for n in $(seq 8); do kubectl get pods; sleep 1; done", "timeout 8 kubectl get configmaps --watch"];

impl Plan {
    /// Draws a cluster and at least 40 steps.
    pub fn from_seed(seed: u64) -> Plan {
        let config = Config { seed, profile: Profile::Kubeadm, ..Config::default() };
        let mut g = Generator { rng: Rng::new(seed, "page walk"), config, steps: Vec::new() };
        g.cluster();
        let mut starts = Vec::new();
        while g.steps.len() < STEPS {
            starts.push(g.steps.len());
            g.episode();
        }
        // Another generator draws these, so that adding to them leaves the episodes of a seed as they are.
        let work =
            Generator { rng: Rng::new(seed, "ordinary work"), config: g.config.clone(), steps: Vec::new() };
        for start in starts.into_iter().rev().filter(|_| work.config.kube && work.percent(35)) {
            g.steps.splice(start..start, work.ordinary_work(start));
        }
        Plan { config: g.config, steps: g.steps }
    }
}

struct Generator {
    rng: Rng,
    config: Config,
    steps: Vec<Step>,
}

impl Generator {
    fn pick<T: Clone>(&self, options: &[T]) -> T {
        options[self.rng.below(options.len() as u64) as usize].clone()
    }

    fn percent(&self, chance: u32) -> bool {
        self.rng.chance(chance * 10_000)
    }

    fn number(&self) -> u8 {
        1 + self.rng.below(self.config.members.into()) as u8
    }

    fn member(&self) -> String {
        format!("m{}", self.number())
    }

    fn run(&mut self, line: impl Into<String>) {
        self.steps.push(Step::Command(line.into(), 12));
    }

    fn follow(&mut self, advice: Advice) {
        self.steps.push(Step::Follow(advice));
    }

    fn fault(&mut self, fault: Fault) {
        self.steps.push(Step::Fault(fault));
    }

    fn cluster(&mut self) {
        self.config.members = self.pick(&[1, 2, 3, 3, 3, 4, 5]);
        self.config.kube = self.percent(75);
        self.config.apiservers =
            if self.config.kube && self.config.members > 1 && self.percent(15) { 2 } else { 1 };
        self.config.controllers = self.percent(40);
        self.config.leader_elect = self.percent(75);
        self.config.nodes = self.config.controllers.into();
        if self.percent(40) {
            self.config.etcd_flags = "--quota-backend-bytes=1200000".into();
        }
        if self.config.kube {
            self.run("kubectl create configmap a; kubectl create secret generic a");
        }
    }

    /// Draws everyday commands, whose objects have `number` as a value.
    fn ordinary_work(&self, number: usize) -> Vec<Step> {
        let elsewhere = self.percent(30).then(|| Step::Elsewhere(self.pick(&ELSEWHERE).into()));
        let command = |i: usize| {
            let line =
                self.pick(&ORDINARY_WORK).replace("OBJECTS", OBJECTS).replace("SLIP", self.pick(&SLIPS));
            let line =
                line.replace("NAME", self.pick(&["a", "b"])).replace("NUMBER", &(number + i).to_string());
            if self.percent(15) {
                Step::StepThrough(line, 1 + self.rng.below(24))
            } else {
                Step::Command(line, 12)
            }
        };
        elsewhere.into_iter().chain((0..3).map(command)).collect()
    }

    fn command(&self) -> String {
        let template = if self.config.kube && self.percent(65) {
            self.pick(&KUBECTL_COMMANDS)
        } else {
            self.pick(&ETCD_COMMANDS)
        };
        let named =
            template.replace("NAME", self.pick(&["a", "b"])).replace("MEMBER", &self.number().to_string());
        named.replace("NUMBER", &self.steps.len().to_string())
    }

    /// Adds one or two commands or waits.
    fn activity(&mut self) {
        for _ in 0..=self.rng.below(2) {
            self.steps.push(match self.rng.below(10) {
                0 => Step::Wait(self.pick(&[50, 1500, 6000, 30_000])),
                1 => Step::Follow(self.pick(&[Advice::RaftHeadline, Advice::OtherEndpoint])),
                2 if self.config.kube => Step::Follow(self.cache_advice()),
                _ => Step::Command(self.command(), self.pick(&[1, 8, 8, 8, 65])),
            });
        }
        if self.percent(50) {
            self.try_something();
        }
    }

    /// Tries a row of "What works now".
    fn try_something(&mut self) {
        use Capability::*;
        let mut all = vec![Advice::Try(Writes), Advice::Try(ConsistentReads)];
        all.extend(self.config.kube.then_some(Advice::Try(CachedReads)));
        if self.config.can_elect_leaders() {
            all.extend([Scheduling, Scheduling, Controllers, Controllers].map(Advice::Try));
            all.extend([Advice::RunningPods, Advice::Recovery]);
        }
        self.follow(self.pick(&all));
    }

    /// Disturbs the scheduler, the controller manager, one of their Leases, or the kubelet.
    fn component_fault(&mut self) {
        let process = self.pick(&["kube-scheduler", "kube-controller-manager", "kubelet@node-1"]).to_owned();
        match self.rng.below(5) {
            0 => self.fault(Fault::Crash { process: process.clone() }),
            1 => self.fault(Fault::Pause { process: process.clone() }),
            2 => self.run(format!("pkill -f {process}")),
            3 => self.run(format!("kubectl -n kube-system delete lease {process}")),
            _ => self.run(format!(
                "kubectl -n kube-system patch lease {process} -p 'spec: {{holderIdentity: x}}'"
            )),
        }
        self.steps.push(Step::Wait(self.pick(&[1000, 13_000, 65_000])));
        self.try_something();
        self.fault(Fault::Resume { process: process.clone() });
        self.fault(Fault::Restart { process });
        self.try_something();
    }

    fn episode(&mut self) {
        match self.rng.below(24) {
            0..8 => self.outage(),
            8..11 => self.membership(),
            11..13 => self.restore(),
            13..15 => self.maintenance(),
            15..19 if self.config.kube => self.encryption(),
            19..21 if self.config.kube => self.lagging_cache(),
            21..24 if self.config.can_elect_leaders() => self.component_fault(),
            _ => {}
        }
        self.activity();
    }

    fn cache_advice(&self) -> Advice {
        match self.rng.below(14) {
            row @ ..11 => Advice::CacheRequest(row as usize),
            _ => Advice::CacheTicks,
        }
    }

    fn lagging_cache(&mut self) {
        for is_paused in [true, false] {
            self.steps.push(Step::PauseReflectors(is_paused));
            self.run(format!("kubectl label --overwrite secret a n={}", self.steps.len()));
            if self.percent(30) {
                self.follow(Advice::Maintain);
            }
            (0..2).for_each(|_| self.follow(self.cache_advice()));
        }
    }

    fn outage(&mut self) {
        use MemberAction::*;
        for _ in 0..=self.rng.below(3) {
            if self.percent(30) {
                self.steps.push(Step::StepThrough(self.command(), 1 + self.rng.below(self.pick(&[8, 24]))));
            }
            let (from, to) = (self.member(), self.member());
            match self.rng.below(18) {
                0 | 1 => self.total_outage(),
                2 => self.fault(Fault::StopHost { host: format!("cp{}", self.number()) }),
                3 if from != to => self.fault(Fault::Cut { from, to, both: self.percent(50) }),
                4 if from != to => self.fault(Fault::HoldMessages { from, to, kind: "MsgApp".into() }),
                5 if self.config.kube => self.fault(Fault::Crash { process: "kube-apiserver".into() }),
                6 | 9 => self.isolate_and_write(self.pick(&[1, self.number()])),
                10 if from != to => self.follow(Advice::Link(from, to)),
                11 => self.follow(Advice::Host(format!("cp{}", self.number()))),
                12 if from != to => {
                    let (delay, loss) = self.pick(&[(100_000_000, 0), (2_000_000_000, 0), (0, 300)]);
                    self.fault(Fault::Link { from, to, delay, loss });
                }
                7 | 8 => self.fault(Fault::Crash { process: from }),
                _ => self.follow(Advice::Member(
                    self.pick(&[
                        Isolate, Isolate, Crash, Crash, Stop, Pause, Lead, Restart, Reconnect, Resume,
                    ]),
                    from,
                )),
            }
            self.activity();
        }
        if self.percent(85) {
            self.steps.push(Step::Recover);
        }
    }

    /// A leader that is cut off still appends the write.
    fn isolate_and_write(&mut self, number: u8) {
        let member = &format!("m{number}");
        for to in (1..=self.config.members).map(|n| format!("m{n}")).filter(|other| other != member) {
            self.fault(Fault::Cut { from: member.into(), to, both: true });
        }
        self.run(format!("etcdctl put /a isolated --endpoints https://etcd{number}:2379"));
    }

    fn total_outage(&mut self) {
        for n in 1..=self.config.members {
            self.fault(Fault::Crash { process: format!("m{n}") });
        }
        self.activity();
        self.follow(
            self.pick(&[Advice::RestartMembers, Advice::Member(MemberAction::Restart, self.member())]),
        );
    }

    fn membership(&mut self) {
        // etcd counts a peer as healthy only after five seconds.
        self.steps.push(Step::Wait(6000));
        match self.rng.below(8) {
            0 | 1 => self.run(scripts::ADD_LEARNER),
            2 if self.config.members > 1 => self.run(scripts::ADD_VOTER),
            3 | 4 => {
                let (member, directory) = (self.number(), format!("new{}", self.steps.len()));
                self.run(if self.percent(40) {
                    scripts::stop(member)
                } else {
                    scripts::replace(member, &directory)
                });
                self.activity();
                self.run(scripts::start_all());
            }
            _ => self.run(scripts::remove(&format!(", {},", self.member()))),
        }
    }

    fn restore(&mut self) {
        self.run(scripts::BACK_UP);
        self.activity();
        let (token, bump) = (format!("restored{}", self.steps.len()), self.percent(40));
        let kind = self.rng.below(7);
        if kind == 2 {
            self.isolate_and_write(1);
        }
        self.steps.push(Step::Restore(match kind {
            0 => scripts::force_new_cluster("etcd*.yaml"),
            2 => scripts::force_new_cluster("etcd.yaml"),
            1 => scripts::restore(1, &token, bump),
            _ => scripts::restore(self.config.members, &token, bump),
        }));
        self.activity();
        self.follow(Advice::RestartAfterRestore);
    }

    fn maintenance(&mut self) {
        let has_quota = !self.config.etcd_flags.is_empty();
        if has_quota {
            self.run(scripts::FILL);
            self.activity();
        }
        self.follow(Advice::Maintain);
        if has_quota {
            self.run("etcdctl defrag --cluster; etcdctl alarm disarm");
        }
    }

    fn encryption(&mut self) {
        let uses_kms = self.percent(30);
        self.steps.push(if uses_kms { Step::EnableKms } else { Step::Encrypt });
        self.run(format!(
            "kubectl create secret generic b; kubectl label --overwrite secrets --all n={}",
            self.steps.len()
        ));
        match self.rng.below(3) {
            0 => {
                let offset = self.pick(&[self.rng.below(64) as u32, self.rng.below(400) as u32]);
                self.steps.push(Step::Tamper("/registry/secrets/default/a".into(), offset));
            }
            1 if uses_kms => {
                self.run("kms-plugin rotate; kms-plugin destroy key-1; pkill kube-apiserver; sleep 4")
            }
            _ if uses_kms => {
                self.run("kms-plugin stop");
                self.steps.push(Step::Wait(self.pick(&[1000, 270_000])));
                self.run("kubectl create secret generic unencrypted");
            }
            _ => {
                [Rotation::Rewrite, Rotation::Add, Rotation::Promote]
                    .into_iter()
                    .for_each(|step| self.follow(Advice::Rotate(step)));
                match self.rng.below(3) {
                    0 => self.follow(Advice::Rotate(Rotation::Rewrite)),
                    1 => self.total_outage(),
                    _ => {}
                }
                self.follow(Advice::Rotate(Rotation::Remove));
            }
        }
        self.follow(Advice::ReadSecret);
        self.follow(self.cache_advice());
    }
}
