use crate::common::{check, run};

fn parse(text: &str) -> (String, i32) {
    run(&format!("printf %s '{text}' | jq empty"))
}

#[track_caller]
fn rejects(text: &str, error: &str) {
    assert_eq!(parse(text).0, format!("parse error: {error}\n"), "{text:?}");
}

// Expected messages are from jq.
#[test]
fn errors_name_the_place() {
    rejects("1,2\n", "Expected value before ',' at line 1, column 2");
    rejects("[1 2]\n", "Expected separator between values at line 1, column 5");
    rejects("{\"a\" 1}\n", "Expected separator between values at line 1, column 7");
    rejects("{\"a\":1,}\n", "Expected another key-value pair at line 1, column 8");
    rejects("{1:2}\n", "Object keys must be strings at line 1, column 3");
    rejects(":1", "Expected string key before ':' at line 1, column 1");
    rejects("abc\n", "Invalid numeric literal at line 2, column 0");
    rejects("nulx\n", "Invalid literal at line 2, column 0");
    rejects("[1,", "Unfinished JSON term at EOF at line 1, column 3");
    rejects("\"abc", "Unfinished string at EOF at line 1, column 4");
    rejects("{\"a\":}\n", "Unmatched '}' at line 1, column 6");
    rejects("]\n", "Unmatched ']' at line 1, column 1");
    rejects("[}\n", "Unmatched '}' at line 1, column 2");
    rejects("\"\\x\"\n", "Invalid escape at line 1, column 4");
    rejects("[,1]", "Expected value before ',' at line 1, column 2");
    rejects("tru", "Invalid literal at EOF at line 1, column 3");
    rejects("{\"a\",\"b\"}", "Objects must consist of key:value pairs at line 1, column 5");
    rejects("[1:2]", "':' not as part of an object at line 1, column 3");
    assert_eq!(parse("{\"a\":1}{\"b\":2} \"a\"1 [][]"), (String::new(), 0));
    rejects(&"[".repeat(100_000), "Exceeds depth limit for parsing at line 1, column 257");
}

#[test]
fn numbers_look_as_in_jq() {
    for (from, to) in [
        ("1.0", "1"),
        ("1e3", "1000"),
        ("0.1", "0.1"),
        ("3.0e-5", "3e-05"),
        ("1.5e16", "15000000000000000"),
        ("1e17", "1e+17"),
        ("1e308 * 10", "1.7976931348623157e+308"),
        ("-0.00012", "-0.00012"),
        ("-0.0", "-0"),
    ] {
        check(&format!("jq -n '({from})'"), &format!("{to}\n"));
    }
}
