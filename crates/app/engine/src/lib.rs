//! The engine as a plain wasm module: bytes in, bytes out, no imports.
//!
//! `host` answers requests around any [`World`]; `export` makes a module's functions of it. The world itself is the
//! playground's, with a lesson in it if one was begun.

#![warn(missing_docs)]

#[cfg(target_arch = "wasm32")]
mod memcmp;
pub mod export;
mod host;
#[cfg(target_arch = "wasm32")]
mod allocator;

pub use host::{World, answer};

use protocol::host::Boot;
use protocol::{Command, Config, Event, RunProgress};
use std::cell::RefCell;
use std::rc::Rc;

impl World for lesson::Desk {
    fn boot(boot: Boot) -> Result<Self, String> {
        lesson::Desk::boot(boot)
    }
    fn handle(&mut self, command: Command) -> Vec<Event> {
        lesson::Desk::handle(self, command);
        self.take_events()
    }
    fn run(&mut self, max: u64, until: u64, pass_stops: bool) -> RunProgress {
        lesson::Desk::run(self, max, until, pass_stops)
    }
    fn progress(&self) -> RunProgress {
        lesson::Desk::progress(self)
    }
    fn take_events(&mut self) -> Vec<Event> {
        lesson::Desk::take_events(self)
    }
    fn save(&mut self) -> Vec<u8> {
        lesson::Desk::save(self)
    }
    fn result(&self, learner: &str, log: &[u8]) -> Result<Vec<u8>, String> {
        lesson::Desk::result(self, learner, log)
    }
    fn link(&self, log: &[u8]) -> Result<Vec<u8>, String> {
        lesson::Desk::link(self, log)
    }
    fn open(text: &[u8]) -> Result<Vec<u8>, String> {
        lesson::Desk::open(text)
    }
    fn script(config: Config, script: &str) -> Result<(Vec<u8>, String), String> {
        let printed = Rc::new(RefCell::new(Vec::new()));
        let out = printed.clone();
        let (_, traces) =
            session::run_script(config, script, true, move |d| out.borrow_mut().extend_from_slice(d))?;
        Ok((printed.take(), traces))
    }
}

// Only in the module itself: natively, a function called `free` would take the C library's place.
#[cfg(target_arch = "wasm32")]
export_world!(lesson::Desk);
