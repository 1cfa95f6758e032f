use apimachinery::klog;

#[test]
fn lines() {
    let line = klog::line('E', 1_766_223_083_330_029_000, "run.go:72", "\"command failed\"");
    assert_eq!(line, "E1220 09:31:23.330029       1 run.go:72] \"command failed\"");
    assert_eq!(klog::value("a \"b\""), r#""a \"b\"""#);
    assert_eq!(klog::value("a\n  b"), "<\n\ta\n\t  b\n >");
}
