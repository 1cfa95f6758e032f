use apimachinery::selector::labels::Selector;
use std::collections::BTreeMap;

#[test]
fn parse_match_print() {
    let labels: BTreeMap<String, String> =
        [("app", "web"), ("tier", "b"), ("n", "5")].map(|(k, v)| (k.to_string(), v.to_string())).into();
    for (s, printed, hit) in [
        ("app=web", "app=web", true),
        ("app==web,tier!=a", "app==web,tier!=a", true),
        ("tier in (c, b,a)", "tier in (a,b,c)", true),
        ("tier notin (b)", "tier notin (b)", false),
        ("!x , app", "app,!x", true),
        ("n>4,n<6", "n>4,n<6", true),
        ("app=", "app=", false),
        ("", "", true),
        ("in in (in)", "in in (in)", false),
        ("x in ()", "x in ()", false),
    ] {
        let sel = Selector::parse(s).unwrap_or_else(|e| panic!("{s}: {e}"));
        assert_eq!(sel.to_string(), printed);
        assert_eq!(sel.matches(&labels), hit, "{s}");
    }
    for (s, e) in [
        ("a=b=c", "found '=', expected: ',' or 'end of string'"),
        ("=a", "found '=', expected: !, identifier, or 'end of string'"),
        ("a,", "found '', expected: identifier after ','"),
        ("a in b", "unable to parse requirement: found 'b' expected: '('"),
        ("a b", "unable to parse requirement: found 'b', expected: in, notin, =, ==, !=, gt, lt"),
    ] {
        assert_eq!(Selector::parse(s).unwrap_err(), e, "{s}");
    }
    assert!(Selector::parse("-a").unwrap_err().starts_with(
        "unable to parse requirement: <nil>: Invalid value: \"-a\": name part must consist of alphanumeric characters"
    ));
    assert!(!Selector::from_label_selector(None).unwrap().matches(&labels));
}
