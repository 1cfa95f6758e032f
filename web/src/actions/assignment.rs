//! Stores the learner's assignments, and starts their exercises.

use std::cell::RefCell;

use protocol::host::Boot;
use serde_bytes::Bytes;

use crate::host::{self, messages::Request};
use crate::state::Ptr;
use crate::state::components::lesson::assignment::{Assignment, Exercise, find, keep_within_budget};
use crate::state::components::lesson::course::CourseAction;
use crate::state::components::notice::Topic;
use crate::state::learn::LearnPage;
use crate::state::session::SessionAction;
use crate::state::view::ViewAction;
use crate::ui::Ui;

/// The preferences that hold the assignments, and the index in the first of the exercise started last.
const ASSIGNMENTS: &str = "assignments";
const EXERCISE: &str = "assignment.exercise";

thread_local! {
    /// The assignment that was used last, if there was no room to store it.
    static UNSTORED: RefCell<Option<Assignment>> = const { RefCell::new(None) };
}

/// Returns the assignments, the one used last first.
pub fn stored() -> Vec<Assignment> {
    UNSTORED.with_borrow(Clone::clone).into_iter().chain(host::stored::load(ASSIGNMENTS)).collect()
}

/// Changes the list. The results of an assignment that is removed stay stored.
pub fn change(ui: &Ui, edit: impl FnOnce(&mut Vec<Assignment>)) {
    let mut all = stored();
    edit(&mut all);
    let unstored = keep_within_budget(&mut all, &host::stored::load(ASSIGNMENTS));
    host::stored::save(ASSIGNMENTS, &all);
    if unstored.is_some() {
        ui.session.dispatch(SessionAction::Notify(Topic::AssignmentUnsaved, String::new()));
    }
    UNSTORED.set(unstored);
    ui.session.dispatch(SessionAction::Course(CourseAction::Assign(stored())));
}

/// Starts a lesson in a separate cluster. `index` is its place in the first assignment, if it has one.
pub fn start(boot: &Boot, index: Option<usize>, keep_running: bool) {
    host::set_pref(EXERCISE, &index.map(|index| index.to_string()).unwrap_or_default());
    host::post(Request::StartLesson { boot: Bytes::new(&protocol::encode(boot)), keep_running });
}

/// Starts the exercise with this index, after asking for a name if the assignment needs one.
pub fn begin(ui: &Ui, assignment: &Assignment, index: usize, keep_running: bool) {
    host::persist_storage();
    change(ui, |all| assignment.put_first(all));
    match assignment.boots().nth(index) {
        Some(boot) if !assignment.needs_name() => start(&boot, Some(index), keep_running),
        _ => ask_name(ui, assignment, index),
    }
}

/// Asks for the learner's name, and then starts the exercise with this index.
pub fn ask_name(ui: &Ui, assignment: &Assignment, index: usize) {
    let naming = Some((Ptr::new(assignment.clone()), index));
    ui.session.dispatch(SessionAction::Course(CourseAction::Naming(naming)));
}

/// Starts a valid assignment. A learner who returns to one of several exercises chooses among them.
pub fn assign(ui: &Ui, exercises: Vec<Exercise>) {
    match stored().into_iter().find(|known| known.exercises == exercises) {
        Some(known) if exercises.len() > 1 => {
            change(ui, |all| known.put_first(all));
            ui.view.dispatch(ViewAction::Learn(Some(LearnPage::Index)));
        }
        known => begin(ui, &known.unwrap_or(Assignment { exercises, learner: String::new() }), 0, true),
    }
}

/// Returns the index of the exercise started last, unless a built-in lesson has been started since.
pub fn last() -> Option<usize> {
    host::pref(EXERCISE)?.parse().ok()
}

/// Continues the exercise with this ID after a reload, and returns whether there is one.
pub fn resume(ui: &Ui, id: &str) -> bool {
    find(&stored(), id, last()).map(|(assignment, index)| begin(ui, assignment, index, true)).is_some()
}
