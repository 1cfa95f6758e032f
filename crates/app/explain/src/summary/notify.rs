//! Notify: the watch events that a write caused.

use crate::walk::Walk;
use protocol::explanation::{NotifySummary, Receiver, WatchCreated};
use trace::{Attribute, Phase, Stage, TxnKind, find};

pub(super) fn of(walk: &Walk) -> Option<NotifySummary> {
    let sent = walk.last(Phase::Notify, Stage::EtcdWatch)?;
    let row = super::store::row(walk.last(Phase::Store, Stage::Mvcc)?.output());
    let txn = walk.last(Phase::Replicate, Stage::ClientTxn);
    let failed = walk.spans(Phase::Notify).find(|span| span.attributes.error().is_some());
    let mut notify = NotifySummary {
        revision: find!(sent.attributes, Attribute::EtcdWatchSent { revision, .. } => *revision)?,
        deleted: row.is_some_and(|row| row.version == 0)
            || txn.is_some_and(|span| span.attributes.0.contains(&Attribute::ClientTxn(TxnKind::Delete))),
        unreadable: failed.is_some(),
        unreadable_revision: failed.and_then(
            |span| find!(span.attributes, Attribute::Deserialize { mod_revision, .. } => *mod_revision),
        ),
        ..NotifySummary::default()
    };
    let stages = [Stage::EtcdWatch, Stage::WatchCache, Stage::Watcher].into_iter();
    for span in stages.flat_map(|stage| walk.caused(stage)).filter(|span| span.passed) {
        for attribute in &span.attributes.0 {
            match attribute {
                Attribute::EtcdWatchSent { watch_trace: Some(_), .. } => notify.direct += 1,
                Attribute::WatchCache { watchers, receivers, .. } => {
                    notify.caches += 1;
                    notify.filtered += watchers - receivers;
                }
                Attribute::Watcher { event_type, client, .. } => {
                    let is_same =
                        |known: &&mut Receiver| known.client == *client && known.event_type == *event_type;
                    match notify.receivers.iter_mut().find(is_same) {
                        Some(known) => known.watches += 1,
                        None => notify.receivers.push(Receiver {
                            client: client.clone(),
                            event_type: event_type.to_string(),
                            watches: 1,
                            effect: None,
                        }),
                    }
                }
                _ => {}
            }
        }
    }
    let journal = walk.context.sim.journal().records();
    let responds = |change: &&sim::journal::Change| {
        change.is_write()
            && change.cause.trigger(notify.revision) == Some(sim::Origin::Watch)
            && !crate::change::is_background(change)
    };
    for change in journal.effects_of(notify.revision).filter(responds) {
        let receiver =
            notify.receivers.iter_mut().find(|receiver| *receiver.client == *change.writer.process);
        receiver
            .into_iter()
            .for_each(|r| _ = r.effect.get_or_insert_with(|| crate::change::describe(change)));
    }
    if notify.receivers.len() > NotifySummary::NAMED {
        notify.receivers.sort_by_key(|receiver| receiver.effect.is_none());
    }
    Some(notify)
}

pub(super) fn created(walk: &Walk) -> Option<WatchCreated> {
    let span = walk.last(Phase::Notify, Stage::EtcdWatch)?;
    find!(span.attributes, Attribute::EtcdWatchCreated { start_revision, .. } => {
        WatchCreated { member: span.process.to_string(), start_revision: *start_revision }
    })
}
