//! Which windows the page wants open, from what is shown; and the subscribing that follows.

use protocol::lesson::{EncryptionTab, Lang};
use protocol::query::{ClientFilter, Query, Source};
use protocol::view::View as Ask;
use protocol::{SubscriptionId, TraceId};

use crate::host;
use crate::state::files::Download;
use crate::state::session::{Session, id};
use crate::state::storage::{StorageSelection, ZOOMED_PAGES};
use crate::state::view::{Subject, View, ViewKind};
use crate::views::keys::COUNT;
use crate::views::raft::messages::SEARCHED;

/// Virtual time that the strip shows when no request is followed.
pub const STRIP: u64 = 12_000_000_000;
/// Messages in the space-time diagram.
const MESSAGES: u16 = 30;
/// Bytes of a payload that are sent at once.
const BYTES: u32 = 65_536;

/// The request that is looked at; in Bytes it may be one of its own.
pub fn request(s: &Session, v: &View) -> Option<TraceId> {
    let shown = s.now.trace.or(s.followed);
    if v.view_kind == ViewKind::Bytes { v.bytes.request.trace.or(shown) } else { shown }
}

/// Where the value comes from that bytes, tree and inspector show.
pub fn source(s: &Session, v: &View) -> Option<Source> {
    let stored =
        v.view_kind == ViewKind::Keys || v.view_kind == ViewKind::Bytes && v.bytes.subject == Subject::Stored;
    match &v.keys.key {
        Some(key) if stored => Some(Source::Stored { key: key.to_vec(), revision: v.keys.revision }),
        _ if v.view_kind == ViewKind::Bytes && v.bytes.subject == Subject::Pasted => {
            let own = &v.bytes.input;
            Some(Source::DecoderInput {
                number: own.number,
                key: own.key.clone(),
                config: own.config.clone(),
            })
        }
        None if v.view_kind == ViewKind::Bytes && stored => None,
        _ if v.view_kind == ViewKind::Bytes => {
            request(s, v).map(|trace| Source::Request { trace: Some(trace), span: v.bytes.request.span })
        }
        _ => request(s, v).map(|trace| Source::Request { trace: Some(trace), span: None }),
    }
}

/// The request that is looked at, where the engine follows it no more: it lets go of one that ended a while ago.
fn past(s: &Session) -> Option<TraceId> {
    s.followed.filter(|_| s.now.trace.is_none())
}

/// The windows that what is shown needs.
pub fn wanted(s: &Session, v: &View, lang: Lang) -> Vec<(SubscriptionId, Query)> {
    let bytes = v.view_kind == ViewKind::Bytes;
    let request = request(s, v);
    let trace = if bytes { request } else { past(s) };
    let mut list = vec![
        (id::NOW, Query::Now),
        (id::CLUSTER, Query::Cluster),
        (id::LESSON, Query::Lesson { lang }),
        (
            id::TEXT,
            Query::Value { source: Source::Text { text: v.editor.doc.text.to_string() }, at: 0, len: BYTES },
        ),
    ];
    if v.frame.timeline {
        list.push((id::STRIP, Query::Strip { span: STRIP }));
    }
    if v.view_kind == ViewKind::Overview {
        list.push((id::REQUESTS, Query::Requests { count: 12, writes: false, by: ClientFilter::Users }));
        list.push((
            id::COMPONENT_WRITES,
            Query::Requests { count: 8, writes: true, by: ClientFilter::Components },
        ));
    }
    if bytes && v.bytes.subject == Subject::Request {
        list.push((id::REQUESTS, Query::Requests { count: 12, writes: true, by: ClientFilter::All }));
    }
    if let Some(search) = v.keys.typing.clone().filter(|_| bytes) {
        list.push((
            id::OFFERED,
            Query::Keys { search, first: 0, count: 50, at: v.keys.at, find: None, open: None },
        ));
    }
    if request.is_some() {
        list.push((id::PATH, Query::Path { trace }));
        if let Some(span) = v.stepper.cursor(&s.path).span.filter(|_| v.view_kind == ViewKind::Overview) {
            list.push((id::STAGE, Query::Stage { trace: s.trace(), span, at: 0, len: BYTES }));
        }
    }
    if let Some(source) = source(s, v) {
        if let Source::Stored { key, .. } = &source {
            list.push((id::KEY, Query::Key { key: key.clone() }));
        }
        // Bytes has all of any value whose fields the engine marks.
        let len = if v.view_kind == ViewKind::Bytes { 8 * BYTES } else { BYTES };
        list.push((id::VALUE, Query::Value { source, at: 0, len }));
    }
    match v.view_kind {
        ViewKind::Cache => list.push((id::CACHE, Query::Cache { name: v.selection.cache.clone() })),
        ViewKind::Encryption => {
            let draft = v.selection.encryption_draft.as_deref().map(str::to_string);
            list.push((id::ENCRYPTION, Query::Encryption { draft }));
            if v.selection.encryption_tab == EncryptionTab::Values {
                list.extend(compared_values(s, v));
            }
        }
        ViewKind::Storage => list.extend(storage(s, &v.storage)),
        ViewKind::Metrics => list.push((
            id::METRICS,
            Query::Metrics { tab: v.selection.metrics.tab(), range: v.selection.metrics.range },
        )),
        _ => {}
    }
    if v.view_kind == ViewKind::Raft || v.active_scenario().is_some() {
        list.push((id::REPLICATION, Query::Replication));
        list.push((id::MESSAGES, Query::Messages { count: MESSAGES, heartbeats: v.selection.heartbeats }));
    }
    if v.view_kind == ViewKind::Raft {
        list.push((id::GUARANTEES, Query::Guarantees));
    }
    if v.view_kind == ViewKind::Raft && !s.in_real_time() {
        list.push((id::RECENT_MESSAGES, Query::Messages { count: SEARCHED, heartbeats: true }));
    }
    if v.view_kind == ViewKind::Keys {
        list.push((
            id::KEYS,
            Query::Keys {
                search: v.keys.list.search.clone(),
                first: v.keys.list.first,
                count: COUNT,
                at: v.keys.at,
                find: v.keys.key.as_deref().map(<[u8]>::to_vec),
                open: v.keys.list.groups(),
            },
        ));
        let has_registry = v.snapshot.file().map_or(s.has_api_server(), |file| file.info.has_registry);
        list.push((id::AXIS, Query::Axis { prefix: v.keys.list.axis_prefix(has_registry).into() }));
    }
    if let Some(folder) = v.listed_folder() {
        list.push((id::FILES, Query::Files { dir: folder.into() }));
    }
    match &v.files.download {
        Some(Download::File(path)) => list.push((id::DOWNLOAD, Query::File { path: path.clone() })),
        Some(Download::Snapshot(member)) => {
            list.push((id::DOWNLOAD, Query::SnapshotFile { member: *member }))
        }
        None => {}
    }
    // The editor's own file too: a command may write it.
    if let Some(path) =
        v.editor.opening.as_ref().or(v.editor.doc.effect.is_none().then_some(&v.editor.doc.path))
    {
        list.push((id::FILE, Query::File { path: path.clone() }));
    }
    list
}

/// Returns the queries for the Encryption view's two values, and for the search for another.
fn compared_values(s: &Session, v: &View) -> impl Iterator<Item = (SubscriptionId, Query)> {
    let keys = v.selection.compared_keys(s.encryption.as_ref().map_or(&[], |e| &e.examples));
    let values = id::COMPARED.into_iter().zip(keys).filter_map(|(id, key)| {
        let source = Source::Stored { key: key?.to_vec(), revision: None };
        Some((id, Query::Value { source, at: 0, len: 8 * BYTES }))
    });
    let search = |search| Query::Keys { search, first: 0, count: 50, at: None, find: None, open: None };
    values.chain(v.selection.compare_search.clone().map(|text| (id::OFFERED, search(text))))
}

/// Returns the queries of the Storage view.
fn storage(s: &Session, selection: &StorageSelection) -> impl Iterator<Item = (SubscriptionId, Query)> {
    let member = selection.member;
    let page = selection.page.clone().map(|page| (id::PAGE, Query::Page { member, page }));
    let around = s.page.as_ref().filter(|_| selection.zoomed).map(|page| page.id - page.id % ZOOMED_PAGES);
    let map = around.map(|first| (id::PAGE_MAP, Query::PageMap { member, first, pages: ZOOMED_PAGES }));
    [Some((id::DATABASE, Query::Database { member })), page, map].into_iter().flatten()
}

/// Sends the engine what has changed between two lists.
pub fn subscribe(old: &[(SubscriptionId, Query)], new: &[(SubscriptionId, Query)]) {
    for (id, _) in old {
        if !new.iter().any(|(other, _)| other == id) {
            host::view(Ask::Unsubscribe { id: *id });
        }
    }
    for (id, spec) in new {
        if !old.iter().any(|(other, had)| other == id && had == spec) {
            host::view(Ask::Subscribe { id: *id, query: spec.clone() });
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_hidden_view_asks_for_nothing() {
        let view = View { view_kind: ViewKind::Overview, ..View::new("~/a.yaml", "kind: Pod\n") };
        let ids: Vec<u32> = wanted(&Session::default(), &view, Lang::En).iter().map(|(id, _)| id.0).collect();
        assert_eq!(ids, [1, 9, 18, 12, 3, 20, 11]);
        let mut keys = View { view_kind: ViewKind::Keys, ..view };
        keys.keys.key = Some(b"/a".as_slice().into());
        let ids: Vec<u32> = wanted(&Session::default(), &keys, Lang::En).iter().map(|(id, _)| id.0).collect();
        assert_eq!(ids, [1, 9, 18, 12, 7, 8, 6, 16, 11]);
    }
}
