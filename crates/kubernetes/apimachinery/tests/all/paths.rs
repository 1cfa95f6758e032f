//! Checks every path literal in the workspace's sources against the schema, including those that no test reaches.
//!
//! The source does not say which type a path starts from, so any type may match.

use apimachinery::json::Elem;
use apimachinery::schema::{Kind, TypeId, schema};
use std::collections::BTreeMap;
use std::path::Path;

/// The methods of `Json` and `Struct` whose first argument is a path.
const METHODS: &str = "at at_mut bool_at ensure_map ensure_struct has int_at items_at list_at map_at push_at \
    quantity_at remove_at set_at str_at str_map_at strs_at struct_at struct_at_mut \
    structs_at structs_at_mut time_at";

/// Directories under `crates` that hold no Kubernetes objects, or only tests.
const SKIPPED: [&str; 6] = ["base", "etcd", "dev", "shell", "coreutils", "tests"];

/// The paths that are read from documents other than built-in objects.
const OTHER_DOCUMENTS: [(&str, &str); 12] = [
    ("bootstrap data", "hook statusManager"),
    ("continue token", "rv v"),
    ("EncryptionConfiguration", "kms kms.endpoint providers"),
    ("etcd data as JSON", "header.revision kvs mod_revision valueBase64"),
    ("JWT", "alg aud exp iat iss jti kid nbf serviceaccount.name serviceaccount.uid sub"),
    (
        "kubeconfig",
        "act-as act-as-groups cluster current-context insecure-skip-tls-verify interactiveMode provideClusterInfo",
    ),
    (
        "kustomization",
        "imageTags includeSelectors includeTemplates namePrefix nameSuffix patches patchesJson6902 patchesStrategicMerge",
    ),
    ("lesson", "actions goals keep predict.options predict.right steps"),
    ("OpenAPI", "components.schemas serverRelativeURL x-kubernetes-group-version-kind"),
    ("patch", "$patch op"),
    ("Table", "cells columnDefinitions rows"),
    ("version", "clientVersion gitVersion kustomizeVersion serverVersion"),
];

/// Returns the path literals in Rust code. Of a `format!`, it returns the fields before the first placeholder.
fn literals(code: &str) -> Vec<&str> {
    let calls = code.match_indices('(').filter_map(|(open, _)| {
        let method = code[..open].rsplit_once('.')?.1;
        METHODS.split(' ').any(|name| name == method).then(|| code[open + 1..].trim_start())
    });
    let paths = calls.filter_map(|arguments| {
        let text = arguments.trim_start_matches("&format!(").trim_start().strip_prefix('"')?;
        let end = text.find(['"', '{', '\\'])?;
        if text[end..].starts_with('"') {
            Some(&text[..end])
        } else {
            Some(&text[..text[..end].rfind(['.', '['])?])
        }
    });
    paths.collect()
}

/// Returns whether `path` leads to a field or element of the type. Anything may be inside raw JSON.
fn names_field(ty: TypeId, path: &str) -> bool {
    let mut kind = &Kind::Struct(ty);
    for step in Elem::iter(path) {
        kind = match (kind, step) {
            (Kind::Struct(ty), Elem::Key(name)) => match schema().ty(*ty).field(&name) {
                Some(field) => &field.kind,
                None => return false,
            },
            (Kind::List(item) | Kind::WrappedList(item), Elem::Index(_)) | (Kind::Map(item), _) => item,
            (Kind::RawExtension | Kind::FieldsV1 | Kind::Json, _) => return true,
            (Kind::PropsOrArray(_) | Kind::PropsOrBool(_) | Kind::PropsOrStrings(_), _) => return true,
            _ => return false,
        };
    }
    true
}

fn is_known(path: &str) -> bool {
    OTHER_DOCUMENTS.iter().any(|(_, paths)| paths.split(' ').any(|other| other == path))
        || schema().types().any(|ty| names_field(ty.id, path))
}

/// Collects each literal under `directory`, with a file that contains it.
fn collect(directory: &Path, found: &mut BTreeMap<String, String>) {
    for entry in std::fs::read_dir(directory).unwrap() {
        let path = entry.unwrap().path();
        if SKIPPED.iter().any(|name| path.file_stem().is_some_and(|stem| stem == *name)) {
            continue;
        } else if path.is_dir() {
            collect(&path, found);
        } else if path.extension().is_some_and(|extension| extension == "rs") {
            let text = std::fs::read_to_string(&path).unwrap();
            let code = text.split("#[cfg(test)]\nmod tests {").next().unwrap();
            found.extend(
                literals(code).into_iter().map(|literal| (literal.to_owned(), path.display().to_string())),
            );
        }
    }
}

#[test]
fn every_path_literal_names_a_field() {
    let mut found = BTreeMap::new();
    collect(&Path::new(env!("CARGO_MANIFEST_DIR")).join("../.."), &mut found);
    assert!(found.len() > 500, "only {} literals were found", found.len());
    found.retain(|path, _| !is_known(path));
    assert!(found.is_empty(), "fix these paths, or add them to OTHER_DOCUMENTS: {found:#?}");
}

#[test]
fn a_misspelled_literal_is_found() {
    let code = r#"pod.str_at("spec.nodename"); pod.has(&format!("spec.containers[{i}].image")); f("x");"#;
    assert_eq!(literals(code), ["spec.nodename", "spec.containers"]);
    let paths = ["spec.nodeName", "spec.nodename", "spec.containers.image", "metadata.labels.app"];
    assert_eq!(paths.map(is_known), [true, false, false, true]);
}
