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

use self::editor::demonstration::RecordingBar;
use self::results::ClassResults;
use self::scripts::Scripts;
use crate::host::files;
use crate::state::session::Session;
use crate::state::teach::TeachTab;
use crate::state::teach::results::{Action, Results};
use crate::state::teach::stage::Stage;
use crate::state::view::{View, ViewAction};
use crate::store::Store;
use crate::ui::Ui;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    /// `None` hides the tools. The component stays mounted, so that the results outlast a replay.
    pub tab: Option<TeachTab>,
    pub narrow: bool,
}

#[component(Teach)]
pub fn teach(props: &Props) -> Html {
    let results = use_reducer(Store::<Results>::default);
    let (is_loaded, dispatcher) = (use_mut_ref(|| false), results.dispatcher());
    use_effect_with(props.tab, move |tab| {
        if *tab == Some(TeachTab::Results) && !is_loaded.replace(true) {
            files::load_class(move |files| dispatcher.dispatch(Action::Add(files)));
        }
    });
    let Some(tab) = props.tab.filter(|tab| *tab != TeachTab::Editor) else { return Html::default() };
    html! {
        <main class="teach" id="region-main" tabindex="-1" aria-label={props.ui.t.s(msg::TEACH_TITLE)}>
            if tab == TeachTab::Results {
                <ClassResults ui={props.ui.clone()} {results} narrow={props.narrow}>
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
        let view = ui.view.clone();
        html! {
            <button
                data-teach={tab.id()}
                aria-current={(tab == current).then_some("page")}
                onclick={move |_| view.dispatch(ViewAction::Teach(Some(tab)))}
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
        _ if view.cluster.records_steps => {
            html! { <RecordingBar ui={ui.clone()} stage={Stage::of(view, &session.path)} /> }
        }
        (ClusterKind::Preview, _) if view.teach.is_none() => editor::preview::bar(ui),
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
