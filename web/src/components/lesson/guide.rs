//! Outlines the evidence of the step being read, and keeps what is new in the panel in view and focused.

use yew::prelude::*;

use super::Props;
use crate::effects::terminals;
use crate::state::frame::step::{current_index, is_measuring, typed_terminal};
use crate::{dom, evidence};

#[hook]
pub fn use_guide(props: &Props) {
    let (step, showings) = (props.lesson.steps.get(props.index), props.view.cluster.step_showings);
    let key = (props.session.cluster_number, props.lesson.about.id.clone(), props.index, showings);
    evidence::use_outline(step.and_then(|step| step.evidence.clone()), &props.view, showings);
    let additions = step.map(|step| {
        let miss = step.current().map(|(_, action)| action.miss.clone());
        let has_result = step.is_complete && !is_measuring(step, &props.view);
        (
            current_index(step),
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
}
