//! The prefix that each resource is written with, and those that can be read.

use protocol::query::encryption::{Encryption, EncryptionRule};
use yew::prelude::*;

use i18n::{T, msg};

/// Lists the active providers, and those of the draft if it differs.
pub fn tables(t: T, e: &Encryption, draft: Option<&str>) -> Html {
    html! {
        <>
            if !e.stopped { <h3>{ t.s(msg::ENCRYPTION_IN_FORCE) }</h3>{ rules(t, &e.rules) } }
            if let Some(draft) = e.draft.as_ref().filter(|_| draft != Some(&e.text)) {
                <div class="draft-rules" data-do="encryption-draft" aria-live="polite">
                    <h3>
                        { t.s(if e.text.is_empty() { msg::ENCRYPTION_PROPOSAL } else { msg::ENCRYPTION_DRAFT }) }
                    </h3>
                    { match draft {
                        Ok(list) => rules(t, list),
                        Err(why) => html! { <p class="err"><code lang="en">{ why }</code></p> },
                    } }
                </div>
            }
        </>
    }
}

/// Renders a value prefix, or the word for plaintext if it is empty.
pub fn prefix_text(t: T, prefix: &str) -> Html {
    if prefix.is_empty() {
        t.s(msg::ENCRYPTION_PLAIN).into()
    } else {
        html! { <code lang="en">{ prefix.to_string() }</code> }
    }
}

/// Lists the prefixes of each run of rules that have the same, and of the resources that no rule matches.
fn rules(t: T, list: &[EncryptionRule]) -> Html {
    let rest = t.s(if list.is_empty() { msg::ENCRYPTION_EVERYTHING } else { msg::ENCRYPTION_REST });
    let row = |resources: Html, prefixes: &[String]| {
        let role = |i| t.s(if i == 0 { msg::ENCRYPTION_DOES_WRITE } else { msg::ENCRYPTION_DOES_READ });
        html! {
            <tr>
                <td>{ resources }</td>
                <td class="wrap">
                    for (i, prefix) in prefixes.iter().enumerate() {
                        <div>{ prefix_text(t, prefix) }{ " " }<small class="label">{ role(i) }</small></div>
                    }
                </td>
            </tr>
        }
    };
    let group = |rules: &[EncryptionRule]| {
        let names: Vec<&str> = rules.iter().map(|rule| rule.resource.as_str()).collect();
        row(html! { <b lang="en">{ names.join(", ") }</b> }, &rules[0].prefixes)
    };
    html! {
        <table class="table provider-rules">
            <thead>
                <tr><th>{ t.s(msg::CACHE_RESOURCE) }</th><th>{ t.s(msg::ENCRYPTION_PREFIX) }</th></tr>
            </thead>
            <tbody>
                { for list.chunk_by(|a, b| a.prefixes == b.prefixes).map(group) }
                if list.iter().all(|rule| rule.resource != "*.*") { { row(rest.into(), &[String::new()]) } }
            </tbody>
        </table>
    }
}
