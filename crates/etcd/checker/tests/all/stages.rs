//! Injects each kind of fault at each stage of a write, and checks that the client's result is consistent
//! with the final state.

use checker::raft::Observer;
use etcd_server::{Cluster, ClusterConfig};
use sim::{Duration, Hold, HoldRule, LinkState, Sim, Time};
use std::cell::RefCell;
use std::rc::Rc;
use trace::Stage;
use wire::etcdserverpb::{PutRequest, RangeRequest};
use wire::rpc::{Code, Status};

const STAGES: [Stage; 8] = [
    Stage::Propose,
    Stage::Append,
    Stage::Quorum,
    Stage::Commit,
    Stage::Apply,
    Stage::Mvcc,
    Stage::TxnResponse,
    Stage::DbPage,
];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Fault {
    /// The leader crashes, loses or tears its unsynced writes, and restarts from disk.
    Crash,
    /// All members crash at once.
    CrashAll,
    Pause,
    /// The leader can neither send nor receive.
    Partition,
    /// The leader can send but not receive.
    DropInbound,
    /// The leader can receive but not send.
    DropOutbound,
    /// 30% of messages are lost; others are duplicated or reordered.
    LossyLinks,
    /// Appends are held; later the even ones are delivered twice and the others dropped.
    HoldAppends,
}

const FAULTS: [Fault; 8] = [
    Fault::Crash,
    Fault::CrashAll,
    Fault::Pause,
    Fault::Partition,
    Fault::DropInbound,
    Fault::DropOutbound,
    Fault::LossyLinks,
    Fault::HoldAppends,
];

struct World {
    sim: Sim,
    cluster: Cluster,
    observer: Observer,
    case: String,
}

impl World {
    fn run(&mut self, d: Duration) {
        let until = self.sim.now() + d;
        while self.sim.now() < until {
            self.sim.run_until_time((self.sim.now() + Duration::from_millis(50)).min(until));
            let all = self.cluster.statuses(50);
            if let Err(e) = self.observer.observe(all.iter().flatten()) {
                panic!("{}: {e}", self.case);
            }
        }
    }

    /// Runs until all members know a leader and have applied the committed entries.
    fn settle(&mut self) {
        let end = self.sim.now() + Duration::from_secs(30);
        loop {
            self.run(Duration::from_millis(100));
            let all = self.cluster.statuses(0);
            let commit = all.iter().flatten().map(|s| s.commit).max().unwrap_or(0);
            let settled = |s: &Option<etcd_server::MemberStatus>| {
                s.as_ref().is_some_and(|s| s.lead != 0 && s.applied == commit)
            };
            if self.cluster.leader().is_some() && all.iter().all(settled) && commit > 2 * all.len() as u64 {
                return;
            }
            assert!(self.sim.now() < end, "{}: the cluster did not settle: {all:#?}", self.case);
        }
    }

    /// Sets the outbound (`to`) and inbound (`from`) links of a member.
    fn links(&self, member: usize, to: &LinkState, from: &LinkState) {
        let name = |i: usize| format!("m{}", i + 1);
        for other in (0..self.cluster.len()).filter(|i| *i != member) {
            self.sim.net().set_link(&name(member), &name(other), to.clone());
            self.sim.net().set_link(&name(other), &name(member), from.clone());
        }
    }

    fn begin(&self, fault: Fault, leader: usize) {
        let cut = LinkState { cut: true, ..LinkState::default() };
        let healthy = LinkState::default();
        let bad = LinkState { loss: 300_000, duplicate: 200_000, reorder: 200_000, ..LinkState::default() };
        match fault {
            Fault::Crash => self.cluster.crash(leader),
            Fault::CrashAll => (0..self.cluster.len()).for_each(|i| self.cluster.crash(i)),
            Fault::Pause => self.cluster.pause(leader),
            Fault::Partition => self.links(leader, &cut, &cut),
            Fault::DropInbound => self.links(leader, &healthy, &cut),
            Fault::DropOutbound => self.links(leader, &cut, &healthy),
            Fault::LossyLinks => (0..self.cluster.len()).for_each(|i| self.links(i, &bad, &bad)),
            Fault::HoldAppends => self.rules(leader).into_iter().for_each(|r| self.sim.net().hold(r)),
        }
    }

    fn rules(&self, leader: usize) -> Vec<HoldRule> {
        let others = (0..self.cluster.len()).filter(|i| *i != leader);
        let rule = |i| HoldRule {
            from: format!("m{}", leader + 1),
            to: format!("m{}", i + 1),
            kind: "MsgApp".into(),
        };
        others.map(rule).collect()
    }

    fn end(&self, fault: Fault, leader: usize) {
        let healthy = LinkState::default();
        match fault {
            Fault::Crash => self.cluster.restart(leader),
            Fault::CrashAll => (0..self.cluster.len()).for_each(|i| self.cluster.restart(i)),
            Fault::Pause => self.cluster.resume(leader),
            Fault::HoldAppends => {
                let net = self.sim.net();
                for h in net.held() {
                    if h.id % 2 == 0 {
                        net.duplicate_held(h.id);
                        net.deliver(h.id);
                    } else {
                        net.drop_held(h.id);
                    }
                }
                self.rules(leader).iter().for_each(|r| net.release(r));
            }
            _ => (0..self.cluster.len()).for_each(|i| self.links(i, &healthy, &healthy)),
        }
    }
}

fn put(value: &'static str) -> PutRequest {
    PutRequest { key: "k".into(), value: value.into(), ..PutRequest::default() }
}

/// Injects a fault when a write reaches `stage`, checks the final state, and returns the client's result.
fn inject_fault_at(seed: u64, members: u32, stage: Stage, fault: Fault) -> Result<(), Status> {
    let sim = Sim::new(seed);
    let cluster = Cluster::start(&sim, ClusterConfig { members, ..ClusterConfig::default() });
    let case = format!("seed {seed}, {members} members, {fault:?} at {stage:?}");
    let mut w =
        World { sim: sim.clone(), cluster: cluster.clone(), observer: Observer::new(), case: case.clone() };
    w.settle();
    let leader = cluster.leader().expect("a leader exists");
    let process = sim.process("client");
    let at_leader = etcd_client::Client::new(&sim, &process, vec![cluster.client_urls()[leader].clone()]);
    let c = at_leader.clone();
    sim.block_on(async move { c.put(None, put("old")).await })
        .expect("the call completes")
        .expect("put succeeds");

    let ctx = sim.trace().begin(trace::Request::etcdctl("put", "k"), trace::Client::Etcdctl);
    let result = Rc::new(RefCell::new(None));
    let slot = result.clone();
    process.spawn(async move {
        let r = at_leader.with_timeout(Duration::from_secs(5)).put(Some(ctx), put("new")).await;
        *slot.borrow_mut() = Some(r.map(drop));
    });
    sim.trace()
        .set_breakpoints(vec![Hold { trace: Some(ctx.trace), stage: Some(stage), process: None }.into()]);
    let end: Time = sim.now() + Duration::from_secs(1);
    while !sim.stop_requested() {
        assert!(sim.step() && sim.now() < end, "{case}: not reached");
    }
    sim.clear_stop();
    sim.trace().set_breakpoints(vec![]);

    w.begin(fault, leader);
    w.run(Duration::from_millis(2500 + 500 * seed));
    w.end(fault, leader);
    w.settle();
    w.run(Duration::from_secs(6));
    let result = result.borrow_mut().take().unwrap_or_else(|| panic!("{case}: the call did not end"));

    let all = cluster.client(&process).with_timeout(Duration::from_secs(5));
    let c = all.clone();
    let read = RangeRequest { key: "k".into(), ..RangeRequest::default() };
    let value = sim
        .block_on(async move { c.range(None, read).await })
        .expect("the call completes")
        .expect("read succeeds");
    let value = value.kvs[0].value.clone();
    match &result {
        Ok(()) => assert_eq!(value, "new", "{case}: acknowledged, and lost"),
        Err(s) => {
            assert!(matches!(s.code, Code::Unavailable | Code::DeadlineExceeded), "{case}: {s}");
            assert!(value == "new" || value == "old", "{case}: {value:?}");
        }
    }
    if matches!(stage, Stage::Commit | Stage::Apply | Stage::Mvcc | Stage::TxnResponse | Stage::DbPage) {
        assert_eq!(value, "new", "{case}: committed, and lost");
    }
    sim.block_on(async move { all.put(None, put("next")).await })
        .expect("the call completes")
        .expect("put succeeds");
    w.run(Duration::from_secs(1));
    if let Err(e) = checker::replicas::compare(&cluster) {
        panic!("{case}: {e}");
    }
    result
}

#[test]
fn acknowledged_writes_survive_every_fault_at_every_stage() {
    let (mut done, mut failed) = (0, 0);
    for seed in 0..3 {
        for members in [1, 3, 5] {
            for stage in STAGES {
                for fault in FAULTS {
                    match inject_fault_at(seed, members, stage, fault) {
                        Ok(()) => done += 1,
                        Err(_) => failed += 1,
                    }
                }
            }
        }
    }
    assert!(done > 100 && failed > 100, "expected both successes and failures: {done} {failed}");
}
