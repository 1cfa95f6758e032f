//! A value through its forms, with the fields that its bytes belong to; and a manifest's text as the API server reads it.

use super::anatomy::{self, Fields, Known};
use super::provenance::Provenance;
use super::{Playground, provenance, requests};
use apimachinery::codec;
use apimachinery::json::Json;
use bytes::Bytes;
use mvcc::Store;
use protocol::view::Diagnostic;
use protocol::window::{Change, Form, Source, Value, Window};
use sim::{Stage, TraceRecord};

/// What is wrong with a text: a script if it begins with `#!`, else a manifest.
pub(super) fn check(text: &str) -> Vec<Diagnostic> {
    if text.starts_with("#!") {
        let Err(e) = shell::parse(text) else { return Vec::new() };
        let message = match e {
            shell::ParseError::Incomplete(what) => format!("unexpected end of file in {what}"),
            shell::ParseError::Syntax(s) => s,
        };
        let line = text.lines().count().max(1) as u32;
        return vec![Diagnostic { line, column: 1, end_line: line, end_column: 1, message }];
    }
    let mut out = Vec::new();
    let mut first_line = 0;
    for document in text.split("\n---") {
        // The rest of a separator's line belongs to no document.
        let (skip, document) = match document.split_once('\n') {
            Some((_, rest)) if first_line > 0 => (1, rest),
            _ => (0, document),
        };
        first_line += skip;
        out.extend(check_document(document).into_iter().map(|mut d| {
            d.line += first_line;
            d.end_line += first_line;
            d
        }));
        first_line += document.lines().count().max(1) as u32;
    }
    out
}

fn diagnostic(text: &str, line: u32, message: String) -> Diagnostic {
    let last = text.lines().nth(line as usize - 1).map_or(0, |l| l.chars().count() as u32);
    Diagnostic { line, column: 1, end_line: line, end_column: last + 1, message }
}

/// One document as the API server reads it: YAML, then its kind, then every field strictly.
fn check_document(text: &str) -> Vec<Diagnostic> {
    let json = match apimachinery::yaml::to_json(text.as_bytes()) {
        Ok(json) => json,
        Err(e) => {
            let message = e.to_string();
            let number = |t: &str| t.split(|c: char| !c.is_ascii_digit()).next()?.parse().ok();
            let line: u32 = message.split("line ").nth(1).and_then(number).unwrap_or(1).max(1);
            return vec![diagnostic(text, line, e.converting())];
        }
    };
    let gvk = apimachinery::catalog::Gvk::from_api_version(json.str_at("apiVersion"), json.str_at("kind"));
    if apimachinery::schema::schema().kind(&gvk.group, &gvk.version, &gvk.kind).is_none() {
        // Nothing yet, or a kind that a definition may add.
        return Vec::new();
    }
    let positions = apimachinery::yaml::positions(text.as_bytes()).unwrap_or_default();
    let line_of = |message: &str| {
        // Strict errors name the field in quotes; other errors name it by its Go path's last words.
        let path = message.split('"').nth(1).unwrap_or_default();
        positions.iter().find(|p| p.path == path).map_or(1, |p| p.line)
    };
    use apimachinery::codec::json::{DecodeError, FieldValidation};
    match codec::json::decode(&gvk, &json, FieldValidation::Strict) {
        Ok(_) => Vec::new(),
        Err(DecodeError::Strict(list)) => list
            .into_iter()
            .map(|m| diagnostic(text, line_of(&m), format!("strict decoding error: {m}")))
            .collect(),
        Err(e) => {
            let message = e.to_string();
            // `… Go struct field PodSpec.spec.nodeName of type string`
            let path = message
                .split("Go struct field ")
                .nth(1)
                .and_then(|t| t.split(' ').next())
                .unwrap_or_default();
            let path = path.split_once('.').map_or("", |(_, p)| p);
            let plain =
                |p: &str| p.split('[').map(|s| s.split_once(']').map_or(s, |(_, r)| r)).collect::<String>();
            let line =
                positions.iter().find(|p| plain(&p.path) == path && !path.is_empty()).map_or(1, |p| p.line);
            vec![diagnostic(text, line, message)]
        }
    }
}

impl Playground {
    pub(super) fn value(&self, source: &Source, at: u32, len: u32) -> Window {
        match source {
            Source::Stored { key, revision } => self.stored_value(key, *revision, (at, len)),
            Source::Text { text } => text_value(text),
            Source::Own { key, config, .. } => self.own_value(&self.brought, key, config, (at, len)),
            Source::Request { trace, span } => self.request_value(*trace, *span, (at, len)),
        }
    }

    /// A stored value: what a person reads, the object's bytes, what was written, and the row that holds it.
    fn stored_value(&self, key: &[u8], revision: Option<i64>, window: (u32, u32)) -> Window {
        let (stored, revision) = match self.stored(key, revision) {
            Ok(found) => found,
            Err(why) => return Window::Gone { why },
        };
        let title = String::from_utf8_lossy(key).into_owned();
        let mut value = Value { title, revision: Some(revision), ..Value::default() };
        let opened = self.open(key, &stored);
        value.steps = super::decode::steps(&stored, &opened);
        value.error = opened.as_ref().err().cloned();
        let plain = opened.ok();
        let trace = self.world.cluster().request_of_revision(revision);
        let trace = trace.and_then(|ctx| self.world.sim().trace().get(ctx.trace));
        let from = trace.as_ref().map(Provenance::of_trace);
        if let Some(plain) = &plain {
            value.changes = self.changed(key, revision, plain, from.as_ref());
        }
        let known = Known { plain, stored: Some(stored.clone()) };
        let row = self.row_bytes(key, revision);
        self.layers(&mut value, &known, from, row.as_ref().map(|b| (b, "mvccpb.KeyValue")), window);
        Window::Value(Box::new(value))
    }

    /// What was stored, as the API server reads it.
    pub(super) fn open(&self, key: &[u8], stored: &Bytes) -> Result<Bytes, String> {
        match self.world.plane().and_then(|p| p.with_server(|s| unseal(s, key, stored))) {
            Some(opened) => opened,
            None if stored.starts_with(b"k8s:enc:") => Err("kube-apiserver is not running".to_owned()),
            None => Ok(stored.clone()),
        }
    }

    /// What is different from the key's value before this revision; nothing if it was created then, or if what was there
    /// before is compacted or cannot be read.
    pub(super) fn changed(
        &self,
        key: &[u8],
        revision: i64,
        plain: &Bytes,
        from: Option<&Provenance>,
    ) -> Vec<Change> {
        let before = |s: &Store| {
            let generations = s.key_index(key)?.generations();
            let revs = generations.iter().map(|g| &g.revs).find(|r| r.iter().any(|r| r.main == revision))?;
            let before = revs.iter().rfind(|r| r.main < revision)?;
            Some(s.row(*before)?.kv.value.clone())
        };
        let before = self.with_store(before).flatten().and_then(|stored| self.open(key, &stored).ok());
        let Some(before) = before.filter(|before| before != plain) else { return Vec::new() };
        let object = |b: &Bytes| object_json(b).ok().flatten();
        match (object(&before), object(plain)) {
            (Some(old), Some(new)) => {
                let own = Provenance::of_object(&new);
                let (old, new) = (old.to_text(), new.to_text());
                provenance::differences(old.as_bytes(), new.as_bytes(), from.unwrap_or(&own))
            }
            _ => {
                let text = |b: &Bytes| Some(anatomy::text(b));
                vec![Change { before: text(&before), after: text(plain), ..Change::default() }]
            }
        }
    }

    /// What a request carries, as far as it has got, or carried at one of its spans.
    fn request_value(&self, trace: Option<u64>, span: Option<u64>, window: (u32, u32)) -> Window {
        let id = trace.map(sim::TraceId).or(self.followed);
        let Some(t) = id.and_then(|id| self.world.sim().trace().get(id)) else {
            return Window::Gone { why: String::new() };
        };
        let at = span.and_then(|span| t.spans.iter().position(|s| s.id == sim::SpanId(span)));
        let spans = &t.spans[..at.map_or(t.spans.len(), |at| at + 1)];
        let newer = self.newer(&t);
        let mut value = Value { title: t.title.clone(), newer, ..Value::default() };
        let (mut known, mut entry) = carried(spans);
        if let Some((bytes, name, all)) = at.and_then(|at| requests::payload(&t.spans[at])) {
            let bytes = Some(bytes);
            if all {
                (known, entry) = (Known { plain: bytes, stored: None }, None);
            } else if bytes != known.plain && bytes != known.stored {
                entry = bytes.map(|bytes| (bytes, name));
            }
        }
        let from = Some(Provenance::of_trace(&t));
        if known.plain.is_none() && entry.is_none() {
            // Nothing but the message itself yet.
            let payload = spans.iter().rev().find_map(|s| {
                Some((
                    s.after().or_else(|| s.before()).cloned()?,
                    requests::message(s.stage, s.after().is_some()),
                ))
            });
            let Some((payload, name)) = payload else { return Window::Gone { why: String::new() } };
            self.layers(&mut value, &known, from, Some((&payload, name)), window);
        } else {
            self.layers(&mut value, &known, from, entry.as_ref().map(|(b, n)| (b, *n)), window);
        }
        Window::Value(Box::new(value))
    }

    /// The key that a request wrote, if another one has written it since.
    fn newer(&self, t: &TraceRecord) -> Option<(Vec<u8>, i64)> {
        let storage = t.spans.iter().rev().find(|s| s.stage == Some(Stage::Storage))?;
        let revision: i64 = requests::attribute(storage, "resourceVersion")?.parse().ok()?;
        let key = requests::attribute(storage, "key")?.as_bytes();
        let newest = self.with_store(|s| Some(s.key_index(key)?.modified().main)).flatten()?;
        (newest > revision).then(|| (key.to_vec(), newest))
    }

    /// Lays out a value's forms from what a person reads down to the message that carries it.
    pub(super) fn layers(
        &self,
        value: &mut Value,
        known: &Known,
        from: Option<Provenance>,
        message: Option<(&Bytes, &str)>,
        window: (u32, u32),
    ) {
        let json = known
            .plain
            .as_ref()
            .and_then(|b| object_json(b).map_err(|e| value.error = Some(e)).ok().flatten());
        let from = from.unwrap_or_else(|| json.as_ref().map(Provenance::of_object).unwrap_or_default());
        let mut fields = Fields::default();
        let mut lower = Vec::new();
        if let Some(plain) = &known.plain {
            lower.push(anatomy::layer(plain, "", known, &mut fields, &from, window));
        }
        if let Some(stored) = known.stored.as_ref().filter(|s| known.plain.as_ref() != Some(s)) {
            lower.push(anatomy::layer(stored, "", known, &mut fields, &from, window));
        }
        if let Some((message, name)) = message {
            lower.push(anatomy::layer(message, name, known, &mut fields, &from, window));
        }
        if let Some(json) = json {
            value.layers.push(anatomy::yaml(&apimachinery::yaml::from_json(&json), &fields));
        }
        value.layers.extend(lower);
        value.fields = fields.into_list();
    }

    /// The row of the backend that holds a key's value of a revision.
    fn row_bytes(&self, key: &[u8], revision: i64) -> Option<Bytes> {
        self.with_store(|s| {
            let revs = s.key_index(key)?.generations().iter().flat_map(|g| g.revs.clone());
            let rev = revs.filter(|r| r.main == revision).max()?;
            Some(Bytes::from(prost::Message::encode_to_vec(s.row(rev)?.kv.as_ref())))
        })
        .flatten()
    }
}

/// What a request carries after these spans: the value as far as it is made, and the newest message that holds it.
fn carried(spans: &[sim::SpanRecord]) -> (Known, Option<(Bytes, &'static str)>) {
    let wrote = |stage: Stage| {
        let is = |s: &&sim::SpanRecord| s.stage == Some(stage);
        spans.iter().rev().filter(is).find_map(|s| s.after().cloned())
    };
    let object = [Stage::Strategy, Stage::Mutate, Stage::Default, Stage::Decode]
        .into_iter()
        .find_map(wrote)
        .filter(|b| b.starts_with(b"{"));
    let known = Known {
        plain: wrote(Stage::Codec).or(object),
        stored: wrote(Stage::Transformer).or_else(|| wrote(Stage::Codec)),
    };
    let entry = wrote(Stage::Append).map(|b| (b, "walpb.Record"));
    let entry = entry.or_else(|| wrote(Stage::Propose).map(|b| (b, "etcdserverpb.InternalRaftRequest")));
    (known, entry)
}

/// The object in serialized bytes; `None` if they are plain data of another kind.
pub(super) fn object_json(b: &[u8]) -> Result<Option<Json>, String> {
    if b.starts_with(b"k8s\0") {
        let (_, object) = codec::proto::decode(b).map_err(|e| e.to_string())?;
        return Ok(Some(codec::json::encode(&object)));
    }
    Ok(if b.starts_with(b"{") { Json::parse(b).ok() } else { None })
}

/// Opens a stored value as the API server would for this key.
pub(super) fn unseal(server: &apiserver::ApiServer, key: &[u8], stored: &Bytes) -> Result<Bytes, String> {
    let text = String::from_utf8_lossy(key);
    let below = |r: &apiserver::registry::Registry| r.storage.store.etcd_prefix();
    let owner = server.registries().into_iter().find(|r| text.starts_with(&below(r)));
    let transformer = match owner {
        Some(r) => r.storage.store.transformer(),
        None => encryption::Transformer::identity(),
    };
    if !transformer.is_chain() && !stored.starts_with(b"k8s:enc:") {
        return Ok(stored.clone());
    }
    transformer.open(stored, key).result.map(|(plain, _)| plain.into()).map_err(|e| e.to_string())
}

fn text_value(text: &str) -> Window {
    let mut value = Value::default();
    if text.starts_with("#!") {
        let bytes = Bytes::copy_from_slice(text.as_bytes());
        let whole = (0, u32::MAX);
        let mut layer = anatomy::layer(
            &bytes,
            "",
            &Known::default(),
            &mut Fields::default(),
            &Provenance::default(),
            whole,
        );
        layer.form = Form::Text;
        value.layers.push(layer);
        return Window::Value(Box::new(value));
    }
    match apimachinery::yaml::to_json(text.as_bytes()) {
        Ok(json) => {
            let mut fields = Fields::default();
            let from = Provenance::all_yours(&json);
            value.layers.push(anatomy::text_layer(
                &Bytes::copy_from_slice(text.as_bytes()),
                &mut fields,
                &from,
            ));
            value.fields = fields.into_list();
        }
        Err(e) => value.error = Some(e.converting()),
    }
    Window::Value(Box::new(value))
}
