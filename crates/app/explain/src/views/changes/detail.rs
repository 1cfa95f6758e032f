//! The selected write: its difference, its request, its causes and its effects.

use super::state::States;
use super::{by_directness, cause, effects, unread_by};
use crate::change::{describe, is_event};
use crate::compare::{Decrypt, Values};
use crate::diff::shorten;
use cluster::World;
use protocol::explanation::changes::{Detail, Reason, Refusal, State, Verb, Waiting};
use sim::journal::{Change, Effect, ErrorResponse, Records};
use trace::Request;

/// The number of causes and of effects that are named.
const NAMED: usize = 30;
/// The number of Events whose reasons are named.
const NAMED_EVENTS: usize = 3;
/// The number of characters of a request that are shown.
const MAX_REQUEST: usize = 200;
/// The number of characters of an error message that are shown.
const MAX_MESSAGE: usize = 1000;

pub(super) fn of(
    world: &World,
    decrypt: Decrypt,
    journal: &Records,
    states: &States,
    change: &Change,
    waiting: &[Waiting],
) -> Detail {
    let read = |change: &Change| Values::read(world, decrypt, &change.subject.key, None, change.revision);
    let text = |values: &Values, path| Some(values.object()?.at(path)?.as_str()?.to_owned());
    let (write, values) = (describe(change), change.is_write().then(|| read(change)));
    let readable = values.as_ref().and_then(|values| values.as_ref().ok());
    let triggers = by_directness(change);
    let causes = triggers.iter().take(NAMED).map(|trigger| {
        let write = cause(journal, change, trigger).map(describe);
        Reason { origin: trigger.origin, revision: trigger.revision, write }
    });
    let effects = effects(journal, change).into_iter();
    let (events, effects): (Vec<_>, Vec<_>) =
        effects.partition(|effect| is_event(effect) && effect.effect != Effect::Delete);
    let mut event_reasons: Vec<_> =
        events.iter().take(NAMED_EVENTS).filter_map(|event| text(&read(event).ok()?, "reason")).collect();
    event_reasons.dedup();
    let mut fields = readable.map(Values::fields).unwrap_or_default();
    // The API server raises the generation, so it is not something that the writer changed.
    fields.retain(|field| field != "metadata.generation");
    let traced = change.request.as_deref();
    let request = traced.map(|traced| match &traced.request {
        Request::Http { method, .. } => format!("{method} {}", traced.request.path()),
        direct => direct.to_string(),
    });
    let refusal = change.refusal().map(|refusal| {
        let ErrorResponse { code, message, .. } = &*refusal.response.borrow();
        Refusal {
            response: format!("{code} {}: {}", wire::http::reason(*code), shorten(message, MAX_MESSAGE)),
            attempts: refusal.attempts.get(),
            awaits_retry: states.of_refusal(change) == Some(State::AwaitsRetry),
        }
    });
    let ctx = change.refusal().map(|refusal| refusal.response.borrow().ctx).or(change.ctx());
    Detail {
        refusal,
        unschedulable: states.unschedulable(change).map(|message| shorten(&message, MAX_MESSAGE)),
        key: change.subject.key.to_vec(),
        stored: if let Effect::Put { version, size } = change.effect { Some((version, size)) } else { None },
        fields,
        node: readable.filter(|_| write.verb == Verb::Bound).and_then(|values| text(values, "spec.nodeName")),
        comparison: values.map(|values| values.map_or_else(|reason| reason, |v| v.comparison())),
        write,
        origin: change.cause.origin(),
        command: change.cause.command().map(|command| command.line.clone()),
        is_external: *change.writer.process == protocol::external::process_name(&change.writer.name),
        causes: causes.collect(),
        more_causes: triggers.len().saturating_sub(NAMED),
        joint_effects: (effects.iter().take(NAMED))
            .filter_map(|effect| (effect.cause.triggers().len() > 1).then_some(effect.id))
            .collect(),
        more_effects: effects.len().saturating_sub(NAMED),
        effects: effects.into_iter().take(NAMED).map(describe).collect(),
        events: events.len(),
        event_reasons,
        unread_by: unread_by(waiting, change).map(|waiting| waiting.process.clone()).collect(),
        request: request.map(|request| shorten(request.trim_end(), MAX_REQUEST)),
        trace: ctx.and_then(|ctx| world.sim().trace().inspect(ctx.trace, |t| t.id.0)),
    }
}
