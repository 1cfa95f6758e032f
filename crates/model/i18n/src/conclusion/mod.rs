//! Words each phase of a request: its conclusion, and the few words at its stop. Both come from the same
//! summary, so they agree.

mod etcd;
mod label;
mod server;
pub mod update;

pub use label::label;

use protocol::explanation::{
    Attempt, Condition, DiskSummary, Explanation, Failure, NoWrite, Outcome, PhaseReport, PhaseState, Stall,
    Subject, Summary,
};
use protocol::query::Form;
use trace::{Phase, RouteReason};

use crate::{Msg, T, msg, outcome, say};

/// What has happened in a phase, as the reply to the question in its title.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Conclusion {
    /// The main sentence.
    pub lead: String,
    /// What follows from it; can be empty.
    pub rest: String,
}

impl Conclusion {
    pub(crate) fn new(lead: impl Into<String>, rest: impl Into<String>) -> Conclusion {
        Conclusion { lead: lead.into(), rest: rest.into() }
    }

    /// Returns the whole text.
    pub fn text(&self, t: T) -> String {
        t.join(&[&self.lead, &self.rest])
    }
}

/// Returns the name of an encoding.
pub fn format_name(form: Form) -> &'static str {
    match form {
        Form::Protobuf => "protobuf",
        Form::Cbor => "CBOR",
        Form::Yaml => "YAML",
        _ => "JSON",
    }
}

/// Returns the question that the panel of one of `e`'s phases answers.
pub fn question(e: &Explanation, phase: Phase) -> Msg {
    let is_rejected =
        e.phase(phase).and_then(|report| report.failure.as_ref()).is_some_and(Failure::is_rejection);
    match (phase, e.summary(phase)) {
        (_, Some(Summary::Admission(admission))) if admission.shown_ownership().is_some() => {
            msg::QUESTION_OWNERS
        }
        (Phase::Request | Phase::Admission, _) if is_rejected => msg::QUESTION_REJECTED,
        (Phase::Read, _) if update::is_deletion(e) => msg::QUESTION_READ_DELETE,
        (_, Some(Summary::Store(store))) if store.attempts.iter().any(Attempt::has_lost) => {
            msg::QUESTION_STORE_COMPARE
        }
        _ => crate::terms::phase_question(phase),
    }
}

/// Returns the conclusion of one of `e`'s phases.
pub fn phase(t: T, e: &Explanation, report: &PhaseReport) -> Conclusion {
    let failure = report.failure.as_ref();
    // These phases can explain their own failure.
    let own = match (&report.summary, failure) {
        _ if let Some(conclusion) = stalled(t, e, report) => Some(conclusion),
        (_, Some(failure)) if failure.is_interruption() => None,
        (Some(Summary::Read(read)), _) => update::read(t, e, read, failure),
        (Some(Summary::Admission(admission)), _) => server::admission(t, e, admission, failure.is_some()),
        (Some(Summary::Replicate(replicate)), _) => etcd::replicate(t, e, report, replicate),
        (Some(Summary::Store(store)), _) => update::retried(t, &store.attempts, failure.is_some())
            .or_else(|| Some(update::repeated(t, &store.attempts, etcd::store(t, store, failure)))),
        (Some(Summary::ReadIndex(read)), _) => Some(etcd::read_index(t, read)),
        (Some(Summary::Range(range)), _) => etcd::range(t, range, failure),
        (Some(Summary::Decrypt(cipher)), _) => server::decrypt(t, cipher, failure.is_some()),
        (Some(Summary::Respond(respond)), _) => server::respond(t, e, respond, failure),
        (Some(Summary::Cache(cache)), _) if cache.read.is_some() || cache.wait.is_some() => {
            server::cache(t, e, cache, failure.is_some())
        }
        (Some(Summary::Decode(codec)), Some(_)) if let Some(revision) = codec.mod_revision => {
            Some(Conclusion::new(
                say!(t, msg::CONCLUSION_DECODE_FAILED, key = codec.key, revision),
                t.s(msg::CONCLUSION_DECODE_FAILED_REST),
            ))
        }
        (None, _) | (_, Some(_)) => None,
        (Some(Summary::Request(request)), None) => Some(server::request(t, e, request)),
        (Some(Summary::Rpc(rpc)), None) => Some(Conclusion::new(
            say!(t, msg::CONCLUSION_RPC, method = rpc.method),
            t.s(msg::CONCLUSION_RPC_REST),
        )),
        (Some(Summary::Key(key)), None) => Some(server::key(t, key)),
        (Some(Summary::Encode(codec)), None) => Some(server::encode(t, codec)),
        (Some(Summary::Encrypt(cipher)), None) => Some(server::encrypt(t, cipher)),
        (Some(Summary::Decode(codec)), None) => Some(server::decode(t, e, codec)),
        (Some(Summary::Notify(notify)), None) => Some(server::notify(t, notify)),
        (Some(Summary::WatchCreated(watch)), None) => Some(etcd::watch(t, watch)),
        (Some(Summary::Route(route)), None) => Some(server::route(t, route)),
        (Some(Summary::Cache(_)), None) => None,
    };
    let conclusion = own.unwrap_or_else(|| general(t, e, report));
    if !report.is_earlier {
        return conclusion;
    }
    Conclusion::new(conclusion.lead, t.s(msg::CONCLUSION_EARLIER))
}

/// Names the part that did not respond, unless the phase's summary says how far Raft got.
fn stalled(t: T, e: &Explanation, report: &PhaseReport) -> Option<Conclusion> {
    let lead = match (report.stall.as_ref()?, &report.summary) {
        (_, Some(Summary::Replicate(replicate))) if replicate.index.is_some() => return None,
        (Stall::Quorum, _) if !report.has_only_waited() || report.phase == Phase::Read => return None,
        (Stall::Quorum, _) => t.s(msg::STALL_QUORUM).into(),
        (Stall::Unconnected, _) => t.s(msg::STALL_UNCONNECTED).into(),
        (Stall::ApiServer, _) => t.s(msg::STALL_API_SERVER).into(),
        (Stall::KmsPlugin(Condition::Suspended), _) => t.s(msg::STALL_KMS_SUSPENDED).into(),
        (Stall::KmsPlugin(_), _) => t.s(msg::STALL_KMS_DOWN).into(),
        (Stall::Member(member, Condition::Suspended), _) => say!(t, msg::STALL_MEMBER_SUSPENDED, member),
        (Stall::Member(member, Condition::CutOff), _) => say!(t, msg::STALL_MEMBER_CUT_OFF, member),
        (Stall::Member(member, _), _) => say!(t, msg::STALL_MEMBER_DOWN, member),
    };
    let rest = match (&e.outcome, e.outcome.stored_at()) {
        (_, Some(revision)) => say!(t, msg::CONCLUSION_RESPOND_STORED, revision),
        (Outcome::Unknown { .. }, _) => t.s(msg::STALL_UNKNOWN).into(),
        _ if report.phase == Phase::Read => t.s(msg::CONCLUSION_READ_UNSENT).into(),
        _ => outcome::not_stored(t, e).into(),
    };
    Some(Conclusion::new(lead, rest))
}

/// Concludes a phase whose summary says nothing.
fn general(t: T, e: &Explanation, report: &PhaseReport) -> Conclusion {
    if let Some(failure) = &report.failure {
        return failed(t, e, report.phase, failure);
    }
    let key = match report.state {
        PhaseState::Pending => msg::CONCLUSION_PENDING,
        PhaseState::Undecided => msg::CONCLUSION_UNDECIDED,
        PhaseState::Done | PhaseState::Failed => msg::CONCLUSION_DONE,
        PhaseState::Unused => return unused(t, e, report.phase),
    };
    Conclusion::new(t.s(key), "")
}

/// Concludes the phase in which a request has failed.
fn failed(t: T, e: &Explanation, phase: Phase, failure: &Failure) -> Conclusion {
    let is_etcd_unreachable = matches!((failure, &e.subject), (Failure::Connection(_), Subject::Etcd { .. }));
    if let (Outcome::WatchFailed(code), Phase::Cache) = (&e.outcome, phase) {
        let lead = if *code == 410 { msg::CONCLUSION_CACHE_EXPIRED } else { msg::CONCLUSION_CACHE_REFUSED };
        Conclusion::new(say!(t, lead, code), t.s(msg::CONCLUSION_CACHE_EXPIRED_REST))
    } else if is_etcd_unreachable || matches!(e.outcome, Outcome::WatchFailed(_)) {
        Conclusion::new(outcome::sentence(t, e), "")
    } else if failure.is_interruption() && phase != Phase::Respond {
        Conclusion::new(t.s(msg::CONCLUSION_INTERRUPTED), outcome::failure(t, failure, false))
    } else {
        let stored = e.outcome.stored_at().map(|revision| say!(t, msg::CONCLUSION_RESPOND_STORED, revision));
        let rest = stored.unwrap_or_else(|| outcome::not_stored(t, e).into());
        Conclusion::new(outcome::failure(t, failure, false), rest)
    }
}

/// Says why a request has not passed a phase.
fn unused(t: T, e: &Explanation, phase: Phase) -> Conclusion {
    if let (Phase::ReadIndex, Some(Summary::Range(range))) = (phase, e.summary(Phase::Range))
        && range.read.as_ref().is_none_or(|read| read.serializable)
    {
        let lead = say!(t, msg::CONCLUSION_READ_INDEX_SERIALIZABLE, member = range.member);
        return Conclusion::new(lead, t.s(msg::CONCLUSION_READ_INDEX_SERIALIZABLE_REST));
    }
    let mut earlier = e.phases.iter().take_while(|other| other.phase != phase);
    let is_unreached = earlier.any(|other| other.state == PhaseState::Failed);
    let key = match (phase, &e.outcome) {
        (Phase::Cache, _) if let Some(key) = bypassed_cache(e) => key,
        (Phase::Notify, outcome) if outcome.stored_at().is_some() => msg::CONCLUSION_UNWATCHED,
        // A follower passes the promotion of a learner to the leader in a request of its own.
        (Phase::Replicate | Phase::Store, Outcome::Responded(0)) => msg::CONCLUSION_UNTRACED,
        (_, Outcome::NotWritten(NoWrite::DryRun)) => msg::OUTCOME_DRY_RUN,
        _ if is_unreached => msg::CONCLUSION_UNREACHED,
        _ => msg::CONCLUSION_UNUSED,
    };
    Conclusion::new(t.s(key), "")
}

/// Says why a read that was meant for the cache went to etcd.
fn bypassed_cache(e: &Explanation) -> Option<Msg> {
    let Summary::Route(route) = e.summary(Phase::Route)? else { return None };
    match route.reason {
        RouteReason::CacheTimeout => Some(msg::CONCLUSION_CACHE_TIMED_OUT),
        RouteReason::CacheNotReady => Some(msg::CONCLUSION_CACHE_NOT_READY),
        RouteReason::NoSnapshot(_) => Some(msg::CONCLUSION_CACHE_NO_SNAPSHOT),
        _ => None,
    }
}

/// Says which bytes are on disk.
pub fn disk(t: T, disk: &DiskSummary) -> Conclusion {
    Conclusion::new(
        say!(t, msg::CONCLUSION_DISK, page = disk.row.page, member = disk.member),
        t.s(msg::CONCLUSION_DISK_REST),
    )
}
