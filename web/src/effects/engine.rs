//! Sends the engine what it needs to know of the page's state. A rewind restores the engine's memory, so everything is sent again
//! after one.

use protocol::lesson::Lang;
use protocol::view::{Follow, View as Command};
use yew::prelude::*;

use crate::actions::edit;
use crate::state::session::{Session, SessionAction};
use crate::state::view::View;
use crate::ui::Ui;
use crate::{host, subscriptions};

/// Sends the pasted bytes, the breakpoints, the selected API server and the editor's text.
#[hook]
pub fn use_inputs(session: &Session, view: &View) {
    let input = view.bytes.input.clone();
    use_effect_with((session.restored, input.number), move |(_, number)| {
        if *number > 0 {
            host::view(Command::SetDecoderInput { data: input.data.to_vec() });
        }
    });
    use_effect_with((session.restored, view.breakpoints.clone()), |(_, breakpoints)| {
        host::view(Command::Breakpoints(breakpoints.clone()));
    });
    use_effect_with((session.restored, view.selection.api_server), |(_, index)| {
        host::view(Command::SelectApiServer(*index));
    });
    use_effect_with(
        (session.restored, session.ready, view.editor.doc.text.clone()),
        |(restored, ready, text)| {
            if *ready {
                edit::check(*restored, text);
            }
        },
    );
}

/// Subscribes to the queries that the visible components need.
#[hook]
pub fn use_subscriptions(ui: &Ui, session: &Session, view: &View, lang: Lang) {
    let previous = use_mut_ref(|| (0, Vec::new()));
    let wanted = if session.ready { subscriptions::wanted(session, view, lang) } else { Vec::new() };
    let (of_file, wanted): (Vec<_>, Vec<_>) = wanted
        .into_iter()
        .partition(|(_, query)| view.shown_file().is_some() && protocol::snapshot::supports(query));
    super::snapshot::use_file(ui, session, view, of_file);
    let followed = session.followed;
    use_effect_with((session.restored, wanted), move |(restored, wanted)| {
        let (before, active) = previous.replace((*restored, wanted.clone()));
        let lost = before != *restored;
        if let Some(trace) = followed.filter(|_| lost) {
            host::view(Command::Follow(Follow::Trace(trace)));
        }
        subscriptions::subscribe(if lost { &[] } else { &active }, wanted);
    });
    // Drop the previous value while that of a new source is on its way.
    let source = subscriptions::source(session, view);
    let dispatcher = ui.session.clone();
    use_effect_with(source, move |_| dispatcher.dispatch(SessionAction::ForgetValue));
}
