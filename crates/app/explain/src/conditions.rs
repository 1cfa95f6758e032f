//! The cluster as it was during a request, from the simulation's [record](sim::Condition) of each process, and what the
//! request was waiting for when it failed.

use crate::spans::{proposal_of, stage_of};
use crate::walk::Walk;
use crate::{Context, ending};
use protocol::explanation::{Condition, Failure, KMS_PLUGIN, MemberReport, ProcessHistory, Stall};
use sim::{Duration, Moment, Role, SpanRecord, Time};
use trace::{Activity, Attribute, Stage, find};

/// A request that has begun no stage for this long is waiting for something.
const PATIENCE: Duration = Duration::from_millis(250);

/// Returns the condition of a process, which is compared with the other `members` if it is one of them.
fn condition(context: Context, members: &[String], process: &str, at: Moment) -> Condition {
    let Some(own) = context.sim.condition(process, at) else { return Condition::Unknown };
    let role = match (own.activity, own.role) {
        (Activity::Crashed, _) => return Condition::Crashed,
        (Activity::Stopped, _) => return Condition::Stopped,
        (Activity::Suspended, _) => return Condition::Suspended,
        (Activity::Running, None) => return Condition::Running,
        (Activity::Running, Some(role)) => role,
    };
    let members = if members.iter().any(|member| member == process) { members } else { &[] };
    let leads = |member: &String| match context.sim.condition(member, at)? {
        sim::Condition { activity: Activity::Running, role: Some(Role::Leader(term)), .. } => {
            Some((term, member.clone()))
        }
        _ => None,
    };
    let leader = members.iter().filter_map(leads).max().map(|(_, leader)| leader);
    let cut = members.iter().filter(|member| own.cut_from.contains(member)).count();
    let is_in_minority = cut > 0 && members.len() - cut < protocol::query::quorum(members.len());
    // A leader that is cut off itself leaves the others to elect another.
    let lacks_leader = leader.as_ref().is_some_and(|leader| {
        own.cut_from.contains(leader) && condition(context, members, leader, at) == Condition::Leader
    });
    match role {
        _ if is_in_minority || lacks_leader => Condition::CutOff,
        Role::Leader(_) if leader.is_some_and(|leader| leader != process) => Condition::OldLeader,
        Role::Leader(_) => Condition::Leader,
        Role::Candidate => Condition::Candidate,
        Role::Follower => Condition::Follower,
    }
}

/// Returns the names of the processes that the diagram can have.
fn processes(context: Context) -> Vec<String> {
    let servers = context.world().into_iter().flat_map(|world| world.apiservers());
    let members = context.slots().into_iter().map(|slot| slot.name());
    members.chain(servers.map(|server| server.instance().name())).chain([KMS_PLUGIN.to_owned()]).collect()
}

/// Returns the present conditions of those processes.
pub(crate) fn present(context: Context) -> Vec<Condition> {
    let voters = context.voters();
    processes(context).iter().map(|process| condition(context, &voters, process, Moment::NOW)).collect()
}

/// Returns the moment at which the client stopped waiting, or the present if it has not.
fn end(walk: &Walk) -> Moment {
    Moment { time: ending::end_of_wait(walk.t).unwrap_or(Moment::NOW.time), ..Moment::NOW }
}

/// Reports whether a member was in a leader's role, and running, when the client stopped waiting.
pub(crate) fn leads_at_end(walk: &Walk, member: &str) -> bool {
    let is_leader =
        |own: sim::Condition| own.activity == Activity::Running && matches!(own.role, Some(Role::Leader(_)));
    walk.context.sim.condition(member, end(walk)).is_none_or(is_leader)
}

/// Returns the history of each process, and of each of `others` that belongs to another cluster.
pub(crate) fn histories(walk: &Walk, others: &[MemberReport]) -> Vec<ProcessHistory> {
    let (context, passed, end) = (walk.context, &walk.steps.passed, end(walk));
    // The steps from that of the failure, or else the last, show how the wait ended. An entry can be committed later.
    let last = walk.steps.failure.unwrap_or(passed.len().saturating_sub(1));
    let has_failed = ending::failure(walk.t).is_some();
    let moment = |step: usize| match step >= last {
        true => end,
        false if has_failed => Moment { event: passed[step].event, ..Moment::NOW },
        false => Moment { event: passed[step].event, ..end },
    };
    let (voters, mut names) = (context.voters(), processes(context));
    let foreign: Vec<_> =
        others.iter().map(|m| m.name.clone()).filter(|name| !names.contains(name)).collect();
    names.extend(foreign);
    let history = |process: String| {
        let at = |moment| condition(context, &voters, &process, moment);
        let mut then: Vec<_> = (0..=last).map(|step| (step, at(moment(step)))).collect();
        then.dedup_by_key(|(_, condition)| *condition);
        ProcessHistory { then, now: at(Moment::NOW), process }
    };
    names.into_iter().map(history).collect()
}

/// Returns what a request was waiting for when it failed, by the last stage that it had begun.
pub(crate) fn stall(walk: &Walk) -> Option<Stall> {
    let (t, failure, end) = (walk.t, ending::failure(walk.t)?, end(walk));
    if failure.is_rejection() || matches!(failure, Failure::NoSpace(_)) || end == Moment::NOW {
        return None;
    }
    let last = t.spans.iter().rfind(|span| span.start < end.time && is_on_the_way_in(span))?;
    let voters = walk.context.voters();
    let at_end = |process: &str| condition(walk.context, &voters, process, end);
    let faulty = |member: &str| {
        let is_faulty = |condition: &Condition| condition.is_down() || *condition == Condition::CutOff;
        Some(Stall::Member(member.to_owned(), Some(at_end(member)).filter(is_faulty)?))
    };
    let has_waited = end.time.since(last.start) >= PATIENCE;
    let unread = find!(last.attributes, Attribute::Unread(receiver) => receiver.as_str());
    match (stage_of(last), unread) {
        (Stage::Kubectl, Some(server)) => {
            (at_end(server) == Condition::Suspended).then_some(Stall::ApiServer)
        }
        (Stage::Transformer | Stage::Decrypt, _) => {
            let plugin = at_end(KMS_PLUGIN);
            (plugin.is_down() && lacks_data_key(last, end.time)).then_some(Stall::KmsPlugin(plugin))
        }
        (Stage::Propose | Stage::Append | Stage::Quorum | Stage::ReadIndex, _) => {
            let receiver = proposal_of(t, last).and_then(|id| t.span(id)).unwrap_or(last);
            faulty(&receiver.process).or(has_waited.then_some(Stall::Quorum))
        }
        _ if !has_waited => None,
        // A member that runs and has not read its message is cut off from the sender.
        (_, Some(member)) => faulty(member).or(Some(Stall::Member(member.to_owned(), Condition::CutOff))),
        // A client in a terminal may have been given the wrong endpoint.
        _ if t.request.is_direct() => None,
        // So may an API server that cannot connect to a running member.
        _ if !voters.iter().all(|member| at_end(member).is_down()) => None,
        _ => last.attributes.0.contains(&Attribute::Unconnected).then_some(Stall::Unconnected),
    }
}

/// Reports whether a span is a stage other than a response or a later effect of a write.
fn is_on_the_way_in(span: &SpanRecord) -> bool {
    use Stage::*;
    span.stage.is_some_and(|stage| {
        !matches!(stage, TxnResponse | Response | DbPage | EtcdWatch | Reflector | WatchCache | Watcher)
    })
}

/// Reports whether a stage that encrypts or decrypts has called the KMS plugin, and has not got its key by `end`.
/// A KMS v2 write calls nothing: it fails at once if its seed has expired.
fn lacks_data_key(span: &SpanRecord, end: Time) -> bool {
    let in_vain =
        find!(span.attributes, Attribute::Envelope(keys) => keys.plugin_calls > 0 && keys.dek.is_empty());
    in_vain == Some(true) || end.since(span.start) >= PATIENCE
}
