//! Replays a learner's work in the lesson layout.

use std::rc::Rc;

use i18n::msg;
use protocol::host::Boot;
use protocol::teach::Replay;
use serde_bytes::Bytes;
use yew::prelude::*;

use crate::actions::{cluster, step};
use crate::host::{self, messages::Request};
use crate::state::session::Session;
use crate::state::teach::{Replaying, TeachTab, after_next_action};
use crate::state::view::ViewAction;
use crate::ui::Ui;

/// Replaces the cluster with the replay, paused at the start of a step.
pub fn start(ui: &Ui, exercise: &str, learner: Option<String>, replay: Rc<Replay>, step: usize) {
    let Some(&start) = replay.starts.get(step) else { return };
    let boot = protocol::encode(&Boot {
        lesson: Some(exercise.to_owned()),
        variant: replay.variant.clone(),
        ..Boot::default()
    });
    host::post(Request::Replay { boot: Bytes::new(&boot), log: Bytes::new(&replay.log), start });
    ui.view.dispatch(ViewAction::Replay(Replaying { learner, replay }));
}

/// Renders the bar that steps through a replay and leaves it.
pub fn bar(ui: &Ui, session: &Session, Replaying { learner, replay }: &Replaying) -> Html {
    let t = ui.t;
    let go = |event: Option<u64>| {
        let ui = ui.clone();
        move |_| event.into_iter().for_each(|event| step::to(&ui, event))
    };
    // An input of the teacher's own discards the rest of the learner's work.
    let next = after_next_action(replay, session.progress.event)
        .filter(|_| session.is_rewound() && session.timeline.fork.is_none());
    let view = ui.view.clone();
    let back = move |_| {
        cluster::leave_guest();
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
