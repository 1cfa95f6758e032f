//! Reads and decodes the files, URLs and standard input named by `-f`.

use crate::Call;
use crate::errors::KubectlError;
use apimachinery::json::Json;
use gocompat::strconv::quote;
use kube_client::transport::{ClientError, HttpClient};
use kube_client::url::Url;
use wire::http::Request;

/// An object decoded from a manifest.
#[derive(Clone, Debug)]
pub(crate) struct Document {
    pub(crate) object: Json,
    pub(crate) source: String,
    pub(crate) text: String,
    /// Where it starts.
    pub(crate) at: trace::FileLine,
}

pub(crate) fn is_url(file: &str) -> bool {
    file.starts_with("http://") || file.starts_with("https://")
}

const EXTENSIONS: [&str; 3] = [".json", ".yaml", ".yml"];

impl Call {
    /// Expands the files, directories and glob patterns of `-f`.
    pub(crate) fn sources(
        &self,
        named: &[String],
        recursive: bool,
        errors: &mut Vec<KubectlError>,
    ) -> Vec<String> {
        let fs = self.cmd.fs();
        let mut out: Vec<String> = Vec::new();
        for f in named {
            if f == "-" {
                if out.iter().any(|o| o == "-") {
                    errors.push(KubectlError::text("standard input cannot be used for multiple arguments"));
                }
                out.push(f.clone());
                continue;
            }
            if is_url(f) {
                out.push(f.clone());
                continue;
            }
            let matches = if fs.stat(&self.cmd.path(f)).is_ok() {
                vec![f.clone()]
            } else {
                let m = self.glob(f);
                if m.is_empty() {
                    errors.push(KubectlError::text(format!("the path {} does not exist", quote(f))));
                    continue;
                }
                m
            };
            for m in &matches {
                self.expand(m.trim_end_matches('/'), true, recursive, 0, &mut out);
            }
            if out.is_empty() && errors.is_empty() {
                errors.push(KubectlError::text(format!(
                    "error reading [{}]: recognized file extensions are [.json .yaml .yml]",
                    matches.join(" ")
                )));
            }
        }
        out
    }

    fn expand(&self, path: &str, top: bool, recursive: bool, depth: u32, out: &mut Vec<String>) {
        let full = self.cmd.path(path);
        if !self.cmd.fs().is_dir(&full) {
            if top || EXTENSIONS.iter().any(|e| path.ends_with(e)) {
                out.push(path.to_owned());
            }
            return;
        }
        if !top && !recursive || depth > 64 {
            return;
        }
        let mut names = self.cmd.fs().list(&full).unwrap_or_default();
        names.sort();
        // Clean the path, as Go's `filepath.Join` does.
        let parts =
            path.split('/').enumerate().filter(|(i, p)| *i == 0 && *p != "." || !["", "."].contains(p));
        let clean: Vec<&str> = parts.map(|p| p.1).collect();
        for n in names {
            let path = [&clean[..], &[n.as_str()]].concat().join("/");
            self.expand(&path, false, recursive, depth + 1, out);
        }
    }

    /// Expands wildcards in the last path component.
    fn glob(&self, pattern: &str) -> Vec<String> {
        let (folder, last) = pattern.rsplit_once('/').map_or((None, pattern), |(f, l)| (Some(f), l));
        if !last.contains(['*', '?', '[']) {
            return Vec::new();
        }
        let full = self.cmd.path(folder.unwrap_or("."));
        let mut names = self.cmd.fs().list(&full).unwrap_or_default();
        names.sort();
        let pattern: Vec<(char, bool)> = last.chars().map(|c| (c, false)).collect();
        names.retain(|n| shell::pattern::matches(&pattern, &n.chars().collect::<Vec<char>>()));
        names.into_iter().map(|n| folder.map_or(n.clone(), |f| format!("{f}/{n}"))).collect()
    }

    /// Downloads a URL, with three attempts.
    async fn download(&self, url: &str) -> Result<bytes::Bytes, KubectlError> {
        let parsed = Url::parse(url).map_err(|e| {
            KubectlError::text(format!("the URL passed to filename {} is not valid: {e}", quote(url)))
        })?;
        let mut client = HttpClient::new(self.cmd.sim(), self.cmd.process(), &parsed.addr());
        if parsed.https {
            client = client.with_tls();
        }
        let mut attempt = 1;
        loop {
            let request = Request::new("GET", &parsed.target).with_header("User-Agent", "Go-http-client/1.1");
            let error = match client.request(None, request).await {
                Ok(response) if response.status == 200 => return Ok(response.body),
                Ok(response) => {
                    let status = response.status;
                    let error = KubectlError::text(format!(
                        "unable to read URL {}, server reported {status} {}, status code={status}",
                        quote(url),
                        wire::http::reason(status)
                    ));
                    if status < 500 {
                        return Err(error);
                    }
                    error
                }
                Err(e) => {
                    if attempt == 3 && matches!(e, ClientError::Unknown(_)) {
                        self.add_note(trace::Note::NotModelled(trace::Gap::Download));
                    }
                    KubectlError::Url { verb: "Get".into(), url: url.to_owned(), error: e.to_string() }
                }
            };
            if attempt == 3 {
                return Err(error);
            }
            attempt += 1;
            self.cmd.sim().sleep(sim::Duration::from_secs(1)).await;
        }
    }

    /// Decodes a file's documents. An error replaces an invalid object or marks where parsing stopped.
    pub(crate) async fn documents(
        &self,
        file: &str,
        validate: bool,
    ) -> Result<Vec<Result<Document, KubectlError>>, KubectlError> {
        let data = match file {
            "-" => self.cmd.read_file(file).await.map_err(KubectlError::Text)?,
            url if is_url(url) => self.download(url).await?,
            f => self
                .cmd
                .fs()
                .read(&self.cmd.path(f))
                .map_err(|e| KubectlError::text(format!("open {f}: {}", e.to_string().to_lowercase())))?,
        };
        let source = if file == "-" { "STDIN" } else { file };
        let data = apimachinery::yaml::transcoded(&data);
        let (documents, error) = apimachinery::yaml::decode_stream(&data);
        let mut out = Vec::new();
        for (object, at) in documents {
            if object.is_null() {
                continue;
            }
            if validate && self.flags.get("validate").is_none_or(|v| !matches!(v, "false" | "ignore")) {
                if let Some(e) = self.download_schema().await {
                    out.push(Err(KubectlError::text(format!(
                        "error validating {}: error validating data: {e}; if you choose to ignore these errors, turn \
                         validation off with --validate=false",
                        quote(source)
                    ))));
                    return Ok(out);
                }
                if let Some(e) = type_error(&object) {
                    let error = KubectlError::text(format!(
                        "error validating {}: error validating data: {e}; if you choose to ignore these errors, turn \
                         validation off with --validate=false",
                        quote(source)
                    ));
                    out.push(Err(self.note_invalid(&object, self.file_line(file, at.line + 1), error)));
                    return Ok(out);
                }
            }
            let text = String::from_utf8_lossy(data.get(at.range).unwrap_or_default()).into_owned();
            let at = self.file_line(file, at.line + 1);
            out.push(Ok(Document { object, source: source.to_owned(), text, at }));
        }
        if let Some(e) = error {
            let error = KubectlError::text(format!("error parsing {source}: {}", e.message));
            out.push(Err(self.note_invalid(&Json::Null, self.file_line(file, e.line.unwrap_or(1)), error)));
        }
        Ok(out)
    }
}

/// Returns the validation error for a missing or invalid `apiVersion` or `kind`.
pub(crate) fn type_error(object: &Json) -> Option<String> {
    if object.as_obj().is_none() {
        return Some("invalid object to validate".into());
    }
    let mut errors = Vec::new();
    for key in ["apiVersion", "kind"] {
        match object.get(key) {
            None | Some(Json::Null) => errors.push(format!("{key} not set")),
            Some(Json::Str(s)) if s.is_empty() => errors.push(format!("{key} not set")),
            Some(Json::Str(_)) => {}
            Some(_) => errors.push(format!("{key} isn't string type")),
        }
    }
    let version = object.str_at("apiVersion");
    if errors.is_empty() && version.matches('/').count() > 1 {
        errors.push(format!("unexpected GroupVersion string: {version}"));
    }
    match errors.as_slice() {
        [] => None,
        [one] => Some(one.clone()),
        many => Some(format!("[{}]", many.join(", "))),
    }
}

/// Returns the decoding error for a missing kind or mistyped metadata.
pub(crate) fn decode_error(object: &Json) -> Option<String> {
    let kind = match object {
        Json::Obj(_) => "",
        Json::Str(_) => "string",
        Json::Bool(_) => "bool",
        Json::Arr(_) => "array",
        _ => "number",
    };
    if !kind.is_empty() {
        return Some(format!("json: cannot unmarshal {kind} into Go value of type unstructured.detector"));
    }
    if object.str_at("kind").is_empty() {
        return Some(format!("Object 'Kind' is missing in '{}'", object.to_text()));
    }
    if object.str_at("apiVersion").is_empty() {
        return Some(format!("Object 'apiVersion' is missing in '{}'", object.to_text()));
    }
    let meta = object.get("metadata")?;
    let wrong = |v: &Json, field: &str, ty: &str| {
        let (owner, dot) = if field.is_empty() { ("metadataOnlyObject", "") } else { ("ObjectMeta", ".") };
        Some(format!(
            "json: cannot unmarshal {} into Go struct field {owner}.metadata{dot}{field} of type {ty}",
            v.kind_name()
        ))
    };
    let fields = match meta {
        Json::Null => return None,
        Json::Obj(m) => m,
        other => return wrong(other, "", "v1.ObjectMeta"),
    };
    let mut first = None;
    for (k, v) in fields.iter().filter(|f| !f.1.is_null()) {
        let e = match k.as_str() {
            "name" | "generateName" | "namespace" | "selfLink" | "uid" | "resourceVersion" => {
                let ty = if k == "uid" { "types.UID" } else { "string" };
                v.as_str().is_none().then(|| wrong(v, k, ty)).flatten()
            }
            "generation" | "deletionGracePeriodSeconds" => {
                v.as_int().is_none().then(|| wrong(v, k, "int64")).flatten()
            }
            "labels" | "annotations" => match v {
                Json::Obj(m) => {
                    let bad = m.values().find(|v| !matches!(v, Json::Str(_) | Json::Null));
                    bad.and_then(|b| wrong(b, k, "string"))
                }
                other => wrong(other, k, "map[string]string"),
            },
            "finalizers" => match v {
                Json::Arr(a) => a.iter().find(|v| v.as_str().is_none()).and_then(|b| wrong(b, k, "string")),
                other => wrong(other, k, "[]string"),
            },
            "ownerReferences" if v.as_arr().is_none() => wrong(v, k, "[]v1.OwnerReference"),
            "managedFields" if v.as_arr().is_none() => wrong(v, k, "[]v1.ManagedFieldsEntry"),
            "creationTimestamp" | "deletionTimestamp" => match v {
                // An invalid timestamp aborts decoding immediately.
                Json::Str(s) => {
                    if let Err(e) = apimachinery::time::Time::parse(s) {
                        return Some(e);
                    }
                    None
                }
                other => return wrong(other, k, "string"),
            },
            _ => None,
        };
        first = first.or(e);
    }
    first
}
