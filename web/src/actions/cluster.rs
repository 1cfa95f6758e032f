//! Actions on the whole cluster: replacing, sharing and resuming it, and injecting faults.

use protocol::host::Boot;
use protocol::socket::RelayInfo;
use protocol::{Config, Fault, Input, Run, ViewKind, WorkloadAction};
use serde_bytes::Bytes;
use trace::Safeguard;

use crate::dom;
use crate::host::{self, messages::Request};
use crate::state::components::connection;
use crate::state::frame::{FrameAction, Tab};
use crate::state::session::{Guidance, SessionAction, Share};
use crate::state::view::ViewAction;
use crate::store::Dispatcher;
use crate::ui::Ui;

/// Starts a new cluster with this configuration.
pub fn reset(config: Config) {
    let boot = protocol::encode(&Boot { config, ..Boot::default() });
    host::post(Request::Reset { boot: Bytes::new(&boot) });
}

/// Downloads the cluster as a file.
pub fn export() {
    host::post(Request::ExportCluster);
}

/// Downloads the saved data that this version cannot read.
pub fn export_unreadable() {
    host::post(Request::ExportUnreadable);
}

/// Undoes the last reset or import.
pub fn open_backup() {
    post_and_focus_view(Request::OpenBackup);
}

/// Returns to the user's work in the cluster of an answer or a link, and shows their commands.
pub fn return_to_guest(ui: &Ui) {
    ui.view.dispatch(ViewAction::Open(ViewKind::Overview));
    ui.frame(FrameAction::Show(Tab::Terminal(1)));
    post_and_focus_view(Request::ReturnToGuest);
}

/// Forgets the work that [`return_to_guest`] would return to.
pub fn discard_guests() {
    post_and_focus_view(Request::DiscardGuests);
}

/// Stops the cluster that does not respond.
pub fn stop() {
    host::stop();
    dom::focus("#region-main");
}

/// Starts the user's own cluster, although it has frozen before.
pub fn retry_own() {
    post_and_focus_view(Request::RetryOwn);
}

/// Downloads that cluster without starting it.
pub fn export_own() {
    host::post(Request::ExportOwn);
}

/// Opens a guest that has frozen before.
pub fn retry_guest() {
    post_and_focus_view(Request::RetryGuest);
}

/// Leaves a lesson or a shared cluster for the user's own.
pub fn leave_guest() {
    post_and_focus_view(Request::LeaveGuest);
}

/// Sends a request that makes its own button disappear, and moves the focus to the view.
fn post_and_focus_view(request: Request) {
    host::post(request);
    dom::focus("#region-main");
}

/// Switches to the timeline that an input in the past abandoned.
pub fn switch_timeline() {
    host::post(Request::SwitchTimeline);
}

/// Returns to before the last command or fault.
pub fn undo_action() {
    host::post(Request::UndoAction);
}

/// Makes this tab the one that saves the cluster.
pub fn take_over() {
    host::post(Request::TakeOver);
}

/// Shares the cluster or the running lesson, as a link if others can open one, and otherwise as a file.
pub fn share(ui: &Ui, focus: protocol::view::Focus) {
    if host::has_links() {
        host::reserve_copy();
    }
    if host::has_links() || ui.guidance != Guidance::Free {
        return host::post(Request::Share { focus: Bytes::new(&protocol::encode(&focus)) });
    }
    export();
    ui.session.dispatch(SessionAction::Shared(Share::File));
}

/// Shows a link, and copies it. If the browser refuses, the link is selected instead.
pub fn copy_link(session: Dispatcher<SessionAction>, link: String) {
    session.dispatch(SessionAction::Shared(Share::Uncopied(link.clone())));
    host::then(host::copy_reserved(&link), move |copied| {
        if copied.is_truthy() {
            session.dispatch(SessionAction::Shared(Share::Link(link)));
        } else {
            crate::dom::focus(".notice[data-link] input");
        }
    });
}

/// Runs the cluster at `speed`/1000 times real time.
pub fn run(speed: u32) {
    host::run(Run::Go { speed });
}

/// Brings a connected cluster to the present date, and runs it in real time.
pub fn catch_up(ui: &Ui, relay: &RelayInfo) {
    ui.view.dispatch(ViewAction::Speed(1000));
    host::post(Request::CatchUp { time: connection::virtual_time(relay, host::date()) });
}

/// Delays the watches of a real program.
pub fn delay_watches(program: &str, seconds: u64) {
    host::input(Input::DelayWatches { program: program.into(), delay: seconds * 1_000_000_000 });
}

/// Injects or clears a fault.
pub fn inject(fault: Fault) {
    host::input(Input::Fault(fault));
}

/// Switches a safeguard on or off.
pub fn set_safeguard(safeguard: Safeguard, enabled: bool) {
    host::input(Input::Safeguard { safeguard, enabled });
}

/// Starts or stops the workload of the Guarantees panel.
pub fn control_workload(action: WorkloadAction) {
    host::input(Input::Workload(action));
}
