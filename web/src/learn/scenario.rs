//! The bar above the cluster of an answer. It also outlines the evidence, and offers the repair of a failure.

use i18n::msg;
use protocol::ViewKind;
use protocol::lesson::EvidenceMark;
use protocol::worker::Request;
use yew::prelude::*;

use crate::components::learn_link;
use crate::dom;
use crate::evidence::use_outline;
use crate::host::{self, learn::use_catalog};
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
    let t = ui.t;
    let catalog = use_catalog(t.0, true);
    let is_on_screen = |evidence: &protocol::lesson::Evidence| {
        matches!(evidence.mark, Some(EvidenceMark::Output { .. }))
            || evidence.view.view == Some(view.view_kind)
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
        let (ui, id, repaired) = (ui.clone(), scenario.answer.clone(), repaired.setter());
        text.map(|text| {
            move |_| {
                repaired.set(is_repair.then(|| id.clone()));
                ui.dispatch(Request::StartScenario {
                    answer: id.clone(),
                    text: text.clone(),
                    keep_edited: false,
                });
                dom::focus(".scenario-bar");
            }
        })
    };
    let restart =
        start(catalog.as_ref().and_then(|catalog| catalog.scenario(&scenario.answer).cloned()), false);
    let is_repaired = repaired.as_ref() == Some(&scenario.answer);
    let repair = start(answer.filter(|_| !is_repaired).and_then(|answer| answer.repair.clone()), true);
    let dispatcher = ui.dispatcher.clone();
    let leave = move |_| {
        // The view was chosen for the answer's evidence.
        dispatcher.dispatch(ViewAction::Show(ViewKind::Overview));
        dispatcher.dispatch(Request::LeaveGuest);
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
