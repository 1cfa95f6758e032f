//! The bar of a cluster that real programs connect to.

use i18n::{msg, say};
use protocol::Input;
use protocol::query::Program;
use protocol::worker::Request;
use yew::prelude::*;

use crate::components::text_field::TextField;
use crate::host;
use crate::state::frame::connection::{Status, WATCH_DELAY};
use crate::state::page::ClusterIntent;
use crate::state::session::Session;
use crate::ui::Ui;

/// Says how to connect or why programs wait, and offers to delay each one's watches.
pub fn bar(ui: &Ui, session: &Session) -> Html {
    let (t, status) = (ui.t, Status::of(session, host::date()));
    let catch_up = status.remedy().filter(|_| session.relay.is_some()).map(|label| {
        let onclick = ui.on(ClusterIntent::CatchUp);
        html! { <button class="button small" data-do="catch-up" {onclick}>{ t.s(label) }</button> }
    });
    let relay = session.relay.as_ref().filter(|_| status != Status::Rewound);
    // A number that changes every second must not be announced each time.
    let live = if matches!(status, Status::Behind(_) | Status::Ahead(_)) { "off" } else { "polite" };
    html! {
        <section
            class={classes!("notice", "connection", if status == Status::Serving { "left" } else { "warning" })}
            aria-label={t.s(msg::CONNECTION_LABEL)}
        >
            <b aria-live={live}>{ status.sentence(t) }</b>
            { catch_up }
            if let Some(relay) = relay {
                <Setup ui={ui.clone()} command={relay.setup.clone()} />
                if !session.cluster.programs.is_empty() {
                    <div class="delays" role="group" aria-labelledby="delay-watches">
                        <span id="delay-watches">{ say!(t, msg::CONNECTION_DELAY, n = WATCH_DELAY) }</span>
                        { for session.cluster.programs.iter().map(|program| delay(ui, program)) }
                    </div>
                }
            } else if status == Status::Disconnected {
                <span class="spacer" />
                <button class="button small" data-do="own" onclick={ui.on(Request::LeaveGuest)}>
                    { t.s(msg::CLUSTER_OWN) }
                </button>
            }
        </section>
    }
}

fn delay(ui: &Ui, Program { name, watch_delay }: &Program) -> Html {
    let (program, is_delayed) = (name.clone(), *watch_delay > 0);
    let onchange = ui
        .on(Input::DelayWatches { program, delay: if is_delayed { 0 } else { WATCH_DELAY * 1_000_000_000 } });
    html! {
        <label key={&**name} class="row" lang="en">
            <input type="checkbox" checked={is_delayed} {onchange} />
            { name }
        </label>
    }
}

#[derive(Properties, PartialEq)]
struct SetupProps {
    ui: Ui,
    command: AttrValue,
}

#[component(Setup)]
fn setup(SetupProps { ui, command }: &SetupProps) -> Html {
    let copied = use_state_eq(|| false);
    let (text, set, reset) = (command.clone(), copied.setter(), copied.setter());
    let onclick = move |_| {
        let set = set.clone();
        host::then(host::copy(&text), move |_| set.set(true));
    };
    html! {
        <div class="setup">
            <label for="setup-command">{ ui.t.s(msg::CONNECTION_SETUP) }</label>
            <TextField>
                <input id="setup-command" class="mono" lang="en" readonly=true value={command} />
            </TextField>
            <button class="button small" {onclick} onblur={move |_| reset.set(false)}>
                { ui.t.s(if *copied { msg::HANDOUT_COPIED } else { msg::CONNECTION_COPY }) }
            </button>
        </div>
    }
}
