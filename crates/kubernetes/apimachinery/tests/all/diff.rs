use apimachinery::diff::unified;

#[test]
fn hunks() {
    assert_eq!(unified("a\nb", "a\nb"), "");
    assert_eq!(
        unified("1\n2\n3\n4\n5\n6\n7\n8\n9\n10\n11", "1\n2\n3\n4\nx\n6\n7\n8\n9\n10\n11\n12"),
        "@@ -2,10 +2,11 @@\n 2\n 3\n 4\n-5\n+x\n 6\n 7\n 8\n 9\n 10\n 11\n+12\n"
    );
    assert_eq!(
        unified("1\n2\n3\n4\n5\n6\n7\n8", "x\n2\n3\n4\n5\n6\n7\n8\n9"),
        "@@ -1,4 +1,4 @@\n-1\n+x\n 2\n 3\n 4\n@@ -6,3 +6,4 @@\n 6\n 7\n 8\n+9\n"
    );
    assert_eq!(unified("a", "b"), "@@ -1 +1 @@\n-a\n+b\n");
}
