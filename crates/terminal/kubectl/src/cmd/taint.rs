//! `kubectl taint`.

use crate::errors::{KubectlError, done};
use crate::options::DryRun;
use crate::printers::ObjectPrinter;
use crate::resource::builder::{Builder, Info};
use crate::{Call, ExitError, RunResult};
use apimachinery::catalog::Gvk;
use apimachinery::json::Json;
use apimachinery::meta::{is_qualified_name, is_valid_label_value};
use gocompat::pflag::{Flag, FlagType};
use gocompat::strconv::quote;
use trace::ObjectResult;

pub(crate) const FLAGS: &[Flag] = &[
    ("all", ' ', FlagType::Bool),
    ("allow-missing-template-keys", ' ', FlagType::Bool),
    ("dry-run", ' ', FlagType::Optional("unchanged")),
    ("field-manager", ' ', FlagType::String),
    ("output", 'o', FlagType::String),
    ("overwrite", ' ', FlagType::Bool),
    ("selector", 'l', FlagType::String),
    ("show-managed-fields", ' ', FlagType::Bool),
    ("template", ' ', FlagType::String),
    ("validate", ' ', FlagType::Optional("strict")),
];

/// A taint argument. An empty effect matches any effect.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Taint {
    key: String,
    value: String,
    effect: String,
}

impl Taint {
    /// Parses `key=value:effect`, `key:effect` or, for removal, `key`.
    fn parse(text: &str) -> Result<Taint, String> {
        let wrong = || format!("invalid taint spec: {text}");
        let (pair, effect) = match text.split(':').collect::<Vec<_>>().as_slice() {
            [key] => (*key, None),
            [pair, effect] => (*pair, Some(*effect)),
            _ => return Err(wrong()),
        };
        let (mut key, mut value) = (pair, "");
        if let Some(effect) = effect {
            if !matches!(effect, "NoSchedule" | "PreferNoSchedule" | "NoExecute") {
                return Err(format!("invalid taint effect: {effect}, unsupported taint effect"));
            }
            match pair.split('=').collect::<Vec<_>>().as_slice() {
                [_] => {}
                [k, v] => (key, value) = (k, v),
                _ => return Err(wrong()),
            }
            let errors = is_valid_label_value(value);
            if !errors.is_empty() {
                return Err(format!("{}, {}", wrong(), errors.join("; ")));
            }
        }
        let errors = is_qualified_name(key);
        if !errors.is_empty() {
            return Err(format!("{}, {}", wrong(), errors.join("; ")));
        }
        Ok(Taint { key: key.into(), value: value.into(), effect: effect.unwrap_or_default().into() })
    }

    fn same(&self, other: &Taint) -> bool {
        self.key == other.key && self.effect == other.effect
    }

    fn of(j: &Json) -> Taint {
        let text = |f: &str| j.str_at(f).to_owned();
        Taint { key: text("key"), value: text("value"), effect: text("effect") }
    }

    fn text(&self) -> String {
        match self.effect.as_str() {
            "" => self.key.clone(),
            e => format!("{}:{e}", self.key),
        }
    }
}

struct Changes {
    add: Vec<Taint>,
    remove: Vec<Taint>,
}

fn parse(words: &[&String]) -> Result<Changes, String> {
    let (mut add, mut remove): (Vec<Taint>, Vec<Taint>) = (Vec::new(), Vec::new());
    for w in words {
        if let Some(w) = w.strip_suffix('-') {
            remove.push(Taint { value: String::new(), ..Taint::parse(w)? });
            continue;
        }
        let t = Taint::parse(w)?;
        if t.effect.is_empty() {
            return Err(format!("invalid taint spec: {w}"));
        }
        if add.iter().any(|a| a.same(&t)) {
            return Err(format!(
                "duplicated taints with the same key and effect: {{{} {} {} <nil>}}",
                t.key, t.value, t.effect
            ));
        }
        add.push(t);
    }
    Ok(Changes { add, remove })
}

pub(crate) async fn taint(call: &Call) -> RunResult {
    let flags = &call.flags;
    let (dry, validation) = (call.dry_run_mode().await?, call.validation()?);
    let is_taint = |a: &&String| a.contains(['=', ':']) || a.ends_with('-');
    let split = flags.args.iter().position(|a| is_taint(&a)).unwrap_or(flags.args.len());
    let (resources, taints) = flags.args.split_at(split);
    if let Some(a) = taints.iter().find(|a| !is_taint(a)) {
        return Err(ExitError::error(format!("all resources must be specified before taint changes: {a}")));
    }
    let Some(word) = resources.first() else {
        return Err(ExitError::error("one or more resources must be specified as <resource> <name>"));
    };
    if taints.is_empty() {
        return Err(ExitError::error("at least one taint update is required"));
    }
    let changes = parse(&taints.iter().collect::<Vec<_>>()).map_err(|e| call.usage(e))?;
    let word = word.to_lowercase();
    if call.map_word(&word).await?.kind != "Node" {
        return Err(ExitError::error(format!("invalid resource type {word}, only node types are supported")));
    }
    let both = |r: &&Taint| changes.add.iter().any(|a| a.key == r.key && (r.effect.is_empty() || a.same(r)));
    let both: Vec<String> =
        changes.remove.iter().filter(both).map(|r| format!("{}={}", r.key, r.effect)).collect();
    if !both.is_empty() {
        return Err(ExitError::error(format!(
            "can not both modify and remove the following taint(s) in the same command: {}",
            both.join(", ")
        )));
    }
    let (all, selects) = (flags.on("all"), flags.get("selector").is_some_and(|s| !s.is_empty()));
    if all && selects {
        return Err(ExitError::error("setting 'all' parameter with a non empty selector is prohibited"));
    }
    if !all && !selects && resources.len() < 2 {
        return Err(ExitError::error(
            "at least one resource name must be specified since 'all' parameter is not set",
        ));
    }
    let mut builder = Builder::of(call);
    builder.args = vec!["node".to_owned()];
    if !all && !selects {
        builder.args.extend(resources[1..].iter().cloned());
    }
    let found = match builder.find(call).await {
        Ok(f) => f.infos,
        Err(errors) => return done(errors),
    };
    let form = ObjectPrinter::of_objects(call)?;
    let mut errors = Vec::new();
    for info in call.objects(found, true).await {
        let changed = match info {
            Ok(i) => one(call, i, &changes, form.as_ref(), dry, validation).await,
            Err(p) => Err(p),
        };
        match changed {
            Ok(()) => {}
            Err(p @ KubectlError::Closed(_)) => return Err(p.into()),
            Err(p) => errors.push(p),
        }
    }
    done(errors)
}

/// Returns the node's new taints and the operation name to print.
fn change(
    node: &str,
    old: &[Json],
    c: &Changes,
    overwrite: bool,
) -> Result<(Vec<Json>, &'static str), KubectlError> {
    let has = |t: &Taint| old.iter().any(|o| Taint::of(o).same(t));
    let there: Vec<&str> = c.add.iter().filter(|t| has(t)).map(|t| t.key.as_str()).collect();
    if !overwrite && !there.is_empty() {
        return Err(KubectlError::text(format!(
            "node {node} already has {} taint(s) with same effect(s) and --overwrite is false",
            there.join(",")
        )));
    }
    let json = |t: &Taint| {
        let mut j = Json::obj();
        j.set_at("key", t.key.as_str());
        j.set_at("effect", t.effect.as_str());
        if !t.value.is_empty() {
            j.set_at("value", t.value.as_str());
        }
        j
    };
    let mut new: Vec<Json> = c.add.iter().map(json).collect();
    new.extend(old.iter().filter(|o| !c.add.iter().any(|a| a.same(&Taint::of(o)))).cloned());
    let added = new.len() != old.len();
    let (mut removed, mut missing) = (false, Vec::new());
    for r in &c.remove {
        let before = new.len();
        new.retain(|n| {
            let n = Taint::of(n);
            n.key != r.key || !r.effect.is_empty() && n.effect != r.effect
        });
        removed = new.len() != before;
        if !removed {
            missing.push(format!("taint {} not found", quote(&r.text())));
        }
    }
    match missing.as_slice() {
        [] => {}
        [one] => return Err(KubectlError::text(one)),
        many => return Err(KubectlError::text(format!("[{}]", many.join(", ")))),
    }
    let what = match (added, removed) {
        _ if overwrite => "modified",
        (true, true) => "modified",
        (true, false) => "tainted",
        _ => "untainted",
    };
    Ok((new, what))
}

async fn one(
    call: &Call,
    info: Info,
    changes: &Changes,
    form: Option<&ObjectPrinter>,
    dry: DryRun,
    validation: &str,
) -> Result<(), KubectlError> {
    let old = info.object.items_at("spec.taints");
    let (taints, what) = change(&info.name, old, changes, call.flags.on("overwrite"))?;
    let mut new = info.object.clone();
    if taints.is_empty() {
        new.remove_at("spec.taints");
    } else {
        new.set_at("spec.taints", taints);
    }
    if dry != DryRun::Client {
        let patch = apimachinery::patch::create_two_way(&Gvk::new("", "v1", "Node"), &info.object, &new)
            .map_err(|e| KubectlError::text(e.to_string()))?;
        let to = info.target(&call.write_query("kubectl-taint", validation, dry));
        new =
            call.http.put("PATCH", &to, "application/strategic-merge-patch+json", &patch, "", &info).await?;
    }
    // Upstream omits the dry-run suffix here.
    call.report(form, &info.resource, &new, (ObjectResult::Updated, what), DryRun::None).await
}
