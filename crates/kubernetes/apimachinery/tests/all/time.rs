use apimachinery::time::Time;

#[test]
fn rfc3339() {
    let t = Time::parse("2026-11-30T19:50:12Z").unwrap();
    assert_eq!(t.secs, 1_796_068_212);
    assert_eq!(t.to_rfc3339(), "2026-11-30T19:50:12Z");
    assert_eq!(Time::parse("2026-01-02T03:04:05.9+02:00").unwrap().to_rfc3339(), "2026-01-02T01:04:05Z");
    assert_eq!(Time::ZERO.to_rfc3339(), "0001-01-01T00:00:00Z");
    let m = Time::parse_micro("2026-01-02T03:04:05.678901Z").unwrap();
    assert_eq!(m.to_rfc3339_micro(), "2026-01-02T03:04:05.678901Z");
    assert_eq!(
        Time::parse("x").unwrap_err(),
        r#"parsing time "x" as "2006-01-02T15:04:05Z07:00": cannot parse "x" as "2006""#
    );
    assert_eq!(
        Time::parse("2026-13-01T00:00:00Z").unwrap_err(),
        r#"parsing time "2026-13-01T00:00:00Z": month out of range"#
    );
    assert_eq!(
        Time::parse("2026-02-30T00:00:00Z").unwrap_err(),
        r#"parsing time "2026-02-30T00:00:00Z": day out of range"#
    );
    assert_eq!(
        Time::parse_micro("2026-01-02T03:04:05Z").unwrap_err(),
        r#"parsing time "2026-01-02T03:04:05Z" as "2006-01-02T15:04:05.000000Z07:00": cannot parse "Z" as ".000000""#
    );
}
