//! Makes the page follow the step being read: opens its views, reports selections, and outlines its evidence.

use protocol::lesson::{ActionKind, ActionStatus, LessonAction, Mark, Selection, Step};
use yew::prelude::*;

use super::Props;
use crate::actions::{cluster, lesson};
use crate::host::{self, recorder};
use crate::state::components::lesson::step::{has_progress, is_measuring};
use crate::state::components::lesson::views::Pick;
use crate::state::highlight::use_highlight;
use crate::state::stepper::Screen;
use crate::state::view::ViewAction;
use crate::{dom, evidence};

/// The speed while the learner waits for an action to be met, in thousandths of real time.
const FAST: u32 = 20_000;

/// The click handlers that need the guide's state.
pub struct Guide {
    /// Opens the step's view and evidence again.
    pub show: Callback<MouseEvent>,
    /// Returns to the start of the step, and then opens its view.
    pub restart: Callback<MouseEvent>,
    /// Lets time pass faster until the current action is met.
    pub speed_up: Callback<MouseEvent>,
}

/// Returns the index of the last action whose turn has come and that opens a view.
pub fn viewed_action(step: &Step) -> Option<usize> {
    let reached = step.actions.iter().take_while(|action| action.status != ActionStatus::Later).count();
    step.actions[..reached].iter().rposition(|action| action.view.is_some())
}

#[hook]
pub fn use_guide(props: &Props) -> Guide {
    let (ui, step) = (&props.ui, props.lesson.steps.get(props.index));
    // A lesson that is started or resumed opens at the engine's step.
    let (id, index, view) = (props.lesson.about.id.clone(), props.index, ui.view.clone());
    let is_unset = props.course.is_some() && props.view.lesson_step.as_ref().is_none_or(|(of, _)| *of != id);
    use_effect_with(is_unset.then_some(id), move |id| {
        id.iter().for_each(|id| view.dispatch(ViewAction::LessonStep(Some((id.clone(), index)))));
    });

    let shown = use_state(|| 0u32);
    let key = (props.view.resets, props.lesson.about.id.clone(), props.index, *shown);
    let on_step = |show: fn(&crate::ui::Ui, &Step)| {
        let (ui, lesson) = (ui.clone(), props.lesson.clone());
        move || lesson.steps.get(index).into_iter().for_each(|step| show(&ui, step))
    };
    let current = step.and_then(Step::current).map(|(index, _)| index);
    let show = on_step(lesson::show);
    use_effect_with(key.clone(), move |_| show());
    let show = on_step(|ui, step| lesson::show_action(ui, viewed_action(step).map(|n| &step.actions[n])));
    use_effect_with((key.clone(), step.and_then(viewed_action)), move |_| show());
    let show = on_step(lesson::show_evidence);
    use_effect_with((key.clone(), step.is_some_and(|step| step.evidence.is_some())), move |_| show());
    let show = on_step(lesson::arrange);
    use_effect_with((key.clone(), current, step.map(|step| step.is_complete)), move |_| show());

    use_selections(props, step);
    use_outline(props, step, *shown);
    let additions = step.map(|step| {
        let miss = step.current().map(|(_, action)| action.miss.clone());
        let has_result = step.is_complete && !is_measuring(step, &props.view);
        (current, miss, has_result, step.hints.len(), step.solution.len(), step.found.is_some())
    });
    use_effect_with((key.clone(), additions), |_| {
        dom::reveal(".lesson [data-status=current], .lesson-result");
        // The button that had the focus is gone with its action.
        if !dom::exists("body :focus") {
            _ = dom::focus(".lesson .btn.primary:enabled") || dom::focus(".lesson [data-status=current]");
        }
    });

    let (is_fast, speed) = (use_mut_ref(|| false), props.view.speed);
    let speed_up = {
        let is_fast = is_fast.clone();
        Callback::from(move |_| {
            is_fast.replace(true);
            cluster::run(FAST);
        })
    };
    use_effect_with((key, current), move |_| {
        if is_fast.replace(false) {
            cluster::run(speed);
        }
    });
    let show = Callback::from(move |()| shown.set(*shown + 1));
    Guide { restart: use_restart(step, show.clone()), show: show.reform(|_| ()), speed_up }
}

/// Returns a handler that restarts the step. `show` waits for the engine, or else it would open the old evidence.
#[hook]
fn use_restart(step: Option<&Step>, show: Callback<()>) -> Callback<MouseEvent> {
    let is_requested = use_state(|| false);
    let request = is_requested.setter();
    use_effect_with(*is_requested && step.is_some_and(|step| !has_progress(step)), move |has_restarted| {
        if *has_restarted {
            is_requested.set(false);
            show.emit(());
        }
    });
    let start = step.map(|step| (step.event, step.inputs));
    Callback::from(move |_| {
        start.into_iter().for_each(|(event, inputs)| lesson::restart_step(event, inputs));
        request.set(true);
    })
}

/// Sends the learner's selections to the engine while the current action asks for their kind, or all of them while the
/// exercise editor records.
#[hook]
fn use_selections(props: &Props, step: Option<&Step>) {
    let kind =
        step.filter(|_| props.is_current()).and_then(Step::current).map(|(_, action)| action.kind.clone());
    let step = props.index as u16 + 1;
    let send = move |selection: Selection| {
        let is_wanted = match &kind {
            Some(ActionKind::Find(kind)) => *kind == selection.kind(),
            Some(ActionKind::Step(phase)) => selection == Selection::Phase(*phase),
            _ => false,
        };
        if is_wanted || recorder::is_active() {
            lesson::act(LessonAction::Select { step, selection });
        }
    };
    let picked = props.view.picked.clone();
    let selection = picked.as_deref().and_then(|pick| {
        match (pick, props.view.stepper.cursor(&props.session.path).screen) {
            (Pick::Item(selection), _) => Some(selection.clone()),
            (Pick::Move, Screen::Phase(phase)) => Some(Selection::Phase(phase)),
            (Pick::Move, _) => None,
        }
    });
    // A byte is also in a field, so it is sent last.
    let (send_field, highlight) = (send.clone(), use_highlight());
    use_effect_with(highlight.state.picked, move |path| {
        path.iter().for_each(|path| send_field(Selection::Field(path.to_string())));
    });
    use_effect_with((picked, selection), move |(_, selection)| selection.clone().into_iter().for_each(send));
}

/// Outlines the evidence until the learner selects something else.
#[hook]
fn use_outline(props: &Props, step: Option<&Step>, shown: u32) {
    let highlight = use_highlight();
    let evidence = step.and_then(|step| step.evidence.clone()).filter(|evidence| {
        let is_evidence =
            |pick: &Pick| matches!(pick, Pick::Item(item) if evidence.selections.contains(item));
        highlight.state.picked.is_none() && props.view.picked.as_deref().is_none_or(is_evidence)
    });
    use_effect_with((evidence, shown), |(evidence, _)| {
        match evidence.as_ref().map(|evidence| (evidence, &evidence.mark)) {
            Some((_, Some(Mark::Output { terminal, text }))) => host::outline_output(*terminal, text),
            Some((evidence, _)) => host::outline(evidence::selectors(evidence)),
            None => {}
        }
        || host::outline(Vec::new())
    });
}
