use apimachinery::selector::fields::Selector;

#[test]
fn parse_match_print() {
    let s = Selector::parse("status.phase!=Running,metadata.name==a\\,b").unwrap();
    assert_eq!(s.to_string(), "metadata.name=a\\,b,status.phase!=Running");
    assert!(s.matches(|f| (f == "metadata.name").then_some("a,b")));
    assert!(!s.matches(|_| Some("Running")));
    assert_eq!(Selector::parse("a").unwrap_err(), "invalid selector: 'a'; can't understand 'a'");
    assert_eq!(
        Selector::parse("a=b\\x").unwrap_err(),
        "invalid field selector: invalid escape sequence: \\x"
    );
    assert!(Selector::parse("").unwrap().is_empty());
}
