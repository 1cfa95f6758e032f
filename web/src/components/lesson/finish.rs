//! What a finished lesson offers: the next lesson and the result file.

use yew::prelude::*;

use crate::actions::lesson;
use crate::keys::reveal;
use crate::ui::{Ui, typed};

#[derive(Properties, PartialEq)]
pub struct NextProps {
    pub ui: Ui,
    pub id: AttrValue,
}

#[component(NextLesson)]
pub fn next_lesson(props: &NextProps) -> Html {
    let next = use_state(|| None::<String>);
    {
        let next = next.clone();
        use_effect_with(props.id.clone(), move |id| lesson::load_next(id, move |text| next.set(text)));
    }
    use_effect_with(next.is_some(), |_| reveal(".lesson .done"));
    let Some(text) = (*next).clone() else { return Html::default() };
    let begin = Callback::from(move |_: MouseEvent| lesson::begin(&text));
    html! { <p><button class="btn strong" data-do="next" onclick={begin}>{ props.ui.t.s("lesson.next") }</button></p> }
}

#[derive(Properties, PartialEq)]
pub struct SaveProps {
    pub ui: Ui,
}

/// Downloads the result under the learner's name.
#[component(SaveResult)]
pub fn save_result(props: &SaveProps) -> Html {
    let t = props.ui.t;
    let name = use_state(lesson::learner);
    let oninput = {
        let name = name.clone();
        Callback::from(move |e: InputEvent| {
            let value = typed(&e);
            lesson::set_learner(&value);
            name.set(value);
        })
    };
    let save = {
        let name = name.clone();
        Callback::from(move |_: MouseEvent| lesson::export_result(&name))
    };
    html! {
        <>
            <p class="lab">{ t.s("lesson.result.text") }</p>
            <div class="row gap wrap"><input class="find" aria-label={t.s("lesson.name")} placeholder={t.s("lesson.name")} value={(*name).clone()} {oninput} />
                <button class="btn sm" onclick={save} data-do="result">{ t.s("lesson.result") }</button></div>
        </>
    }
}
