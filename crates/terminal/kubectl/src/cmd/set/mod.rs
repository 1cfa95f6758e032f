//! Shared by the `kubectl set` commands, which send strategic merge patches.

pub(crate) mod env;
pub(crate) mod image;
pub(crate) mod resources;
pub(crate) mod selector;
pub(crate) mod serviceaccount;
pub(crate) mod subject;

use crate::errors::{KubectlError, done};
use crate::options::DryRun;
use crate::printers::ObjectPrinter;
use crate::resource::builder::{Builder, Info};
use crate::{Call, ExitError, RunResult};
use apimachinery::json::Json;
use gocompat::pflag::{Flag, FlagType};

/// Combines a subcommand's flags with the common `set` flags.
macro_rules! flags {
    ($($own:expr),* $(,)?) => {
        &[
            ("all", ' ', FlagType::Bool),
            ("allow-missing-template-keys", ' ', FlagType::Bool),
            ("dry-run", ' ', FlagType::Optional("unchanged")),
            ("field-manager", ' ', FlagType::String),
            ("filename", 'f', FlagType::String),
            ("kustomize", 'k', FlagType::String),
            ("local", ' ', FlagType::Bool),
            ("output", 'o', FlagType::String),
            ("record", ' ', FlagType::Bool),
            ("recursive", 'R', FlagType::Bool),
            ("selector", 'l', FlagType::String),
            ("show-managed-fields", ' ', FlagType::Bool),
            ("template", ' ', FlagType::String),
            $($own),*
        ]
    };
}
use flags;
use trace::ObjectResult;

pub(crate) const PLAIN: &[Flag] = flags!();

const LOCAL: &str = "error: you must specify resources by --filename when --local is set.\nExample resource specifications \
    include:\n   '-f rsrc.yaml'\n   '--filename=rsrc.json'";
const NO_RESOURCE: &str = "one or more resources must be specified as <resource> <name> or <resource>/<name>";

/// Whether anything was set, or an error message.
type Changed = Result<bool, String>;

/// The objects and output options of a `set` command.
struct Setting<'a> {
    call: &'a Call,
    form: Option<ObjectPrinter>,
    dry: DryRun,
    /// `--local`: changes are not sent to the server.
    local: bool,
    /// Whether unchanged objects are also reported as updated.
    unchanged_too: bool,
    infos: Vec<Info>,
}

impl<'a> Setting<'a> {
    /// Finds the objects that `args` and the flags name.
    async fn of(call: &'a Call, args: &[String]) -> Result<Setting<'a>, ExitError> {
        let dry = call.dry_run_mode().await?;
        let form = ObjectPrinter::of_objects(call)?;
        let local = call.flags.on("local");
        if local && !args.is_empty() {
            return Err(KubectlError::text(LOCAL).into());
        }
        let mut builder = Builder::of(call);
        builder.args = args.to_vec();
        let found = match builder.find(call).await {
            Ok(f) if local => f.infos,
            Ok(f) => call.objects(f.infos, true).await,
            Err(errors) => return done(errors).and(Err(ExitError(1, String::new()))),
        };
        let (mut infos, mut errors) = (Vec::new(), Vec::new());
        for i in found {
            match i {
                Ok(i) => infos.push(i),
                Err(p) => errors.push(p),
            }
        }
        done(errors)?;
        Ok(Setting { call, form, dry, local, unchanged_too: false, infos })
    }

    /// Rejects conflicting flags.
    fn check(&self) -> Result<(), KubectlError> {
        let selects = self.call.flags.get("selector").is_some_and(|s| !s.is_empty());
        if self.local && self.dry == DryRun::Server {
            return Err(KubectlError::text(
                "cannot specify --local and --dry-run=server - did you mean --dry-run=client?",
            ));
        }
        if self.call.flags.on("all") && selects {
            return Err(KubectlError::text("cannot set --all and --selector at the same time"));
        }
        Ok(())
    }

    /// Applies `change` to each object. `failed` prefixes server errors.
    async fn run(
        self,
        what: &str,
        failed: &str,
        mut errors: Vec<KubectlError>,
        mut change: impl FnMut(&mut Json, &mut Vec<KubectlError>) -> Changed,
    ) -> RunResult {
        for mut info in self.infos {
            let (mut new, earlier_errors) = (info.object.clone(), errors.len());
            match change(&mut new, &mut errors) {
                Ok(true) => drop(self.call.record(&mut new)),
                Ok(false) => continue,
                Err(e) => {
                    let name = format!("{}/{}", info.resource.resource, info.name);
                    errors.push(KubectlError::text(format!("error: {name} {e}\n")));
                    continue;
                }
            }
            let patch = match apimachinery::patch::create_two_way(&info.resource.gvk(), &info.object, &new) {
                Ok(p) => p,
                Err(e) => {
                    errors.push(KubectlError::text(e.to_string()));
                    continue;
                }
            };
            if patch.as_obj().is_some_and(|p| p.is_empty()) && !self.unchanged_too {
                if errors.len() == earlier_errors {
                    self.call.note_result(&info.resource, &info.object, ObjectResult::Unchanged);
                }
                continue;
            }
            if self.local || self.dry == DryRun::Client {
                info.object = new;
            } else {
                let to = info.target(&self.call.write_query("kubectl-set", "", self.dry));
                let content = "application/strategic-merge-patch+json";
                match self.call.http.put("PATCH", &to, content, &patch, "", &info).await {
                    Ok(o) => info.object = o,
                    Err(p @ KubectlError::Closed(_)) => return Err(p.into()),
                    Err(p) if failed.is_empty() => {
                        errors.push(p);
                        continue;
                    }
                    Err(p) => {
                        errors.push(KubectlError::text(format!("{failed}{}", p.message())));
                        continue;
                    }
                }
            }
            let result = (ObjectResult::Updated, what);
            match self.call.report(self.form.as_ref(), &info.resource, &info.object, result, self.dry).await {
                Err(p @ KubectlError::Closed(_)) => return Err(p.into()),
                r => errors.extend(r.err()),
            }
        }
        done(errors)
    }
}

/// Splits arguments at the first `key=value` or `key-`.
fn split_pairs(args: &[String], what: &str) -> Result<(Vec<String>, Vec<String>), KubectlError> {
    let pair = |s: &String| s.contains('=') && !s.starts_with('=') || s.len() > 1 && s.ends_with('-');
    let first = args.iter().position(pair).unwrap_or(args.len());
    let (resources, rest) = args.split_at(first);
    if let Some(odd) = rest.iter().find(|s| !pair(s)) {
        return Err(KubectlError::text(format!(
            "all resources must be specified before {what} changes: {odd}"
        )));
    }
    Ok((resources.to_vec(), rest.to_vec()))
}

fn pod_spec(o: &mut Json) -> Result<&mut Json, String> {
    let kind = o.str_at("kind").to_owned();
    let path = match kind.as_str() {
        "Pod" => "spec",
        "CronJob" => "spec.jobTemplate.spec.template.spec",
        "Deployment" | "DaemonSet" | "Job" | "ReplicaSet" | "ReplicationController" | "StatefulSet" => {
            "spec.template.spec"
        }
        _ => "",
    };
    let found = if path.is_empty() { None } else { o.at_mut(path) };
    found.ok_or_else(|| format!("the object is not a pod or does not have a pod template: *v1.{kind}"))
}

/// Returns the containers, then the init containers, whose names match a `*` pattern.
fn containers<'a>(spec: &'a mut Json, pattern: &str) -> Vec<&'a mut Json> {
    let pattern: Vec<(char, bool)> = pattern.chars().map(|c| (c, c != '*')).collect();
    let Some(m) = spec.as_obj_mut() else { return Vec::new() };
    // The members are sorted by name, which puts `containers` first.
    let lists = m.iter_mut().filter(|(k, _)| matches!(k.as_str(), "containers" | "initContainers"));
    lists
        .filter_map(|(_, v)| v.as_arr_mut())
        .flatten()
        .filter(|c| shell::pattern::matches(&pattern, &c.str_at("name").chars().collect::<Vec<char>>()))
        .collect()
}
