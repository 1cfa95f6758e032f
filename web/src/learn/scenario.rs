//! The bar above the cluster of an answer. It also opens and outlines the evidence, and offers the repair of a failure.

use i18n::msg;
use protocol::ViewKind;
use protocol::lesson::Mark;
use yew::prelude::*;

use crate::actions::{cluster, lesson};
use crate::components::learn_link;
use crate::dom;
use crate::evidence::use_outline;
use crate::host::{self, learn::use_catalog, messages::Request};
use crate::state::components::lesson::step;
use crate::state::frame::{FrameAction, Tab};
use crate::state::session::AnswerScenario;
use crate::state::view::{View, ViewAction};
use crate::store::Handle;
use crate::ui::Ui;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub scenario: AnswerScenario,
    /// The number of its cluster.
    pub cluster: u32,
    pub view: Handle<View>,
}

#[component(ScenarioBar)]
pub fn scenario_bar(Props { ui, scenario, cluster, view }: &Props) -> Html {
    let (t, opener) = (ui.t, ui.clone());
    let catalog = use_catalog(t.0, true);
    let is_edited = view.editor.doc.edited;
    use_effect_with((scenario.evidence.clone(), *cluster), move |(evidence, _)| {
        let Some(evidence) = evidence else { return };
        let mut view = evidence.view.clone();
        view.view.get_or_insert(ViewKind::Overview);
        // The file comes first, so that the view decides whether the editor is in front. Unsaved text stays there.
        let file = std::mem::take(&mut view.open);
        if !file.is_empty() && !is_edited {
            opener.view.dispatch(ViewAction::Opening(Some(file)));
        }
        lesson::open_view(&opener, &view, evidence.selections.clone());
        let tab = step::tab_of(evidence);
        opener.frame(FrameAction::Select(tab.unwrap_or(Tab::Terminal(1))));
        opener.frame(FrameAction::Drawer(tab.is_some()));
    });
    let is_on_screen = |evidence: &protocol::lesson::Evidence| {
        matches!(evidence.mark, Some(Mark::Output { .. })) || evidence.view.view == Some(view.view_kind)
    };
    use_outline(scenario.evidence.clone().filter(is_on_screen), view, *cluster);
    let answer = catalog.as_ref().and_then(|catalog| catalog.answer(&scenario.answer));
    // The link that had the focus is gone with Learn.
    use_effect_with(view.learn.is_none() && !host::embedded(), |is_shown| {
        if *is_shown && !dom::exists("body :focus") {
            dom::focus(".scenario-bar");
        }
    });
    let repaired = use_state(|| None);
    let start = |text: Option<String>, is_repair: bool| {
        let (id, repaired) = (scenario.answer.clone(), repaired.setter());
        text.map(|text| {
            move |_| {
                repaired.set(is_repair.then(|| id.clone()));
                host::post(Request::StartScenario { answer: &id, text: &text, keep_edited: false });
                dom::focus(".scenario-bar");
            }
        })
    };
    let restart =
        start(catalog.as_ref().and_then(|catalog| catalog.scenario(&scenario.answer).cloned()), false);
    let is_repaired = repaired.as_ref() == Some(&scenario.answer);
    let repair = start(answer.filter(|_| !is_repaired).and_then(|answer| answer.repair.clone()), true);
    let dispatcher = ui.view.clone();
    let leave = move |_| {
        // The view was chosen for the answer's evidence.
        dispatcher.dispatch(ViewAction::Show(ViewKind::Overview));
        cluster::leave_guest();
    };
    html! {
        <nav class="notice left scenario-bar" tabindex="-1" aria-label={t.s(msg::SEARCH_ANSWER)}>
            <b>
                { answer.map(|answer| learn_link::to_answer(ui, &answer.id, answer.title.as_str().into())) }
            </b>
            if !host::embedded() {
                if let Some(id) = answer.and_then(|answer| answer.lessons.first()) {
                    { learn_link::to_lesson(ui, id, t.s(msg::LEARN_TAKE_LESSON).into()) }
                }
            }
            if let Some(onclick) = repair {
                <button class="button small" data-do="repair" {onclick}>{ t.s(msg::LEARN_REPAIR) }</button>
            }
            if let Some(onclick) = restart {
                <button class="button small" data-do="restart-scenario" {onclick}>
                    { t.s(msg::LESSON_RESTART) }
                </button>
            }
            if !host::embedded() {
                <button class="button small" data-do="own" onclick={leave}>{ t.s(msg::CLUSTER_OWN) }</button>
            }
        </nav>
    }
}
