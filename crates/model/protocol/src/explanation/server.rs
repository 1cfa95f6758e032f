//! Summaries of the phases in which the API server decides.

use serde::{Deserialize, Serialize};
use trace::{AuthMethod, CachePart, RequestInfo, RouteReason};

use super::{Diff, LineKind};
use crate::form::Form;

/// An HTTP request, and who sent it.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct RequestSummary {
    /// The HTTP method.
    pub method: String,
    /// The URL's path.
    pub path: String,
    /// The parsed URL, once a server has received the request.
    pub info: Option<RequestInfo>,
    /// The user and their credential, once authenticated.
    pub user: Option<(String, AuthMethod)>,
    /// The user that they act as, with `--as`.
    pub impersonated: Option<String>,
    /// Whether the user may make the request, and the authorizer's reason, which can be empty.
    pub authorized: Option<(bool, String)>,
    /// Whether the user is in `system:masters`, which is allowed everything.
    pub privileged: bool,
    /// The body, if there is one.
    pub body: Option<Body>,
    /// The `generateName` of a new object that has no name yet.
    pub generate_name: Option<String>,
}

/// A request's body.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Body {
    /// Its format.
    pub form: Form,
    /// Its size.
    pub bytes: usize,
    /// Its first characters; for protobuf, those of the same object as JSON.
    pub head: String,
}

/// What the API server did between the request and the storage layer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AdmissionSummary {
    /// What the request does to the object.
    pub kind: WriteKind,
    /// For a create: the number of fields that the client sent.
    pub sent_fields: u32,
    /// The changes, by who made them. An update or delete has one, from the current object to the new one.
    /// `None` if the payloads have been evicted.
    pub steps: Option<Vec<AdmissionStep>>,
    /// The plugins that changed the object.
    pub plugins: Vec<String>,
    /// The decision.
    pub verdict: Verdict,
    /// For a server-side apply to an existing object: who owns its fields.
    pub ownership: Option<super::merge::Ownership>,
}

impl AdmissionSummary {
    /// Returns the owners, unless the request was rejected for something other than a conflict between them.
    pub fn shown_ownership(&self) -> Option<&super::merge::Ownership> {
        let decides = matches!(self.verdict, Verdict::Valid | Verdict::Unvalidated | Verdict::FieldConflict);
        self.ownership.as_ref().filter(|_| decides)
    }

    /// Returns the number of fields that were set or changed; `None` if the trace does not show the new object.
    pub fn changed_fields(&self) -> Option<u32> {
        Some(self.steps.as_ref().filter(|steps| !steps.is_empty())?.iter().map(|step| step.fields).sum())
    }

    /// Returns the names of the folded fields that changed, such as `managedFields`.
    pub fn folded_changes(&self) -> Vec<&str> {
        let lines = self.steps.iter().flatten().flat_map(|step| &step.diff.lines);
        let folded = lines.filter(|line| line.kind == LineKind::Folded);
        folded.filter_map(|line| line.text.rsplit(['.', '/']).next()).collect()
    }
}

/// What a write does to its object.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum WriteKind {
    /// Creates it.
    Create,
    /// Changes it.
    Update,
    /// Deletes its key.
    Delete,
    /// Sets its deletionTimestamp, because finalizers or a grace period delay the deletion.
    MarkForDeletion {
        /// The finalizers that remain.
        finalizers: Vec<String>,
        /// Whether any of them is in `spec.finalizers`, as a Namespace's are.
        in_spec: bool,
        /// The grace period.
        grace_seconds: i64,
    },
    /// Changes nothing, as a token request or the deletion of a terminating object does.
    Nothing,
}

/// The changes that one actor made.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AdmissionStep {
    /// Who made them.
    pub actor: Actor,
    /// The number of leaf fields, without `managedFields` and kubectl's annotation.
    pub fields: u32,
    /// Whether defaulting also removed fields that a custom resource's schema does not have.
    pub prunes: bool,
    /// The changed lines.
    pub diff: Diff,
}

/// Who changed an object.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Actor {
    /// The request, with everything that the server did for it.
    Request,
    /// Defaulting.
    Defaults,
    /// The named mutating admission plugin.
    Plugin(String),
    /// The resource's strategy and the field manager.
    Server,
}

/// The decision of admission and validation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Verdict {
    /// The object passed validation.
    Valid,
    /// Nothing has objected, but the object was not validated.
    Unvalidated,
    /// Only the mutating plugins ran, because the request then failed in Read.
    MutatedOnly,
    /// The object failed validation.
    Invalid {
        /// The first errors.
        errors: Vec<FieldError>,
        /// The number of errors.
        count: usize,
        /// The lines of their fields.
        excerpt: Diff,
    },
    /// The named plugin denied the request.
    Denied(String),
    /// A JSON patch could not be applied, for this reason.
    PatchRefused(String),
    /// A server-side apply sets a field that another field manager owns.
    FieldConflict,
    /// The server needed an object from etcd, and could not read it.
    ReadFailed,
    /// The request failed in this phase for another reason.
    Rejected,
}

/// One cause of a 422 response.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FieldError {
    /// The field's path.
    pub field: String,
    /// The server's message.
    pub message: String,
}

/// A registry key or key prefix. See [`trace::KeyParts`].
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct KeySummary {
    /// The whole key.
    pub key: String,
    /// `--etcd-prefix`.
    pub path_prefix: String,
    /// The resource's prefix.
    pub resource_prefix: String,
    /// The resource's name in the URL.
    pub resource: String,
    /// The namespace, if the key has one.
    pub namespace: Option<String>,
    /// The name; `None` for a range.
    pub name: Option<String>,
}

/// The choice between the watch cache and etcd.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RouteSummary {
    /// The rule that applied.
    pub reason: RouteReason,
    /// Whether the result is one page of a list, and more follow.
    pub more_pages: bool,
    /// The key or prefix that is read.
    pub key: Option<KeySummary>,
}

/// A read of the watch cache.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct CacheSummary {
    /// The cache's revision when the read arrived, and the one that it had to reach.
    pub wait: Option<(u64, u64)>,
    /// How long that took.
    pub waited: Option<u64>,
    /// The part that was read, and its revision; `None` until it has been read.
    pub read: Option<(CachePart, u64)>,
    /// The number of objects or events that were tested against the selectors.
    pub examined: usize,
    /// The number that matched.
    pub returned: usize,
    /// Whether the cache has watched across a restore of etcd, so that its revision says nothing about its objects.
    pub missed_restore: bool,
}

/// The response, beside the stored value.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct RespondSummary {
    /// The HTTP status code; 0 for gRPC.
    pub code: u16,
    /// The reason phrase, the `Status` reason, or the name of the gRPC code.
    pub reason: String,
    /// What the body holds.
    pub body: ResponseBody,
    /// The body's size, if it is known.
    pub bytes: Option<usize>,
}

/// The content of a response.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum ResponseBody {
    /// One object.
    Object {
        /// As the client gets it.
        sent: Representation,
        /// Whether the client requested only the metadata, as a `PartialObjectMetadata`.
        metadata_only: bool,
        /// Its resourceVersion; empty if it has none.
        resource_version: String,
        /// As etcd holds it, if this request wrote or read those bytes.
        stored: Option<Representation>,
    },
    /// This many objects.
    List(usize),
    /// This many rows of the columns that kubectl prints.
    Table(usize),
    /// The start of a stream of events.
    Stream,
    /// An error, with its message.
    Error(String),
    /// The first fields of a gRPC response, with their values as text.
    Rpc(Vec<(String, String)>),
    /// An object of this kind that is not the requested one as it is stored: a `Scale`, a review or a `Status`.
    OtherKind(String),
    /// Anything else, such as the server's version.
    #[default]
    Other,
}

/// One form of an object.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Representation {
    /// Its encoding.
    pub form: Form,
    /// Its apiVersion.
    pub api_version: String,
    /// Its size.
    pub bytes: usize,
    /// Whether it is encrypted.
    pub encrypted: bool,
}

/// The watch events of a write.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct NotifySummary {
    /// The revision that etcd sent.
    pub revision: i64,
    /// Whether it deleted the key.
    pub deleted: bool,
    /// The number of watch caches that have added the event: one for each API server.
    pub caches: usize,
    /// The clients that an API server has sent it to, in order of arrival. If not all are named, those
    /// that wrote in response are first.
    pub receivers: Vec<Receiver>,
    /// The number of the caches' watchers whose namespace or selectors do not match.
    pub filtered: usize,
    /// The number of watchers that got it directly from etcd, such as `etcdctl watch`.
    pub direct: usize,
    /// Whether the API server could not decrypt or decode a value that came with it.
    pub unreadable: bool,
    /// The revision of that value, if it is known. etcd can send the events of several revisions together.
    pub unreadable_revision: Option<i64>,
}

impl NotifySummary {
    /// The number of receivers that the picture names.
    pub const NAMED: usize = 3;

    /// Returns the names of the receivers, once each.
    pub fn clients(&self) -> Vec<&str> {
        let mut names = Vec::new();
        for receiver in &self.receivers {
            if !names.contains(&receiver.client.as_str()) {
                names.push(receiver.client.as_str());
            }
        }
        names
    }
}

/// A client that received a watch event.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Receiver {
    /// Its name.
    pub client: String,
    /// `ADDED`, `MODIFIED` or `DELETED`.
    pub event_type: String,
    /// The number of its watches that got the event.
    pub watches: usize,
    /// The first write, other than of an Event, that it has made in response.
    pub effect: Option<super::changes::Write>,
}
