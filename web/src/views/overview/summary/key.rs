//! Assembles a registry key from its parts.

use i18n::{Msg, msg};
use protocol::explanation::KeySummary;
use yew::prelude::*;

use crate::state::highlight::{FieldHighlight, HighlightAction};
use crate::ui::Ui;

/// A key with more bytes than this is drawn in a smaller font.
const LONG_KEY: usize = 54;

/// Renders each part with its source and its bytes.
pub fn key(ui: &Ui, highlight: &FieldHighlight, key: &KeySummary) -> Html {
    let t = ui.t;
    let path_prefix = Some(key.path_prefix.as_str()).filter(|prefix| !prefix.is_empty());
    let all = [
        (msg::PARTS_ETCD, "--etcd-prefix".to_owned(), path_prefix, ""),
        (msg::PARTS_RESOURCE, key.resource.clone(), Some(key.resource_prefix.as_str()), "kind"),
        (
            msg::PARTS_NAMESPACE,
            "metadata.namespace".to_owned(),
            key.namespace.as_deref(),
            "metadata.namespace",
        ),
        (msg::PARTS_NAME, "metadata.name".to_owned(), key.name.as_deref(), "metadata.name"),
    ];
    let part = |(title, source, text, field): (Msg, String, Option<&str>, &'static str)| {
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
                style={format!("flex-grow:{}", text.len().clamp(10, 60))}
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
    html! {
        <div
            class={classes!("key-parts", (key.key.len() > LONG_KEY).then_some("long"))}
            data-key={key.key.clone()}
        >
            <ol>{ for all.into_iter().filter_map(part) }</ol>
        </div>
    }
}
