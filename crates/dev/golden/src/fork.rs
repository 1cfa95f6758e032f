//! Gives each script its own cluster. Startup costs more than most scripts, so each configuration is started
//! once and the process is forked for every script that uses it.

use crate::mask::Rules;
use crate::replay::{self, Replay};
use crate::script::Script;
use protocol::{Config, Profile};

/// Replays all scripts, grouped by configuration, and calls `each` with the index and the result.
pub(crate) fn replay_all(
    scripts: &[Script],
    profile: Profile,
    rules: &Rules,
    mut each: impl FnMut(usize, Replay),
) {
    let mut worlds: Vec<(Config, Vec<usize>)> = Vec::new();
    for (at, script) in scripts.iter().enumerate() {
        match replay::config(script)
            .map(|config| if config.leader_elect { config } else { Config { profile, ..config } })
        {
            Ok(config) => match worlds.iter_mut().find(|(c, _)| *c == config) {
                Some((_, indexes)) => indexes.push(at),
                None => worlds.push((config, vec![at])),
            },
            Err(reason) => each(at, Replay::stopped(script, reason)),
        }
    }
    platform::replay_all(worlds, scripts, rules, each);
}

#[cfg(unix)]
mod platform {
    use super::*;
    use std::collections::VecDeque;
    use std::io::{PipeReader, PipeWriter, Read, Write};

    /// A forked process that replays one script and writes the result to a pipe.
    struct Child {
        at: usize,
        process: libc::pid_t,
        pipe: PipeReader,
    }

    pub(super) fn replay_all(
        worlds: Vec<(Config, Vec<usize>)>,
        scripts: &[Script],
        rules: &Rules,
        mut each: impl FnMut(usize, Replay),
    ) {
        // Results are read in order, so a few extra children keep all cores busy.
        let max_running = std::thread::available_parallelism().map_or(1, usize::from) + 2;
        let mut running: VecDeque<Child> = VecDeque::new();
        let mut wait = |child: Child| {
            let at = child.at;
            each(at, child.wait().unwrap_or_else(|reason| Replay::stopped(&scripts[at], reason)));
        };
        for (config, indexes) in worlds {
            let world = replay::start(config);
            for at in indexes {
                if running.len() == max_running {
                    running.pop_front().into_iter().for_each(&mut wait);
                }
                let child = Child::spawn(at, |mut pipe| {
                    let replay = match &world {
                        Ok(world) => replay::replay(world, &scripts[at], rules),
                        Err(reason) => Replay::stopped(&scripts[at], reason.clone()),
                    };
                    let _ = pipe.write_all(&serde_json::to_vec(&replay).unwrap_or_default());
                });
                running.push_back(child.expect("fork failed"));
            }
        }
        running.into_iter().for_each(wait);
    }

    impl Child {
        #[allow(unsafe_code)]
        fn spawn(at: usize, work: impl FnOnce(PipeWriter)) -> std::io::Result<Child> {
            let (pipe, writer) = std::io::pipe()?;
            // SAFETY: the child has this thread only. It uses memory, which the C library makes usable again after
            // a fork, and its pipe; it waits for no other thread, and ends without the clean-up that belongs to
            // this process.
            match unsafe { libc::fork() } {
                -1 => Err(std::io::Error::last_os_error()),
                0 => {
                    work(writer);
                    unsafe { libc::_exit(0) }
                }
                process => Ok(Child { at, process, pipe }),
            }
        }

        #[allow(unsafe_code)]
        fn wait(mut self) -> Result<Replay, String> {
            let mut json = Vec::new();
            let read = self.pipe.read_to_end(&mut json);
            let mut status = 0;
            // SAFETY: the process is a child of this one and nobody else waits for it.
            unsafe { libc::waitpid(self.process, &mut status, 0) };
            read.map_err(|e| e.to_string())?;
            serde_json::from_slice(&json).map_err(|_| format!("its process ended with status {status:#x}"))
        }
    }
}

#[cfg(not(unix))]
mod platform {
    use super::*;

    pub(super) fn replay_all(
        worlds: Vec<(Config, Vec<usize>)>,
        scripts: &[Script],
        rules: &Rules,
        mut each: impl FnMut(usize, Replay),
    ) {
        for (config, indexes) in worlds {
            for at in indexes {
                let replay = match replay::start(config.clone()) {
                    Ok(world) => replay::replay(&world, &scripts[at], rules),
                    Err(reason) => Replay::stopped(&scripts[at], reason),
                };
                each(at, replay);
            }
        }
    }
}
