//! Formats Raft's values as transcripts show them (upstream: `util.go`).

use bytes::Bytes;
use prost::Message as _;
use raft::{ConfChangeV2, ENTRY_CONF_CHANGE_V2, Ready};
use std::fmt::Write;
use wire::raftpb::*;

/// Returns the configuration change in an entry of either encoding.
pub fn decode_conf_change(e: &Entry) -> Option<ConfChange> {
    match e.r#type {
        ENTRY_CONF_CHANGE => Some(ConfChange::decode(e.payload()).expect("a change")),
        ENTRY_CONF_CHANGE_V2 => {
            Some(ConfChangeV2::decode(e.payload()).expect("a change").to_simple().expect("one node"))
        }
        _ => None,
    }
}

fn conf_change(c: &ConfChange) -> String {
    let letter = match c.r#type {
        CONF_CHANGE_ADD_NODE => 'v',
        CONF_CHANGE_ADD_LEARNER_NODE => 'l',
        CONF_CHANGE_REMOVE_NODE => 'r',
        _ => 'u',
    };
    format!("{letter}{}", c.node_id)
}

pub fn entry(e: &Entry) -> String {
    let kind = ["EntryNormal", "EntryConfChange", "EntryConfChangeV2"][e.r#type as usize];
    let text = match decode_conf_change(e) {
        Some(change) => conf_change(&change),
        None => format!("{:?}", String::from_utf8_lossy(e.payload())),
    };
    format!("{}/{} {kind} {text}", e.term, e.index)
}

fn snapshot(s: &Snapshot) -> String {
    let list = |ids: &[u64]| ids.iter().map(u64::to_string).collect::<Vec<_>>().join(" ");
    let (m, c) = (&s.metadata, &s.metadata.conf_state);
    format!(
        "Index:{} Term:{} ConfState:Voters:[{}] VotersOutgoing:[{}] Learners:[{}] LearnersNext:[{}] AutoLeave:{}",
        m.index,
        m.term,
        list(&c.voters),
        list(&c.voters_outgoing),
        list(&c.learners),
        list(&c.learners_next),
        c.auto_leave
    )
}

pub fn message(m: &Message) -> String {
    let mut s = format!(
        "{:x}->{:x} {} Term:{} Log:{}/{}",
        m.from,
        m.to,
        m.kind().name(),
        m.term,
        m.log_term,
        m.index
    );
    if m.reject {
        write!(s, " Rejected (Hint: {})", m.reject_hint).unwrap();
    }
    if m.commit != 0 {
        write!(s, " Commit:{}", m.commit).unwrap();
    }
    match m.entries.as_slice() {
        [] => {}
        [one] => write!(s, " Entries:[{}]", entry(one)).unwrap(),
        all => {
            s += " Entries:[";
            all.iter().for_each(|e| write!(s, "\n  {}", entry(e)).unwrap());
            s += "\n]";
        }
    }
    if let Some(snap) = m.snapshot.as_ref().filter(|s| s.metadata.index != 0) {
        write!(s, "\n  Snapshot: {}", snapshot(snap)).unwrap();
    }
    s
}

pub fn ready(rd: &Ready) -> String {
    let mut s = String::new();
    if let Some(soft) = &rd.soft_state {
        writeln!(s, "Lead:{} State:{}", soft.lead, soft.role).unwrap();
    }
    if let Some(h) = &rd.hard_state {
        let vote = if h.vote == 0 { String::new() } else { format!(" Vote:{}", h.vote) };
        writeln!(s, "HardState Term:{}{vote} Commit:{}", h.term, h.commit).unwrap();
    }
    if !rd.read_states.is_empty() {
        let bytes = |b: &Bytes| b.iter().map(u8::to_string).collect::<Vec<_>>().join(" ");
        let all: Vec<_> =
            rd.read_states.iter().map(|r| format!("{{{} [{}]}}", r.index, bytes(&r.context))).collect();
        writeln!(s, "ReadStates [{}]", all.join(" ")).unwrap();
    }
    let list = |s: &mut String, title: &str, entries: &[Entry]| {
        if !entries.is_empty() {
            writeln!(s, "{title}:").unwrap();
            entries.iter().for_each(|e| writeln!(s, "{}", entry(e)).unwrap());
        }
    };
    list(&mut s, "Entries", &rd.entries);
    if let Some(snap) = &rd.snapshot {
        writeln!(s, "Snapshot {}", snapshot(snap)).unwrap();
    }
    list(&mut s, "CommittedEntries", &rd.committed_entries);
    if !rd.messages.is_empty() {
        s += "Messages:\n";
        rd.messages.iter().for_each(|m| writeln!(s, "{}", message(m)).unwrap());
    }
    if s.is_empty() { "<empty Ready>".into() } else { format!("Ready MustSync={}:\n{s}", rd.must_sync) }
}
