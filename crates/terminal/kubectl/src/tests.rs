use crate::errors::{KubectlError, done};
use crate::http::status_text;
use crate::options::{LAST_APPLIED, with_last_applied};
use apimachinery::json::Json;
use apimachinery::jsonpath::Template;

fn json(s: &str) -> Json {
    Json::parse(s.as_bytes()).unwrap()
}

#[test]
fn templates() {
    let v = json(r#"{"items":[{"a":"x","l":{"b.c":1}},{"a":"y"}]}"#);
    let print = |t: &str| Template::parse(t).and_then(|t| t.execute(&v));
    assert_eq!(print("{.items[*].a}").unwrap(), "x y");
    assert_eq!(print(r"{.items[0].l.b\.c}{.items[-1].a}").unwrap(), "1y");
    assert_eq!(print(r#"{range .items[*]}{.a}{"\n"}{end}"#).unwrap(), "x\ny\n");
    assert_eq!(print("{.a").unwrap_err(), "unclosed action");
}

#[test]
fn annotation_holds_the_manifest() {
    let m = json(r#"{"kind":"ConfigMap","apiVersion":"v1","metadata":{"name":"x"}}"#);
    let a = with_last_applied(&m);
    let text = a.at("metadata.annotations").unwrap().get(LAST_APPLIED).unwrap().as_str().unwrap();
    assert_eq!(
        text,
        "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"metadata\":{\"annotations\":{},\"name\":\"x\"}}\n"
    );
}

#[test]
fn errors_as_check_err() {
    let s = json(r#"{"reason":"NotFound","message":"pods \"x\" not found","code":404}"#);
    assert_eq!(status_text(&s, ""), "Error from server (NotFound): pods \"x\" not found");
    let s = json(
        r#"{"reason":"Invalid","details":{"kind":"Pod","name":"x","causes":[{"field":"spec","message":"Required value"}]}}"#,
    );
    assert_eq!(status_text(&s, "ignored: "), "The Pod \"x\" is invalid: spec: Required value\n");
}

#[test]
fn filters_slices_and_unions() {
    let v = json(r#"{"items":[{"n":"a","v":1},{"n":"b","v":2},{"n":"c","v":3,"x":true}]}"#);
    let print = |t: &str| Template::parse(t).and_then(|t| t.execute(&v));
    assert_eq!(print("{.items[?(@.v>1)].n}").unwrap(), "b c");
    assert_eq!(print(r#"{.items[?(@.n=="b")].v}"#).unwrap(), "2");
    assert_eq!(print("{.items[?(@.x)].n}").unwrap(), "c");
    assert_eq!(print("{.items[0:2].n}").unwrap(), "a b");
    assert_eq!(print("{.items[-1:].n}").unwrap(), "c");
    assert_eq!(print("{.items[0,2]['n','v']}").unwrap(), "a c 1 3");
    assert_eq!(print("{..n}").unwrap(), "a b c");
    assert_eq!(print("{.items[5].n}").unwrap_err(), "array index out of bounds: index 5, length 3");
    assert_eq!(print("{.items[").unwrap_err(), "unterminated array");
    assert_eq!(print("{end}").unwrap_err(), "not in range, nothing to end");
    // The body of an unterminated range is evaluated after the range.
    assert_eq!(print("{range .none[*]}x").unwrap(), "x");
    let deep = "[?(".repeat(100_000);
    assert!(Template::parse(&format!("{{{deep}")).is_err());
}

#[test]
fn one_error_and_several() {
    let invalid = json(
        r#"{"reason":"Invalid","message":"Secret \"A\" is invalid: x","details":{"kind":"Secret","name":"A","causes":[{"field":"f","message":"m"}]}}"#,
    );
    let status = KubectlError::Status(invalid).sourced("creating", "s.yaml");
    assert_eq!(status.alone(), "The Secret \"A\" is invalid: f: m\n");
    let text = KubectlError::text("the path \"x\" does not exist");
    assert_eq!(text.alone(), "error: the path \"x\" does not exist");
    let Err(f) = done(vec![status, text]) else { panic!("two errors") };
    assert_eq!(
        f.1,
        "Error from server (Invalid): error when creating \"s.yaml\": Secret \"A\" is invalid: x\nthe path \"x\" does not exist"
    );
}
