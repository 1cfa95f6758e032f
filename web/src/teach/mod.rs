//! The teacher's tools: class results, the exercise editor and presentations.
//!
//! To show a learner's work, the page starts a guest cluster and feeds it the recorded inputs. The editor's preview is
//! a guest too. Neither is saved, and the teacher's own cluster is not changed.
//!
//! The page stores the class's result files and not their grades, which always come from a replay.

pub mod editor;
pub mod library;
pub mod replay;
mod results;
mod scripts;
pub mod slide;

use i18n::{Msg, msg};
use protocol::worker::ClusterKind;
use yew::prelude::*;

use self::results::ClassResults;
use self::scripts::Scripts;
use crate::state::ptr::Ptr;
use crate::state::session::Session;
use crate::state::teach::TeachTab;
use crate::state::teach::results::Results;
use crate::state::view::{View, ViewAction};
use crate::ui::Ui;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    /// `None` hides the tools.
    pub tab: Option<TeachTab>,
    pub results: Ptr<Results>,
    pub narrow: bool,
}

#[component(Teach)]
pub fn teach(props: &Props) -> Html {
    let Some(tab) = props.tab.filter(|tab| *tab != TeachTab::Editor) else { return Html::default() };
    html! {
        <main class="teach" id="region-main" tabindex="-1" aria-label={props.ui.t.s(msg::TEACH_TITLE)}>
            if tab == TeachTab::Results {
                <ClassResults ui={props.ui.clone()} results={props.results.clone()} narrow={props.narrow}>
                    { tabs(&props.ui, tab) }
                </ClassResults>
            } else {
                <div class="teach-head">{ tabs(&props.ui, tab) }</div>
                <Scripts ui={props.ui.clone()} />
            }
        </main>
    }
}

fn tabs(ui: &Ui, current: TeachTab) -> Html {
    let button = |tab: TeachTab| {
        html! {
            <button
                data-teach={tab.id()}
                aria-current={(tab == current).then_some("page")}
                onclick={ui.on(ViewAction::Teach(Some(tab)))}
            >
                { ui.t.s(title(tab)) }
            </button>
        }
    };
    html! {
        <nav class="segmented teach-tabs" aria-label={ui.t.s(msg::TEACH_TITLE)}>
            { for TeachTab::ALL.map(button) }
        </nav>
    }
}

/// Renders the bar above the view of a replay or a preview, or of a presentation that is off its script.
pub fn bar(ui: &Ui, session: &Session, view: &View) -> Html {
    match (session.kind, &view.replaying) {
        (ClusterKind::Replay, Some(replaying)) => replay::bar(ui, session, replaying),
        _ if view.cluster.records_steps => editor::demonstration::bar(ui, &session.teach.editor),
        (ClusterKind::Preview, _) if view.teach.is_none() => editor::preview::bar(ui, &session.teach.editor),
        _ if view.frame.presenting && session.on_script().is_some() => Html::default(),
        _ => session.slides.show.iter().map(|show| slide::bar(ui, show, view.frame.presenting)).collect(),
    }
}

/// Returns the title of a tab.
fn title(tab: TeachTab) -> Msg {
    match tab {
        TeachTab::Results => msg::TEACH_RESULTS,
        TeachTab::Editor => msg::TEACH_EDITOR,
        TeachTab::Present => msg::PRESENT_START,
    }
}
