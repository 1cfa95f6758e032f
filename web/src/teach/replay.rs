//! Replays a learner's work in the lesson layout.

use i18n::msg;
use protocol::worker::Request;
use yew::prelude::*;

use crate::state::page::SteppingIntent;
use crate::state::session::Session;
use crate::state::teach::{Replaying, TeachTab, after_next_action};
use crate::state::view::ViewAction;
use crate::ui::Ui;

/// Renders the bar that steps through a replay and leaves it.
pub fn bar(ui: &Ui, session: &Session, Replaying { learner, replay }: &Replaying) -> Html {
    let t = ui.t;
    let go = |event: Option<u64>| event.map(|event| ui.on(SteppingIntent::Rewind(event)));
    // An input of the teacher's own discards the rest of the learner's work.
    let next = after_next_action(replay, session.progress.event)
        .filter(|_| session.is_rewound() && session.timeline.fork.is_none());
    let view = ui.dispatcher.clone();
    let back = move |_| {
        view.dispatch(Request::LeaveGuest);
        view.dispatch(ViewAction::Teach(Some(TeachTab::Results)));
    };
    html! {
        <div class="notice left" data-cell="replay">
            <span>
                if let Some(name) = learner {
                    { t.s(msg::REPLAY_OF) }
                    { " " }
                    <b><bdi>{ name }</bdi></b>
                } else {
                    { t.s(msg::REPLAY_CLASS) }
                }
            </span>
            <span class="spacer" />
            if learner.is_some() {
                <button
                    class="button small"
                    data-do="replay-next"
                    disabled={next.is_none()}
                    onclick={go(next)}
                >
                    { t.s(msg::REPLAY_NEXT) }
                </button>
                <button
                    class="button small"
                    data-do="replay-end"
                    disabled={next.is_none()}
                    onclick={go(Some(replay.end))}
                >
                    { t.s(msg::REPLAY_END) }
                </button>
            }
            <button
                class="button small"
                data-do="replay-back"
                onclick={back}
            >
                { t.s(msg::REPLAY_BACK) }
            </button>
        </div>
    }
}
