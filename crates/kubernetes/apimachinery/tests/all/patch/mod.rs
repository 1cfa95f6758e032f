mod recorded;

use apimachinery::catalog::Gvk;
use apimachinery::json;
use apimachinery::json::Json;
use apimachinery::patch::{create_three_way, json_patch, merge_patch, strategic_merge};

fn j(text: &str) -> Json {
    Json::parse(text.as_bytes()).unwrap()
}

fn pod() -> Gvk {
    Gvk::new("", "v1", "Pod")
}

#[test]
fn json_patch_edits_lists_and_members() {
    let doc = j(r#"{"a":[1,2,3],"b":{"c/d":"x"}}"#);
    let patch = j(r#"[{"op":"add","path":"/a/1","value":9},{"op":"remove","path":"/a/-1"},
        {"op":"move","from":"/b/c~1d","path":"/e"},{"op":"test","path":"/e","value":"x"}]"#);
    assert_eq!(json_patch(&doc, &patch).unwrap(), j(r#"{"a":[1,9,2],"b":{},"e":"x"}"#));
}

#[test]
fn json_patch_reports_missing_paths() {
    let doc = j(r#"{"a":{}}"#);
    let error = |p: &str| json_patch(&doc, &j(p)).unwrap_err().to_string();
    assert_eq!(
        error(r#"[{"op":"remove","path":"/a/b"}]"#),
        "error in remove for path: '/a/b': Unable to remove nonexistent key: b: missing value"
    );
    assert_eq!(
        error(r#"[{"op":"add","path":"/x/y","value":1}]"#),
        r#"add operation does not apply: doc is missing path: "/x/y": missing value"#
    );
    assert_eq!(
        error(r#"{"op":"add"}"#),
        "json: cannot unmarshal object into Go value of type jsonpatch.Patch"
    );
}

#[test]
fn merge_patch_deletes_by_null_and_replaces_lists() {
    let got =
        merge_patch(&j(r#"{"a":{"b":1,"c":2},"l":[1,2]}"#), &j(r#"{"a":{"b":null},"l":[3],"n":{"x":null}}"#));
    assert_eq!(got.unwrap(), j(r#"{"a":{"c":2},"l":[3],"n":{}}"#));
}

#[test]
fn strategic_merge_matches_containers_by_name() {
    let doc = j(r#"{"spec":{"containers":[{"name":"a","image":"1"},{"name":"b","image":"2"}]}}"#);
    let patch = j(r#"{"spec":{"containers":[{"name":"b","image":"3"},{"name":"a","$patch":"delete"}]}}"#);
    let got = strategic_merge(&pod(), &doc, &patch).unwrap();
    assert_eq!(got, j(r#"{"spec":{"containers":[{"name":"b","image":"3"}]}}"#));
}

#[test]
fn apply_sends_order_and_deletions() {
    let original = j(r#"{"spec":{"containers":[{"name":"a"},{"name":"b"}]}}"#);
    let modified = j(r#"{"spec":{"containers":[{"name":"c"},{"name":"b"}]}}"#);
    let got = create_three_way(&pod(), &original, &modified, &original).unwrap();
    assert_eq!(
        got,
        json!({"spec": {
            "$setElementOrder/containers": [{"name": "c"}, {"name": "b"}],
            "containers": [{"name": "c"}, {"name": "a", "$patch": "delete"}]
        }})
    );
}
