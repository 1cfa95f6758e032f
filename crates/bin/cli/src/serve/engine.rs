//! A session without a page. `serve` and `replay` both drive it through this type, so that they cannot differ.

use super::recording::Position;
use crate::{cluster_flags, output};
use cluster::World;
use protocol::external::{CallId, Reply};
use protocol::{Command, Config, Event, Input};
use session::Session;
use sim::Detail;
use std::time::Duration;

pub struct Engine {
    session: Session,
    /// See [`Position::checksum`].
    checksum: u32,
    pending_edits: Vec<u64>,
}

impl Engine {
    /// Starts a cluster that records traces in this `detail`, and keeps all of them if that is [`Detail::Full`]. Fails
    /// if it does not become ready.
    pub fn start(config: Config, detail: Detail) -> Result<Engine, String> {
        let world = World::start(config, None)?;
        cluster_flags::warn_of_settings(&world);
        if world.ready() { Ok(Engine::new(world, detail)) } else { Err(world.startup_failure()) }
    }

    /// Like [`Engine::start`], for a cluster that has started.
    pub fn new(world: World, detail: Detail) -> Engine {
        let mut session = Session::new(world);
        session.disable_metrics();
        let world = session.world();
        world.sim().trace().set_detail(detail);
        if detail == Detail::Full {
            world.sim().trace().keep_all();
        }
        Engine { session, checksum: 0, pending_edits: Vec::new() }
    }

    pub fn world(&self) -> &World {
        self.session.world()
    }

    /// Returns the virtual time of the last event.
    pub fn now(&self) -> Duration {
        Duration::from_nanos(self.world().sim().now().0)
    }

    pub fn position(&self) -> Position {
        Position { event: self.world().sim().event(), checksum: self.checksum }
    }

    pub fn handle(&mut self, input: Input) {
        self.session.handle(Command::Input(input));
    }

    /// Runs at most `max` events, none later than the virtual time `until`, and prints the terminal's output. Returns
    /// the time of the next event.
    pub fn run(&mut self, max: u64, until: Duration) -> Option<Duration> {
        let progress = self.session.run(max, until.as_nanos().try_into().unwrap_or(u64::MAX), true);
        if progress.pending_events {
            for event in self.session.take_events() {
                match event {
                    Event::Term { data, .. } => output::print_raw(&data),
                    Event::Edit { effect, .. } => {
                        output::print_raw(
                            b"not modelled here: an editor without the page, so it was closed (use sed)\n",
                        );
                        self.pending_edits.push(effect);
                    }
                    _ => {}
                }
            }
        }
        progress.next.map(Duration::from_nanos)
    }

    /// Returns an input that closes the editor, if a command is waiting for that.
    pub fn close_editor(&mut self) -> Option<Input> {
        self.pending_edits.pop().map(|effect| Input::Edited { effect, text: None })
    }

    /// Returns the pending replies, and adds them to the checksum.
    pub fn take_replies(&mut self) -> Vec<(CallId, Reply)> {
        let replies = self.session.take_replies();
        for reply in &replies {
            self.checksum = crc32c::crc32c_append(self.checksum, &protocol::encode(reply));
        }
        replies
    }
}
