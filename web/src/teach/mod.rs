//! The teacher's tools: class results and the exercise editor.

pub mod library;
pub mod replay;
mod results;

use yew::prelude::*;

use self::results::{ClassResults, Results};
use crate::state::teach::TeachTab;
use crate::state::view::ViewAction;
use crate::ui::Ui;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    /// `None` hides the tools. The component stays mounted, so that the results outlast a replay.
    pub tab: Option<TeachTab>,
    /// The number of the running cluster.
    pub cluster: u32,
    pub narrow: bool,
}

#[component(Teach)]
pub fn teach(props: &Props) -> Html {
    let results = use_reducer(Results::default);
    let Some(tab) = props.tab else { return Html::default() };
    let t = props.ui.t;
    let button = |other: TeachTab| {
        let view = props.ui.view.clone();
        html! {
            <button class="tab" data-teach={other.id()} aria-current={(other == tab).then_some("page")}
                onclick={move |_| view.dispatch(ViewAction::Teach(Some(other)))}>{ t.f(&format!("teach.{}", other.id()), &[]) }</button>
        }
    };
    let tabs = html! { <nav class="teach-tabs" aria-label={t.s("teach.title")}>{ for TeachTab::ALL.map(button) }</nav> };
    html! {
        <main class="teach" id="region-main" tabindex="-1" aria-label={t.s("teach.title")}>
            { match tab {
                TeachTab::Results => html! { <ClassResults ui={props.ui.clone()} {results} cluster={props.cluster} narrow={props.narrow}>{ tabs }</ClassResults> },
                TeachTab::Editor => tabs,
            } }
        </main>
    }
}
