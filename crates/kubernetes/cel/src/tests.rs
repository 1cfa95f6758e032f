use super::*;

struct TestScope;

impl Scope for TestScope {
    fn variable(&self, name: &str) -> Option<Result<Value, String>> {
        match name {
            "revision" => Some(Ok(Value::Int(7))),
            "gone" => Some(Ok(Value::Null)),
            "many" => Some(Ok(Value::list((0..2000).map(Value::Int)))),
            "labels" => Some(Ok(Value::map([("tier", "test".into()), ("app", "dns".into())]))),
            _ => None,
        }
    }
    fn call(&self, name: &str, arguments: &[Value]) -> Option<Result<Value, String>> {
        match (name, arguments) {
            ("key", [Value::Text(k)]) if &**k == "/a" => Some(Ok(Value::map([("version", Value::Int(2))]))),
            ("key", [Value::Text(_)]) => Some(Ok(Value::Null)),
            _ => None,
        }
    }
}

fn run(source: &str) -> Result<Value, String> {
    Program::new(source).map_err(|e| e.to_string())?.eval(&TestScope).map_err(|e| e.to_string())
}

fn truth(source: &str) {
    assert_eq!(run(source), Ok(Value::Bool(true)), "{source}");
}

#[test]
fn standard_semantics() {
    for source in [
        "1 + 2 * 3 == 7 && 7 / 2 == 3 && 7 % 4 == 3 && -7 / 2 == -3",
        "revision > 6.5 && 7 == 7.0 && !(1 == 'a')",
        "'a' + \"b\" == 'ab' && 'piyo'.contains('iy') && 'piyo'.size() == 4 && size('피요') == 2",
        "[1, 2, 3].map(x, x * 2) == [2, 4, 6] && [1, 2, 3].filter(x, x > 1).size() == 2",
        "[1, 2, 3].map(x, x > 1, x * 10) == [20, 30]",
        "[1, 2, 2].exists_one(x, x == 1) && ![1, 2, 2].exists_one(x, x == 2)",
        "[1, 2].all(x, [3, 4].all(y, y > x))",
        "key('/a').version == 2 && key('/b') == null && has(labels.tier) && !has(labels.owner)",
        "'tier' in labels && labels['app'] == 'dns' && 2 in [1, 2]",
        "labels.map(k, k) == ['app', 'tier'] && {'b': 1, 'a': 2}.map(k, k) == ['a', 'b']",
        "(revision == 7 ? 'yes' : 'no') == 'yes' && string(7) == '7' && int('12') == 12",
        "'aab'.matches('^a+b$') && b'ab' == bytes('ab') && size(b'\\xff') == 1",
    ] {
        truth(source);
    }
}

#[test]
fn logical_operators_absorb_errors() {
    truth("gone.x == 1 || revision == 7");
    truth("revision == 7 || gone.x == 1");
    truth("!(gone.x == 1 && revision == 8)");
    truth("[1, 'a', 3].exists(x, x > 2)");
    assert_eq!(run("[1, 'a'].exists(x, x > 2)"), Err("a string and a int have no order".into()));
}

#[test]
fn error_messages() {
    let why = |source| run(source).unwrap_err();
    assert_eq!(why("key('/b').version == 2"), "key(\"/b\") is not there");
    assert_eq!(why("key('/a').value"), "key(\"/a\") has no \"value\"");
    assert_eq!(why("labels['x']"), "there is no \"x\"");
    assert_eq!(why("nothing + 1"), "there is nothing called nothing");
    assert_eq!(why("9223372036854775807 + 1"), "9223372036854775807 + 1 has no result");
    assert_eq!(why("1 / 0"), "1 / 0 has no result");
    assert_eq!(why("revision.contains('a')"), "revision has no contains()");
    assert_eq!(why("'a' - 1"), "- cannot be worked out for \"a\" and 1");
}

#[test]
fn names_are_free_identifiers() {
    let names =
        Program::new("keys('/a').exists(k, key(k).version == was.x) && revision > 1").unwrap().names();
    assert_eq!(names.into_iter().collect::<Vec<_>>(), ["key()", "keys()", "revision", "was"]);
}

#[test]
fn hostile_expressions_terminate() {
    let slow = "many.all(a, many.all(b, many.all(c, many.all(d, a + b + c + d >= 0))))";
    assert_eq!(run(slow), Err("this takes too long to work out".into()));
    // A decisive operand does not hide an exceeded cost limit.
    assert_eq!(run(&format!("{slow} || true")), Err("this takes too long to work out".into()));
    let grow = format!("{}many.map(x, 'a'){}", "[0].map(y, ".repeat(9), ")".repeat(9));
    assert!(run(&grow).is_ok());
    // The parser takes these without nesting.
    truth(&format!("{}1{} == {}1", "(".repeat(1000), ")".repeat(1000), "-".repeat(1000)));
    for (open, close) in [("[", "]"), ("a[", "]"), ("a.b(", ")"), ("{'a':", "}"), ("1 ? 2 : (", ")")] {
        let deep = format!("{}1{}", open.repeat(600), close.repeat(600));
        assert!(Program::new(&deep).is_err(), "{open}");
    }
    assert!(run("[many].map(m, m.map(x, m + [x]))").is_err());
    // Thirty small lists whose text would be a gigabyte.
    let wide = format!("[1]{}", ".map(x, [x, x])".repeat(30));
    assert_eq!(run(&format!("{wide} == {wide}")), Err("this takes too long to work out".into()));
    assert!(run(&wide).unwrap().shown().len() < 2100);
    let long = vec!["revision == 7"; 200].join(" && ");
    truth(&long);
    truth(&format!("string('{}').size() == 3000", "a".repeat(3000)));
    assert!(Program::new(&"a".repeat(5000)).is_err());
    for broken in ["", "(", "1 +", "'a", "a.b.", "\u{0}", "1 2", "{", "x.map(1, 2)", "\"\\x\"", "has(1)"] {
        assert!(Program::new(broken).is_err(), "{broken:?}");
    }
}
