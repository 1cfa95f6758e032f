//! The value that the editor, *Details* and the field shortcuts refer to.

use protocol::explanation::{Explanation, SampleValue};
use protocol::lesson::OverviewTab;
use protocol::query::{Field, Source, Value};
use protocol::{TraceId, ViewKind};

use crate::following::command::Followed;
use crate::highlight::{field, related};
use crate::ptr::Ptr;
use crate::query::QueryState;
use crate::session::Session;
use crate::view::View;
use crate::views::bytes::Subject;
use crate::views::bytes::layers::default_span;

/// The selected value, and the editor's text.
#[derive(Clone, PartialEq)]
pub struct Inspected {
    /// The value of the current [`source`].
    pub value: QueryState<Ptr<Value>>,
    /// The editor's text, parsed.
    pub text: Option<Ptr<Value>>,
}

impl Inspected {
    /// Returns the selected value, or else the editor's text.
    pub fn value_or_text(&self) -> Option<Ptr<Value>> {
        self.value.found().or(self.text.clone())
    }

    /// Whether the value is none of the objects in the text, judging by kind and name.
    pub fn is_other_object(&self) -> bool {
        let (Some(value), Some(text)) = (self.value.found(), &self.text) else { return false };
        let differs = |path| field(&value, path).zip(field(text, path)).is_some_and(|(a, b)| a != b);
        let is_in_text = identity(&value).is_some_and(|object| text.objects.contains(&object));
        !is_in_text && (differs("kind") || differs("metadata.name"))
    }
}

/// Whether a text has another value in the followed field than the request has, as after a patch.
pub fn is_outdated(text: &Value, e: &Explanation) -> bool {
    let Some(path) = &e.followed else { return false };
    let samples =
        e.samples.iter().flat_map(|(_, samples)| samples).filter(|sample| related(path, &sample.path));
    // A sample is the start of a value, with JSON's escapes.
    let starts: Vec<_> = samples
        .filter_map(|sample| match &sample.value {
            SampleValue::Text(text) | SampleValue::Base64(text) => Some(text.as_str()),
            SampleValue::Encoded(_) | SampleValue::Encrypted(_) => None,
        })
        .collect();
    let agrees = |own: &Field| {
        starts.iter().any(|sample| match sample.split_once(['\\', '…']) {
            Some((start, _)) => own.value.starts_with(start),
            None => own.value == *sample,
        })
    };
    !starts.is_empty() && !text.fields.iter().filter(|own| related(path, &own.path)).any(agrees)
}

/// Returns the kind and the name of an object.
pub fn identity(value: &Value) -> Option<(String, String)> {
    Some((field(value, "kind")?.to_owned(), field(value, "metadata.name")?.to_owned()))
}

/// Returns the request that is shown: the followed one, unless Bytes stays on an earlier write.
pub fn request(session: &Session, view: &View) -> Option<TraceId> {
    match Followed::of(session, view) {
        Followed { is_on_overview: false, trace, .. } if view.shows_request() => trace,
        _ => session.now.trace.or(session.following.trace),
    }
}

/// Returns where the current view's value comes from.
pub fn source(session: &Session, view: &View) -> Option<Source> {
    let request = |span| request(session, view).map(|trace| Source::Request { trace: Some(trace), span });
    let stored = view
        .cluster
        .keys
        .key
        .as_ref()
        .map(|key| Source::Stored { key: key.to_vec(), revision: view.cluster.keys.revision });
    let input = &view.bytes.input;
    match (view.view_kind, view.bytes.subject) {
        (ViewKind::Bytes, Subject::Stored) => stored,
        (ViewKind::Bytes, Subject::Request) => {
            let has_path = self::request(session, view) == Some(session.path.request.trace);
            request(view.bytes.span.or(default_span(&session.path).filter(|_| has_path)))
        }
        (ViewKind::Bytes, Subject::Pasted) => Some(Source::DecoderInput {
            number: input.number,
            key: input.key.clone(),
            config: input.config.clone(),
        }),
        (ViewKind::Keys, _) if stored.is_some() => stored,
        _ => request(None),
    }
}

/// Returns the field that has the mark until the user points at another: that of the picture, request or value on
/// screen, or else of the editor's text. There is none while a lesson asks the learner to find one.
pub fn followed(session: &Session, view: &View, inspected: &Inspected) -> Option<String> {
    let picture = &view.cluster.picture;
    let of_value =
        || inspected.value.found().and_then(|value| value.written.clone().or(value.followed.clone()));
    match source(session, view) {
        _ if view.cluster.snapshot.is_some() => of_value(),
        _ if view.frame.lesson.needs.finds_field => None,
        _ if view.view_kind == ViewKind::Overview && picture.tab != OverviewTab::Phases => {
            picture.tab.follows_field().then(|| picture.field.clone())
        }
        None => inspected.text.as_ref()?.followed.clone(),
        Some(Source::Request { trace, .. }) if trace == Some(session.path.request.trace) => {
            session.path.explanation.followed.clone()
        }
        Some(_) => of_value(),
    }
}

#[test]
fn a_text_is_outdated_if_no_form_of_the_followed_value_is_in_it() {
    use protocol::explanation::Sample;

    let outdated = |own: &str, sample: &str| {
        let field = Field { path: "stringData.a".into(), value: own.into(), ..Field::default() };
        let sample = Sample { path: "data.a".into(), value: SampleValue::Text(sample.into()) };
        let samples = vec![(trace::Phase::Admission, vec![sample])];
        let e = Explanation { followed: Some("data.a".into()), samples, ..Explanation::default() };
        is_outdated(&Value { fields: vec![field], ..Value::default() }, &e)
    };
    assert!(outdated("hunter2", "newpass") && outdated("10", "1"));
    assert!(!outdated("hunter2", "hunter2") && !outdated("hunter2", "hun…") && !outdated("a\nb", r"a\nb"));
}
