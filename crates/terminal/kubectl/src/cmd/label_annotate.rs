//! `kubectl label` and `kubectl annotate`: keys set and removed by a merge patch.

use crate::errors::{KubectlError, done};
use crate::options::DryRun;
use crate::printers::ObjectPrinter;
use crate::resource::builder::{Builder, Info};
use crate::{Call, ExitError, RunResult};
use apimachinery::json::{Json, Map};
use gocompat::pflag::{Flag, FlagType};
use gocompat::strconv::quote;
use trace::ObjectResult;

pub(crate) const FLAGS: &[Flag] = &[
    ("all", ' ', FlagType::Bool),
    ("all-namespaces", 'A', FlagType::Bool),
    ("allow-missing-template-keys", ' ', FlagType::Bool),
    ("dry-run", ' ', FlagType::Optional("unchanged")),
    ("field-manager", ' ', FlagType::String),
    ("field-selector", ' ', FlagType::String),
    ("filename", 'f', FlagType::String),
    ("kustomize", 'k', FlagType::String),
    ("list", ' ', FlagType::Bool),
    ("local", ' ', FlagType::Bool),
    ("output", 'o', FlagType::String),
    ("overwrite", ' ', FlagType::Bool),
    ("record", ' ', FlagType::Bool),
    ("recursive", 'R', FlagType::Bool),
    ("resource-version", ' ', FlagType::String),
    ("selector", 'l', FlagType::String),
    ("show-managed-fields", ' ', FlagType::Bool),
    ("template", ' ', FlagType::String),
];

/// `kubectl label`
pub(crate) async fn label(call: &Call) -> RunResult {
    MetadataChange { labels: true, ..MetadataChange::default() }.run(call).await
}

/// `kubectl annotate`
pub(crate) async fn annotate(call: &Call) -> RunResult {
    MetadataChange::default().run(call).await
}

#[derive(Default)]
struct MetadataChange {
    labels: bool,
    set: Map,
    remove: Vec<String>,
}

impl MetadataChange {
    fn word(&self) -> &'static str {
        if self.labels { "label" } else { "annotation" }
    }

    fn field(&self) -> &'static str {
        if self.labels { "labels" } else { "annotations" }
    }

    /// Splits arguments into resources and changes. Resources must come first.
    fn split(&self, args: &[String]) -> Result<(Vec<String>, Vec<String>), KubectlError> {
        let (mut resources, mut changes) = (Vec::new(), Vec::new());
        for a in args {
            let is = a.contains('=') && !a.starts_with('=') || a.ends_with('-') && a != "-";
            if changes.is_empty() && !is {
                resources.push(a.clone());
            } else if is {
                changes.push(a.clone());
            } else {
                return Err(KubectlError::text(format!(
                    "all resources must be specified before {} changes: {a}",
                    self.word()
                )));
            }
        }
        Ok((resources, changes))
    }

    fn parse(&mut self, changes: &[String]) -> Result<(), KubectlError> {
        for c in changes {
            if let Some((k, v)) = c.split_once('=') {
                if self.labels {
                    if v.contains('=') {
                        return Err(KubectlError::text(format!("invalid label spec: {c}")));
                    }
                    let errors = apimachinery::meta::is_valid_label_value(v);
                    if !errors.is_empty() {
                        return Err(KubectlError::text(format!(
                            "invalid label value: {}: {}",
                            quote(c),
                            errors.join(";")
                        )));
                    }
                }
                self.set.insert(k.to_owned(), v.into());
            } else {
                self.remove.push(c[..c.len() - 1].to_owned());
            }
        }
        let both: Vec<String> =
            self.remove.iter().filter(|r| self.set.contains_key(*r)).map(|r| quote(r)).collect();
        match (self.labels, both.as_slice()) {
            (_, []) => Ok(()),
            (true, _) => {
                Err(KubectlError::text("can not both modify and remove a label in the same command"))
            }
            (false, b) => Err(KubectlError::text(format!(
                "can not both modify and remove the following annotation(s) in the same command: {}",
                b.join(", ")
            ))),
        }
    }

    async fn run(mut self, call: &Call) -> RunResult {
        let dry = call.dry_run_mode().await?;
        let form = ObjectPrinter::of_objects(call)?;
        let (resources, changes) = self.split(&call.flags.args)?;
        self.parse(&changes)?;
        let list = call.flags.on("list");
        if list && form.is_some() {
            return Err(ExitError::error("--list and --output may not be specified together"));
        }
        let some = |f: &str| call.flags.get(f).is_some_and(|v| !v.is_empty());
        for f in ["selector", "field-selector"] {
            if call.flags.on("all") && some(f) {
                return Err(ExitError::error(format!("cannot set --all and --{f} at the same time")));
            }
        }
        let here = call.flags.on("local");
        if here && dry == DryRun::Server {
            return Err(ExitError::error(
                "cannot specify --local and --dry-run=server - did you mean --dry-run=client?",
            ));
        }
        if resources.is_empty()
            && call.flags.get("filename").is_none()
            && call.flags.get("kustomize").is_none()
        {
            return Err(ExitError::error(
                "one or more resources must be specified as <resource> <name> or <resource>/<name>",
            ));
        }
        if self.set.is_empty() && self.remove.is_empty() && !list {
            return Err(ExitError::error(format!("at least one {} update is required", self.word())));
        }
        let mut builder = Builder::of(call);
        builder.args = resources;
        builder.allow_empty_selector = builder.all;
        builder.all = false;
        let found = match builder.find(call).await {
            Ok(f) => f,
            Err(errors) => return done(errors),
        };
        let version = call.flags.get("resource-version").filter(|v| !v.is_empty());
        if version.is_some() && !found.single {
            return Err(ExitError::error("--resource-version may only be used with a single resource"));
        }
        let single = found.single;
        let infos = if here { found.infos } else { call.objects(found.infos, true).await };
        let mut errors = Vec::new();
        for info in infos {
            let marked = match info {
                Ok(i) if list => self.list(call, &i, single).await,
                Ok(i) => self.one(call, i, form.as_ref(), dry, version).await,
                Err(p) => Err(p),
            };
            match marked {
                Ok(()) => {}
                Err(p @ KubectlError::Closed(_)) => return Err(p.into()),
                Err(p) => errors.push(p),
            }
        }
        done(errors)
    }

    async fn list(&self, call: &Call, info: &Info, single: bool) -> Result<(), KubectlError> {
        let mut out = String::new();
        let indent = if single { "" } else { " " };
        if !single {
            let r = &info.resource;
            out += &format!("Listing {} for {}.{}/{}:\n", self.field(), r.kind, r.group, info.name);
        }
        let have = info.object.at("metadata").and_then(|m| m.get(self.field())).and_then(Json::as_obj);
        for (k, v) in have.into_iter().flatten() {
            out += &format!("{indent}{k}={}\n", v.as_str().unwrap_or_default());
        }
        Ok(call.cmd.out(out).await?)
    }

    async fn one(
        &self,
        call: &Call,
        mut info: Info,
        form: Option<&ObjectPrinter>,
        dry: DryRun,
        version: Option<&str>,
    ) -> Result<(), KubectlError> {
        let have = info.object.at("metadata").and_then(|m| m.get(self.field())).and_then(Json::as_obj);
        let have = have.cloned().unwrap_or_default();
        if self.labels && dry != DryRun::Client {
            for r in self.remove.iter().filter(|r| !have.contains_key(*r)) {
                call.cmd.out(format!("label {} not found.\n", quote(r))).await?;
            }
        }
        if !call.flags.on("overwrite") {
            self.check_overwrite(&have)?;
        }
        let mut change = Map::new();
        for (k, v) in &self.set {
            if have.get(k) != Some(v) {
                change.insert(k.clone(), v.clone());
            }
        }
        let added = !change.is_empty();
        for r in self.remove.iter().filter(|r| have.contains_key(*r)) {
            change.insert(r.clone(), Json::Null);
        }
        let removed = change.values().any(Json::is_null);
        if added || removed || !self.labels {
            self.send(call, &mut info, &have, change, dry, version).await?;
        }
        if dry == DryRun::None && !call.flags.on("local") {
            let manager = if self.labels { "kubectl-label" } else { "kubectl-annotate" };
            info.object = call.record_by_patch(&info, manager, info.object.clone()).await?;
        }
        let what = match (self.labels, added, removed) {
            (false, ..) => "annotated",
            (true, true, true) => "modified",
            (true, true, false) => "labeled",
            (true, false, true) => "unlabeled",
            (true, false, false) => "not labeled",
        };
        let result = if added || removed { ObjectResult::Updated } else { ObjectResult::Unchanged };
        call.report(form, &info.resource, &info.object, (result, what), dry).await
    }

    fn check_overwrite(&self, have: &Map) -> Result<(), KubectlError> {
        let mut found: Vec<String> = Vec::new();
        // The change cause can always be overwritten.
        let free = |k: &String| !self.labels && k == "kubernetes.io/change-cause";
        for (k, v) in self.set.iter().filter(|(k, _)| !free(k)) {
            if let Some(h) = have.get(k).filter(|h| *h != v) {
                found.push(format!("'{k}' already has a value ({})", h.as_str().unwrap_or_default()));
            }
        }
        if found.is_empty() {
            return Ok(());
        }
        if !self.labels {
            return Err(KubectlError::text(format!(
                "--overwrite is false but found the following declared annotation(s): {}",
                found.join("; ")
            )));
        }
        let each: Vec<String> = found.iter().map(|f| format!("{f}, and --overwrite is false")).collect();
        match each.as_slice() {
            [one] => Err(KubectlError::text(one.clone())),
            many => Err(KubectlError::Raw(many.join("\n"))),
        }
    }

    async fn send(
        &self,
        call: &Call,
        info: &mut Info,
        have: &Map,
        change: Map,
        dry: DryRun,
        version: Option<&str>,
    ) -> Result<(), KubectlError> {
        let path = format!("metadata.{}", self.field());
        if dry == DryRun::Client || call.flags.on("local") {
            let mut now = have.clone();
            for (k, v) in change {
                if v.is_null() {
                    now.remove(&k);
                } else {
                    now.insert(k, v);
                }
            }
            info.object.set_at(&path, now);
            return Ok(());
        }
        let mut patch = Json::obj();
        if !change.is_empty() {
            patch.set_at(&path, change);
        }
        if let Some(v) = version {
            patch.set_at("metadata.resourceVersion", v);
        }
        let manager = if self.labels { "kubectl-label" } else { "kubectl-annotate" };
        let to = info.target(&call.write_query(manager, "", dry));
        let content = "application/merge-patch+json";
        info.object = call.http.put("PATCH", &to, content, &patch, "", info).await?;
        Ok(())
    }
}
