//! Assembles a registry key from its parts.

use i18n::{T, msg};
use protocol::explanation::KeySummary;
use trace::Phase;
use yew::prelude::*;

use super::followed::Followed;
use super::parts::{Part, fact, parts};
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

/// Says that the followed value is not in the key, unless it is the name or the namespace.
pub fn elsewhere(followed: Followed, highlight: &Highlight) -> Option<Html> {
    let is_in_key = ["metadata.name", "metadata.namespace"].iter().any(|path| highlight.is(path));
    let field = followed.field(Phase::Key).filter(|_| !is_in_key)?;
    let code = html! { <code class="body-text" lang="en">{ field }</code> };
    Some(html! { <div class="figure-facts">{ fact(followed.t.s(msg::FOLLOWED_IN_VALUE), code) }</div> })
}
