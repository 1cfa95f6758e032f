//! Compares decoding, defaulting, strategies and validation with upstream's results for mutated objects.
//!
//! `tests/golden/README.md` describes the recording. A case agrees if the object, its protobuf encoding and
//! the warnings are equal, or the Status is. `ETCDSCOPE_CASES=file.jsonl.gz` replays another file without
//! asserting, and `SHOW=text` prints the differences for kinds that contain the text.

use crate::in_memory::{self, FixedValues};
use apimachinery::catalog::Gvk;
use apimachinery::codec::json::FieldValidation;
use apimachinery::json::Json;
use apimachinery::time::Time;
use std::io::Read;
use storage::{MediaType, Object, conversion};

/// The minimum number of agreeing cases. It must never be lowered.
const AGREE: usize = 1200;

fn cases(other: Option<&String>) -> Vec<Json> {
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/../../../tests/golden/generated/cases.jsonl.gz");
    let bytes = std::fs::read(other.map_or(path, |p| p)).expect("the recording");
    let mut text = String::new();
    flate2::read::GzDecoder::new(&bytes[..]).read_to_string(&mut text).expect("gzip");
    text.lines().map(|l| Json::parse(l.as_bytes()).expect("JSON")).collect()
}

fn gvk(text: &str) -> Gvk {
    let (version, kind) = text.rsplit_once('/').expect("a version and a kind");
    Gvk::from_api_version(version, kind)
}

/// Runs a case and returns its outcome in the recording's format.
fn outcome(c: &Json) -> Json {
    let gvk = gvk(c.str_at("gvk"));
    let mut warnings = Vec::new();
    let decode = |text: &str, warnings: &mut Vec<String>| {
        in_memory::decode(&gvk, text.as_bytes(), MediaType::Json, FieldValidation::Strict).map(|(o, w)| {
            warnings.extend(w);
            o
        })
    };
    let result = decode(c.str_at("input"), &mut warnings).and_then(|obj| match c.str_at("op") {
        "decode" => Ok(obj),
        "create" => {
            // Use the recording's wall-clock time for conditions.
            let upstream = c.get("outcome").expect("an outcome");
            let times = ["status.conditions[0].lastTransitionTime", "status.lastPhaseTransitionTime"]
                .map(|p| upstream.str_at(&format!("object_json.{p}")));
            let now = times
                .iter()
                .find_map(|t| Time::parse(t).ok())
                .map_or(1_767_225_600, |t| t.unix_nanos() / 1_000_000_000);
            let fixed = FixedValues {
                uid: "00000000-0000-4000-8000-000000000000".into(),
                unix_seconds: 1_767_225_600,
                now,
                suffix: "xxxxx".into(),
                cluster_ip: "10.96.7.7".into(),
                node_port: 30007,
                health_check_node_port: 31007,
            };
            let (o, w) = in_memory::create(&gvk, "default", obj, &fixed)?;
            warnings.extend(w);
            Ok(o)
        }
        _ => {
            let old = decode(c.str_at("old"), &mut Vec::new())?;
            let (o, w) = in_memory::update(&gvk, "default", obj, &old)?;
            warnings.extend(w);
            Ok(o)
        }
    });
    let mut out = Json::obj();
    if !warnings.is_empty() {
        out.set_at("warnings", Json::Arr(warnings.into_iter().map(Json::Str).collect()));
    }
    match result {
        Ok(Object::Typed(s)) => {
            let s = conversion::to_version(s, &gvk).expect("a served version");
            let text = String::from_utf8(apimachinery::codec::json::to_vec(&gvk, &s)).expect("text");
            out.set_at("object_json", Json::parse(text.as_bytes()).expect("JSON"));
            let bytes = apimachinery::codec::proto::encode(&gvk, &s);
            out.set_at("proto_b64", Json::Str(apimachinery::codec::base64_encode(&bytes)));
        }
        Ok(_) => unreachable!("built-in kinds"),
        Err(e) => {
            let mut status = e.to_status().to_json();
            status.remove_at("kind");
            status.remove_at("apiVersion");
            out.set_at("status", status);
        }
    }
    out
}

#[test]
fn generated_cases_agree() {
    let other = std::env::var("ETCDSCOPE_CASES").ok();
    let all = cases(other.as_ref());
    let mut agree = 0;
    let show = std::env::var("SHOW").unwrap_or_default();
    let mut by_kind: std::collections::BTreeMap<String, (usize, usize)> = Default::default();
    for c in &all {
        let ours = outcome(c);
        let upstream = c.get("outcome").expect("an outcome");
        let e = by_kind.entry(format!("{} {}", c.str_at("gvk"), c.str_at("op"))).or_default();
        e.1 += 1;
        if ours == *upstream {
            agree += 1;
            e.0 += 1;
        } else if !show.is_empty() && c.str_at("gvk").contains(&show) {
            println!("--- {} {} {:?}", c.str_at("op"), c.str_at("id"), c.get("changes").map(Json::to_text));
            let mut t = upstream.clone();
            let mut o = ours.clone();
            if t.get("object_json").is_some() {
                t.remove_at("proto_b64");
                o.remove_at("proto_b64");
            }
            println!("theirs {}\nours   {}", t.to_text(), o.to_text());
        }
    }
    for (k, (a, n)) in &by_kind {
        println!("{a}/{n} {k}");
    }
    println!("{agree} of {} agree", all.len());
    assert!(agree >= AGREE || other.is_some(), "{agree} agree, {AGREE} did before");
}
