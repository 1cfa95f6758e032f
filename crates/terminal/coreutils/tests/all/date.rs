use crate::common::run;

#[test]
fn clocks_around_the_world() {
    let shown = |tz: &str, seconds: i64| run(&format!("TZ='{tz}' date -d @{seconds} '+%Z %z'")).0;
    // 2026-07-04 12:00 UTC, and 2026-01-15.
    assert_eq!(shown("Asia/Tokyo", 1_783_166_400), "JST +0900\n");
    assert_eq!(shown("America/New_York", 1_783_166_400), "EDT -0400\n");
    assert_eq!(shown("Europe/Berlin", 1_768_478_400), "CET +0100\n");
    assert_eq!(shown("Australia/Sydney", 1_768_478_400), "AEDT +1100\n");
    assert_eq!(shown("AAA-5:30", 0), "AAA +0530\n");
    assert_eq!(shown("Foo/Bar", 0), "Foo +0000\n");
    assert_eq!(shown("", 0), "UTC +0000\n");
}
