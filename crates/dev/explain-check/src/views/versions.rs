//! The cursor and each column of Keys' diagram agree with a range request at that revision.

use super::{Evidence, Screens, check_headline};
use crate::verdict::Verdict;
use bytes::Bytes;
use i18n::headline;
use mvcc::{Store, prefix_end};
use protocol::query::versions::{Folder, ReadResult, Versions};
use std::collections::BTreeMap;
use wire::etcdserverpb::RangeRequest;

pub fn check(evidence: &Evidence, screens: &Screens) -> Verdict {
    let source = Some(&screens.cluster.source);
    ensure!(
        screens.versions.is_empty() == evidence.source.is_none(),
        "the diagram does not follow {source:?}"
    );
    for (folder, versions) in &screens.versions {
        evidence
            .source
            .as_ref()
            .and_then(|slot| slot.with_store(|store| agrees(store, folder, versions)))
            .transpose()?;
        check_headline(source, |t| Some(headline::folder(t, source, versions, false)))?;
    }
    Ok(())
}

/// Returns the version and mod_revision of each key, or `None` if the store refuses the request.
fn range(store: &Store, folder: &Folder, revision: i64) -> Option<BTreeMap<Bytes, (i64, i64)>> {
    let start = Bytes::copy_from_slice(folder.prefix());
    let result = store
        .peek_range(&RangeRequest {
            range_end: prefix_end(&start),
            key: start,
            revision,
            ..RangeRequest::default()
        })
        .ok()?;
    let kvs = result.kvs.iter().filter(|kv| folder.contains(&kv.key));
    Some(kvs.map(|kv| (kv.key.clone(), (kv.version, kv.mod_revision))).collect())
}

fn agrees(store: &Store, folder: &Folder, versions: &Versions) -> Verdict {
    let read = range(store, folder, versions.cursor);
    ensure!(
        versions.keys == read.as_ref().map(|keys| keys.len() as u32),
        "{versions:?}, but a read returns {read:?}"
    );
    for row in &versions.rows {
        let shown = match row.read {
            ReadResult::Version { version, revision } => Some(Some((version, revision))),
            ReadResult::Deleted | ReadResult::NotYet => Some(None),
            ReadResult::Compacted => None,
        };
        ensure!(
            shown == read.as_ref().map(|keys| keys.get(&row.key[..]).copied()),
            "{row:?}, but a read returns {read:?}"
        );
    }
    for (column, revision) in (0..).zip(&versions.columns) {
        let Some(keys) = range(store, folder, *revision) else { continue };
        for row in &versions.rows {
            let bars = row.bars.iter().filter(|bar| bar.version > 0 && bar.columns.contains(&column));
            ensure!(
                bars.map(|bar| (bar.version, bar.revision)).eq(keys.get(&row.key[..]).copied()),
                "{row:?} is wrong at {revision}"
            );
        }
    }
    Ok(())
}
