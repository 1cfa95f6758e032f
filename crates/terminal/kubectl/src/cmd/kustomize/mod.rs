//! `kubectl kustomize` and `-k`, following `sigs.k8s.io/kustomize/api`.
//!
//! Resources and generated objects pass through the transformers, innermost kustomization first. Then hash
//! suffixes are added, references are updated and the objects are sorted.

mod generate;
mod name_references;
mod transform;

use crate::errors::KubectlError;
use crate::{Call, ExitError, RunResult};
use apimachinery::catalog::Gvk;
use apimachinery::json::Json;
use gocompat::pflag::{Flag, FlagType};
use gocompat::strconv::quote;

pub(crate) const FLAGS: &[Flag] = &[
    ("enable-alpha-plugins", ' ', FlagType::NotModelledBool),
    ("enable-helm", ' ', FlagType::NotModelledBool),
    ("load-restrictor", ' ', FlagType::String),
    ("output", 'o', FlagType::String),
    ("reorder", ' ', FlagType::String),
];

const FILES: [&str; 3] = ["kustomization.yaml", "kustomization.yml", "Kustomization"];
/// Maximum nesting depth of kustomizations.
const DEPTH: u32 = 32;
/// Supported fields, followed by those that are not modelled.
const KNOWN: [&str; 24] = [
    "apiVersion",
    "bases",
    "commonAnnotations",
    "commonLabels",
    "components",
    "configMapGenerator",
    "crds",
    "generatorOptions",
    "imageTags",
    "images",
    "kind",
    "labels",
    "metadata",
    "namePrefix",
    "nameSuffix",
    "namespace",
    "patches",
    "patchesJson6902",
    "patchesStrategicMerge",
    "replicas",
    "resources",
    "secretGenerator",
    "sortOptions",
    "openapi",
];
const MISSING: [&str; 11] = [
    "buildMetadata",
    "configurations",
    "generators",
    "helmChartInflationGenerator",
    "helmCharts",
    "helmGlobals",
    "inventory",
    "replacements",
    "transformers",
    "validators",
    "vars",
];
/// Deprecated fields and their replacements.
const DEPRECATED_FIELDS: [(&str, &str); 5] = [
    ("bases", "resources"),
    ("commonLabels", "labels"),
    ("imageTags", "images"),
    ("patchesJson6902", "patches"),
    ("patchesStrategicMerge", "patches"),
];
/// Kinds that sort first in the output.
const FIRST: [&str; 22] = [
    "Namespace",
    "ResourceQuota",
    "StorageClass",
    "CustomResourceDefinition",
    "ServiceAccount",
    "PodSecurityPolicy",
    "Role",
    "ClusterRole",
    "RoleBinding",
    "ClusterRoleBinding",
    "ConfigMap",
    "Secret",
    "Endpoints",
    "Service",
    "LimitRange",
    "PriorityClass",
    "PersistentVolume",
    "PersistentVolumeClaim",
    "Deployment",
    "StatefulSet",
    "CronJob",
    "PodDisruptionBudget",
];
const LAST: [&str; 2] = ["MutatingWebhookConfiguration", "ValidatingWebhookConfiguration"];

type BuildError = String;

/// A resource being transformed.
struct Res {
    object: Json,
    /// Name history, oldest first.
    names: Vec<String>,
    /// Whether the name gets a hash suffix.
    hashed: bool,
}

impl Res {
    fn new(object: Json) -> Res {
        Res { names: vec![object.str_at("metadata.name").to_owned()], object, hashed: false }
    }

    fn kind(&self) -> &str {
        self.object.str_at("kind")
    }

    fn name(&self) -> &str {
        self.object.str_at("metadata.name")
    }

    fn namespace(&self) -> &str {
        self.object.str_at("metadata.namespace")
    }

    fn rename(&mut self, name: &str) {
        self.object.set_at("metadata.name", name);
        self.names.push(name.to_owned());
    }

    /// `Deployment.v1.apps/web.[noNs]`
    fn id(&self) -> String {
        let g = Gvk::from_api_version(self.object.str_at("apiVersion"), self.kind());
        let or = |s: &str, none: &str| if s.is_empty() { none.to_owned() } else { s.to_owned() };
        format!(
            "{}.{}.{}/{}.{}",
            g.kind,
            or(&g.version, "[noVer]"),
            or(&g.group, "[noGrp]"),
            self.names[0],
            or(self.namespace(), "[noNs]")
        )
    }

    /// Returns the sort position.
    fn place(&self) -> (i32, String, String) {
        let at = |l: &[&str]| l.iter().position(|k| *k == self.kind()).map(|i| i as i32);
        let rank = at(&FIRST).map(|i| i - FIRST.len() as i32).or(at(&LAST).map(|i| i + 1)).unwrap_or(0);
        let g = Gvk::from_api_version(self.object.str_at("apiVersion"), self.kind());
        let group = if g.group.is_empty() { "~G" } else { &g.group };
        let namespace = if self.namespace().is_empty() { "~X" } else { self.namespace() };
        (rank, format!("{group}_{}_{}", g.version, g.kind), format!("{namespace}|{}", self.name()))
    }
}

struct Kustomization<'a> {
    call: &'a Call,
    /// Absolute path of the directory.
    path: String,
}

impl Kustomization<'_> {
    fn full(&self, file: &str) -> String {
        shell::Fs::resolve(&self.path, file)
    }

    fn read(&self, file: &str) -> Result<Vec<u8>, BuildError> {
        let full = self.full(file);
        let read = self.call.cmd.fs().read(&full);
        read.map(|d| d.to_vec()).map_err(|e| match e {
            shell::FsError::IsDirectory => format!("read {full}: is a directory"),
            shell::FsError::NotFound => {
                format!("evalsymlink failure on '{full}' : lstat {full}: no such file or directory")
            }
            e => format!("open {full}: {}", e.to_string().to_lowercase()),
        })
    }

    /// Loads and validates the kustomization file.
    fn file(&self, notes: &mut Vec<String>) -> Result<Json, BuildError> {
        let found: Vec<&str> = FILES.into_iter().filter(|f| self.read(f).is_ok()).collect();
        let name = match found.as_slice() {
            [] => {
                return Err(format!(
                    "unable to find one of 'kustomization.yaml', 'kustomization.yml' or 'Kustomization' in directory '{}'",
                    self.path
                ));
            }
            [one] => *one,
            _ => return Err(format!("Found multiple kustomization files under: {}\n", self.path)),
        };
        let file = apimachinery::yaml::to_json(&self.read(name)?)
            .map_err(|e| format!("invalid Kustomization: {}", e.message))?;
        let fields = file.as_obj().filter(|m| !m.is_empty()).ok_or("kustomization.yaml is empty")?;
        for field in fields.keys() {
            if MISSING.contains(&field.as_str()) {
                return Err(self.call.not_modelled(format!("{field} of a kustomization")).message());
            }
            if !KNOWN.contains(&field.as_str()) {
                return Err(format!("invalid Kustomization: json: unknown field {}", quote(field)));
            }
        }
        // An unquoted tag such as 1.20 parses as a number.
        for image in file.items_at("images") {
            for field in ["name", "newName", "newTag", "digest", "tagSuffix"] {
                let found = match image.get(field) {
                    None | Some(Json::Null | Json::Str(_)) => continue,
                    Some(Json::Bool(_)) => "bool",
                    Some(Json::Obj(_)) => "object",
                    Some(Json::Arr(_)) => "array",
                    Some(_) => "number",
                };
                return Err(format!(
                    "invalid Kustomization: json: cannot unmarshal {found} into Go struct field Image.images.{field} of type string"
                ));
            }
        }
        for (old, new) in DEPRECATED_FIELDS.iter().filter(|o| fields.contains_key(o.0)) {
            notes.push(format!(
                "# Warning: '{old}' is deprecated. Please use '{new}' instead. Run 'kustomize edit fix' to update your \
                 Kustomization automatically."
            ));
        }
        Ok(file)
    }

    /// Loads and transforms the resources. For a component, `all` holds the parent's resources.
    fn build(&self, mut all: Vec<Res>, depth: u32, notes: &mut Vec<String>) -> Result<Vec<Res>, BuildError> {
        if depth > DEPTH {
            return Err(self.call.not_modelled("kustomizations nested so deeply").message());
        }
        let file = self.file(notes)?;
        let texts =
            |f: &str| file.items_at(f).iter().filter_map(Json::as_str).map(str::to_owned).collect::<Vec<_>>();
        for path in texts("resources").into_iter().chain(texts("bases")) {
            let more =
                self.resource(&path, depth, notes).map_err(|e| format!("accumulating resources: {e}"))?;
            for r in more {
                if let Some(old) = all.iter().find(|o| o.id() == r.id() && o.name() == r.name()) {
                    let id = old.id();
                    return Err(format!(
                        "accumulating resources: accumulation err='merging resources from '{path}': may not add resource \
                         with an already registered id: {id}'"
                    ));
                }
                all.push(r);
            }
        }
        generate::run(self, &file, &mut all)?;
        for path in texts("components") {
            let folder = Kustomization { call: self.call, path: self.full(&path) };
            all = folder.build(all, depth + 1, notes).map_err(|e| format!("accumulating components: {e}"))?;
        }
        transform::run(self, &file, &mut all)?;
        Ok(all)
    }

    /// Loads the resources of a file or a nested kustomization.
    fn resource(&self, path: &str, depth: u32, notes: &mut Vec<String>) -> Result<Vec<Res>, BuildError> {
        if path.starts_with("http://") || path.starts_with("https://") || path.starts_with("github.com/") {
            return Err(self.call.not_modelled(format!("the remote resource {path}")).message());
        }
        let full = self.full(path);
        if self.call.cmd.fs().is_dir(&full) {
            let folder = Kustomization { call: self.call, path: full.clone() };
            return folder.build(Vec::new(), depth + 1, notes).map_err(|e| {
                format!(
                    "accumulation err='accumulating resources from '{path}': read {full}: is a directory': recursed \
                     accumulation of path '{full}': {e}"
                )
            });
        }
        let data = self.read(path).map_err(|e| {
            format!(
                "accumulation err='accumulating resources from '{path}': {e}': must build at directory: not a valid \
                 directory: evalsymlink failure on '{full}' : lstat {full}: no such file or directory"
            )
        })?;
        let (documents, error) = apimachinery::yaml::decode_stream(&data);
        if let Some(e) = error {
            let text = format!("accumulating resources from '{path}': MalformedYAMLError: {}", e.message);
            return Err(format!("accumulation err='{text} in File: {path}'"));
        }
        let mut out = Vec::new();
        for (object, _) in documents.into_iter().filter(|d| !d.0.is_null()) {
            match object.get("items").and_then(Json::as_arr) {
                Some(items) => out.extend(items.iter().cloned().map(Res::new)),
                None => out.push(Res::new(object)),
            }
        }
        match out.iter().find(|r| r.kind().is_empty() || r.name().is_empty()) {
            None => Ok(out),
            Some(r) => {
                let what = if r.kind().is_empty() { "kind" } else { "metadata.name" };
                let object = r.object.to_text();
                Err(format!("accumulating resources from '{path}': missing {what} in object {object}"))
            }
        }
    }
}

/// Builds a kustomization directory as YAML.
pub(crate) async fn text(call: &Call, folder: &str) -> Result<String, KubectlError> {
    if folder.contains("://") || folder.starts_with("github.com/") {
        return Err(call.not_modelled("kustomizations from a URL"));
    }
    let path = call.cmd.path(folder);
    if !call.cmd.fs().is_dir(&path) {
        let text = match call.cmd.fs().stat(&path) {
            Ok(_) => format!("must build at directory: '{folder}': file is not directory"),
            Err(_) => format!(
                "must build at directory: not a valid directory: evalsymlink failure on '{folder}' : lstat {path}: no such \
                 file or directory"
            ),
        };
        return Err(KubectlError::text(text));
    }
    let mut notes = Vec::new();
    let built = Kustomization { call, path }.build(Vec::new(), 0, &mut notes);
    for n in notes {
        call.note(n).await?;
    }
    let mut all = built.map_err(|e| match e.find("not modelled here") {
        Some(at) => KubectlError::Raw(e[at..].to_owned()),
        None => KubectlError::Text(e),
    })?;
    for r in all.iter_mut().filter(|r| r.hashed) {
        let name = format!("{}-{}", r.name(), generate::hash(&r.object));
        r.rename(&name);
    }
    name_references::follow(&mut all);
    all.sort_by_cached_key(Res::place);
    let texts: Vec<String> = all.iter().map(|r| apimachinery::yaml::from_json(&r.object)).collect();
    Ok(texts.join("---\n"))
}

pub(crate) async fn kustomize(call: &Call) -> RunResult {
    let folder = match call.flags.args.as_slice() {
        [] => ".",
        [one] => one,
        _ => return Err(ExitError::error("specify one path to kustomization.yaml")),
    };
    let text = text(call, folder).await?;
    match call.flags.get("output").filter(|o| !o.is_empty()) {
        None => call.cmd.out(text).await?,
        Some(file) => {
            let written = call.cmd.fs().write(&call.cmd.path(file), text.as_bytes());
            written
                .map_err(|e| ExitError::error(format!("open {file}: {}", e.to_string().to_lowercase())))?;
        }
    }
    Ok(0)
}
