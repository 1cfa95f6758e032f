//! The list of lessons, with import and export of progress.

use protocol::lesson::LessonSummary;
use yew::prelude::*;

use super::text::line;
use crate::actions::lesson;
use crate::components::glossary::Glossary;
use crate::host::messages::LessonProgress;
use crate::state::Ptr;
use crate::ui::Ui;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    /// Counts the clusters started. Each engine instance is asked for the summaries again.
    pub world: u32,
    pub list: Ptr<Vec<(u32, Result<LessonSummary, String>)>>,
    pub reached: Ptr<Vec<LessonProgress>>,
    /// The number of lessons in the progress file just imported.
    pub taken: Option<u32>,
}

#[component(LessonList)]
pub fn lesson_list(props: &Props) -> Html {
    let t = props.ui.t;
    let glossary = use_context::<Glossary>().unwrap_or_default();
    let texts = use_state(Vec::<String>::new);
    {
        let (texts, lang) = (texts.clone(), t.0);
        use_effect_with((lang, props.world), move |&(lang, _)| {
            lesson::load(move |all| {
                lesson::request_summaries(&all, lang);
                texts.set(all);
            });
        });
    }
    use_effect_with((), |()| lesson::load_progress());
    let progress = |id: &str| {
        let it = props.reached.iter().find(|r| r.id == id && r.done > 0)?;
        Some(if it.done == it.steps {
            html! { <span class="ok">{ "✓ " }{ t.s("lesson.finished") }</span> }
        } else {
            html! { t.f("lesson.reached", &[("n", (it.done + 1).to_string()), ("all", it.steps.to_string())]) }
        })
    };
    // Wait for the whole list, so that buttons do not move under the pointer.
    let loaded = !texts.is_empty() && props.list.len() >= texts.len();
    html! {
        <div class="lesson-list">
            <p>{ t.s("lesson.list.text") }</p>
            <ol class="plain lessons">
                { for props.list.iter().filter(|_| loaded).filter_map(|(i, about)| {
                    let about = about.as_ref().ok()?;
                    let text = texts.get(*i as usize)?.clone();
                    Some(html! {
                        <li><button type="button" onclick={Callback::from(move |_| lesson::begin(&text))} data-lesson={about.id.clone()}>
                            <b>{ line(&props.ui, &glossary, &about.title) }</b>
                            <span>{ line(&props.ui, &glossary, &about.question) }</span>
                            <span class="lab">{ t.f("lesson.minutes", &[("n", about.minutes.to_string())]) }
                                if let Some(it) = progress(&about.id) { { " · " }{ it } }</span></button></li>
                    })
                }) }
            </ol>
            if !loaded { <p class="lab" role="status">{ t.s("lesson.loading") }</p> }
            <div class="row gap wrap"><button class="btn sm" onclick={Callback::from(|_| lesson::pick())} data-do="pick">{ t.s("lesson.file") }</button></div>
            <p class="lab">{ t.s("lesson.world") }</p>
            <h3>{ t.s("lesson.progress") }</h3>
            <p>{ t.s("lesson.progress.text") }</p>
            <div class="row gap wrap">
                <button class="btn sm" onclick={Callback::from(|_| lesson::export_progress())} data-do="progress">{ t.s("lesson.export") }</button>
                <button class="btn sm" onclick={Callback::from(|_| lesson::import())} data-do="progressed">{ t.s("lesson.import") }</button>
            </div>
            if let Some(n) = props.taken { <p class="lab" role="status" data-taken={n.to_string()}>{ t.f("lesson.taken", &[("n", n.to_string())]) }</p> }
        </div>
    }
}
