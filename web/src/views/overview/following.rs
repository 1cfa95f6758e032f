//! The selector of the followed request.

use i18n::msg;
use protocol::query::Request;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

use crate::actions::step;
use crate::state::Ptr;
use crate::ui::{Ui, icon};

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    /// The followed request; its trace is 0 if there is none.
    pub shown: Request,
    pub user_requests: Ptr<Vec<Request>>,
    pub component_writes: Ptr<Vec<Request>>,
}

#[component(Following)]
pub fn following(props: &Props) -> Html {
    let t = props.ui.t;
    // The lists do not change while the selector has the focus, so that a click selects what was under the pointer.
    let frozen = use_state(|| None);
    let current = [props.user_requests.clone(), props.component_writes.clone()];
    let lists = (*frozen).clone().unwrap_or(current.clone());
    let (freeze, thaw, changed) = (frozen.setter(), frozen.setter(), frozen.setter());
    let ui = props.ui.clone();
    let onchange = move |e: Event| {
        if let Ok(trace) = e.target_unchecked_into::<HtmlSelectElement>().value().parse() {
            step::follow(&ui, trace);
        }
        changed.set(None);
    };
    let shown = &props.shown;
    let option = |r: &Request| {
        html! {
            <option key={r.trace} value={r.trace.to_string()} selected={r.trace == shown.trace} lang="en">
                { title(r) }
            </option>
        }
    };
    let listed = lists.iter().any(|list| list.iter().any(|r| r.trace == shown.trace));
    html! {
        <label class="following">
            <span class="btn sm">{ t.s(msg::FOLLOWING_LABEL) }{ icon("down") }</span>
            <select
                title={(shown.trace != 0).then(|| title(shown))}
                {onchange}
                onfocus={move |_| freeze.set(Some(current.clone()))}
                onblur={move |_| thaw.set(None)}
            >
                if shown.trace == 0 {
                    <option selected=true disabled=true>{ t.s(msg::FOLLOWING_NONE) }</option>
                } else if !listed {
                    { option(shown) }
                }
                { for lists.iter().zip([msg::FOLLOWING_YOURS, msg::FOLLOWING_COMPONENTS]).map(|(list, key)| html! {
                    <optgroup label={t.s(key)}>{ for list.iter().map(option) }</optgroup>
                }) }
            </select>
        </label>
    }
}

fn has_parameter(r: &Request, prefix: &str) -> bool {
    r.target.split(['?', '&']).skip(1).any(|pair| pair.starts_with(prefix))
}

/// Names a request, such as `POST pods · kubectl · 201`.
pub fn title(r: &Request) -> String {
    let status = r.outcome.as_ref().map(|o| if o.code == 0 { o.reason.clone() } else { o.code.to_string() });
    let status = status.filter(|status| !status.is_empty()).map(|status| format!(" · {status}"));
    // The pages of a list, and its watch, differ only in their queries.
    let query = [("watch=", "?watch"), ("continue=", "?continue")]
        .into_iter()
        .find(|(parameter, _)| has_parameter(r, parameter))
        .map_or("", |(_, short)| short);
    format!(
        "{} {}{query} · {}{}",
        r.verb,
        resource_and_name(&r.target),
        r.client.name(),
        status.unwrap_or_default()
    )
}

/// Removes the API group, the namespace and the query from a request target.
pub fn resource_and_name(target: &str) -> &str {
    let path = target.split('?').next().unwrap_or(target);
    let slashes: Vec<usize> = path.match_indices('/').map(|(i, _)| i).collect();
    let group = match path {
        p if p.starts_with("/api/") => 2,
        p if p.starts_with("/apis/") => 3,
        _ => return path,
    };
    let Some(&at) = slashes.get(group) else { return path };
    // These are subresources of a namespace, not resources in it.
    let own = ["/status", "/finalize"].iter().any(|part| path.ends_with(part)) && slashes.len() == group + 3;
    match slashes.get(group + 2) {
        Some(&inner) if path[at..].starts_with("/namespaces/") && !own => &path[inner + 1..],
        _ => &path[at + 1..],
    }
}

#[cfg(test)]
mod tests {
    use super::resource_and_name as name;

    #[test]
    fn a_target_is_shortened() {
        assert_eq!(name("/api/v1/namespaces/default/pods/dnsutils/status"), "pods/dnsutils/status");
        assert_eq!(name("/apis/apps/v1/namespaces/default/deployments?limit=1"), "deployments");
        assert_eq!(name("/api/v1/nodes/node-1"), "nodes/node-1");
        assert_eq!(name("/api/v1/namespaces/default"), "namespaces/default");
        assert_eq!(name("/api/v1/namespaces/default/status"), "namespaces/default/status");
        assert_eq!(name("/test/a b"), "/test/a b");
    }
}
