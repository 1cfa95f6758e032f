use crate::*;
use bytes::Bytes;
use std::collections::BTreeMap;
use wire::raftpb::{CONF_CHANGE_ADD_LEARNER_NODE, CONF_CHANGE_REMOVE_NODE, ConfChange, ConfState, Message};

/// A test cluster with in-order delivery and instantly durable writes.
struct Net {
    nodes: BTreeMap<u64, RawNode>,
    storage: BTreeMap<u64, MemoryStorage>,
    cut: Vec<(u64, u64)>,
    applied: BTreeMap<u64, Vec<Bytes>>,
    reads: Vec<(u64, ReadState)>,
}

fn config(id: u64, storage: MemoryStorage, applied: u64) -> Config {
    Config {
        applied,
        max_inflight_msgs: 16,
        random: Box::new(move |n| (id * 3) % n),
        ..Config::new(id, storage)
    }
}

impl Net {
    fn new(n: u64) -> Net {
        let mut net = Net {
            nodes: BTreeMap::new(),
            storage: BTreeMap::new(),
            cut: vec![],
            applied: BTreeMap::new(),
            reads: vec![],
        };
        for id in 1..=n {
            let storage = MemoryStorage::new();
            storage.set_conf_state(0, ConfState { voters: (1..=n).collect(), ..ConfState::default() });
            net.nodes.insert(id, RawNode::new(config(id, storage.clone(), 0)));
            net.storage.insert(id, storage);
        }
        net
    }

    fn stabilize(&mut self) {
        loop {
            let mut messages: Vec<Message> = Vec::new();
            for (id, node) in &mut self.nodes {
                while node.has_ready() {
                    let rd = node.ready();
                    let s = &self.storage[id];
                    s.append(&rd.entries);
                    if let Some(hs) = rd.hard_state {
                        s.set_hard_state(hs);
                    }
                    let data = rd.committed_entries.iter().filter_map(|e| e.data.clone());
                    self.applied.entry(*id).or_default().extend(data);
                    self.reads.extend(rd.read_states.into_iter().map(|r| (*id, r)));
                    messages.extend(rd.messages);
                    node.advance();
                }
            }
            if messages.is_empty() {
                return;
            }
            for m in messages {
                if !self.cut.contains(&(m.from, m.to))
                    && let Some(n) = self.nodes.get_mut(&m.to)
                {
                    let _ = n.step(m);
                }
            }
        }
    }

    fn tick(&mut self, n: u32) {
        for _ in 0..n {
            self.nodes.values_mut().for_each(RawNode::tick);
            self.stabilize();
        }
    }

    fn isolate(&mut self, id: u64) {
        let peer_ids: Vec<u64> = self.nodes.keys().copied().filter(|o| *o != id).collect();
        self.cut = peer_ids.iter().flat_map(|o| [(id, *o), (*o, id)]).collect();
    }

    fn leader(&self) -> Vec<u64> {
        let is_leader =
            |(id, n): (&u64, &RawNode)| (n.status().soft_state.role == StateRole::Leader).then_some(*id);
        self.nodes.iter().filter_map(is_leader).collect()
    }
}

fn data(s: &'static str) -> Bytes {
    Bytes::from_static(s.as_bytes())
}

#[test]
fn three_members_elect_and_replicate() {
    let mut net = Net::new(3);
    net.nodes.get_mut(&2).unwrap().campaign();
    net.stabilize();
    assert_eq!(net.leader(), [2]);
    net.nodes.get_mut(&2).unwrap().propose(data("a")).unwrap();
    net.stabilize();
    // A follower forwards the proposal to the leader.
    net.nodes.get_mut(&3).unwrap().propose(data("b")).unwrap();
    net.stabilize();
    net.tick(1);
    for id in 1..=3 {
        assert_eq!(net.applied[&id], [data("a"), data("b")], "member {id}");
        assert_eq!(net.nodes[&id].status().hard_state.commit, 3, "the new leader's empty entry, a, b");
    }
}

#[test]
fn a_leader_without_a_majority_commits_nothing_and_steps_down() {
    let mut net = Net::new(3);
    net.nodes.get_mut(&1).unwrap().campaign();
    net.stabilize();
    net.isolate(1);
    net.nodes.get_mut(&1).unwrap().propose(data("lost")).unwrap();
    net.stabilize();
    assert!(!net.applied.values().flatten().any(|d| *d == data("lost")));
    net.tick(40);
    let leaders = net.leader();
    assert_eq!(leaders.len(), 1);
    assert_ne!(leaders[0], 1, "check-quorum made it a follower");
    net.nodes.get_mut(&leaders[0]).unwrap().propose(data("kept")).unwrap();
    net.stabilize();
    net.cut.clear();
    net.tick(5);
    for id in 1..=3 {
        assert_eq!(net.applied[&id], [data("kept")], "member {id}: the uncommitted entry was replaced");
    }
}

#[test]
fn pre_vote_keeps_the_term_of_a_partitioned_node() {
    let mut net = Net::new(3);
    net.nodes.get_mut(&1).unwrap().campaign();
    net.stabilize();
    let term = net.nodes[&1].status().hard_state.term;
    net.isolate(3);
    net.tick(60);
    assert_eq!(net.nodes[&3].status().hard_state.term, term);
    net.cut.clear();
    net.tick(3);
    assert_eq!(net.leader(), [1]);
    assert_eq!(net.nodes[&3].status().soft_state.lead, 1);
}

#[test]
fn read_index_requires_a_quorum() {
    let mut net = Net::new(3);
    net.nodes.get_mut(&1).unwrap().campaign();
    net.stabilize();
    net.nodes.get_mut(&2).unwrap().read_index(data("r1"));
    net.stabilize();
    assert_eq!(net.reads, [(2, ReadState { index: 1, context: data("r1") })]);
    net.isolate(1);
    net.nodes.get_mut(&1).unwrap().read_index(data("r2"));
    net.stabilize();
    assert_eq!(net.reads.len(), 1, "a partitioned leader cannot confirm a read");
}

#[test]
fn transfers_leadership() {
    let mut net = Net::new(3);
    net.nodes.get_mut(&1).unwrap().campaign();
    net.stabilize();
    net.nodes.get_mut(&1).unwrap().transfer_leader(3);
    net.stabilize();
    assert_eq!(net.leader(), [3]);
}

#[test]
fn restarted_node_recovers_from_storage() {
    let mut net = Net::new(3);
    net.nodes.get_mut(&1).unwrap().campaign();
    net.stabilize();
    net.nodes.get_mut(&1).unwrap().propose(data("a")).unwrap();
    net.stabilize();
    net.tick(1);
    net.nodes.remove(&2);
    net.nodes.get_mut(&1).unwrap().propose(data("b")).unwrap();
    net.stabilize();
    net.applied.remove(&2);
    let s = net.storage[&2].clone();
    net.nodes.insert(2, RawNode::new(config(2, s, 0)));
    net.tick(5);
    assert_eq!(
        net.applied[&2],
        [data("a"), data("b")],
        "committed entries are replayed before the missed ones"
    );
}

#[test]
fn a_new_cluster_starts_with_one_entry_per_member() {
    let storage = MemoryStorage::new();
    let mut n = RawNode::new(config(1, storage.clone(), 0));
    n.bootstrap(&[(1, data("m1")), (2, data("m2"))]);
    let rd = n.ready();
    assert_eq!(rd.entries.len(), 2);
    assert_eq!(rd.committed_entries, rd.entries);
    assert_eq!(rd.hard_state.map(|h| (h.term, h.vote, h.commit)), Some((1, 0, 2)));
    assert_eq!(n.conf_state().voters, [1, 2]);
}

#[test]
fn rejection_hint_repairs_a_divergent_log() {
    // The logs diverge after index 2, which a single rejection hint identifies.
    let mut net = Net::new(2);
    let log = |terms: &[u64]| -> Vec<wire::raftpb::Entry> {
        let e = |(i, t): (usize, &u64)| wire::raftpb::Entry {
            term: *t,
            index: i as u64 + 1,
            ..Default::default()
        };
        terms.iter().enumerate().map(e).collect()
    };
    net.storage[&1].append(&log(&[1, 1, 1, 5, 5]));
    net.storage[&2].append(&log(&[1, 1, 3, 3, 3, 3]));
    for id in 1..=2 {
        net.storage[&id].set_hard_state(wire::raftpb::HardState { term: 5, vote: 0, commit: 2 });
        let s = net.storage[&id].clone();
        net.nodes.insert(id, RawNode::new(config(id, s, 0)));
    }
    net.nodes.get_mut(&1).unwrap().campaign();
    net.stabilize();
    net.tick(1);
    let terms = |s: &MemoryStorage| {
        s.entries(1, s.last_index() + 1, u64::MAX).unwrap().iter().map(|e| e.term).collect::<Vec<_>>()
    };
    assert_eq!(terms(&net.storage[&2]), [1, 1, 1, 5, 5, 6]);
}

#[test]
fn a_follower_that_forgets_its_leader_votes_within_the_lease() {
    let mut net = Net::new(3);
    net.nodes.get_mut(&1).unwrap().campaign();
    net.stabilize();
    net.nodes.get_mut(&2).unwrap().campaign();
    net.stabilize();
    assert_eq!(net.leader(), [1], "node 3 ignores the pre-vote");
    net.nodes.get_mut(&3).unwrap().forget_leader();
    net.nodes.get_mut(&2).unwrap().campaign();
    net.stabilize();
    assert_eq!(net.leader(), [2]);
}

#[test]
fn demoting_the_leader_does_not_advance_the_commit_index() {
    let mut net = Net::new(2);
    net.nodes.get_mut(&1).unwrap().campaign();
    net.stabilize();
    let mut leader = net.nodes.remove(&1).unwrap();
    // Node 2 acknowledges entry 2 before the leader has persisted it.
    leader.propose(data("a")).unwrap();
    for message in leader.ready().messages {
        net.nodes.get_mut(&2).unwrap().step(message).unwrap();
    }
    for response in net.nodes.get_mut(&2).unwrap().ready().messages {
        leader.step(response).unwrap();
    }
    assert_eq!(leader.status().progress[&2].matched, 2);
    let demote = ConfChange { r#type: CONF_CHANGE_ADD_LEARNER_NODE, node_id: 1, ..ConfChange::default() };
    assert_eq!(leader.apply_conf_change(&demote).voters, [2]);
    assert_eq!(leader.status().hard_state.commit, 1);
}

#[test]
fn a_removed_or_demoted_leader_steps_down_only_if_configured() {
    for r#type in [CONF_CHANGE_REMOVE_NODE, CONF_CHANGE_ADD_LEARNER_NODE] {
        for (step_down_on_removal, leaders) in [(false, vec![1]), (true, vec![])] {
            let mut net = Net::new(3);
            let config = Config { step_down_on_removal, ..config(1, net.storage[&1].clone(), 0) };
            net.nodes.insert(1, RawNode::new(config));
            net.nodes.get_mut(&1).unwrap().campaign();
            net.stabilize();
            let change = |node_id| ConfChange { r#type, node_id, ..ConfChange::default() };
            net.nodes.get_mut(&1).unwrap().apply_conf_change(&change(3));
            assert_eq!(net.leader(), [1]);
            net.nodes.get_mut(&1).unwrap().apply_conf_change(&change(1));
            assert_eq!(net.leader(), leaders);
        }
    }
}

#[test]
fn conf_change_v2_is_accepted_unless_it_needs_joint_consensus() {
    let mut net = Net::new(1);
    net.nodes.get_mut(&1).unwrap().campaign();
    net.stabilize();
    let leader = net.nodes.get_mut(&1).unwrap();
    let learner = |&node_id: &u64| ConfChangeSingle { r#type: CONF_CHANGE_ADD_LEARNER_NODE, node_id };
    let change = |transition: ConfChangeTransition, ids: &[u64]| ConfChangeV2 {
        transition: transition as i32,
        changes: ids.iter().map(learner).collect(),
        context: None,
    };
    use ConfChangeTransition::*;
    for joint in
        [change(Auto, &[]), change(Auto, &[8, 9]), change(JointImplicit, &[9]), change(JointExplicit, &[9])]
    {
        assert_eq!(leader.propose_conf_change_v2(&joint), Err(Error::JointConsensus));
    }
    let simple = change(Auto, &[9]);
    leader.propose_conf_change_v2(&simple).unwrap();
    let [entry] = &leader.ready().entries[..] else { panic!("one entry") };
    assert_eq!((entry.r#type, entry.payload()), (2, &[0x08, 0, 0x12, 4, 0x08, 3, 0x10, 9][..]));
    assert_eq!(
        conf_change::describe(entry),
        "transition:ConfChangeTransitionAuto changes:{type:ConfChangeAddLearnerNode node_id:9}"
    );
    assert_eq!(leader.apply_conf_change(&simple.to_simple().unwrap()).learners, [9]);
}

#[test]
fn a_leader_silently_ignores_the_request_to_forget_its_leader() {
    let mut net = Net::new(1);
    let logger = std::rc::Rc::new(|level, line| assert_eq!(level, "INFO", "{line}"));
    net.nodes.insert(1, RawNode::new(Config { logger, ..config(1, net.storage[&1].clone(), 0) }));
    net.nodes.get_mut(&1).unwrap().campaign();
    net.stabilize();
    net.nodes.get_mut(&1).unwrap().forget_leader();
    assert_eq!(net.nodes[&1].status().soft_state, SoftState { lead: 1, role: StateRole::Leader });
}
