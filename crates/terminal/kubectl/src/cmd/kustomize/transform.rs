//! Transformers: patches, names, namespaces, labels, images and replicas.

use super::name_references::{each, pods_of};
use super::{BuildError, Kustomization, Res};
use apimachinery::catalog::{self, Gvk};
use apimachinery::json::{Json, Map};
use apimachinery::patch::PatchType;
use apimachinery::selector::labels::Selector;
use gocompat::strconv::quote;

/// Kinds exempt from name prefixes and suffixes.
const FIXED_NAME_KINDS: [&str; 3] = ["CustomResourceDefinition", "APIService", "Namespace"];
const SCALED: [&str; 4] = ["Deployment", "ReplicationController", "ReplicaSet", "StatefulSet"];

fn gvk(o: &Json) -> Gvk {
    Gvk::from_api_version(o.str_at("apiVersion"), o.str_at("kind"))
}

/// Runs the transformers in upstream's order.
pub(super) fn run(folder: &Kustomization<'_>, file: &Json, all: &mut Vec<Res>) -> Result<(), BuildError> {
    for p in file.items_at("patchesStrategicMerge").iter().filter_map(Json::as_str) {
        let text = folder.read(p).map_or_else(|_| p.to_owned(), |d| String::from_utf8_lossy(&d).into_owned());
        patch(all, &text, None, &format!("[path: {}]", quote(p)))?;
    }
    patches(folder, file.items_at("patches"), all)?;
    let namespace = file.str_at("namespace");
    if !namespace.is_empty() {
        all.iter_mut().for_each(|r| set_namespace(r, namespace));
    }
    let (prefix, suffix) = (file.str_at("namePrefix"), file.str_at("nameSuffix"));
    if !prefix.is_empty() || !suffix.is_empty() {
        for r in all.iter_mut().filter(|r| !FIXED_NAME_KINDS.contains(&r.kind())) {
            let name = format!("{prefix}{}{suffix}", r.name());
            r.rename(&name);
        }
    }
    for l in file.items_at("labels") {
        let (selectors, templates) =
            (l.bool_at("includeSelectors") == Some(true), l.bool_at("includeTemplates") == Some(true));
        mark(all, l.get("pairs"), selectors, selectors || templates);
    }
    mark(all, file.get("commonLabels"), true, true);
    if let Some(pairs) = file.get("commonAnnotations").and_then(Json::as_obj) {
        for r in all.iter_mut() {
            for path in ["metadata/annotations".to_owned()]
                .into_iter()
                .chain(template_fields(r.kind(), "annotations"))
            {
                extend(&mut r.object, &path, pairs, true);
            }
        }
    }
    patches(folder, file.items_at("patchesJson6902"), all)?;
    for r in file.items_at("replicas") {
        replicas(all, r)?;
    }
    for i in file.items_at("images").iter().chain(file.items_at("imageTags")) {
        all.iter_mut().for_each(|r| images(&mut r.object, i));
    }
    Ok(())
}

fn set_namespace(r: &mut Res, namespace: &str) {
    let kind = r.kind().to_owned();
    if kind == "Namespace" {
        return r.rename(namespace);
    }
    if catalog::by_kind(&gvk(&r.object)).is_none_or(|k| k.namespaced) {
        r.object.set_at("metadata.namespace", namespace);
    }
    if kind.ends_with("RoleBinding") {
        each(&mut r.object, &["subjects"], &mut |s| {
            if s.str_at("name") == "default" {
                s.set_at("namespace", namespace);
            }
        });
    }
}

/// Returns a kind's template paths, such as `spec/template/metadata/labels`.
fn template_fields(kind: &str, field: &str) -> Vec<String> {
    let Some(pods) = pods_of(kind).filter(|_| !["Pod", "PodTemplate"].contains(&kind)) else {
        return Vec::new();
    };
    let mut out = vec![format!("{}/metadata/{field}", pods.trim_end_matches("/spec"))];
    if kind == "CronJob" {
        out.push(format!("spec/jobTemplate/metadata/{field}"));
    }
    if kind == "StatefulSet" && field == "labels" {
        out.push("spec/volumeClaimTemplates/metadata/labels".to_owned());
    }
    out
}

/// Adds `pairs` to the map at `path`, creating it if `create` is set.
fn extend(o: &mut Json, path: &str, pairs: &Map, create: bool) {
    let steps: Vec<&str> = path.split('/').collect();
    let Some((last, above)) = steps.split_last() else { return };
    let add = &mut |v: &mut Json| {
        let Some(m) = v.as_obj_mut() else { return };
        if create || m.contains_key(*last) {
            let inner = m.entry((*last).to_owned()).or_insert_with(Json::obj);
            if inner.is_null() {
                *inner = Json::obj();
            }
            if let Some(inner) = inner.as_obj_mut() {
                inner.extend(pairs.clone());
            }
        }
    };
    if create {
        // Create missing parents.
        let mut at = &mut *o;
        for step in above {
            let Some(m) = at.as_obj_mut() else { break };
            at = m.entry((*step).to_owned()).or_insert_with(Json::obj);
            if at.as_arr().is_some() {
                break;
            }
        }
    }
    each(o, above, add);
}

fn mark(all: &mut [Res], pairs: Option<&Json>, selectors: bool, templates: bool) {
    let Some(pairs) = pairs.and_then(Json::as_obj).filter(|p| !p.is_empty()) else { return };
    for r in all {
        let kind = r.kind().to_owned();
        extend(&mut r.object, "metadata/labels", pairs, true);
        if templates {
            template_fields(&kind, "labels").iter().for_each(|p| extend(&mut r.object, p, pairs, true));
        }
        if !selectors {
            continue;
        }
        // Even an ExternalName Service gets a selector.
        let (path, create) = match kind.as_str() {
            "Service" | "ReplicationController" => ("spec/selector", true),
            "Deployment" | "ReplicaSet" | "DaemonSet" | "StatefulSet" => ("spec/selector/matchLabels", true),
            "Job" | "PodDisruptionBudget" => ("spec/selector/matchLabels", false),
            "CronJob" => ("spec/jobTemplate/spec/selector/matchLabels", false),
            "NetworkPolicy" => ("spec/podSelector/matchLabels", false),
            _ => continue,
        };
        extend(&mut r.object, path, pairs, create);
        let mut more: Vec<String> = Vec::new();
        if kind == "NetworkPolicy" {
            more.extend(
                ["spec/ingress/from", "spec/egress/to"].map(|p| format!("{p}/podSelector/matchLabels")),
            );
        }
        if let Some(pods) = pods_of(&kind).filter(|_| ["Deployment", "StatefulSet"].contains(&kind.as_str()))
        {
            for side in ["podAffinity", "podAntiAffinity"] {
                let base = format!("{pods}/affinity/{side}");
                let end = "IgnoredDuringExecution";
                more.push(format!("{base}/requiredDuringScheduling{end}/labelSelector/matchLabels"));
                more.push(format!(
                    "{base}/preferredDuringScheduling{end}/podAffinityTerm/labelSelector/matchLabels"
                ));
            }
            more.push(format!("{pods}/topologySpreadConstraints/labelSelector/matchLabels"));
        }
        more.iter().for_each(|p| extend(&mut r.object, p, pairs, false));
    }
}

fn replicas(all: &mut [Res], wanted: &Json) -> Result<(), BuildError> {
    let name = wanted.str_at("name");
    let mut found = false;
    for r in all.iter_mut().filter(|r| SCALED.contains(&r.kind()) && r.names.iter().any(|n| n == name)) {
        r.object.set_at("spec.replicas", wanted.get("count").cloned().unwrap_or_default());
        found = true;
    }
    if found {
        return Ok(());
    }
    let kinds: Vec<String> = SCALED.iter().map(|k| format!("{k}.[noVer].[noGrp]")).collect();
    let kinds = kinds.join(" ");
    Err(format!("resource with name {name} does not match a config with the following GVK [{kinds}]"))
}

/// Splits an image reference into name, tag and digest.
fn split_image(image: &str) -> (&str, &str, &str) {
    let (rest, digest) = image.split_once('@').unwrap_or((image, ""));
    let path = rest.rfind('/').map_or(0, |at| at + 1);
    match rest[path..].find(':') {
        Some(at) => (&rest[..path + at], &rest[path + at + 1..], digest),
        None => (rest, "", digest),
    }
}

/// Rewrites matching container images at any depth.
fn images(v: &mut Json, wanted: &Json) {
    match v {
        Json::Arr(items) => items.iter_mut().for_each(|i| images(i, wanted)),
        Json::Obj(m) => {
            for (key, inner) in m.iter_mut() {
                if ["containers", "initContainers"].contains(&key.as_str()) {
                    each(inner, &["image"], &mut |i| {
                        if let Some(new) = i.as_str().and_then(|old| image(old, wanted)) {
                            *i = new.into();
                        }
                    });
                }
                images(inner, wanted);
            }
        }
        _ => {}
    }
}

fn image(old: &str, wanted: &Json) -> Option<String> {
    let (name, tag, digest) = split_image(old);
    if name != wanted.str_at("name") {
        return None;
    }
    let get = |f: &str| match wanted.get(f) {
        Some(Json::Str(s)) => s.clone(),
        Some(Json::Null) | None => String::new(),
        Some(other) => other.to_text(),
    };
    let (new_tag, new_digest, suffix) = (get("newTag"), get("digest"), get("tagSuffix"));
    let (tag, digest) = match (new_tag.is_empty(), new_digest.is_empty()) {
        (false, _) => (new_tag, new_digest),
        (true, false) => (String::new(), new_digest),
        (true, true) if !suffix.is_empty() => (format!("{tag}{suffix}"), String::new()),
        (true, true) => (tag.to_owned(), digest.to_owned()),
    };
    let mut out = if get("newName").is_empty() { name.to_owned() } else { get("newName") };
    if !tag.is_empty() {
        out += &format!(":{tag}");
    }
    if !digest.is_empty() {
        out += &format!("@{digest}");
    }
    Some(out)
}

/// Validates an entry of `patches`.
fn patch_error(patch: &Json, why: &str) -> BuildError {
    format!(
        "trouble configuring builtin PatchTransformer with config: `\n{}`: {why}",
        apimachinery::yaml::from_json(patch)
    )
}

fn patches(folder: &Kustomization<'_>, list: &[Json], all: &mut Vec<Res>) -> Result<(), BuildError> {
    for p in list {
        let (path, inline) = (p.str_at("path"), p.str_at("patch").trim());
        let (text, source) = match (path, inline) {
            ("", "") => {
                return Err(patch_error(
                    p,
                    &format!("must specify one of patch and path in\n{}", apimachinery::yaml::from_json(p)),
                ));
            }
            ("", text) => (text.to_owned(), format!("[patch: {}]", quote(text))),
            (path, _) => {
                let data = folder.read(path);
                let data = data.map_err(|e| {
                    patch_error(p, &format!("failed to get the patch file from path({path}): {e}"))
                })?;
                (String::from_utf8_lossy(&data).into_owned(), format!("[path: {}]", quote(path)))
            }
        };
        patch(all, &text, p.get("target").filter(|t| !t.is_null()), &source)?;
    }
    Ok(())
}

/// Returns whether a resource matches a patch target, whose fields are regular expressions.
fn targeted(r: &Res, target: &Json) -> Result<bool, BuildError> {
    let g = gvk(&r.object);
    let fits = |field: &str, values: &[&str]| -> Result<bool, BuildError> {
        let pattern = target.str_at(field);
        let re = regex::Regex::new(&format!("^(?:{pattern})$")).map_err(|e| e.to_string())?;
        Ok(pattern.is_empty() || values.iter().any(|v| re.is_match(v)))
    };
    let names: Vec<&str> = r.names.iter().map(String::as_str).collect();
    for (field, values) in [
        ("group", vec![g.group.as_str()]),
        ("version", vec![g.version.as_str()]),
        ("kind", vec![g.kind.as_str()]),
        ("name", names),
        ("namespace", vec![r.namespace()]),
    ] {
        if !fits(field, &values)? {
            return Ok(false);
        }
    }
    for (selector, field) in [("labelSelector", "labels"), ("annotationSelector", "annotations")] {
        let selector = Selector::parse(target.str_at(selector))?;
        let map = r.object.at("metadata").and_then(|m| m.get(field)).and_then(Json::as_obj);
        if !selector.matches_with(|k| map?.get(k)?.as_str()) {
            return Ok(false);
        }
    }
    Ok(true)
}

/// Applies a JSON patch or a strategic merge patch.
fn patch(all: &mut Vec<Res>, text: &str, target: Option<&Json>, source: &str) -> Result<(), BuildError> {
    let (documents, error) = apimachinery::yaml::decode_stream(text.as_bytes());
    if error.is_some() {
        return Err(format!("unable to parse SM or JSON patch from {source}"));
    }
    for (body, _) in documents.into_iter().filter(|d| !d.0.is_null()) {
        let operations = body.as_arr().is_some();
        let Some(target) = target else {
            if operations {
                return Err(format!("must specify a target for JSON patch {source}"));
            }
            let patch = Res::new(body);
            let same = |r: &&mut Res| r.kind() == patch.kind() && r.names.iter().any(|n| n == patch.name());
            let id = patch.id();
            let Some(r) = all.iter_mut().find(same) else {
                return Err(format!(
                    "no resource matches strategic merge patch {}: no matches for Id {id}; failed to find unique target for \
                     patch {id}",
                    quote(&id)
                ));
            };
            merge(r, &patch.object)?;
            continue;
        };
        for r in all.iter_mut() {
            if !targeted(r, target)? {
                continue;
            }
            if operations {
                let g = gvk(&r.object);
                r.object = apimachinery::patch::apply(PatchType::Json, &g, &r.object, &body)
                    .map_err(|e| e.to_string())?;
            } else {
                merge(r, &body)?;
            }
        }
    }
    all.retain(|r| !r.object.is_null());
    Ok(())
}

/// Applies a strategic merge patch, preserving kind and name. `$patch: delete` removes the object.
fn merge(r: &mut Res, patch: &Json) -> Result<(), BuildError> {
    if patch.str_at("$patch") == "delete" {
        r.object = Json::Null;
        return Ok(());
    }
    let g = gvk(&r.object);
    let kind = if catalog::by_kind(&g).is_some() { PatchType::Strategic } else { PatchType::Merge };
    let mut body = patch.clone();
    for field in ["apiVersion", "kind", "metadata.name"] {
        body.remove_at(field);
    }
    r.object = apimachinery::patch::apply(kind, &g, &r.object, &body).map_err(|e| e.to_string())?;
    Ok(())
}
