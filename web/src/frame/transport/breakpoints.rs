//! Breakpoints, which pause the cluster and follow the request when a matching one passes a stage.

use i18n::breakpoints::requests;
use i18n::msg;
use protocol::view::Breakpoint;
use trace::Stage;
use yew::prelude::*;

use crate::components::text_field::TextField;
use crate::state::view::ViewAction;
use crate::ui::{Icon, Ui, icon, typed};

/// HTTP methods and etcdctl commands. The empty string matches any.
const VERBS: [&str; 10] = ["", "GET", "POST", "PUT", "PATCH", "DELETE", "get", "put", "del", "txn"];

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub list: Vec<Breakpoint>,
}

/// Lists the breakpoints, with a form to add one.
#[component(Breakpoints)]
pub fn breakpoints(props: &Props) -> Html {
    let t = props.ui.t;
    let next = use_state(|| Breakpoint {
        stage: Stage::Storage,
        trace: None,
        verb: String::new(),
        resource: String::new(),
    });
    let change = |f: fn(&mut Breakpoint, String)| {
        let next = next.clone();
        move |value: String| {
            let mut b = (*next).clone();
            f(&mut b, value);
            next.set(b);
        }
    };
    let select =
        |e: &Event| e.target_dyn_into::<web_sys::HtmlSelectElement>().map(|s| s.value()).unwrap_or_default();
    let (stage, verb) =
        (change(|b, v| b.stage = Stage::from_id(&v).unwrap_or(b.stage)), change(|b, v| b.verb = v));
    let resource = change(|b, v| b.resource = v.trim().to_string());
    let set = |list| props.ui.on::<MouseEvent>(ViewAction::Breakpoints(list));
    let mut more = props.list.clone();
    if !more.contains(&next) {
        more.push((*next).clone());
    }
    html! {
        <section class="breakpoints" aria-label={t.s(msg::BREAK_TITLE)}>
            <h3>{ t.s(msg::BREAK_TITLE) }</h3>
            <ul class="plain">
                { for props.list.iter().enumerate().map(|(i, b)| {
                    let mut rest = props.list.clone();
                    rest.remove(i);
                    html! {
                        <li class="row wrap">
                            <b lang="en">{ b.stage.name() }</b>
                            <span class="mono" lang="en">{ requests(b, t.s(msg::BREAK_ANY)) }</span>
                            <span class="spacer" />
                            <button class="button quiet small" aria-label={t.s(msg::BREAK_REMOVE)} onclick={set(rest)}>
                                { icon(Icon::X) }
                            </button>
                        </li>
                    }
            }) }
            </ul>
            <div class="row wrap">
                <select
                    autocomplete="off"
                    class="small"
                    aria-label={t.s(msg::BREAK_STAGE)}
                    onchange={Callback::from(move |e: Event| stage(select(&e)))}
                >
                    for s in Stage::ALL.iter() {
                        <option value={s.id()} selected={next.stage == *s}>{ s.name() }</option>
                    }
                </select>
                <select
                    autocomplete="off"
                    class="small"
                    aria-label={t.s(msg::BREAK_VERB)}
                    onchange={Callback::from(move |e: Event| verb(select(&e)))}
                >
                    for v in VERBS.iter() {
                        <option value={*v} selected={next.verb == *v}>
                            { if v.is_empty() { t.s(msg::BREAK_ANY) } else { *v } }
                        </option>
                    }
                </select>
                <TextField>
                    <input
                        class="find small mono"
                        lang="en"
                        aria-label={t.s(msg::BREAK_RESOURCE)}
                        placeholder="configmaps"
                        value={next.resource.clone()}
                        oninput={Callback::from(move |e: InputEvent| resource(typed(&e)))}
                    />
                </TextField>
                <button class="button small" data-do="break" onclick={set(more)}>
                    { t.s(msg::BREAK_SET) }
                </button>
            </div>
            <p class="label">{ t.s(msg::BREAK_HINT) }</p>
        </section>
    }
}
