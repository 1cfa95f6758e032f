//! Dispatches the page's commands and runs the simulation in slices.

use crate::command_log::CommandLog;
use crate::faults::FaultInjector;
use crate::gateway::Gateway;
use crate::guarantees::WorkloadRunner;
use crate::outbox::Outbox;
use crate::probe::Probe;
use crate::queries::{QueryContext, diagnostics, manifest_completion, shell_completion};
use crate::saver::Saver;
use crate::stepper::Stepper;
use crate::subscriptions::Subscriptions;
use crate::tamper::Tamperer;
use crate::terminals::Terminals;
use crate::trace_eviction::TraceEvictor;
use cluster::{SavedCluster, World};
use encryption::EncryptionConfiguration;
use explain::views::encryption::CensusCache;
use explain::views::overview::{RequestCache, RequestQueries};
use explain::views::{metrics, storage};
use protocol::external::{CallId, Reply};
use protocol::host::Boot;
use protocol::lesson::{Lang, Lesson};
use protocol::query::guarantees::Check;
use protocol::scenario::{ScenarioPosition, Turn};
use protocol::view::Breakpoint;
use protocol::{Command, Config, Event, Fault, Input, Mode, RunProgress, TermId, ViewCommand};
use sim::{Hold, Time, TraceId};
use std::rc::Rc;

/// A cluster and the state of the page's interaction with it.
pub struct Session {
    world: World,
    outbox: Rc<Outbox>,
    stepper: Stepper,
    terminals: Terminals,
    gateway: Gateway,
    faults: FaultInjector,
    tamperer: Tamperer,
    workload: WorkloadRunner,
    subscriptions: Subscriptions,
    saver: Saver,
    evictor: TraceEvictor,
    metrics: metrics::History,
    request_cache: RequestCache,
    analyses: storage::AnalysisCache,
    censuses: CensusCache,
    /// User-supplied input for the value decoder.
    decoder_input: Vec<u8>,
    /// The index of the API server that queries describe.
    selected_apiserver: usize,
}

impl Session {
    /// Starts a new or saved cluster, and pauses it once it is ready.
    ///
    /// # Errors
    /// Returns a message for the user if the configuration is invalid or the saved cluster is unreadable.
    pub fn boot(boot: Boot) -> Result<Session, String> {
        let mut saved =
            boot.saved.map(|b| SavedCluster::from_bytes(&b)).transpose().map_err(|e| e.to_string())?;
        let changes = saved.as_mut().map(SavedCluster::upgrade).filter(|changes| !changes.is_empty());
        let config = saved.as_ref().map_or(boot.config, |s| s.config.clone());
        let session = Session::new(World::start(config, saved)?);
        changes.into_iter().for_each(|changes| session.outbox.push(Event::Upgraded(changes)));
        Ok(session)
    }

    /// Starts a cluster on the result of [`backup::ClusterCopy::into_bytes`], with one member and nothing that would
    /// change its objects.
    ///
    /// # Errors
    /// Returns a message for the user if it does not start.
    pub fn boot_copy(copy: bytes::Bytes) -> Result<Session, String> {
        let copy = backup::ClusterCopy::from_bytes(copy)?;
        let world = copy.boot(Config { members: 1, nodes: 0, controllers: false, ..Config::default() })?;
        let startup = copy.settings.finish_start(&world)?;
        let session = Session::new(world);
        session.outbox.push(Event::Restored(startup));
        Ok(session)
    }

    /// Takes over a cluster that has been started, and pauses it.
    pub fn new(world: World) -> Session {
        Session {
            world,
            outbox: Rc::default(),
            stepper: Stepper::new(),
            terminals: Terminals::default(),
            gateway: Gateway::default(),
            faults: FaultInjector::default(),
            tamperer: Tamperer::default(),
            workload: WorkloadRunner::default(),
            subscriptions: Subscriptions::default(),
            saver: Saver::default(),
            evictor: TraceEvictor::default(),
            metrics: metrics::History::default(),
            request_cache: RequestCache::default(),
            analyses: storage::AnalysisCache::default(),
            censuses: CensusCache::default(),
            decoder_input: Vec::new(),
            selected_apiserver: 0,
        }
    }

    /// Returns the cluster. Changes must go through [`Session::handle`] to be replayable.
    pub fn world(&self) -> &World {
        &self.world
    }

    /// Returns read-only access to keys, objects, members and requests.
    pub fn probe(&self) -> Probe<'_> {
        Probe { world: &self.world }
    }

    /// Returns the verdicts on the latest run of the workload, or none until it has finished.
    pub fn checks(&self) -> &[Check] {
        self.workload.checks()
    }

    /// Returns the log of the commands entered in the terminals.
    pub fn command_log(&self) -> &CommandLog {
        &self.terminals.log
    }

    /// Returns the command that was last entered in a terminal.
    pub fn last_command(&self, term: TermId) -> Option<Rc<sim::Command>> {
        self.terminals.last_command(term)
    }

    /// Reports whether a command runs in a terminal.
    pub fn is_busy(&self, term: TermId) -> bool {
        self.terminals.is_busy(term)
    }

    /// Returns the number of lines that a terminal has received.
    pub fn lines_entered(&self, term: TermId) -> u64 {
        self.terminals.lines.get(&term).copied().unwrap_or(0)
    }

    /// Returns the running command of each terminal that has one.
    pub fn running_commands(&self) -> Vec<Rc<sim::Command>> {
        self.terminals.running()
    }

    /// Returns how many lines have been entered since the last command began, including its own, or 0 without one.
    pub fn lines_since_command(&self) -> u32 {
        self.terminals.lines_since_command.unwrap_or(0)
    }

    /// Returns the ID of the request that stands for the last command, which the page follows.
    pub fn last_request(&self) -> Option<u64> {
        self.request_cache.selection(&self.world, self.terminals.newest.borrow().as_ref()?)
    }

    /// Forgets the finished requests of the terminals, so that the page does not present them as the user's.
    pub fn forget_commands(&mut self) {
        self.terminals.newest.take();
        self.terminals.lines_since_command = None;
        self.world.sim().journal().forget_commands();
        self.world.sim().forget_client_commands();
        self.world.sim().trace().evict(&|t| t.client.is_user() && !t.is_open());
    }

    /// Stops sampling metrics, which speeds up a replay without a page.
    pub fn disable_metrics(&mut self) {
        self.metrics.disable();
    }

    /// Handles a command. [`Session::take_events`] returns the events it causes.
    pub fn handle(&mut self, command: Command) {
        match command {
            Command::Input(input) => self.handle_input(input),
            Command::View(view) => self.handle_view(view),
            Command::Run(run) => {
                // A pause brings the results that lag behind a running cluster up to date.
                self.subscriptions.invalidate();
                self.stepper.start(run, self.world.sim(), &self.terminals);
            }
        }
    }

    fn handle_input(&mut self, input: Input) {
        self.subscriptions.invalidate();
        match input {
            Input::TermOpen { term, .. } => self.terminals.open(term, &self.world, self.outbox.clone()),
            Input::TermResize { .. } => {} // No command depends on the terminal size.
            Input::TermLine { term, line } => self.terminals.enter(term, &line),
            Input::TermInterrupt { term } => self.terminals.with_shell(term, |s| s.interrupt()),
            Input::TermEof { term } => self.terminals.with_shell(term, |s| s.end_of_input()),
            Input::TermClose { term } => self.terminals.close(term),
            Input::Edited { effect, text } => self.terminals.finish_edit(effect, text),
            Input::WriteFile { path, data } => {
                if let Err(reason) = self.world.write_file(&path, &data) {
                    self.outbox.reject(&path, &reason);
                }
            }
            Input::RemoveFile { path } => {
                if let Err(reason) = self.world.remove_file(&path) {
                    self.outbox.reject(&path, &reason);
                }
            }
            Input::RenameFile { from, to } => {
                if let Err(reason) = self.world.rename_file(&from, &to) {
                    self.outbox.reject(&from, &reason);
                }
            }
            Input::Encryption { config, server } => {
                if let Err(reason) = self.set_encryption(config.as_deref(), server) {
                    self.outbox.reject("encryption", &reason);
                }
            }
            Input::Tamper(tamper) => self.tamperer.apply(&tamper, &self.world, &self.outbox),
            Input::Safeguard { safeguard, enabled } => {
                let mut safeguards = self.world.sim().safeguards();
                safeguards.disabled.remove(&safeguard);
                safeguards.disabled.extend((!enabled).then_some(safeguard));
                self.world.sim().set_safeguards(safeguards);
            }
            Input::Workload(action) => {
                let faults = self.workload.apply(action, &self.world, &self.outbox);
                self.inject(faults);
            }
            Input::Fault(fault) => self.faults.inject(fault, &self.world, &self.outbox),
            Input::Hold { trace, stage, process } => {
                self.world.sim().trace().hold(Hold {
                    trace: trace.map(TraceId),
                    stage: Some(stage),
                    process,
                });
            }
            Input::Release { trace, stage, process } => {
                let hold = Hold { trace: trace.map(TraceId), stage: Some(stage), process };
                self.world.sim().trace().release(&hold);
            }
            Input::External(id, message) => {
                self.gateway.handle(id, message, &self.world);
                if let Some(command) = self.gateway.take_started() {
                    self.terminals.newest.replace(Some(command));
                }
            }
            Input::DelayWatches { program, delay } => {
                if !self.gateway.delay_watches(&program, delay, &self.world) {
                    self.outbox.reject(&program, "no such program");
                }
            }
            Input::Lesson(_) => self.outbox.reject("lesson", "no lesson is running"),
        }
    }

    fn inject(&mut self, faults: Vec<Fault>) {
        faults.into_iter().for_each(|fault| self.faults.inject(fault, &self.world, &self.outbox));
    }

    /// Validates the configuration first: unlike editing the file by hand, this cannot take the server down.
    fn set_encryption(&self, config: Option<&str>, server: Option<usize>) -> Result<(), String> {
        let all = self.world.apiservers();
        let targets = server.map_or(Some(all), |index| all.get(index).map(std::slice::from_ref));
        let Some(targets @ [first, ..]) = targets else { return Err("no such API server".to_owned()) };
        if let Some(text) = config {
            EncryptionConfiguration::load(
                &first.instance().encryption_config(),
                Some(text.as_bytes()),
                false,
            )
            .map_err(|e| e.to_string())?;
        }
        targets.iter().try_for_each(|server| server.set_encryption(config))
    }

    fn handle_view(&mut self, view: ViewCommand) {
        match view {
            ViewCommand::Subscribe { id, query } => self.subscriptions.subscribe(id, query),
            ViewCommand::Unsubscribe { id } => self.subscriptions.unsubscribe(id),
            ViewCommand::UnsubscribeAll => self.subscriptions = Subscriptions::default(),
            ViewCommand::SetDecoderInput { data } => self.decoder_input = data,
            ViewCommand::Follow(follow) => {
                self.stepper.follow(follow, self.world.sim());
                self.subscriptions.invalidate();
            }
            ViewCommand::SelectApiServer(index) => {
                self.selected_apiserver = index;
                self.subscriptions.reevaluate();
            }
            ViewCommand::Breakpoints(list) => {
                let point = |b: &Breakpoint| {
                    let at = Hold { trace: b.trace.map(TraceId), stage: Some(b.stage), process: None };
                    sim::Breakpoint { at, verb: b.verb.clone(), resource: b.resource.clone() }
                };
                self.world.sim().trace().set_breakpoints(list.iter().map(point).collect());
            }
            ViewCommand::Check { request_id, text } => {
                let list = diagnostics::check(&text);
                self.outbox.push(Event::Diagnostics { request_id, list });
            }
            ViewCommand::Suggest { request_id, text, at } => {
                let (from, list) = manifest_completion::suggest(&text, at as usize);
                self.outbox.push(Event::Suggestions { request_id, from: from as u32, list });
            }
            ViewCommand::Complete { request_id, term, line, at } => {
                let (from, list) =
                    shell_completion::complete(&self.world, self.terminals.cwd(term), &line, at as usize);
                self.outbox.push(Event::Completions { request_id, from: from as u32, list });
            }
            ViewCommand::Draft { .. } => {} // Handled by `lesson`.
        }
    }

    /// Runs at most `max` events, none later than the virtual time `until` (nanoseconds).
    ///
    /// Stops early when paused, at a breakpoint, at the end of a step, or when too much output is queued. A replay
    /// sets `pass_stops` to ignore all four.
    pub fn run(&mut self, max: u64, until: u64, pass_stops: bool) -> RunProgress {
        self.run_observed(max, until, pass_stops, &mut |_| {})
    }

    /// Runs like [`Session::run`] and calls `observe` after every event.
    pub fn run_observed(
        &mut self,
        max: u64,
        until: u64,
        pass_stops: bool,
        observe: &mut dyn FnMut(&Session),
    ) -> RunProgress {
        let sim = self.world.sim().clone();
        for _ in 0..max {
            let stopped = !pass_stops && (self.stepper.mode() == Mode::Paused || self.outbox.is_full());
            if stopped || sim.next_event_at().is_none_or(|at| at > Time(until)) {
                break;
            }
            sim.step();
            let faults = self.workload.advance(&self.world);
            self.inject(faults);
            self.subscriptions.invalidate();
            self.metrics.sample_if_due(&self.world);
            self.evictor.evict_if_due(&sim, self.stepper.followed());
            self.stepper.find_command_request(&sim, &self.terminals);
            observe(self);
            if !pass_stops {
                self.stepper.pause_if_done(&sim, &self.terminals);
            }
        }
        self.progress()
    }

    /// Returns how far the simulation has run.
    pub fn progress(&self) -> RunProgress {
        let sim = self.world.sim();
        RunProgress {
            event: sim.event(),
            now: sim.now().0,
            next: sim.next_event_at().map(|t| t.0),
            revision: self.world.revision(),
            mode: self.stepper.mode(),
            dirty: self.saver.is_dirty(&self.world),
            pending_events: !self.outbox.is_empty(),
            at_breakpoint: self.stepper.breakpoint_event() == Some(sim.event()),
            command_running: self.terminals.active_is_busy(),
        }
    }

    /// Returns the pending events. Queries are evaluated only here, never for the states in between.
    pub fn take_events(&mut self) -> Vec<Event> {
        self.take_events_with(&|_, _| None, |_, _| None)
    }

    /// Makes the next [`Session::take_events_with`] render the lesson again.
    pub fn invalidate_lesson(&mut self) {
        self.subscriptions.invalidate_lesson();
    }

    /// Like [`Session::take_events`], with `render` for the running lesson and `turn` for scenarios.
    pub fn take_events_with(
        &mut self,
        render: &dyn Fn(&Session, Lang) -> Option<Lesson>,
        turn: fn(&Session, &ScenarioPosition) -> Option<Turn>,
    ) -> Vec<Event> {
        self.faults.report_failures(&self.world, &self.outbox);
        self.faults.read_stopped_members(&self.world);
        self.terminals.report_running(&self.outbox);
        if !self.subscriptions.has_database() {
            self.analyses.clear();
        }
        // `render` borrows the whole session.
        let mut subscriptions = core::mem::take(&mut self.subscriptions);
        let context = QueryContext {
            world: &self.world,
            server: self.world.apiservers().get(self.selected_apiserver).or(self.world.apiservers().first()),
            requests: RequestQueries {
                world: &self.world,
                followed: self.stepper.followed(),
                mode: self.stepper.mode(),
                stepped: self.stepper.stepped(),
                last_command: self.terminals.newest.borrow().clone(),
                cache: &self.request_cache,
            },
            terminals: &self.terminals,
            gateway: &self.gateway,
            faults: &self.faults,
            tamperer: &self.tamperer,
            workload: &self.workload,
            metrics: &self.metrics,
            decoder_input: &self.decoder_input,
            analyses: &self.analyses,
            censuses: &self.censuses,
            lesson: &|lang| render(self, lang),
            turn: &|position| turn(self, position),
        };
        subscriptions.refresh(&context, &self.outbox);
        self.subscriptions = subscriptions;
        self.outbox.take()
    }

    /// Returns the pending replies to [`Input::External`], oldest first.
    pub fn take_replies(&mut self) -> Vec<(CallId, Reply)> {
        self.gateway.take_replies()
    }

    /// Returns the next chunk of a [`SavedCluster`] file; an empty chunk ends it. The first chunk clears
    /// [`RunProgress::dirty`].
    pub fn save(&mut self) -> Vec<u8> {
        self.saver.next_chunk(&self.world)
    }
}
