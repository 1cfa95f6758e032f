//! What a stage decided, in one true sentence, and in the few characters that its row has.
//!
//! Which sentence is true is read off what the trace noted; its words stand in the locale files under
//! `say.STAGE.VARIANT` (or `say.STAGE`). Names and values of the originals are put in as they are.

use protocol::query::Stop;

use crate::i18n::{T, num};

/// The newest value of a fact.
pub fn fact<'a>(stop: &'a Stop, name: &str) -> Option<&'a str> {
    stop.facts.iter().rev().find(|(n, _)| n == name).map(|(_, v)| v.as_str())
}

/// All values of a fact, in the order noted.
fn all<'a>(stop: &'a Stop, name: &'a str) -> impl Iterator<Item = &'a str> {
    stop.facts.iter().filter(move |(n, _)| n == name).map(|(_, v)| v.as_str())
}

/// `GET /api/v1/…?x=y` without what follows the question mark.
pub fn request(title: &str) -> (&str, &str) {
    let (verb, target) = title.split_once(' ').unwrap_or((title, ""));
    (verb, target.split('?').next().unwrap_or(target))
}

/// `aescbc` and `key1` of `k8s:enc:aescbc:v1:key1:`; `None` when nothing is encrypted.
pub fn provider(prefix: &str) -> Option<(&str, &str)> {
    let mut parts = prefix.strip_prefix("k8s:enc:")?.split(':');
    let provider = parts.next()?;
    Some((provider, parts.nth(1).unwrap_or("")))
}

/// The media type by the name people use.
fn media(name: &str) -> &str {
    match name {
        "application/json" => "JSON",
        "application/yaml" => "YAML",
        "application/vnd.kubernetes.protobuf" => "protobuf",
        other => other,
    }
}

/// `/v1, Kind=Pod` as `v1 Pod`.
fn kind(gvk: &str) -> String {
    match gvk.split_once(", Kind=") {
        Some((version, kind)) => format!("{} {kind}", version.trim_start_matches('/')),
        None => gvk.to_string(),
    }
}

/// The variant of a stage's sentence, and its values.
fn choose(stop: &Stop) -> (&'static str, Vec<(&'static str, String)>) {
    let get = |name| fact(stop, name).unwrap_or_default().to_string();
    let has = |name| fact(stop, name).is_some();
    let fields = || fact(stop, "fields").and_then(|n| n.parse::<u64>().ok()).unwrap_or(0);
    let after = || ("after", num(stop.after.unwrap_or(0)));
    let attempt = || ("attempt", stop.attempt.to_string());
    let process = || ("process", stop.process.clone());
    let nothing = get("changed") == "nothing";
    match stop.stage.as_str() {
        "kubectl" => {
            let title = get("request");
            let (verb, target) = request(&title);
            ("", vec![("verb", verb.to_string()), ("target", target.to_string())])
        }
        "http" if !has("resource") => ("path", vec![]),
        "http" => {
            let object = match get("name").as_str() {
                "" => get("resource"),
                name => format!("{} {name}", get("resource")),
            };
            let values = vec![("verb", get("verb")), ("object", object), ("namespace", get("namespace"))];
            (if has("namespace") { "namespaced" } else { "" }, values)
        }
        "authn" if get("by") == "anonymous" => ("anonymous", vec![]),
        "authn" => ("", vec![("user", get("user")), ("by", get("by"))]),
        "authz" if get("allowed") == "false" => ("no", vec![]),
        "authz" => ("", vec![("reason", get("reason"))]),
        "decode" if has("patch") => {
            (if stop.attempt > 1 { "again" } else { "patch" }, vec![("patch", get("patch")), attempt()])
        }
        "decode" => (
            if get("fieldValidation") == "Strict" { "strict" } else { "" },
            vec![("media", media(&get("content type")).to_string()), ("kind", kind(&get("kind")))],
        ),
        "strategy" if get("resourceVersion").ends_with("conflict") => ("conflict", vec![attempt()]),
        "default" | "strategy" if fields() == 0 => ("none", vec![]),
        "default" | "strategy" => ("", vec![("n", num(fields()))]),
        "mutate" => {
            let changed: Vec<&str> = all(stop, "changed by").collect();
            let looked = all(stop, "passed").count() + changed.len();
            match changed.len() {
                0 => ("none", vec![("n", looked.to_string())]),
                n => ("", vec![("n", n.to_string()), ("plugins", changed.join(", "))]),
            }
        }
        "admit" => ("", vec![("n", all(stop, "passed").count().to_string())]),
        "storage" => {
            let expected = vec![("expected", get("expected mod_revision")), attempt()];
            match (get("operation").as_str(), get("result").as_str()) {
                (_, "another write came first") => ("conflict", vec![attempt()]),
                (_, "nothing to write") => ("same", vec![]),
                (_, "the key exists") => ("exists", vec![]),
                ("Create", _) => ("create", vec![("key", get("key"))]),
                ("GuaranteedUpdate", _) if stop.attempt > 1 => ("again", expected),
                ("GuaranteedUpdate", _) => ("update", expected),
                ("Delete", _) => ("delete", expected),
                (_, _) if has("served by") => ("read", vec![("by", get("served by"))]),
                (operation, _) => ("", vec![("operation", operation.to_string())]),
            }
        }
        "convert" => (
            if get("conversion") == "same version" { "same" } else { "" },
            vec![("version", get("storageVersion"))],
        ),
        "codec" => ("", vec![after(), ("media", media(&get("mediaType")).to_string())]),
        "transformer" => match provider(&get("transformer")) {
            Some((provider, key)) => {
                let before = ("before", num(stop.before.unwrap_or(0)));
                ("sealed", vec![("provider", provider.into()), ("key", key.into()), before, after()])
            }
            None => ("", vec![]),
        },
        "client-txn" => match (get("succeeded").as_str(), get("operation").as_str()) {
            ("false", "create") => ("exists", vec![]),
            ("false", _) => ("conflict", vec![]),
            (_, "create") => ("create", vec![]),
            (_, "delete") => ("delete", vec![]),
            _ => ("", vec![]),
        },
        "propose" => (if get("role") == "leader" { "leader" } else { "" }, vec![process()]),
        "append" => {
            (if get("role") == "leader" { "leader" } else { "" }, vec![process(), ("index", get("index"))])
        }
        "quorum" => ("", vec![("index", get("index")), ("n", get("needs"))]),
        "commit" => ("", vec![("index", get("commit"))]),
        "apply" if nothing => ("none", vec![process()]),
        "mvcc" if nothing => ("none", vec![]),
        "mvcc" if !has("revision") => ("read", vec![process()]),
        "mvcc" if has("count") => ("read", vec![process()]),
        "mvcc" => ("", vec![process(), ("revision", get("revision"))]),
        "answer" => ("", vec![("status", get("status"))]),
        "etcd-watch" => ("", vec![process(), ("revision", get("revision"))]),
        "reflector" => {
            let name = get("reflector");
            ("", vec![("resource", name.rsplit('/').next().unwrap_or_default().to_string())])
        }
        "watch-cache" => ("", vec![("revision", get("resourceVersion"))]),
        "watcher" => ("", vec![("client", get("client")), ("type", get("type"))]),
        _ => ("", vec![process()]),
    }
}

/// What the stage decided.
pub fn sentence(t: T, stop: &Stop) -> String {
    // These only let pass or refuse; of the others the sentence tells why they refused.
    if stop.error.is_some()
        && ["decode", "default", "mutate", "validate", "admit"].contains(&stop.stage.as_str())
    {
        return t.s("say.refused").into();
    }
    let (variant, values) = choose(stop);
    let base = format!("say.{}", stop.stage);
    let key = if variant.is_empty() { base } else { format!("{base}.{variant}") };
    t.f(&key, &values)
}

/// The few characters that stand in a stage's row: names and numbers, which need no translation, or a short word.
pub fn outcome(t: T, stops: &[&Stop]) -> String {
    let Some(stop) = stops.last() else { return String::new() };
    if let Some(error) = &stop.error {
        let short: String = error.chars().take(24).collect();
        return if short.len() < error.len() { format!("✕ {short}…") } else { format!("✕ {short}") };
    }
    if stop.attempt > 1 {
        return t.f("path.attempt", &[("n", stop.attempt.to_string())]);
    }
    let get = |name| fact(stop, name).unwrap_or_default();
    let size = |n: Option<u32>| n.map(|n| format!("{}\u{a0}B", num(n))).unwrap_or_default();
    let members: std::collections::BTreeSet<&str> =
        stops.iter().filter(|s| s.passed).map(|s| s.process.as_str()).collect();
    match stop.stage.as_str() {
        "kubectl" => {
            let (verb, target) = request(get("request"));
            let last = target.rsplit('/').next().unwrap_or_default();
            if last.is_empty() { verb.to_string() } else { format!("{verb} …/{last}") }
        }
        "http" => format!("{} {}", get("verb"), get("resource")),
        "authn" => get("user").to_string(),
        "authz" if get("allowed") == "true" => t.s("out.allowed").to_string(),
        "decode" if fact(stop, "patch").is_some() => format!("{} patch", get("patch")),
        "decode" => media(get("content type")).to_string(),
        "default" | "mutate" | "strategy" => match get("fields") {
            "" | "0" => t.s("out.same").to_string(),
            n => t.f("out.fields", &[("n", n.to_string())]),
        },
        "validate" => t.s("out.valid").to_string(),
        "admit" => t.s("out.passed").to_string(),
        "storage" => get("operation").to_string(),
        "convert" => format!("→ {}", get("storageVersion")),
        "transformer" if provider(get("transformer")).is_none() => t.s("out.plain").to_string(),
        "append" | "apply" if members.len() > 1 => t.f("path.members", &[("n", members.len().to_string())]),
        "append" | "quorum" if get("index").is_empty() => stop.process.clone(),
        "append" | "quorum" => t.f("out.entry", &[("n", get("index").to_string())]),
        "commit" => t.f("out.entry", &[("n", get("commit").to_string())]),
        "mvcc" if get("changed") == "nothing" => t.s("out.same").to_string(),
        "mvcc" => t.f("out.revision", &[("n", get("revision").to_string())]),
        "answer" => get("status").to_string(),
        "client-txn" => size(stop.before),
        "apply" => stop.process.clone(),
        _ => size(stop.after),
    }
}

/// Facts that are not said by the sentence or by the payloads, as rows of name and value. Several values of one name
/// share a row.
pub fn rest(stop: &Stop) -> Vec<(&str, String)> {
    // Counted by the page's own engine, or said elsewhere in the panel.
    const SAID: [&str; 9] =
        ["fields", "attempt", "error", "refused", "bytes", "request", "allowed", "errors", "message"];
    let mut rows: Vec<(&str, String)> = Vec::new();
    for (name, value) in stop.facts.iter().filter(|(n, v)| !SAID.contains(&n.as_str()) && !v.is_empty()) {
        match rows.iter_mut().find(|(n, _)| n == name) {
            Some((_, values)) if !values.split(", ").any(|v| v == value) => {
                values.push_str(", ");
                values.push_str(value);
            }
            Some(_) => {}
            None => rows.push((name, value.clone())),
        }
    }
    rows
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::i18n::Lang;

    fn stop(stage: &str, facts: &[(&str, &str)]) -> Stop {
        let facts = facts.iter().map(|(n, v)| (n.to_string(), v.to_string())).collect();
        Stop {
            stage: stage.into(),
            process: "m1".into(),
            before: Some(1773),
            after: Some(1815),
            attempt: 1,
            passed: true,
            facts,
            ..Stop::default()
        }
    }

    #[test]
    fn each_stage_says_what_it_decided() {
        let say = |stage: &str, facts: &[(&str, &str)]| sentence(T(Lang::En), &stop(stage, facts));
        assert_eq!(
            say("transformer", &[("transformer", "k8s:enc:aescbc:v1:key1:")]),
            "aescbc with key1 turns 1,773 bytes into 1,815"
        );
        assert_eq!(
            say("transformer", &[("transformer", "identity")]),
            "No provider encrypts this resource: the bytes stay as they are"
        );
        assert_eq!(say("default", &[("fields", "10")]), "Defaults fill 10 fields that were left out");
        assert_eq!(say("mutate", &[("passed", "A"), ("changed by", "B")]), "B changes the object");
        assert_eq!(
            say("decode", &[("content type", "application/json"), ("kind", "/v1, Kind=Pod")]),
            "The JSON becomes a v1 Pod object"
        );
        assert_eq!(say("mvcc", &[("revision", "220")]), "m1 gives the key revision 220");
    }

    #[test]
    fn every_variant_has_its_words_in_every_language() {
        let variants: &[(&str, &[(&str, &str)])] = &[
            ("http", &[("resource", "pods")]),
            ("http", &[("resource", "pods"), ("namespace", "a")]),
            ("authn", &[("by", "anonymous")]),
            ("authz", &[("allowed", "false")]),
            ("decode", &[("patch", "Merge")]),
            ("propose", &[("role", "leader")]),
            ("decode", &[("fieldValidation", "Strict")]),
            ("default", &[("fields", "1")]),
            ("strategy", &[("fields", "1")]),
            ("strategy", &[("resourceVersion", "1 given, 2 present: conflict")]),
            ("mutate", &[("changed by", "A")]),
            ("storage", &[("result", "another write came first")]),
            ("storage", &[("result", "nothing to write")]),
            ("storage", &[("result", "the key exists")]),
            ("storage", &[("operation", "Create")]),
            ("storage", &[("operation", "GuaranteedUpdate")]),
            ("storage", &[("operation", "Delete")]),
            ("storage", &[("operation", "Get"), ("served by", "etcd")]),
            ("convert", &[("conversion", "same version")]),
            ("transformer", &[("transformer", "k8s:enc:aescbc:v1:key1:")]),
            ("client-txn", &[("succeeded", "false"), ("operation", "create")]),
            ("client-txn", &[("succeeded", "false")]),
            ("client-txn", &[("operation", "create")]),
            ("client-txn", &[("operation", "delete")]),
            ("append", &[("role", "leader")]),
            ("apply", &[("changed", "nothing")]),
            ("mvcc", &[("changed", "nothing")]),
            ("mvcc", &[("revision", "2")]),
        ];
        let plain =
            crate::path::WRITE.iter().map(|(s, _)| *s).chain(crate::path::READ.iter().map(|(s, _)| *s));
        let all = variants.iter().copied().chain(plain.map(|s| (s, [].as_slice())));
        for (stage, facts) in all {
            for (lang, attempt) in Lang::ALL.into_iter().flat_map(|l| [(l, 1), (l, 2)]) {
                let said = sentence(T(lang), &Stop { attempt, ..stop(stage, facts) });
                assert!(!said.starts_with("say."), "{said}");
            }
        }
    }

    #[test]
    fn a_row_has_names_and_numbers() {
        let out = |stage: &str, facts: &[(&str, &str)]| outcome(T(Lang::En), &[&stop(stage, facts)]);
        assert_eq!(out("codec", &[]), "1,815\u{a0}B");
        assert_eq!(out("authn", &[("user", "admin")]), "admin");
        assert_eq!(out("kubectl", &[("request", "POST /api/v1/namespaces/default/pods?x=y")]), "POST …/pods");
        let refused = Stop { error: Some("422 Invalid".into()), ..stop("validate", &[]) };
        assert_eq!(outcome(T(Lang::En), &[&refused]), "✕ 422 Invalid");
    }

    #[test]
    fn values_of_one_name_share_a_row() {
        let s = stop("admit", &[("passed", "A"), ("passed", "B"), ("passed", "A"), ("attempt", "1")]);
        assert_eq!(rest(&s), [("passed", "A, B".to_string())]);
    }
}
