//! Manifests and scripts that come with the page, and lie in the home folder of the worlds that it begins.

/// File name and text of each.
pub const SAMPLES: [(&str, &str); 7] = [
    ("dnsutils.yaml", include_str!("../../../../static/manifests/dnsutils.yaml")),
    ("web.yaml", include_str!("../../../../static/manifests/web.yaml")),
    ("db-password.yaml", include_str!("../../../../static/manifests/db-password.yaml")),
    ("color.yaml", include_str!("../../../../static/manifests/color.yaml")),
    ("piyo.sh", include_str!("../../../../static/scripts/piyo.sh")),
    ("history.sh", include_str!("../../../../static/scripts/history.sh")),
    ("txn.sh", include_str!("../../../../static/scripts/txn.sh")),
];
