//! Makes the page follow the step being read: opens its views, reports selections, and outlines its evidence.

use protocol::lesson::{ActionKind, ActionStatus, LessonAction, Position, Selection, Step};
use yew::prelude::*;

use super::Props;
use crate::actions::{cluster, lesson};
use crate::highlight::use_highlight;
use crate::host::{self, recorder};
use crate::state::components::lesson::step::{Replay, has_progress, is_measuring, typed_terminal};
use crate::state::components::lesson::views::Pick;
use crate::state::stepper::Screen;
use crate::state::view::ViewAction;
use crate::{dom, evidence, terminals};

/// The speed while the learner waits for an action to be met, in thousandths of real time.
const FAST: u32 = 20_000;
/// The speed of a wait that the learner watches.
const WATCHED: u32 = 5_000;

/// The click handlers that need the guide's state.
pub struct Guide {
    /// Opens the step's view and evidence again.
    pub show: Callback<MouseEvent>,
    /// Returns to the start of the step, and then opens its view.
    pub restart: Callback<MouseEvent>,
    /// Lets time pass faster until the current action is met.
    pub speed_up: Callback<MouseEvent>,
    /// Starts the clock for the current action.
    pub play: Callback<MouseEvent>,
    /// Shows the step's sequence again, if there is one to show.
    pub replay: Option<Callback<MouseEvent>>,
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
    let key = (props.session.cluster_number, props.lesson.about.id.clone(), props.index, *shown);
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

    let (opener, recap) = (ui.clone(), props.lesson.recap.as_ref().filter(|_| step.is_none()));
    use_effect_with((key.clone(), recap.and_then(|recap| recap.view.clone())), move |(_, view)| {
        view.iter().for_each(|view| lesson::open_view(&opener, view, Vec::new()));
    });

    use_selections(props, step);
    evidence::use_outline(step.and_then(|step| step.evidence.clone()), &props.view, *shown);
    let additions = step.map(|step| {
        let miss = step.current().map(|(_, action)| action.miss.clone());
        let has_result = step.is_complete && !is_measuring(step, &props.view);
        (
            current,
            miss,
            has_result,
            step.hints.len(),
            step.solution.len(),
            step.found.is_some(),
            step.losses().count(),
        )
    });
    let (is_challenge, typing) = (step.is_some_and(|step| step.is_challenge), step.and_then(typed_terminal));
    use_effect_with((key.clone(), additions.clone()), move |_| {
        // The goals of a checklist have no order, so none of them is followed. Of two parts that do not both fit, the
        // later has the button.
        match dom::exists(".lesson [data-do=go-back]") {
            true => [".lesson .keep", ".lesson [data-do=go-back]"],
            false if is_challenge => [".lesson-result"; 2],
            false => [
                ".lesson [data-status=current], .lesson-result",
                ".lesson [data-status=current] .action-buttons",
            ],
        }
        .into_iter()
        .for_each(dom::reveal);
        // The button that had the focus is gone with its action.
        if let Some(id) = typing.filter(|_| !dom::exists("body :focus, .app.narrow")) {
            terminals::focus(id);
        } else if !dom::exists("body :focus") {
            _ = dom::focus(".lesson .button.primary:enabled") || dom::focus(".lesson [data-status=current]");
        }
    });

    use_effect_with(step.is_some_and(|step| step.blocking_command.is_some()), |_| {
        dom::reveal(".lesson [data-cell=blocked]");
    });
    let advice = step.map(|step| (step.advice.clone(), step.blocking_command.is_some()));
    use_effect_with((advice, additions), |_| dom::reveal(".lesson .advice"));
    let help = step.map(|step| (step.hints.len(), step.solution.len()));
    use_effect_with(help.filter(|help| is_challenge && *help != (0, 0)), |help| {
        help.iter().for_each(|_| dom::reveal(".lesson .lesson-help > :last-child"));
    });

    // The speed is restored once the action that it was raised for is met. A replay first goes back to that action.
    let (raised_for, speed) = (use_mut_ref(|| None::<usize>), props.view.cluster.speed);
    let run_at = |speed: u32, action: Option<usize>| {
        let raised_for = raised_for.clone();
        move || {
            raised_for.replace(action);
            cluster::run(speed);
        }
    };
    let (number, speed_up, watch) = (index as u16 + 1, run_at(FAST, current), run_at(WATCHED, current));
    let play = Callback::from(move |_| {
        lesson::act(LessonAction::Play { step: number });
        watch();
    });
    let last_met =
        step.and_then(|step| step.actions.iter().rposition(|action| action.status == ActionStatus::Met));
    let replay = Replay::of(&props.lesson, index, &props.session, &props.view).map(|replay| {
        let (ui, session, view) = (ui.clone(), props.session.clone(), props.view.clone());
        let watch = run_at(WATCHED, last_met);
        Callback::from(move |_| match &replay {
            Replay::Playback => crate::actions::step::play_from_start(&ui, &session, &view),
            Replay::Rerun(position, inputs) => {
                lesson::go_back(*position);
                inputs.iter().cloned().for_each(host::input);
                replay.is_wait().then(&watch);
            }
        })
    });
    use_effect_with((key, current), move |_| {
        if raised_for.borrow_mut().take_if(|action| current != Some(*action)).is_some() {
            cluster::run(speed);
        }
    });
    let (shower, session, lesson) = (ui.clone(), props.session.clone(), props.lesson.clone());
    let show = Callback::from(move |()| shown.set(*shown + 1));
    let restart = use_restart(step, show.clone());
    let show = show.reform(move |_| {
        lesson.steps.get(index).into_iter().for_each(|step| lesson::show_request(&shower, step, &session));
    });
    Guide { restart, show, speed_up: Callback::from(move |_| speed_up()), play, replay }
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
    let start = step.map(|step| Position { event: step.event, inputs: step.inputs });
    Callback::from(move |_| {
        start.into_iter().for_each(lesson::go_back);
        request.set(true);
    })
}

/// Reports that the learner has stepped to the phase of the current action, and every selection while the exercise
/// editor records. The answer to a find action is sent only when it is confirmed.
#[hook]
fn use_selections(props: &Props, step: Option<&Step>) {
    let kind =
        step.filter(|_| props.is_current()).and_then(Step::current).map(|(_, action)| action.kind.clone());
    let step = props.index as u16 + 1;
    let send = move |selection: Selection| {
        let is_wanted = matches!(&kind, Some(ActionKind::Step(phase)) if selection.is_phase(*phase));
        if is_wanted || recorder::is_active() {
            lesson::act(LessonAction::Select { step, selection });
        }
    };
    let picked = props.view.cluster.picked.clone();
    let selection = picked.as_deref().and_then(|pick| {
        match (pick, props.view.stepper.cursor(&props.session.path).screen) {
            (Pick::Item(selection), _) => Some(selection.clone()),
            (Pick::Move, Screen::Phase(phase)) => Some(Selection::Phase(phase)),
            (Pick::Move, Screen::Client) => Some(Selection::Phase(trace::Phase::Client)),
            (Pick::Move, _) => None,
        }
    });
    // A byte is also in a field, so it is sent last.
    let (send_field, highlight) = (send.clone(), use_highlight());
    use_effect_with(highlight.picked, move |path| {
        path.iter().for_each(|path| send_field(Selection::Field(path.to_string())));
    });
    use_effect_with((picked, selection), move |(_, selection)| selection.clone().into_iter().for_each(send));
}
