//! Resolves resource arguments, selectors and files to [`Info`]s (upstream: `resource.Builder`).

use super::files::{Document, decode_error, is_url};
use super::{escape, gvr_text, target};
use crate::Call;
use crate::errors::KubectlError;
use apimachinery::catalog::Resource;
use apimachinery::errors::StatusReason;
use apimachinery::json::Json;
use gocompat::strconv::quote;
use wire::http::Request;

/// The selection to resolve.
#[derive(Clone, Debug, Default)]
pub(crate) struct Builder {
    /// `-l`
    pub(crate) selector: Option<String>,
    /// `--field-selector`
    pub(crate) fields: Option<String>,
    /// `--all`
    pub(crate) all: bool,
    /// `-A`
    pub(crate) everywhere: bool,
    /// Whether a type without names selects all its objects.
    pub(crate) allow_empty_selector: bool,
    /// `-w`
    pub(crate) single_type: bool,
    /// `--subresource`
    pub(crate) subresource: String,
    /// `-f`
    pub(crate) files: Vec<String>,
    /// `-R`
    pub(crate) recursive: bool,
    /// Whether to validate objects read from files.
    pub(crate) validate: bool,
    /// Use objects as they are in the files, without discovery.
    pub(crate) local: bool,
    /// Resource arguments.
    pub(crate) args: Vec<String>,
}

/// An object, or a list to fetch.
#[derive(Clone, Debug)]
pub(crate) struct Info {
    pub(crate) resource: Resource,
    /// Empty for cluster-scoped resources and for all namespaces.
    pub(crate) namespace: String,
    pub(crate) name: String,
    /// Whether this is a list selected by `query`.
    pub(crate) list: bool,
    pub(crate) query: Vec<(&'static str, String)>,
    pub(crate) subresource: String,
    /// The object from the file or the server.
    pub(crate) object: Json,
    /// The file's name, empty for arguments.
    pub(crate) source: String,
    /// The document's text.
    pub(crate) text: String,
}

/// The resolved selection.
#[derive(Debug, Default)]
pub(crate) struct Found {
    pub(crate) infos: Vec<Result<Info, KubectlError>>,
    /// A single object was requested by name or file.
    pub(crate) single: bool,
}

const NO_RESOURCE_SPECIFIED: &str = "You must provide one or more resources by argument or filename.\nExample resource specifications \
    include:\n   '-f rsrc.yaml'\n   '--filename=rsrc.json'\n   '<resource> <name>'\n   '<resource>'";

impl Info {
    /// Returns the request path and query, with the extra parameters `more`.
    pub(crate) fn target(&self, more: &[(&str, &str)]) -> String {
        let ns = Some(self.namespace.as_str()).filter(|n| !n.is_empty());
        let mut to = target(&self.resource, ns, (!self.list).then_some(self.name.as_str()));
        if !self.subresource.is_empty() {
            to += &format!("/{}", escape(&self.subresource));
        }
        let mut q: Vec<(&str, &str)> = more.to_vec();
        if self.list {
            q.extend(self.query.iter().map(|(k, v)| (*k, v.as_str())));
        }
        with_query(to, &mut q)
    }

    /// Returns the collection path, used to create objects.
    pub(crate) fn collection(&self, more: &[(&str, &str)]) -> String {
        let ns = Some(self.namespace.as_str()).filter(|n| !n.is_empty());
        with_query(target(&self.resource, ns, None), &mut more.to_vec())
    }

    /// Identifies the object in patch error messages.
    pub(crate) fn describe(&self) -> String {
        let r = &self.resource;
        format!(
            "Resource: \"{}\", GroupVersionKind: \"{}\"\nName: {}, Namespace: {}",
            gvr_text(r),
            r.gvk(),
            quote(&self.name),
            quote(&self.namespace)
        )
    }

    /// Adds the resource and selectors to a BadRequest or NotFound list error.
    fn unable(&self, p: KubectlError) -> KubectlError {
        let KubectlError::Status(mut s) = p else { return p };
        if !matches!(StatusReason::of(&s), StatusReason::BadRequest | StatusReason::NotFound) {
            return KubectlError::Status(s);
        }
        let get = |k: &str| self.query.iter().find(|q| q.0 == k).map_or("", |q| q.1.as_str());
        let (l, f) = (get("labelSelector"), get("fieldSelector"));
        let (what, message) = (gvr_text(&self.resource), s.str_at("message").to_owned());
        let text = if l.is_empty() && f.is_empty() {
            format!("Unable to list {}: {message}", quote(&what))
        } else {
            format!(
                "Unable to find {} that match label selector {}, field selector {}: {message}",
                quote(&what),
                quote(l),
                quote(f)
            )
        };
        s.set_at("message", text);
        KubectlError::Status(s)
    }
}

/// Appends the non-empty query parameters, sorted by key.
pub(crate) fn with_query(to: String, q: &mut Vec<(&str, &str)>) -> String {
    q.retain(|p| !p.1.is_empty());
    q.sort_unstable();
    let q: Vec<String> = q.iter().map(|(k, v)| format!("{k}={}", escape(v))).collect();
    if q.is_empty() { to } else { format!("{to}?{}", q.join("&")) }
}

impl Builder {
    /// Reads the selection from flags and arguments.
    pub(crate) fn of(call: &Call) -> Builder {
        let text = |f: &str| call.flags.get(f).map(str::trim).filter(|v| !v.is_empty()).map(str::to_owned);
        let files = call.flags.all("filename");
        Builder {
            selector: text("selector"),
            fields: text("field-selector"),
            all: call.flags.on("all"),
            everywhere: call.flags.on("all-namespaces"),
            subresource: text("subresource").unwrap_or_default(),
            files: files.iter().flat_map(|f| f.split(',')).map(str::to_owned).collect(),
            recursive: call.flags.on("recursive"),
            local: call.flags.on("local"),
            args: call.flags.args.clone(),
            ..Builder::default()
        }
    }

    /// Resolves the selection. Fails only if there is nothing to work on.
    pub(crate) async fn find(mut self, call: &Call) -> Result<Found, Vec<KubectlError>> {
        let mut errors = Vec::new();
        let sources = match call.flags.get("kustomize").filter(|k| !k.is_empty()) {
            Some(folder) if self.files.is_empty() => {
                let text = crate::cmd::kustomize::text(call, folder).await.map_err(|p| vec![p])?;
                let infos = self.stream(call, text.as_bytes(), folder).await;
                return Ok(Found { infos: self.selected(infos).map_err(|p| vec![p])?, single: false });
            }
            Some(_) => return Err(vec![KubectlError::text("only one of -f or -k can be specified")]),
            None => call.sources(&self.files, self.recursive, &mut errors),
        };
        if self.all && (self.selector.is_some() || self.fields.is_some()) {
            errors.push(KubectlError::text("setting 'all' parameter but found a non empty selector. "));
        }
        let split = split_arguments(&self.args).map_err(|p| errors.push(p)).unwrap_or_default();
        if let Split::Types(t) = &split {
            self.allow_empty_selector &= !t.is_empty();
        }
        if !errors.is_empty() {
            return Err(errors);
        }
        if !sources.is_empty() {
            return self.by_files(call, split, sources).await.map_err(|p| vec![p]);
        }
        self.by_arguments(call, split).await.map_err(|p| vec![p])
    }

    async fn by_files(&self, call: &Call, split: Split, sources: Vec<String>) -> Result<Found, KubectlError> {
        match split {
            Split::Types(t) if !t.is_empty() => {
                return Err(KubectlError::text(
                    "when paths, URLs, or stdin is provided as input, you may not specify resource arguments as well",
                ));
            }
            Split::Named(..) => {
                return Err(KubectlError::text(
                    "when paths, URLs, or stdin is provided as input, you may not specify resource arguments as well",
                ));
            }
            Split::Tuples(_) => {
                return Err(KubectlError::text(
                    "resource/name arguments cannot be provided when a path is specified",
                ));
            }
            Split::Types(_) => {}
        }
        let single = sources.len() == 1 && sources[0] != "-" && !is_url(&sources[0]);
        let mut infos = Vec::new();
        for source in sources {
            let documents = call.documents(&source, self.validate).await?;
            for d in documents {
                match d {
                    Ok(d) => self.flatten(call, d, &mut infos).await,
                    Err(p) => infos.push(Err(p)),
                }
            }
        }
        // Errors are reported after the usable objects.
        infos.sort_by_key(Result::is_err);
        Ok(Found { infos: self.selected(infos)?, single })
    }

    /// Filters objects from files by `-l`.
    fn selected(
        &self,
        mut infos: Vec<Result<Info, KubectlError>>,
    ) -> Result<Vec<Result<Info, KubectlError>>, KubectlError> {
        let Some(selector) = &self.selector else { return Ok(infos) };
        let parsed = apimachinery::selector::labels::Selector::parse(selector).map_err(|e| {
            KubectlError::text(format!("the provided selector {} is not valid: {e}", quote(selector)))
        })?;
        infos.retain(|i| {
            let labels = i.as_ref().ok().map(|i| i.object.at("metadata.labels"));
            labels.is_none_or(|l| parsed.matches_with(|k| l?.get(k)?.as_str()))
        });
        Ok(infos)
    }

    /// Decodes the objects of an in-memory manifest.
    pub(crate) async fn stream(
        &self,
        call: &Call,
        text: &[u8],
        source: &str,
    ) -> Vec<Result<Info, KubectlError>> {
        let mut infos = Vec::new();
        let (documents, error) = apimachinery::yaml::decode_stream(text);
        for (object, at) in documents.into_iter().filter(|d| !d.0.is_null()) {
            let text = String::from_utf8_lossy(text.get(at.range).unwrap_or_default()).into_owned();
            let at = trace::FileLine { path: None, line: at.line + 1 };
            self.flatten(call, Document { object, source: source.to_owned(), text, at }, &mut infos).await;
        }
        infos
            .extend(error.map(|e| Err(KubectlError::text(format!("error parsing {source}: {}", e.message)))));
        infos
    }

    /// Appends the document's object, or its `items` if it is a list.
    async fn flatten(&self, call: &Call, d: Document, infos: &mut Vec<Result<Info, KubectlError>>) {
        if d.object.items_at("items").is_empty() && d.object.get("items").and_then(Json::as_arr).is_none() {
            return infos.push(self.info(call, d, true).await);
        }
        let mut wait = vec![d.object.clone()];
        let mut items = Vec::new();
        // Upstream flattens nested lists breadth-first.
        let mut i = 0;
        while i < wait.len() {
            match wait[i].get("items").and_then(Json::as_arr).cloned() {
                Some(inner) => wait.extend(inner),
                None => items.push(wait[i].clone()),
            }
            i += 1;
        }
        for object in items {
            // The text is that of the whole list, and a copy for each item would take quadratic memory.
            let one = Document { object, source: d.source.clone(), text: String::new(), at: d.at.clone() };
            infos.push(self.info(call, one, false).await);
        }
    }

    async fn info(&self, call: &Call, d: Document, top: bool) -> Result<Info, KubectlError> {
        if let Some(e) = decode_error(&d.object) {
            let error = KubectlError::text(format!("unable to decode {}: {e}", quote(&d.source)));
            return Err(call.note_invalid(&d.object, d.at, error));
        }
        let resource = call.map_kind(&d, top).await?;
        let mut object = d.object;
        let (own, mut namespace) = (object.str_at("metadata.namespace").to_owned(), String::new());
        if self.local {
            namespace.clone_from(&own);
        } else if resource.namespaced {
            namespace = if own.is_empty() { call.namespace.clone() } else { own.clone() };
            let forced = call.flags.get("namespace").filter(|n| !n.is_empty() && !self.everywhere);
            if let Some(n) = forced.filter(|n| **n != namespace) {
                let error = KubectlError::text(format!(
                    "the namespace from the provided object {} does not match the namespace {}. You must pass \
                     '--namespace={namespace}' to perform this operation.",
                    quote(&namespace),
                    quote(n)
                ));
                return Err(call.note_invalid(&object, d.at, error));
            }
            object.set_at("metadata.namespace", namespace.as_str());
        } else {
            object.remove_at("metadata.namespace");
        }
        let effective = if namespace.is_empty() { &call.namespace } else { &namespace };
        let named = crate::notes::object_ref(&resource, effective, object.str_at("metadata.name"));
        call.add_note(trace::Note::Manifest(named, d.at));
        Ok(Info {
            resource,
            namespace,
            name: object.str_at("metadata.name").to_owned(),
            list: false,
            query: Vec::new(),
            subresource: self.subresource.clone(),
            object,
            source: d.source,
            text: d.text,
        })
    }

    async fn by_arguments(&self, call: &Call, split: Split) -> Result<Found, KubectlError> {
        let types = |t: &[String]| -> Vec<String> {
            t.iter().flat_map(|w| call.expand_category(w)).collect::<Vec<_>>()
        };
        let selecting = self.selector.is_some() || self.fields.is_some() || self.all;
        let named = |r: Resource, name: String| -> Result<Info, KubectlError> {
            let namespace = if r.namespaced {
                if self.everywhere {
                    return Err(KubectlError::text(
                        "a resource cannot be retrieved by name across all namespaces",
                    ));
                }
                call.namespace.clone()
            } else {
                String::new()
            };
            Ok(Info {
                resource: r,
                namespace,
                name,
                list: false,
                query: Vec::new(),
                subresource: self.subresource.clone(),
                object: Json::Null,
                source: String::new(),
                text: String::new(),
            })
        };
        match split {
            Split::Types(t) if t.is_empty() && !selecting => Err(KubectlError::text(NO_RESOURCE_SPECIFIED)),
            Split::Types(t) if t.is_empty() => {
                Err(KubectlError::text("at least one resource must be specified to use a selector"))
            }
            Split::Types(t) => {
                if !selecting && !self.allow_empty_selector {
                    for w in types(&t) {
                        call.map_word(&w).await?;
                    }
                    return Err(KubectlError::text("resource(s) were provided, but no name was specified"));
                }
                self.lists(call, &types(&t)).await
            }
            Split::Named(..) if selecting => {
                Err(KubectlError::text("name cannot be provided when a selector is specified"))
            }
            Split::Tuples(_) if selecting => Err(KubectlError::text(
                "selectors and the all flag cannot be used when passing resource/name arguments",
            )),
            Split::Named(t, names) => {
                let t = types(&[t]);
                if t.len() > 1 {
                    return Err(KubectlError::text("you must specify only one resource"));
                }
                let r = call.map_word(t.first().map_or("", String::as_str)).await?;
                let single = names.len() == 1;
                let infos = names.into_iter().map(|n| named(r.clone(), n).map(Ok));
                Ok(Found { infos: infos.collect::<Result<_, _>>()?, single })
            }
            Split::Tuples(tuples) => {
                let mut infos: Vec<Result<Info, KubectlError>> = Vec::new();
                let single = tuples.len() == 1;
                for (t, n) in tuples {
                    let r = call.map_word(&t).await?;
                    if let Some(Ok(first)) = infos.first()
                        && self.single_type
                        && first.resource != r
                    {
                        return Err(KubectlError::text("you may only specify a single resource type"));
                    }
                    infos.push(Ok(named(r, n)?));
                }
                Ok(Found { infos, single })
            }
        }
    }

    async fn lists(&self, call: &Call, words: &[String]) -> Result<Found, KubectlError> {
        if !self.subresource.is_empty() {
            return Err(KubectlError::text("subresource cannot be used when bulk resources are specified"));
        }
        if self.single_type && words.len() > 1 {
            return Err(KubectlError::text("you may only specify a single resource type"));
        }
        let mut found: Vec<Resource> = Vec::new();
        for w in words {
            let r = call.map_word(w).await?;
            if !found.contains(&r) {
                found.push(r);
            }
        }
        let mut query = Vec::new();
        query.extend(self.selector.clone().map(|s| ("labelSelector", s)));
        query.extend(self.fields.clone().map(|s| ("fieldSelector", s)));
        let info = |r: Resource| {
            let here = r.namespaced && !self.everywhere;
            Ok(Info {
                namespace: if here { call.namespace.clone() } else { String::new() },
                resource: r,
                name: String::new(),
                list: true,
                query: query.clone(),
                subresource: String::new(),
                object: Json::Null,
                source: String::new(),
                text: String::new(),
            })
        };
        Ok(Found { infos: found.into_iter().map(info).collect(), single: false })
    }
}

/// The syntax of the resource arguments.
#[derive(Debug)]
enum Split {
    /// `pods,svc`
    Types(Vec<String>),
    /// `pods a b`
    Named(String, Vec<String>),
    /// `pod/a svc/b`
    Tuples(Vec<(String, String)>),
}

impl Default for Split {
    fn default() -> Split {
        Split::Types(Vec::new())
    }
}

fn split_arguments(args: &[String]) -> Result<Split, KubectlError> {
    let unique = |word: &str| {
        let mut out: Vec<String> = Vec::new();
        for w in word.split(',') {
            if !out.iter().any(|o| o == w) {
                out.push(w.to_owned());
            }
        }
        out
    };
    let mut args = args.to_vec();
    if args.len() >= 2 {
        let types = unique(&args[0]);
        if types.len() > 1 {
            let names = args[1..].to_vec();
            args = types.iter().flat_map(|t| names.iter().map(move |n| format!("{t}/{n}"))).collect();
        }
    }
    let slashes = args.iter().filter(|a| a.contains('/')).count();
    if slashes > 0 && slashes != args.len() {
        return Err(KubectlError::text(
            "there is no need to specify a resource type as a separate argument when passing arguments in resource/name \
             form (e.g. 'kubectl get resource/<resource_name>' instead of 'kubectl get resource resource/<resource_name>'",
        ));
    }
    if slashes > 0 {
        let mut out = Vec::new();
        for a in &args {
            let parts: Vec<&str> = a.split('/').collect();
            let [t, n] = parts.as_slice() else {
                return Err(KubectlError::text(
                    "arguments in resource/name form may not have more than one slash",
                ));
            };
            if t.is_empty() || n.is_empty() || t.contains(',') {
                return Err(KubectlError::text(
                    "arguments in resource/name form must have a single resource and name",
                ));
            }
            out.push(((*t).to_owned(), (*n).to_owned()));
        }
        return Ok(Split::Tuples(out));
    }
    Ok(match args.split_first() {
        None => Split::Types(Vec::new()),
        Some((t, [])) => Split::Types(unique(t)),
        Some((t, names)) => Split::Named(t.clone(), names.to_vec()),
    })
}

/// Returns an error if `name` is not a valid path segment.
pub(crate) fn bad_name(name: &str) -> Option<KubectlError> {
    if name.is_empty() {
        return Some(KubectlError::text("resource name may not be empty"));
    }
    let errors = apimachinery::meta::is_path_segment_name(name);
    (!errors.is_empty())
        .then(|| KubectlError::text(format!("invalid resource name {}: [{}]", quote(name), errors.join(" "))))
}

impl Call {
    pub(crate) async fn get_object(&self, info: &Info) -> Result<Json, KubectlError> {
        self.get_as(info, "application/json", &[]).await
    }

    /// Fetches the object, without checking its namespace on NotFound.
    pub(crate) async fn get_plain(&self, info: &Info) -> Result<Json, KubectlError> {
        let req = Request::new("GET", info.target(&[])).with_header("Accept", "application/json");
        self.http.call(req, "", Some(info)).await
    }

    /// Fetches the object in the given media type.
    pub(crate) async fn get_as(
        &self,
        info: &Info,
        accept: &str,
        more: &[(&str, &str)],
    ) -> Result<Json, KubectlError> {
        if let Some(p) = bad_name(&info.name) {
            return Err(p);
        }
        let req = Request::new("GET", info.target(more)).with_header("Accept", accept);
        let got = self.http.call(req, "", Some(info)).await;
        // NotFound may mean that the namespace is missing.
        let check_namespace = !matches!(info.namespace.as_str(), "" | "default");
        if check_namespace && got.as_ref().is_err_and(|p| p.is(StatusReason::NotFound)) {
            let to = format!("/api/v1/namespaces/{}", escape(&info.namespace));
            let req = Request::new("GET", to).with_header("Accept", accept);
            self.http.concern(info);
            match self.http.call(req, "", None).await {
                Err(p) if p.is(StatusReason::NotFound) => return Err(p),
                _ => {}
            }
        }
        got
    }

    pub(crate) async fn get_pages(
        &self,
        info: &Info,
        accept: &str,
        chunk: i64,
        more: &[(&str, &str)],
    ) -> Result<Vec<Json>, KubectlError> {
        let limit = if chunk > 0 { chunk.to_string() } else { String::new() };
        let (mut pages, mut next) = (Vec::new(), String::new());
        loop {
            let mut q = more.to_vec();
            q.extend([("limit", limit.as_str()), ("continue", next.as_str())]);
            let req = Request::new("GET", info.target(&q)).with_header("Accept", accept);
            let page = self.http.call(req, "", Some(info)).await.map_err(|p| info.unable(p))?;
            next = page.str_at("metadata.continue").to_owned();
            pages.push(page);
            if next.is_empty() {
                return Ok(pages);
            }
        }
    }

    /// Fetches the objects and expands lists. Objects from files are fetched only if `latest` is set.
    pub(crate) async fn objects(
        &self,
        found: Vec<Result<Info, KubectlError>>,
        latest: bool,
    ) -> Vec<Result<Info, KubectlError>> {
        // Only commands with this flag read lists in pages.
        let pages = self.command.flags.iter().any(|f| f.0 == "chunk-size");
        let chunk = if pages { self.flags.int("chunk-size").unwrap_or(500) } else { 0 };
        let mut out = Vec::new();
        for info in found {
            let mut info = match info {
                Ok(i) => i,
                Err(p) => {
                    out.push(Err(p));
                    continue;
                }
            };
            if !info.list {
                if info.object.is_null() || latest {
                    match self.get_object(&info).await {
                        Ok(o) => info.object = o,
                        Err(p) => {
                            out.push(Err(p));
                            continue;
                        }
                    }
                }
                out.push(Ok(info));
                continue;
            }
            match self.get_pages(&info, "application/json", chunk, &[]).await {
                Err(p) => out.push(Err(p)),
                Ok(pages) => {
                    for o in pages.iter().flat_map(|p| p.items_at("items")) {
                        let mut object = o.clone();
                        object.set_at("apiVersion", info.resource.api_version());
                        object.set_at("kind", info.resource.kind.as_str());
                        let mut one = info.clone();
                        one.list = false;
                        one.query.clear();
                        one.name = object.str_at("metadata.name").to_owned();
                        one.namespace = object.str_at("metadata.namespace").to_owned();
                        one.object = object;
                        out.push(Ok(one));
                    }
                }
            }
        }
        out
    }
}
