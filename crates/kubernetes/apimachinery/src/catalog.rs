//! The catalog of built-in resources: their names, served and stored versions, and etcd key prefixes.

use indexmap::IndexMap;
use std::sync::OnceLock;

static DATA: &str = include_str!("../data/catalog.tsv");

/// Identifies the type of an object (`schema.GroupVersionKind`).
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Gvk {
    /// API group; empty for the core group.
    pub group: String,
    /// API version without the group, such as `v1`.
    pub version: String,
    /// Kind, such as `Deployment`.
    pub kind: String,
}

impl Gvk {
    /// Creates a GVK from its parts.
    pub fn new(group: &str, version: &str, kind: &str) -> Gvk {
        Gvk { group: group.into(), version: version.into(), kind: kind.into() }
    }
    /// Creates a GVK from an object's `apiVersion` and `kind` fields.
    pub fn from_api_version(api_version: &str, kind: &str) -> Gvk {
        let (group, version) = api_version.split_once('/').unwrap_or(("", api_version));
        Gvk::new(group, version, kind)
    }
    /// Returns the GVK that a JSON object names. Missing fields are empty.
    pub fn of_json(object: &crate::json::Json) -> Gvk {
        let [api_version, kind] = ["apiVersion", "kind"].map(|field| object.str_at(field));
        Gvk::from_api_version(api_version, kind)
    }
    /// Returns the `apiVersion`, such as `v1` or `apps/v1`.
    pub fn api_version(&self) -> String {
        if self.group.is_empty() { self.version.clone() } else { format!("{}/{}", self.group, self.version) }
    }
}

impl std::fmt::Display for Gvk {
    /// Formats as `apps/v1, Kind=Deployment`.
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{}/{}, Kind={}", self.group, self.version, self.kind)
    }
}

/// Identifies a REST resource (`schema.GroupVersionResource`).
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Gvr {
    /// API group; empty for the core group.
    pub group: String,
    /// API version without the group, such as `v1`.
    pub version: String,
    /// Plural resource name, such as `deployments`.
    pub resource: String,
}

impl Gvr {
    /// Creates a GVR from its parts.
    pub fn new(group: &str, version: &str, resource: &str) -> Gvr {
        Gvr { group: group.into(), version: version.into(), resource: resource.into() }
    }
    /// Returns the `apiVersion`, such as `v1` or `apps/v1`.
    pub fn api_version(&self) -> String {
        if self.group.is_empty() { self.version.clone() } else { format!("{}/{}", self.group, self.version) }
    }
    /// Returns the group-qualified name, such as `pods` or `deployments.apps`.
    pub fn group_resource(&self) -> String {
        if self.group.is_empty() {
            self.resource.clone()
        } else {
            format!("{}.{}", self.resource, self.group)
        }
    }
}

/// Media type of the stored bytes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StorageForm {
    /// Follows `--storage-media-type`, which defaults to protobuf.
    Protobuf,
    /// Always JSON.
    Json,
    /// Never stored.
    None,
}

/// A subresource such as `pods/status`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Subresource {
    /// Path segment after the object name, such as `status`.
    pub name: String,
    /// Verbs listed in discovery.
    pub verbs: Vec<String>,
    /// The kind it accepts and returns, if different from the parent's.
    pub kind: Option<Gvk>,
}

/// One resource in one served version.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Resource {
    /// API group; empty for the core group.
    pub group: String,
    /// The served version.
    pub version: String,
    /// Kind, such as `Deployment`.
    pub kind: String,
    /// Plural name used in URLs, such as `deployments`.
    pub resource: String,
    /// Singular name, such as `deployment`.
    pub singular: String,
    /// Abbreviations accepted by kubectl, such as `deploy`.
    pub short_names: Vec<String>,
    /// Whether URLs and etcd keys include a namespace.
    pub namespaced: bool,
    /// Group in which objects are stored; differs from `group` for `events.k8s.io`.
    pub storage_group: String,
    /// Version in which objects are stored; empty for virtual resources.
    pub storage_version: String,
    /// Encoding of the values in etcd.
    pub storage_form: StorageForm,
    /// Key prefix, such as `/registry/pods/`; empty for virtual resources.
    pub etcd_prefix: String,
    /// Verbs listed in discovery.
    pub verbs: Vec<String>,
    /// Subresources served under each object.
    pub subresources: Vec<Subresource>,
    /// Categories the resource belongs to, such as `all`.
    pub categories: Vec<String>,
    /// Served without `--runtime-config`.
    pub enabled: bool,
    /// Discovery order: higher first.
    pub priority: u32,
}

impl Resource {
    /// Returns the served group, version and kind.
    pub fn gvk(&self) -> Gvk {
        Gvk::new(&self.group, &self.version, &self.kind)
    }
    /// Returns the served group, version and resource.
    pub fn gvr(&self) -> Gvr {
        Gvr::new(&self.group, &self.version, &self.resource)
    }
    /// Returns the served `apiVersion`.
    pub fn api_version(&self) -> String {
        self.gvr().api_version()
    }
    /// Returns the kind as it is stored; `None` when it is never stored.
    pub fn storage_gvk(&self) -> Option<Gvk> {
        (!self.storage_version.is_empty())
            .then(|| Gvk::new(&self.storage_group, &self.storage_version, &self.kind))
    }
    /// Looks up a subresource by name.
    pub fn subresource(&self, name: &str) -> Option<&Subresource> {
        self.subresources.iter().find(|s| s.name == name)
    }
    /// Returns discovery's `storageVersionHash`: base64 of the first 8 bytes of SHA-256 of
    /// `group/version/kind` as stored; empty when never stored.
    pub fn storage_version_hash(&self) -> String {
        use sha2::{Digest, Sha256};
        match self.storage_gvk() {
            Some(g) => {
                let h = Sha256::digest(format!("{}/{}/{}", g.group, g.version, g.kind).as_bytes());
                base64::Engine::encode(&base64::prelude::BASE64_STANDARD, &h[..8])
            }
            None => String::new(),
        }
    }
}

fn split_list(s: &str) -> Vec<String> {
    s.split(',').filter(|w| !w.is_empty()).map(str::to_string).collect()
}

fn load() -> Vec<Resource> {
    let mut out = Vec::new();
    for line in DATA.lines().filter(|l| !l.starts_with('#')) {
        let mut c = line.split('\t');
        let mut col = || c.next().unwrap_or("");
        let (group, version, kind, resource, singular) = (col(), col(), col(), col(), col());
        let short = split_list(col());
        let namespaced = col() == "1";
        let (storage_group, storage_version) = col().split_once('/').unwrap_or(("", ""));
        let storage_form = match col() {
            "protobuf" => StorageForm::Protobuf,
            "json" => StorageForm::Json,
            "" => StorageForm::None,
            other => panic!("catalog.tsv: unknown media type {other}"),
        };
        let etcd_prefix = col();
        let verbs = split_list(col());
        let categories = split_list(col());
        let subresources = col()
            .split(';')
            .filter(|s| !s.is_empty())
            .map(|s| {
                let mut p = s.splitn(3, ':');
                let name = p.next().unwrap_or("").to_string();
                let verbs = split_list(p.next().unwrap_or(""));
                let k = p.next().unwrap_or("");
                let kind = (!k.is_empty()).then(|| {
                    let mut g = k.splitn(3, '/');
                    Gvk::new(g.next().unwrap_or(""), g.next().unwrap_or(""), g.next().unwrap_or(""))
                });
                Subresource { name, verbs, kind }
            })
            .collect();
        out.push(Resource {
            group: group.into(),
            version: version.into(),
            kind: kind.into(),
            resource: resource.into(),
            singular: singular.into(),
            short_names: short,
            namespaced,
            storage_group: storage_group.into(),
            storage_version: storage_version.into(),
            storage_form,
            etcd_prefix: etcd_prefix.into(),
            verbs,
            subresources,
            categories,
            enabled: col() == "1",
            priority: col().parse().unwrap_or(0),
        });
    }
    // Discovery order: groups by priority, then name; versions as listed (the preferred first); resources by name.
    let mut order: IndexMap<(String, String), usize> = IndexMap::new();
    for r in &out {
        let n = order.len();
        order.entry((r.group.clone(), r.version.clone())).or_insert(n);
    }
    out.sort_by(|a, b| {
        let o = |r: &Resource| order[&(r.group.clone(), r.version.clone())];
        (b.priority.cmp(&a.priority))
            .then_with(|| a.group.cmp(&b.group))
            .then_with(|| b.enabled.cmp(&a.enabled))
            .then_with(|| o(a).cmp(&o(b)))
            .then_with(|| a.resource.cmp(&b.resource))
    });
    out
}

/// Returns all resources in discovery order, including those disabled by default.
pub fn all() -> &'static [Resource] {
    static ALL: OnceLock<Vec<Resource>> = OnceLock::new();
    ALL.get_or_init(load)
}

/// Returns the resources served without `--runtime-config`.
pub fn enabled() -> impl Iterator<Item = &'static Resource> + Clone {
    all().iter().filter(|r| r.enabled)
}

/// Returns the resource of that group, version and plural name.
pub fn by_gvr(gvr: &Gvr) -> Option<&'static Resource> {
    all().iter().find(|r| r.group == gvr.group && r.version == gvr.version && r.resource == gvr.resource)
}

/// Returns the resource whose objects are of that kind in that version.
pub fn by_kind(gvk: &Gvk) -> Option<&'static Resource> {
    all().iter().find(|r| r.group == gvk.group && r.version == gvk.version && r.kind == gvk.kind)
}

/// Returns the resource with the longest etcd prefix that matches `key`.
pub fn by_etcd_key(key: &str) -> Option<&'static Resource> {
    all()
        .iter()
        .filter(|r| !r.etcd_prefix.is_empty() && key.starts_with(&r.etcd_prefix))
        .max_by_key(|r| (r.etcd_prefix.len(), r.version == r.storage_version && r.group == r.storage_group))
}

/// Resolves a kubectl resource argument among the enabled built-in resources; see [`lookup_in`].
pub fn lookup(name: &str) -> Option<&'static Resource> {
    lookup_in(enabled(), name)
}

/// Resolves `pods`, `pod`, `po`, `Pod`, `deployments.apps`, `deploy.v1.apps`, `pods.v1.` among resources in
/// discovery order, as kubectl does: short names first, then plural and singular names, then kinds; without a
/// group the first group in discovery order wins, and its preferred version.
pub fn lookup_in<'a>(
    resources: impl Iterator<Item = &'a Resource> + Clone,
    name: &str,
) -> Option<&'a Resource> {
    let lower = name.to_lowercase();
    let (word, rest) = lower.split_once('.').unwrap_or((&lower, ""));
    let matches = |r: &Resource, w: &str| {
        r.resource == w
            || r.singular == w
            || r.short_names.iter().any(|s| s == w)
            || r.kind.to_lowercase() == w
    };
    let rank = |r: &Resource, w: &str| {
        if r.resource == w || r.singular == w {
            1
        } else if r.short_names.iter().any(|s| s == w) {
            0
        } else {
            2
        }
    };
    let pick = |test: &dyn Fn(&Resource) -> bool| {
        resources.clone().filter(|r| matches(r, word) && test(r)).min_by_key(|r| rank(r, word))
    };
    if rest.is_empty() && !lower.ends_with('.') {
        return pick(&|_| true);
    }
    // Try resource.version.group, then resource.group. A prefix of the group matches too (`deploy.app`).
    let (version, group) = rest.split_once('.').unwrap_or_default();
    // Expanding a short name drops the version: `hpa.v1.autoscaling` resolves to the preferred version.
    let short = |r: &&Resource| rank(r, word) == 0;
    pick(&|r| r.version == version && r.group == group)
        .and_then(|r| if short(&r) { pick(&|o| o.group == group) } else { Some(r) })
        .or_else(|| {
            pick(&|r| r.group == group && !group.is_empty() && r.short_names.iter().any(|s| s == word))
        })
        .or_else(|| pick(&|r| r.group == rest))
        .or_else(|| pick(&|r| !rest.is_empty() && r.group.starts_with(rest)))
}
