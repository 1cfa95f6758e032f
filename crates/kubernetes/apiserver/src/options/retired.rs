//! Translates the command line of an earlier release.

const GATES: &str = include_str!("../../data/retired-gates.txt");

/// Returns an argument such as `--feature-gates=BtreeWatchCache=true,KMSv1=true` without the gates that can no longer
/// be set. The result is empty if none is left, and `None` if the argument needs no change.
pub fn successor(argument: &str) -> Option<String> {
    let entries = argument.strip_prefix("--feature-gates=")?.split(',');
    let is_retired = |entry: &&str| {
        let name = entry.trim_start_matches("kube:").split('=').next();
        GATES.lines().any(|gate| Some(gate) == name)
    };
    let (retired, kept): (Vec<_>, Vec<_>) = entries.partition(is_retired);
    match (&retired[..], &kept[..]) {
        ([], _) => None,
        (_, []) => Some(String::new()),
        _ => Some(format!("--feature-gates={}", kept.join(","))),
    }
}
