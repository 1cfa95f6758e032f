//! Interprets the directives of a transcript (upstream: `rafttest.InteractionEnv`).

use crate::datadriven::{Arg, Directive};
use crate::describe::{decode_conf_change, entry, message, ready};
use raft::{
    ConfChangeSingle, ConfChangeTransition, ConfChangeV2, Config, MemoryStorage, RawNode, ReadOnlyOption,
    StateRole,
};
use std::cell::RefCell;
use std::error::Error;
use std::rc::Rc;
use wire::raftpb::*;

const LEVELS: [&str; 6] = ["DEBUG", "INFO", "WARN", "ERROR", "FATAL", "NONE"];

/// Captured output. Level `NONE` suppresses everything except errors.
#[derive(Default)]
struct Output {
    text: String,
    level: usize,
}

impl Output {
    fn print(&mut self, text: &str) {
        if self.level < LEVELS.len() - 1 {
            self.text += text;
        }
    }
}

struct Node {
    raw: RawNode,
    id: u64,
    storage: MemoryStorage,
    settings: Settings,
    /// The latest snapshot of the state machine, which concatenates the applied entries.
    history: Snapshot,
}

#[derive(Clone, Default)]
struct Settings {
    applied: u64,
    pre_vote: bool,
    check_quorum: bool,
    lease_based: bool,
    step_down_on_removal: bool,
    inflight: usize,
    committed_size: u64,
}

/// The nodes of a transcript, and the messages in flight between them.
#[derive(Default)]
pub struct InteractionEnv {
    nodes: Vec<Node>,
    messages: Vec<Message>,
    out: Rc<RefCell<Output>>,
}

/// Parses the change of `propose-conf-change`. Each word of the input is a letter and a node ID.
fn conf_change(args: &[Arg], input: &str) -> ConfChangeV2 {
    let transition = match args.iter().find(|a| a.key == "transition").map(|a| a.values[0].as_str()) {
        None | Some("auto") => ConfChangeTransition::Auto,
        Some("implicit") => ConfChangeTransition::JointImplicit,
        Some("explicit") => ConfChangeTransition::JointExplicit,
        Some(other) => panic!("unknown transition {other}"),
    };
    let changes = input.split_whitespace().map(|word| {
        let (letter, id) = word.split_at(1);
        let r#type = match letter {
            "v" => CONF_CHANGE_ADD_NODE,
            "l" => CONF_CHANGE_ADD_LEARNER_NODE,
            "r" => CONF_CHANGE_REMOVE_NODE,
            "u" => CONF_CHANGE_UPDATE_NODE,
            _ => panic!("unknown change {word}"),
        };
        ConfChangeSingle { r#type, node_id: id.parse().expect("an id") }
    });
    ConfChangeV2 { transition: transition as i32, changes: changes.collect(), context: None }
}

impl InteractionEnv {
    fn raw_node(&self, id: u64, storage: &MemoryStorage, s: &Settings) -> RawNode {
        let out = self.out.clone();
        RawNode::new(Config {
            election_tick: 3,
            heartbeat_tick: 1,
            applied: s.applied,
            max_size_per_msg: u64::MAX,
            max_committed_size_per_ready: s.committed_size,
            max_uncommitted_entries_size: 0,
            max_inflight_msgs: s.inflight,
            check_quorum: s.check_quorum,
            pre_vote: s.pre_vote,
            read_only_option: if s.lease_based { ReadOnlyOption::LeaseBased } else { ReadOnlyOption::Safe },
            step_down_on_removal: s.step_down_on_removal,
            logger: Rc::new(move |level, text| {
                let mut out = out.borrow_mut();
                if LEVELS.iter().position(|l| *l == level).expect("a level") >= out.level {
                    out.print(&format!("{level} {text}\n"));
                }
            }),
            ..Config::new(id, storage.clone())
        })
    }

    fn add_nodes(&mut self, args: &[Arg]) {
        let mut settings = Settings { inflight: i32::MAX as usize, ..Settings::default() };
        let mut snap = Snapshot::default();
        for a in &args[1..] {
            let ids = || a.values.iter().map(|v| v.parse().expect("an id")).collect::<Vec<u64>>();
            match a.key.as_str() {
                "voters" => snap.metadata.conf_state.voters = ids(),
                "learners" => snap.metadata.conf_state.learners = ids(),
                "index" => (snap.metadata.index, settings.applied) = (a.value(), a.value()),
                "content" => snap.data = Some(a.values[0].clone().into()),
                "inflight" => settings.inflight = a.value() as usize,
                "prevote" => settings.pre_vote = a.on(),
                "checkquorum" => settings.check_quorum = a.on(),
                "max-committed-size-per-ready" => settings.committed_size = a.value(),
                "step-down-on-removal" => settings.step_down_on_removal = a.on(),
                "read-only" => settings.lease_based = a.values[0] == "lease-based",
                // Not modelled: validation stays on. A transcript that depends on this option differs.
                "disable-conf-change-validation" => {}
                other => panic!("add-nodes {other}"),
            }
        }
        for _ in 0..args[0].number() {
            let id = self.nodes.len() as u64 + 1;
            let storage = MemoryStorage::new();
            if snap.metadata.index > 0 {
                snap.metadata.term = 1;
                storage.apply_snapshot(snap.clone());
            }
            let raw = self.raw_node(id, &storage, &settings);
            let history = snap.clone();
            self.nodes.push(Node { raw, id, storage, settings: settings.clone(), history });
        }
    }

    fn print(&self, text: &str) {
        self.out.borrow_mut().print(text);
    }

    fn indented(&mut self, f: impl FnOnce(&mut InteractionEnv)) {
        let before = core::mem::take(&mut self.out.borrow_mut().text);
        f(self);
        let mut out = self.out.borrow_mut();
        let inner = core::mem::replace(&mut out.text, before);
        inner.lines().for_each(|l| out.text += &format!("  {l}\n"));
    }

    fn process_ready(&mut self, at: usize) {
        let rd = self.nodes[at].raw.ready();
        self.print(&ready(&rd));
        let n = &mut self.nodes[at];
        if let Some(hs) = rd.hard_state {
            n.storage.set_hard_state(hs);
        }
        match rd.snapshot {
            Some(s) => n.storage.apply_snapshot(s),
            None => n.storage.append(&rd.entries),
        }
        for e in &rd.committed_entries {
            let (mut data, mut conf) =
                (n.history.data.clone().unwrap_or_default().to_vec(), n.history.metadata.conf_state.clone());
            if let Some(change) = decode_conf_change(e) {
                conf = n.raw.apply_conf_change(&change);
                data.extend(change.context.unwrap_or_default());
            } else {
                data.extend_from_slice(e.payload());
            }
            let metadata = SnapshotMetadata { conf_state: conf, index: e.index, term: e.term };
            n.history = Snapshot { data: Some(data.into()), metadata };
            n.storage.set_snapshot(n.history.clone());
        }
        self.messages.extend(rd.messages);
        n.raw.advance();
    }

    fn deliver(&mut self, to: u64, kind: Option<&str>, drop: bool) -> usize {
        let selected = |m: &Message| m.to == to && kind.is_none_or(|k| m.kind().name() == k);
        let (take, rest) = core::mem::take(&mut self.messages).into_iter().partition::<Vec<_>, _>(selected);
        self.messages = rest;
        for m in &take {
            self.print(&format!("{}{}\n", if drop { "dropped: " } else { "" }, message(m)));
            if !drop && let Err(e) = self.nodes[to as usize - 1].raw.step(m.clone()) {
                self.print(&format!("{e}\n"));
            }
        }
        take.len()
    }

    fn stabilize(&mut self, ids: &[u64]) {
        let ids: Vec<u64> =
            if ids.is_empty() { self.nodes.iter().map(|n| n.id).collect() } else { ids.to_vec() };
        loop {
            let mut done = true;
            for id in &ids {
                if self.nodes[*id as usize - 1].raw.has_ready() {
                    self.print(&format!("> {id} handling Ready\n"));
                    self.indented(|w| w.process_ready(*id as usize - 1));
                    done = false;
                }
            }
            for id in &ids {
                if self.messages.iter().any(|m| m.to == *id) {
                    self.print(&format!("> {id} receiving messages\n"));
                    self.indented(|w| {
                        w.deliver(*id, None, false);
                    });
                    done = false;
                }
            }
            if done {
                return;
            }
        }
    }

    fn raft_log(&self, at: usize) {
        let s = &self.nodes[at].storage;
        let (first, last) = (s.first_index(), s.last_index());
        if last < first {
            return self.print(&format!("log is empty: first index={first}, last index={last}"));
        }
        for e in s.entries(first, last + 1, u64::MAX).expect("the range is in the log") {
            self.print(&format!("{}\n", entry(&e)));
        }
    }

    fn run(&mut self, command: &str, args: &[Arg], input: &str) -> Result<(), Box<dyn Error>> {
        let plain: Vec<u64> =
            args.iter().filter(|a| a.values.is_empty()).filter_map(|a| a.key.parse().ok()).collect();
        let at = plain.first().map_or(0, |n| *n as usize - usize::from(command != "add-nodes"));
        let named = |name: &str| args.iter().find(|a| a.key == name);
        match command {
            "add-nodes" => self.add_nodes(args),
            "log-level" => {
                let level = LEVELS.iter().position(|l| l.eq_ignore_ascii_case(&args[0].key));
                self.out.borrow_mut().level = level.expect("a level");
            }
            "campaign" => self.nodes[at].raw.campaign(),
            "propose" => self.nodes[at].raw.propose(args[1].key.clone().into())?,
            "propose-conf-change" => {
                let (node, change) = (&mut self.nodes[at].raw, conf_change(args, input));
                if named("v1").is_some_and(Arg::on) {
                    node.propose_conf_change(&change.to_simple().expect("one node"))?;
                } else {
                    node.propose_conf_change_v2(&change)?;
                }
            }
            "process-ready" if plain.len() == 1 => self.process_ready(at),
            "process-ready" => {
                for id in plain {
                    self.print(&format!("> {id} handling Ready\n"));
                    self.indented(|w| w.process_ready(id as usize - 1));
                }
            }
            "deliver-msgs" => {
                let kind = named("type").map(|a| a.values[0].as_str());
                let dropped = named("drop").map_or(&[][..], |a| &a.values);
                let mut n = 0;
                for id in plain {
                    n += self.deliver(id, kind, false);
                }
                for id in dropped {
                    n += self.deliver(id.parse().expect("an id"), kind, true);
                }
                if n == 0 {
                    self.print("no messages\n");
                }
            }
            "stabilize" => {
                let before = self.out.borrow().level;
                if let Some(a) = named("log-level") {
                    self.out.borrow_mut().level =
                        LEVELS.iter().position(|l| l.eq_ignore_ascii_case(&a.values[0])).expect("a level");
                }
                self.stabilize(&plain);
                self.out.borrow_mut().level = before;
            }
            "raft-log" => self.raft_log(at),
            "compact" => {
                self.nodes[at].storage.compact(args[1].number())?;
                self.raft_log(at);
            }
            "raft-state" => {
                for n in &self.nodes {
                    let (s, voters) = (n.raw.status(), n.raw.conf_state().voters);
                    let voter = if voters.contains(&s.id) { "(Voter)" } else { "(Non-Voter)" };
                    let (role, soft) = (s.soft_state.role, s.soft_state);
                    self.print(&format!(
                        "{}: {role} {voter} Term:{} Lead:{}\n",
                        s.id, s.hard_state.term, soft.lead
                    ));
                }
            }
            "status" => {
                let s = self.nodes[at].raw.status();
                assert!(s.soft_state.role == StateRole::Leader || s.progress.is_empty());
                s.progress.iter().for_each(|(id, p)| self.print(&format!("{id}: {p}\n")));
            }
            "tick-election" => (0..3).for_each(|_| self.nodes[at].raw.tick()),
            "tick-heartbeat" => self.nodes[at].raw.tick(),
            "tick" => (0..args[1].number()).for_each(|_| self.nodes[at].raw.tick()),
            "set-randomized-election-timeout" => {
                let ticks = named("timeout").expect("a timeout").value();
                self.nodes[at].raw.set_randomized_election_timeout(ticks as u32);
            }
            "transfer-leadership" => {
                let id = |name| named(name).expect("a node").value();
                self.nodes[id("from") as usize - 1].raw.transfer_leader(id("to"));
            }
            "forget-leader" => self.nodes[at].raw.forget_leader(),
            "send-snapshot" => {
                let n = &self.nodes[at];
                let (term, snapshot) = (n.raw.status().hard_state.term, Some(n.history.clone()));
                let m =
                    Message { from: n.id, term, snapshot, ..Message::new(MessageType::MsgSnap, plain[1]) };
                self.print(&message(&m));
                self.messages.push(m);
            }
            "report-unreachable" => self.nodes[at].raw.report_unreachable(plain[1]),
            "read-index" => self.nodes[at].raw.read_index(args[1].key.clone().into()),
            "restart" => {
                let n = &self.nodes[at];
                let raw = self.raw_node(n.id, &n.storage, &n.settings);
                self.nodes[at].raw = raw;
            }
            "duplicate-msgs" => {
                let copies: Vec<_> = self.messages.iter().filter(|m| m.to == plain[0]).cloned().collect();
                if copies.is_empty() {
                    return Err("no messages".into());
                }
                self.messages.extend(copies);
            }
            other => panic!("unknown directive {other}"),
        }
        Ok(())
    }

    /// Runs a directive and returns its output, or the name of a feature that it needs and is not modelled.
    pub fn directive(&mut self, d: &Directive) -> Result<String, &'static str> {
        if d.args.iter().any(|a| a.key == "async-storage-writes" && a.on()) {
            return Err("asynchronous storage writes");
        }
        let result = self.run(&d.command, &d.args, &d.input);
        let mut text = core::mem::take(&mut self.out.borrow_mut().text);
        if let Err(e) = result {
            if e.downcast_ref() == Some(&raft::Error::JointConsensus) {
                return Err("joint consensus");
            }
            text += &e.to_string();
        }
        Ok(if text.is_empty() { "ok".into() } else { text })
    }
}
