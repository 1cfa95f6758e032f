//! The Scenarios menu, and the bar that steps through a running scenario.

use protocol::{Run, TermId, TraceId};
use web_sys::HtmlElement;
use yew::prelude::*;

use super::scenario::{Scenario, healthy_leader};
use super::{Props, faults};
use crate::actions::world;
use crate::components::popover::{MenuHandle, use_menu};
use crate::components::terminals;
use crate::state::view::ViewAction;
use crate::ui::icon;

/// Speeds of virtual time, in thousandths. The write is slowed so that the cluster pauses long before any timeout.
const WRITE_SPEED: u32 = 100;
const SPEED: u32 = 1000;

/// A running scenario.
#[derive(Clone, PartialEq)]
pub struct Progress {
    scenario: Scenario,
    /// The leader at the start.
    leader: String,
    terminal: TermId,
    /// The write that was pinned before the scenario's own.
    previous_write: Option<TraceId>,
    /// The index of the current step, or the number of steps at the end.
    step: usize,
    /// Whether the current step has begun.
    running: bool,
}

pub type Handle = UseStateHandle<Option<Progress>>;

fn resume(props: &Props) {
    props.ui.view.dispatch(ViewAction::Speed(SPEED));
    world::run(SPEED);
}

/// Leaves the scenario, if there is one, and lets the cluster run. Its faults remain.
pub fn exit(props: &Props, handle: &Handle) {
    if handle.is_some() {
        handle.set(None);
        resume(props);
    }
}

fn begin_step(props: &Props, handle: &Handle, progress: Progress) {
    let leader = props.cluster.members.iter().find(|m| m.name == progress.leader);
    let replica = props.replication.members.iter().find(|replica| replica.name == progress.leader);
    let Some((leader, replica)) = leader.zip(replica) else { return exit(props, handle) };
    world::pause();
    faults::inject(&progress.scenario.steps()[progress.step].faults(props.network(), leader));
    if progress.step == 0 {
        let command = progress.scenario.command(&replica.client_url);
        terminals::run_line(progress.terminal, &command, Some(Run::Go { speed: WRITE_SPEED }));
    } else {
        resume(props);
    }
    handle.set(Some(Progress { running: true, ..progress }));
}

/// Tracks the running scenario, and pauses the cluster between its steps.
#[hook]
pub fn use_scenario(props: &Props) -> Handle {
    let handle = use_state(|| None::<Progress>);
    let done = handle.as_ref().is_some_and(|p| {
        let written = props.replication.write.as_ref().map(|write| write.trace) != p.previous_write;
        let command_running = props.busy_terminals.contains(&p.terminal);
        p.running
            && written
            && p.scenario.steps()[p.step].is_done(
                props.network(),
                &props.replication,
                &p.leader,
                command_running,
            )
    });
    let current = handle.clone();
    use_effect_with(done, move |done| {
        if let Some(p) = current.as_ref().filter(|_| *done) {
            if p.step + 1 < p.scenario.steps().len() {
                world::pause();
            }
            current.set(Some(Progress { step: p.step + 1, running: false, ..p.clone() }));
        }
    });
    handle
}

#[derive(Properties, PartialEq)]
pub struct ControlProps {
    pub view: Props,
    pub handle: Handle,
}

#[component(ScenarioMenu)]
pub fn scenario_menu(ControlProps { view: props, handle }: &ControlProps) -> Html {
    let (t, network) = (props.ui.t, props.network());
    let MenuHandle { root, button, open, close, onkeydown } = use_menu(".scenarios button:enabled");
    let start = healthy_leader(network).zip([1, 2].into_iter().find(|id| !props.busy_terminals.contains(id)));
    let recovery = faults::recover(network);
    let obstacle = match &start {
        Some(_) => None,
        None if network.voters() < 3 => Some(t.s("raft.scenarios.too_small")),
        None if healthy_leader(network).is_none() => Some(t.s("raft.scenarios.unhealthy")),
        None => Some(t.s("raft.scenarios.busy")),
    };
    let item = |scenario: Scenario| {
        let (props, handle, close, start) = (props.clone(), handle.clone(), close.clone(), start.clone());
        let onclick = move |_| {
            let Some((leader, terminal)) = start.clone() else { return };
            let previous_write = props.replication.write.as_ref().map(|write| write.trace);
            begin_step(
                &props,
                &handle,
                Progress { scenario, leader, terminal, previous_write, step: 0, running: false },
            );
            close.emit(());
        };
        html! { <li><button data-scenario={scenario.name()} disabled={obstacle.is_some()} {onclick}>{ t.f(&format!("raft.scenario.{}", scenario.name()), &[]) }</button></li> }
    };
    let recover = {
        let (props, handle, button, recovery) =
            (props.clone(), handle.clone(), button.clone(), recovery.clone());
        move |_| {
            let _ = button.cast::<HtmlElement>().map(|button| button.focus());
            faults::inject(&recovery);
            handle.set(None);
            resume(&props);
        }
    };
    let toggle = open.clone();
    html! {
        <div class="menu scenarios" ref={root} {onkeydown}>
            <button class="btn sm" ref={button} data-do="scenarios" aria-expanded={open.to_string()} onclick={move |_| toggle.set(!*toggle)}>{ t.s("raft.scenarios") }{ icon("down") }</button>
            if *open {
                <ul class="menu-items">
                    { for Scenario::ALL.map(item) }
                    if let Some(obstacle) = obstacle { <li class="lab">{ obstacle }</li> }
                    if !recovery.is_empty() { <li><button data-do="recover" onclick={recover}>{ t.s("raft.scenarios.recover") }</button></li> }
                </ul>
            }
        </div>
    }
}

#[component(ScenarioBar)]
pub fn scenario_bar(ControlProps { view: props, handle }: &ControlProps) -> Html {
    let t = props.ui.t;
    let Some(progress) = (**handle).clone() else { return Html::default() };
    let steps = progress.scenario.steps();
    let (step, running) = (steps.get(progress.step), progress.running);
    let args = [
        ("leader", progress.leader.clone()),
        ("n", (progress.step + 1).to_string()),
        ("all", steps.len().to_string()),
    ];
    let text = match step {
        Some(step) => {
            format!("{} {}", t.f("raft.step", &args), t.f(&format!("raft.step.{}", step.name()), &args))
        }
        None => t.s("raft.step.finished").to_string(),
    };
    let title = t.f(&format!("raft.scenario.{}", progress.scenario.name()), &[]);
    // If the user pauses during a step, the button resumes it.
    let waiting = running && !props.paused;
    let next = {
        let (props, handle) = (props.clone(), handle.clone());
        move |_| if running { resume(&props) } else { begin_step(&props, &handle, progress.clone()) }
    };
    let (props, handle) = (props.clone(), handle.clone());
    html! {
        <div class="scenario-bar" role="group" aria-label={title.clone()}>
            <p aria-live="polite"><b>{ title }</b>{ " " }{ text }</p>
            if step.is_some() {
                <button class="btn sm strong" data-do="scenario-next" aria-disabled={waiting.to_string()} onclick={next}>{ if waiting { t.s("raft.step.running") } else { t.s("raft.step.run") } }</button>
            }
            <button class="btn sm" data-do="scenario-exit" onclick={move |_| exit(&props, &handle)}>{ t.s("raft.step.exit") }</button>
        </div>
    }
}
