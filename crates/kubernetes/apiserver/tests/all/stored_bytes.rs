//! Applies and then patches manifests, comparing the stored keys and bytes with a real API server's after
//! each step. `tests/golden/README.md` describes the recording.

use crate::common::World;
use apimachinery::catalog::Gvk;
use apimachinery::json::Json;
use apimachinery::patch;
use bytes::Bytes;
use std::collections::BTreeMap;
use wire::http::Request;

/// The minimum numbers of manifests that agree after the create and after the patch.
const AGREE: (usize, usize) = (72, 72);

const LAST: &str = "kubectl.kubernetes.io/last-applied-configuration";

/// Masks UIDs and timestamps, preserving lengths.
fn mask(bytes: &[u8], uid: &str) -> Vec<u8> {
    let mut out = bytes.to_vec();
    let uid = uid.as_bytes();
    for i in 0..out.len() {
        if !uid.is_empty() && out[i..].starts_with(uid) {
            out[i..i + uid.len()].fill(b'u');
        }
        // A time in JSON.
        if out[i..].starts_with(b"\"20") && out.get(i + 21) == Some(&b'"') && out[i + 20] == b'Z' {
            out[i + 1..i + 20].fill(b't');
        }
        // A Timestamp: 08, five bytes of seconds, 10 00.
        if out[i] == 8 && out.len() > i + 7 && out[i + 6] == 0x10 && out[i + 7] == 0 {
            out[i + 1..i + 6].fill(0);
        }
    }
    out
}

/// Returns the collection path and the object path. A custom resource's plural is taken from its key.
fn paths(j: &Json, key: &str) -> (String, String) {
    let gvk = Gvk::from_api_version(j.str_at("apiVersion"), j.str_at("kind"));
    let resource = match apimachinery::catalog::by_kind(&gvk) {
        Some(r) => &r.resource,
        None => key.split('/').nth(3).expect("/registry/group/plural/…"),
    };
    let root =
        if gvk.group.is_empty() { "/api/v1".to_owned() } else { format!("/apis/{}", gvk.api_version()) };
    let ns = match j.str_at("metadata.namespace") {
        "" => String::new(),
        ns => format!("/namespaces/{ns}"),
    };
    let all = format!("{root}{ns}/{resource}");
    let one = format!("{all}/{}", j.str_at("metadata.name"));
    (all, one)
}

/// Adds the last-applied-configuration annotation.
fn annotated(mut j: Json) -> Json {
    let gvk = Gvk::from_api_version(j.str_at("apiVersion"), j.str_at("kind"));
    if apimachinery::catalog::by_kind(&gvk).is_none_or(|r| r.namespaced)
        && j.str_at("metadata.namespace").is_empty()
    {
        j.set_at("metadata.namespace", Json::Str("default".into()));
    }
    if j.at("metadata.annotations").is_none() {
        j.set_at("metadata.annotations", Json::obj());
    }
    let text = format!("{}\n", j.to_text());
    if let Some(Json::Obj(a)) = j.at_mut("metadata.annotations") {
        a.insert(LAST.into(), Json::Str(text));
    }
    without_nulls(&mut j);
    j
}

/// Removes null fields, as kubectl does.
fn without_nulls(j: &mut Json) {
    match j {
        Json::Obj(m) => {
            m.retain(|_, v| !v.is_null());
            m.values_mut().for_each(without_nulls);
        }
        Json::Arr(a) => a.iter_mut().for_each(without_nulls),
        _ => {}
    }
}

fn send(w: &World, method: &str, target: &str, media: &str, body: &Json) -> (u16, Json) {
    let req = Request::new(method, target)
        .with_header("Accept", "application/json")
        .with_header("Content-Type", media)
        .with_body(Bytes::from(body.to_vec()));
    let resp = w.request(req);
    (resp.status, Json::parse(&resp.body).unwrap_or_default())
}

/// Describes the first difference between the decoded objects, or else between the bytes.
fn difference(ours: &[u8], upstream: &[u8]) -> String {
    let text = |b: &[u8]| {
        apimachinery::codec::proto::decode(b).map(|(_, s)| apimachinery::codec::json::to_text(&s)).ok()
    };
    match (text(ours), text(upstream)) {
        (Some(a), Some(b)) if a != b => first(&a, &b),
        _ => first(ours, upstream),
    }
}

fn first(ours: &[u8], upstream: &[u8]) -> String {
    let at = ours.iter().zip(upstream).position(|(a, b)| a != b).unwrap_or(ours.len().min(upstream.len()));
    let part = |b: &[u8]| {
        String::from_utf8_lossy(&b[at.saturating_sub(60).min(b.len())..(at + 60).min(b.len())]).into_owned()
    };
    format!(
        "at {at} of {} and {}:\n  ours   {:?}\n  theirs {:?}",
        ours.len(),
        upstream.len(),
        part(ours),
        part(upstream)
    )
}

#[test]
fn stored_bytes_agree() {
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/../../../tests/golden/manifests/stored.jsonl");
    let text = std::fs::read_to_string(path).expect("the recording");
    let show = std::env::var("SHOW").is_ok();
    let w = World::with(&["--disable-admission-plugins=ServiceAccount"], &[]);
    w.sleep(1);
    let (mut created, mut changed, mut n) = (0, 0, 0);
    let mut failed: BTreeMap<String, String> = BTreeMap::new();
    for line in text.lines() {
        n += 1;
        let c = Json::parse(line.as_bytes()).expect("JSON");
        let name = c.str_at("name").to_owned();
        let manifest = apimachinery::yaml::to_json(c.str_at("manifest").as_bytes()).expect("YAML");
        let body = annotated(manifest);
        let (all, one) = paths(&body, c.str_at("key"));
        let manager = "fieldManager=kubectl-client-side-apply&fieldValidation=Strict";
        let (code, response) = send(&w, "POST", &format!("{all}?{manager}"), "application/json", &body);
        if code != 201 {
            failed.insert(name, response.str_at("message").to_owned());
            continue;
        }
        // Wait for CustomResourceDefinitions to be established.
        w.sleep(1);
        let compare = |recorded: &str, response: &Json| -> Result<(), String> {
            let upstream = apimachinery::codec::base64_decode(recorded.as_bytes()).expect("base64");
            let (ours, _) = w.stored(c.str_at("key")).ok_or("key not found")?;
            let ours = mask(&ours, response.str_at("metadata.uid"));
            let upstream = mask(&upstream, c.str_at("uid"));
            if ours == upstream { Ok(()) } else { Err(difference(&ours, &upstream)) }
        };
        match compare(c.str_at("value_b64"), &response) {
            Ok(()) => created += 1,
            Err(e) => {
                failed.insert(name.clone(), e);
                continue;
            }
        }
        let kind = c.str_at("then.type");
        let given = c.str_at("then.text");
        let (media, manager, patch) = match kind {
            "apply" => {
                let modified = annotated(apimachinery::yaml::to_json(given.as_bytes()).expect("YAML"));
                let gvk = Gvk::from_api_version(modified.str_at("apiVersion"), modified.str_at("kind"));
                let live = w.get(&one);
                let last = live.at("metadata.annotations").and_then(|a| a.get(LAST)).and_then(Json::as_str);
                let original = Json::parse(last.unwrap_or("{}").as_bytes()).expect("JSON");
                let p = patch::create_three_way(&gvk, &original, &modified, &live).expect("a patch");
                ("strategic-merge-patch+json", "kubectl-client-side-apply", p)
            }
            "merge" => ("merge-patch+json", "kubectl-patch", Json::parse(given.as_bytes()).expect("JSON")),
            "json" => ("json-patch+json", "kubectl-patch", Json::parse(given.as_bytes()).expect("JSON")),
            _ => {
                ("strategic-merge-patch+json", "kubectl-patch", Json::parse(given.as_bytes()).expect("JSON"))
            }
        };
        let target = format!("{one}?fieldManager={manager}");
        let (code, response) = send(&w, "PATCH", &target, &format!("application/{media}"), &patch);
        if code != 200 {
            let rejected = c.str_at("then.value_b64") == c.str_at("value_b64");
            let recorded = c.str_at("then.answer").replace("\n* ", " ");
            let message = response.str_at("message");
            if rejected && recorded.contains(message.split(" is invalid: ").last().unwrap_or(message)) {
                changed += 1;
            } else {
                failed.insert(name, format!("then {code}: {message}\n  theirs {recorded}"));
            }
            continue;
        }
        match compare(c.str_at("then.value_b64"), &response) {
            Ok(()) => changed += 1,
            Err(e) => {
                failed.insert(name, format!("then ({kind}) {e}"));
            }
        }
    }
    if show {
        for (name, why) in &failed {
            println!("--- {name}: {why}");
        }
    }
    println!("{created} created and {changed} changed of {n} agree");
    assert!(created >= AGREE.0 && changed >= AGREE.1, "fewer agree than before: {failed:#?}");
}
