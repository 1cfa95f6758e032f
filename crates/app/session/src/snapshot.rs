//! Opens a database file for the page and evaluates its requests (see [`protocol::snapshot`]).
//!
//! A request that needs a row's value fails with its byte range, and is evaluated again once that has arrived.

use bytes::Bytes;
use explain::compare::Values;
use explain::views::keys::{self, versions};
use indexmap::IndexMap;
use inspect::database::Row;
use inspect::decode::{self, add_layers};
use inspect::layers::ValueBytes;
use inspect::snapshot::{Decrypter, LookupError, Scan, Snapshot, decode_row};
use protocol::backup::ValueError;
use protocol::explanation::Comparison;
use protocol::query::{
    AnyQuery, Key, KeyQuery, Keys, KeysQuery, Placement, Query, QueryResult, Source, Value, ValueQuery, Write,
};
use protocol::snapshot::{Reply, Request, Step};
use std::ops::Range;
use wire::Message;
use wire::mvccpb::KeyValue;

/// A database file, from its first byte until it is closed.
#[derive(Default)]
pub struct SnapshotSession {
    scan: Option<Scan>,
    file: Option<OpenFile>,
    /// The request that waits for the bytes from an offset.
    waiting: Option<(Request, u64)>,
}

impl SnapshotSession {
    /// Starts to read a file of `size` bytes, in place of any other.
    pub fn open(&mut self, size: u64) -> Result<Step, String> {
        *self = SnapshotSession::default();
        self.continue_scan(Scan::new(size))
    }

    /// Takes the bytes that the last step wanted.
    ///
    /// # Errors
    /// If the file is not a valid etcd database. It is then closed.
    pub fn supply(&mut self, data: Bytes) -> Result<Step, String> {
        if let Some(mut scan) = self.scan.take() {
            scan.feed(&data).map_err(|e| e.to_string())?;
            return self.continue_scan(scan);
        }
        let ((request, offset), file) =
            self.waiting.take().zip(self.file.as_mut()).ok_or("no bytes are wanted")?;
        file.fetched.insert(offset, data);
        self.request(request)
    }

    fn continue_scan(&mut self, scan: Scan) -> Result<Step, String> {
        if let Some(range) = scan.wanted() {
            return Ok(Step::Read { range, percent: self.scan.insert(scan).percent() });
        }
        let snapshot = scan.finish();
        let info = snapshot.info.clone();
        self.file = Some(OpenFile { snapshot, decrypter: Decrypter::default(), fetched: IndexMap::new() });
        Ok(Step::Done(Reply::Opened(info)))
    }

    /// Starts to evaluate a request.
    ///
    /// # Errors
    /// If no file is open.
    pub fn request(&mut self, request: Request) -> Result<Step, String> {
        let file = self.file.as_mut().ok_or("no file is open")?;
        Ok(match file.reply(&request) {
            Ok(reply) => {
                file.fetched.clear();
                Step::Done(reply)
            }
            Err(Missing(range)) => {
                self.waiting = Some((request, range.start));
                Step::Read { range, percent: 100 }
            }
        })
    }
}

/// Bytes of the file that a request needs.
struct Missing(Range<u64>);

struct OpenFile {
    snapshot: Snapshot,
    decrypter: Decrypter,
    /// The bytes read for the current request, by offset.
    fetched: IndexMap<u64, Bytes>,
}

impl OpenFile {
    fn reply(&mut self, request: &Request) -> Result<Reply, Missing> {
        Ok(match request {
            Request::Query { id, query } => Reply::Query { id: *id, result: self.evaluate(query)? },
            Request::Configure(text) => {
                self.decrypter = Decrypter::default();
                Reply::Configure(Decrypter::new(text).map(|decrypter| self.decrypter = decrypter))
            }
            Request::Export { key, revision } => {
                Reply::Export(match self.snapshot.find(key, Some(*revision)) {
                    Ok((_, row)) => {
                        self.read(row)?.and_then(|kv| self.export(&kv)).map_err(|e| e.to_string())
                    }
                    Err(error) => Err(error.to_string()),
                })
            }
        })
    }

    fn read(&self, row: &Row) -> Result<Result<KeyValue, ValueError>, Missing> {
        let range = self.snapshot.range_of(row);
        Ok(decode_row(row, self.fetched.get(&range.start).ok_or(Missing(range))?.clone()))
    }

    /// Returns a file name such as `web-42.yaml`, and the YAML.
    fn export(&self, kv: &KeyValue) -> Result<(String, String), ValueError> {
        let key = String::from_utf8_lossy(&kv.key);
        let name = key.rsplit('/').find(|segment| !segment.is_empty()).unwrap_or("value");
        let yaml = apimachinery::yaml::from_json(&self.decrypter.object(kv)?);
        let warning = self.decrypter.warning(kv).map(|warning| format!("# etcdscope {warning}\n"));
        Ok((format!("{name}-{}.yaml", kv.mod_revision), warning.unwrap_or_default() + &yaml))
    }

    fn evaluate(&self, query: &AnyQuery) -> Result<QueryResult, Missing> {
        let Snapshot { model, summary, .. } = &self.snapshot;
        Ok(match query {
            AnyQuery::Database(q) => q.found(summary.clone()),
            AnyQuery::PageMap(q) => q.found(model.map(q.first, q.pages)),
            AnyQuery::Page(q) => q.found_if_some(model.selected_page(&q.page)),
            AnyQuery::Keys(q @ KeysQuery { search, first, count, at, find, open }) => {
                let (revision, compacted) =
                    (at.unwrap_or(summary.revision).max(0) as u64, summary.compacted as u64);
                let empty = Keys::new(revision, compacted, *first);
                let live =
                    model.index().histories(b"").filter(|_| revision >= compacted).filter_map(|history| {
                        let row = history.put_at(*at)?;
                        Some((history.key, move || history.describe(row)))
                    });
                q.found(keys::list(empty, live, search, *count, find.as_deref(), open.as_deref()))
            }
            AnyQuery::Key(q) => q.found(self.key(q)?),
            AnyQuery::Compare(q) => q.found(self.compare(&q.key, q.from, q.to)?),
            AnyQuery::Versions(q) => q.found(versions::of_keys(
                model.index().histories(q.folder.prefix()),
                q,
                summary.revision,
                summary.compacted,
            )),
            AnyQuery::Value(q @ ValueQuery { source: Source::Stored { key, revision }, .. }) => {
                match self.snapshot.find(key, *revision) {
                    Ok((_, row)) => self.value(row, q)?,
                    Err(LookupError::Deleted(at)) if Some(at) == *revision => {
                        explain::views::bytes::respond(q, |window| {
                            let history = model.index().history(key)?;
                            let row = history.rows().rfind(|row| row.revision == at)?;
                            let previous = history.previous(row).map(|put| put.revision);
                            Some(Value {
                                placement: self.placement(row, key),
                                ..explain::views::bytes::tombstone(key, at, previous, window)
                            })
                        })
                    }
                    Err(LookupError::Absent | LookupError::Deleted(_)) => QueryResult::not_found(""),
                    Err(error) => QueryResult::not_found(error),
                }
            }
            _ => QueryResult::not_found(""),
        })
    }

    fn key(&self, KeyQuery { key, around, with_fields }: &KeyQuery) -> Result<Key, Missing> {
        let summary = &self.snapshot.summary;
        let mut result = Key {
            key: key.to_vec(),
            compacted: summary.compacted,
            revision: summary.revision,
            history: Vec::new(),
            omitted: [0; 2],
            writes: Vec::new(),
        };
        let Some(history) = self.snapshot.model.index().history(key) else { return Ok(result) };
        let (revisions, max_size) = keys::DIFF_LIMITS;
        let is_compared = |row: &Row| *with_fields && !row.is_tombstone() && row.size <= max_size;
        let [older, newer] = keys::omitted(history.rows().map(|row| row.revision), *around);
        let listed = || history.rows().take(history.rows().len() - newer).skip(older);
        // Read every row before decoding any, because each missing one restarts the request.
        let newest = || listed().rev();
        newest()
            .take(revisions + 1)
            .filter(|row| is_compared(row))
            .try_for_each(|row| self.read(row).map(drop))?;
        for row in newest().take(revisions) {
            let comparable = is_compared(row) && history.previous(row).is_some_and(is_compared);
            let values =
                if comparable { self.values([history.previous(row), Some(row)])?.ok() } else { None };
            let fields = values.map(|values| values.summary()).unwrap_or_default();
            result.writes.push(Write { writer: None, fields });
        }
        result.history = listed().map(|row| history.describe(row)).collect();
        result.omitted = [older as u32, newer as u32];
        Ok(result)
    }

    /// Decrypts the values of two rows. A tombstone has none.
    fn values(&self, rows: [Option<&Row>; 2]) -> Result<Result<Values, Comparison>, Missing> {
        let [before, after] = rows.map(|row| row.filter(|row| !row.is_tombstone()).map(|row| self.read(row)));
        let rows = [before.transpose()?, after.transpose()?];
        let stored = rows.each_ref().map(|kv| Some(kv.as_ref()?.as_ref().ok()?.value.clone()));
        let [before, after] = rows.map(|kv| {
            let plain = kv.map(|kv| self.decrypter.decrypt(&kv?)).transpose();
            plain.map_err(|error| Comparison::Undecryptable(error.to_string()))
        });
        Ok(before.and_then(|before| Ok(Values { before, after: after?, stored })))
    }

    fn compare(&self, key: &[u8], from: Option<i64>, to: i64) -> Result<Comparison, Missing> {
        let history = self.snapshot.model.index().history(key);
        let at = |revision| history?.rows().rev().find(|row| row.revision <= revision);
        let (before, after) = (at(from.unwrap_or(to - 1)), at(to));
        let is_creation = |row: &Row| history.is_some_and(|history| history.describe(row).version == 1);
        if before.is_none() && !after.is_some_and(is_creation) {
            return Ok(Comparison::Compacted(self.snapshot.summary.compacted));
        }
        Ok(self.values([before, after])?.map_or_else(|reason| reason, |values| values.comparison()))
    }

    fn value(&self, row: &Row, query: &ValueQuery) -> Result<QueryResult, Missing> {
        let kv = match self.read(row)? {
            Ok(kv) => kv,
            Err(error) => return Ok(QueryResult::not_found(error)),
        };
        let decrypted = self.decrypter.decrypt(&kv).map_err(|e| e.to_string());
        let mut value = Value {
            row: Some(explain::views::bytes::stored_row(&kv.value)),
            placement: self.placement(row, &kv.key),
            title: String::from_utf8_lossy(&kv.key).into_owned(),
            revision: Some(row.revision),
            steps: decode::steps(&kv.value, &decrypted),
            error: decrypted.as_ref().err().cloned(),
            ..Value::default()
        };
        let known = ValueBytes { plain: decrypted.ok(), stored: Some(kv.value.clone()) };
        Ok(explain::views::bytes::respond(query, |window| {
            add_layers(
                &mut value,
                &known,
                None,
                Some((&kv.encode_to_vec().into(), "mvccpb.KeyValue")),
                window,
            );
            Some(value)
        }))
    }

    fn placement(&self, row: &Row, key: &[u8]) -> Option<Placement> {
        let location = etcd_server::backend::locate(self.snapshot.model.tree(), row.bucket_key(), key)?;
        Some(Placement { member: None, row: location, row_key: row.bucket_key().to_bytes().to_vec() })
    }
}
