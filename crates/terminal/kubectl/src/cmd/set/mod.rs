//! `kubectl set`: one part of objects changed by a strategic merge patch.

mod env;

pub(crate) use env::{ENV, env};

use super::builder::{Builder, Info};
use super::errors::{Problem, done};
use super::flags::{Spec, Takes};
use super::form::Form;
use super::options::{DryRun, pairs, shown};
use super::{Call, Done, Fail};
use apimachinery::json::{Json, go_quote};
use apimachinery::quantity::Quantity;
use apimachinery::selector::labels::{Operator, Selector};

/// The flags of one of these commands: those of all and its own.
macro_rules! flags {
    ($($own:expr),* $(,)?) => {
        &[
            ("all", ' ', Takes::Switch),
            ("allow-missing-template-keys", ' ', Takes::Switch),
            ("dry-run", ' ', Takes::Default("unchanged")),
            ("field-manager", ' ', Takes::Value),
            ("filename", 'f', Takes::Value),
            ("kustomize", 'k', Takes::Value),
            ("local", ' ', Takes::Switch),
            ("output", 'o', Takes::Value),
            ("record", ' ', Takes::Switch),
            ("recursive", 'R', Takes::Switch),
            ("selector", 'l', Takes::Value),
            ("show-managed-fields", ' ', Takes::Switch),
            ("template", ' ', Takes::Value),
            $($own),*
        ]
    };
}
use flags;

pub(crate) const PLAIN: &[Spec] = flags!();
pub(crate) const SELECTOR: &[Spec] = flags!(("resource-version", ' ', Takes::Value));
pub(crate) const SUBJECT: &[Spec] =
    flags!(("group", ' ', Takes::Value), ("serviceaccount", ' ', Takes::Value), ("user", ' ', Takes::Value),);
pub(crate) const RESOURCES: &[Spec] = flags!(
    ("containers", 'c', Takes::Value),
    ("limits", ' ', Takes::Value),
    ("requests", ' ', Takes::Value),
);

const LOCAL: &str = "error: you must specify resources by --filename when --local is set.\nExample resource specifications \
    include:\n   '-f rsrc.yaml'\n   '--filename=rsrc.json'";
const NO_RESOURCE: &str = "one or more resources must be specified as <resource> <name> or <resource>/<name>";

/// What a change came to: the error, or whether anything was set.
type Changed = Result<bool, String>;

/// What all these commands do with the objects they change.
struct Setting<'a> {
    call: &'a Call,
    form: Option<Form>,
    dry: DryRun,
    /// Nothing is sent.
    local: bool,
    /// Says also of objects that stay as they are that they were set.
    unchanged_too: bool,
    infos: Vec<Info>,
}

impl<'a> Setting<'a> {
    /// Finds the objects that `args` and the flags name.
    async fn of(call: &'a Call, args: &[String]) -> Result<Setting<'a>, Fail> {
        let dry = call.dry_run_mode().await?;
        let form = Form::of_objects(call)?;
        let local = call.flags.on("local");
        if local && !args.is_empty() {
            return Err(Problem::text(LOCAL).into());
        }
        let mut builder = Builder::of(call);
        builder.args = args.to_vec();
        let found = match builder.find(call).await {
            Ok(f) if local => f.infos,
            Ok(f) => call.objects(f.infos, true).await,
            Err(errors) => return done(errors).and(Err(Fail(1, String::new()))),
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

    /// Refuses flags that contradict each other.
    fn check(&self) -> Result<(), Problem> {
        let selects = self.call.flags.get("selector").is_some_and(|s| !s.is_empty());
        if self.local && self.dry == DryRun::Server {
            return Err(Problem::text(
                "cannot specify --local and --dry-run=server - did you mean --dry-run=client?",
            ));
        }
        if self.call.flags.on("all") && selects {
            return Err(Problem::text("cannot set --all and --selector at the same time"));
        }
        Ok(())
    }

    /// Changes each object; `failed` begins the text of a refusal.
    async fn run(
        self,
        what: &str,
        failed: &str,
        mut errors: Vec<Problem>,
        mut change: impl FnMut(&mut Json, &mut Vec<Problem>) -> Changed,
    ) -> Done {
        for mut info in self.infos {
            let mut new = info.object.clone();
            match change(&mut new, &mut errors) {
                Ok(true) => drop(self.call.record(&mut new)),
                Ok(false) => continue,
                Err(e) => {
                    let name = format!("{}/{}", info.resource.resource, info.name);
                    errors.push(Problem::text(format!("error: {name} {e}\n")));
                    continue;
                }
            }
            let patch = match apimachinery::patch::create_two_way(&info.resource.gvk(), &info.object, &new) {
                Ok(p) => p,
                Err(e) => {
                    errors.push(Problem::text(e.to_string()));
                    continue;
                }
            };
            if patch.as_obj().is_some_and(|p| p.is_empty()) && !self.unchanged_too {
                continue;
            }
            if self.local || self.dry == DryRun::Client {
                info.object = new;
            } else {
                let to = info.target(&self.call.write_query("kubectl-set", "", self.dry));
                let content = "application/strategic-merge-patch+json";
                match self.call.http.put("PATCH", &to, content, &patch, "", &info).await {
                    Ok(o) => info.object = o,
                    Err(p @ Problem::Closed(_)) => return Err(p.into()),
                    Err(p) if failed.is_empty() => {
                        errors.push(p);
                        continue;
                    }
                    Err(p) => {
                        errors.push(Problem::text(format!("{failed}{}", p.message())));
                        continue;
                    }
                }
            }
            let name = shown(&info, &info.object);
            match self.call.print(self.form.as_ref(), &info.object, &name, what, self.dry).await {
                Err(p @ Problem::Closed(_)) => return Err(p.into()),
                r => errors.extend(r.err()),
            }
        }
        done(errors)
    }
}

/// Resources, and what follows them from the first `key=value` (or `key-`) on.
fn split_pairs(args: &[String], what: &str) -> Result<(Vec<String>, Vec<String>), Problem> {
    let pair = |s: &String| s.contains('=') && !s.starts_with('=') || s.len() > 1 && s.ends_with('-');
    let first = args.iter().position(pair).unwrap_or(args.len());
    let (resources, rest) = args.split_at(first);
    if let Some(odd) = rest.iter().find(|s| !pair(s)) {
        return Err(Problem::text(format!("all resources must be specified before {what} changes: {odd}")));
    }
    Ok((resources.to_vec(), rest.to_vec()))
}

/// The Pod's specification in an object.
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

/// The containers whose names fit a pattern with `*`, then the init containers.
fn containers<'a>(spec: &'a mut Json, pattern: &str) -> Vec<&'a mut Json> {
    let pattern: Vec<(char, bool)> = pattern.chars().map(|c| (c, c != '*')).collect();
    let Some(m) = spec.as_obj_mut() else { return Vec::new() };
    let mut out: Vec<(usize, &mut Json)> = Vec::new();
    for (k, v) in m.iter_mut() {
        let order = match k.as_str() {
            "containers" => 0,
            "initContainers" => 1,
            _ => continue,
        };
        out.extend(v.as_arr_mut().into_iter().flatten().map(|c| (order, c)));
    }
    out.retain(|(_, c)| crate::pattern::matches(&pattern, &c.str_at("name").chars().collect::<Vec<char>>()));
    out.sort_by_key(|c| c.0);
    out.into_iter().map(|c| c.1).collect()
}

/// `kubectl set image`
pub(crate) async fn image(call: &Call) -> Done {
    let (resources, given) = split_pairs(&call.flags.args, "image")?;
    let (images, _) = pairs(&given, "image", false)?;
    let setting = Setting::of(call, &resources).await?;
    let mut errors = Vec::new();
    if call.flags.on("all") && call.flags.get("selector").is_some_and(|s| !s.is_empty()) {
        errors.push(Problem::text("cannot set --all and --selector at the same time"));
    }
    if resources.is_empty() && call.flags.get("filename").is_none() {
        errors.push(Problem::text(NO_RESOURCE));
    }
    if images.is_empty() {
        errors.push(Problem::text("at least one image update is required"));
    } else if images.len() > 1 && images.iter().any(|i| i.0 == "*") {
        errors.push(Problem::text(
            "all containers are already specified by *, but saw more than one container_name=container_image pairs",
        ));
    }
    if errors.is_empty() {
        setting.check()?;
    } else {
        return done(errors);
    }
    let failed = "failed to patch image update to pod template: ";
    setting
        .run("image updated", failed, Vec::new(), |o, errors| {
            let spec = pod_spec(o)?;
            for (name, image) in &images {
                let mut found = false;
                for c in containers(spec, "*") {
                    if name == "*" || c.str_at("name") == name {
                        c.set_at("image", image.as_str());
                        found = true;
                    }
                }
                if !found {
                    let text = format!("error: unable to find container named {}", go_quote(name));
                    errors.push(Problem::text(text));
                }
            }
            Ok(true)
        })
        .await
}

/// `cpu=100m,memory=1Gi`
fn quantities(text: &str) -> Result<Vec<(String, String)>, Problem> {
    let mut out = Vec::new();
    for part in text.split(',').filter(|_| !text.is_empty()) {
        let [name, value] = part.split('=').collect::<Vec<_>>()[..] else {
            return Err(Problem::text(format!(
                "Invalid argument syntax {part}, expected <resource>=<value>"
            )));
        };
        let q = Quantity::parse(value).map_err(|e| Problem::text(e.to_string()))?;
        out.push((name.to_owned(), q.as_str().to_owned()));
    }
    Ok(out)
}

/// `kubectl set resources`
pub(crate) async fn resources(call: &Call) -> Done {
    let setting = Setting::of(call, &call.flags.args).await?;
    setting.check()?;
    let get = |f: &str| call.flags.get(f).unwrap_or("");
    if get("limits").is_empty() && get("requests").is_empty() {
        return Err(Fail::error(
            "you must specify an update to requests or limits (in the form of --requests/--limits)",
        ));
    }
    let all = [("limits", quantities(get("limits"))?), ("requests", quantities(get("requests"))?)];
    let pattern = call.flags.get("containers").unwrap_or("*");
    let failed = "failed to patch resources update to pod template ";
    setting
        .run("resource requirements updated", failed, Vec::new(), |o, errors| {
            let found = containers(pod_spec(o)?, pattern);
            if found.is_empty() {
                errors.push(Problem::text(format!("error: unable to find container named {pattern}")));
                return Ok(false);
            }
            for c in found {
                for (field, values) in all.iter().filter(|a| !a.1.is_empty()) {
                    let path = format!("resources.{field}");
                    let mut m = c.at(&path).and_then(Json::as_obj).cloned().unwrap_or_default();
                    m.extend(values.iter().map(|(k, v)| (k.clone(), Json::from(v))));
                    c.set_at(&path, m);
                }
            }
            Ok(true)
        })
        .await
}

/// `kubectl set serviceaccount`
pub(crate) async fn serviceaccount(call: &Call) -> Done {
    let Some((name, resources)) = call.flags.args.split_last() else {
        return Err(Fail::error("serviceaccount is required"));
    };
    let mut setting = Setting::of(call, resources).await?;
    setting.check()?;
    setting.unchanged_too = true;
    setting
        .run("serviceaccount updated", "failed to patch ServiceAccountName ", Vec::new(), |o, _| {
            pod_spec(o)?.set_at("serviceAccountName", name.as_str());
            Ok(true)
        })
        .await
}

/// `kubectl set selector`
pub(crate) async fn selector(call: &Call) -> Done {
    let Some((text, resources)) = call.flags.args.split_last() else {
        return Err(Fail::error("one selector is required"));
    };
    let parsed = Selector::parse(text)
        .map_err(|e| Fail::error(format!("couldn't parse the selector string \"{text}\": {e}")))?;
    let setting = Setting::of(call, resources).await?;
    let version = call.flags.get("resource-version").filter(|v| !v.is_empty());
    let mut labels = Json::obj();
    let mut others = Vec::new();
    for r in &parsed.requirements {
        let operator = match r.operator {
            Operator::Equals | Operator::DoubleEquals => {
                let value = r.values.first().map_or("", String::as_str);
                if let Some(m) = labels.as_obj_mut() {
                    m.insert(r.key.clone(), value.into());
                }
                continue;
            }
            Operator::NotEquals => Operator::NotIn,
            other => other,
        };
        others.push(format!("{{{} {operator:?} [{}]}}", r.key, r.values.join(" ")));
    }
    if !others.is_empty() {
        let text = format!("match expression [{}] not supported on this object", others.join(" "));
        return Err(Fail::error(text));
    }
    let mut setting = setting;
    setting.unchanged_too = true;
    for i in setting.infos.iter_mut().filter(|_| version.is_some()) {
        i.object.remove_at("metadata.resourceVersion");
    }
    if let Some(i) = setting.infos.iter().find(|i| i.object.str_at("kind") != "Service") {
        let _ = i;
        return Err(Fail::error("setting a selector is only supported for Services"));
    }
    setting
        .run("selector updated", "", Vec::new(), |o, _| {
            if let Some(v) = version {
                o.set_at("metadata.resourceVersion", v);
            }
            o.set_at("spec.selector", labels.clone());
            Ok(true)
        })
        .await
}

/// `kubectl set subject`
pub(crate) async fn subject(call: &Call) -> Done {
    let setting = Setting::of(call, &call.flags.args).await?;
    setting.check()?;
    let sorted = |flag: &str| {
        let mut all: Vec<String> = call.flags.all(flag).into_iter().map(str::to_owned).collect();
        all.sort();
        all.dedup();
        all
    };
    let mut subjects = Vec::new();
    for (flag, kind) in [("user", "User"), ("group", "Group")] {
        for name in sorted(flag) {
            let mut s = Json::obj();
            s.set_at("kind", kind);
            s.set_at("apiGroup", "rbac.authorization.k8s.io");
            s.set_at("name", name);
            subjects.push(s);
        }
    }
    for account in sorted("serviceaccount") {
        let [ns, name] = account.split(':').collect::<Vec<_>>()[..] else {
            return Err(Fail::error("serviceaccount must be <namespace>:<name>"));
        };
        if name.is_empty() {
            return Err(Fail::error("serviceaccount must be <namespace>:<name>"));
        }
        if ns.is_empty() && setting.infos.iter().any(|i| i.object.str_at("kind") == "ClusterRoleBinding") {
            return Err(Fail::error(
                "serviceaccount must be <namespace>:<name>, namespace must be specified",
            ));
        }
        let mut s = Json::obj();
        s.set_at("kind", "ServiceAccount");
        s.set_at("namespace", if ns.is_empty() { call.namespace.as_str() } else { ns });
        s.set_at("name", name);
        subjects.push(s);
    }
    if subjects.is_empty() {
        return Err(Fail::error("you must specify at least one value of user, group or serviceaccount"));
    }
    setting
        .run("subjects updated", "failed to patch subjects to rolebinding: ", Vec::new(), |o, _| {
            if !matches!(o.str_at("kind"), "RoleBinding" | "ClusterRoleBinding") {
                return Err("setting subjects is only supported for RoleBinding/ClusterRoleBinding".into());
            }
            let mut all = o.items_at("subjects").to_vec();
            let before = all.len();
            all.extend(subjects.iter().filter(|s| !o.items_at("subjects").contains(s)).cloned());
            let changed = all.len() > before;
            o.set_at("subjects", all);
            Ok(changed)
        })
        .await
}
