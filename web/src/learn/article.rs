//! An answer. Its HTML comes from the build, which makes the static page from the same template.

use gloo::events::{EventListener, EventListenerOptions};
use i18n::msg;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

use crate::components::learn_link;
use crate::dom;
use crate::host;
use crate::state::learn::{Launch, LearnPage};
use crate::state::view::ViewAction;
use crate::ui::Ui;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub title: AttrValue,
    pub html: AttrValue,
    /// The answer's ID, if it has a scenario.
    pub scenario: Option<String>,
}

#[component(Article)]
pub fn article(Props { ui, title, html, scenario }: &Props) -> Html {
    use_effect_with(title.clone(), |title| {
        let document = gloo::utils::document();
        document.set_title(&format!("{title} · etcdscope"));
        move || document.set_title("etcdscope")
    });
    let t = ui.t;
    html! {
        <>
            { learn_link::to_page(ui, LearnPage::Answers, t.s(msg::LEARN_ALL).into()) }
            <div>{ Html::from_html_unchecked(html.clone()) }</div>
            if let Some(id) = scenario.as_ref().filter(|_| host::has_links()) {
                <details class="embed-code">
                    <summary>{ t.s(msg::ARTICLE_EMBED) }</summary>
                    <code lang="en">{ crate::links::scenario_embed_code(id, t.0) }</code>
                </details>
            }
        </>
    }
}

/// Shows the section of the illustrated article that links to a scenario, with the switch set as it was for that link.
/// Returns false if Learn shows no such section.
pub fn return_to_section(scenario: &str) -> bool {
    let link = format!(".learn .illustrated-open [data-to-answer='{scenario}']");
    let Ok(Some(element)) = gloo::utils::document().query_selector(&link) else { return false };
    let run = element.get_attribute("data-run").unwrap_or_default();
    dom::press(&format!(".learn .illustrated-switch [value='{run}']"));
    dom::focus(&link);
    dom::scroll_to_top(&format!("section:has([data-to-answer='{scenario}'])"), Some(".illustrated-switch"));
    true
}

/// Follows the links of every article, which includes the one that `web/js/reader.ts` shows outside the application.
#[hook]
pub fn use_links(ui: &Ui) {
    let view = ui.dispatcher.clone();
    use_effect_with((), move |()| {
        let options = EventListenerOptions::enable_prevent_default();
        let listener =
            EventListener::new_with_options(&gloo::utils::document(), "click", options, move |click| {
                if let Some(action) = click.target_dyn_into().and_then(destination) {
                    learn_link::follow(&view, click.unchecked_ref(), action);
                }
            });
        move || drop(listener)
    });
}

/// Returns the action of the link around an element, unless it leads to another site.
fn destination(element: Element) -> Option<ViewAction> {
    let link = element.closest("a").ok()??;
    let to = |name| link.get_attribute(&format!("data-to-{name}"));
    let scenario = to("answer").map(|answer| Launch::Scenario { answer, keep_running: false });
    match scenario.or(to("lesson").map(Launch::Lesson)) {
        Some(launch) => Some(ViewAction::Launch(Some(launch))),
        None => Some(ViewAction::Learn(Some(LearnPage::from_param(&to("learn")?)))),
    }
}
