//! The cluster's status, and the first sections of the panel that it opens: the clock, undo and rewind.

use i18n::msg;
use protocol::worker::Request;
use yew::prelude::*;

use super::rewind::Rewind;
use crate::state::frame::rewind::action_name;
use crate::state::frame::status::{self, Health};
use crate::state::page::SteppingIntent;
use crate::state::session::Session;
use crate::state::view::{Panel, View, ViewAction};
use crate::store::Handle;
use crate::ui::{Icon, Ui, icon};

/// Renders the status as the button that opens the panel.
pub fn button(ui: &Ui, session: &Session, view: &View) -> Html {
    let (health, text) = status::status(ui.t, session);
    let health = match health {
        Health::Unknown => "unknown",
        Health::Ok => "ok",
        Health::Attention => "attention",
        Health::Failure => "failure",
    };
    html! {
        <button
            class="button quiet status"
            data-panel="cluster"
            data-health={health}
            aria-haspopup="dialog"
            aria-expanded={(view.panel == Some(Panel::Cluster)).to_string()}
            onclick={ui.on(ViewAction::TogglePanel(Panel::Cluster))}
        >
            <i class="dot" />
            <span data-cell="status" aria-live="polite">{ text }</span>
            { icon(Icon::ChevronDown) }
        </button>
    }
}

/// Renders the controls of the cluster's time.
pub fn time(ui: &Ui, session: &Handle<Session>) -> Html {
    let (t, paused, last) = (ui.t, session.paused(), session.last_action().map(|(_, input)| input));
    let undo = last.map(|_| ui.on(Request::UndoAction));
    html! {
        <div class="cluster-time">
            <div class="row wrap">
                <button
                    class="button"
                    data-do={if paused { "run" } else { "pause" }}
                    disabled={!session.has_cluster()}
                    onclick={ui.on(SteppingIntent::ToggleRun)}
                >
                    { icon(if paused { Icon::Play } else { Icon::Pause }) }
                    { t.s(if paused { msg::DO_RESUME } else { msg::CLOCK_PAUSE }) }
                </button>
                <span class="spacer" />
                <button
                    class="button"
                    data-do="undo"
                    title={last.map(|input| action_name(t, input))}
                    aria-disabled={last.is_none().to_string()}
                    onclick={undo}
                >
                    { icon(Icon::Undo2) }
                    { t.s(msg::UNDO_ACTION) }
                </button>
            </div>
            <Rewind ui={ui.clone()} session={session.clone()} />
        </div>
    }
}
