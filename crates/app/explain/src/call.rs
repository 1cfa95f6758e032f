//! Describes a call to etcd by etcdctl or another client, from its two messages and the members' spans.

use crate::context::Context;
use crate::diff::shorten;
use crate::ending;
use crate::request_trace::etcd_call;
use crate::spans::entry_index;
use crate::subject::request_key;
use crate::walk::Walk;
use bytes::Bytes;
use protocol::explanation::Failure;
use protocol::explanation::call::{CallStatus, Edit, EtcdCall, Reached, Reply};
use sim::SpanRecord;
use trace::{Attribute, Stage, find};
use wire::Message;
use wire::etcdserverpb::request_op::Request as Op;
use wire::etcdserverpb::*;

/// The number of characters of a title.
const MAX_TITLE: usize = 80;

/// Returns `None` for a request to an API server, and until the call has been made.
pub(crate) fn of(walk: &Walk) -> Option<EtcdCall> {
    let (span, method) = etcd_call(walk.t)?;
    let response = ending::response(walk.t).and_then(SpanRecord::output).cloned();
    let call = Call { context: walk.context, span, method, response };
    Some(EtcdCall {
        method: method.to_owned(),
        title: shorten(&call.title().unwrap_or_else(|| method.to_owned()), MAX_TITLE),
        is_about_keys: matches!(method, "Range" | "RangeStream" | "Put" | "DeleteRange" | "Txn" | "Watch"),
        reply: call.response.as_ref().and_then(|_| call.reply()),
        members: members(walk, span),
    })
}

struct Call<'a> {
    context: Context<'a>,
    span: &'a SpanRecord,
    method: &'a str,
    /// The message of a successful response.
    response: Option<Bytes>,
}

impl Call<'_> {
    fn request<M: Message + Default>(&self) -> Option<M> {
        M::decode(self.span.output()?.clone()).ok()
    }

    fn response<M: Message + Default>(&self) -> Option<M> {
        M::decode(self.response.clone()?).ok()
    }

    fn member_name(&self, id: u64) -> String {
        let slots = self.context.slots();
        slots.iter().find(|slot| slot.ids().1 == id).map_or_else(|| format!("{id:x}"), |slot| slot.name())
    }

    fn title(&self) -> Option<String> {
        // The requests about one lease, user or role all name it in their first field.
        let name = || Some(self.request::<AuthUserGetRequest>()?.name);
        Some(match self.method {
            "Txn" => txn_keys(&self.request()?),
            "LeaseGrant" => format!("lease {:016x}", self.response::<LeaseGrantResponse>()?.id),
            "LeaseRevoke" | "LeaseKeepAlive" | "LeaseTimeToLive" => {
                format!("lease {:016x}", self.request::<LeaseRevokeRequest>()?.id)
            }
            "MoveLeader" => self.member_name(self.request::<MoveLeaderRequest>()?.target_id),
            "LeaseLeases" => "leases".into(),
            "UserList" => "users".into(),
            "RoleList" => "roles".into(),
            "Alarm" => "alarms".into(),
            method if method.starts_with("Member") => "members".into(),
            method if method.starts_with("User") => format!("user {}", name()?),
            method if method.starts_with("Role") => format!("role {}", name()?),
            method => request_key(method, self.span.output()?.clone())?,
        })
    }

    fn reply(&self) -> Option<Reply> {
        let recorded = find!(self.span.attributes,
            Attribute::Defragmented { before, after } => Reply::Defragmented { before: *before, after: *after },
            Attribute::SnapshotAt(revision) => Reply::Snapshot(*revision),
        );
        Some(match self.method {
            "Status" => {
                let r: StatusResponse = self.response()?;
                let ResponseHeader { member_id, revision, .. } = r.header?;
                let (is_leader, size) = (r.leader == member_id, r.db_size.unsigned_abs());
                Reply::Status { is_leader, is_learner: r.is_learner, revision, size, errors: r.errors }
            }
            "HashKV" => {
                let r: HashKVResponse = self.response()?;
                Reply::Hash { hash: r.hash, revision: r.hash_revision }
            }
            "MoveLeader" => Reply::LeaderMoved(self.title()?),
            "Downgrade" => Reply::Version(self.response::<DowngradeResponse>()?.version),
            "Compact" => Reply::Compacted(self.request::<CompactionRequest>()?.revision),
            "Alarm" => self.alarms()?,
            "MemberList" => {
                let members = self.response::<MemberListResponse>()?.members;
                let mut names: Vec<_> = members.iter().map(|member| self.member_name(member.id)).collect();
                names.sort();
                Reply::Members(names)
            }
            "MemberAdd" | "MemberRemove" | "MemberUpdate" | "MemberPromote" => self.membership()?,
            "LeaseGrant" => Reply::Granted(self.response::<LeaseGrantResponse>()?.ttl),
            "LeaseRevoke" => Reply::Revoked,
            "LeaseKeepAlive" => match self.response::<LeaseKeepAliveResponse>()?.ttl {
                ttl @ 1.. => Reply::Renewed(ttl),
                _ => Reply::LeaseGone,
            },
            "LeaseTimeToLive" => match self.response::<LeaseTimeToLiveResponse>()?.ttl {
                ttl @ 0.. => Reply::Remaining(ttl),
                _ => Reply::LeaseGone,
            },
            "LeaseLeases" => Reply::Count(self.response::<LeaseLeasesResponse>()?.leases.len()),
            "UserList" | "RoleList" => Reply::Count(self.response::<AuthUserListResponse>()?.users.len()),
            "AuthEnable" | "AuthDisable" => Reply::Authentication(self.method == "AuthEnable"),
            "AuthStatus" => Reply::Authentication(self.response::<AuthStatusResponse>()?.enabled),
            "Authenticate" => Reply::LoggedIn,
            "UserGet" | "RoleGet" => Reply::Account(None),
            "UserAdd" | "RoleAdd" => Reply::Account(Some(Edit::Added)),
            "UserDelete" | "RoleDelete" => Reply::Account(Some(Edit::Removed)),
            method if method.starts_with("User") || method.starts_with("Role") => {
                Reply::Account(Some(Edit::Changed))
            }
            _ => recorded?,
        })
    }

    fn alarms(&self) -> Option<Reply> {
        let name = |alarm: &AlarmMember| {
            format!("{} ({})", alarm.alarm().as_str_name(), self.member_name(alarm.member_id))
        };
        let alarms = self.response::<AlarmResponse>()?.alarms.iter().map(name).collect();
        let disarms = self.request::<AlarmRequest>()?.action() == alarm_request::AlarmAction::Deactivate;
        Some(if disarms { Reply::Disarmed(alarms) } else { Reply::Alarms(alarms) })
    }

    fn membership(&self) -> Option<Reply> {
        // The other three have the same first fields.
        let existing = |edit| {
            Some((
                edit,
                self.request::<MemberRemoveRequest>()?.id,
                self.response::<MemberListResponse>()?.members,
            ))
        };
        let (edit, id, members) = match self.method {
            "MemberAdd" => {
                self.response().and_then(|r: MemberAddResponse| Some((Edit::Added, r.member?.id, r.members)))
            }
            "MemberRemove" => existing(Edit::Removed),
            "MemberPromote" => existing(Edit::Promoted),
            _ => existing(Edit::Changed),
        }?;
        Some(Reply::Member {
            edit,
            name: self.member_name(id),
            is_learner: members.iter().any(|member| member.id == id && member.is_learner),
            voters: members.iter().filter(|member| !member.is_learner).count(),
        })
    }
}

/// Lists the keys that a transaction can write, or else those that it reads or compares.
fn txn_keys(txn: &TxnRequest) -> String {
    let ops = || txn.success.iter().chain(&txn.failure).flat_map(|op| &op.request);
    let written = ops().filter_map(|op| match op {
        Op::RequestPut(PutRequest { key, .. }) | Op::RequestDeleteRange(DeleteRangeRequest { key, .. }) => {
            Some(key)
        }
        Op::RequestRange(_) | Op::RequestTxn(_) => None,
    });
    let mut keys: indexmap::IndexSet<_> = written.collect();
    if keys.is_empty() {
        keys.extend(
            ops().filter_map(|op| if let Op::RequestRange(range) = op { Some(&range.key) } else { None }),
        );
        keys.extend(txn.compare.iter().map(|compare| &compare.key));
    }
    keys.iter().map(|key| String::from_utf8_lossy(key)).collect::<Vec<_>>().join(", ")
}

fn members(walk: &Walk, call: &SpanRecord) -> Vec<Reached> {
    let delivery = match ending::failure(walk.t) {
        None if ending::response(walk.t).is_some() => CallStatus::Responded,
        None => CallStatus::Waiting,
        Some(Failure::Status { reason, message, .. }) if reason != "DeadlineExceeded" => {
            CallStatus::Error(message)
        }
        Some(Failure::NoSpace(message)) => CallStatus::Error(message),
        Some(_) => CallStatus::NoResponse,
    };
    let mut attempts = call.attributes.0.iter().rev();
    let last = attempts.find_map(|a| if let Attribute::SentTo(name) = a { Some(name.clone()) } else { None });
    // A client outside the simulation does not record its attempts.
    let served =
        || walk.t.spans.iter().find(|span| span.process != call.process).map(|span| span.process.to_string());
    let (names, delivery) = match (last.or_else(served), delivery) {
        (Some(name), delivery) => (vec![name], delivery),
        (None, CallStatus::NoResponse) => (endpoints(walk.context, call), CallStatus::NoConnection),
        (None, delivery) => (endpoints(walk.context, call), delivery),
    };
    let addressed = |name| Reached { name, delivery: Some(delivery.clone()), ..Reached::default() };
    let mut members: Vec<_> = names.into_iter().map(addressed).collect();
    for append in walk.caused_then(Stage::Append).filter(|span| span.passed && entry_index(span).is_some()) {
        let name = append.process.to_string();
        let member = match members.iter().position(|member| member.name == name) {
            Some(index) => &mut members[index],
            None => members.push_mut(Reached { name, ..Reached::default() }),
        };
        member.entry = entry_index(append);
        member.has_applied =
            walk.caused(Stage::Apply).any(|span| span.passed && span.process == append.process);
    }
    members
}

/// Names the members at the addresses that a call can be sent to.
fn endpoints(context: Context, call: &SpanRecord) -> Vec<String> {
    let slots = context.slots();
    let name = |address: &String| {
        let slot = slots.iter().find(|slot| slot.etcd.has_client_address(slot.index, address));
        slot.map_or_else(|| address.clone(), |slot| slot.name())
    };
    find!(call.attributes, Attribute::Endpoints(all) => all.iter().map(name).collect()).unwrap_or_default()
}
