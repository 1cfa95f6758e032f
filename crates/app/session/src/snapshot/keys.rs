//! The queries of Storage, Keys and Bytes, for a file.

use super::OpenFile;
use explain::compare::Values;
use explain::views::keys::{self, versions};
use inspect::database::IndexedRow;
use inspect::decode::{self, add_layers};
use inspect::layers::ValueBytes;
use inspect::snapshot::{LookupError, Snapshot};
use protocol::explanation::Comparison;
use protocol::query::{
    AnyQuery, Key, KeyQuery, Keys, KeysQuery, Placement, Query, QueryResult, Source, Value, ValueQuery, Write,
};
use wire::Message;

impl OpenFile {
    /// Returns a file name such as `web-42.yaml`, and the YAML.
    pub(super) async fn export(&self, key: &[u8], revision: i64) -> Result<(String, String), String> {
        let (_, row) = self.backup.snapshot.find(key, Some(revision)).map_err(|e| e.to_string())?;
        let kv = &self.backup.read(row).await.map_err(|e| e.to_string())?;
        let key = String::from_utf8_lossy(&kv.key);
        let name = key.rsplit('/').find(|segment| !segment.is_empty()).unwrap_or("value");
        let yaml = apimachinery::yaml::from_json(&self.decrypter.object(kv).map_err(|e| e.to_string())?);
        let warning = self.decrypter.warning(kv).map(|warning| format!("# etcdscope {warning}\n"));
        Ok((format!("{name}-{}.yaml", kv.mod_revision), warning.unwrap_or_default() + &yaml))
    }

    pub(super) async fn evaluate(&self, query: &AnyQuery) -> QueryResult {
        let Snapshot { model, summary, .. } = &self.backup.snapshot;
        match query {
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
            AnyQuery::Key(q) => q.found(self.key(q).await),
            AnyQuery::Compare(q) => q.found(self.compare(&q.key, q.from, q.to).await),
            AnyQuery::OldObject(q) => match self.backup.state(None, &self.decrypter) {
                Ok(state) => q.found(state.old_object(&q.key, q.revision).await),
                Err(error) => QueryResult::not_found(error),
            },
            AnyQuery::Versions(q) => q.found(versions::of_keys(
                model.index().histories(q.folder.prefix()),
                q,
                summary.revision,
                summary.compacted,
            )),
            AnyQuery::Value(q @ ValueQuery { source: Source::Stored { key, revision }, .. }) => {
                match self.backup.snapshot.find(key, *revision) {
                    Ok((_, row)) => self.value(row, q).await,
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
        }
    }

    async fn key(&self, KeyQuery { key, around, with_fields }: &KeyQuery) -> Key {
        let summary = &self.backup.snapshot.summary;
        let mut result = Key {
            key: key.to_vec(),
            compacted: summary.compacted,
            revision: summary.revision,
            history: Vec::new(),
            omitted: [0; 2],
            writes: Vec::new(),
        };
        let Some(history) = self.backup.snapshot.model.index().history(key) else { return result };
        let (revisions, max_size) = keys::DIFF_LIMITS;
        let is_compared = |row: &IndexedRow| *with_fields && !row.is_tombstone() && row.size <= max_size;
        let [older, newer] = keys::omitted(history.rows().map(|row| row.revision), *around);
        let listed = || history.rows().take(history.rows().len() - newer).skip(older);
        for row in listed().rev().take(revisions) {
            let comparable = is_compared(row) && history.previous(row).is_some_and(is_compared);
            let values =
                if comparable { self.values([history.previous(row), Some(row)]).await.ok() } else { None };
            let fields = values.map(|values| values.summary()).unwrap_or_default();
            result.writes.push(Write { recorded: None, fields });
        }
        result.history = listed().map(|row| history.describe(row)).collect();
        result.omitted = [older as u32, newer as u32];
        result
    }

    /// Decrypts the values of two rows. A tombstone has none.
    async fn values(&self, rows: [Option<&IndexedRow>; 2]) -> Result<Values, Comparison> {
        let read = async |row: Option<&IndexedRow>| {
            Some(self.backup.read(row.filter(|row| !row.is_tombstone())?).await)
        };
        let rows = [read(rows[0]).await, read(rows[1]).await];
        let stored = rows.each_ref().map(|kv| Some(kv.as_ref()?.as_ref().ok()?.value.clone()));
        let [before, after] = rows.map(|kv| {
            let plain = kv.map(|kv| self.decrypter.decrypt(&kv?)).transpose();
            plain.map_err(|error| Comparison::Undecryptable(error.to_string()))
        });
        Ok(Values { before: before?, after: after?, stored })
    }

    async fn compare(&self, key: &[u8], from: Option<i64>, to: i64) -> Comparison {
        let history = self.backup.snapshot.model.index().history(key);
        let at = |revision| history?.rows().rev().find(|row| row.revision <= revision);
        let (before, after) = (at(from.unwrap_or(to - 1)), at(to));
        let is_creation =
            |row: &IndexedRow| history.is_some_and(|history| history.describe(row).version == 1);
        if before.is_none() && !after.is_some_and(is_creation) {
            return Comparison::Compacted(self.backup.snapshot.summary.compacted);
        }
        self.values([before, after]).await.map_or_else(|reason| reason, |values| values.comparison())
    }

    async fn value(&self, row: &IndexedRow, query: &ValueQuery) -> QueryResult {
        let kv = match self.backup.read(row).await {
            Ok(kv) => kv,
            Err(error) => return QueryResult::not_found(error),
        };
        let decrypted = self.decrypter.decrypt(&kv).map_err(|e| e.to_string());
        let mut value = Value {
            row: Some(explain::views::bytes::stored_row(
                &kv.value,
                decrypted.as_ref().ok().map(|plain| plain.len()),
            )),
            placement: self.placement(row, &kv.key),
            title: String::from_utf8_lossy(&kv.key).into_owned(),
            revision: Some(row.revision),
            steps: decode::steps(&kv.value, &decrypted),
            error: decrypted.as_ref().err().cloned(),
            ..Value::default()
        };
        let known = ValueBytes { plain: decrypted.ok(), stored: Some(kv.value.clone()) };
        explain::views::bytes::respond(query, |window| {
            add_layers(
                &mut value,
                &known,
                None,
                Some((&kv.encode_to_vec().into(), "mvccpb.KeyValue")),
                window,
            );
            Some(value)
        })
    }

    fn placement(&self, row: &IndexedRow, key: &[u8]) -> Option<Placement> {
        let location =
            etcd_server::backend::locate(self.backup.snapshot.model.tree(), row.bucket_key(), key)?;
        Some(Placement { member: None, row: location, row_key: row.bucket_key().to_bytes().to_vec() })
    }
}
