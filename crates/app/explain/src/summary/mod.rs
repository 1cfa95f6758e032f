//! The facts that answer each phase's question.

mod admission;
pub(crate) mod followed;
mod notify;
mod raft;
mod read;
mod request;
mod respond;
pub(crate) mod samples;
mod store;
mod update;
mod value;

pub(crate) use admission::{field_errors, kind};
pub(crate) use raft::holders;
pub(crate) use update::conflicts;

use crate::walk::Walk;
use protocol::explanation::Summary;
use trace::{Phase, Pipeline, Stage};

/// Summarizes a phase; `None` if it has recorded nothing.
pub(crate) fn of(walk: &Walk, phase: Phase) -> Option<Summary> {
    let pipeline = walk.steps.pipeline;
    Some(match phase {
        Phase::Request if pipeline.is_direct() => Summary::Rpc(request::rpc(walk)?),
        Phase::Request => Summary::Request(request::http(walk)?.into()),
        Phase::Client => return None,
        Phase::Read => Summary::Read(update::read(walk)?.into()),
        Phase::Admission => Summary::Admission(admission::of(walk)?.into()),
        Phase::Key => Summary::Key(request::key(walk, walk.last(phase, Stage::Storage)?)?),
        Phase::Encode => Summary::Encode(value::encoded(walk)?.into()),
        Phase::Encrypt => Summary::Encrypt(value::encrypted(walk)?.into()),
        Phase::Replicate => Summary::Replicate(raft::replicate(walk)?.into()),
        Phase::Store => Summary::Store(store::of(walk)?.into()),
        Phase::Respond => Summary::Respond(respond::of(walk)?.into()),
        Phase::Notify if pipeline == Pipeline::EtcdWatch => Summary::WatchCreated(notify::created(walk)?),
        Phase::Notify => Summary::Notify(notify::of(walk)?.into()),
        Phase::Route => Summary::Route(read::route(walk)?),
        Phase::ReadIndex => Summary::ReadIndex(raft::read_index(walk)?.into()),
        Phase::Range => Summary::Range(read::range(walk)?.into()),
        Phase::Decrypt => Summary::Decrypt(value::decrypted(walk)?.into()),
        Phase::Decode => Summary::Decode(value::decoded(walk)?.into()),
        Phase::Cache => Summary::Cache(read::cache(walk)?),
    })
}
