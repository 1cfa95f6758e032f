use apimachinery::errors::aggregate;
use apimachinery::field::{FieldError, Path};

#[test]
fn texts() {
    let p = Path::new("spec").child("containers").index(0);
    assert_eq!(
        FieldError::required(&p.child("image"), "").to_string(),
        "spec.containers[0].image: Required value"
    );
    assert_eq!(
        FieldError::invalid(&p.child("name"), "B_d", "no").to_string(),
        "spec.containers[0].name: Invalid value: \"B_d\": no"
    );
    assert_eq!(
        FieldError::not_supported(&p.child("imagePullPolicy"), "x", &["Always", "Never"]).to_string(),
        "spec.containers[0].imagePullPolicy: Unsupported value: \"x\": supported values: \"Always\", \"Never\""
    );
    assert_eq!(
        FieldError::too_long(&Path::default(), 1_048_576).to_string(),
        ": Too long: may not be more than 1048576 bytes"
    );
    assert_eq!(FieldError::invalid(&p, 3i64, "x").to_string(), "spec.containers[0]: Invalid value: 3: x");
    let two = [FieldError::required(&p, ""), FieldError::duplicate(&p, "a"), FieldError::required(&p, "")];
    assert_eq!(
        aggregate(&two),
        "[spec.containers[0]: Required value, spec.containers[0]: Duplicate value: \"a\"]"
    );
    assert_eq!(aggregate(&two[..1]), "spec.containers[0]: Required value");
}
