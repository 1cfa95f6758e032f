//! `kubectl set env`: the environment variables of containers, given or taken from ConfigMaps and Secrets.

use super::{NO_RESOURCE, Setting, containers, flags, pod_spec};
use crate::errors::KubectlError;
use crate::options::DryRun;
use crate::{Call, ExitError, RunResult};
use apimachinery::json::Json;
use apimachinery::quantity::Quantity;
use gocompat::pflag::{Flag, FlagType};
use gocompat::strconv::quote;
use std::collections::BTreeMap;

pub(crate) const ENV: &[Flag] = flags!(
    ("containers", 'c', FlagType::String),
    ("env", 'e', FlagType::String),
    ("from", ' ', FlagType::String),
    ("keys", ' ', FlagType::String),
    ("list", ' ', FlagType::Bool),
    ("overwrite", ' ', FlagType::Bool),
    ("prefix", ' ', FlagType::String),
    ("resolve", ' ', FlagType::Bool),
);

fn variable(name: &str, value: &str) -> Json {
    let mut v = Json::obj();
    v.set_at("name", name);
    if !value.is_empty() {
        v.set_at("value", value);
    }
    v
}

/// Parses `specs` into variables to set and names to remove.
async fn given(call: &Call, specs: &[String]) -> Result<(Vec<Json>, Vec<String>), ExitError> {
    let (mut set, mut remove) = (Vec::new(), Vec::new());
    for s in specs {
        if s == "-" {
            let text = call.cmd.io.stdin.read_all().await;
            for line in String::from_utf8_lossy(&text).lines() {
                let line = line.split('#').next().unwrap_or_default();
                set.extend(line.split_once('=').map(|(k, v)| variable(k, v)));
            }
        } else if let Some((k, v)) = s.split_once('=') {
            let errors = apimachinery::meta::is_env_var_name(k);
            if !errors.is_empty() {
                let text = format!("{} is not a valid key name: {}", quote(k), errors.join(";"));
                return Err(ExitError::error(text));
            }
            set.push(variable(k, v));
        } else if let Some(k) = s.strip_suffix('-') {
            remove.push(k.to_owned());
        } else {
            return Err(ExitError::error(format!("unknown environment variable: {s}")));
        }
    }
    if remove.iter().any(|r| set.iter().any(|s: &Json| s.str_at("name") == r)) {
        return Err(ExitError::error(
            "can not both modify and remove the same environment variable in the same command",
        ));
    }
    Ok((set, remove))
}

/// Builds variables that reference the keys of a ConfigMap or Secret.
async fn from(call: &Call, source: &str) -> Result<Vec<Json>, ExitError> {
    let keys = call.comma_list("keys");
    let mut out = Vec::new();
    for info in Setting::of(call, &[source.to_owned()]).await?.infos {
        let reference = match info.object.str_at("kind") {
            "Secret" => "secretKeyRef",
            "ConfigMap" => "configMapKeyRef",
            _ => return Err(ExitError::error("unsupported resource specified in --from")),
        };
        for key in info.object.get("data").and_then(Json::as_obj).into_iter().flat_map(|m| m.keys()) {
            if !keys.is_empty() && !keys.contains(key) {
                continue;
            }
            let letter =
                |c: char| if c.is_ascii_alphanumeric() || c == '_' { c.to_ascii_uppercase() } else { '_' };
            let name: String = key.chars().map(letter).collect();
            if name != *key {
                call.note(format!("Warning: key {key} transferred to {name}")).await?;
            }
            let mut v = variable(&name, "");
            v.set_at(&format!("valueFrom.{reference}.key"), key.as_str());
            v.set_at(&format!("valueFrom.{reference}.name"), info.name.as_str());
            out.push(v);
        }
    }
    Ok(out)
}

/// Applies additions and removals. Existing variables are replaced in place.
fn updated(old: &[Json], set: &[Json], remove: &[String]) -> Vec<Json> {
    let name = |v: &Json| v.str_at("name").to_owned();
    let mut covered = remove.to_vec();
    let mut out = Vec::new();
    for v in old {
        if covered.contains(&name(v)) {
            continue;
        }
        match set.iter().find(|s| name(s) == name(v)) {
            Some(newer) => {
                covered.push(name(v));
                out.push(newer.clone());
            }
            None => out.push(v.clone()),
        }
    }
    for v in set {
        if !covered.contains(&name(v)) {
            covered.push(name(v));
            out.push(v.clone());
        }
    }
    out
}

/// Describes a `valueFrom` source.
fn reference(from: &Json) -> String {
    let at = |f: &str| from.str_at(f).to_owned();
    if from.get("configMapKeyRef").is_some() {
        return format!("configmap {}, key {}", at("configMapKeyRef.name"), at("configMapKeyRef.key"));
    }
    if from.get("secretKeyRef").is_some() {
        return format!("secret {}, key {}", at("secretKeyRef.name"), at("secretKeyRef.key"));
    }
    if from.get("fieldRef").is_some() {
        return format!("field path {}", at("fieldRef.fieldPath"));
    }
    if from.get("resourceFieldRef").is_some() {
        let container = at("resourceFieldRef.containerName");
        let slash = if container.is_empty() { "" } else { "/" };
        return format!("resource field {container}{slash}{}", at("resourceFieldRef.resource"));
    }
    "invalid valueFrom".into()
}

/// Resolves a `fieldRef` path.
fn field(object: &Json, path: &str) -> Result<String, String> {
    let map = |path: &str| object.at(path).and_then(Json::as_obj).cloned().unwrap_or_default();
    let text = |v: &Json| v.as_str().unwrap_or("").to_owned();
    if let Some((at, key)) = path.strip_suffix("']").and_then(|p| p.split_once("['")) {
        return match at {
            "metadata.annotations" | "metadata.labels" => Ok(map(at).get(key).map(text).unwrap_or_default()),
            _ => Err(format!("fieldPath {} does not support subscript", quote(path))),
        };
    }
    match path {
        "metadata.annotations" | "metadata.labels" => {
            let lines: Vec<String> =
                map(path).iter().map(|(k, v)| format!("{k}={}", quote(&text(v)))).collect();
            Ok(lines.join("\n"))
        }
        "metadata.name" | "metadata.namespace" | "metadata.uid" => Ok(object.str_at(path).to_owned()),
        _ => Err(format!("unsupported fieldPath: {path}")),
    }
}

/// Returns a container's request or limit in units of the divisor, rounded up.
fn amount(container: &Json, of: &Json) -> Result<String, String> {
    let resource = of.str_at("resource");
    let known = ["cpu", "memory", "ephemeral-storage"];
    let Some((list, name)) = resource.split_once('.').filter(|(l, n)| {
        matches!(*l, "limits" | "requests") && (known.contains(n) || n.starts_with("hugepages-"))
    }) else {
        return Err(format!("Unsupported container resource : {resource}"));
    };
    let parse = |v: &Json| {
        let text = v.as_str().map_or_else(|| v.to_text(), str::to_owned);
        Quantity::parse(&text).ok()
    };
    let has = container.get("resources").and_then(|r| r.get(list)).and_then(|l| l.get(name)).and_then(parse);
    let divisor = of.get("divisor").and_then(parse).filter(|d| !d.is_zero());
    let number = |q: &Quantity| if name == "cpu" { q.milli_value() } else { q.value() };
    let one = if name == "cpu" { 1000 } else { 1 };
    let (has, divisor) = (has.as_ref().map_or(0, number), divisor.as_ref().map_or(one, number).max(1));
    Ok((has / divisor + i64::from(has % divisor > 0)).to_string())
}

/// Resolves a `valueFrom` source for `--resolve`.
async fn resolved(call: &Call, from: &Json, object: &Json, container: &Json) -> Result<String, String> {
    if let Some(f) = from.get("fieldRef") {
        return field(object, f.str_at("fieldPath"));
    }
    if let Some(r) = from.get("resourceFieldRef") {
        return amount(container, r);
    }
    let (kind, words, at) = match (from.get("secretKeyRef"), from.get("configMapKeyRef")) {
        (Some(r), _) => ("secrets", "secret", r),
        (_, Some(r)) => ("configmaps", "config map", r),
        _ => return Err("invalid valueFrom".into()),
    };
    let (name, key) = (at.str_at("name"), at.str_at("key"));
    let found = Setting::of(call, &[format!("{kind}/{name}")]).await;
    let Some(info) = found.ok().and_then(|s| s.infos.into_iter().next()) else {
        return Err(format!("{kind} {} not found", quote(name)));
    };
    let value = info.object.get("data").and_then(|d| d.get(key)).and_then(Json::as_str);
    let Some(value) = value else { return Err(format!("key {key} not found in {words} {name}")) };
    if kind == "configmaps" {
        return Ok(value.to_owned());
    }
    use base64::Engine;
    let bytes = base64::engine::general_purpose::STANDARD.decode(value).map_err(|e| e.to_string())?;
    Ok(String::from_utf8_lossy(&bytes).into_owned())
}

/// `kubectl set env`
pub(crate) async fn env(call: &Call) -> RunResult {
    let flags = &call.flags;
    if flags.on("all") && flags.get("selector").is_some_and(|s| !s.is_empty()) {
        return Err(ExitError::error("cannot set --all and --selector at the same time"));
    }
    let is_env = |s: &String| s.find('=').is_some_and(|at| at > 0) || s.ends_with('-');
    let first = flags.args.iter().position(is_env).unwrap_or(flags.args.len());
    let (resources, specs) = flags.args.split_at(first);
    if !specs.iter().all(is_env) {
        let args = flags.args.join(" ");
        return Err(ExitError::error(format!(
            "all resources must be specified before environment changes: {args}"
        )));
    }
    let output = flags.get("output").is_some_and(|o| !o.is_empty());
    let source = flags.get("from").filter(|f| !f.is_empty());
    if flags.on("local") && call.dry_run_mode().await? == DryRun::Server {
        return Err(ExitError::error(
            "cannot specify --local and --dry-run=server - did you mean --dry-run=client?",
        ));
    }
    if flags.get("filename").is_none() && resources.is_empty() {
        return Err(ExitError::error(NO_RESOURCE));
    }
    if flags.on("list") && output {
        return Err(ExitError::error("--list and --output may not be specified together"));
    }
    if flags.get("keys").is_some() && source.is_none() {
        return Err(ExitError::error(
            "when specifying --keys, a configmap or secret must be provided with --from",
        ));
    }
    let all: Vec<String> =
        flags.all("env").into_iter().map(str::to_owned).chain(specs.iter().cloned()).collect();
    let (mut set, remove) = given(call, &all).await?;
    if let Some(s) = source {
        set.extend(from(call, s).await?);
    }
    if let Some(prefix) = flags.get("prefix") {
        for v in &mut set {
            let name = format!("{prefix}{}", v.str_at("name"));
            v.set_at("name", name);
        }
    }
    let setting = Setting::of(call, resources).await?;
    let pattern = flags.get("containers").unwrap_or("*");
    let (list, overwrite) = (flags.on("list"), flags.bool_or("overwrite", true));
    let (mut out, mut warnings) = (String::new(), String::new());
    let resolve = flags.on("resolve");
    let mut requested: Vec<(String, Json, Json, Json)> = Vec::new(); // (line, variable, object, container)
    let mut change = |o: &mut Json, _: &mut Vec<KubectlError>| {
        let (kind, name) = (o.str_at("kind").to_owned(), o.str_at("metadata.name").to_owned());
        let whole = o.clone();
        let found = containers(pod_spec(o)?, pattern);
        if found.is_empty() {
            warnings +=
                &format!("Warning: {kind}/{name} does not have any containers matching {}\n", quote(pattern));
        }
        for c in found {
            let old = c.items_at("env").to_vec();
            let taken = |v: &&Json| {
                set.iter()
                    .any(|s| s.str_at("name") == v.str_at("name") && s.str_at("value") != v.str_at("value"))
            };
            if !overwrite && let Some(v) = old.iter().find(taken) {
                let (n, value) = (v.str_at("name"), v.str_at("value"));
                return Err(format!("'{n}' already has a value ({value}), and --overwrite is false"));
            }
            let new = updated(&old, &set, &remove);
            out += &format!("# {kind} {name}, container {}\n", c.str_at("name"));
            for v in &new {
                out += &match v.get("valueFrom") {
                    None => format!("{}={}\n", v.str_at("name"), v.str_at("value")),
                    Some(f) => {
                        let line = format!("# {} from {}\n", v.str_at("name"), reference(f));
                        requested.push((line.clone(), v.clone(), whole.clone(), c.clone()));
                        line
                    }
                };
            }
            if new.is_empty() {
                c.remove_at("env");
            } else {
                c.set_at("env", new);
            }
        }
        Ok(true)
    };
    if list {
        for i in &setting.infos {
            // As upstream, --list ignores objects without containers.
            let _ = change(&mut i.object.clone(), &mut Vec::new());
        }
        let mut problems: BTreeMap<String, Vec<String>> = BTreeMap::new();
        for (line, v, object, container) in requested.into_iter().filter(|_| resolve) {
            let (name, from) = (v.str_at("name"), v.get("valueFrom").cloned().unwrap_or_default());
            match resolved(call, &from, &object, &container).await {
                Ok(value) => out = out.replacen(&line, &format!("{name}={value}\n"), 1),
                Err(why) => problems.entry(why).or_default().push(name.to_owned()),
            }
        }
        call.cmd.err(warnings).await?;
        call.cmd.out(out).await?;
        for (why, mut names) in problems {
            names.sort();
            let text = format!("error retrieving reference for {}: {why}\n", names.join(", "));
            call.cmd.err(text).await?;
        }
        return Ok(0);
    }
    let done =
        setting.run("env updated", "failed to patch env update to pod template: ", Vec::new(), change).await;
    call.cmd.err(warnings).await?;
    done
}
