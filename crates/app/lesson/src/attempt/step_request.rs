//! Decides which request a step is about, so that a later command does not replace it on screen.

use crate::format::StepSpec;
use crate::format::action::{ActionSpec, Kind};
use crate::format::target::Target;
use protocol::TraceId;
use session::Session;
use std::collections::BTreeSet;
use trace::{Client, Phase, Pipeline};

/// The requests with which the learner has met actions.
pub struct StepRequests {
    /// The newest trace when the last action was met.
    after: TraceId,
    /// Oldest first.
    all: Vec<(TraceId, Pipeline)>,
}

impl StepRequests {
    pub fn new(session: &Session) -> StepRequests {
        StepRequests { after: session.probe().newest_trace(), all: Vec::new() }
    }

    /// Records the request of the command that has met an action, the last write and the last request, since one line
    /// can have all three.
    pub fn action_met(&mut self, action: &ActionSpec, session: &Session) {
        let after = core::mem::replace(&mut self.after, session.probe().newest_trace());
        if !matches!(action.kind, Kind::Run(_) | Kind::Goal(_)) {
            return;
        }
        let sent = session.probe().requests(after, &BTreeSet::new(), Client::is_user);
        let writes = sent.iter().filter(|request| request.modifies.is_write());
        let (write, last) = (writes.max_by_key(|request| request.command_id), session.last_request());
        let last = sent.iter().find(|request| Some(request.trace) == last);
        self.all.extend(
            sent.last().into_iter().chain(write).chain(last).map(|request| (request.trace, request.pipeline)),
        );
    }

    /// Returns the latest request that has the phases that a step asks for, or `None` if it asks for none.
    pub fn of(&self, step: &StepSpec) -> Option<TraceId> {
        let phases = phases(step);
        let count = |pipeline: Pipeline| {
            phases.iter().filter(|phase| pipeline.counterpart(**phase).is_some()).count()
        };
        let best = self.all.iter().max_by_key(|(_, pipeline)| count(*pipeline));
        best.filter(|(_, pipeline)| count(*pipeline) > 0).map(|(trace, _)| *trace)
    }
}

/// Returns the phases that a step has the learner select or step to, and that of its evidence.
pub fn phases(step: &StepSpec) -> Vec<Phase> {
    let of_action = |action: &ActionSpec| match &action.kind {
        Kind::Step(phase) => Some(*phase),
        Kind::Find(targets) => targets[0].phase(),
        _ => None,
    };
    let evidence = step.evidence.iter().flat_map(|evidence| &evidence.targets).filter_map(Target::phase);
    step.actions.iter().filter_map(of_action).chain(evidence).collect()
}
