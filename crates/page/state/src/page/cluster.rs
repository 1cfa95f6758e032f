//! Acts on the whole cluster: replaces, shares and repairs it, and injects faults.

use protocol::host::Boot;
use protocol::query::TracedRequest;
use protocol::scenario::ScenarioId;
use protocol::worker::Request;
use protocol::{Config, Fault, Input, Run, Tamper, ViewKind, WorkloadAction};

use super::{Effect, FocusTarget, LinkTarget, Page};
use crate::components::notice::{Remedy, Topic};
use crate::following::{self, ServerRequest};
use crate::frame::place::Place;
use crate::learn::Guidance;
use crate::ptr::Ptr;
use crate::scenario::ScenarioAction;
use crate::session::{SessionAction, Share};
use crate::stepper::StepperAction;
use crate::view::ViewAction;
use crate::view::frame::{FrameAction, Tab};
use crate::views::raft::faults::MemberAction;
use crate::views::watch_cache::CacheAction;

/// Something to do with the cluster as a whole.
#[derive(Clone, Debug, PartialEq)]
pub enum ClusterIntent {
    /// Starts a new cluster with this configuration.
    Reset(Box<Config>),
    /// Stops the cluster that does not respond.
    Stop,
    /// Does what a button of a notice offers.
    Remedy(Topic, Remedy),
    /// Goes to the playground, which ends a lesson.
    OpenPlayground,
    /// Shares the cluster or the running lesson, as a link if others can open one, and otherwise as a file.
    Share,
    /// Copies this link again.
    CopyLink(String),
    /// Downloads the view as a picture.
    SavePicture,
    /// Brings a connected cluster to the present date, and runs it in real time.
    CatchUp,
    /// Injects or clears these faults, in order.
    Faults(Vec<Fault>),
    /// Injects a fault into the member with this name, or repairs it.
    Member(String, MemberAction),
    /// Sets or removes the EncryptionConfiguration of the API server with this index, or of all. It takes effect at a
    /// restart, for which the cluster resumes.
    Encrypt(Option<String>, Option<usize>),
    /// Changes stored values directly in etcd. The cluster resumes, so that the transaction can commit.
    Tamper(Tamper),
    /// Starts or stops the workload of the Guarantees panel, and resumes the cluster.
    Workload(WorkloadAction),
    /// Restarts the selected API server, which reloads its watch caches.
    RestartServer,
    /// Selects an API server. A view of a request then shows the latest to it among these of the user's, or none.
    SelectServer(usize, Ptr<Vec<TracedRequest>>),
    /// Opens the watch cache of a resource in an API server.
    OpenCache(usize, String),
    /// Starts a scenario in an idle terminal.
    StartScenario(ScenarioId),
    /// Leaves the scenario after these repairs, and lets the cluster run. Its other faults remain.
    ExitScenario(Vec<Fault>),
}

impl Page {
    pub(super) fn act_on_cluster(&mut self, intent: ClusterIntent) {
        let (session, view) = (self.session.clone(), self.view.clone());
        match intent {
            ClusterIntent::Reset(config) => self.post(Request::Reset {
                boot: protocol::encode(&Boot { config: *config, ..Boot::default() }).into(),
            }),
            ClusterIntent::Stop => self.effects.extend([Effect::Stop, Effect::Focus(FocusTarget::View)]),
            ClusterIntent::Remedy(topic, remedy) => self.remedy(topic, remedy),
            ClusterIntent::OpenPlayground => {
                self.change_view(ViewAction::Open(view.view_kind));
                if Place::of(&session, &self.view) != Place::Playground {
                    self.request(Request::LeaveGuest);
                }
            }
            ClusterIntent::Share => self.share(),
            ClusterIntent::CopyLink(url) => {
                self.effects.extend([Effect::Copy(LinkTarget::Url(url)), Effect::Focus(FocusTarget::View)])
            }
            ClusterIntent::SavePicture => {
                self.change_frame(FrameAction::Picture(true));
                self.effects.push(Effect::SavePicture(format!("etcdscope-{}.png", view.view_kind.id())));
            }
            ClusterIntent::CatchUp => {
                self.change_view(ViewAction::Speed(1000));
                self.effects.extend(session.relay.clone().map(Effect::CatchUp));
            }
            ClusterIntent::Faults(faults) => self.inject(faults),
            ClusterIntent::Member(name, action) => {
                if let Some(member) = session.cluster.members.iter().find(|member| member.name == name) {
                    self.inject(action.faults(session.network(), member));
                }
            }
            ClusterIntent::Encrypt(config, server) => {
                self.input_and_run(Input::Encryption { config, server }, 1000)
            }
            ClusterIntent::Tamper(tamper) => self.input_and_run(Input::Tamper(tamper), 1000),
            ClusterIntent::Workload(action) => {
                self.input_and_run(Input::Workload(action), view.cluster.speed)
            }
            ClusterIntent::RestartServer => {
                let process = self.server().name.to_string();
                self.input(Input::Fault(Fault::Crash { process: process.clone() }));
                self.input_and_run(Input::Fault(Fault::Restart { process }), 1000);
            }
            ClusterIntent::SelectServer(index, requests) => {
                let Some(server) = session.cluster.apiservers.get(index) else { return };
                self.change_view(ViewAction::ApiServer(index));
                match following::for_server(&session, &view, &requests, &server.process.name) {
                    ServerRequest::Keep => {}
                    ServerRequest::Follow(trace) => self.change_session(SessionAction::Follow(Some(trace))),
                    ServerRequest::Unfollow => self.unfollow(),
                }
            }
            ClusterIntent::OpenCache(index, resource) => {
                self.change_view(ViewAction::ApiServer(index));
                self.change_view(ViewAction::Cache(CacheAction::Resource(resource)));
                self.change_view(ViewAction::Show(ViewKind::Cache));
            }
            ClusterIntent::StartScenario(scenario) => self.start_scenario(scenario),
            ClusterIntent::ExitScenario(repairs) => {
                self.inject(repairs);
                self.change_view(ViewAction::Scenario(ScenarioAction::Exit));
                self.change_stepper(StepperAction::Play(false));
                self.change_view(ViewAction::Speed(1000));
                self.run(Run::Go { speed: 1000 });
            }
        }
    }

    /// Sends a request of the user's to the worker. Some make their own button disappear.
    pub(super) fn request(&mut self, request: Request) {
        use Request::{DiscardGuests, LeaveGuest, OpenBackup, RetryGuest, RetryOwn, ReturnToGuest};
        if request == ReturnToGuest {
            self.change_view(ViewAction::Open(ViewKind::Overview));
            self.change_frame(FrameAction::Show(Tab::Terminal(1)));
        }
        if matches!(request, DiscardGuests | LeaveGuest | OpenBackup | RetryGuest | RetryOwn | ReturnToGuest)
        {
            self.effects.push(Effect::Focus(FocusTarget::View));
        }
        self.post(request);
    }

    fn remedy(&mut self, topic: Topic, remedy: Remedy) {
        match remedy {
            Remedy::Dismiss => {
                self.change_session(SessionAction::Dismiss(topic));
                self.effects.push(Effect::Focus(FocusTarget::View));
            }
            Remedy::Reload => self.effects.push(Effect::Reload),
            Remedy::ExportProgress => {
                self.post(Request::ExportProgress { learner: self.session.course.learner.clone() })
            }
            Remedy::Request(request) => self.request(request),
        }
    }

    fn share(&mut self) {
        let has_links = self.view.environment.has_links;
        if has_links {
            self.effects.push(Effect::ReserveCopy);
        }
        if has_links || self.session.guidance() != Guidance::Free {
            let focus = crate::share::focus(&self.session, &self.view.stepper);
            self.post(Request::Share { focus: protocol::encode(&focus).into() });
        } else {
            self.post(Request::ExportCluster);
            self.change_session(SessionAction::Shared(Share::File));
        }
    }

    fn inject(&mut self, faults: Vec<Fault>) {
        faults.into_iter().for_each(|fault| self.input(Input::Fault(fault)));
    }

    /// Sends an input that takes time, and resumes a paused cluster at this speed.
    fn input_and_run(&mut self, input: Input, speed: u32) {
        self.input(input);
        if self.session.paused() {
            self.run(Run::Go { speed });
        }
    }
}
