//! Discovery and REST mapping: from resource names and kinds to API paths.
//!
//! As upstream, discovery is cached under `~/.kube/cache` for six hours and refreshed for an unknown type.
//! The cache omits built-in types, which are in the catalogue.

pub(crate) mod builder;
pub(crate) mod files;
pub(crate) mod select;

use crate::errors::KubectlError;
use crate::{Call, ExitError};
use apimachinery::catalog::{self, Gvk, Resource, StorageForm};
use apimachinery::errors::{ApiError, StatusReason};
use apimachinery::json::Json;
use files::Document;
use gocompat::strconv::quote;
use wire::http::Request;
pub(crate) use wire::http::escape;

/// The Accept header for aggregated discovery.
const AGGREGATED: &str = "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList,\
    application/json;g=apidiscovery.k8s.io;v=v2beta1;as=APIGroupDiscoveryList,application/json";
/// Cache lifetime in nanoseconds.
const CACHE_TTL: i64 = 6 * 3600 * 1_000_000_000;

/// An object decoded from a manifest.
pub(crate) struct Item {
    pub(crate) object: Json,
    /// Source name for error messages.
    pub(crate) source: String,
    /// Where its document starts.
    pub(crate) at: trace::FileLine,
}

/// `pod`, `deployment.apps`
pub(crate) fn type_name(r: &Resource) -> String {
    let kind = r.kind.to_lowercase();
    if r.group.is_empty() { kind } else { format!("{kind}.{}", r.group) }
}

/// Formats a GroupVersionResource: `apps/v1, Resource=deployments`.
pub(crate) fn gvr_text(r: &Resource) -> String {
    format!("{}/{}, Resource={}", r.group, r.version, r.resource)
}

/// Returns the API path of a collection or object.
pub(crate) fn target(r: &Resource, namespace: Option<&str>, name: Option<&str>) -> String {
    let mut t = if r.group.is_empty() {
        format!("/api/{}", r.version)
    } else {
        format!("/apis/{}/{}", r.group, r.version)
    };
    if let Some(n) = namespace.filter(|_| r.namespaced) {
        t += &format!("/namespaces/{}", escape(n));
    }
    t += &format!("/{}", r.resource);
    if let Some(n) = name {
        t += &format!("/{}", escape(n));
    }
    t
}

/// Extracts the resources from an aggregated discovery document.
fn discovered(list: &Json) -> Vec<Resource> {
    let words =
        |r: &Json, k: &str| r.items_at(k).iter().filter_map(Json::as_str).map(str::to_owned).collect();
    let mut out = Vec::new();
    for g in list.items_at("items") {
        let group = g.str_at("metadata.name");
        for (i, v) in g.items_at("versions").iter().enumerate() {
            let version = v.str_at("version");
            for r in v.items_at("resources") {
                let kind = r.str_at("responseKind.kind");
                out.push(Resource {
                    group: group.to_owned(),
                    version: version.to_owned(),
                    kind: kind.to_owned(),
                    resource: r.str_at("resource").to_owned(),
                    singular: match r.str_at("singularResource") {
                        "" => kind.to_lowercase(),
                        s => s.to_owned(),
                    },
                    short_names: words(r, "shortNames"),
                    namespaced: r.str_at("scope") == "Namespaced",
                    storage_group: group.to_owned(),
                    storage_version: version.to_owned(),
                    storage_form: StorageForm::Json,
                    etcd_prefix: String::new(),
                    verbs: words(r, "verbs"),
                    subresources: Vec::new(),
                    categories: words(r, "categories"),
                    enabled: true,
                    priority: i.try_into().unwrap_or_default(),
                });
            }
        }
    }
    out
}

fn built_in(r: &Resource) -> bool {
    catalog::by_gvr(&r.gvr()).is_some_and(|c| c.enabled)
}

impl Call {
    fn cache_file(&self) -> String {
        let home = self.cmd.env.get("HOME").map_or("/root", String::as_str);
        let base = match self.flags.get("cache-dir") {
            Some(d) => self.cmd.path(d),
            None => format!("{}/.kube/cache", home.trim_end_matches('/')),
        };
        let host = self.http.url().split_once("://").map_or("", |s| s.1).replace([':', '/'], "_");
        format!("{base}/discovery/{host}/servergroups.json")
    }

    /// Reads custom resources from the discovery cache. Returns `None` if it is missing or expired.
    fn cached_resources(&self) -> Option<Vec<Resource>> {
        let text = self.cmd.fs().read(&self.cache_file()).ok()?;
        let kept = Json::parse(&text).ok()?;
        let age = self.cmd.sim().unix_nanos().checked_sub(kept.int_at("time")?)?;
        (0..CACHE_TTL).contains(&age).then(|| discovered(&kept))
    }

    /// Fetches discovery for the core group, then the other groups.
    pub(crate) async fn fetch_discovery(&self) -> Result<Vec<Json>, KubectlError> {
        let mut lists = Vec::new();
        for path in ["/api?timeout=32s", "/apis?timeout=32s"] {
            let req = Request::new("GET", path).with_header("Accept", AGGREGATED);
            lists.push(self.http.call(req, "", None).await.map_err(|p| {
                match p {
                    // Upstream does not decode a Status from this response.
                    KubectlError::Status(s) if StatusReason::of(&s) == StatusReason::Unauthorized => {
                        KubectlError::Status(
                            ApiError::generic_server_response(401, "GET", ("", ""), "", "unknown")
                                .to_status()
                                .to_json(),
                        )
                    }
                    p => p,
                }
            })?);
        }
        Ok(lists)
    }

    /// Fetches and caches discovery, and returns the resources that are not built in.
    async fn discover(&self) -> Result<Vec<Resource>, KubectlError> {
        let mut found = Vec::new();
        let mut items = Vec::new();
        for list in self.fetch_discovery().await? {
            let others = |g: &&Json| {
                let one = Json::from_iter([("items", Json::from(vec![(*g).clone()]))]);
                discovered(&one).iter().any(|r| !built_in(r))
            };
            items.extend(list.items_at("items").iter().filter(others).cloned());
            found.extend(discovered(&list));
        }
        found.retain(|r| !built_in(r));
        let mut kept = Json::obj();
        kept.set_at("time", self.cmd.sim().unix_nanos());
        kept.set_at("items", items);
        let file = self.cache_file();
        if let Some((folder, _)) = file.rsplit_once('/') {
            // As upstream, failing to write the cache is not an error.
            let _ = self.cmd.fs().mkdir_all(folder);
            let _ = self.cmd.fs().write(&file, &kept.to_vec());
        }
        Ok(found)
    }

    /// Ensures that discovery is cached, logging a failure once per upstream attempt.
    pub(crate) async fn discovery(&self, tries: u32) -> Result<Vec<Resource>, KubectlError> {
        if let Some(r) = self.cached_resources() {
            return Ok(r);
        }
        self.http.usable()?;
        for last in (0..tries).rev() {
            match self.discover().await {
                Ok(r) => return Ok(r),
                Err(p @ KubectlError::Closed(_)) => return Err(p),
                Err(p) => {
                    let text =
                        format!("\"Couldn't get current server API group list\" err={}", quote(&p.message()));
                    self.http.log.klog('E', "memcache.go:381", &text).await?;
                    if last == 0 {
                        return Err(p);
                    }
                }
            }
        }
        Ok(Vec::new())
    }

    /// Resolves a resource type argument.
    pub(crate) async fn map_word(&self, word: &str) -> Result<Resource, KubectlError> {
        let known = self.discovery(5).await?;
        if let Some(r) = catalog::lookup(word) {
            let same = |o: &&Resource| o.short_names.iter().any(|n| n == word) && o.resource == r.resource;
            for other in catalog::enabled().filter(same).filter(|o| o.group != r.group) {
                self.note(format!(
                    "Warning: short name {} could also match lower priority resource {}.{}",
                    quote(word),
                    other.resource,
                    other.group
                ))
                .await?;
            }
            return Ok(r.clone());
        }
        if let Some(r) = catalog::lookup_in(known.iter(), word) {
            return Ok(r.clone());
        }
        let fresh = self.discover().await?;
        catalog::lookup_in(fresh.iter(), word).cloned().ok_or_else(|| {
            let (name, group) = word.split_once('.').unwrap_or((word, ""));
            let place = if group.is_empty() { String::new() } else { format!(" in group {}", quote(group)) };
            KubectlError::text(format!("the server doesn't have a resource type {}{place}", quote(name)))
        })
    }

    /// Expands a category such as `all`.
    pub(crate) fn expand_category(&self, word: &str) -> Vec<String> {
        let mut known: Vec<Resource> = catalog::enabled().cloned().collect();
        known.extend(self.cached_resources().unwrap_or_default());
        let mut all: Vec<String> = Vec::new();
        for r in known.iter().filter(|r| r.categories.iter().any(|c| c == word)) {
            let w =
                if r.group.is_empty() { r.resource.clone() } else { format!("{}.{}", r.resource, r.group) };
            if !all.contains(&w) {
                all.push(w);
            }
        }
        if all.is_empty() {
            return vec![word.to_owned()];
        }
        self.add_note(trace::Note::Category(word.to_owned()));
        all
    }

    /// Maps a document's kind to a resource. `top` is false for list items.
    pub(crate) async fn map_kind(&self, d: &Document, top: bool) -> Result<Resource, KubectlError> {
        let (version, kind) = (d.object.str_at("apiVersion"), d.object.str_at("kind"));
        let gvk = Gvk::from_api_version(version, kind);
        let known = self.discovery(1).await.map_err(|p| match p {
            KubectlError::Url { .. } => {
                KubectlError::text(format!("unable to recognize {}: {}", quote(&d.source), p.message()))
            }
            p => p,
        })?;
        if let Some(r) = catalog::by_kind(&gvk).filter(|r| r.enabled) {
            return Ok(r.clone());
        }
        // A lowercase kind also matches, although the server then rejects it.
        let small = |r: &Resource| {
            let found = r.gvk();
            found.kind.to_lowercase() == gvk.kind && found.api_version() == gvk.api_version()
        };
        if let Some(r) = catalog::enabled().find(|r| small(r)) {
            return Ok(r.clone());
        }
        if let Some(r) = known.into_iter().find(|r| r.gvk() == gvk || small(r)) {
            return Ok(r);
        }
        if let Some(r) = self.discover().await?.into_iter().find(|r| r.gvk() == gvk || small(r)) {
            return Ok(r);
        }
        let none = format!("no matches for kind {} in version {}", quote(kind), quote(version));
        let invalid = |error| Err(self.note_invalid(&d.object, d.at.clone(), error));
        if !top {
            return invalid(KubectlError::Raw(format!("unable to recognize {none}")));
        }
        invalid(KubectlError::text(format!(
            "resource mapping not found for name: {} namespace: {} from {}: {none}\nensure CRDs are installed first",
            quote(d.object.str_at("metadata.name")),
            quote(d.object.str_at("metadata.namespace")),
            quote(&d.source)
        )))
    }

    /// Checks that the validation schema is available. Contacts the server only if discovery is not cached.
    pub(crate) async fn download_schema(&self) -> Option<String> {
        if self.cached_resources().is_some() {
            return None;
        }
        match self.discover().await {
            Err(KubectlError::Url { url, error, .. }) => {
                let host = url.split("/api").next().unwrap_or_default().to_owned();
                let url = format!("{host}/openapi/v2?timeout=32s");
                Some(format!("failed to download openapi: Get {}: {error}", quote(&url)))
            }
            _ => None,
        }
    }

    pub(crate) async fn resource(&self, word: &str) -> Result<Resource, ExitError> {
        Ok(self.map_word(word).await?)
    }

    pub(crate) async fn mapping(&self, item: &Item) -> Result<Resource, ExitError> {
        let (object, source, at) = (item.object.clone(), item.source.clone(), item.at.clone());
        let d = Document { object, source, text: String::new(), at };
        Ok(self.map_kind(&d, true).await?)
    }

    /// Reads the objects of `-f`, including the `.json`, `.yaml` and `.yml` files of directories.
    pub(crate) async fn items(&self) -> Result<Vec<Item>, ExitError> {
        let named: Vec<String> =
            self.flags.all("filename").iter().flat_map(|f| f.split(',')).map(str::to_owned).collect();
        let mut errors = Vec::new();
        let sources = self.sources(&named, self.flags.on("recursive"), &mut errors);
        let mut out = Vec::new();
        for s in sources {
            for d in self.documents(&s, true).await? {
                match d {
                    Ok(d) => {
                        let many = d.object.get("items").and_then(Json::as_arr).cloned();
                        for object in many.unwrap_or_else(|| vec![d.object.clone()]) {
                            out.push(Item { object, source: d.source.clone(), at: d.at.clone() });
                        }
                    }
                    Err(p) => errors.push(p),
                }
            }
        }
        if !errors.is_empty() {
            crate::errors::done(errors)?;
        }
        if out.is_empty() {
            return Err(ExitError::error(format!("no objects passed to {}", self.command.word())));
        }
        Ok(out)
    }

    /// Returns the object's namespace, defaulting to the current one. Fails if it conflicts with `-n`.
    pub(crate) fn namespace_of(&self, item: &Item) -> Result<String, ExitError> {
        let own = item.object.str_at("metadata.namespace");
        match self.flags.get("namespace") {
            Some(n) if !own.is_empty() && own != n => Err(ExitError::error(format!(
                "the namespace from the provided object \"{own}\" does not match the namespace \"{n}\". You must pass \
                 '--namespace={own}' to perform this operation."
            ))),
            _ if own.is_empty() => Ok(self.namespace.clone()),
            _ => Ok(own.to_owned()),
        }
    }

    /// Parses `pods`, `pods a b`, `pod/a svc/b` or `pods,svc`. A `None` name selects all objects.
    pub(crate) async fn arguments(
        &self,
        args: &[String],
    ) -> Result<Vec<(Resource, Option<String>)>, ExitError> {
        let mut out = Vec::new();
        if args.iter().any(|a| a.contains('/')) {
            for a in args {
                let Some((t, n)) = a.split_once('/') else {
                    return Err(ExitError::error(
                        "there is no need to specify a resource type as a separate argument when passing arguments in \
                         resource/name form (e.g. 'kubectl get resource/<resource_name>' instead of 'kubectl get \
                         resource resource/<resource_name>'",
                    ));
                };
                out.push((self.resource(t).await?, Some(n.to_owned())));
            }
            return Ok(out);
        }
        let Some((types, names)) = args.split_first() else { return Ok(out) };
        for t in types.split(',').filter(|t| !t.is_empty()).flat_map(|t| self.expand_category(t)) {
            let r = self.resource(&t).await?;
            if names.is_empty() {
                out.push((r.clone(), None));
            }
            out.extend(names.iter().map(|n| (r.clone(), Some(n.clone()))));
        }
        Ok(out)
    }
}
