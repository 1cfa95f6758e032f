use apimachinery::quantity::{Quantity, QuantityError};

#[test]
fn canonical_texts() {
    for (given, printed) in [
        ("0", "0"),
        ("0.1", "100m"),
        ("64Mi", "64Mi"),
        ("1024Mi", "1Gi"),
        ("1500m", "1500m"),
        ("1.5", "1500m"),
        ("1.500", "1.500"),
        ("2000m", "2"),
        (".5", "500m"),
        ("0.1Gi", "107374182400m"),
        ("1.5Gi", "1536Mi"),
        ("1e3", "1e3"),
        ("1000", "1k"),
        ("12e4", "120e3"),
        ("100k", "100k"),
        ("1n", "1n"),
        ("0.1n", "1n"),
        ("-0.5", "-500m"),
        ("512Ki", "512Ki"),
        ("1023", "1023"),
        ("9223372036854775808Ki", "9223372036854775807"),
        ("128974848", "128974848"),
        ("129e6", "129e6"),
    ] {
        assert_eq!(Quantity::parse(given).unwrap().as_str(), printed, "{given}");
    }
}

#[test]
fn errors() {
    for (given, e) in [
        ("", QuantityError::FormatWrong),
        ("1 Gi", QuantityError::FormatWrong),
        ("x", QuantityError::FormatWrong),
        ("1GiB", QuantityError::FormatWrong),
        ("1ki", QuantityError::Suffix),
        ("1KI", QuantityError::FormatWrong),
        ("1mm", QuantityError::Suffix),
    ] {
        assert_eq!(Quantity::parse(given).unwrap_err(), e, "{given}");
    }
}

#[test]
fn numbers() {
    let q = |s: &str| Quantity::parse(s).unwrap();
    assert_eq!(q("1500m").value(), 2);
    assert_eq!(q("0.25").milli_value(), 250);
    assert!(q("1Gi") > q("1G"));
    assert!(q("1000m") == q("1"));
    assert!(q("1e100") > q("1e99"));
    assert_eq!(q("100m").add(&q("1")).as_str(), "1100m");
    assert_eq!(q("1Gi").sub(&q("512Mi")).as_str(), "512Mi");
    assert_eq!(q("-1").sign(), -1);
}
