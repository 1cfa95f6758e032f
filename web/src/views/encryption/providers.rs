//! The prefix that each resource is written with, and those that can be read.

use protocol::query::encryption::{Encryption, EncryptionRule};
use yew::prelude::*;

use i18n::{T, msg};

/// Lists the active providers, and those of the draft if it differs.
pub fn tables(t: T, e: &Encryption, draft: Option<&str>) -> Html {
    html! {
        <>
            if !e.stopped { { rules(t, &e.rules) } }
            if let Some(draft) = e.draft.as_ref().filter(|_| draft != Some(&e.text)) {
                <div class="preview" data-do="encryption-draft" aria-live="polite">
                    <h4>{ t.s(msg::ENCRYPTION_DRAFT) }</h4>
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

fn rules(t: T, list: &[EncryptionRule]) -> Html {
    let rest = t.s(if list.is_empty() { msg::ENCRYPTION_EVERYTHING } else { msg::ENCRYPTION_REST });
    html! {
        <table class="table">
            <thead>
                <tr>
                    <th>{ t.s(msg::CACHE_RESOURCE) }</th>
                    <th>{ t.s(msg::ENCRYPTION_WRITES) }</th>
                    <th>{ t.s(msg::ENCRYPTION_READS) }</th>
                </tr>
            </thead>
            <tbody>
                { for list.iter().map(|r| rule(t, r)) }
                if list.iter().all(|r| r.resource != "*.*") {
                    <tr>
                        <td>{ rest }</td>
                        <td>{ t.s(msg::ENCRYPTION_PLAIN) }</td>
                        <td>{ t.s(msg::ENCRYPTION_PLAIN) }</td>
                    </tr>
                }
            </tbody>
        </table>
    }
}

fn rule(t: T, r: &EncryptionRule) -> Html {
    html! {
        <tr>
            <td lang="en"><b>{ &r.resource }</b></td>
            <td>{ prefix_text(t, r.prefixes.first().map_or("", String::as_str)) }</td>
            <td class="wrap">
                for (i, p) in r.prefixes.iter().enumerate() {
                    { if i > 0 { ", " } else { "" } }
                    { prefix_text(t, p) }
                }
            </td>
        </tr>
    }
}
