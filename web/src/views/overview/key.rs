//! Assembles a registry key from its parts.

use trace::KeyParts;
use yew::prelude::*;

use crate::state::highlight::{FieldHighlight, HighlightAction};
use crate::ui::Ui;

/// Renders each part with its source and its bytes. `resource` is the name in the request's URL.
pub fn key(ui: &Ui, highlight: &FieldHighlight, key: &str, parts: KeyParts<'_>, resource: &str) -> Html {
    let t = ui.t;
    let path_prefix = Some(parts.path_prefix).filter(|prefix| !prefix.is_empty());
    let all = [
        ("parts.etcd", "--etcd-prefix".to_owned(), path_prefix, ""),
        ("parts.resource", resource.to_owned(), Some(parts.resource_prefix), "kind"),
        ("parts.namespace", "metadata.namespace".to_owned(), parts.namespace, "metadata.namespace"),
        ("parts.name", "metadata.name".to_owned(), parts.name, "metadata.name"),
    ];
    let part = |(title, source, text, field): (&'static str, String, Option<&str>, &'static str)| {
        let text = text?;
        let hex: Vec<_> = text.bytes().map(|byte| format!("{byte:02x}")).collect();
        let hover = |field: Option<&'static str>| {
            let link = ui.highlight.clone();
            move |_| {
                link.dispatch(HighlightAction::Hover(field.filter(|field| !field.is_empty()).map(Into::into)))
            }
        };
        let (hue, pattern) = highlight.style(field);
        Some(html! {
            <li
                data-h={hue.to_string()}
                data-p={pattern.to_string()}
                style={format!("flex-grow:{}", text.len().max(8))}
                onmouseenter={hover(Some(field))}
                onmouseleave={hover(None)}
            >
                <b>{ t.s(title) }</b>
                <code class="source" lang="en">{ source }</code>
                <code class="part" lang="en">{ text.to_owned() }</code>
                <code class="bytes" aria-hidden="true">{ hex.join(" ") }</code>
            </li>
        })
    };
    let prefix = parts.path_prefix;
    let length_key = if parts.name.is_some() { "parts.length" } else { "parts.range" };
    html! {
        <div class="key-parts" data-key={key.to_owned()}>
            <ol>{ for all.into_iter().filter_map(part) }</ol>
            <div class="key-notes">
                <p>{ t.f(length_key, &[("n", key.len().to_string())]) }{ " " }{ t.s("parts.others") }</p>
                <dl lang="en">
                    <dt lang="en">{ "Service" }</dt>
                    <dd><code>{ format!("{prefix}/services/specs/NAMESPACE/NAME") }</code></dd>
                    <dt lang="en">{ "Node" }</dt>
                    <dd><code>{ format!("{prefix}/minions/NAME") }</code></dd>
                </dl>
            </div>
        </div>
    }
}
