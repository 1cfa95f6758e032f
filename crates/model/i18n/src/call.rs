//! Words what etcd has replied to etcdctl, and what etcdctl and etcdutl have found.

use protocol::explanation::call::{CallStatus, Edit, EtcdCall, Reached, Reply};
use protocol::format_size;
use trace::{Finding, Turn};

use crate::excerpt::{first_line, shorten};
use crate::{T, msg, num, say};

/// Returns what came of some calls. Members with the same result share a sentence, and failures come first.
pub fn sentences(t: T, calls: &[EtcdCall]) -> String {
    let mut results: Vec<(&EtcdCall, Vec<&str>)> = Vec::new();
    for call in calls {
        let names = call.deliveries().map(|(name, _)| name);
        match results.iter_mut().find(|(other, _)| sentence(t, other, "") == sentence(t, call, "")) {
            Some((_, all)) => all.extend(names),
            None => results.push((call, names.collect())),
        }
    }
    results.iter_mut().for_each(|(_, names)| names.sort());
    results.sort_by_key(|(call, names)| (!has_problem(call), names.clone()));
    let all: Vec<_> = results.iter().map(|(call, names)| sentence(t, call, &t.list(names))).collect();
    t.join(&all.iter().map(String::as_str).collect::<Vec<_>>())
}

/// Reports whether a call has failed, or has found something wrong with its member.
pub fn has_problem(call: &EtcdCall) -> bool {
    match &call.reply {
        Some(Reply::Status { errors, .. }) => !errors.is_empty(),
        Some(Reply::Health(error)) => error.is_some(),
        Some(reply) => *reply == Reply::LeaseGone,
        None => call
            .deliveries()
            .any(|(_, delivery)| !matches!(delivery, CallStatus::Waiting | CallStatus::Responded)),
    }
}

/// Returns what came of a call to the members `names`.
fn sentence(t: T, call: &EtcdCall, names: &str) -> String {
    let object = &call.title;
    let Some(reply) = &call.reply else {
        return match call.deliveries().next().map(|(_, delivery)| delivery) {
            Some(CallStatus::Waiting) => say!(t, msg::CALL_WAITING, names),
            Some(CallStatus::NoConnection) => say!(t, msg::CALL_NO_CONNECTION, names),
            Some(CallStatus::Error(error)) => say!(t, msg::CALL_ERROR, error = first_line(error), names),
            Some(CallStatus::Responded) => say!(t, msg::CALL_RESPONDED, names),
            Some(CallStatus::NoResponse) | None => say!(t, msg::CALL_NO_RESPONSE, names),
        };
    };
    match reply {
        Reply::Status { errors, .. } if !errors.is_empty() => {
            say!(t, msg::CALL_REPORTS, error = first_line(&errors.join(", ")), names)
        }
        Reply::Status { is_leader: true, .. } => say!(t, msg::CALL_LEADER, names),
        Reply::Status { is_learner: true, .. } => say!(t, msg::CALL_LEARNER, names),
        Reply::Status { .. } => say!(t, msg::CALL_FOLLOWER, names),
        Reply::Health(None) => say!(t, msg::CALL_HEALTHY, names),
        Reply::Health(Some(error)) => {
            say!(t, msg::CALL_UNHEALTHY, error = first_line(error.trim_end()), names)
        }
        Reply::Hash { hash, revision } => say!(t, msg::CALL_HASH, hash, names, revision),
        Reply::Defragmented { before, after } => defragmented(t, names, *before, *after),
        Reply::Snapshot(revision) => say!(t, msg::CALL_SNAPSHOT, names, revision),
        Reply::LeaderMoved(member) => say!(t, msg::CALL_LEADER_MOVED, member),
        Reply::Members(all) => say!(t, msg::CALL_MEMBERS, names = t.list(all)),
        Reply::Member { edit, name: member, is_learner, voters: n } => {
            let key = match edit {
                Edit::Added if *is_learner => msg::CALL_LEARNER_ADDED,
                Edit::Added => msg::CALL_VOTER_ADDED,
                Edit::Changed => return say!(t, msg::CALL_MEMBER_CHANGED, member),
                Edit::Promoted => msg::CALL_MEMBER_PROMOTED,
                Edit::Removed => msg::CALL_MEMBER_REMOVED,
            };
            t.join(&[&say!(t, key, member), &say!(t, msg::CALL_QUORUM, n, quorum = n / 2 + 1)])
        }
        Reply::Alarms(all) | Reply::Disarmed(all) if all.is_empty() => t.s(msg::CALL_NO_ALARM).into(),
        Reply::Alarms(all) => say!(t, msg::CALL_ALARMS, names = t.list(all)),
        Reply::Disarmed(all) => say!(t, msg::CALL_DISARMED, names = t.list(all)),
        Reply::Compacted(revision) => say!(t, msg::OUTCOME_COMPACTED, revision),
        Reply::Granted(n) => say!(t, msg::CALL_GRANTED, n, object),
        Reply::Renewed(n) => say!(t, msg::CALL_RENEWED, n, object),
        Reply::Remaining(n) => say!(t, msg::CALL_REMAINING, n, object),
        Reply::LeaseGone => say!(t, msg::CALL_LEASE_GONE, object),
        Reply::Revoked => say!(t, msg::CALL_REVOKED, object),
        Reply::Count(n) => say!(t, msg::CALL_COUNT, n = num(*n as u64), object),
        Reply::Authentication(true) => t.s(msg::CALL_AUTH_ON).into(),
        Reply::Authentication(false) => t.s(msg::CALL_AUTH_OFF).into(),
        Reply::LoggedIn => t.s(msg::CALL_LOGGED_IN).into(),
        Reply::Account(None) => say!(t, msg::CALL_ACCOUNT, object),
        Reply::Account(Some(edit)) => say!(t, msg::SENTENCE, text = edited(t, *edit, object)),
        Reply::Version(version) => say!(t, msg::CALL_VERSION, version),
    }
}

fn defragmented(t: T, names: &str, before: u64, after: u64) -> String {
    say!(t, msg::CALL_DEFRAGMENTED, after = format_size(after), before = format_size(before), names)
}

fn edited(t: T, edit: Edit, object: &str) -> String {
    let key = match edit {
        Edit::Added => msg::CALL_ADDED,
        Edit::Changed | Edit::Promoted => msg::CALL_CHANGED,
        Edit::Removed => msg::CALL_REMOVED,
    };
    say!(t, key, object)
}

/// Returns the few words in a member's row: what it has replied, or what the call's log entry has changed in it.
pub fn label(t: T, call: &EtcdCall, member: &Reached) -> String {
    let at = |n: &i64| say!(t, msg::LABEL_REVISION, n);
    match (&call.reply, member.entry, &member.delivery) {
        (Some(Reply::Health(None)), ..) => t.s(msg::CALL_LABEL_HEALTHY).into(),
        (Some(Reply::Health(_)), _, Some(CallStatus::Responded | CallStatus::Error(_))) => {
            t.s(msg::CALL_LABEL_UNHEALTHY).into()
        }
        (.., Some(CallStatus::Error(_))) => t.s(msg::CALL_LABEL_ERROR).into(),
        (_, Some(n), _) if !member.has_applied => say!(t, msg::CALL_LABEL_LOGGED, n),
        (reply, Some(n), _) => match reply {
            Some(Reply::Member { edit, name, .. }) => edited(t, *edit, name),
            Some(Reply::Account(Some(edit))) => edited(t, *edit, &call.title),
            Some(Reply::Granted(_)) => edited(t, Edit::Added, &call.title),
            Some(Reply::Revoked | Reply::Disarmed(_)) => edited(t, Edit::Removed, &call.title),
            Some(Reply::Compacted(n)) => say!(t, msg::CALL_LABEL_COMPACTED, n),
            _ => say!(t, msg::LABEL_ENTRY, n),
        },
        (Some(Reply::Status { errors, .. }), ..) if !errors.is_empty() => errors.join(", "),
        (Some(Reply::Status { revision, size, .. }), ..) => {
            format!("{} · {}", at(revision), format_size(*size))
        }
        (Some(Reply::Hash { hash, revision }), ..) => format!("{} · {hash}", at(revision)),
        (Some(Reply::Defragmented { before, after }), ..) => {
            format!("{} → {}", format_size(*before), format_size(*after))
        }
        (Some(Reply::LeaseGone), ..) => t.s(msg::CALL_LABEL_LEASE_GONE).into(),
        (Some(Reply::Snapshot(revision)), ..) => at(revision),
        (.., Some(CallStatus::Waiting)) => "…".into(),
        (.., Some(CallStatus::NoConnection)) => t.s(msg::CALL_LABEL_NO_CONNECTION).into(),
        (.., Some(CallStatus::NoResponse)) => t.s(msg::CALL_LABEL_INCOMPLETE).into(),
        _ => "OK".into(),
    }
}

/// Returns the headline for a finding, given the command's drawn `calls`.
pub fn finding(t: T, finding: &Finding, calls: &[EtcdCall]) -> String {
    match finding {
        Finding::Queued { is_lock, name, key, turn } => {
            let (sentence, key) = match (is_lock, turn) {
                (true, Turn::Behind(other)) => (msg::FINDING_LOCK_QUEUED, other),
                (true, Turn::Held) => (msg::FINDING_LOCK_HELD, key),
                (true, Turn::Released) => (msg::FINDING_LOCK_RELEASED, key),
                (false, Turn::Behind(other)) => (msg::FINDING_ELECTION_QUEUED, other),
                (false, Turn::Held) => (msg::FINDING_ELECTION_WON, key),
                (false, Turn::Released) => (msg::FINDING_ELECTION_RESIGNED, key),
            };
            say!(t, sentence, key = shorten(key), name = shorten(name))
        }
        Finding::LeaseLost => t.s(msg::FINDING_LEASE_LOST).into(),
        Finding::Mirrors(endpoint) => say!(t, msg::FINDING_MIRRORS, endpoint = shorten(endpoint)),
        Finding::Saved { file, .. } => {
            t.join(&[&say!(t, msg::FINDING_SAVED, file = shorten(file)), &sentences(t, calls)])
        }
        Finding::Restored { file, revision, directory, .. } => {
            say!(t, msg::FINDING_RESTORED, directory = shorten(directory), file = shorten(file), revision)
        }
        Finding::Inspected { file, revision } => {
            say!(t, msg::FINDING_INSPECTED, file = shorten(file), revision)
        }
        Finding::Defragmented { file, before, after } => defragmented(t, &shorten(file), *before, *after),
    }
}
