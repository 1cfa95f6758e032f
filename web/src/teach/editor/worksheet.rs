//! Prints the worksheet or the answer key of an assignment.

use gradebook::table::letter;
use i18n::{msg, say};
use protocol::teach::Block;
use yew::prelude::*;

use crate::components::lesson::text;
use crate::state::page::EditorIntent;
use crate::state::teach::editor::Sheet;
use crate::ui::Ui;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    /// The teacher's copy.
    pub assignment: String,
    pub sheet: Option<Sheet>,
}

/// The two buttons. The sheet is outside the page's frame, and replaces it on paper.
#[component(Print)]
pub fn print(Props { ui, assignment, sheet }: &Props) -> Html {
    let t = ui.t;
    use_effect_with(sheet.clone(), |sheet| {
        if let Some(Sheet::Ready(..)) = sheet {
            crate::host::timeout(0, || _ = gloo::utils::window().print()).forget();
        }
    });
    let button = |(name, label, is_solved)| {
        let onclick = ui.on(EditorIntent::Print(assignment.clone(), is_solved));
        html! { <button class="button small" data-do={name} {onclick}>{ t.s(label) }</button> }
    };
    let status = match sheet {
        Some(Sheet::Ready(blocks, is_key)) => {
            let all = blocks.iter().map(|each| block(ui, each, *is_key));
            create_portal(
                html! { <div class="worksheet print-only">{ for all }</div> },
                gloo::utils::body().into(),
            )
        }
        Some(Sheet::Failed(reason)) => html! { <code class="bad" lang="en">{ reason }</code> },
        Some(Sheet::Preparing) => t.s(msg::PRINT_PREPARING).into(),
        None => Html::default(),
    };
    let buttons = [("print-worksheet", msg::PRINT_WORKSHEET, false), ("print-key", msg::PRINT_KEY, true)];
    html! { <p class="row wrap">{ for buttons.map(button) }<span role="status">{ status }</span></p> }
}

fn block(ui: &Ui, block: &Block, is_key: bool) -> Html {
    let (t, line) = (ui.t, |line| text::line(ui, &Default::default(), line));
    let label = t.s(if is_key { msg::PRINT_KEY_TITLE } else { msg::LESSON_NAME });
    match block {
        Block::Title(title) => html! { <h1>{ line(title) }<small>{ label }</small></h1> },
        Block::Variables(all) => html! {
            if !all.is_empty() {
                <p>{ t.s(if is_key { msg::PRINT_VARIABLES_KEY } else { msg::PRINT_VARIABLES }) }</p>
                for (name, value) in all { <p><code>{ format!("‹{name}› = {value}") }</code></p> }
            }
        },
        Block::Deadline(n) => html! { <p><b>{ say!(t, msg::LESSON_DEADLINE, n) }</b></p> },
        Block::Step(n, title) => html! { <h2>{ format!("{n}. ") }{ line(title) }</h2> },
        Block::Text(text) => html! { <p>{ line(text) }</p> },
        Block::Option(n, text, right) => {
            html! { <p data-right={right.to_string()}>{ letter(*n) }{ ". " }{ line(text) }</p> }
        }
        Block::Task(text) => html! { <p class="task">{ line(text) }</p> },
        Block::Value(text) => html! { <p class="task">{ line(text) }{ " ________________" }</p> },
        Block::Keep(all) => html! {
            <><p><b>{ t.s(msg::LESSON_KEEP) }</b></p>for text in all { <p class="task">{ line(text) }</p> }</>
        },
        Block::Recap(recap) => html! {
            <>
                <h2>{ t.s(msg::LESSON_RECAP) }</h2>
                for point in &recap.points { <p class="keyed">{ line(point) }</p> }
                for command in &recap.commands { <p class="keyed"><code lang="en">{ command }</code></p> }
            </>
        },
        Block::Notes => html! { <hr /> },
        Block::Solution(inputs) => {
            html! {
                <ul class="keyed">{ for i18n::lesson::controls(t, inputs).iter().map(text::control) }</ul>
            }
        }
        Block::Selected(item) => {
            html! {
                <p class="keyed">{ say!(t, msg::PRINT_SELECT, item = i18n::lesson::selected(t, item)) }</p>
            }
        }
        Block::Explanation(text) => html! { <p class="keyed">{ line(text) }</p> },
        Block::Unsolved => html! { <p class="keyed">{ t.s(msg::PRINT_UNSOLVED) }</p> },
    }
}
