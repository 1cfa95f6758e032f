//! `configMapGenerator` and `secretGenerator`, with content hashes as name suffixes.

use super::{BuildError, Kustomization, Res};
use crate::cmd::create::data_sources::short_hash;
use apimachinery::json::{Json, Map};
use base64::Engine;
use gocompat::strconv::quote;

/// Base64 line width in a generated Secret.
const LINE: usize = 70;

/// Returns whether an option is enabled on the generator or in `generatorOptions`.
fn option(own: &Json, global: &Json, name: &str) -> bool {
    [own, global].iter().any(|o| o.bool_at(name) == Some(true))
}

fn unquoted(v: &str) -> &str {
    let quoted = |q: char| v.len() >= 2 && v.starts_with(q) && v.ends_with(q);
    if quoted('"') || quoted('\'') { &v[1..v.len() - 1] } else { v }
}

/// Loads key-value pairs from env files, literals and files, in that order.
fn pairs(folder: &Kustomization<'_>, spec: &Json) -> Result<Vec<(String, Vec<u8>)>, BuildError> {
    let texts =
        |f: &str| spec.items_at(f).iter().filter_map(Json::as_str).map(str::to_owned).collect::<Vec<_>>();
    let mut out = Vec::new();
    let envs: Vec<String> = texts("envs")
        .into_iter()
        .chain(Some(spec.str_at("env").to_owned()).filter(|e| !e.is_empty()))
        .collect();
    for file in &envs {
        let data = folder.read(file).map_err(|e| format!("env source files: [{}]: {e}", envs.join(" ")))?;
        for line in String::from_utf8_lossy(&data).lines().map(str::trim_start) {
            if !line.is_empty() && !line.starts_with('#') {
                let (k, v) = line.split_once('=').unwrap_or((line, ""));
                out.push((k.to_owned(), v.as_bytes().to_vec()));
            }
        }
    }
    let literals = texts("literals");
    for l in &literals {
        let Some((k, v)) = l.split_once('=').filter(|p| !p.0.is_empty()) else {
            return Err(format!(
                "literal sources [{}]: invalid literal source {l}, expected key=value",
                literals.join(" ")
            ));
        };
        out.push((k.to_owned(), unquoted(v).as_bytes().to_vec()));
    }
    let files = texts("files");
    for f in &files {
        let (key, path) = f.split_once('=').unwrap_or((f.rsplit('/').next().unwrap_or(f), f));
        let data = folder.read(path).map_err(|e| format!("file sources: [{}]: {e}", files.join(" ")))?;
        out.push((key.to_owned(), data));
    }
    Ok(out)
}

fn lines(text: &str) -> String {
    if text.len() <= LINE {
        return text.to_owned();
    }
    text.as_bytes().chunks(LINE).map(|c| format!("{}\n", String::from_utf8_lossy(c))).collect()
}

/// Generates a ConfigMap or Secret.
fn one(folder: &Kustomization<'_>, spec: &Json, global: &Json, secret: bool) -> Result<Res, BuildError> {
    let kind = if secret { "Secret" } else { "ConfigMap" };
    let name = spec.str_at("name");
    if name.is_empty() {
        return Err("a configmap must have a name".to_owned());
    }
    let mut o = Json::obj();
    o.set_at("apiVersion", "v1");
    o.set_at("kind", kind);
    o.set_at("metadata.name", name);
    if !spec.str_at("namespace").is_empty() {
        o.set_at("metadata.namespace", spec.str_at("namespace"));
    }
    let own = spec.get("options").cloned().unwrap_or_default();
    for field in ["labels", "annotations"] {
        let mut all = Map::new();
        for from in [global, &own] {
            all.extend(from.get(field).and_then(Json::as_obj).cloned().unwrap_or_default());
        }
        if !all.is_empty() {
            o.set_at(&format!("metadata.{field}"), all);
        }
    }
    if option(&own, global, "immutable") {
        o.set_at("immutable", Json::Bool(true));
    }
    let encode = |v: &[u8]| base64::engine::general_purpose::STANDARD.encode(v);
    let (mut data, mut binary) = (Map::new(), Map::new());
    for (k, v) in pairs(folder, spec).map_err(|e| format!("loading KV pairs: {e}"))? {
        if data.contains_key(&k) || binary.contains_key(&k) {
            return Err(format!("configmap {name} illegally repeats the key `{k}`"));
        }
        match String::from_utf8(v) {
            Ok(text) if !secret => data.insert(k, text.into()),
            Ok(text) => data.insert(k, lines(&encode(text.as_bytes())).into()),
            Err(e) if secret => data.insert(k, lines(&encode(e.as_bytes())).into()),
            Err(e) => binary.insert(k, lines(&encode(e.as_bytes())).into()),
        };
    }
    for (field, map) in [("data", data), ("binaryData", binary)] {
        if !map.is_empty() {
            o.set_at(field, map);
        }
    }
    if secret {
        o.set_at("type", if spec.str_at("type").is_empty() { "Opaque" } else { spec.str_at("type") });
    }
    let mut res = Res::new(o);
    res.hashed = !option(&own, global, "disableNameSuffixHash");
    Ok(res)
}

/// Runs the generators of a kustomization.
pub(super) fn run(folder: &Kustomization<'_>, file: &Json, all: &mut Vec<Res>) -> Result<(), BuildError> {
    let global = file.get("generatorOptions").cloned().unwrap_or_default();
    for (field, secret) in [("configMapGenerator", false), ("secretGenerator", true)] {
        for spec in file.items_at(field) {
            let new = one(folder, spec, &global, secret)?;
            let old = all.iter_mut().find(|r| r.kind() == new.kind() && r.names.contains(&new.names[0]));
            match (spec.str_at("behavior"), old) {
                ("" | "create", None) => all.push(new),
                ("merge", Some(old)) => {
                    for f in ["data", "binaryData", "metadata.labels", "metadata.annotations"] {
                        let of = |o: &Json| o.at(f).and_then(Json::as_obj).cloned().unwrap_or_default();
                        let mut both = of(&old.object);
                        both.extend(of(&new.object));
                        if !both.is_empty() {
                            old.object.set_at(f, both);
                        }
                    }
                }
                ("replace", Some(old)) => {
                    let name = old.name().to_owned();
                    old.object = new.object;
                    old.object.set_at("metadata.name", name);
                }
                ("" | "create", Some(_)) => {
                    return Err(format!(
                        "merging from generator: id {} exists; behavior must be merge or replace",
                        new.id()
                    ));
                }
                (how, None) if ["merge", "replace"].contains(&how) => {
                    return Err(format!(
                        "merging from generator: id {} does not exist; cannot merge or replace",
                        new.id()
                    ));
                }
                (how, _) => return Err(format!("unknown behavior {}", quote(how))),
            }
        }
    }
    Ok(())
}

/// Returns the content hash used as a generated object's name suffix.
pub(super) fn hash(o: &Json) -> String {
    let mut seen = Json::obj();
    let text = |f: &str| o.get(f).cloned().unwrap_or_else(|| "".into());
    seen.set_at("data", text("data"));
    seen.set_at("kind", o.str_at("kind"));
    seen.set_at("name", "");
    let more = if o.str_at("kind") == "Secret" { "stringData" } else { "binaryData" };
    if let Some(v) = o.get(more) {
        seen.set_at(more, v.clone());
    }
    if o.str_at("kind") == "Secret" {
        seen.set_at("type", text("type"));
    }
    short_hash(&seen)
}
