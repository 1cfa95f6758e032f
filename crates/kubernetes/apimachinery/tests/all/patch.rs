//! Patches held to what the originals answered (`tests/golden/patch`, made by `inproc patches`). `PATCH_CASES` names another
//! corpus.

use apimachinery::catalog::Gvk;
use apimachinery::json::Json;
use apimachinery::patch;
use flate2::read::GzDecoder;
use std::io::Read;

fn gvk(text: &str) -> Gvk {
    let (api_version, kind) = text.rsplit_once('/').expect("a kind");
    Gvk::from_api_version(api_version, kind)
}

/// The original's text without its panics' prefix, and its failed preconditions in kubectl's words.
fn as_told(text: &str) -> String {
    if text.starts_with("precondition failed for: ") {
        return "At least one of apiVersion, kind and name was changed".into();
    }
    text.strip_prefix("panic: ").unwrap_or(text).to_owned()
}

/// Answers the case with our functions: text or error text.
fn ours(case: &Json) -> Result<String, String> {
    let parse = |key: &str| match case.str_at(key) {
        "" => Ok(Json::Null),
        text => Json::parse(text.as_bytes()).map_err(|e| e.to_string()),
    };
    let kind = gvk(case.str_at("gvk"));
    let (op, ty) = (case.str_at("op"), case.str_at("type"));
    let done = match (op, ty) {
        ("patch", "json") => patch::json_patch(&parse("input")?, &parse("patch")?),
        ("patch", "merge") => patch::merge_patch(&parse("input")?, &parse("patch")?),
        ("patch", _) => patch::strategic_merge(&kind, &parse("input")?, &parse("patch")?),
        ("twoway", _) => patch::create_two_way(&kind, &parse("original")?, &parse("modified")?),
        _ => patch::create_three_way_with(
            &kind,
            &parse("original")?,
            &parse("modified")?,
            &parse("current")?,
            patch::Rules::GoStructs,
            case.get("noOverwrite").is_none(),
        ),
    };
    done.map(|j| j.to_text()).map_err(|e| e.to_string())
}

#[test]
fn as_the_originals() {
    let default = concat!(env!("CARGO_MANIFEST_DIR"), "/../../../tests/golden/patch/cases.jsonl.gz");
    let file = std::env::var("PATCH_CASES").unwrap_or_else(|_| default.to_owned());
    let mut text = String::new();
    GzDecoder::new(std::fs::File::open(file).unwrap()).read_to_string(&mut text).unwrap();
    let (mut n, mut wrong) = (0, Vec::new());
    for line in text.lines() {
        let case = Json::parse(line.as_bytes()).unwrap();
        let parses = |key: &&str| Json::parse(case.str_at(key).as_bytes()).is_ok();
        let given = ["input", "patch", "original", "modified", "current"];
        if !given.iter().filter(|k| !case.str_at(k).is_empty()).all(parses) {
            continue; // a number beyond float64
        }
        n += 1;
        let want = match case.get("error") {
            Some(e) => Err(as_told(e.as_str().unwrap_or(""))),
            // numbers and the order of members as ours
            None => Ok(Json::parse(case.str_at("text").as_bytes()).unwrap().to_text()),
        };
        let got = ours(&case);
        if got != want {
            wrong.push(format!("{line}\n  want {want:?}\n  got  {got:?}\n"));
        }
    }
    assert!(wrong.is_empty(), "{} of {n} differ:\n{}", wrong.len(), wrong[..wrong.len().min(8)].join("\n"));
}
