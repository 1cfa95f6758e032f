//! The timer of Play.

use gloo::timers::callback::Timeout;
use yew::prelude::*;

use crate::state::frame::transport;
use crate::state::page::SteppingIntent;
use crate::state::session::Session;
use crate::state::view::View;
use crate::ui::Ui;

/// Reports when a position has been shown for long enough. Play continues by itself, so that is not pending work.
#[hook]
pub fn use_play(ui: &Ui, session: &Session, view: &View) {
    let (ui, is_playing) = (ui.clone(), view.stepper.playing && !session.stepping());
    use_effect_with(transport::playback(session, view).filter(|_| is_playing), |position| {
        let next = move || ui.dispatch(SteppingIntent::PlayNext);
        let timer = position.as_ref().map(|(delay, _)| Timeout::new(*delay, next));
        move || drop(timer)
    });
}
