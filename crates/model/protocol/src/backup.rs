//! The results of working with a backup: exporting objects, comparing two states, counting how values are stored, and
//! starting a cluster on a copy. [`crate::snapshot`] has the requests with which the page asks for them.

use crate::explanation::Diff;
use serde::{Deserialize, Serialize};
use std::fmt;

/// The command that applies an export, without its last argument.
///
/// A client-side apply would replace each object's last-applied annotation with the whole export, and fails for an
/// object above 256 KiB. So would a server-side apply by the default manager.
pub const APPLY_COMMAND: &str = "kubectl apply --server-side --field-manager=restore -f";

/// What an etcd key stands for. It is derived from the key alone, so it is known even for an encrypted value.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Identity {
    pub key: Vec<u8>,
    /// Such as `deployments` or `widgets.example.com`. Outside Kubernetes, the first segment of the key.
    pub resource: String,
    /// The kind of a built-in resource, and otherwise `resource`.
    pub kind: String,
    /// Empty for a cluster-scoped object, and outside Kubernetes.
    pub namespace: String,
    /// Outside Kubernetes, the whole key.
    pub name: String,
}

impl Identity {
    /// Returns the namespace that the object is listed under, which for a Namespace is itself.
    pub fn group(&self) -> &str {
        if self.resource == "namespaces" { &self.name } else { &self.namespace }
    }
}

impl fmt::Display for Identity {
    /// Formats as `Deployment shop/web`, or as the key outside Kubernetes.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match (&self.namespace[..], &self.name) {
            ("", name) if name.as_bytes() == self.key => write!(f, "{name}"),
            ("", name) => write!(f, "{} {name}", self.kind),
            (namespace, name) => write!(f, "{} {namespace}/{name}", self.kind),
        }
    }
}

/// A minor release of Kubernetes: 25 is displayed as `1.25`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct MinorRelease(pub u8);

impl fmt::Display for MinorRelease {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "1.{}", self.0)
    }
}

/// The releases of Kubernetes of which one probably wrote a file.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReleaseGuess {
    pub first: MinorRelease,
    /// `None` if it can be any later one.
    pub last: Option<MinorRelease>,
}

impl fmt::Display for ReleaseGuess {
    /// Formats as `1.30`, `1.22 to 1.24` or `1.37 or later`.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.last {
            Some(last) if last == self.first => write!(f, "{last}"),
            Some(last) => write!(f, "{} to {last}", self.first),
            None => write!(f, "{} or later", self.first),
        }
    }
}

/// A kind, or one version of it, that an earlier release stored and the modelled one cannot read.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct RemovedKind {
    pub kind: String,
    pub api_version: String,
    pub removed_in: MinorRelease,
}

impl fmt::Display for RemovedKind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} of {} was removed in Kubernetes {}", self.kind, self.api_version, self.removed_in)
    }
}

/// Why a stored value cannot be decoded.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ValueError {
    /// The value has this prefix, and no configuration was supplied.
    NoConfiguration(String),
    /// The value has this prefix of a KMS provider.
    Kms(String),
    /// The configuration has no key for the value's prefix. `message` is the transformer's.
    MissingKey { prefix: String, message: String },
    /// The key with the value's prefix does not decrypt it to an object. Only a [`Census`] tells this from `Invalid`.
    Ciphertext { prefix: String, message: String },
    /// The value may be intact, but has a kind or an encoding that the modelled release lacks, or is too large.
    NotModelled(String),
    /// The key has a selected namespace as a path segment, but not where Kubernetes would put it.
    Foreign,
    /// The value has this prefix, and decrypts only with a key that the configuration has for another resource.
    OtherResource { prefix: String },
    /// The value is not damaged as far as is known, but upstream has removed its type.
    Removed(RemovedKind),
    /// The transformer's or the decoder's message.
    Invalid(String),
}

impl fmt::Display for ValueError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            ValueError::NoConfiguration(prefix) => write!(
                f,
                "the value is encrypted ({prefix}); decrypting it takes the cluster's EncryptionConfiguration"
            ),
            ValueError::Kms(prefix) => write!(
                f,
                "the value is encrypted ({prefix}) with a key that only the cluster's KMS plugin can decrypt"
            ),
            ValueError::MissingKey { prefix, message } if prefix.is_empty() => f.write_str(message),
            ValueError::MissingKey { prefix, message } => write!(f, "{message} ({prefix})"),
            ValueError::Ciphertext { message, .. } | ValueError::NotModelled(message) => f.write_str(message),
            ValueError::Foreign => f.write_str(
                "it seems to belong to the namespace, but is not stored where Kubernetes keeps its objects",
            ),
            ValueError::OtherResource { .. } => f.write_str(
                "the configuration has its key only for another resource, so kube-apiserver cannot read it",
            ),
            ValueError::Removed(kind) => kind.fmt(f),
            ValueError::Invalid(message) => f.write_str(message),
        }
    }
}

/// A value that could not be used.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Failure {
    pub object: Identity,
    pub error: ValueError,
}

/// What an export did other than copy the objects.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ExportReport {
    /// The number of objects that were written.
    pub written: u64,
    /// The objects that were not written on purpose, by reason.
    pub left_out: Vec<(Omission, Vec<Identity>)>,
    /// The written objects that need the user's attention, by reason.
    pub notes: Vec<(Note, Vec<Identity>)>,
    /// The objects that could not be read. With any, the export is incomplete.
    pub failures: Vec<Failure>,
    /// The number of keys outside Kubernetes' etcd prefix that were skipped, other than those in `failures`.
    pub foreign_keys: u64,
}

/// One version of an object, as a manifest that brings it back.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct OldObject {
    pub object: Identity,
    /// The revision that wrote this version.
    pub revision: i64,
    /// Comments at its start name the fields that were removed.
    pub yaml: String,
    /// Whether the object exists now. An apply then keeps the fields that others have added since.
    pub exists: bool,
    /// Whether it is too large for the annotation in which a client-side apply keeps a copy.
    pub is_too_large_to_apply: bool,
    /// Whether its namespace does not exist now.
    pub lacks_namespace: bool,
    /// Why an export of many objects would leave it out.
    pub omission: Option<Omission>,
    pub notes: Vec<Note>,
}

/// Why an object is not exported.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum Omission {
    /// It was deleted, but an object of that name exists again.
    ExistsAgain,
    /// A controller, a kubelet or the API server creates it again.
    Recreated,
    /// It is a Job or a Pod that has finished, and would run again.
    Finished,
    /// It records the past, as an Event or a Lease does.
    Record,
    /// It has no API, or Kubernetes did not write it.
    NotAnObject,
    /// Upstream has removed its kind, or the version in which it is stored.
    Removed,
}

/// How an exported object differs from the stored one beyond its status and system metadata, or what it lacks.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum Note {
    /// It is a volume or a claim, whose data is not in etcd.
    VolumeData,
    /// Its `ownerReferences` were removed, because they name their owners by UID.
    Owners,
    /// A Service's allocated addresses or ports were removed.
    Addresses,
    /// A Job's generated selector and labels were removed.
    JobSelector,
    /// A Pod's node and ephemeral containers were removed.
    Placement,
    /// Environment variables that later ones of the same name hide were removed.
    HiddenVariables,
    /// A server-side apply would reject or change it, so it must be created instead.
    NeedsCreate,
    /// It has a setting that only the removed v1beta1 API accepted, so it must be edited.
    BetaSettings,
    /// A ServiceAccount's token was removed from its Secret.
    Token,
    /// It is a custom resource whose definition is exported too, and must be applied before it.
    Definition,
    /// It is a custom resource whose `apiVersion` was changed to one that is served.
    VersionChanged,
    /// It is a custom resource in a version that is not served, and only a webhook can convert it.
    VersionNotServed,
    /// The stored value has protobuf fields that no release up to the modelled one has.
    UnknownFields,
    /// The stored value has something in protobuf fields that upstream has since removed.
    RemovedFields,
}

/// The numbers of changes, by kind.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Totals {
    pub deleted: u64,
    /// Including those that were only rewritten.
    pub changed: u64,
    pub added: u64,
    /// The keys whose stored bytes differ, and whose objects could not be compared.
    pub unreadable: u64,
}

impl Totals {
    /// Counts one more change.
    pub fn count(&mut self, kind: &ChangeKind) {
        *match kind {
            ChangeKind::Deleted => &mut self.deleted,
            ChangeKind::Added => &mut self.added,
            ChangeKind::Changed(_) | ChangeKind::Rewritten(_) => &mut self.changed,
            ChangeKind::Unreadable(_) => &mut self.unreadable,
        } += 1;
    }

    /// Returns the number of all changes.
    pub fn sum(&self) -> u64 {
        self.deleted + self.changed + self.added + self.unreadable
    }
}

/// The outcome of comparing an earlier state with a later one.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ComparisonSummary {
    /// The earlier revision and the later one.
    pub revisions: [i64; 2],
    pub totals: Totals,
    /// The number of Events, Leases and the API server's own records that differ. They are not in `totals`.
    pub folded: u64,
    /// Whether the UIDs of the namespace kube-system are known, and differ.
    pub are_different_clusters: bool,
}

/// A key that differs between two states.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Change {
    pub object: Identity,
    /// The revision of the last write, or of the deletion. That is unknown once it has been compacted.
    pub revision: Option<i64>,
    pub kind: ChangeKind,
}

/// How a key differs.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ChangeKind {
    Deleted,
    Added,
    Changed(Fields),
    /// No field differs, but the stored bytes do, as after a key rotation. These are the two printable prefixes.
    Rewritten([String; 2]),
    /// The stored bytes differ, and one of the values cannot be read.
    Unreadable(ValueError),
}

/// The differences between two values of a key.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Fields {
    /// The paths of the fields that differ; none unless both values are objects.
    pub paths: Vec<String>,
    /// The earlier and the later value, if only one field differs and both are short.
    pub values: Option<[String; 2]>,
    pub diff: Diff,
    /// Whether the UID differs, so that the object was deleted and created again.
    pub is_recreated: bool,
    /// Whether the values of a Secret have been replaced with placeholders.
    pub is_masked: bool,
}

/// How the values of a file are stored.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Census {
    /// For Secrets, for each other resource that is encrypted or configured to be, and for the encrypted values
    /// outside Kubernetes. Sorted by resource.
    pub encryption: Vec<KeyUse>,
    /// The number of live values of the other resources, all in plaintext.
    pub other_values: u64,
    /// The number of live keys outside Kubernetes' etcd prefix. Their values are decrypted, but not decoded.
    pub foreign_keys: u64,
    /// The number of values that can need any key: live ones that do not decrypt or have an ambiguous name, and rows
    /// that are too damaged to tell.
    pub unaccounted: u64,
    /// Sorted by resource.
    pub versions: Vec<ResourceVersions>,
    /// The live values that could not be decrypted or decoded, in key order. Those that only lack a configuration or a
    /// KMS plugin are counted in [`KeyUse::unchecked`] instead.
    pub failures: Vec<Failure>,
    /// The live objects whose types upstream has removed, by type. They are not failures.
    pub removed: Vec<(RemovedKind, Vec<Identity>)>,
    /// The release that probably wrote the file.
    pub release: Option<ReleaseGuess>,
}

impl Census {
    /// Returns the number of live values that were not decrypted, for lack of a configuration or of a KMS plugin.
    pub fn unchecked(&self) -> u64 {
        self.encryption.iter().map(|used| used.unchecked).sum()
    }
}

/// The values of one resource that are stored with one provider and key.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct KeyUse {
    pub resource: String,
    /// Such as `k8s:enc:aescbc:v1:key1:`; empty for plaintext.
    pub prefix: String,
    /// For KMS v2, the ID of the key encryption key.
    pub key_id: String,
    /// The number of live values.
    pub current: u64,
    /// The number of old revisions.
    pub old: u64,
    /// For Secrets in plaintext, the number of copies that were found in unused space. Nothing else is searched for.
    pub in_free_pages: Option<u64>,
    /// The number of live values that failed to decrypt or decode.
    pub failed: u64,
    /// The number of live values that were not decrypted, for lack of a configuration or of the KMS plugin.
    pub unchecked: u64,
    /// The number of live values and old revisions whose key may have another name than that in `prefix`.
    pub ambiguous: u64,
    pub verdict: KeyVerdict,
}

impl KeyUse {
    /// Reports whether the key is one that only a KMS plugin can decrypt.
    pub fn is_kms(&self) -> bool {
        self.prefix.starts_with("k8s:enc:kms:")
    }
}

/// Whether a key can be removed, or for plaintext, what removes it from the file.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum KeyVerdict {
    /// Live values are encrypted with the key.
    Needed,
    /// Live values of another resource have the same prefix, so they may share the key.
    NeededElsewhere,
    /// No live value is known to need the key, but some are [`Census::unaccounted`].
    #[default]
    Unknown,
    /// No live value needs the key. Old revisions may, but the API server does not need those.
    OnlyOldRevisions,
    /// No row in the file is stored this way.
    Unused,
    /// Live values are in plaintext.
    Rewrite,
    /// Only old revisions are in plaintext.
    Compact,
    /// Plaintext is only in unused space.
    Defragment,
}

/// The versions in which the live objects of one resource are stored.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ResourceVersions {
    pub resource: String,
    /// Each version with its number of objects, sorted by name. It includes all in a CRD's `status.storedVersions`.
    pub counts: Vec<(String, u64)>,
    /// The version that is written now: a CRD's storage version, or else that of the last write.
    pub written: String,
    /// The number of objects that could not be read, and can be in any version.
    pub unknown: u64,
}

impl ResourceVersions {
    /// Iterates over the versions other than the one that is written, with their numbers of objects.
    pub fn older(&self) -> impl Iterator<Item = &(String, u64)> {
        self.counts.iter().filter(|(version, _)| *version != self.written)
    }
}

/// What a user should know about a cluster that has started on a copy of a backup.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Startup {
    /// The revision of the file that was copied.
    pub revision: i64,
    /// The number of keys that were copied.
    pub keys: u64,
    /// The namespace that was copied, if not all were.
    pub namespace: Option<String>,
    /// Whether controllers or kubelets run, the API server maintains its own objects, and leases expire.
    pub is_rehearsal: bool,
    /// The keys that differ from the file since the start, in key order.
    pub writes: Vec<(Identity, WriteKind)>,
    pub gaps: Vec<Gap>,
}

/// What happened to a key while a cluster started.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum WriteKind {
    Created,
    Updated,
    Deleted,
}

/// Something in a backup that does not work in a cluster here.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Gap {
    /// The file's SHA-256 does not match, so any object can be wrong.
    WrongChecksum,
    /// This many values of the resource cannot be read, which fails every list that includes one.
    Unreadable { count: u64, first: Failure },
    /// These objects have a type that upstream has removed.
    Removed { kind: RemovedKind, objects: Vec<Identity> },
    /// The API server does not serve the resource, which has this many objects.
    NotServed { resource: String, count: u64 },
    /// The custom resource is converted between versions by a webhook.
    ConversionWebhook { resource: String },
    /// The file has admission webhooks, which are not called for writes to the copy.
    AdmissionWebhooks,
    /// This APIService leads to another server.
    Aggregated { name: String },
}

/// What the open file is compared with.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Baseline {
    /// One of its own revisions.
    Revision(i64),
    /// The second file. The page counts those, so that the query changes with the file.
    File(u32),
}

/// The result of a comparison, with as many changes as a page can show.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Differences {
    pub summary: ComparisonSummary,
    /// Whether the [`Baseline`] is the earlier state.
    pub is_baseline_earlier: bool,
    /// Those with deletions come first.
    pub groups: Vec<ChangeGroup>,
}

/// The changes in one namespace.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChangeGroup {
    /// Empty for cluster-scoped objects.
    pub namespace: String,
    pub totals: Totals,
    /// The lowest and the highest revision of a change, if all are known.
    pub revisions: Option<[i64; 2]>,
    /// The first changes, deletions first.
    pub changes: Vec<Change>,
}

/// The deleted keys that contain a text.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct DeletedKeys {
    pub count: u64,
    /// The first ones.
    pub keys: Vec<DeletedKey>,
    /// If the text is the name of a namespace: the numbers of its live and its deleted keys, including its own. An
    /// export then has only those.
    pub namespace: Option<[u64; 2]>,
    /// The deletions before this revision are unknown; 0 if all are known.
    pub compacted: i64,
}

/// One of the [`DeletedKeys`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct DeletedKey {
    pub key: Vec<u8>,
    /// The revision of its deletion.
    pub deleted: i64,
    /// The revision of its last value, unless that has been compacted.
    pub last_value: Option<i64>,
}
