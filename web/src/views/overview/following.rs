//! The selector of the followed request.

use i18n::msg;
use protocol::query::Request;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

use crate::actions::step;
use crate::state::Ptr;
use crate::state::views::overview::following::resource_and_name;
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
