use crate::hexdump::dumps;
use crate::scorecard::Scorecard;
use crate::{expected, glob, load, mask, names, replay, script, semantics};
use std::collections::BTreeMap;

#[test]
fn every_rule_hides_its_examples_and_nothing_more() {
    for rule in mask::load().expect("the masks").rules {
        assert!(!rule.hides.is_empty() && !rule.keeps.is_empty() && !rule.why.is_empty(), "{}", rule.name);
        let apply = |text: &str| {
            String::from_utf8(rule.apply(text.as_bytes(), &mut BTreeMap::new())).expect("text stays text")
        };
        for text in &rule.hides {
            let got = apply(text);
            assert_ne!(&got, text, "{} leaves it", rule.name);
            assert!(
                got.contains(&format!("<{}:1>", rule.name)) || got.contains(&format!("<{}>", rule.name)),
                "{}: {text:?} → {got:?}",
                rule.name
            );
        }
        for text in &rule.keeps {
            assert_eq!(&apply(text), text, "{}", rule.name);
        }
    }
}

#[test]
fn equal_values_get_equal_masks() {
    let rules = mask::load().expect("the masks");
    let mut kube = rules.begin("kube");
    let two = "uid: 6f1b0a3c-0a64-4c4e-8a4f-7a3f5d0c1b2a\nuid: 00000000-0a64-4c4e-8a4f-7a3f5d0c1b2a\n";
    assert_eq!(kube.apply(two), "uid: <uid:1>\nuid: <uid:2>\n");
    assert_eq!(kube.apply("uid: 6f1b0a3c-0a64-4c4e-8a4f-7a3f5d0c1b2a\n"), "uid: <uid:1>\n");
    assert_eq!(
        rules.begin("etcd").apply("\"revision\":7"),
        "\"revision\":7",
        "revisions in the etcd world are not masked"
    );
}

#[test]
fn dumps_are_hidden_in_their_bytes() {
    let text = "x\n\
        00000000  6b 38 73 00 0a 0b 2a 24  36 66 31 62 30 61 33 63  |k8s...*$6f1b0a3c|\n\
        00000010  2d 30 61 36 34 2d 34 63  34 65 2d 38 61 34 66 2d  |-0a64-4c4e-8a4f-|\n\
        00000020  37 61 33 66 35 64 30 63  31 62 32 61 42 08 08 f0  |7a3f5d0c1b2aB...|\n\
        00000030  8d bb ca 06 10 00 7a 00                           |......z.|\n";
    let hidden = "x\n\
        00000000  6b 38 73 00 0a 0b 2a 24  75 75 75 75 75 75 75 75  |k8s...*$uuuuuuuu|\n\
        00000010  2d 75 75 75 75 2d 75 75  75 75 2d 75 75 75 75 2d  |-uuuu-uuuu-uuuu-|\n\
        00000020  75 75 75 75 75 75 75 75  75 75 75 75 42 08 08 00  |uuuuuuuuuuuuB...|\n\
        00000030  00 00 00 00 10 00 7a 00                           |......z.|\n";
    assert_eq!(dumps(text), hidden);
    let first = |t: &str| t.split_inclusive('\n').take(3).collect::<String>();
    assert_eq!(dumps(&first(text)), first(hidden), "cut off");
    let encrypted = "00000000  6b 38 73 3a 65 6e 63 3a  61 65 73 63 62 63 3a 76  |k8s:enc:aescbc:v|\n\
        00000010  31 3a 6b 65 79 31 3a 41  42 43 44 45 46 47 48 49  |1:key1:ABCDEFGHI|\n";
    let end = "31 3a 6b 65 79 31 3a ff  ff ff ff ff ff ff ff ff  |1:key1:.........|\n";
    assert!(dumps(encrypted).ends_with(end), "{}", dumps(encrypted));
    for plain in
        ["", "00000000\n", "00000000  61 0a                                             |a.|\n00000002\n"]
    {
        assert_eq!(dumps(plain), plain);
    }
}

#[test]
fn scripts_are_read_as_they_were_written() {
    let text = "#! world: etcd\n#! encryption-config:\n#!> kind: X\n#!>   a: 1\n\n# said\n$ a <<E\n> x\n>\n> E\none\n\\$ two\n\n? 3\n\n# more\n$ b\nlast\n\\c\n$ c\n\n\n# end\n$ d\n";
    let s = script::parse(text).expect("a script");
    assert_eq!(s.get("encryption-config"), "kind: X\n  a: 1\n");
    assert_eq!((s.get("members"), s.get("controllers")), ("1", "off"));
    let steps: Vec<_> = s.steps.iter().map(|s| (s.command.as_str(), s.output.as_str(), s.status)).collect();
    let expected = [("a <<E\nx\n\nE", "one\n$ two\n\n", 3), ("b", "last", 0), ("c", "\n", 0), ("d", "", 0)];
    assert_eq!(steps, expected);
    for bad in [
        "",
        "$ x\n",
        "#! world: mars\n",
        "#! colour: red\n",
        "#! world: etcd\nloose\n",
        "#! world: etcd\n? 1\n",
        "#! world: etcd\n$ x\n? one\n",
    ] {
        assert!(script::parse(bad).is_err(), "{bad:?}");
    }
    for name in names(&[]).expect("the scripts") {
        assert!(!load(&name).expect("a recorded script").steps.is_empty(), "{name}");
    }
}

#[test]
fn globs() {
    for (pattern, text, fits) in [
        ("etcd/*", "etcd/get", true),
        ("*get*", "etcd/forget_me", true),
        ("a?c", "abc", true),
        ("a*b*c", "a-b-b-c", true),
        ("a*b", "a-b-c", false),
        ("", "", true),
        ("?", "", false),
    ] {
        assert_eq!(glob(pattern.as_bytes(), text.as_bytes()), fits, "{pattern} {text}");
    }
}

#[test]
fn every_script_has_a_topic() {
    let all = names(&[]).expect("the scripts");
    let semantics = semantics::load().expect("the list");
    for name in &all {
        assert!(semantics.iter().any(|s| s.has(name)), "{name} has no topic in semantics.txt");
    }
    for s in &semantics {
        assert!(all.iter().any(|name| s.has(name)), "no script is about: {}", s.name);
    }
}

#[test]
fn every_expected_difference_names_a_script() {
    let all = names(&[]).expect("the scripts");
    for name in expected::load().expect("the list").keys() {
        assert!(
            all.contains(name),
            "{name} is named in expected-differences.txt but there is no such script"
        );
    }
}

#[test]
fn success_and_error_paths_are_counted_separately() {
    let text = "#! world: etcd\n\
        $ e() { etcdctl \"$@\"; }; e put a 1\nOK\n\
        $ e put a 2\nother output\n\
        $ e check perf >/dev/null 2>&1 || true\n\
        $ e check perf --help >/dev/null\n";
    let script = script::parse(text).unwrap();
    let runner = replay::start(replay::config(&script).unwrap()).unwrap();
    let mut scorecard = Scorecard::default();
    scorecard.add("etcd/test", &replay::replay(&runner, &script, &mask::load().unwrap()));
    let counts = |command| [false, true].map(|failed| scorecard.count(command, failed));
    assert_eq!(counts("etcdctl put"), [(1, 2), (0, 0)]);
    assert_eq!(counts("etcdctl check perf"), [(0, 0), (1, 1)]);
    assert!(scorecard.documents().unwrap_err().contains("etcdctl get"));
}
