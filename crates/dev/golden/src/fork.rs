//! A world of its own for every script. To start one costs more than most scripts: those that ask for the same one each run in a
//! copy of it, which is a fork of this process.

use crate::mask::Rules;
use crate::run::{self, Replay};
use crate::script::Script;
use protocol::Config;

/// Runs all scripts; `each` gets the place of a script and what came of it, those of one world after each other.
pub(crate) fn replay_all(scripts: &[Script], rules: &Rules, mut each: impl FnMut(usize, Replay)) {
    let mut worlds: Vec<(Config, Vec<usize>)> = Vec::new();
    for (at, script) in scripts.iter().enumerate() {
        match run::config(script) {
            Ok(config) => match worlds.iter_mut().find(|(c, _)| *c == config) {
                Some((_, places)) => places.push(at),
                None => worlds.push((config, vec![at])),
            },
            Err(why) => each(at, Replay::stopped(script, why)),
        }
    }
    copies::replay_all(worlds, scripts, rules, each);
}

#[cfg(unix)]
mod copies {
    use super::*;
    use std::collections::VecDeque;
    use std::io::{PipeReader, PipeWriter, Read, Write};

    /// A copy of this process that runs one script and writes what came of it.
    struct Copy {
        at: usize,
        process: libc::pid_t,
        answer: PipeReader,
    }

    pub(super) fn replay_all(
        worlds: Vec<(Config, Vec<usize>)>,
        scripts: &[Script],
        rules: &Rules,
        mut each: impl FnMut(usize, Replay),
    ) {
        // Their answers are read in order: a few more than there are processors keep all of those busy.
        let most = std::thread::available_parallelism().map_or(1, usize::from) + 2;
        let mut running: VecDeque<Copy> = VecDeque::new();
        let mut end = |copy: Copy| {
            let at = copy.at;
            each(at, copy.end().unwrap_or_else(|why| Replay::stopped(&scripts[at], why)));
        };
        for (config, places) in worlds {
            let world = run::start(config);
            for at in places {
                if running.len() == most {
                    running.pop_front().into_iter().for_each(&mut end);
                }
                let copy = Copy::begin(at, |mut answer| {
                    let replay = match &world {
                        Ok(world) => run::replay(world, &scripts[at], rules),
                        Err(why) => Replay::stopped(&scripts[at], why.clone()),
                    };
                    let _ = answer.write_all(&serde_json::to_vec(&replay).unwrap_or_default());
                });
                running.push_back(copy.expect("a process can be copied"));
            }
        }
        running.into_iter().for_each(end);
    }

    impl Copy {
        #[allow(unsafe_code)]
        fn begin(at: usize, work: impl FnOnce(PipeWriter)) -> std::io::Result<Copy> {
            let (answer, writer) = std::io::pipe()?;
            // SAFETY: the copy has this thread only. It uses memory, which the C library makes usable again after a fork, and its
            // pipe; it waits for no other thread, and ends without the clean-up that belongs to this process.
            match unsafe { libc::fork() } {
                -1 => Err(std::io::Error::last_os_error()),
                0 => {
                    work(writer);
                    unsafe { libc::_exit(0) }
                }
                process => Ok(Copy { at, process, answer }),
            }
        }

        #[allow(unsafe_code)]
        fn end(mut self) -> Result<Replay, String> {
            let mut answer = Vec::new();
            let read = self.answer.read_to_end(&mut answer);
            let mut status = 0;
            // SAFETY: the process is a child of this one and nobody else waits for it.
            unsafe { libc::waitpid(self.process, &mut status, 0) };
            read.map_err(|e| e.to_string())?;
            serde_json::from_slice(&answer).map_err(|_| format!("its process ended with status {status:#x}"))
        }
    }
}

#[cfg(not(unix))]
mod copies {
    use super::*;

    pub(super) fn replay_all(
        worlds: Vec<(Config, Vec<usize>)>,
        scripts: &[Script],
        rules: &Rules,
        mut each: impl FnMut(usize, Replay),
    ) {
        for (config, places) in worlds {
            for at in places {
                let replay = match run::start(config.clone()) {
                    Ok(world) => run::replay(&world, &scripts[at], rules),
                    Err(why) => Replay::stopped(&scripts[at], why),
                };
                each(at, replay);
            }
        }
    }
}
