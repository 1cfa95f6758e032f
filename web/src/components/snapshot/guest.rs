//! The notice of a cluster that runs on a copy of a snapshot.

use i18n::{backup, msg, say};
use protocol::backup::Gap;
use protocol::worker::Request;
use yew::prelude::*;

use crate::state::session::Session;
use crate::ui::Ui;

/// Says what the cluster runs on, how it differs from the file, and what it cannot serve.
pub fn notice(ui: &Ui, session: &Session) -> Html {
    let Some((file, startup)) = session.file.as_ref().zip(session.restored.as_ref()) else {
        return Html::default();
    };
    let (t, gaps) = (ui.t, startup.gaps.len());
    html! {
        <div
            class={classes!("notice", "restored", if gaps > 0 { "warning" } else { "left" })}
            data-cell="restored"
        >
            <details>
                <summary>
                    <b>{ say!(t, msg::SNAPSHOT_GUEST, file, revision = startup.revision) }</b>
                    { " " }
                    if startup.gaps.contains(&Gap::WrongChecksum) {
                        { t.s(msg::VERIFY_DAMAGED) }
                    } else if gaps > 0 {
                        { t.s(msg::SNAPSHOT_GUEST_GAPS) }
                    } else {
                        { t.s(msg::SNAPSHOT_GUEST_PRIVATE) }
                    }
                </summary>
                <ul>
                    for gap in &startup.gaps { <li>{ backup::gap(t, gap) }</li> }
                    <li>{ backup::copy(t, file, startup) }</li>
                    for sentence in backup::startup_writes(t, startup) { <li>{ sentence }</li> }
                    <li>{ t.s(msg::SNAPSHOT_GUEST_HISTORY) }</li>
                    if gaps > 0 { <li>{ t.s(msg::SNAPSHOT_GUEST_PRIVATE) }</li> }
                </ul>
            </details>
            <button class="button small" data-do="own" onclick={ui.on(Request::LeaveGuest)}>
                { t.s(msg::CLUSTER_OWN) }
            </button>
        </div>
    }
}
