//! What happened to the cluster while a request was under way: what a person did to its processes and links, the elections
//! that the members' own logs tell of, and whether every write that was answered is still there.

use super::requests::{attribute, is_write};
use cluster::World;
use mvcc::{Revision, Store};
use protocol::Fault;
use protocol::query::{Happening, What};
use sim::{Stage, TraceRecord};

/// How long after a request's end an election still belongs to its story: until the cluster has a leader again.
const AFTERMATH: u64 = 10_000_000_000;
/// Happenings that are told of one request.
const LINES: usize = 24;

/// An election's line in a member's log: `b71f75320dc06a6c became leader at term 3`.
fn election(text: &str) -> Option<What> {
    let term = |tail: &str| tail.trim().parse().ok();
    let (_, tail) = text.split_once(" became ")?;
    if let Some(t) = tail.strip_prefix("leader at term ") {
        return Some(What::Leads(term(t)?));
    }
    Some(What::Campaigns(term(tail.strip_prefix("candidate at term ")?)?))
}

/// Returns the cluster event that an injected fault is listed as, if any.
pub fn fault_event(fault: &Fault, time: u64) -> Option<Happening> {
    let (process, what) = match fault.clone() {
        Fault::Crash { process } => (process, What::Crashed),
        Fault::Restart { process } => (process, What::Restarted),
        Fault::Pause { process } => (process, What::Paused),
        Fault::Resume { process } => (process, What::Resumed),
        Fault::Cut { from, to, .. } => (from, What::Cut(to)),
        Fault::Heal { from, to, .. } => (from, What::Healed(to)),
        // Single messages stand in the space-time diagram.
        Fault::Link { .. }
        | Fault::Lead { .. }
        | Fault::HoldMessages { .. }
        | Fault::ReleaseMessages { .. }
        | Fault::Deliver { .. }
        | Fault::Drop { .. }
        | Fault::Duplicate { .. } => return None,
    };
    Some(Happening { time, process, what, text: String::new() })
}

/// Faults and elections while a request was under way, and until the cluster led itself again.
pub(super) fn story(world: &World, faults: &[Happening], t: &TraceRecord) -> Vec<Happening> {
    let until = t.end().map_or(u64::MAX, |e| e.0.saturating_add(AFTERMATH));
    let within = |time: u64| (t.start.0..=until).contains(&time);
    let mut out: Vec<Happening> = faults.iter().filter(|h| within(h.time)).cloned().collect();
    let cluster = world.etcd();
    for i in 0..cluster.len() {
        let process = cluster.process(i).name().to_owned();
        let told = cluster.log(i).into_iter().filter(|l| within(l.time.0)).filter_map(|l| {
            let what = election(&l.text)?;
            Some(Happening { time: l.time.0, process: process.clone(), what, text: l.text })
        });
        out.extend(told);
    }
    out.sort_by_key(|h| h.time);
    out.truncate(LINES);
    out
}

/// Writes that the API server answered with success, and how many of them the newest member holds. What was compacted
/// since is not counted.
pub(super) fn kept(world: &World) -> (u32, u32) {
    let mut answered = Vec::new();
    world.sim().trace().for_each(|t| {
        if !is_write(t) {
            return;
        }
        let of = |stage| t.spans.iter().rev().find(|s| s.stage == Some(stage));
        let good = of(Stage::Answer).and_then(|s| attribute(s, "status")?.parse::<u16>().ok());
        if good.is_none_or(|code| code >= 300) {
            return;
        }
        let Some(storage) = of(Stage::Storage) else { return };
        let revision = attribute(storage, "resourceVersion").and_then(|r| r.parse::<i64>().ok());
        if let (Some(revision), Some(key)) = (revision, attribute(storage, "key")) {
            answered.push((revision, key.to_owned()));
        }
    });
    let look = |s: &Store| {
        answered.retain(|(revision, _)| *revision > s.compact_revision());
        let there = |(revision, key): &&(i64, String)| {
            s.row(Revision { main: *revision, sub: 0 }).is_some_and(|r| r.kv.key == key.as_bytes())
        };
        (answered.len() as u32, answered.iter().filter(there).count() as u32)
    };
    world.with_store(look).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn elections_are_read_off_the_log() {
        assert_eq!(election("b71f75320dc06a6c became leader at term 3"), Some(What::Leads(3)));
        assert_eq!(election("b71f75320dc06a6c became candidate at term 4"), Some(What::Campaigns(4)));
        assert_eq!(election("b71f75320dc06a6c became follower at term 4"), None);
        assert_eq!(election("raft.node: a elected leader b at term 3"), None);
    }
}
