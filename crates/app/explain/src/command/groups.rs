//! Groups the notes of a run by the object that they are about.

use super::request_summary::{RequestSummary, SummaryCache};
use cluster::World;
use indexmap::IndexMap;
use protocol::explanation::call::EtcdCall;
use protocol::explanation::command::SentRequest;
use protocol::explanation::{ApiAction, Failure, Object, Outcome, Subject};
use sim::{ProgramRun, RunStatus};
use std::rc::Rc;
use trace::{FileLine, InputFault, Modifies, Note, ObjectRef, ObjectResult, Request};

/// One request of the run.
pub(super) struct Sent {
    pub trace: u64,
    pub request: Request,
    pub is_auxiliary: bool,
    pub is_write: bool,
    /// `None` if its trace has been evicted.
    pub summary: Option<Rc<RequestSummary>>,
    /// The object that the client says it is for.
    concerns: Option<ObjectRef>,
    /// The endpoint that etcdctl says it is for.
    pub endpoint: Option<String>,
}

/// What a run has noted about one object or collection.
#[derive(Default)]
pub(super) struct Group {
    /// `None` if it is named by its request, or by `invalid`.
    pub object: Option<ObjectRef>,
    pub requests: Vec<Sent>,
    pub document: Option<FileLine>,
    /// For an endpoint whose health has been checked: the error, unless it is healthy.
    pub health: Option<Option<String>>,
    pub reported: Option<ObjectResult>,
    /// The fault, the message and the name of a document that the client could not use.
    pub invalid: Option<(InputFault, String, String)>,
}

impl Sent {
    pub fn subject(&self) -> Option<&Subject> {
        Some(&self.summary.as_ref()?.explanation.subject)
    }

    pub fn outcome(&self) -> Option<&Outcome> {
        Some(&self.summary.as_ref().filter(|summary| summary.has_steps)?.explanation.outcome)
    }

    pub fn call(&self) -> Option<&EtcdCall> {
        self.summary.as_ref()?.explanation.call.as_ref()
    }

    pub fn has_failed(&self) -> bool {
        self.outcome().is_some_and(Outcome::is_failure)
    }

    pub fn is_absent(&self) -> bool {
        matches!(self.outcome(), Some(Outcome::Failed(Failure::Status { code: 404, .. })))
    }

    pub fn is_outdated(&self) -> bool {
        matches!(self.outcome(), Some(Outcome::Conflict { .. }))
    }

    pub fn stored_at(&self) -> Option<i64> {
        self.outcome()?.stored_at()
    }

    pub fn describe(&self, is_failure: bool) -> SentRequest {
        let watches = matches!(self.subject(), Some(Subject::Object(ApiAction::Watch, _)));
        let (verb, target) = match self.call() {
            Some(call) => (&*call.method, if call.title == call.method { "" } else { &call.title }),
            None => (if watches { "WATCH" } else { self.request.verb() }, self.request.target()),
        };
        SentRequest {
            trace: self.trace,
            verb: verb.to_owned(),
            target: crate::diff::shorten(target, 200),
            status: self.summary.as_ref().map(|summary| summary.status.clone()).unwrap_or_default(),
            is_auxiliary: self.is_auxiliary,
            is_absent: self.is_absent(),
            is_failure,
            has_steps: self.outcome().is_some(),
        }
    }

    /// Returns the object in its URL or its body.
    fn named_object(&self) -> Option<ObjectRef> {
        let (group, resource) = self.summary.as_ref()?.resource.clone()?;
        let Subject::Object(_, Object { kind, namespace, name, .. }) = self.subject()?.clone() else {
            return None;
        };
        Some(ObjectRef { group, resource, kind, namespace, name })
    }
}

/// The groups so far, and the latest for each object.
#[derive(Default)]
struct Groups {
    all: Vec<Group>,
    index: IndexMap<[String; 4], usize>,
    /// The group of each endpoint, key or lease.
    of_etcd: IndexMap<String, usize>,
}

impl Groups {
    fn key(object: &ObjectRef, name: &str) -> [String; 4] {
        [&object.group, &object.resource, &object.namespace, name].map(str::to_owned)
    }

    fn add(&mut self, group: Group) -> &mut Group {
        self.index
            .extend(group.object.iter().map(|object| (Groups::key(object, &object.name), self.all.len())));
        self.all.push_mut(group)
    }

    fn of(&mut self, object: &ObjectRef) -> &mut Group {
        match self.index.get(&Groups::key(object, &object.name)) {
            Some(index) => &mut self.all[*index],
            None => self.add(Group { object: Some(object.clone()), ..Group::default() }),
        }
    }

    fn of_etcd(&mut self, title: &str) -> &mut Group {
        let index = *self.of_etcd.entry(title.to_owned()).or_insert(self.all.len());
        if index == self.all.len() { self.add(Group::default()) } else { &mut self.all[index] }
    }

    /// Returns the first group of the object's resource that awaits a generated name and satisfies `is_free`.
    fn unnamed(&self, object: &ObjectRef, is_free: fn(&Group) -> bool) -> Option<usize> {
        let key = Groups::key(object, "");
        self.index.get(&key)?;
        let awaits =
            |group: &Group| group.object.as_ref().is_some_and(|own| Groups::key(own, &own.name) == key);
        self.all.iter().position(|group| is_free(group) && awaits(group))
    }

    fn add_request(&mut self, sent: Sent, object: ObjectRef) {
        if object.name.is_empty() && sent.request.verb() == "POST" {
            match self.unnamed(&object, |group| group.requests.is_empty()) {
                Some(index) => self.all[index].requests.push(sent),
                None => {
                    _ = self.add(Group { object: Some(object), requests: vec![sent], ..Group::default() })
                }
            }
        } else {
            self.of(&object).requests.push(sent);
        }
    }

    fn add_result(&mut self, object: &ObjectRef, result: ObjectResult) {
        let is_free =
            |group: &Group| group.reported.is_none() && !group.requests.iter().any(Sent::has_failed);
        let is_known = !object.name.is_empty() && self.index.contains_key(&Groups::key(object, &object.name));
        let generated = (result == ObjectResult::Created && !is_known).then(|| self.unnamed(object, is_free));
        let group = match generated.flatten() {
            Some(index) => &mut self.all[index],
            None => self.of(object),
        };
        (group.object, group.reported) = (Some(object.clone()), Some(result));
    }
}

/// Returns the groups in the order in which the run came to them, and its requests for discovery documents.
pub(super) fn of(world: &World, run: &ProgramRun, cache: &SummaryCache) -> (Vec<Group>, Vec<Sent>) {
    let (notes, read) = (run.notes(), cache.reader(world));
    let mut requests = IndexMap::new();
    for note in notes.iter() {
        match note {
            Note::Request { trace, request } => {
                let summary = read(*trace);
                // etcdctl begins the trace of its first call before it makes that.
                if request.is_direct() && summary.as_ref().is_some_and(|summary| !summary.has_steps) {
                    continue;
                }
                let is_write =
                    summary.as_ref().map_or(Modifies::of_http(request.verb()).is_write(), |b| b.is_write);
                let (trace, request) = (*trace, request.clone());
                requests.insert(
                    trace,
                    Some(Sent {
                        trace,
                        request,
                        is_auxiliary: false,
                        is_write,
                        summary,
                        concerns: None,
                        endpoint: None,
                    }),
                );
            }
            Note::Concerns { trace, object } if let Some(Some(sent)) = requests.get_mut(trace) => {
                // If an object is missing, kubectl asks for its namespace. That is the error if it is missing too.
                sent.is_auxiliary |= !sent.is_absent()
                    && sent.named_object().is_some_and(|named| named.resource != object.resource);
                sent.concerns = Some(object.clone());
            }
            Note::ForEndpoint { trace, endpoint } if let Some(Some(sent)) = requests.get_mut(trace) => {
                sent.endpoint = Some(endpoint.clone())
            }
            Note::Auxiliary { trace } if let Some(Some(sent)) = requests.get_mut(trace) => {
                sent.is_auxiliary = true
            }
            _ => {}
        }
    }
    let (mut groups, mut discovery) = (Groups::default(), Vec::new());
    let is_external = run.status.get() == RunStatus::External;
    for note in notes.iter() {
        match note {
            Note::Request { trace, .. }
                if let Some(mut sent) = requests.get_mut(trace).and_then(Option::take) =>
            {
                match sent.concerns.take().or_else(|| sent.named_object()) {
                    Some(object) => groups.add_request(sent, object),
                    None if (sent.is_auxiliary || is_external) && is_discovery(&sent.request) => {
                        discovery.push(sent)
                    }
                    None if let Some(title) =
                        sent.endpoint.as_ref().or(sent.call().map(|call| &call.title)) =>
                    {
                        groups.of_etcd(title).requests.push(sent)
                    }
                    None => groups.add(Group::default()).requests.push(sent),
                }
            }
            Note::Manifest(object, at) if object.name.is_empty() => {
                groups.add(Group { object: Some(object.clone()), ..Group::default() }).document =
                    Some(at.clone());
            }
            Note::Manifest(object, at) => groups.of(object).document = Some(at.clone()),
            Note::InvalidInput { fault, message, name, at } => {
                let invalid = Some((*fault, message.clone(), name.clone()));
                groups.add(Group { invalid, document: Some(at.clone()), ..Group::default() });
            }
            Note::Health { endpoint, error } => groups.of_etcd(endpoint).health = Some(error.clone()),
            Note::Result(object, result) => groups.add_result(object, *result),
            _ => {}
        }
    }
    // Discovery is the point of `kubectl api-resources`, and where a command fails if the server is down.
    let is_point =
        groups.all.is_empty() && matches!(run.status.get(), RunStatus::Exited(0) | RunStatus::External);
    let is_cause = run.has_failed() && groups.all.iter().all(|group| group.requests.is_empty());
    if is_point || is_cause && discovery.last().is_some_and(Sent::has_failed) {
        let own = discovery.pop().map(|sent| Sent { is_auxiliary: false, ..sent });
        groups.all.extend(own.map(|sent| Group { requests: vec![sent], ..Group::default() }));
    }
    (groups.all, discovery)
}

/// Reports whether a request is for the list of the server's resources, or for their schemas.
fn is_discovery(request: &Request) -> bool {
    let segments: Vec<_> = request.path().split('/').collect();
    !request.is_direct()
        && matches!(
            segments[..],
            ["", "api"]
                | ["", "api", _]
                | ["", "apis"]
                | ["", "apis", _]
                | ["", "apis", _, _]
                | ["", "openapi", ..]
        )
}
