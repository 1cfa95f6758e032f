//! The recap's question about an earlier lesson. It is not graded, so the answer stays in the page.

use i18n::msg;
use protocol::lesson::Predict;
use yew::prelude::*;

use super::text;
use crate::components::glossary::Glossary;
use crate::dom;
use crate::ui::Ui;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub question: Predict,
}

#[component(Review)]
pub fn review(Props { ui, question }: &Props) -> Html {
    let (t, glossary, choice) = (ui.t, use_context::<Glossary>().unwrap_or_default(), use_state(|| None));
    let render = |line: &_| text::line(ui, &glossary, line);
    let answered = Predict { choice: *choice, ..question.clone() };
    // The button that had the focus is gone.
    use_effect_with(*choice, |choice| _ = choice.is_some() && dom::focus(".review [role=status]"));
    let option = |(option, label): (u16, &_)| {
        let choice = choice.setter();
        html! {
            <button
                class="button option"
                data-option={option.to_string()}
                onclick={move |_| choice.set(Some(option))}
            >
                { render(label) }
            </button>
        }
    };
    html! {
        <fieldset class="predict review">
            <legend>{ t.s(msg::LESSON_REVIEW) }{ " " }{ render(&question.question) }</legend>
            if choice.is_none() { { for (1..).zip(&question.options).map(option) } }
            <div role="status" tabindex="-1">
                if choice.is_some() { { super::result(t, &render, Some(&answered), &Vec::new()) } }
            </div>
        </fieldset>
    }
}
