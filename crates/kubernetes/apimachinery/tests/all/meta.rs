use apimachinery::catalog::Gvk;
use apimachinery::field::Path;
use apimachinery::meta::{
    is_config_map_key, is_dns1035_label, is_dns1123_label, is_dns1123_subdomain, is_path_segment_name,
    is_qualified_name, is_valid_label_value, is_valid_port_name, name_is_dns_subdomain, validate_object_meta,
    validate_object_meta_update,
};
use apimachinery::object::Struct;

#[test]
fn names() {
    assert_eq!(
        is_dns1123_subdomain("Bad_Name"),
        [
            r"a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')"
        ]
    );
    assert_eq!(is_dns1123_label("a.b"), ["must not contain dots"]);
    assert!(is_dns1123_label("a-b").is_empty());
    assert_eq!(is_dns1123_label(&"a".repeat(64)), ["must be no more than 63 characters"]);
    assert!(name_is_dns_subdomain("web-", true).is_empty());
    assert!(!name_is_dns_subdomain("web-", false).is_empty());
    assert_eq!(is_dns1035_label("1a").len(), 1);
    assert!(is_qualified_name("kubernetes.io/hostname").is_empty());
    assert_eq!(is_qualified_name("/x"), ["prefix part must be non-empty"]);
    assert_eq!(is_qualified_name("").len(), 2);
    assert!(is_qualified_name("a/b/c")[0].starts_with("a valid label key must consist of"));
    assert!(is_valid_label_value("").is_empty());
    assert_eq!(is_valid_label_value(&"a".repeat(64)), ["must be no more than 63 bytes"]);
    assert_eq!(is_config_map_key("..").len(), 1);
    assert_eq!(is_path_segment_name("a/b%"), ["may not contain '/'", "may not contain '%'"]);
    assert_eq!(
        is_valid_port_name("-"),
        ["must contain at least one letter (a-z)", "must not begin or end with a hyphen"]
    );
}

#[test]
fn object_meta() {
    let mut cm = Struct::of_kind(&Gvk::new("", "v1", "ConfigMap")).unwrap();
    let p = Path::new("metadata");
    let texts = |s: &Struct| -> Vec<String> {
        validate_object_meta(s, true, name_is_dns_subdomain, &p).iter().map(ToString::to_string).collect()
    };
    assert_eq!(
        texts(&cm),
        [
            "metadata.name: Required value: name or generateName is required",
            "metadata.namespace: Required value"
        ]
    );
    cm.set_at("metadata.name", "a");
    cm.set_at("metadata.namespace", "default");
    assert!(texts(&cm).is_empty());
    cm.set_at("metadata.labels.x", "-");
    assert_eq!(texts(&cm).len(), 1);
    let mut new = cm.clone();
    new.set_at("metadata.labels.x", "y");
    new.set_at("metadata.uid", "u");
    let e: Vec<String> = validate_object_meta_update(&new, &cm, &p).iter().map(ToString::to_string).collect();
    assert_eq!(
        e,
        [
            "metadata.resourceVersion: Invalid value: \"\": must be specified for an update",
            "metadata.uid: Invalid value: \"u\": field is immutable"
        ]
    );
}
