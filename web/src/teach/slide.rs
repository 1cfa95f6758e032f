//! The slide of a presentation: its snippets and its caption. The view above them is the page's own.

use gradebook::table::letter;
use i18n::lesson::controls;
use i18n::{T, msg, say};
use protocol::Input;
use protocol::lesson::{Evidence, EvidenceMark, Inline, Line};
use protocol::slides::{Caption, Emphasis, Failure, Figure, Shows, Slide, Snippet, Solution, Source};
use yew::prelude::*;

use crate::components::lesson::text::{plain, words};
use crate::components::presenter::{keys, place};
use crate::evidence::use_outline;
use crate::state::components::glossary::part_class;
use crate::state::page::SlideIntent;
use crate::state::teach::slides::{Motion, Show};
use crate::state::view::View;
use crate::state::view::frame::FrameAction;
use crate::store::Handle;
use crate::ui::{Icon, Ui, icon};

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub show: Show,
    pub view: Handle<View>,
}

/// Renders a text. Its terms are not links, because the glossary would cover the view.
fn line(line: &Line) -> Html {
    let run = |run: &Inline| match run {
        Inline::Text(text) | Inline::Link { text, .. } => html! { { text } },
        Inline::Code(text) | Inline::Command(text) => html! { <code lang="en">{ words(text) }</code> },
        Inline::Term(text) => html! { <b class={part_class(text)}>{ text }</b> },
        Inline::Value(text) => html! { <b>{ text }</b> },
    };
    line.iter().map(run).collect()
}

/// Names a command by its first line, an edit by its file, and another control by the way to it.
fn name_of_press(t: T, inputs: &[Input]) -> Html {
    match inputs {
        [Input::TermLine { line, .. }, ..] => html! { <code lang="en">{ line.lines().next() }</code> },
        [Input::WriteFile { path, .. }, ..] => {
            say!(t, msg::PRESENT_EDIT, file = path.trim_start_matches("~/")).into()
        }
        _ => {
            let name = |control: i18n::lesson::Control| match control
                .place
                .last()
                .filter(|_| control.place.len() > 1)
            {
                Some(subject) if !subject.is_empty() => format!("{subject}: {}", control.label),
                _ => control.label,
            };
            controls(t, inputs).into_iter().map(name).collect::<Vec<_>>().join(", ").into()
        }
    }
}

fn snippet(t: T, Snippet { source, lines, folded: (before, after) }: &Snippet) -> Html {
    let row = |(emphasis, text): &(Emphasis, String)| match emphasis {
        Emphasis::None => html! { <div>{ text }</div> },
        Emphasis::Marked => html! { <mark>{ text }</mark> },
        Emphasis::Added => html! { <ins>{ text }</ins> },
        Emphasis::Removed => html! { <del>{ text }</del> },
    };
    let fold = |n: usize| html! { if n > 0 { <p class="folded">{ "… " }{ say!(t, msg::DIFF_MORE, n) }</p> } };
    let command = |line: &str| html! { <b lang="en"><span class="ok">{ "$ " }</span>{ words(line) }</b> };
    let heading = match source {
        Source::File(path) => {
            html! { <b lang="en">{ icon(Icon::FileCode) }{ path.trim_start_matches("~/") }</b> }
        }
        Source::Command(line) => command(line),
        Source::Running(line) => html! { <>{ command(line) }{ " " }<i>{ t.s(msg::PRESENT_RUNNING) }</i></> },
    };
    html! {
        <div class="snippet">
            <p>{ heading }</p>
            { fold(*before) }
            <div class="snippet-lines" lang="en">{ for lines.iter().map(row) }</div>
            { fold(*after) }
        </div>
    }
}

fn caption(t: T, Caption { lead, text, options, goals, points, solution }: &Caption) -> Html {
    let answer = match solution {
        Some(Solution::Value(value)) => Some(html! { <code lang="en">{ value }</code> }),
        Some(Solution::Selection(selected)) => Some(i18n::lesson::selected(t, selected).into()),
        Some(Solution::Option(_)) | None => None,
    };
    let mark = |is_met: bool, name| {
        html! { if is_met { <span class="ok" role="img" aria-label={t.s(name)}>{ "✓ " }</span> } }
    };
    let option = |(number, text): (u16, &Line)| {
        let is_right = *solution == Some(Solution::Option(number));
        html! {
            <li class={is_right.then_some("right")}>
                <b>{ mark(is_right, msg::RESULTS_RIGHT) }{ letter(number) }</b>
                <span>{ line(text) }</span>
            </li>
        }
    };
    html! {
        <>
            if !lead.is_empty() { <h2>{ line(lead) }</h2> }
            { for text.iter().map(|paragraph| html! { <p>{ line(paragraph) }</p> }) }
            if !options.is_empty() { <ol class="plain options">{ for (1..).zip(options).map(option) }</ol> }
            for (text, is_met) in goals {
                <p class="goal">
                    if *is_met {
                        { mark(true, msg::GOAL_MET) }
                    } else {
                        <span aria-hidden="true">{ "○ " }</span>
                    }
                    { line(text) }
                </p>
            }
            if !points.is_empty() {
                <h2>{ t.s(msg::LESSON_RECAP) }</h2>
                <ul class="plain points">
                    for point in points { <li>{ icon(Icon::CircleCheck) }<p>{ line(point) }</p></li> }
                </ul>
            }
            if let Some(answer) = answer {
                <p class="ok solution">{ "✓ " }{ answer }</p>
            }
        </>
    }
}

fn failure(t: T, failure: &Failure) -> Html {
    let (sentence, detail) = match failure {
        Failure::Command => (msg::PRESENT_FAILED_COMMAND, ""),
        Failure::NoSolution => (msg::PRESENT_FAILED_SOLUTION, ""),
        Failure::Unmet => (msg::PRESENT_FAILED_UNMET, ""),
        Failure::Move(reason) => (msg::PRESENT_FAILED_UNMET, reason.as_str()),
    };
    html! { <p class="bad" data-cell="failure">{ t.s(sentence) }{ " " }<span lang="en">{ detail }</span></p> }
}

#[component(SlidePanels)]
pub fn slide_panels(Props { ui, show, view }: &Props) -> Html {
    let (t, slide, has_arrived) = (ui.t, show.slide(), show.motion == Motion::Still);
    let Figure { view: opened, selections, part, .. } = slide.figure.clone();
    let in_view =
        has_arrived.then(|| Evidence { view: opened, selections, mark: part.map(EvidenceMark::Part) });
    use_outline(in_view, view, show.index as u32);
    use_effect_with((show.index, has_arrived), |_| crate::dom::reveal(".snippets :is(mark, ins)"));
    // While a press is played, the view has the screen, and the result is not given away.
    let is_playing = matches!(show.motion, Motion::Forward(1..));
    // So has a view that the teacher has opened.
    let is_aside = has_arrived && view.cluster.has_opened_view;
    let (shows, is_hidden) = match slide.shows() {
        Shows::View => ("shows-view", is_playing),
        _ if is_playing || is_aside => ("shows-view", true),
        Shows::Snippets => ("shows-snippets", false),
        Shows::Recap => ("shows-recap", true),
    };
    let Slide { inputs, snippets, .. } = slide;
    let (columns, rows) = slide.snippet_size();
    let is_file = matches!(snippets[..], [Snippet { source: Source::File(_), .. }]);
    let is_snippeted =
        !is_playing && matches!(inputs[..], [Input::TermLine { .. } | Input::WriteFile { .. }, ..]);
    let names_press = !inputs.is_empty() && !is_snippeted && !slide.is_narrated;
    let next = match show.next() {
        _ if is_playing => t.s(msg::PRESENT_PLAYING).into(),
        _ if !view.frame.shows_cues => Html::default(),
        Some(next) if !next.inputs.is_empty() => {
            html! { <>{ t.s(msg::PRESENT_NEXT) }{ " " }{ name_of_press(t, &next.inputs) }</> }
        }
        Some(next) if next.duration > 0 => t.s(msg::PRESENT_NEXT_WAIT).into(),
        Some(_) => Html::default(),
        None => t.s(msg::PRESENT_END).into(),
    };
    html! {
        <>
            <div
                class={classes!("snippets", "scroll", shows)}
                style={format!("--columns:{columns};--rows:{rows}")}
                data-theme={(!is_file).then_some("dark")}
                hidden={snippets.is_empty() || is_hidden}
                tabindex="0"
                role="region"
                aria-label={t.s(msg::PRESENT_OUTPUT)}
            >
                { for snippets.iter().map(|each| snippet(t, each)) }
            </div>
            <section
                class={classes!("slide-caption", "scroll", shows)}
                data-slide={show.index.to_string()}
                data-last={show.next().is_none().then_some("")}
                tabindex="0"
                aria-label={t.s(msg::PRESENT_CAPTION)}
                aria-live="polite"
                aria-busy={(!has_arrived).to_string()}
            >
                { caption(t, &slide.caption) }
                { slide.failure.as_ref().filter(|_| !is_playing).map(|each| failure(t, each)) }
                <p class="next">
                    if names_press { <b>{ name_of_press(t, inputs) }</b> }
                    <span class="cut">{ next }</span>
                </p>
                if view.frame.shows_cues { { keys(t, true) } }
            </section>
            if view.frame.is_blank {
                <button
                    class="slide-blank"
                    aria-label={t.s(msg::PRESENT_UNBLANK)}
                    onclick={ui.on(FrameAction::Blank(false))}
                />
            }
        </>
    }
}

/// Renders what covers the page while a presentation is being prepared.
pub fn preparing(t: T) -> Html {
    html! {
        <div class="slide-cover" data-cell="preparing">
            <p role="status">{ t.s(msg::PRESENT_PREPARING) }</p>
            { keys(t, true) }
        </div>
    }
}

/// Renders the bar that leads back to the script, or ends the presentation.
pub fn bar(ui: &Ui, show: &Show, is_presenting: bool) -> Html {
    let t = ui.t;
    let resume = if is_presenting { ui.on(SlideIntent::Forward) } else { ui.on(FrameAction::Present(true)) };
    html! {
        <div class="notice left" data-cell="off-script">
            <span class="spacer" role="status">
                if !is_presenting { <b>{ plain(&show.deck.title) }{ " " }{ place(t, show) }{ " " }</b> }
                { t.s(msg::PRESENT_OFF_SCRIPT) }
            </span>
            <button class="button small" data-do="resume-script" onclick={resume}>
                { t.s(if is_presenting { msg::PRESENT_RESUME_KEY } else { msg::PRESENT_RESUME }) }
            </button>
            if !is_presenting {
                <button class="button small" data-do="end-presentation" onclick={ui.on(SlideIntent::End)}>
                    { t.s(msg::PRESENT_FINISH) }
                </button>
            }
        </div>
    }
}
