//! The lesson panel: the list of lessons, or the running one: a step's text, its prediction, its goals with their reasons,
//! hints. The engine checks and fills in; here it is drawn, and the stage is brought to what a step is about.

use protocol::lesson::{Goal, Lesson, LessonAction, LessonSummary, Line, Predict, Run, Step};
use protocol::{Fault, Input};
use yew::prelude::*;

use super::glossary::{Glossary, next_term};
use super::terminals;
use crate::actions::lesson;
use crate::host::{self, messages::LessonProgress};
use crate::i18n::T;
use crate::keys::reveal;
use crate::state::Ptr;
use crate::state::view::{View, ViewAction, ViewKind};
use crate::ui::{Ui, icon, typed};

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    /// How many worlds have begun: the list is the response of the one that runs.
    pub world: u32,
    pub lesson: Option<Ptr<Lesson>>,
    /// What the lessons say of themselves, in their order.
    pub list: Ptr<Vec<(u32, Result<LessonSummary, String>)>>,
    /// How far each was played, and how many a file of progress had that was just read.
    pub reached: Ptr<Vec<LessonProgress>>,
    pub taken: Option<u32>,
    pub view: UseReducerHandle<View>,
    /// Terminal 1 awaits a line.
    pub free: bool,
}

/// A line of the engine: code and identifiers are English, terms open the glossary, what was filled in is highlighted.
pub fn line(ui: &Ui, glossary: &Glossary, line: &Line) -> Html {
    let run = |run: &Run| match run {
        Run::Text(text) => html! { { text } },
        Run::Code(text) => html! { <code lang="en">{ text }</code> },
        Run::Value(text) => html! { <b class="filled">{ text }</b> },
        Run::Term(text) => match next_term(text, &glossary.0, &[]) {
            Some((.., at)) => {
                let term = &glossary.0[at];
                let (view, id) = (ui.view.clone(), term.id.clone());
                let open = Callback::from(move |_: MouseEvent| view.dispatch(ViewAction::Word(id.clone())));
                html! { <button type="button" class="term" title={term.text.clone()} onclick={open}>{ text }</button> }
            }
            None => html! { <em>{ text }</em> },
        },
    };
    html! { <>{ for line.iter().map(run) }</> }
}

fn act(act: LessonAction) -> Callback<MouseEvent> {
    Callback::from(move |_: MouseEvent| host::input(Input::Lesson(act.clone())))
}

#[component(LessonPanel)]
pub fn lesson_panel(props: &Props) -> Html {
    let glossary = use_context::<Glossary>().unwrap_or_default();
    // The step that is read: it stays until the reader goes on, also when the engine is further already.
    let read = use_state(|| 0usize);
    let steps = props.lesson.as_ref().map_or(0, |l| l.steps.len());
    {
        let (read, id) = (read.clone(), props.lesson.as_ref().map(|l| l.about.id.clone()));
        use_effect_with(id, move |_| read.set(steps.saturating_sub(1)));
    }
    let at = (*read).min(steps.saturating_sub(1));
    // A step that is read brings the stage to what it is about.
    {
        let (ui, lesson) = (props.ui.clone(), props.lesson.clone());
        let key = lesson.as_ref().map(|l| (l.about.id.clone(), at));
        use_effect_with(key, move |_| {
            if let Some(step) = lesson.as_ref().and_then(|l| l.steps.get(at)) {
                lesson::show(&ui, step);
            }
        });
    }
    match &props.lesson {
        Some(lesson) => match lesson.steps.get(at) {
            Some(step) => running(props, &glossary, lesson, step, at, &read),
            None => Html::default(),
        },
        None => {
            html! { <List ui={props.ui.clone()} world={props.world} list={props.list.clone()} reached={props.reached.clone()} taken={props.taken} /> }
        }
    }
}

fn running(
    props: &Props,
    glossary: &Glossary,
    lesson: &Ptr<Lesson>,
    step: &Step,
    at: usize,
    read: &UseStateHandle<usize>,
) -> Html {
    let t = props.ui.t;
    let said = |l: &Line| line(&props.ui, glossary, l);
    let current = at + 1 == lesson.steps.len() && !lesson.done;
    let number = (at + 1) as u16;
    let go = |to: usize| {
        let read = read.clone();
        Callback::from(move |_: MouseEvent| read.set(to))
    };
    let open = step.predict.as_ref().is_some_and(|p| p.answer.is_none());
    let met = step.goals.iter().filter(|g| g.met).count();
    let away =
        step.view.as_ref().and_then(|s| lesson::view_kind(&s.view)).filter(|s| *s != props.view.view_kind);
    let back = {
        let (event, inputs) = (step.event, step.inputs);
        Callback::from(move |_: MouseEvent| {
            host::undo(event, inputs);
            host::run(protocol::Run::Go { speed: 1000 });
        })
    };
    // The step ends, and the next one is read as soon as it begins.
    let leave = {
        let read = read.clone();
        Callback::from(move |_: MouseEvent| {
            host::input(Input::Lesson(LessonAction::Continue { step: number }));
            read.set(at + 1);
        })
    };
    let typed = {
        let command = step.command.clone();
        Callback::from(move |_: MouseEvent| terminals::run_line(1, &command, None))
    };
    html! {
        <div class="lesson">
            <div class="row"><h3>{ said(&lesson.about.title) }</h3><span class="sp" />
                <span class="lab">{ t.f("lesson.at", &[("n", number.to_string()), ("all", lesson.about.steps.to_string())]) }</span></div>
            <progress max={lesson.about.steps.to_string()} value={number.to_string()} aria-label={t.s("lesson.progress")} />
            { for step.text.iter().map(|p| html! { <p>{ said(p) }</p> }) }
            { away.map(|view_kind| elsewhere(props, step, view_kind)).unwrap_or_default() }
            { step.predict.as_ref().map(|p| predict(t, &said, p, number, met == step.goals.len())).unwrap_or_default() }
            if !step.command.is_empty() && current {
                <p class="row wrap"><code lang="en" class="cmd">{ &step.command }</code>
                    <button class="btn sm" disabled={!props.free || open} onclick={typed} data-do="type">{ t.s("lesson.type") }</button></p>
            }
            if !step.goals.is_empty() {
                <h3>{ t.f("lesson.met", &[("n", met.to_string()), ("all", step.goals.len().to_string())]) }</h3>
                <ul class="plain goals" aria-live="polite">{ for step.goals.iter().map(|g| goal(t, &said, g)) }</ul>
            }
            if !step.after.is_empty() { <p class="rule">{ said(&step.after) }</p> }
            if !step.hints.is_empty() {
                <ol class="hints">{ for step.hints.iter().map(|h| html! { <li>{ said(h) }</li> }) }</ol>
            }
            if !step.solution.is_empty() {
                <h3>{ t.s("lesson.solution") }</h3>
                <ol class="plain solution">{ for step.solution.iter().map(|input| entered(t, input)) }</ol>
            }
            if open && met == step.goals.len() && met > 0 { <p class="lab" role="status" data-do="unanswered">{ t.s("lesson.predict") }</p> }
            if lesson.done && at + 1 == lesson.steps.len() {
                <div class="done" role="status"><p>{ icon("check") }{ " " }{ t.s("lesson.done") }</p>
                    <NextLesson ui={props.ui.clone()} id={lesson.about.id.clone()} />
                    <SaveResult ui={props.ui.clone()} /></div>
            }
            <div class="row gap wrap acts">
                if at > 0 { <button class="btn sm" onclick={go(at - 1)} data-do="before">{ t.s("lesson.before") }</button> }
                if current && step.hints.len() < usize::from(step.hint_count) {
                    <button class="btn sm" onclick={act(LessonAction::Hint)} data-do="hint">{ t.f("lesson.hint", &[("n", (step.hints.len() + 1).to_string())]) }</button>
                }
                if current && step.solution.is_empty() && !step.goals.is_empty() {
                    <button class="btn sm" onclick={act(LessonAction::Solution)} data-do="solution">{ t.s("lesson.solution.show") }</button>
                }
                <span class="sp" />
                if at + 1 < lesson.steps.len() {
                    <button class="btn sm strong" onclick={go(at + 1)} data-do="on">{ t.s("lesson.on") }</button>
                } else if step.may_continue && current {
                    <button class="btn sm strong" disabled={open} onclick={leave} data-do="on">{ t.s("lesson.on") }</button>
                }
            </div>
            <div class="row gap wrap">
                if !current || at > 0 { <button class="l" onclick={back} data-do="again">{ t.s("lesson.again") }</button> }
                <button class="l" onclick={Callback::from(|_| host::leave())} data-do="leave">{ t.s("lesson.leave") }</button>
            </div>
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct NextProps {
    ui: Ui,
    id: AttrValue,
}

/// The way on after a lesson's end.
#[component(NextLesson)]
fn next_lesson(props: &NextProps) -> Html {
    let next = use_state(|| None::<String>);
    {
        let next = next.clone();
        use_effect_with(props.id.clone(), move |id| lesson::after(id, move |text| next.set(text)));
    }
    use_effect_with(next.is_some(), |_| reveal(".lesson .done"));
    let Some(text) = (*next).clone() else { return Html::default() };
    let begin = Callback::from(move |_: MouseEvent| lesson::begin(&text));
    html! { <p><button class="btn strong" data-do="next" onclick={begin}>{ props.ui.t.s("lesson.next") }</button></p> }
}

#[derive(Properties, PartialEq)]
struct SaveProps {
    ui: Ui,
}

/// The result as a file, with the learner's name in it.
#[component(SaveResult)]
fn save_result(props: &SaveProps) -> Html {
    let t = props.ui.t;
    let name = use_state(|| host::pref("name").unwrap_or_default());
    let oninput = {
        let name = name.clone();
        Callback::from(move |e: InputEvent| {
            let value = typed(&e);
            host::set_pref("name", &value);
            name.set(value);
        })
    };
    let save = {
        let name = name.clone();
        Callback::from(move |_: MouseEvent| host::result(&name))
    };
    html! {
        <>
            <p class="lab">{ t.s("lesson.result.text") }</p>
            <div class="row gap wrap"><input class="find" aria-label={t.s("lesson.name")} placeholder={t.s("lesson.name")} value={(*name).clone()} {oninput} />
                <button class="btn sm" onclick={save} data-do="result">{ t.s("lesson.result") }</button></div>
        </>
    }
}

/// One thing that the solution enters: a line as it is, all else by the names that the page has for it.
fn entered(t: T, input: &Input) -> Html {
    let code = |text: &str| html! { <code lang="en" class="cmd">{ text.trim_end() }</code> };
    let leader =
        |name: &str| if name == "leader" { t.s("role.leader").to_string() } else { name.to_string() };
    let fault = |whom: String, key| format!("{} › {whom} › {}", t.s("view.consensus"), t.s(key));
    let (place, text) = match input {
        Input::TermLine { term: 1, line } => (String::new(), code(line)),
        Input::TermLine { term, line } => (t.f("terminal.name", &[("n", term.to_string())]), code(line)),
        Input::TermInterrupt { term } => (t.f("terminal.name", &[("n", term.to_string())]), code("^C")),
        Input::WriteFile { path, data } => (path.clone(), code(&String::from_utf8_lossy(data))),
        Input::Encryption { config: Some(config) } => (t.s("view.encryption").to_string(), code(config)),
        Input::Encryption { config: None } => {
            (format!("{} › {}", t.s("view.encryption"), t.s("encryption.off")), Html::default())
        }
        Input::Fault(f) => {
            let place = match f {
                Fault::Crash { process } => fault(leader(process), "fault.crash"),
                Fault::Restart { process } => fault(leader(process), "fault.restart"),
                Fault::Pause { process } => fault(leader(process), "fault.pause"),
                Fault::Resume { process } => fault(leader(process), "fault.resume"),
                Fault::Cut { from, to, .. } => fault(format!("{from} → {to}"), "fault.cut"),
                Fault::Heal { from, to, .. } => fault(format!("{from} → {to}"), "fault.heal"),
                _ => return Html::default(),
            };
            (place, Html::default())
        }
        Input::Hold { stage, .. } => (t.f("hold.hold", &[("station", stage.name().into())]), Html::default()),
        Input::Release { stage, .. } => (format!("{}: {}", stage.id(), t.s("hold.release")), Html::default()),
        _ => return Html::default(),
    };
    html! { <li>if !place.is_empty() { <span>{ place }</span> }{ text }</li> }
}

/// The step is about another view than the one that is open.
fn elsewhere(props: &Props, step: &Step, view_kind: ViewKind) -> Html {
    let t = props.ui.t;
    let (ui, step) = (props.ui.clone(), step.clone());
    let show = Callback::from(move |_: MouseEvent| lesson::show(&ui, &step));
    html! {
        <p class="lab">{ t.f("lesson.elsewhere", &[("view", t.s(view_kind.key()).to_string())]) }{ " " }
            <button class="l" onclick={show} data-do="show">{ t.s("lesson.show") }</button></p>
    }
}

/// A question before the run. The run reveals the correct option: only when the step's goals are met.
fn predict(t: T, said: &dyn Fn(&Line) -> Html, p: &Predict, step: u16, ran: bool) -> Html {
    let right = p.answer.is_some() && p.answer == p.right;
    html! {
        <fieldset class="predict">
            <legend>{ said(&p.question) }</legend>
            { for p.options.iter().enumerate().map(|(i, option)| {
                let n = i as u16 + 1;
                let chosen = p.answer == Some(n);
                // Said in words too: colour and mark are not alone.
                let verdict = match p.right.filter(|_| ran) {
                    Some(right) if right == n => Some((t.s("lesson.right"), "ok")),
                    Some(_) if chosen => Some((t.s("lesson.wrong"), "bad")),
                    _ => None,
                };
                html! {
                    <button type="button" class={classes!("opt", chosen.then_some("on"), verdict.map(|v| v.1))} aria-pressed={chosen.to_string()}
                        disabled={p.answer.is_some()} data-option={n.to_string()} onclick={act(LessonAction::Answer { step, option: n })}>
                        <span>{ said(option) }</span>
                        if let Some((word, class)) = verdict { <span class={classes!("lab", class)}>{ icon(if class == "ok" { "check" } else { "cross" }) }{ word }</span> }
                    </button>
                }
            }) }
            if p.answer.is_some() && !ran { <p class="lab" role="status">{ t.s("lesson.kept") }</p> }
            if p.answer.is_some() && ran { <p class={if right { "why ok" } else { "why" }} role="status">{ said(&p.why) }</p> }
        </fieldset>
    }
}

fn goal(t: T, said: &dyn Fn(&Line) -> Html, g: &Goal) -> Html {
    let (mark, class, word) =
        if g.met { ("✓", "ok", t.s("goal.met")) } else { ("○", "", t.s("goal.open")) };
    html! {
        <li class={class} data-met={g.met.to_string()}><span class="mark" aria-hidden="true">{ mark }</span>
            <div><span class="vh">{ word }{ ": " }</span>{ said(&g.text) }
                if !g.met && !g.unmet.is_empty() { <div class="lab">{ said(&g.unmet) }</div> }</div></li>
    }
}

#[derive(Properties, PartialEq)]
struct ListProps {
    ui: Ui,
    world: u32,
    list: Ptr<Vec<(u32, Result<LessonSummary, String>)>>,
    reached: Ptr<Vec<LessonProgress>>,
    taken: Option<u32>,
}

/// All lessons, and a file with others.
#[component(List)]
fn list(props: &ListProps) -> Html {
    let t = props.ui.t;
    let glossary = use_context::<Glossary>().unwrap_or_default();
    let texts = use_state(Vec::<String>::new);
    {
        let (texts, lang) = (texts.clone(), t.0);
        use_effect_with((lang, props.world), move |&(lang, _)| {
            lesson::load(move |all| {
                lesson::ask(&all, lang);
                texts.set(all);
            });
        });
    }
    use_effect_with((), |()| host::reached());
    // How far it was played, in words.
    let so_far = |id: &str| {
        let it = props.reached.iter().find(|r| r.id == id && r.done > 0)?;
        Some(if it.done == it.steps {
            html! { <span class="ok">{ "✓ " }{ t.s("lesson.finished") }</span> }
        } else {
            html! { t.f("lesson.reached", &[("n", (it.done + 1).to_string()), ("all", it.steps.to_string())]) }
        })
    };
    // All at once: a list that grows would move what someone is about to press.
    let here = !texts.is_empty() && props.list.len() >= texts.len();
    html! {
        <div class="lesson">
            <p>{ t.s("lesson.list.text") }</p>
            <ol class="plain lessons">
                { for props.list.iter().filter(|_| here).filter_map(|(i, about)| {
                    let about = about.as_ref().ok()?;
                    let text = texts.get(*i as usize)?.clone();
                    Some(html! {
                        <li><button type="button" onclick={Callback::from(move |_| lesson::begin(&text))} data-lesson={about.id.clone()}>
                            <b>{ line(&props.ui, &glossary, &about.title) }</b>
                            <span>{ line(&props.ui, &glossary, &about.question) }</span>
                            <span class="lab">{ t.f("lesson.minutes", &[("n", about.minutes.to_string())]) }
                                if let Some(it) = so_far(&about.id) { { " · " }{ it } }</span></button></li>
                    })
                }) }
            </ol>
            if !here { <p class="lab" role="status">{ t.s("lesson.loading") }</p> }
            <div class="row gap wrap"><button class="btn sm" onclick={Callback::from(|_| lesson::pick())} data-do="pick">{ t.s("lesson.file") }</button></div>
            <p class="lab">{ t.s("lesson.world") }</p>
            <h3>{ t.s("lesson.progress") }</h3>
            <p>{ t.s("lesson.progress.text") }</p>
            <div class="row gap wrap">
                <button class="btn sm" onclick={Callback::from(|_| host::progress())} data-do="progress">{ t.s("lesson.export") }</button>
                <button class="btn sm" onclick={Callback::from(|_| lesson::import())} data-do="progressed">{ t.s("lesson.import") }</button>
            </div>
            if let Some(n) = props.taken { <p class="lab" role="status" data-taken={n.to_string()}>{ t.f("lesson.taken", &[("n", n.to_string())]) }</p> }
        </div>
    }
}
