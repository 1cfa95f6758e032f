//! Sample manifests and scripts, which the page puts in the home directory of a new cluster.

/// File names and contents.
pub const SAMPLES: [(&str, &str); 7] = [
    ("dnsutils.yaml", include_str!("../../../../static/manifests/dnsutils.yaml")),
    ("web.yaml", include_str!("../../../../static/manifests/web.yaml")),
    ("db-password.yaml", include_str!("../../../../static/manifests/db-password.yaml")),
    ("color.yaml", include_str!("../../../../static/manifests/color.yaml")),
    ("piyo.sh", include_str!("../../../../static/scripts/piyo.sh")),
    ("history.sh", include_str!("../../../../static/scripts/history.sh")),
    ("txn.sh", include_str!("../../../../static/scripts/txn.sh")),
];
