//! Runs the draft as a guest cluster that is never saved.
//!
//! Changed steps are sent to the running cluster, so that goals are evaluated against what the teacher has done so far.
//! The cluster restarts only when its initial state changes, or on request.

use i18n::msg;
use protocol::View;
use protocol::host::Boot;
use protocol::lesson::{Action, Lesson};
use protocol::teach::{Job, JobResult};
use protocol::worker::{ClusterKind, NoticeKind};
use serde_bytes::Bytes;
use yew::prelude::*;

use crate::actions::cluster;
use crate::host::exercise::Exercise;
use crate::host::{self, jobs, messages::Request, recorder};
use crate::state::Ptr;
use crate::state::components::notice::Topic;
use crate::state::session::{Session, SessionAction};
use crate::state::teach::TeachTab;
use crate::state::view::ViewAction;
use crate::ui::Ui;

/// How long the initial state must stay unchanged before a running preview restarts, in milliseconds.
const RESTART_DELAY: u32 = 700;

/// What the editor needs to know of the running cluster.
#[derive(Clone, PartialEq)]
pub struct Cluster {
    pub number: u32,
    epoch: u32,
    preview: bool,
    lesson: Option<Ptr<Lesson>>,
}

impl Cluster {
    /// Copies from the session what the editor needs.
    pub fn of(session: &Session) -> Cluster {
        let (number, epoch) = (session.cluster_number, session.timeline.epoch);
        Cluster {
            number,
            epoch,
            preview: session.kind == ClusterKind::Preview,
            lesson: session.lesson.clone(),
        }
    }
}

/// A valid draft, and the step being edited.
#[derive(Clone, PartialEq)]
pub struct Target {
    text: String,
    id: String,
    step: usize,
    /// The draft's key, and the fields that determine the cluster before the first step.
    initial: [String; 5],
}

impl Target {
    /// Describes the draft with this `key`. `exercise` is its `text`, parsed.
    pub fn new(key: &str, text: &str, exercise: &Exercise, step: usize) -> Target {
        let initial = [
            key.into(),
            exercise.get("world"),
            exercise.get("files"),
            exercise.get("setup"),
            exercise.get("variables"),
        ];
        Target { text: text.into(), id: exercise.get("id"), step, initial }
    }
}

/// The state of the preview; see [`use_preview`].
pub struct Preview {
    /// Restarts the cluster, and plays the solution up to the step with this index, with or without its actions.
    pub restart: Callback<(usize, bool)>,
    /// The cluster that was requested last is running.
    pub running: bool,
    /// The teacher has left both the editor and the preview.
    pub left: bool,
    valid: bool,
}

impl Preview {
    /// Returns `running` or `starting`.
    pub fn state(&self) -> &'static str {
        if self.running { "running" } else { "starting" }
    }

    /// Returns the evaluated goals of a step, or none while the preview is behind the draft.
    pub fn goals<'a>(&self, cluster: &'a Cluster, step: usize) -> &'a [Action] {
        let lesson = cluster.lesson.as_ref().filter(|_| self.running && self.valid);
        lesson.and_then(|lesson| lesson.steps.get(step)).map_or(&[], |step| &step.actions[step.ordered..])
    }
}

/// Starts the preview, unless `wanted` is false by the time that the earlier steps have been solved.
fn start(ui: &Ui, text: &str, (step, with_actions): (usize, bool), wanted: impl Fn() -> bool + 'static) {
    let boot = protocol::encode(&Boot { lesson: Some(text.into()), ..Boot::default() });
    if step == 0 && !with_actions {
        return host::post(Request::Preview { boot: Bytes::new(&boot), log: None });
    }
    let session = ui.session.clone();
    let refuse =
        move |text| session.dispatch(SessionAction::Notify(Topic::Worker(NoticeKind::Rejected), text));
    jobs::run(
        &Job::Solve { exercise: text.into(), steps: step, with_actions },
        move |outcome| match outcome {
            _ if !wanted() => {}
            Ok(JobResult::Solve(Ok(log))) => {
                host::post(Request::Preview { boot: Bytes::new(&boot), log: Some(Bytes::new(&log)) })
            }
            Ok(JobResult::Solve(Err(reason))) => refuse(reason),
            other => refuse(format!("{other:?}")),
        },
    );
}

/// Keeps the preview in step with `target`, which is `None` while the draft is not known to be valid.
#[hook]
pub fn use_preview(ui: &Ui, cluster: &Cluster, target: Option<Target>, visible: bool) -> Preview {
    // The initial state that was requested last, and the number of the cluster that it replaces.
    let requested = use_state(|| None::<([String; 5], u32)>);
    // Incremented to cancel a request whose earlier steps are still being solved.
    let generation = use_mut_ref(|| 0_u32);
    let restart = {
        let (ui, target, requested, number) =
            (ui.clone(), target.clone(), requested.setter(), cluster.number);
        let generation = generation.clone();
        Callback::from(move |step| {
            let Some(target) = &target else { return };
            requested.set(Some((target.initial.clone(), number)));
            *generation.borrow_mut() += 1;
            let (own, generation) = (*generation.borrow(), generation.clone());
            start(&ui, &target.text, step, move || *generation.borrow() == own);
        })
    };
    let is_requested =
        |target: &Target| requested.as_ref().is_some_and(|(initial, _)| *initial == target.initial);
    let outdated = target.as_ref().filter(|target| visible && cluster.number > 0 && !is_requested(target));
    use_effect_with(outdated.cloned(), {
        let (restart, delay) = (restart.clone(), if cluster.preview { RESTART_DELAY } else { 0 });
        move |outdated| {
            let timer = outdated
                .as_ref()
                .map(|&Target { step, .. }| host::timeout(delay, move || restart.emit((step, false))));
            move || drop(timer)
        }
    });
    // Outside the editor, another cluster can replace the preview, and a pending one must not replace that.
    let left = !visible && !cluster.preview;
    use_effect_with(left, {
        let requested = requested.setter();
        move |left| {
            if *left {
                *generation.borrow_mut() += 1;
                requested.set(None);
            }
        }
    });

    let started = cluster.preview && requested.as_ref().is_some_and(|(_, before)| cluster.number > *before);
    let running = started && cluster.lesson.is_some() && target.as_ref().is_none_or(is_requested);
    // The last version that was sent. It is sent again after a rewind, which restores an older one.
    let sent = use_mut_ref(|| None);
    if running && target.is_some() {
        sent.replace(target.clone());
    }
    let (view, latest) = (ui.view.clone(), sent.borrow().clone().filter(|_| running));
    use_effect_with((latest, cluster.epoch), move |(latest, _)| {
        if let Some(Target { text, id, step, .. }) = latest.clone() {
            host::view(View::Draft { text, step });
            view.dispatch(ViewAction::LessonStep(Some((id, step))));
        }
    });
    Preview { restart, running, left, valid: target.is_some() }
}

/// Renders the bar that leads back from a view of the preview.
pub fn bar(ui: &Ui) -> Html {
    let (t, view) = (ui.t, ui.view.clone());
    html! {
        <div class="notice left" data-cell="preview">
            <span>
                { t.s(if recorder::is_active() { msg::EXERCISE_PREVIEW_RECORDING } else { msg::EXERCISE_PREVIEW }) }
            </span>
            <span class="spacer" />
            <button
                class="button small"
                data-do="back-to-editor"
                onclick={move |_| view.dispatch(ViewAction::Teach(Some(TeachTab::Editor)))}
            >
                { t.s(msg::EXERCISE_BACK) }
            </button>
            <button class="button small" data-do="own" onclick={|_| cluster::leave_guest()}>
                { t.s(msg::CLUSTER_OWN) }
            </button>
        </div>
    }
}
