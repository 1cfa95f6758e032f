//! Translates the command line of an earlier release.

const RETIRED: &str = include_str!("../../data/retired.txt");

/// Returns an argument such as `--feature-gates=BtreeWatchCache=true,KMSv1=true` without the feature gates and API
/// versions that can no longer be set. The result is empty if none is left, and `None` if the argument needs no change.
pub fn successor(argument: &str) -> Option<String> {
    let (flag, entries) = argument.split_once('=')?;
    if !matches!(flag, "--feature-gates" | "--runtime-config") {
        return None;
    }
    let is_retired = |entry: &&str| {
        let entry = entry.trim_start_matches("kube:");
        // An API version can be followed by a resource.
        let mut rests = RETIRED.lines().filter_map(|name| entry.strip_prefix(name));
        rests.any(|rest| rest.is_empty() || rest.starts_with(['=', '/']))
    };
    let (retired, kept): (Vec<_>, Vec<_>) = entries.split(',').partition(is_retired);
    match (&retired[..], &kept[..]) {
        ([], _) => None,
        (_, []) => Some(String::new()),
        _ => Some(format!("{flag}={}", kept.join(","))),
    }
}

#[test]
fn only_what_is_retired_is_removed() {
    for (old, new) in [
        ("--runtime-config=scheduling.k8s.io/v1alpha2", Some("")),
        (
            "--runtime-config=scheduling.k8s.io/v1alpha2/workloads=true,api/beta=true",
            Some("--runtime-config=api/beta=true"),
        ),
        ("--runtime-config=scheduling.k8s.io/v1alpha3=true", None),
        (
            "--feature-gates=kube:BtreeWatchCache=true,kube:KMSv1=true",
            Some("--feature-gates=kube:KMSv1=true"),
        ),
        ("--etcd-prefix=BtreeWatchCache", None),
    ] {
        assert_eq!(successor(old).as_deref(), new, "{old}");
    }
}
