//! One object as protobuf, JSON and CBOR, and which of them kube-apiserver can store.

use protocol::query::{Encoding, StorageSupport};
use yew::prelude::*;

use crate::components::inspector::layer_key;
use i18n::{T, msg, num, say};

/// Renders the sizes in one line, which expands to a row for each encoding.
pub fn encodings(t: T, encodings: &[Encoding]) -> Html {
    let row = |encoding: &Encoding| {
        let head: Vec<String> = encoding.head.iter().map(|byte| format!("{byte:02x}")).collect();
        let support = match encoding.support {
            StorageSupport::ByDefault => t.s(msg::ENCODINGS_DEFAULT),
            StorageSupport::WithFlag => t.s(msg::ENCODINGS_FLAG),
            StorageSupport::WithFeatureGate => t.s(msg::ENCODINGS_GATE),
            StorageSupport::Never if encoding.size.is_none() => t.s(msg::ENCODINGS_NO_SCHEMA),
            StorageSupport::Never => t.s(msg::ENCODINGS_NEVER),
        };
        html! {
            <tr
                class={encoding.used.then_some("selected-row")}
                aria-current={encoding.used.then_some("true")}
            >
                <td>
                    { t.s(layer_key(encoding.form)) }
                    if encoding.used { { " " }<small>{ t.s(msg::ENCODINGS_USED) }</small> }
                </td>
                <td class="nowrap">
                    { encoding.size.map_or("–".to_owned(), |size| say!(t, msg::BYTES, n = num(size))) }
                </td>
                <td class="nowrap"><code lang="en">{ head.join(" ") }</code></td>
                <td>{ support }</td>
            </tr>
        }
    };
    let size = |encoding: &Encoding| {
        let size = say!(t, msg::BYTES, n = num(encoding.size?));
        Some(format!("{} {size}", t.s(layer_key(encoding.form))))
    };
    let sizes: Vec<String> = encodings.iter().filter_map(size).collect();
    html! {
        if !encodings.is_empty() {
            <details class="encodings">
                <summary>
                    <b>{ t.s(msg::ENCODINGS_COMPARE) }</b>
                    { " " }
                    <span class="ink2">{ sizes.join(" · ") }</span>
                </summary>
                <table class="table">
                    <thead>
                        <tr>
                            <th>{ t.s(msg::ENCODINGS_FORMAT) }</th>
                            <th>{ t.s(msg::ENCODINGS_SIZE) }</th>
                            <th>{ t.s(msg::ENCODINGS_HEAD) }</th>
                            <th>{ t.s(msg::ENCODINGS_SUPPORT) }</th>
                        </tr>
                    </thead>
                    <tbody>{ for encodings.iter().map(row) }</tbody>
                </table>
            </details>
        }
    }
}
