//! Assembles a registry key from its parts.

use i18n::{T, msg};
use protocol::explanation::KeySummary;
use yew::prelude::*;

use super::parts::{Part, parts};
use crate::state::highlight::Highlight;

/// Renders each part above its source.
pub fn key(t: T, highlight: &Highlight, key: &KeySummary) -> Html {
    let path_prefix = key.path_prefix.strip_prefix('/');
    let all = [
        (msg::PARTS_ETCD, "--etcd-prefix", path_prefix),
        (msg::PARTS_RESOURCE, &key.resource, Some(&key.resource_prefix)),
        (msg::PARTS_NAMESPACE, "metadata.namespace", key.namespace.as_deref()),
        (msg::PARTS_NAME, "metadata.name", key.name.as_deref()),
    ];
    let all = all.into_iter().filter_map(|(title, source, text)| {
        Some(Part::new(format!("/{}", text?), t.s(title)).note(source).marked(highlight.is(source)))
    });
    parts("key-parts", all)
}
