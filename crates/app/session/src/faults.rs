//! Fault injection: crashes, stops and pauses processes, degrades links and disks, and holds Raft messages.

use crate::outbox::Outbox;
use cluster::{Slot, World};
use etcd_server::ShutdownSignal;
use explain::views::raft::state::{self, EntryId, StoppedMembers};
use indexmap::IndexMap;
use protocol::{Event, Fault, FaultFailure};
use trace::ClusterEventKind;

/// The longest delay that can be added to a link or a disk, in nanoseconds.
pub const MAX_DELAY: u64 = 60_000_000_000;

/// A process that exits within this time of a restart has failed to start.
const STARTUP: sim::Duration = sim::Duration::from_secs(10);

#[derive(Default)]
pub struct FaultInjector {
    pub stopped: StoppedMembers,
    /// How often each member's disk had changed when it was last read.
    changes_read: IndexMap<String, u64>,
    /// The target of the leadership transfer in progress.
    transferee: Option<usize>,
    /// The processes that have been restarted, each with the end of its [`STARTUP`].
    starting: IndexMap<String, sim::Time>,
}

enum ProcessAction {
    Crash,
    Stop,
    Restart,
    Pause,
    Resume,
}

fn slot(world: &World, process: &str) -> Option<Slot> {
    world.slots().into_iter().find(|slot| slot.name() == process)
}

fn fail(outbox: &Outbox, process: &str, reason: FaultFailure) {
    outbox.push(Event::FaultFailed { process: process.to_owned(), reason });
}

/// Returns why a process is down, unless it runs or a fault has stopped it.
fn start_failure(world: &World, process: &str) -> Option<FaultFailure> {
    if let Some(pod) = world.static_pod(process) {
        let exit = pod.error().map(|error| FaultFailure::Exited { error, log: Some(pod.log_path().into()) });
        return exit.or((!pod.has_manifest() && !pod.process().alive()).then_some(FaultFailure::NoManifest));
    }
    let Slot { etcd, index } = slot(world, process)?;
    Some(FaultFailure::Exited { error: etcd.exit_reason(index)?.to_string(), log: None })
}

/// Returns the affected process and the cluster event that a fault is recorded as, if any.
fn cluster_event(fault: &Fault) -> Option<(&str, ClusterEventKind)> {
    match fault {
        Fault::Crash { process } => Some((process, ClusterEventKind::Crashed)),
        Fault::Restart { process } => Some((process, ClusterEventKind::Restarted)),
        Fault::Pause { process } => Some((process, ClusterEventKind::Paused)),
        Fault::Resume { process } => Some((process, ClusterEventKind::Resumed)),
        Fault::Cut { from, to, .. } => Some((from, ClusterEventKind::LinkCut(to.clone()))),
        Fault::Heal { from, to, .. } => Some((from, ClusterEventKind::LinkHealed(to.clone()))),
        Fault::Link { .. } | Fault::Lead { .. } | Fault::SlowDisk { .. } => None,
        // A member records the beginning of its shutdown, which a signal can cause too.
        Fault::Stop { .. } => None,
        // An event is recorded for each process of the host.
        Fault::StopHost { .. } | Fault::StartHost { .. } => None,
        // The sequence diagram shows faults of single messages.
        Fault::HoldMessages { .. } | Fault::ReleaseMessages { .. } => None,
        Fault::Deliver { .. } | Fault::Drop { .. } | Fault::Duplicate { .. } => None,
    }
}

impl FaultInjector {
    pub fn inject(&mut self, fault: Fault, world: &World, outbox: &Outbox) {
        if let Fault::Restart { process } = &fault
            && let Some(host) = world.hosts().iter().find(|h| !h.running && h.processes.contains(process))
        {
            return self.set_host_running(&host.name, true, world, outbox);
        }
        if let Fault::Restart { process } = &fault
            && slot(world, process).is_some_and(|Slot { etcd, index }| {
                etcd.process(index).alive() && etcd.shutdown(index).is_some()
            })
        {
            return fail(outbox, process, FaultFailure::ShuttingDown);
        }
        if matches!(fault, Fault::Crash { .. } | Fault::StopHost { .. }) {
            self.record_commits(world);
        }
        if let Some((process, kind)) = cluster_event(&fault) {
            world.sim().trace().record_cluster_event(process, kind, "");
        }
        let (etcd, net) = (world.etcd(), world.sim().net());
        let set_cut = |from: &str, to: &str, both, cut| {
            net.set_link(from, to, sim::LinkState { cut, ..net.link(from, to) });
            if both {
                net.set_link(to, from, sim::LinkState { cut, ..net.link(to, from) });
            }
        };
        match fault {
            Fault::Crash { process } => self.control(&process, ProcessAction::Crash, world, outbox),
            Fault::Stop { process } => self.control(&process, ProcessAction::Stop, world, outbox),
            Fault::Restart { process } => self.control(&process, ProcessAction::Restart, world, outbox),
            Fault::Pause { process } => self.control(&process, ProcessAction::Pause, world, outbox),
            Fault::Resume { process } => self.control(&process, ProcessAction::Resume, world, outbox),
            Fault::Cut { from, to, both } => set_cut(&from, &to, both, true),
            Fault::Heal { from, to, both } => set_cut(&from, &to, both, false),
            Fault::Link { from, to, delay, loss } => {
                let state = sim::LinkState {
                    delay: sim::Duration::from_nanos(delay.min(MAX_DELAY)),
                    loss: u32::from(loss.min(1000)) * 1000,
                    ..net.link(&from, &to)
                };
                net.set_link(&from, &to, state);
            }
            Fault::Lead { process } => match world.member_index(&process) {
                Some(to) if etcd.leader() == Some(to) => {}
                Some(to) if etcd.transfer_leader(to) => self.transferee = Some(to),
                // The leader or the target may run in a terminal.
                _ => match slot(world, &process).map(|slot| slot.ids().1) {
                    Some(id) if world.slots().iter().any(|slot| slot.etcd.transfer_leader_to_id(id)) => {}
                    Some(_) => fail(outbox, &process, FaultFailure::NoLeader),
                    None => outbox.reject(&process, "no such process"),
                },
            },
            Fault::HoldMessages { from, to, kind } => {
                let rule = sim::HoldRule { from, to, kind };
                if !net.hold_rules().contains(&rule) {
                    net.hold(rule);
                }
            }
            Fault::ReleaseMessages { from, to, kind } => net.release(&sim::HoldRule { from, to, kind }),
            Fault::Deliver { message } => drop(net.deliver(message)),
            Fault::Drop { message } => drop(net.drop_held(message)),
            Fault::Duplicate { message } => drop(net.duplicate_held(message)),
            Fault::SlowDisk { process, fsync } => match slot(world, &process) {
                Some(_) => world
                    .sim()
                    .disk(&process)
                    .set_fsync_latency(Some(sim::Duration::from_nanos(fsync.min(MAX_DELAY)))),
                None => outbox.reject(&process, "no such member"),
            },
            Fault::StopHost { host } => self.set_host_running(&host, false, world, outbox),
            Fault::StartHost { host } => self.set_host_running(&host, true, world, outbox),
        }
    }

    /// Records the commit index of each running member, which a crash can lose.
    fn record_commits(&mut self, world: &World) {
        for slot in world.slots() {
            let Some(status) = slot.status() else { continue };
            let entry = |index| {
                slot.etcd.log_entry(slot.index, index).map(|entry| EntryId { index, term: entry.term })
            };
            // A member that has restarted may not have caught up with its earlier commit index.
            let earlier = self.stopped.committed.get(&slot.name());
            let earlier = earlier.filter(|earlier| entry(earlier.index) == Some(**earlier));
            let index = earlier.map_or(0, |earlier| earlier.index).max(status.commit);
            self.stopped.committed.extend(entry(index).map(|entry| (slot.name(), entry)));
        }
    }

    fn set_host_running(&mut self, host: &str, running: bool, world: &World, outbox: &Outbox) {
        let processes = match world.set_host_running(host, running) {
            Ok(processes) => processes,
            Err(error) => return outbox.reject(host, &error.to_string()),
        };
        for process in processes {
            let kind = if running { ClusterEventKind::Restarted } else { ClusterEventKind::Stopped };
            world.sim().trace().record_cluster_event(&process, kind, "");
            self.watch_start(&process, running, world);
        }
    }

    /// Begins or ends to wait for a process to fail, after it was started or stopped.
    fn watch_start(&mut self, process: &str, is_started: bool, world: &World) {
        self.starting.shift_remove(process);
        if is_started {
            self.starting.insert(process.to_owned(), world.sim().now() + STARTUP);
        }
    }

    /// Reads the WAL of each member that is stopped or still starting, if its files have changed since the last call.
    pub fn read_stopped_members(&mut self, world: &World) {
        for slot in world.slots().iter().filter(|slot| !slot.is_running()) {
            let name = slot.name();
            let changes = world.sim().disk(&name).changes();
            if world.member_index(&name).is_some_and(|i| world.is_wal_removed(i)) {
                self.stopped.wals.swap_remove(&name);
                self.changes_read.swap_remove(&name);
            } else if self.changes_read.insert(name.clone(), changes) != Some(changes) {
                self.stopped.wals.insert(name, state::read_wal(slot).unwrap_or_default());
            }
        }
    }

    fn control(&mut self, name: &str, action: ProcessAction, world: &World, outbox: &Outbox) {
        use ProcessAction::{Crash, Pause, Restart, Resume, Stop};
        self.watch_start(name, matches!(action, Restart), world);
        let record = |process: &sim::Process| {
            if matches!(action, Crash) {
                process.record_crash();
            }
        };
        if let Some(pod) = world.static_pod(name) {
            record(&pod.process());
            match action {
                Crash => pod.crash(),
                Stop => pod.stop(),
                Restart => drop(pod.start()), // `report_failures` finds the error.
                Pause => pod.process().pause(),
                Resume => pod.process().resume(),
            }
        } else if let Some(Slot { etcd, index: i }) = slot(world, name) {
            record(&etcd.process(i));
            match action {
                Crash => etcd.crash(i),
                Stop => etcd.shut_down(i, ShutdownSignal::Terminate),
                Restart => etcd.restart(i),
                Pause => etcd.pause(i),
                Resume => etcd.resume(i),
            }
        } else if let Some(plugin) = world.kms_plugin().filter(|plugin| plugin.process().name() == name) {
            record(plugin.process());
            match action {
                Crash | Stop => plugin.process().crash(),
                Restart => plugin.start(),
                Pause => plugin.process().pause(),
                Resume => plugin.process().resume(),
            }
        } else if let Some(controllers) = world.controllers()
            && let Some(process) = controllers.process(name)
        {
            record(&process);
            match action {
                Crash | Stop => drop(controllers.crash(name)),
                Restart => drop(controllers.restart(name)),
                Pause => process.pause(),
                Resume => process.resume(),
            }
        } else {
            outbox.reject(name, "no such process");
        }
    }

    /// Reports the restarts and the leadership transfer that have failed since the last call.
    pub fn report_failures(&mut self, world: &World, outbox: &Outbox) {
        self.starting.retain(|_, end| world.sim().now() <= *end);
        self.starting.retain(|process, _| {
            start_failure(world, process).map(|reason| fail(outbox, process, reason)).is_none()
        });
        self.check_leader_transfer(world, outbox);
    }

    /// Raft aborts a transfer silently.
    fn check_leader_transfer(&mut self, world: &World, outbox: &Outbox) {
        let etcd = world.etcd();
        let (Some(target), Some(leader)) = (self.transferee, etcd.leader()) else { return };
        if leader == target {
            self.transferee = None;
        } else if etcd.status(leader, 0).is_none_or(|s| s.lead_transferee != etcd.member_id(target)) {
            self.transferee = None;
            fail(outbox, etcd.process(target).name(), FaultFailure::TransferAborted);
        }
    }
}
